package org.kindling.peer.core.chain.entry;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Signers;

/** The accounts that the treasury keeps, and the invitations that take them over, in the entries of the state. */
public final class StoredTakeovers {
    /** How long such an invitation is valid after the first vote, 30 days. */
    public static final long VALID_MILLIS = 30 * 86_400_000L;

    /** @param voters the present signers of the treasury that have voted for it */
    public record Offer(PublicKey invitation, long untilMillis, List<PublicKey> voters) {}

    private StoredTakeovers() {}

    public static boolean isKept(StateView state, PublicKey account) {
        return state.has(Feature.KEPT_ACCOUNTS)
                && state.keys(Address.of(account))
                        .filter(status -> status.keys().signers().equals(Signers.KEPT))
                        .isPresent()
                && state.member(account).isKnown()
                && state.treasury()
                        .filter(treasury -> !treasury.equals(account))
                        .isPresent();
    }

    /** Whether this invitation was ever meant for a kept account. */
    public static boolean isReserved(StateView state, PublicKey invitation) {
        return state.number(EntryKind.TAKEOVER_UNTIL.at(invitation)) > 0;
    }

    /** The open invitation to a kept account. It ends with the place of its first voter, who knows its secret. */
    public static Optional<Offer> offer(StateView state, PublicKey account) {
        Bytes stored = StoredBytes.read(state, word -> EntryKind.TAKEOVER.at(Address.of(account), word));
        List<PublicKey> keys = IntStream.range(0, stored.size() / PublicKey.SIZE)
                .mapToObj(i -> new PublicKey(stored.slice(i * PublicKey.SIZE, (i + 1) * PublicKey.SIZE)))
                .toList();
        return keys.stream()
                .findFirst()
                .filter(key -> state.uses(key) == 0 && signsForTreasury(state, keys.get(1)))
                .map(key -> new Offer(
                        key,
                        state.number(EntryKind.TAKEOVER_UNTIL.at(key)),
                        keys.stream()
                                .skip(1)
                                .filter(voter -> signsForTreasury(state, voter))
                                .toList()))
                .filter(offer -> state.clockMillis() <= offer.untilMillis());
    }

    /** Whether this is a present signer that is not barred. */
    public static boolean signsForTreasury(StateView state, PublicKey key) {
        return state.treasury()
                .filter(treasury -> state.signers(treasury).keys().contains(key) && !state.isBarred(key, treasury))
                .isPresent();
    }

    /** A vote for another invitation uses up the earlier one. */
    public static void vote(StateEditor state, PublicKey account, PublicKey invitation, PublicKey signer) {
        if (!isReserved(state, invitation)) {
            end(state, account);
            state.setNumber(EntryKind.TAKEOVER_UNTIL.at(invitation), state.clockMillis() + VALID_MILLIS);
        }
        Stream<PublicKey> earlier = offer(state, account).stream().flatMap(open -> open.voters().stream());
        write(
                state,
                account,
                Stream.concat(earlier, Stream.of(signer))
                        .map(PublicKey::bytes)
                        .reduce(invitation.bytes(), Bytes::concat));
    }

    /** Uses up the invitation to an account, if it has one. */
    public static void end(StateEditor state, PublicKey account) {
        offer(state, account).map(Offer::invitation).ifPresent(state::use);
        write(state, account, Bytes.EMPTY);
    }

    private static void write(StateEditor state, PublicKey account, Bytes keys) {
        StoredBytes.write(state, word -> EntryKind.TAKEOVER.at(Address.of(account), word), keys);
    }
}

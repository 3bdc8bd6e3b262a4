package org.kindling.cli.transaction;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.People;
import org.kindling.api.member.RoleName;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Printer;
import org.kindling.client.wallet.Wallet;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.membership.MemberName;

/**
 * Enters the members from before version 3 into the state's list of names, by which other ledgers find them.
 *
 * <p>Rationale: their names are only in old blocks, which no rule can read. A rename to the same name lists a member,
 * so the commands that follow an upgrade send one. After an interruption, the list shows what is left.
 */
public final class EarlierNames {
    /** Fewer than a peer lets one sender have waiting. */
    private static final int WAITING_MAX = 50;

    private EarlierNames() {}

    /** Through the journal of the command, if one of these wallets is an administrator's. */
    public static void enter(Dispatch dispatch, List<Actor> here) {
        List<KeyPair> keys = here.stream().map(Actor::key).toList();
        enter(
                dispatch.peer(),
                () -> keys,
                (key, naming) -> dispatch.sender(here.get(keys.indexOf(key)).file(), Wallet.of(key))
                        .send(naming),
                dispatch.printer());
    }

    /** @return whether it has sent any; never unless one of the keys is an administrator's */
    public static boolean enter(
            PeerOption peer, Supplier<List<KeyPair>> keys, BiConsumer<KeyPair, Payload> sender, Printer printer) {
        Club club = Club.underAnyRules(peer);
        Optional<KeyPair> admin = missing(club).isEmpty()
                ? Optional.empty()
                : keys.get().stream()
                        .filter(key -> club.state().isAdmin(key.publicKey()))
                        .findFirst();
        if (admin.isEmpty()) {
            return false;
        }
        // A new name that still waits must not be replaced by the old one.
        club.memberKeys().stream().filter(club::isAdmin).forEach(club::awaitBlock);
        List<PayloadV2.Rename> missing = missing(Club.underAnyRules(peer));
        printer.message("entering the names of " + Count.of(missing.size(), "earlier member")
                + ", so that other ledgers find them");

        for (int sent = 1; sent <= missing.size(); sent++) {
            sender.accept(admin.get(), missing.get(sent - 1));
            if (sent % WAITING_MAX == 0) {
                club.awaitBlock(admin.get().publicKey());
            }
        }
        return !missing.isEmpty();
    }

    private static List<PayloadV2.Rename> missing(Club club) {

        return club.members().stream()
                .filter(member -> member.role() != RoleName.NONE && isMissing(member, club.state()))
                .map(member -> new PayloadV2.Rename(member.key(), MemberName.stored(People.name(member))))
                .toList();
    }

    /** A founder without a name is in no list, also in a new network. */
    private static boolean isMissing(MemberAnswer member, StateView state) {
        long lineBytes = state.number(EntryKind.LISTING.at(Address.of(member.key()), 0));
        return People.name(member).isEmpty()
                ? lineBytes == 0 && member.provenance().joined().isPresent()
                : lineBytes <= PublicKey.SIZE;
    }
}

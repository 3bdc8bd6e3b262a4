package org.kindling.peer.core.chain.entry;

import java.util.Optional;
import java.util.OptionalLong;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Setting;

/** The treasury, credit and requests in the entries of the state. */
public final class StoredBooks {
    /** How long a recovery of the treasury takes unless its signers choose another delay: 14 days. */
    public static final long TREASURY_RECOVERY_MILLIS = 14 * 86_400_000L;

    /** The words of an entry are numbered with one byte. */
    private static final int REMOVALS_MAX = 254;

    private static final Address FIRST_WORD_OF_TREASURY = EntryKind.TREASURY.at(1);

    private StoredBooks() {}

    static Optional<PublicKey> treasury(StateView state) {
        return StoredBytes.key(state, EntryKind.TREASURY::at);
    }

    /** Rationale for the first test: it is asked for each transaction. */
    static boolean isTreasury(StateView state, PublicKey key) {
        return state.number(FIRST_WORD_OF_TREASURY) == key.bytes().longAt(0) >>> Short.SIZE
                && treasury(state).equals(Optional.of(key));
    }

    static long limit(StateView state, PublicKey key) {
        if (state.number(EntryKind.ANY_LIMIT.at()) == 0
                || state.isChild()
                || state.member(key).role().isEmpty()
                || isTreasury(state, key)
                || PresentKeys.isDiscarded(state, key)) {
            return 0;
        }
        return state.setting(Setting.CREDIT_LIMIT, Optional.of(key))
                .orElseGet(() ->
                        state.setting(Setting.CREDIT_LIMIT, Optional.empty()).orElse(0));
    }

    /** Borrowed units are balances besides the supply, so there must be room for them below the largest amount. */
    static long unusedCredit(StateView state, PublicKey key) {
        long limit = limit(state, key);
        if (limit == 0 || state.supply() == 0 || state.supply() > Amount.MAX_UNITS - Setting.DEBTS_MAX) {
            return 0;
        }
        return Math.max(0, Math.min(limit - state.debt(Address.of(key)), Setting.DEBTS_MAX - state.debts()));
    }

    /** The entry with the progress of a request. */
    public static Address entry(Request request) {
        return EntryKind.REQUEST.at(request.from(), request.id());
    }

    /** The entry of the vote of a signer for a request. */
    public static Address vote(Request request, PublicKey signer) {
        return EntryKind.COSIGNED.at(request.from(), EntryKind.vote(request.id(), signer));
    }

    static Progress progress(StateView state, Request request) {
        Progress stored = Progress.of(state.number(entry(request)));
        return stored.afterRemovals(
                request.schedule(), EntryKind.stoppers(request, stored).stream().mapToLong(state::number));
    }

    /** When the payer of an open request was removed; 0 if that is not known, and empty for all other requests. */
    public static OptionalLong leftMillis(StateView state, Request request) {
        if (!state.member(request.payer()).isRemoved()
                || state.isTreasury(request.payer())
                || state.progress(request).stage() != Progress.Stage.OPEN) {
            return OptionalLong.empty();
        }
        int count = state.removals(request.from());
        return OptionalLong.of(
                state.number((count == 0 ? EntryKind.LEFT_BEFORE_FORK : EntryKind.REMOVALS).at(request.from(), count)));
    }

    static void noteRemoval(StateEditor state, PublicKey member) {
        int count = state.removals(Address.of(member));
        state.setNumber(EntryKind.REMOVALS.at(Address.of(member), count + 1), state.clockMillis());
        state.setNumber(EntryKind.REMOVALS.at(Address.of(member), 0), Math.min(count + 1, REMOVALS_MAX));
    }
}

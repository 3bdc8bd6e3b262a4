package org.kindling.peer.shell.transfer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import org.kindling.files.Draft;
import org.kindling.peer.boundary.storage.DroppedTransaction;
import org.kindling.peer.core.chain.ConflictSide;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Two ledgers of one network.
 *
 * @param shared the last block that is final in both
 * @param isConflict whether their final checkpoints can never be on one chain
 */
public record LedgerComparison(
        NetworkSpec spec, BlockHeader shared, boolean isConflict, ConflictSide here, ConflictSide there) {

    /** The ledgers are intact, but not the two sides of a conflict. */
    public static final class Mismatch extends IOException {
        private static final long serialVersionUID = 1;

        Mismatch(String message) {
            super(message);
        }
    }

    /**
     * Compares temporary copies, which are made inside the first directory.
     *
     * @param data data directory of a peer, which may be running
     * @param other another one, a ledger that was set aside, or an exported file
     */
    public static LedgerComparison of(Path data, Path other) throws IOException {
        try (Draft own = Draft.in(data);
                Draft theirs = Draft.in(data)) {
            return LedgerCopy.read(
                    data,
                    own.workspace(),
                    here -> LedgerCopy.readAny(other, theirs.workspace(), there -> of(here, there)));
        }
    }

    static LedgerComparison of(LedgerCopy here, LedgerCopy there) throws IOException {
        NetworkSpec spec = here.view().spec();
        if (!spec.id().equals(there.view().spec().id())) {
            throw new Mismatch("'" + there.data() + "' belongs to another network than '" + here.data()
                    + "'; name a data directory or an export of '" + spec.name() + "' (" + spec.id() + ")");
        }
        if (!spec.voting().isOn()) {
            throw new Mismatch("'" + spec.name()
                    + "' has no validators, and so no conflicts: linked peers choose the same chain by themselves");
        }
        long height = Math.min(here.finalHeight(), there.finalHeight());
        while (!here.header(height).id().equals(there.header(height).id())) {
            height--;
        }
        BlockHeader shared = here.header(height);
        boolean isConflict = !canFollow(here, there, height) && !canFollow(there, here, height);
        return new LedgerComparison(spec, shared, isConflict, side(here, shared), side(there, shared));
    }

    /** A final checkpoint also rules out other blocks in the empty slots before it. */
    private static boolean canFollow(LedgerCopy behind, LedgerCopy ahead, long shared) throws IOException {
        return behind.finalHeight() == shared
                && (ahead.finalHeight() == shared
                        || ahead.view()
                                .spec()
                                .slotAt(ahead.header(shared + 1).timeMillis())
                                .isAfter(behind.view().finality().last().slot()));
    }

    private static ConflictSide side(LedgerCopy ledger, BlockHeader shared) throws IOException {
        ConflictSide side = new ConflictSide(ledger.view().spec(), shared.height());
        long last = ledger.finalHeight();
        for (long height = 1; height <= last; height++) {
            if (!side.add(ledger.block(height))) {
                throw ledger.damaged(height);
            }
        }
        for (long height = last + 1; height <= ledger.view().head().height().value(); height++) {
            ledger.block(height).transactions().forEach(side::addWaiting);
        }
        Set<Hash> dropped = ledger.recovered().dropped().stream()
                .map(DroppedTransaction::id)
                .collect(Collectors.toSet());
        ledger.recovered().ownTransactions().stream()
                .filter(transaction -> !dropped.contains(transaction.id()))
                .forEach(side::addWaiting);
        return side;
    }
}

package org.kindling.peer.shell.transfer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.kindling.files.Draft;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.voting.Rejoining;
import org.kindling.peer.shell.disk.store.LedgerSwap;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.SigningKeyFile;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.crypto.PublicKey;

/**
 * Gives a stopped peer the ledger of the other side of a conflict, with all blocks checked.
 *
 * <p>The peer then has a final checkpoint that contradicts its old side, so it cannot return there. It keeps the record
 * of its last vote, so that no later vote contradicts one for the old side.
 *
 * @param other a data directory, whose peer may be running, or an exported file
 */
public record NetworkRejoin(Path data, Path other) {

    /**
     * @param comparison {@code here} is the abandoned side
     * @param abandoned where its ledger is now
     * @param isChanged false if an earlier run has done it
     */
    public record Result(LedgerComparison comparison, Path abandoned, boolean isChanged) {}

    /** @throws LedgerComparison.Mismatch if there is no conflict, and no earlier run has ended one with that side */
    @SuppressWarnings("try") // the lock is held, not used
    public Result run() throws IOException {
        LedgerSwap swap = new LedgerSwap(data);
        try (PeerFiles locked = PeerFiles.open(data, report -> {});
                Draft draft = Draft.in(data)) {
            Path imported = draft.workspace();
            Path file = Files.isDirectory(other) ? draft.directory().resolve("export") : other;
            if (Files.isDirectory(other)) {
                new NetworkExport(other, file).run(percent -> {});
            }
            new NetworkImport(file, imported).run(percent -> {});
            LedgerComparison comparison =
                    LedgerCopy.read(data, draft.directory().resolve("own"), here -> {
                        LedgerComparison found = LedgerCopy.open(other, imported, there -> {
                            LedgerComparison sides = LedgerComparison.of(here, there);
                            if (sides.isConflict()) {
                                requireProgress(here, there.view());
                            }
                            return sides;
                        });
                        keepSigned(here, imported);
                        return found;
                    });
            if (!comparison.isConflict()) {
                return earlier(swap);
            }
            swap.replaceWith(imported);
            return new Result(comparison, swap.latest().orElseThrow(), true);
        }
    }

    private void requireProgress(LedgerCopy here, PeerView there) throws IOException {
        LastSigned signed = here.recovered().lastSigned();
        Optional<PublicKey> own = SigningKeyFile.in(data).map(SigningKeyFile::key);
        if (own.isPresent() && Rejoining.wouldStall(own.get(), signed, here.view(), there)) {
            throw new LedgerComparison.Mismatch(
                    "the other side needs the votes of this validator, which would contradict those that it has cast here;"
                            + " nothing was changed. Let the peers of that side rejoin this one, and resend their payments with 'kindling network conflict --resend';"
                            + " or continue that side with 'kindling network fork'");
        }
    }

    private static void keepSigned(LedgerCopy here, Path imported) throws IOException {
        try (PeerFiles directory = PeerFiles.open(imported, report -> {});
                Store store = directory.store(here.view().spec(), Runnable::run)) {
            store.persist(List.of(
                    new StoredEntry.ValidatorSigned(here.recovered().lastSigned()),
                    new StoredEntry.RecordSequence(here.recovered().recordSequence())));
        }
    }

    private Result earlier(LedgerSwap swap) throws IOException {
        Optional<Path> abandoned = swap.latest();
        if (abandoned.isPresent() && LedgerComparison.of(abandoned.get(), other).isConflict()) {
            return new Result(LedgerComparison.of(abandoned.get(), data), abandoned.get(), false);
        }
        throw new LedgerComparison.Mismatch(
                "the final blocks of '" + data + "' and '" + other
                        + "' do not contradict each other; nothing was changed. This peer needs only a start, unless that copy is too old: then let the other side run for a minute, and export it again");
    }
}

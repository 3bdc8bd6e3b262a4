package org.kindling.cli.transaction.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.client.PeerClient;
import org.kindling.files.FileFailure;
import org.kindling.protocol.crypto.Hash;
import picocli.CommandLine.Model.CommandSpec;

/** The journal of one run of a command: taken over from an interrupted run or begun, kept on disk, and ended. */
final class JournalStore implements AutoCloseable {
    /** After so long without a run, an equal command may as well mean the payment of the next week. */
    private static final Duration AGE_MAX = Duration.ofDays(3);

    private final JournalPlaces places;
    private final Printer printer;
    private final boolean isAnother;

    private volatile CommandJournal journal = new CommandJournal();
    private volatile boolean hasEarlierRun;
    private @Nullable JournalFile file;
    private boolean isUnwritable;

    JournalStore(CommandSpec command, boolean isAnother) {
        this.places = new JournalPlaces(command);
        this.printer = new Printer(command);
        this.isAnother = isAnother;
    }

    CommandJournal journal() {
        return journal;
    }

    /** Also if its journal cannot be read. */
    boolean hasEarlierRun() {
        return hasEarlierRun;
    }

    Meaning meaning() {
        return places.meaning();
    }

    boolean isOnDisk() {
        return file != null;
    }

    /**
     * Takes over the journal of an equal command that has ended without success, if there is one.
     *
     * @param isAnyAge whether the user has said that this is the same command
     */
    void open(PeerOption peer, boolean isAnyAge) {
        List<Path> found = places.list();
        if (found.isEmpty()) {
            return;
        }
        NetworkAnswer network;
        try {
            network = peer.query(PeerClient::network);
        } catch (CommandFailed unanswered) {
            // The failure must name what may have been made.
            takeFirst(found, /* isAnyAge= */ true);
            throw unanswered;
        }
        takeFirst(found.stream().filter(path -> places.isOf(path, network.id())).toList(), isAnyAge);
        if (!hasEarlierRun && network.forkOf().isPresent()) {
            takeFirst(
                    found.stream()
                            .filter(path -> !places.isOf(path, network.id()))
                            .toList(),
                    /* isAnyAge= */ true,
                    Optional.of(network.id().hash()));
        }
    }

    private void takeFirst(List<Path> paths, boolean isAnyAge) {
        takeFirst(paths, isAnyAge, Optional.empty());
    }

    private void takeFirst(List<Path> paths, boolean isAnyAge, Optional<Hash> fork) {
        for (Path path : paths) {
            try {
                if (!hasEarlierRun) {
                    take(path, isAnyAge, fork);
                }
            } catch (IOException e) {
                if (!isAnother) {
                    hasEarlierRun = true;
                    throw new CommandFailed(
                                    ExitCode.REFUSED,
                                    "an equal command has not finished, and its journal '" + path + "' cannot be used: "
                                            + FileFailure.reason(e)
                                            + "; 'kindling wallet history' shows what is made; to run this one nevertheless, add --another")
                            .because("journal-damaged");
                }
                end();
            }
        }
    }

    /** @param fork the present network, if the journal is of another one, whose effects it may have inherited */
    private void take(Path path, boolean isAnyAge, Optional<Hash> fork) throws IOException {
        JournalFile taken = JournalFile.take(path).orElse(null);
        if (taken == null) {
            return;
        }
        file = taken;
        CommandJournal stored = CommandJournal.parse(taken.read());
        boolean isForeign = fork.isPresent();
        if (isForeign && (isAnother || stored.plans().isEmpty() || stored.isIgnoredIn(fork.orElseThrow()))) {
            // Its own network may still need it.
            if (isAnother) {
                stored.ignoreIn(fork.orElseThrow());
                taken.append(stored.unsaved());
            }
            close();
            return;
        }
        Instant lastRun = Collections.min(
                List.of(stored.lastRun(), Files.getLastModifiedTime(path).toInstant()));
        boolean isRecent = lastRun.plus(AGE_MAX).isAfter(Instant.now());
        boolean isDoubtful = isForeign || !isRecent && !isAnyAge;
        // Without a plan, the ledger tells the command what is left to do.
        if (stored.steps().isEmpty()
                || (isDoubtful && (isAnother || stored.plans().isEmpty()))) {
            end();
            return;
        }
        if (isAnother && !JournalPlaces.isAnother(path)) {
            printer.message("the first command stays unfinished, and the next equal one continues it");
            close();
            return;
        }
        journal = stored;
        hasEarlierRun = true;
        if (isDoubtful) {
            close();
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            isForeign
                                    ? "an equal command has not finished in another network, and this fork may have inherited its effect; look it up there with 'kindling tx', or compare the balances; if it is missing, add --another"
                                    : "an equal command of " + LocalDate.ofInstant(lastRun, ZoneId.systemDefault())
                                            + " has not finished; add --continue to finish that one, or --another to begin a second one")
                    .because("unfinished-command");
        }
        if (isRecent) {
            journal.addRun(Instant.now());
            save();
        }
    }

    /** A user who can write nowhere still pays, as with earlier releases. */
    void save() {
        try {
            if (file != null) {
                file.append(journal.unsaved());
            } else if (!isUnwritable) {
                journal.addRun(Instant.now());
                file = places.create(journal.steps().get(0).newest().body().network(), isAnother, journal.unsaved());
                places.updatePointer();
            }
            journal.markSaved();
        } catch (IOException e) {
            if (file != null) {
                throw CommandFailed.unwritable(file.path(), e);
            }
            isUnwritable = true;
            printer.message(
                    "warning: this command cannot be continued if it is interrupted, because its journal cannot be written: "
                            + FileFailure.reason(e) + "; let XDG_DATA_HOME name a writable directory");
        }
    }

    /** From now on an equal command is a new one. */
    void end() {
        if (file != null) {
            try {
                if (hasEarlierRun) {
                    places.markEnded(file.path());
                }
                file.delete();
                places.updatePointer();
            } catch (IOException e) {
                printer.message("warning: '" + file.path() + "' cannot be deleted: " + FileFailure.reason(e)
                        + "; until it is, an equal command counts as this one");
            }
        }
        close();
        journal = new CommandJournal();
        hasEarlierRun = false;
    }

    @Override
    public void close() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            printer.message("warning: the journal cannot be closed: " + FileFailure.reason(e));
        }
        file = null;
    }
}

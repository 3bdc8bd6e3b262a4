package org.kindling.cli.partner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NewFile;
import org.kindling.cli.support.Printer;
import org.kindling.files.Draft;
import org.kindling.files.FileFailure;
import org.kindling.files.TextFile;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Unit;
import org.kindling.protocol.proof.Letter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling partner carry}. */
@Command(
        name = "carry",
        description = {
            "Exchange letters with a partner, a child or the parent by file, where the peers have no connection.",
            "A letter has the payments to the other ledger, and confirms those from it. It is harmless if it is lost or taken twice."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling partner carry camp --save to-camp.letter --data me",
            "  kindling partner carry club --in to-camp.letter --save to-club.letter --data camp/data"
        })
final class PartnerCarryCommand implements Runnable {
    @Parameters(paramLabel = "NAME", description = "Name of the other ledger.")
    private String name;

    @Option(names = "--in", paramLabel = "FILE", description = "Letter of the other ledger to take.")
    private @Nullable Path in;

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "File for the letter of this ledger; it replaces only an earlier letter.")
    private @Nullable Path out;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "60",
            converter = Count.Seconds.class,
            description = "Maximum time to wait until the letter is entered (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    @Mixin
    private PeerOption peer;

    @Mixin
    private Printer printer;

    /** @param received the units that this letter has brought */
    private record Output(Optional<Path> letter, long received, PartnerAnswer partner) {}

    @Override
    public void run() {
        if (in == null && out == null) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "name the other ledger's letter with --in FILE, a file for this one's with --save FILE, or both");
        }
        if (out != null
                && (!Files.isRegularFile(out)
                        || out.toFile().length() > Letter.BYTES_MAX
                        || read(out).isEmpty())) {
            NewFile.requireAbsent(out);
        }
        Side own = Side.of(peer);
        PartnerAnswer before = own.other(name);
        Letter letter = in == null ? own.letter(before.id()) : take(in, own, before);
        PartnerAnswer after = own.other(before.id());
        Unit unit = own.network().amounts();
        if (in != null && after.divergence().isPresent()) {
            printer.message("warning: the letter contradicts this ledger, and payments have stopped");
        } else if (in != null) {
            printer.message("the letter is entered; it has brought " + unit.text(after.received() - before.received())
                    + " in payments");
        }
        if (out != null) {
            write(out, letter);
            printer.message("take '" + out + "' to a peer of '" + after.name()
                    + "', and run there: kindling partner carry NAME --in FILE --save FILE");
        }
        printer.result(
                new Output(Optional.ofNullable(out), after.received() - before.received(), after),
                String.join(System.lineSeparator(), LedgerLists.describe(after, unit)));
    }

    private Letter take(Path file, Side own, PartnerAnswer other) {
        Letter theirs = read(file)
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.REFUSED,
                        "'" + file + "' is missing, or no letter of 'kindling partner carry'; ask for a new copy"));
        if (!theirs.pledge().id().equals(other.id())) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "'" + file + "' belongs to another partnership than that with '" + other.name() + "'");
        }
        if (theirs.evidence()
                .finality()
                .map(step -> step.certificate().content().network())
                .equals(Optional.of(own.network().id()))) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "'" + file + "' is a letter of this ledger; take it to a peer of '" + other.name() + "'");
        }
        if (other.relation() == PartnerAnswer.Relation.CHILD
                && other.state() == PartnerAnswer.State.ENDING
                && other.noticeEnds().isEmpty()
                && !other.isChecked()
                && theirs.status().filter(status -> !status.hasEnded()).isPresent()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "'" + other.name()
                                    + "' was not frozen when it wrote this letter, so nothing was entered; its"
                                    + " administrator must run 'kindling child end' there, and write a new one; if its"
                                    + " validators are gone, use 'kindling child exit'")
                    .because("child-runs");
        }
        Letter answer = own.take(theirs, Duration.ofSeconds(timeoutSeconds));
        Side.News left = new Side.News(theirs, own.state().partner(theirs.pledge()));
        if (left.hasPayments() && own.other(other.id()).divergence().isEmpty()) {
            printer.message("warning: payments in this letter have not arrived, because "
                    + left.hold()
                            .orElseGet(() -> own.other(other.id()).hasEnded()
                                    ? "the partnership has ended"
                                    : other.isChecked()
                                            ? "earlier ones are missing; take a letter of this ledger there, and bring the answer"
                                            : "it is too old" + dated(theirs)
                                                    + "; ask for a new one, and if that has a wrong date, have the clock of '"
                                                    + other.name()
                                                    + "' corrected, and do what 'kindling status' says there"));
        }
        return answer;
    }

    private static String dated(Letter letter) {
        return letter.evidence()
                .header()
                .map(header -> ", with a last block of " + LedgerLists.time(Instant.ofEpochMilli(header.timeMillis())))
                .orElse("");
    }

    private static Optional<Letter> read(Path file) {
        if (!Files.exists(file) || Files.isDirectory(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Letter.decode(TextFile.bytes(file, Letter.BYTES_MAX)));
        } catch (MalformedException noLetter) {
            return Optional.empty();
        } catch (TextFile.NotText e) {
            throw new CommandFailed(ExitCode.REFUSED, "'" + file + "' is no letter: " + FileFailure.reason(e), e);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, "'" + file + "' cannot be read: " + FileFailure.reason(e), e);
        }
    }

    private static void write(Path file, Letter letter) {
        try {
            Draft.rewrite(file, letter.encoded());
        } catch (IOException e) {
            throw CommandFailed.unwritable(file, e);
        }
    }
}

package org.kindling.cli.file;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.FileObstacle;
import org.kindling.api.file.FileSizes;
import org.kindling.api.file.FilesSummary;
import org.kindling.api.status.StatusAnswer;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.option.file.FileHealth;
import org.kindling.cli.option.file.Replication;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.client.file.FileQuery;
import org.kindling.client.file.SharedFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling file check}. */
@Command(
        name = "check",
        description = {
            "Verify all files of this peer now, and check the copies of its linked peers.",
            "A peer also does that by itself, and fetches again what is damaged. The exit code is 3 if a file has too"
                    + " few copies afterwards."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling file check --data me")
final class FileCheckCommand implements Runnable {
    private static final Duration REPAIR_STALL = Duration.ofSeconds(15);

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "3600",
            converter = Count.Seconds.class,
            description = "Maximum time to wait for the end of the checks (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    @Mixin
    private FileSession session;

    /** The counts are those of this run. */
    private record Result(long damaged, long auditsPassed, long auditsFailed, FilesSummary files) {}

    @Override
    public void run() {
        Printer printer = session.printer();
        List<FileAnswer> stored = session.list(FileQuery.PRESENT).stream()
                .filter(FileAnswer::isWhole)
                .toList();
        FilesSummary.Activity before = summary(status()).activity();
        FilesSummary begun = session.call(SharedFiles::check);
        printer.message("reading " + FileSizes.words(begun.usedBytes()) + ", and checking "
                + Count.of(begun.activity().partners(), "other peer"));
        awaitChecks();
        if (summary(status()).activity().damaged() > before.damaged()) {
            List<FileAnswer> _ = Replication.await(
                    session.peer(),
                    stored,
                    file -> (file.isWhole() || file.claimed() == 0) && file.otherCopies() >= file.claimed(),
                    REPAIR_STALL,
                    done -> {});
        }
        StatusAnswer status = status();
        FilesSummary.Activity after = summary(status).activity();
        Result result = new Result(
                after.damaged() - before.damaged(),
                after.auditsPassed() - before.auditsPassed(),
                after.auditsFailed() - before.auditsFailed(),
                summary(status));
        Optional<FileHealth> health = FileHealth.of(status);
        printer.result(
                result,
                "files     " + health.map(FileHealth::words).orElse("none") + "\ndamaged   " + result.damaged()
                        + " at this peer" + (result.damaged() > 0 ? "; its disk may be failing" : "")
                        + "\ncopies    " + result.auditsPassed() + " passed a check at other peers, "
                        + result.auditsFailed() + " failed");
        List<FileHealth.Finding> findings = health.map(FileHealth::findings).orElse(List.of());
        if (!findings.isEmpty()) {
            throw new CommandFailed(
                            ExitCode.NOT_READY,
                            findings.stream()
                                    .map(found -> (found.words() + "\n" + found.remedy()).replace("\n", "\n  "))
                                    .collect(Collectors.joining("\n")))
                    .because(result.files().problem().map(FileObstacle::reason).orElse("too-few-copies"));
        }
    }

    private void awaitChecks() {
        WaitOption.untilNothingMissing(
                "the checks",
                Duration.ofSeconds(timeoutSeconds),
                () -> Optional.of("they go on; 'kindling status' shows the result")
                        .filter(any -> summary(status()).activity().isChecking()));
    }

    private StatusAnswer status() {
        return session.peer().read(PeerRoutes.STATUS);
    }

    private static FilesSummary summary(StatusAnswer status) {
        return status.files()
                .orElseThrow(() -> new CommandFailed(ExitCode.NOT_READY, "the peer tells nothing about files yet"));
    }
}

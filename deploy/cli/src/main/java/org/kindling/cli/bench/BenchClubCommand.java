package org.kindling.cli.bench;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.file.FileSizes;
import org.kindling.bench.club.ClubBench;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Printer;
import org.kindling.cli.wallet.file.RecoveryWords;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling bench club}: what grows with a club, and how fast. */
@Command(
        name = "club",
        description = {
            "Measure wallet, statements, start, join and backup in a large club, and in one of a tenth of its size.",
            "A million payments come with 300 members, ten years and 10,000 files; making that club takes minutes and"
                    + " 1 GiB of disk space. The wallet runs in headless Chromium. Prints medians, and by how much the"
                    + " time and the job itself grow."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {"  kindling bench club --transactions 20000", "  kindling bench club --clubs clubs --rounds 5 --json"
        })
final class BenchClubCommand implements Runnable {
    private static final int PAYMENTS_MIN = 1_000;
    private static final int PAYMENTS_MAX = 2_000_000;

    @Mixin
    private Printer printer;

    @Option(
            names = "--transactions",
            defaultValue = "1000000",
            paramLabel = "N",
            description = "Number of payments in the large club; its members, years and files follow from it"
                    + " (default: ${DEFAULT-VALUE}).")
    private int payments;

    @Option(
            names = "--rounds",
            defaultValue = "3",
            paramLabel = "N",
            description = "Number of times each club is measured (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--clubs",
            paramLabel = "DIR",
            description = "Keep the clubs in this directory, and use those that are there.")
    private @Nullable Path clubs;

    @Option(
            names = "--browser",
            defaultValue = "chromium",
            paramLabel = "PROGRAM",
            description = "Chromium or Chrome, to run the wallet (default: ${DEFAULT-VALUE}).")
    private String browser;

    @Option(names = "--whole-join", description = "Also wait until a new peer has all old blocks and files.")
    private boolean awaitsHistory;

    @Override
    public void run() {
        Count.require("--transactions", payments, PAYMENTS_MIN, PAYMENTS_MAX);
        ClubBench.Plan plan = new ClubBench.Plan(
                payments,
                Count.atLeast("--rounds", rounds, 1),
                Optional.ofNullable(clubs),
                browser,
                awaitsHistory,
                phone("abandon", "art"),
                phone("zoo", "vote"));
        ClubBench.Result result =
                BenchCommand.inTemporaryDirectory(directory -> new ClubBench(plan, directory, printer::message).run());
        if (printer.isJson()) {
            printer.json(result);
        } else {
            printer.table(
                    List.of("work", "small club", "large club", "time grows", "job grows"),
                    result.work().entrySet().stream()
                            .map(work -> List.of(
                                    work.getKey(),
                                    words(work.getValue().small()),
                                    words(work.getValue().large()),
                                    String.valueOf(work.getValue().timeGrowth()),
                                    String.valueOf(work.getValue().jobGrowth())))
                            .toList());
        }
    }

    /** Words from the test vectors of BIP 39, so that a kept club needs no secret. */
    private static ClubBench.Phone phone(String repeated, String last) {
        RecoveryWords words = RecoveryWords.parse((repeated + " ").repeat(RecoveryWords.COUNT - 1) + last);
        return new ClubBench.Phone(words.text(), words.key());
    }

    private static String words(ClubBench.Figure figure) {
        return (figure.failure().isPresent() ? "failed after " : "") + figure.seconds() + " s"
                + figure.requests().map(count -> ", " + count + " requests").orElse("")
                + figure.bytes().map(bytes -> ", " + FileSizes.words(bytes)).orElse("");
    }
}

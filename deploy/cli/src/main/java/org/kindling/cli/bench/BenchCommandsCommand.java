package org.kindling.cli.bench;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.bench.CommandBench;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling bench commands}. */
@Command(
        name = "commands",
        description = {
            "Measure how long status, wallet balance, wallet send and the help take.",
            "Starts a validator, runs each command in turn with an empty Java program, and prints the ratio of their"
                    + " median times."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {"  kindling bench commands", "  kindling bench commands --launcher deploy/kindling --json"})
final class BenchCommandsCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Option(
            names = "--runs",
            defaultValue = "15",
            paramLabel = "N",
            description = "Number of runs of each command (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--launcher",
            paramLabel = "FILE",
            description = "Script that starts the commands (default: bin/kindling of this installation).")
    private @Nullable Path launcher;

    @Override
    public void run() {
        int count = Count.atLeast("--runs", runs, 1);
        Path script = launcher == null ? ownLauncher() : launcher;
        print(BenchCommand.inTemporaryDirectory(
                directory -> new CommandBench(script, count, directory, printer::message).run()));
    }

    private static Path ownLauncher() {
        String script = System.getProperty("kindling.launcher");
        if (script == null) {
            throw new CommandFailed(
                    ExitCode.USAGE, "the script that starts kindling is unknown; name it with --launcher");
        }
        return Path.of(script);
    }

    private void print(CommandBench.Result result) {
        if (printer.isJson()) {
            printer.json(result);
            return;
        }
        List<List<String>> rows = new ArrayList<>();
        result.commands()
                .forEach((name, time) -> rows.add(List.of(
                        name,
                        time.medianMillis() + " ms",
                        time.minMillis() + " to " + time.maxMillis() + " ms",
                        Double.toString(time.timesEmptyJava()))));
        printer.table(List.of("command", "median", "range", "times the empty program"), rows);
    }
}

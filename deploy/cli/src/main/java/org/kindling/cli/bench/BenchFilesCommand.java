package org.kindling.cli.bench;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.bench.file.FilesBench;
import org.kindling.cli.option.file.StorageOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.peer.core.file.FileRegister;
import org.kindling.protocol.file.Content;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling bench files}: time and memory to copy files from one peer to another. */
@Command(
        name = "files",
        description = {
            "Measure how fast a peer fetches files from another one, and the memory of both; only on Linux.",
            "Each round starts two peer processes. The time runs from the moment at which the first has a whole file"
                    + " until the second has verified and synced all. It needs disk space for three copies."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling bench files --libtorrent /usr/bin/python3 --kubo ipfs",
            "  kindling bench files --files 1000 --size 20KiB --json"
        })
final class BenchFilesCommand implements Runnable {
    /** Smaller random files could be equal, and would be sent once. */
    private static final long BYTES_MIN = 1 << 10;

    @Mixin
    private Printer printer;

    @Option(
            names = "--size",
            defaultValue = "1GiB",
            paramLabel = "SIZE",
            description = "Size of each file (default: ${DEFAULT-VALUE}).")
    private String size;

    @Option(
            names = "--files",
            defaultValue = "1",
            paramLabel = "N",
            description = "Number of files (default: ${DEFAULT-VALUE}).")
    private int files;

    @Option(
            names = "--rounds",
            defaultValue = "3",
            paramLabel = "N",
            description = "Number of times each program is measured (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--libtorrent",
            paramLabel = "PROGRAM",
            description = "Also copy them with libtorrent 2, through this Python.")
    private @Nullable String libtorrent;

    @Option(
            names = "--kubo",
            paramLabel = "PROGRAM",
            description = "Also copy them with Kubo, whose program ipfs this is.")
    private @Nullable String kubo;

    @Override
    public void run() {
        long bytes = StorageOption.bytes("--size", size).orElseThrow();
        if (bytes < BYTES_MIN || bytes > Content.BYTES_MAX) {
            throw new CommandFailed(ExitCode.USAGE, "--size is " + size + "; it must be from 1KiB to 64GiB");
        }
        Count.require("--files", files, 1, FileRegister.OWN_FILES_MAX);
        FilesBench.Load load = new FilesBench.Load(bytes, files, Count.atLeast("--rounds", rounds, 1));
        FilesBench.Rivals rivals = new FilesBench.Rivals(Optional.ofNullable(libtorrent), Optional.ofNullable(kubo));
        BenchCommand.measure(printer, directory -> new FilesBench(load, rivals, directory, printer::message).run());
    }
}

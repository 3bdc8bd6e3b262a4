package org.kindling.cli.peer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.FileSizes;
import org.kindling.api.file.FilesAnswer;
import org.kindling.cli.option.DirectoryOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.client.KindlingClient;
import org.kindling.client.PeerClient;
import org.kindling.client.file.FileQuery;
import org.kindling.files.FileFailure;
import org.kindling.files.SpecFile;
import org.kindling.peer.club.files.DirectoryVolume;
import org.kindling.peer.club.files.FileService;
import org.kindling.peer.shell.Services;
import org.kindling.peer.shell.disk.store.PeerBackup;
import org.kindling.protocol.file.FileEntry;
import org.kindling.protocol.ledger.NetworkSpec;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling backup}: copies the data directory of a peer. */
@Command(
        name = "backup",
        description = {
            "Copy the data directory of a peer with the files that it stores, also while it runs.",
            "To restore it, stop the peer, put the copy in place of the data directory, and start the peer as usual."
                    + " Wallets, such as the key of a validator, are files of their own: copy them too.",
            "It names each file of the ledger that the copy lacks, and then ends with exit code 3."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling backup --data me backup/me")
public final class BackupCommand implements Runnable {
    private static final int STEP_PERCENT = 10;

    @Mixin
    private Printer printer;

    @Mixin
    private DirectoryOption directory;

    @Parameters(paramLabel = "COPY", description = "New directory for the copy.")
    private Path copy;

    @Option(names = "--no-files", description = "Leave out the contents of files; other peers may have them.")
    private boolean isWithoutFiles;

    private int reported;

    /** @param missingFiles the names of those that the ledger lists and the copy lacks; absent if not compared */
    private record Result(
            Path copy, long bytes, boolean includesFiles, long fileBytes, Optional<List<String>> missingFiles) {}

    @Override
    public void run() {
        Path data = directory.directory();
        // In an open network, storing the files of strangers is a choice.
        Optional<NetworkSpec> compared = SpecFile.read(data)
                .filter(spec -> !isWithoutFiles && (spec.membership().isOn() || FileService.hasContents(data)));
        // Asked first, so that a file which is added meanwhile does not count as missing.
        Optional<List<FileEntry>> listed = compared.flatMap(any -> listedByPeer(data));
        PeerBackup.Size size = copy(data);
        DirectoryVolume copied = new DirectoryVolume(copy);
        Optional<List<String>> missing = listed.or(() -> compared.flatMap(this::listedInCopy))
                .map(files -> files.stream()
                        .filter(file -> !copied.has(file.content()))
                        .map(FileEntry::name)
                        .toList());
        printer.result(
                new Result(copy, size.bytes(), !isWithoutFiles, size.fileBytes(), missing),
                "copied " + (size.bytes() >> 10) + " KiB to " + copy);
        missing.ifPresent(names -> requireNone(names, data));
        if (!FileService.hasContents(data)) {
            return;
        }
        if (compared.isPresent() && missing.isEmpty()) {
            throw new CommandFailed(
                            ExitCode.NOT_READY,
                            "the copy is made, but may lack files; make another one while the peer runs")
                    .because("files-missing");
        }
        printer.message(
                isWithoutFiles
                        ? "the copy has no contents of files; a restored peer fetches them from other peers,"
                                + " as far as those have them"
                        : "the copy includes the files that this peer stores (" + FileSizes.words(size.fileBytes())
                                + "); it keeps them also after they are erased");
    }

    private PeerBackup.Size copy(Path data) {
        try {
            return new PeerBackup(data).copyTo(copy, Services.installed(), !isWithoutFiles, this::report);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, "no backup was made: " + FileFailure.reason(e), e);
        }
    }

    private static Optional<List<FileEntry>> listedByPeer(Path data) {
        try {
            PeerClient peer = PeerClient.of(data);
            // This fails at once, whereas the client would keep trying.
            FilesAnswer _ = peer.call(PeerRoutes.FILES.at().with("count", 1));
            return Optional.of(KindlingClient.connect(peer).files().list(FileQuery.PRESENT).stream()
                    .map(FileAnswer::entry)
                    .toList());
        } catch (IOException stoppedOrIndexing) {
            return Optional.empty();
        }
    }

    private Optional<List<FileEntry>> listedInCopy(NetworkSpec spec) {
        try {
            return Optional.of(FileService.listedIn(copy, spec));
        } catch (IOException e) {
            printer.message("warning: the files were not compared with the ledger: " + FileFailure.reason(e));
            return Optional.empty();
        }
    }

    private void requireNone(List<String> missing, Path data) {
        missing.forEach(name -> printer.message("missing: '" + name + "'"));
        if (!missing.isEmpty()) {
            throw new CommandFailed(
                            ExitCode.NOT_READY,
                            "the copy is made, but lacks " + Count.of(missing.size(), "file") + " of the ledger; if '"
                                    + data.resolve(DirectoryVolume.NAME)
                                    + "' is on another disk, connect that; otherwise let the peer"
                                    + " fetch them ('kindling file check', --file-quota); then make another copy."
                                    + " For the ledger alone, add --no-files")
                    .because("files-missing");
        }
    }

    private void report(int percent) {
        if (percent >= reported + STEP_PERCENT) {
            reported = percent / STEP_PERCENT * STEP_PERCENT;
            printer.message(reported + " % copied");
        }
    }
}

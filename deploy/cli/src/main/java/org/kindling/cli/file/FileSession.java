package org.kindling.cli.file;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.FileSizes;
import org.kindling.api.file.FilesAnswer;
import org.kindling.api.file.UploadAnswer;
import org.kindling.cli.lifecycle.Failures;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.WriteReport;
import org.kindling.client.KindlingClient;
import org.kindling.client.file.FileException;
import org.kindling.client.file.FileQuery;
import org.kindling.client.file.SharedFiles;
import org.kindling.client.http.ProblemException;
import org.kindling.client.payment.Outcome;
import org.kindling.files.FileFailure;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** The options that all commands for files have, and their calls of the client. */
final class FileSession {
    /** The time for the block of a record without {@code --timeout}. */
    static final Duration BLOCK_TIMEOUT = Duration.ofMinutes(5);

    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    private final ProgressLine progress = new ProgressLine();
    private Duration blockTimeout = BLOCK_TIMEOUT;
    private @Nullable SharedFiles files;
    private @Nullable LedgerWords words;

    interface Call<T> {
        T on(SharedFiles files) throws IOException;
    }

    Printer printer() {
        return printer;
    }

    PeerOption peer() {
        return peer;
    }

    ProgressLine progress() {
        return progress;
    }

    void waitForBlocks(Duration timeout) {
        blockTimeout = timeout;
        files = null;
    }

    /** Fails at once at a peer that does not run, or is of an earlier release; the client would keep trying. */
    LedgerWords words() {
        if (words == null) {
            FilesAnswer _ =
                    peer.query(client -> client.call(PeerRoutes.FILES.at().with("count", 1)));
            words = LedgerWords.of(peer);
        }
        return words;
    }

    /** Converts failures to messages and exit codes. */
    <T> T call(Call<T> call) {
        LedgerWords _ = words();
        try {
            if (files == null) {
                files = KindlingClient.connect(peer.client())
                        .files(blockTimeout)
                        .withProgress(progress);
            }
            return call.on(files);
        } catch (IOException e) {
            throw failure(e);
        } finally {
            progress.clear();
        }
    }

    /** Reports a command that has done all it can. Not thrown, because the journal would then keep it as unfinished. */
    int incomplete(List<Hash> sent, CommandFailed failure) {
        CommandLine line = peer.command().commandLine();
        WriteReport report =
                sent.isEmpty() ? WriteReport.NOT_MADE : new WriteReport(Outcome.UNKNOWN, sent, Optional.empty());
        return Failures.ofCommand(failure.with(report), line, line.getParseResult());
    }

    List<FileAnswer> list(FileQuery query) {
        return call(all -> all.list(query));
    }

    /** Rationale: a record that was sent without the token would list a file whose bytes the peer refuses. */
    void requireToken() {
        try {
            UploadAnswer _ = peer.client()
                    .upload(
                            PeerRoutes.FILE_UPLOAD.at(Hash.ZERO.hex()).with("offset", 0),
                            new byte[0],
                            Duration.ofSeconds(10));
        } catch (IOException e) {
            if (!(e instanceof ProblemException refused && refused.status() == HttpURLConnection.HTTP_NOT_FOUND)) {
                throw peer.failure(e);
            }
        }
    }

    private CommandFailed failure(IOException error) {
        if (error instanceof FileException refused) {
            progress.clear();
            refused.leftOut().forEach(name -> printer.message("left out: '" + name + "'"));
            ExitCode code = switch (refused.reason()) {
                case PEER_TOO_OLD, NO_ROOM, FREE_BYTES_USED_UP, UNLISTED, NOT_PERMITTED, TARGET_TAKEN, TARGET_BLOCKED ->
                    ExitCode.REFUSED;
                case UNSUITABLE -> ExitCode.USAGE;
                case WRONG_CONTENT -> ExitCode.VERIFICATION_FAILED;
                case TOO_FEW_COPIES -> ExitCode.NOT_READY;
            };
            return new CommandFailed(code, String.valueOf(refused.getMessage()), refused)
                    .because(Slug.of(refused.reason()));
        }
        Optional<String> local = error instanceof FileSystemException
                ? Optional.of(FileFailure.reason(error))
                : FileFailure.ofMachine(error);
        return local.map(reason -> new CommandFailed(ExitCode.FAILED, reason + "; the same command continues", error))
                .orElseGet(() -> peer.failure(error));
    }

    /** The name of a member, or else the address. */
    String owner(FileAnswer file) {
        String name = words().name(file.owner());
        return name.isEmpty() ? file.owner() : name;
    }

    /** Prints files, with the columns that tell something about them. */
    void table(List<FileAnswer> listed) {
        Map<String, Function<FileAnswer, String>> columns = new LinkedHashMap<>();
        columns.put("id", file -> file.id().shortHex());
        columns.put("added", file -> day(file.time()));
        columns.put("by", this::owner);
        columns.put("size", file -> FileSizes.words(file.size()));
        columns.put("copies", FileSession::copies);
        if (listed.stream().anyMatch(file -> file.removal().isPresent())) {
            columns.put("state", FileSession::state);
        }
        if (listed.stream().anyMatch(file -> file.attachedTo().isPresent())) {
            columns.put("for", file -> file.attachedTo().map(Hash::shortHex).orElse(""));
        }
        columns.put("name", FileAnswer::name);
        printer.table(
                List.copyOf(columns.keySet()),
                listed.stream()
                        .map(file -> columns.values().stream()
                                .map(cell -> cell.apply(file))
                                .toList())
                        .toList());
    }

    /** In the zone of this machine. */
    static String day(Instant time) {
        return LocalDate.ofInstant(time, ZoneId.systemDefault()).toString();
    }

    private static String state(FileAnswer file) {
        return file.removal()
                .filter(any -> file.state() == FileAnswer.State.REMOVED)
                .map(removal -> "removed, erased on " + day(removal.erasure()))
                .orElse(Slug.of(file.state()));
    }

    private static String copies(FileAnswer file) {
        if (file.size() == 0 || file.state() == FileAnswer.State.ERASED) {
            return "-";
        }
        if (file.isWhole()) {
            return file.copies() + (file.copies() == 1 ? ", only here" : "");
        }
        int unchecked = file.claimed() - file.copies();
        return file.copies()
                + (unchecked > 0 ? ", and " + unchecked + " unchecked" : "")
                + (file.claimed() == 0 ? ", missing" : ", not here");
    }
}

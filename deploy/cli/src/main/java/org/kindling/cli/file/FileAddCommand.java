package org.kindling.cli.file;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.FileSizes;
import org.kindling.cli.option.file.FileWords;
import org.kindling.cli.option.file.Replication;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Sending;
import org.kindling.client.file.FileException;
import org.kindling.client.file.FileProgress;
import org.kindling.client.file.FileQuery;
import org.kindling.client.file.FileSigner;
import org.kindling.client.file.LocalFile;
import org.kindling.client.file.SharedFiles;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling file add}. */
@Command(
        name = "add",
        description = {
            "Add files or folders: list them in the ledger, and give them to this peer.",
            "Other peers fetch them afterwards; --copies waits for that. The same command continues after an"
                    + " interruption, and puts back a file whose copies are lost. Names stay in the ledger for ever.",
            RecordSigning.WAITS
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling file add anna.wallet minutes.pdf --copies 2 --data me",
            "  kindling file add anna.wallet scan.jpg --name receipt.jpg --payment 9f86…0a08",
            "  kindling file add anna.wallet photos --account treasury"
        })
final class FileAddCommand implements Callable<Integer> {
    @Mixin
    private RecordSigning signing;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "PATH",
            description = "File or folder. In a folder, links, hidden files, secrets and removed files are left out.")
    private List<Path> paths = List.of();

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Name of the file or folder in the ledger, such as minutes/2027.pdf (default: its own).")
    private @Nullable String name;

    @Mixin
    private AttachmentOption attachment;

    @Option(
            names = "--copies",
            paramLabel = "N",
            converter = Count.FromOne.class,
            description = "Return only when so many other peers have passed a check of each file; --timeout counts"
                    + " the time without progress.")
    private @Nullable Integer copies;

    @Option(names = "--force", description = "Add a named file although it has a key, an invitation or another secret.")
    private boolean isForced;

    @Option(
            names = "--removed",
            description = "Also bring back files that were removed or erased; a single named file always returns.")
    private boolean withRemoved;

    @Mixin
    private FileSession session;

    private final List<Sources.LeftOut> leftOut = new ArrayList<>();
    private Optional<List<Path>> located = Optional.empty();

    /**
     * @param known how many were listed before
     * @param otherCopies the fewest checked copies that a file has at other peers
     * @param withLocation the photos and videos that tell where they were taken; absent if nothing was signed
     */
    private record Result(
            List<FileAnswer> files,
            int known,
            List<Hash> transactions,
            long uploadedBytes,
            int otherCopies,
            List<Sources.LeftOut> leftOut,
            Optional<List<Path>> withLocation) {}

    @Override
    public Integer call() {
        List<Hash> sent = add();
        long count = leftOut.stream().filter(file -> !file.isExpected()).count();
        if (count == 0) {
            return ExitCode.OK.code();
        }
        return session.incomplete(
                sent,
                new CommandFailed(
                                ExitCode.REFUSED,
                                "left out " + Count.of(count, "file") + ", as named above;"
                                        + " move such files away, or add one by itself with --force")
                        .because("files-left-out"));
    }

    /** Returns the transactions. */
    private List<Hash> add() {
        Printer printer = session.printer();
        List<Sources.Source> sources = Sources.of(paths, Optional.ofNullable(name), isForced, this::leaveOut);
        FileSigner signer = signing.signer(session, () -> beforeSigning(sources));
        Optional<Hash> attachedTo = attachment.resolve(session.peer());
        session.requireToken();
        SignatureRule _ = SignatureRule.best(); // loads the native SHA-256
        // Several arguments may be a folder that the shell has expanded.
        boolean restores = withRemoved || (paths.size() == 1 && !Files.isDirectory(paths.get(0)));
        List<LocalFile> local = sources.stream()
                .map(source -> new LocalFile(source.path(), source.name(), restores))
                .toList();
        SharedFiles.Added added = session.call(files ->
                attachedTo.isPresent() ? files.attach(signer, local, attachedTo.get()) : files.add(signer, local));
        added.leftOut()
                .forEach(file -> leaveOut(new Sources.LeftOut(
                        file.path(),
                        "which was removed or erased; --removed brings it back",
                        /* isExpected= */ false)));
        if (signing.passesOn(printer)) {
            printer.message("not added yet: " + Count.of(added.unrecorded(), "file")
                    + "; once the record is signed, repeat this command, which then gives the bytes to the peer");
            return added.transactions();
        }
        printer.message(outcome(added));
        if (attachedTo.isEmpty() && !added.transactions().isEmpty()) {
            noteNamesakes(added.files());
        }
        List<FileAnswer> lacking;
        try {
            signing.await(
                    added.files().stream()
                            .map(FileAnswer::transaction)
                            .distinct()
                            .toList(),
                    session);
            lacking = copies == null ? List.of() : awaitCopies(added.files(), copies);
        } catch (CommandFailed e) {
            print(added, added.files());
            throw e;
        }
        print(
                added,
                session.call(files ->
                        files.find(added.files().stream().map(FileAnswer::id).toList())));
        if (copies != null && !lacking.isEmpty()) {
            throw tooFew(lacking, copies);
        }
        return added.transactions();
    }

    private void leaveOut(Sources.LeftOut file) {
        leftOut.add(file);
        session.printer().message(file.sentence());
    }

    private void beforeSigning(List<Sources.Source> sources) {
        if (located.isEmpty()) {
            List<Path> photos = sources.stream()
                    .map(Sources.Source::path)
                    .filter(Photos::hasLocation)
                    .toList();
            located = Optional.of(photos);
            session.progress().clear();
            photos.forEach(photo -> session.printer()
                    .message("warning: '" + photo + "' tells its readers the location where it was taken"));
            if (!photos.isEmpty()) {
                Sending.confirm("A photo app can export a copy without the location. Add nevertheless?");
            }
        }
        sources.forEach(Sources.Source::requireUnchanged);
    }

    private static String outcome(SharedFiles.Added added) {
        int fresh = added.files().size() - added.known();
        String known = Count.of(added.known(), "file") + (added.known() == 1 ? " was" : " were") + " listed already";
        return (fresh == 0 ? known : "listed " + Count.of(fresh, "file") + " in the ledger")
                + (fresh > 0 && added.known() > 0 ? "; " + known : "")
                + (added.uploadedBytes() > 0
                        ? "; gave " + FileSizes.words(added.uploadedBytes()) + " to this peer"
                        : "");
    }

    private void noteNamesakes(List<FileAnswer> added) {
        Set<String> names = added.stream().map(FileAnswer::name).collect(Collectors.toSet());
        Set<Hash> ids = added.stream().map(FileAnswer::id).collect(Collectors.toSet());
        List<FileAnswer> others = session.list(FileQuery.PRESENT.documents()).stream()
                .filter(file -> names.contains(file.name()) && !ids.contains(file.id()))
                .toList();
        if (!others.isEmpty()) {
            session.printer()
                    .message("note: an earlier file of the same name stays: " + FileWords.names(others)
                            + "; to replace it, also run: kindling file remove WALLET "
                            + (others.size() == 1 ? others.get(0).id().shortHex() : "ID"));
        }
    }

    private List<FileAnswer> awaitCopies(List<FileAnswer> files, int wanted) {
        try {
            return Replication.await(
                    session.peer(),
                    files,
                    file -> file.otherCopies() >= wanted,
                    signing.waiting().timeout(),
                    done -> session.progress().at(FileProgress.Stage.COPYING, done, files.size()));
        } finally {
            session.progress().clear();
        }
    }

    private void print(SharedFiles.Added added, List<FileAnswer> files) {
        Printer printer = session.printer();
        List<FileAnswer> filled = files.stream().filter(file -> file.size() > 0).toList();
        int fewest = filled.stream().mapToInt(FileAnswer::otherCopies).min().orElse(0);
        if (printer.isJson()) {
            printer.json(new Result(
                    files, added.known(), added.transactions(), added.uploadedBytes(), fewest, leftOut, located));
        } else {
            session.table(files);
        }
        if (fewest > 0) {
            printer.message("stored here and on " + Count.of(fewest, "other peer") + ", checked");
        } else if (!filled.isEmpty()) {
            printer.message("not stored elsewhere yet: "
                    + FileWords.names(filled.stream()
                            .filter(file -> file.otherCopies() == 0)
                            .toList())
                    + "; keep the original" + (copies == null ? ", or wait for a checked copy with --copies 1" : ""));
        }
    }

    private CommandFailed tooFew(List<FileAnswer> lacking, int wanted) {
        int fewest = lacking.stream().mapToInt(FileAnswer::otherCopies).min().orElse(0);
        return new CommandFailed(
                        ExitCode.NOT_READY,
                        "added, but other peers have only " + fewest + " of " + wanted + " checked copies of "
                                + FileWords.allNames(lacking) + "\n  "
                                + String.join(
                                        "\n  ",
                                        Replication.advice(session.peer().read(PeerRoutes.STATUS), fewest, wanted))
                                + "\n  copying goes on while this peer runs; the same command waits again")
                .because(Slug.of(FileException.Reason.TOO_FEW_COPIES));
    }
}

package org.kindling.cli.file;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.kindling.api.file.FileAnswer;
import org.kindling.cli.key.Terminal;
import org.kindling.cli.option.file.FileWords;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.client.file.FileException;
import org.kindling.client.file.FileQuery;
import org.kindling.client.file.SharedFiles;
import org.kindling.files.ScratchDirectory;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.file.FileEntry;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling file get}. */
@Command(
        name = "get",
        description = {
            "Save files, verified against their hashes in the ledger.",
            "The peer fetches what it lacks from other peers. The same command continues after an interruption, and"
                    + " skips the files that are there."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling file get minutes.pdf --data me",
            "  kindling file get --payment 9f86…0a08 --to receipts",
            "  kindling file get --all --to archive"
        })
final class FileGetCommand implements Runnable {
    /** Names that programs read by themselves, Kindling among them. */
    private static final Pattern ACTIVE = Pattern.compile("(?i)(.*/)?(\\..*|kindling\\.properties)");

    @Parameters(arity = "0..*", paramLabel = NamedFiles.LABEL, description = NamedFiles.DESCRIPTION)
    private List<String> names = List.of();

    @Option(names = "--all", description = "All files that are not removed, with the receipts below 'receipts'.")
    private boolean isAll;

    @Mixin
    private KindOption kind;

    @Option(
            names = "--to",
            paramLabel = "DIR",
            description =
                    "Folder for the files, or - for one file on standard output (default: the working directory).")
    private @Nullable Path folder;

    @Option(names = "--overwrite", description = "Replace output files that exist.")
    private boolean isReplacing;

    @Mixin
    private FileSession session;

    /** @param missing files of which no linked peer has a copy */
    private record Result(List<Saved> files, List<FileAnswer> missing) {}

    private record Saved(Hash id, String name, long size, Hash sha256, Path path, boolean wasThere) {}

    @Override
    public void run() {
        List<FileAnswer> chosen = chosen();
        if (Path.of("-").equals(folder)) {
            writeOut(chosen);
            return;
        }
        Map<Boolean, List<FileAnswer>> byAbsence = chosen.stream()
                .collect(Collectors.partitioningBy(
                        file -> file.state() != FileAnswer.State.ERASED && !file.isWhole() && file.claimed() == 0));
        List<FileAnswer> missing = byAbsence.getOrDefault(true, List.of());
        List<FileAnswer> available = byAbsence.getOrDefault(false, List.of());
        List<Saved> saved =
                save(isAll ? available.stream().map(FileGetCommand::filed).toList() : available);
        Printer printer = session.printer();
        if (printer.isJson()) {
            printer.json(new Result(saved, missing));
        } else {
            saved.forEach(file -> printer.line(file.path().toString()));
        }
        long known = saved.stream().filter(Saved::wasThere).count();
        if (chosen.isEmpty()) {
            printer.message("there are no such files");
        } else if (!saved.isEmpty()) {
            printer.message("saved and verified " + Count.of(saved.size() - known, "file")
                    + (known > 0 ? "; " + known + (known == 1 ? " was" : " were") + " there already" : ""));
        }
        if (!missing.isEmpty()) {
            throw new CommandFailed(
                            ExitCode.NOT_READY,
                            "neither this peer nor a linked one has all of " + FileWords.allNames(missing)
                                    + "; start a peer that has it, or let its owner add it again")
                    .because("file-unavailable");
        }
    }

    /** Goes through a temporary file, so that the reader gets only verified bytes. */
    private void writeOut(List<FileAnswer> chosen) {
        if (chosen.size() != 1 || session.printer().isJson() || Terminal.isAttached()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--to - writes one file to a pipe or a redirection, without --json; this means "
                            + Count.of(chosen.size(), "file") + "; for a folder, write --to DIR");
        }
        long _ = session.call(files -> {
            try (ScratchDirectory scratch = ScratchDirectory.in(Path.of(System.getProperty("java.io.tmpdir")), "get")) {
                return Files.copy(
                        files.getAs(chosen.get(0), scratch.path().resolve("content"), SharedFiles.Existing.KEEP)
                                .path(),
                        System.out);
            }
        });
        System.out.flush();
    }

    private List<FileAnswer> chosen() {
        if (isAll ? !names.isEmpty() || folder == null : names.isEmpty() && !kind.namesReceipts()) {
            throw new CommandFailed(
                    ExitCode.USAGE, "name the files, or a --payment or --request; or get all with: --all --to DIR");
        }
        UnaryOperator<FileQuery> narrowing = kind.narrowing(session.peer());
        List<FileAnswer> chosen = names.isEmpty()
                ? session.list(narrowing.apply(FileQuery.PRESENT))
                : new NamedFiles(
                                session,
                                narrowing.apply(FileQuery.ALL),
                                file -> file.state() == FileAnswer.State.PRESENT,
                                /* areEqualsAlike= */ true)
                        .of(names);
        for (FileAnswer file : chosen) {
            if (folder == null && ACTIVE.matcher(file.name()).matches()) {
                throw new CommandFailed(
                        ExitCode.REFUSED,
                        "'" + file.name() + "' is a hidden file or one of settings, which programs here might obey;"
                                + " nothing was saved; name a folder with --to DIR");
            }
            if (file.state() == FileAnswer.State.REMOVED) {
                session.printer().message("note: '" + file.name() + "' is removed, and will be erased");
            }
        }
        return chosen;
    }

    private List<Saved> save(List<FileAnswer> files) {
        SignatureRule _ = SignatureRule.best(); // loads the native SHA-256
        Path target = folder == null ? Path.of(".") : folder;
        try {
            return session
                    .call(shared -> shared.get(
                            files, target, isReplacing ? SharedFiles.Existing.REPLACE : SharedFiles.Existing.KEEP))
                    .stream()
                    .map(saved -> new Saved(
                            saved.file().id(),
                            saved.file().name(),
                            saved.file().size(),
                            saved.file().sha256(),
                            folder == null ? saved.path().normalize() : saved.path(),
                            saved.wasThere()))
                    .toList();
        } catch (CommandFailed e) {
            if (!isReplacing
                    && e.getCause() instanceof FileException refused
                    && refused.reason() == FileException.Reason.TARGET_TAKEN) {
                throw new CommandFailed(e.exitCode(), e.getMessage() + "; --overwrite replaces a file", refused)
                        .because(Slug.of(refused.reason()));
            }
            throw e;
        }
    }

    /** Puts a receipt into the folder of its payment or request, as long as that gives a valid name. */
    private static FileAnswer filed(FileAnswer file) {
        return new FileAnswer(
                file.id(),
                file.attachedTo()
                        .map(id -> "receipts/" + id.shortHex() + "/" + file.name())
                        .filter(name -> name.getBytes(StandardCharsets.UTF_8).length <= FileEntry.NAME_BYTES_MAX)
                        .orElse(file.name()),
                file.size(),
                file.sha256(),
                file.root(),
                file.owner(),
                file.ownerKey(),
                file.attachedTo(),
                file.transaction(),
                file.time(),
                file.state(),
                file.removal(),
                file.storedBytes(),
                file.isWhole(),
                file.copies(),
                file.holders(),
                file.claimed(),
                file.tooFew(),
                file.refusal());
    }
}

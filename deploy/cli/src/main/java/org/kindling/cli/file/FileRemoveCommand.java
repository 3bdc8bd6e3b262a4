package org.kindling.cli.file;

import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.kindling.api.file.FileAnswer;
import org.kindling.cli.option.file.FileWords;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Sending;
import org.kindling.client.file.FileQuery;
import org.kindling.client.file.FileSigner;
import org.kindling.client.file.SharedFiles;
import org.kindling.protocol.crypto.Hash;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling file remove}. */
@Command(
        name = "remove",
        description = {
            "Remove files, as their owner or as an administrator.",
            "They can be restored for 30 days, and are then erased on all peers. Their names and hashes stay in the"
                    + " ledger.",
            RecordSigning.WAITS
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling file remove anna.wallet minutes.pdf --data me",
            "  kindling file remove club/founder.wallet 3a7bd3e2 --now"
        })
final class FileRemoveCommand implements Callable<Integer> {
    @Mixin
    private RecordSigning signing;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = NamedFiles.LABEL, description = NamedFiles.DESCRIPTION)
    private List<String> names = List.of();

    @Option(
            names = "--now",
            description = "As an administrator: erase them at once and for good, when enough administrators have said"
                    + " so.")
    private boolean isErasing;

    @Mixin
    private FileSession session;

    /**
     * @param missingApprovals how many further administrators must ask for the erasure
     * @param sameContent other files that keep the same bytes on the peers
     */
    private record Result(
            List<FileAnswer> files, List<Hash> transactions, int missingApprovals, List<FileAnswer> sameContent) {}

    private List<FileAnswer> chosen = List.of();
    private boolean isConfirmed;

    @Override
    public Integer call() {
        Printer printer = session.printer();
        FileSigner signer = signing.signer(session, this::confirm);
        chosen = new NamedFiles(
                        session,
                        FileQuery.ALL,
                        file -> file.state() == FileAnswer.State.PRESENT
                                || (isErasing && file.state() == FileAnswer.State.REMOVED),
                        /* areEqualsAlike= */ false)
                .of(names);
        List<Hash> ids = chosen.stream().map(FileAnswer::id).toList();
        SharedFiles.Changed changed =
                session.call(files -> isErasing ? files.erase(signer, ids) : files.remove(signer, ids));
        if (signing.passesOn(printer)) {
            return ExitCode.OK.code();
        }
        List<FileAnswer> waiting = changed.files().stream()
                .filter(file -> file.state() == FileAnswer.State.REMOVED)
                .toList();
        int missing = waiting.stream()
                .filter(any -> isErasing)
                .flatMap(file -> file.removal().stream())
                .mapToInt(removal ->
                        Math.max(1, removal.votesNeeded() - removal.votes().size()))
                .max()
                .orElse(0);
        try {
            signing.await(changed.transactions(), session);
        } finally {
            print(new Result(changed.files(), changed.transactions(), missing, sameContent()), waiting);
        }
        if (missing == 0) {
            return ExitCode.OK.code();
        }
        return session.incomplete(
                changed.transactions(),
                new CommandFailed(
                                ExitCode.NOT_READY,
                                "removed, but not erased until " + Count.of(missing, "more administrator")
                                        + (missing == 1 ? " runs" : " run") + ": kindling file remove WALLET "
                                        + (waiting.size() == 1
                                                ? waiting.get(0).id().shortHex()
                                                : names.stream()
                                                        .map(ShellWord::of)
                                                        .collect(Collectors.joining(" ")))
                                        + " --now")
                        .because("approvals-missing"));
    }

    private void confirm() {
        if (isErasing && !isConfirmed) {
            Sending.confirm("Erase " + FileWords.names(chosen) + " for good?");
        }
        isConfirmed = true;
    }

    private List<FileAnswer> sameContent() {
        Set<Hash> ids = chosen.stream().map(FileAnswer::id).collect(Collectors.toSet());
        Set<Hash> roots = chosen.stream().map(FileAnswer::root).collect(Collectors.toSet());
        return session.list(FileQuery.ALL).stream()
                .filter(file -> file.state() != FileAnswer.State.ERASED && file.size() > 0)
                .filter(file -> roots.contains(file.root()) && !ids.contains(file.id()))
                .toList();
    }

    private void print(Result result, List<FileAnswer> restorable) {
        Printer printer = session.printer();
        if (printer.isJson()) {
            printer.json(result);
        } else {
            session.table(result.files());
        }
        if (result.transactions().isEmpty()) {
            printer.message("nothing was signed, because the ledger has this already");
        }
        if (restorable.isEmpty()) {
            printer.message("peers delete the bytes once this is final; one that is off does so when it has caught up");
        } else if (!isErasing) {
            printer.message("to bring it back before its erasure: kindling file restore WALLET "
                    + (restorable.size() == 1 ? restorable.get(0).id().shortHex() : "NAME"));
        }
        for (FileAnswer other : result.sameContent()) {
            printer.message("warning: the same bytes stay on the peers as '" + other.name() + "' of "
                    + session.owner(other) + ", until file " + other.id().shortHex() + " is erased too");
        }
        printer.message("names, sizes and hashes stay in the ledger; downloads and backups keep their copies");
    }
}

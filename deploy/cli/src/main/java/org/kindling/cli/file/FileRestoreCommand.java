package org.kindling.cli.file;

import java.util.List;
import org.kindling.api.file.FileAnswer;
import org.kindling.cli.option.file.FileWords;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.client.file.FileQuery;
import org.kindling.client.file.FileSigner;
import org.kindling.client.file.SharedFiles;
import org.kindling.protocol.crypto.Hash;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling file restore}. */
@Command(
        name = "restore",
        description = {
            "Bring back removed files, within 30 days.",
            "What an administrator has removed, only an administrator restores.",
            RecordSigning.WAITS
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling file restore anna.wallet minutes.pdf --data me")
final class FileRestoreCommand implements Runnable {
    @Mixin
    private RecordSigning signing;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = NamedFiles.LABEL, description = NamedFiles.DESCRIPTION)
    private List<String> names = List.of();

    @Mixin
    private FileSession session;

    private record Result(List<FileAnswer> files, List<Hash> transactions) {}

    @Override
    public void run() {
        Printer printer = session.printer();
        FileSigner signer = signing.signer(session, () -> {});
        List<Hash> ids = new NamedFiles(
                        session,
                        FileQuery.ALL,
                        file -> file.state() == FileAnswer.State.REMOVED,
                        /* areEqualsAlike= */ false)
                .of(names).stream().map(FileAnswer::id).toList();
        SharedFiles.Changed changed = session.call(files -> files.restore(signer, ids));
        if (signing.passesOn(printer)) {
            return;
        }
        if (printer.isJson()) {
            printer.json(new Result(changed.files(), changed.transactions()));
        } else {
            session.table(changed.files());
        }
        if (changed.transactions().isEmpty()) {
            printer.message("nothing was signed, because no such file is removed");
        }
        signing.await(changed.transactions(), session);
        List<FileAnswer> lost = changed.files().stream()
                .filter(file -> file.state() == FileAnswer.State.ERASED)
                .toList();
        if (!lost.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "the 30 days were over for " + FileWords.allNames(lost)
                            + "; only adding the original brings it back");
        }
    }
}

package org.kindling.cli.file;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.file.FileAnswer;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Printer;
import org.kindling.client.file.FileQuery;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling file list}. */
@Command(
        name = "list",
        description = {
            "List files with their copies, oldest first.",
            "Copies are those of this peer, and of the peers that are linked to it now and have passed a check."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling file list --data me",
            "  kindling file list minutes --owner Anna",
            "  kindling file list --few"
        })
final class FileListCommand implements Runnable {
    @Parameters(arity = "0..1", paramLabel = "NAME", description = "Only files of this name, or in this folder.")
    private @Nullable String name;

    @Option(
            names = "--owner",
            paramLabel = AccountArgument.LABEL,
            description = "Only those that this account has added, " + AccountArgument.FORMS + ".")
    private @Nullable String owner;

    @Mixin
    private KindOption kind;

    @Option(names = "--few", description = "Only those with too few copies.")
    private boolean areOnlyScarce;

    @Option(names = "--removed", description = "Only the removed ones, which can still be restored.")
    private boolean areOnlyRemoved;

    @Option(names = "--all", description = "Also the removed and the erased ones.")
    private boolean isAll;

    @Mixin
    private FileSession session;

    private record Result(List<FileAnswer> files) {}

    @Override
    public void run() {
        Optional<String> address = Optional.ofNullable(owner).map(session.words()::address);
        FileQuery query = kind.narrowing(session.peer())
                .apply(areOnlyRemoved ? FileQuery.REMOVED : isAll ? FileQuery.ALL : FileQuery.PRESENT);
        query = address.isPresent() ? query.ownedBy(address.get()) : query;
        query = name == null ? query : query.named(NamedFiles.name(name));
        List<FileAnswer> files = session.list(areOnlyScarce ? query.withTooFewCopies() : query);
        Printer printer = session.printer();
        if (printer.isJson()) {
            printer.json(new Result(files));
        } else if (files.isEmpty()) {
            printer.message("there are no " + (areOnlyRemoved ? "removed " : "") + "files"
                    + (name == null ? "" : " named '" + name + "'")
                    + address.map(known -> " of " + session.words().label(known))
                            .orElse("")
                    + (areOnlyScarce ? " with too few copies" : ""));
        } else {
            session.table(files);
            long scarce = files.stream().filter(FileAnswer::tooFew).count();
            if (scarce > 0) {
                printer.message("too few copies: " + Count.of(scarce, "file") + "; 'kindling doctor' says what to do");
            }
        }
    }
}

package org.kindling.cli.wallet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.NewFile;
import org.kindling.cli.support.Printer;
import org.kindling.web.WalletFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling wallet page}. */
@Command(
        name = "page",
        description = {
            "Write the wallet for phones as static files, for any web server.",
            "They are the same for every network. In a wallet link, replace what stands before '#' with their URL.",
            "Serve them at a host name of their own: every page of the same host can read the members' keys."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling wallet page --out /var/www/wallet")
final class WalletPageCommand implements Runnable {
    @Option(
            names = "--out",
            required = true,
            paramLabel = "DIR",
            description = "Directory for the files; it must not have them yet.")
    private Path out;

    @Mixin
    private Printer printer;

    private record Result(Path page, int files) {}

    @Override
    public void run() {
        List<WalletFiles.Entry> files = WalletFiles.withWholePackage();
        files.forEach(file -> NewFile.requireAbsent(out.resolve(file.path())));
        try {
            for (WalletFiles.Entry file : files) {
                Path target = out.resolve(file.path());
                Files.createDirectories(target.toAbsolutePath().getParent());
                NewFile.write(target, file.content().toArray(), NewFile.PUBLIC);
            }
        } catch (IOException e) {
            throw CommandFailed.unwritable(out, e);
        }
        Path page = out.resolve(WalletFiles.PAGE);
        printer.message("warning: serve these files at a host name of their own, such as wallet.club.example;"
                + " every other page of the same host can read the members' keys");
        printer.result(new Result(page, files.size()), page.toString());
    }
}

package org.kindling.cli.wallet;

import java.util.List;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WalletLinks;
import org.kindling.cli.support.Printer;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.proof.WalletLink;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling wallet link}. */
@Command(
        name = "link",
        description = {
            "Print the wallet link, which opens this network on a phone.",
            "It admits no new member; for that, use 'kindling invite create --phone'. A wallet that was unused for long gets newer peers and validators from it."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling wallet link --qr --data me")
final class WalletLinkCommand implements Runnable {
    @Option(names = "--qr", description = "Also print the wallet link as a QR code, unless --json is given.")
    private boolean isQr;

    @Mixin
    private PeerOption peer;

    @Mixin
    private Printer printer;

    private record Result(String link, Hash fingerprint, List<String> urls) {}

    @Override
    public void run() {
        WalletLink link = WalletLinks.of(peer, printer);
        printer.result(
                new Result(
                        link.text(),
                        link.fingerprint(),
                        link.peers().stream().map(WalletUrl::text).toList()),
                link.text());
        if (isQr && !printer.isJson()) {
            printer.qr(link.text());
        }
    }
}

package org.kindling.cli.list;

import io.nayuki.qrcodegen.QrCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NewFile;
import org.kindling.files.Draft;
import org.kindling.files.FileFailure;
import org.kindling.protocol.proof.WalletLink;

/** A page of invitations to print and cut apart; it loads nothing, and runs no script. */
final class InvitationSheet {
    /** By this an earlier sheet is told from other files. */
    private static final String START = "<!doctype html><!-- kindling import members -->";

    /** The white border that readers need, in modules (ISO/IEC 18004). */
    private static final int QUIET_ZONE = 4;

    /** @param text a wallet link or a capsule */
    record Card(String name, String text, Optional<Instant> expiry) {}

    private InvitationSheet() {}

    static void requireReplaceable(Path file) {
        byte[] start = START.getBytes(StandardCharsets.US_ASCII);
        if (Files.isRegularFile(file)) {
            try (InputStream in = Files.newInputStream(file)) {
                if (Arrays.equals(in.readNBytes(start.length), start)) {
                    return;
                }
            } catch (IOException e) {
                throw failure(file, e);
            }
        }
        NewFile.requireAbsent(file);
    }

    /** Only its owner can read the file. */
    static void write(Path file, String club, List<Card> cards) {
        String sections = cards.stream().map(card -> section(club, card)).collect(Collectors.joining());
        try {
            Draft.rewrite(file, page(club, sections).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw failure(file, e);
        }
    }

    private static String page(String club, String sections) {
        return START + String.format(Locale.ROOT, """

        <html lang="en">
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
        <title>Invitations to %1$s</title>
        <style>
        @page { margin: 10mm }
        body { font: 10pt/1.3 system-ui, sans-serif; color: #000; background: #fff; max-width: 190mm; margin: auto }
        main { display: flex; flex-wrap: wrap }
        section { box-sizing: border-box; width: 94mm; padding: 3mm 4mm; margin: 0 -1px -1px 0; text-align: center;
                  border: 1px dashed #777; break-inside: avoid; overflow-wrap: anywhere }
        h2 { font-size: 13pt; margin: 0 }
        section p { margin: 0; font-size: 9pt }
        svg { display: block; width: 56mm; height: 56mm; margin: auto }
        code { display: block; margin: 2mm 0; font-size: 8pt; word-break: break-all; user-select: all }
        @media print { header { display: none } }
        </style>
        <header>
        <h1>Invitations to %1$s</h1>
        <p>Print this page and cut along the lines. Each code admits one member, and works for any holder: hand it
        over as you would a password, and delete this file afterwards.</p>
        </header>
        <main>
        %2$s</main>
        </html>
        """, escaped(club), sections);
    }

    private static CommandFailed failure(Path file, IOException cause) {
        return new CommandFailed(
                ExitCode.FAILED,
                "'" + file + "' cannot be written: " + FileFailure.reason(cause) + "; name another file with --save",
                cause);
    }

    private static String section(String club, Card card) {
        String code = WalletLink.isIn(card.text())
                ? "<a href=\"" + escaped(card.text()) + "\" aria-label=\"Link of the invitation\">" + svg(card.text())
                        + "</a><p>Scan this with the camera of your phone to join <b>" + escaped(club) + "</b>.</p>"
                : "<p>To join <b>" + escaped(club) + "</b>, run this on your computer:</p><code>kindling join "
                        + escaped(card.text()) + "</code>";
        String end = card.expiry()
                .map(time -> " Use it before " + LocalDate.ofInstant(time, ZoneId.systemDefault()) + ".")
                .orElse("");
        return "<section><h2 dir=\"auto\">" + escaped(card.name()) + "</h2>" + code + "<p>It is for you only." + end
                + "</p></section>\n";
    }

    private static String svg(String text) {
        QrCode code = QrCode.encodeText(text, QrCode.Ecc.LOW);
        StringBuilder path = new StringBuilder();
        for (int y = 0; y < code.size; y++) {
            int start = 0;
            for (int x = 0; x <= code.size; x++) {
                if (!code.getModule(x, y)) {
                    if (x > start) {
                        path.append("M" + start + " " + y + "H" + x + "v1H" + start + "z");
                    }
                    start = x + 1;
                }
            }
        }
        int size = code.size + 2 * QUIET_ZONE;
        return "<svg viewBox=\"" + -QUIET_ZONE + " " + -QUIET_ZONE + " " + size + " " + size
                + "\" shape-rendering=\"crispEdges\" aria-hidden=\"true\"><path d=\"" + path + "\"/></svg>";
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}

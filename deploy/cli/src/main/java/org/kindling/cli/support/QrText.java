package org.kindling.cli.support;

import io.nayuki.qrcodegen.QrCode;

/** QR codes for a terminal. */
public final class QrText {
    private QrText() {}

    /**
     * Renders two rows of modules per line of text, with the quiet zone that readers need, black on white whatever the
     * terminal's colours are.
     */
    public static String of(String content) {
        QrCode code = QrCode.encodeText(content, QrCode.Ecc.LOW);
        int border = 2;
        StringBuilder text = new StringBuilder();
        for (int y = -border; y < code.size + border; y += 2) {
            text.append("\u001b[30;47m");
            for (int x = -border; x < code.size + border; x++) {
                boolean upper = code.getModule(x, y);
                boolean lower = code.getModule(x, y + 1);
                text.append(upper ? (lower ? '█' : '▀') : (lower ? '▄' : ' '));
            }
            text.append("\u001b[0m\n");
        }
        return text.toString();
    }
}

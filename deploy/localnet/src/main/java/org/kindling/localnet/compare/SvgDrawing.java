package org.kindling.localnet.compare;

import java.util.Locale;
import org.kindling.protocol.Printable;

/** Draws as SVG. */
final class SvgDrawing implements Drawing {
    private final StringBuilder svg = new StringBuilder();

    SvgDrawing(int width, int height, String title) {
        svg.append(String.format(
                Locale.ROOT,
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" role=\"img\" font-family=\"system-ui, sans-serif\"><title>%s</title>%n",
                width,
                height,
                escape(title)));
    }

    /** Escapes text for HTML and XML, and replaces the characters that XML 1.0 §2.2 forbids. */
    static String escape(String text) {
        return Printable.line(text)
                .replaceAll("[\\x{FFFE}\\x{FFFF}]", "?")
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }

    @Override
    public void rectangle(double x, double y, double width, double height, int colour) {
        svg.append(String.format(
                Locale.ROOT,
                "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" fill=\"#%06x\"/>%n",
                x,
                y,
                width,
                height,
                colour));
    }

    @Override
    public void text(double x, double y, int size, boolean isBold, Anchor anchor, int colour, String text) {
        svg.append(String.format(
                Locale.ROOT,
                "<text x=\"%.1f\" y=\"%.1f\" font-size=\"%d\"%s text-anchor=\"%s\" fill=\"#%06x\">%s</text>%n",
                x,
                y,
                size,
                isBold ? " font-weight=\"600\"" : "",
                anchor.name().toLowerCase(Locale.ROOT),
                colour,
                escape(text)));
    }

    String svg() {
        return svg + "</svg>\n";
    }
}

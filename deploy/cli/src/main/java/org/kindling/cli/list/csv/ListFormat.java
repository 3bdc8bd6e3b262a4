package org.kindling.cli.list.csv;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.kindling.files.TextFile;
import org.kindling.protocol.Check;

/** Tells the format of a file by its content. */
public enum ListFormat {
    CSV,
    XLSX,
    CAMT;

    private static final int START_BYTES = 4_096;
    private static final String EXPORT = "; export it as CSV or CAMT.053 at the bank";
    private static final List<Map.Entry<String, String>> REFUSED = List.of(
            Map.entry("\\A\\s*%PDF", "PDF; export it as CSV, or at a bank as CAMT.053"),
            Map.entry("(?i)\\A\\s*BEGIN:VCARD", "vCard; export the contacts as CSV, or write one name on each line"),
            Map.entry("(?i)\\A\\s*OFXHEADER|<\\??OFX\\b", "OFX" + EXPORT),
            Map.entry("(?ms)\\A\\s*:20:|(^|@@|\\{4:):20:.*(^|@@):25:", "MT940" + EXPORT),
            Map.entry("(?i)\\A\\s*!(Type:|Account|Option:)", "QIF" + EXPORT),
            Map.entry("\\A\\s*(\\[\\s*)?\\{\\s*\"", "JSON; export it as CSV"),
            Map.entry("\\A\\{\\\\rtf", "RTF; save it as plain text"),
            Map.entry(
                    "(?i)\\A\\s*<(\\?xml|html|!doctype|table|meta)",
                    "HTML, or other XML than CAMT.053; export it as CSV, or save it as .xlsx with a spreadsheet"));

    /** Refuses the formats that are not read, by their names. */
    public static ListFormat of(byte[] content) {
        byte[] start = Arrays.copyOf(content, Math.min(content.length, START_BYTES));
        String bytes = new String(start, StandardCharsets.ISO_8859_1);
        Check.argument(
                !bytes.startsWith("\u00d0\u00cf\u0011\u00e0"),
                "it is an old workbook (.xls), or has a password; save it as .xlsx without a password, or as CSV");
        if (bytes.startsWith("PK\3\4")) {
            return XLSX;
        }
        String text = TextFile.decodeLeniently(start);
        if (text.stripLeading().startsWith("<") && text.contains("BkToCstmr")) {
            return CAMT;
        }
        REFUSED.forEach(other ->
                Check.argument(!Pattern.compile(other.getKey()).matcher(text).find(), "it is %s", other.getValue()));
        return CSV;
    }
}

package org.kindling.files;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.kindling.protocol.Printable;

/** Comma-separated values (RFC 4180) for spreadsheets. */
public final class Csv {
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]+([.,][0-9]+)?");
    private static final Pattern FORMULA = Pattern.compile("^\\h*[=+\\-@＝＋－＠]");

    /** Spreadsheets in many languages split at semicolons. */
    private static final Pattern SPECIAL = Pattern.compile("[\",;]");

    private Csv() {}

    public static String row(List<String> cells) {
        return row(cells, ",");
    }

    /** The rows for programs, each on a line. */
    public static String plain(List<List<String>> rows) {
        return rows.stream().map(cells -> row(cells) + "\n").collect(Collectors.joining());
    }

    private static String row(List<String> cells, String separator) {
        return cells.stream().map(Csv::cell).collect(Collectors.joining(separator));
    }

    /**
     * A file in UTF-16LE with a byte order mark and tabs. Rationale: Excel splits all other files at the list separator
     * of its locale, and a line {@code sep=} makes it ignore the mark of UTF-8.
     */
    public static byte[] forSpreadsheets(List<List<String>> rows) {
        return rows.stream()
                .map(cells -> row(cells, "\t") + "\r\n")
                .collect(Collectors.joining("", "\uFEFF", ""))
                .getBytes(StandardCharsets.UTF_16LE);
    }

    /**
     * An apostrophe precedes text that a spreadsheet would evaluate as a formula. Rationale: the text comes from a
     * peer, which the user may not control.
     */
    private static String cell(String content) {
        String text = Printable.line(content);
        boolean isFormula =
                FORMULA.matcher(text).find() && !NUMBER.matcher(text).matches();
        String safe = isFormula ? "'" + text : text;
        return SPECIAL.matcher(safe).find() ? '"' + safe.replace("\"", "\"\"") + '"' : safe;
    }
}

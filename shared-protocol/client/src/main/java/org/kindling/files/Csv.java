package org.kindling.files;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.kindling.protocol.Printable;

/** Comma-separated values (RFC 4180) for spreadsheets. */
public final class Csv {
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]+([.][0-9]+)?");
    private static final Pattern FORMULA = Pattern.compile("^\\h*[=+\\-@＝＋－＠]");

    /** Spreadsheets in many languages split at semicolons. */
    private static final Pattern SPECIAL = Pattern.compile("[\",;]");

    private Csv() {}

    public static String row(List<String> cells) {
        return cells.stream().map(Csv::cell).collect(Collectors.joining(","));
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

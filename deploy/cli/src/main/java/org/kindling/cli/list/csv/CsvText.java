package org.kindling.cli.list.csv;

import java.nio.charset.Charset;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.kindling.files.TextFile;
import org.kindling.protocol.Check;

/** Turns the bytes of a CSV file (RFC 4180, with any separator) into rows of cells. */
final class CsvText {

    /** What UTF-8, and the code pages of DOS and the Macintosh, look like when they are read as Windows-1252. */
    private static final Pattern MISREAD =
            Pattern.compile("\\ufffd|Ã[\\u00a0-\\u00bfŸ]|\\p{L}[„”‚†‡ˆ‰]\\p{Ll}|\\p{Ll}[ŸŠŽ]|Ÿ\\p{Ll}");

    private final String text;
    private final char separator;
    private int position;
    private int line = 1;

    private CsvText(String text, char separator) {
        this.text = text;
        this.separator = separator;
    }

    /** Reads UTF-8, UTF-16 or Windows-1252; all lines then end with a line feed. */
    static String decode(byte[] padded) {
        byte[] content = withoutPadding(padded);
        try {
            return Normalizer.normalize(TextFile.decode(content), Normalizer.Form.NFC);
        } catch (TextFile.NotText notUnicode) {
            String text = new String(content, Charset.forName("windows-1252")).replaceAll("\\r\\n?", "\n");
            Check.argument(text.indexOf('\0') < 0, "it is not text; save the sheet as CSV");
            Matcher misread = MISREAD.matcher(text);
            if (misread.find()) {
                throw new IllegalArgumentException(
                        "line " + text.substring(0, misread.end()).lines().count()
                                + " is in an unknown encoding, or in another one than the rest; save the file as"
                                + " CSV UTF-8",
                        notUnicode);
            }
            return text;
        }
    }

    /** Some banks fill a file up with zeros after its last line. UTF-16 has further ones before. */
    private static byte[] withoutPadding(byte[] content) {
        int first = IntStream.range(0, content.length)
                .filter(at -> content[at] == 0)
                .findFirst()
                .orElse(0);
        boolean isPadded = first > 0
                && content[first - 1] == '\n'
                && first + 1 < content.length
                && IntStream.range(first, content.length).allMatch(at -> content[at] == 0);
        return isPadded ? Arrays.copyOf(content, first) : content;
    }

    /** The first rows, up to this number. */
    static List<Grid.Cells> rows(String text, char separator, int count) {
        CsvText reader = new CsvText(text, separator);
        Grid grid = new Grid();
        while (reader.position < text.length() && grid.rows().size() < count) {
            if (!reader.take('\n')) {
                grid.add(reader.line, reader.row());
            }
            reader.line++;
        }
        return grid.rows();
    }

    private List<String> row() {
        List<String> cells = new ArrayList<>();
        do {
            cells.add(cell());
            Check.argument(cells.size() <= Grid.COLUMNS_MAX, "line %s has more than %s cells", line, Grid.COLUMNS_MAX);
        } while (take(separator));
        take('\n');
        return cells;
    }

    /** As in spreadsheets, a quotation mark is special only at the start of a cell. */
    private String cell() {
        while (isAt(' ')) {
            position++;
        }
        int first = line;
        String quoted = take('"') ? quoted() : "";
        int start = position;
        while (position < text.length() && !isAt(separator) && !isAt('\n')) {
            position++;
        }
        String rest = text.substring(start, position);
        Check.argument(line == first || rest.isBlank(), "a quotation mark in line %s is not closed", first);
        return quoted + rest;
    }

    private String quoted() {
        int first = line;
        StringBuilder cell = new StringBuilder();
        while (true) {
            Check.argument(position < text.length(), "a quotation mark in line %s is not closed", first);
            char next = text.charAt(position++);
            if (next == '"' && !take('"')) {
                return cell.toString();
            }
            line += next == '\n' ? 1 : 0;
            cell.append(next);
        }
    }

    private boolean isAt(char expected) {
        return position < text.length() && text.charAt(position) == expected;
    }

    private boolean take(char expected) {
        boolean isThere = isAt(expected);
        position += isThere ? 1 : 0;
        return isThere;
    }
}

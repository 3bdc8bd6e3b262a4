package org.kindling.cli.list.csv;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.kindling.protocol.Check;

/** Collects the rows of a file that are not empty, within limits that fit a small heap. */
final class Grid {
    static final int COLUMNS_MAX = 1_000;
    static final int CELLS_MAX = 600_000;

    private static final int CELL_CHARACTERS_MAX = 32_767;
    private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}\\u200b]+");

    private final List<Cells> rows = new ArrayList<>();
    private int cells;
    private long characters;

    /**
     * @param line of the file, on which the row begins
     * @param cells each on one line, without white space around it
     */
    record Cells(int line, List<String> cells) {}

    void add(int line, List<String> written) {
        List<String> row = new ArrayList<>(written.size());
        boolean isEmpty = true;
        for (String cell : written) {
            characters += cell.length();
            Check.argument(
                    cell.length() <= CELL_CHARACTERS_MAX,
                    "line %s has a cell of more than %s characters",
                    line,
                    CELL_CHARACTERS_MAX);
            String text =
                    cell.isBlank() ? "" : SPACES.matcher(cell).replaceAll(" ").strip();
            isEmpty &= text.isEmpty();
            row.add(text);
        }
        if (!isEmpty) {
            rows.add(new Cells(line, row));
            cells += row.size();
            Check.argument(rows.size() <= Table.ROWS_MAX, "it has more than %s rows; divide it", Table.ROWS_MAX);
            Check.argument(
                    cells <= CELLS_MAX && characters <= Table.BYTES_MAX,
                    "it has more than %s cells or %s characters; divide it",
                    CELLS_MAX,
                    Table.BYTES_MAX);
        }
    }

    List<Cells> rows() {
        return rows;
    }
}

package org.kindling.localnet.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.kindling.peer.lab.compare.Design;

/** What a comparison of designs has found, as the terminal, the JSON output and the report need it. */
public abstract class Findings {
    /** Follows a cell of the best designs in plain text. */
    public static final String BEST = " *";

    /** @param text such as {@code 4 (3–6)} */
    record Cell(String text, boolean isBest) {}

    /** @param cells one for each design */
    record Row(String title, List<Cell> cells) {}

    Findings() {}

    public abstract String title();

    String title(Design design) {
        return design.title();
    }

    public String definition(Design design) {
        return design.definition();
    }

    /** Those with a finished run. */
    public abstract List<Design> designs();

    public abstract int seeds();

    /** By the names of the figures in JSON. */
    public abstract Map<String, Double> medians(Design design);

    /** The names of the figures in which this design is the best, alone or with others. */
    public abstract List<String> bestFigures(Design design);

    /** The same in words. */
    abstract List<String> merits(Design design);

    /** Sentences that are needed to read the table rightly. */
    public abstract List<String> notes();

    abstract List<Row> rows();

    /** Heads, then one row for each run, for spreadsheets. */
    abstract List<List<String>> runRows();

    abstract Picture picture();

    /** Definitions, as HTML. */
    abstract String terms();

    /** Titles of the designs, after an empty cell. */
    public final List<String> heads() {
        List<String> heads = new ArrayList<>(List.of(""));
        designs().forEach(design -> heads.add(title(design)));
        return heads;
    }

    /** The rows for a terminal. */
    public final List<List<String>> textRows() {
        List<List<String>> rows = new ArrayList<>();
        for (Row row : rows()) {
            List<String> cells = new ArrayList<>(List.of(row.title()));
            row.cells().forEach(cell -> cells.add(cell.text() + (cell.isBest() ? BEST : "")));
            rows.add(cells);
        }
        return rows;
    }
}

package org.kindling.localnet.compare;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;
import org.kindling.peer.lab.compare.Design;

/** What a comparison of designs has found, as the terminal, the JSON output and the report need it. */
public abstract class Findings {
    /** Follows a cell of the best designs in plain text. */
    public static final String BEST = " *";

    /** @param text such as {@code 4 (3–6)} */
    record Cell(String text, boolean isBest) {}

    /** @param cells one for each design */
    record Row(String title, List<Cell> cells) {}

    /**
     * A figure of all designs.
     *
     * @param slug its name in JSON
     * @param merit what the best designs have
     */
    record Score(
            String slug,
            String title,
            Samples samples,
            DoubleFunction<String> format,
            List<Design> best,
            String merit) {}

    Findings() {}

    abstract Stream<Score> scores();

    /** Those of the table. */
    Stream<Score> shown() {
        return scores();
    }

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
    public Map<String, Double> medians(Design design) {
        Map<String, Double> medians = new LinkedHashMap<>();
        scores().filter(score -> score.samples().isMeasured(design))
                .forEach(score -> medians.put(score.slug(), score.samples().median(design)));
        return medians;
    }

    /** The names of the figures in which this design is the best, alone or with others. */
    public final List<String> bestFigures(Design design) {
        return scores().filter(score -> score.best().contains(design))
                .map(Score::slug)
                .toList();
    }

    /** The same in words. */
    final List<String> merits(Design design) {
        return shown().filter(score -> score.best().contains(design))
                .map(Score::merit)
                .distinct()
                .toList();
    }

    /** Sentences that are needed to read the table rightly. */
    public abstract List<String> notes();

    final List<Row> rows() {
        return shown().map(score -> score.samples().row(score.title(), score.format(), score.best()))
                .toList();
    }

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

package org.kindling.peer.club.books.statement.format;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.api.books.StatementAnswer;
import org.kindling.files.Csv;
import org.kindling.protocol.Printable;

/**
 * A file that claims to be a statement, in any of its forms.
 *
 * <p>It is compared line by line with what the same code writes from a proof. Rationale: no parser can then read it
 * differently from a spreadsheet or a browser.
 */
public final class StatementFile {
    /** Enough for the most rows in UTF-16, with 1,000 characters each. */
    public static final int BYTES_MAX = 512 << 20;

    private static final int LINES_MAX = 2_000_000;
    private static final int QUOTED_CHARACTERS_MAX = 200;

    private final String text;
    private final List<String> lines;

    public StatementFile(byte[] content) {
        boolean isWide = content.length > 1 && content[0] == (byte) 0xFF && content[1] == (byte) 0xFE;
        this.text = new String(content, isWide ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8);
        this.lines = lines(text);
    }

    private static List<String> lines(String text) {
        return List.of(text.stripTrailing().split("\r?\n", LINES_MAX));
    }

    /** Which statement it claims to be. */
    public Optional<StatementWords.Subject> subject() {
        return StatementWords.subjectIn(text);
    }

    /** One sentence for each difference: missing and added rows first. Empty only if the file is this statement. */
    public List<String> differences(StatementAnswer truth) {
        Set<String> present = new HashSet<>(lines);
        List<String> wanted = Stream.concat(
                        Stream.of(false, true)
                                .map(hasComma -> StatementCsv.rows(truth, hasComma))
                                .flatMap(rows -> Stream.of(
                                        new String(Csv.forSpreadsheets(rows), StandardCharsets.UTF_16LE),
                                        Csv.plain(rows))),
                        Stream.<Function<StatementAnswer, String>>of(
                                        StatementJournal::of,
                                        StatementJournal::untyped,
                                        StatementPage::withoutReport,
                                        same -> StatementPage.of(same, StatementReport.Unpaid.in(text)))
                                .map(form -> form.apply(truth)))
                .map(StatementFile::lines)
                .max(Comparator.comparingLong(form ->
                        form.stream().distinct().filter(present::contains).count()))
                .orElseThrow();
        if (wanted.equals(lines)) {
            return List.of();
        }
        Map<String, StatementAnswer.Row> rows = new LinkedHashMap<>();
        truth.rows().forEach(row -> rows.put(StatementWords.rowId(row), row));
        Map<String, StatementAnswer.Row> missing = new LinkedHashMap<>(rows);
        List<String> added = new ArrayList<>();
        List<String> changed = new ArrayList<>();
        List<Integer> foreign = unmatched(lines, wanted);
        Set<Integer> isForeign = new HashSet<>(foreign);
        IntStream.range(0, lines.size())
                .filter(at -> !isForeign.contains(at))
                .forEach(at -> rowId(lines.get(at)).ifPresent(missing::remove));
        Iterator<String> lacking = unmatched(wanted, lines).stream()
                .map(wanted::get)
                .filter(line -> rowId(line).isEmpty())
                .iterator();
        for (int at : foreign) {
            String line = lines.get(at);
            Optional<String> id = rowId(line);
            StatementAnswer.Row row = id.map(missing::remove).orElse(null);
            if (row != null) {
                changed.add(
                        "changed row in line " + (at + 1) + "; the ledger has " + StatementWords.sentence(truth, row)
                                + ", then a balance of " + truth.unit().text(row.balance()));
            } else if (id.isPresent()) {
                added.add("added row in line " + (at + 1) + ": " + quoted(line));
            } else if (lacking.hasNext()) {
                changed.add("line " + (at + 1) + " is " + quoted(line) + ", not " + quoted(lacking.next()));
            } else {
                changed.add("added line " + (at + 1) + ": " + quoted(line));
            }
        }
        lacking.forEachRemaining(line -> changed.add("missing line: " + quoted(line)));
        List<String> found = Stream.of(
                        missing.values().stream().map(row -> "missing row: " + StatementWords.sentence(truth, row)),
                        added.stream(),
                        changed.stream())
                .flatMap(Function.identity())
                .toList();
        return found.isEmpty() ? List.of("the lines are in another order") : found;
    }

    /** The positions of the lines that the others lack, or have less often. */
    private static List<Integer> unmatched(List<String> own, List<String> others) {
        Map<String, Integer> left = new HashMap<>();
        others.forEach(line -> left.merge(line, 1, Integer::sum));
        List<Integer> positions = new ArrayList<>();
        for (int at = 0; at < own.size(); at++) {
            if (left.merge(own.get(at), -1, Integer::sum) < 0) {
                positions.add(at);
            }
        }
        return positions;
    }

    /** It follows all text of users in every form. */
    private static Optional<String> rowId(String line) {
        return StatementWords.ROW_ID
                .matcher(line)
                .results()
                .map(MatchResult::group)
                .reduce((earlier, later) -> later);
    }

    private static String quoted(String line) {
        String words = line.replaceAll("</?(t[rdh]|[pb])\\b[^<>]{0,20}>", " ")
                .replaceAll("\\s+", " ")
                .strip();
        return "'" + Printable.of(words, QUOTED_CHARACTERS_MAX) + "'";
    }
}

package org.kindling.peer.club.books.statement.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import org.kindling.api.books.StatementAnswer;
import org.kindling.api.books.StatementAnswer.Month;
import org.kindling.api.books.StatementAnswer.Row;
import org.kindling.api.books.StatementAnswer.Scope;
import org.kindling.protocol.Printable;

/** A statement as one HTML page for print, with a chart of its months. It loads nothing and runs no script. */
public final class StatementPage {
    private static final String HEAD = """
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            <style>
            body { font: 10pt/1.4 system-ui, sans-serif; color: #111; background: #fff; }
            body { max-width: 190mm; margin: 1em auto; padding: 0 1em; }
            h1 { font-size: 17pt; margin-bottom: 0; }
            h2 { font-size: 12pt; margin: 1.5em 0 .3em; break-after: avoid; }
            section { overflow-x: auto; }
            table { border-collapse: collapse; width: 100%; font-size: 9pt; }
            th, td { text-align: left; vertical-align: top; padding: 2px 5px; border-bottom: 1px solid #ccc; }
            th { border-color: #111; }
            th::first-letter { text-transform: uppercase; }
            tr, svg, footer { break-inside: avoid; }
            td { overflow-wrap: anywhere; min-width: 5em; unicode-bidi: isolate; }
            .number, .fixed { white-space: nowrap; min-width: 0; font-variant-numeric: tabular-nums; }
            .number { text-align: right; }
            svg { width: 100%; font-size: 11px; }
            .increase { fill: #2a6fb0; } .decrease { fill: #e8a33d; }
            line { stroke: #ccc; } polyline { fill: none; stroke: #111; stroke-width: 1.5; }
            footer div { display: flex; gap: 3em; margin-top: 5em; }
            footer span { flex: 1; border-top: 1px solid #111; }
            small { color: #555; overflow-wrap: anywhere; }
            @page { margin: 15mm; }
            @media print { body { margin: 0; padding: 0; } section { overflow: visible; } }
            </style>""";

    private static final String REPORT_STYLE = """
            <style>
            .report { font-size: 10pt; margin: 1em 0; }
            .report th:first-child { font-size: 12pt; }
            .report td::first-letter { text-transform: uppercase; }
            .report tbody tr:last-child, .report + p { font-weight: bold; }
            </style>""";

    private static final Set<String> NUMBERS =
            Set.of("rows", "amount", "change", "balance", "opening", "received", "paid", "closing");
    private static final Set<String> FIXED = Set.of("date", "kind", "id");

    private static final int LEFT = 80;
    private static final int WIDTH = 630;
    private static final int TOP = 30;
    private static final int HEIGHT = 150;
    private static final int LABELS_MAX = 12;
    private static final int LABEL_HEIGHT = 12;

    private final StatementAnswer statement;
    private final List<String> lines = new ArrayList<>(List.of(HEAD));

    private StatementPage(StatementAnswer statement) {
        this.statement = statement;
    }

    public static String of(StatementAnswer statement, Optional<StatementReport.Unpaid> unpaid) {
        return new StatementPage(statement).text(StatementReport.tables(statement, unpaid));
    }

    /** As a34d8bc wrote it. */
    static String withoutReport(StatementAnswer statement) {
        return new StatementPage(statement).text(List.of());
    }

    private void report(List<List<List<String>>> tables) {
        lines.add(REPORT_STYLE);
        for (List<List<String>> table : tables) {
            List<String> columns = table.get(0);
            lines.add("<table class=\"report\"><thead><tr>" + cells("th", columns, columns) + "</tr></thead><tbody>");
            table.stream().skip(1).forEach(row -> lines.add("<tr>" + cells("td", columns, row) + "</tr>"));
            lines.add("</tbody></table>");
        }
        StatementReport.notes(statement).forEach(note -> lines.add("<p>" + escaped(note) + "</p>"));
        lines.add("<h2>The members' accounts</h2>");
    }

    private String text(List<List<List<String>>> report) {
        String title = escaped(StatementWords.title(statement));
        lines.add("<title>" + title + "</title>");
        lines.add("<h1>" + title + "</h1>");
        lines.add("<p>" + escaped(StatementWords.period(statement)) + "</p>");
        if (!report.isEmpty()) {
            report(report);
        }
        lines.add("<p>" + StatementWords.balance(statement) + ": opening <b>"
                + escaped(statement.unit().text(statement.opening())) + "</b>, closing <b>"
                + escaped(statement.unit().text(statement.closing())) + "</b></p>");
        chart();
        table(
                "Sums",
                report.isEmpty() ? StatementWords.sums(statement, this::number) : StatementReport.sums(statement),
                List.of());
        if (!statement.members().isEmpty()) {
            table("Members", StatementWords.members(statement, this::number), List.of());
        }
        table("Rows", StatementWords.rows(statement), statement.rows());
        lines.add("<footer><div><span>Date, treasurer</span>"
                + (statement.scope() == Scope.ACCOUNT ? "" : "<span>Date, auditor</span>") + "</div>");
        lines.add("<p><small>" + escaped(StatementWords.subject(statement)) + "</small></p></footer>");
        return String.join("\n", lines) + "\n";
    }

    /** @param rows one for each row of cells after the headings, or none */
    private void table(String heading, List<List<String>> cells, List<Row> rows) {
        List<String> columns = cells.get(0);
        lines.add("<h2>" + heading + "</h2><section><table><thead><tr>" + cells("th", columns, columns)
                + "</tr></thead><tbody>");
        for (int i = 1; i < cells.size(); i++) {
            lines.add("<tr>" + cells("td", columns, cells.get(i)) + "</tr>"
                    + (rows.isEmpty() ? "" : "<!-- " + StatementWords.rowId(rows.get(i - 1)) + " -->"));
        }
        lines.add("</tbody></table></section>");
    }

    private static String cells(String tag, List<String> columns, List<String> cells) {
        StringBuilder row = new StringBuilder();
        for (int i = 0; i < cells.size(); i++) {
            String column = columns.get(i);
            String style =
                    NUMBERS.contains(column) ? " class=\"number\"" : FIXED.contains(column) ? " class=\"fixed\"" : "";
            row.append("<" + tag + style + ">" + escaped(cells.get(i)) + "</" + tag + ">");
        }
        return row.toString();
    }

    private void chart() {
        List<Month> months = statement.months();
        long most = Math.max(
                1,
                months.stream()
                        .mapToLong(month -> Math.max(month.closing(), Math.max(month.increase(), month.decrease())))
                        .reduce(statement.opening(), Math::max));
        long least = Math.min(0, months.stream().mapToLong(Month::closing).reduce(statement.opening(), Math::min));
        LongUnaryOperator y = units -> Math.round(TOP + (double) (most - units) / (most - least) * HEIGHT);
        lines.add("<svg viewBox=\"0 0 720 205\" role=\"img\" aria-label=\"Increase, decrease and balance by month\">");
        lines.add("<text x=\"80\" y=\"14\"><tspan class=\"increase\">■</tspan> increase <tspan class=\"decrease\""
                + " dx=\"12\">■</tspan> decrease <tspan dx=\"12\">—</tspan> balance</text>");
        for (long level : new TreeSet<>(List.of(least, 0L, most))) {
            lines.add(String.format(
                    Locale.ROOT,
                    "<line x1=\"%1$d\" x2=\"%2$d\" y1=\"%3$d\" y2=\"%3$d\"/>",
                    LEFT,
                    LEFT + WIDTH,
                    y.applyAsLong(level)));
            if (level == 0 || Math.abs(y.applyAsLong(level) - y.applyAsLong(0)) > LABEL_HEIGHT) {
                lines.add(String.format(
                        Locale.ROOT,
                        "<text x=\"%d\" y=\"%d\" dy=\"4\" text-anchor=\"end\">%s</text>",
                        LEFT - 6,
                        y.applyAsLong(level),
                        number(level)));
            }
        }
        double step = (double) WIDTH / months.size();
        double bar = Math.min(step / 3, 30);
        StringBuilder points = new StringBuilder(LEFT + "," + y.applyAsLong(statement.opening()));
        for (int i = 0; i < months.size(); i++) {
            Month month = months.get(i);
            double middle = LEFT + (i + 0.5) * step;
            long up = y.applyAsLong(month.increase());
            long down = y.applyAsLong(month.decrease());
            lines.add(bar("increase", middle - bar, bar, up, y.applyAsLong(0) - up)
                    + bar("decrease", middle, bar, down, y.applyAsLong(0) - down));
            if (i % ((months.size() - 1) / LABELS_MAX + 1) == 0) {
                lines.add(String.format(
                        Locale.ROOT,
                        "<text x=\"%.1f\" y=\"198\" text-anchor=\"middle\">%s</text>",
                        middle,
                        escaped(month.month())));
            }
            points.append(String.format(Locale.ROOT, " %.1f,%d", middle + step / 2, y.applyAsLong(month.closing())));
        }
        lines.add("<polyline points=\"" + points + "\"/></svg>");
    }

    private static String bar(String style, double x, double width, long y, long height) {
        return String.format(
                Locale.ROOT,
                "<rect class=\"%s\" x=\"%.1f\" width=\"%.1f\" y=\"%d\" height=\"%d\"/>",
                style,
                x,
                width,
                y,
                height);
    }

    private String number(long units) {
        return statement.unit().number(units);
    }

    private static String escaped(String text) {
        return Printable.line(text).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}

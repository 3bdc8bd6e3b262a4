package org.kindling.localnet.compare;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.kindling.files.Csv;
import org.kindling.peer.lab.compare.Design;

/** Writes the report of a comparison: an HTML page that contains everything, and parts of it for papers and slides. */
public final class ReportFiles {
    private static final String STYLE = "body{max-width:75rem;margin:2rem auto;padding:0 1rem;"
            + "font:1rem/1.5 system-ui,sans-serif;color:#1d1a16;background:#fff}h1{margin:0;line-height:1.2}"
            + "p{color:#665d52}svg{width:100%;height:auto}table{width:100%;border-collapse:collapse;"
            + "font-variant-numeric:tabular-nums}th,td{text-align:left;padding:.4rem .8rem .4rem 0;"
            + "border-top:1px solid #ddd3c4;font-weight:400}thead th{border:0;font-weight:700}"
            + "td strong{background:#d9f0e3;padding:.1rem .3rem;margin-left:-.3rem}dt{font-weight:700;margin-top:.8rem}"
            + "th,td+td{white-space:nowrap}dd{margin:0}dd+dd{color:#17683f}code{font-family:ui-monospace,monospace}";

    private static final String HTML = "report.html";
    private static final String SVG = "timeline.svg";
    private static final String CSV = "runs.csv";
    private static final String LATEX = "table.tex";
    private static final String PNG = "timeline.png";

    public static final List<String> NAMES = List.of(HTML, SVG, CSV, LATEX, PNG);

    private final Picture picture;
    private final Findings summary;
    private final String setup;
    private final String command;

    /**
     * @param setup members, seeds and version, as text
     * @param command repeats the comparison
     */
    public ReportFiles(Findings summary, String setup, String command) {
        this.picture = summary.picture();
        this.summary = summary;
        this.setup = setup;
        this.command = command;
    }

    /** Writes all files and returns their names; the PNG is left out if this machine has no font. */
    public List<String> write(Path directory) throws IOException {
        Files.writeString(directory.resolve(HTML), html());
        Files.writeString(directory.resolve(SVG), svg());
        Files.writeString(directory.resolve(CSV), csv());
        Files.writeString(directory.resolve(LATEX), latex());
        boolean hasPng = writePng(directory.resolve(PNG));
        return NAMES.stream().filter(name -> hasPng || !name.equals(PNG)).toList();
    }

    private boolean writePng(Path file) throws IOException {
        try {
            Files.write(file, png());
            return true;
        } catch (InternalError | LinkageError | RuntimeException noFont) {
            return false;
        }
    }

    private String svg() {
        SvgDrawing drawing = new SvgDrawing(Picture.WIDTH, picture.height(), summary.title());
        picture.draw(drawing);
        return drawing.svg();
    }

    private byte[] png() {
        PngDrawing drawing = new PngDrawing(Picture.WIDTH, picture.height());
        picture.draw(drawing);
        return drawing.png();
    }

    private String html() {
        String title = SvgDrawing.escape(summary.title());
        return "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n"
                + "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<title>" + title
                + "</title>\n<style>" + STYLE + "</style>\n<h1>" + title + "</h1>\n<p>" + SvgDrawing.escape(setup)
                + ". Bars are " + picture.bars()
                + "; the table has medians and ranges, and marks the best designs where they differ.</p>\n" + svg()
                + table()
                + summary.notes().stream()
                        .map(note -> element("p", note) + "\n")
                        .collect(joining())
                + "<h2>Designs</h2>\n<dl>\n"
                + summary.designs().stream().map(this::definition).collect(joining())
                + "</dl>\n<h2>Terms</h2>\n" + summary.terms()
                + "<p>Simulated with " + element("code", command) + "</p>\n</html>\n";
    }

    private static String element(String name, String text) {
        return "<" + name + ">" + SvgDrawing.escape(text) + "</" + name + ">";
    }

    private String table() {
        StringBuilder table = new StringBuilder("<table>\n<thead><tr>");
        summary.heads().forEach(head -> table.append(element("th", head)));
        table.append("</tr></thead>\n<tbody>\n");
        for (Findings.Row row : summary.rows()) {
            table.append("<tr>").append(element("td", row.title()));
            for (Findings.Cell cell : row.cells()) {
                table.append(
                        cell.isBest() ? "<td>" + element("strong", cell.text()) + "</td>" : element("td", cell.text()));
            }
            table.append("</tr>\n");
        }
        return table + "</tbody>\n</table>\n";
    }

    private String definition(Design design) {
        String wins = String.join(", ", summary.merits(design));
        return element("dt", summary.title(design)) + element("dd", summary.definition(design))
                + (wins.isEmpty() ? "" : element("dd", "In this plan, alone or with others: " + wins + ".")) + "\n";
    }

    private String csv() {
        return summary.runRows().stream().map(Csv::row).collect(joining("\r\n", "", "\r\n"));
    }

    /** Text of users is only in a comment, and has no line ends. */
    private String latex() {
        String columns = "l" + "r".repeat(summary.designs().size());
        StringBuilder tex = new StringBuilder("% " + command + "\n\\begin{tabular}{" + columns + "}\n");
        tex.append(String.join(" & ", summary.heads())).append(" \\\\\n\\hline\n");
        for (Findings.Row row : summary.rows()) {
            tex.append(latex(row.title()));
            for (Findings.Cell cell : row.cells()) {
                tex.append(" & ").append(cell.isBest() ? "\\textbf{" + latex(cell.text()) + "}" : latex(cell.text()));
            }
            tex.append(" \\\\\n");
        }
        return tex + "\\end{tabular}\n";
    }

    private static String latex(String text) {
        return text.replace("%", "\\%").replace("–", "--");
    }
}

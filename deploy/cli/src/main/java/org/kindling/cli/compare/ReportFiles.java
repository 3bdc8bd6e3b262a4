package org.kindling.cli.compare;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.kindling.cli.CommandFailed;
import org.kindling.cli.Csv;
import org.kindling.cli.ExitCode;
import org.kindling.cli.node.Await;
import org.kindling.cli.option.OverwriteOption;
import org.kindling.peer.lab.compare.FailurePlan;
import org.kindling.peer.shell.disk.Draft;

/** Writes the report of a comparison: an HTML page that contains everything, and parts of it for papers and slides. */
final class ReportFiles {
    private static final String STYLE = "body{max-width:75rem;margin:2rem auto;padding:0 1rem;"
            + "font:1rem/1.5 system-ui,sans-serif;color:#1d1a16;background:#fff}h1{margin:0;line-height:1.2}"
            + "p{color:#665d52}svg{width:100%;height:auto}table{width:100%;border-collapse:collapse;"
            + "font-variant-numeric:tabular-nums}th,td{text-align:left;padding:.4rem .8rem .4rem 0;"
            + "border-top:1px solid #ddd3c4;font-weight:400}thead th{border:0;font-weight:700}"
            + "code{font-family:ui-monospace,monospace}";

    private static final String HTML = "report.html";
    private static final String SVG = "timeline.svg";
    private static final String CSV = "runs.csv";
    private static final String LATEX = "table.tex";
    private static final String PNG = "timeline.png";
    private static final List<String> NAMES = List.of(HTML, SVG, CSV, LATEX, PNG);

    private final FailurePlan plan;
    private final Summary summary;
    private final String setup;
    private final String command;

    /**
     * @param setup members, seeds and version, as text
     * @param command repeats the comparison
     */
    ReportFiles(FailurePlan plan, Summary summary, String setup, String command) {
        this.plan = plan;
        this.summary = summary;
        this.setup = setup;
        this.command = command;
    }

    /** Creates the directory. Rationale: a comparison takes minutes, and must not fail at its end. */
    static void requireWritable(Path folder, OverwriteOption overwrite) {
        NAMES.stream().map(folder::resolve).forEach(overwrite::requireWritable);
        try {
            Draft.in(folder).close();
        } catch (IOException e) {
            throw notWritable(folder, e);
        }
    }

    private static CommandFailed notWritable(Path folder, IOException cause) {
        return new CommandFailed(
                ExitCode.FAILED, "the report cannot be written to '" + folder + "': " + Await.reason(cause), cause);
    }

    /**
     * Writes all files.
     *
     * @return what was written; the PNG is left out if this machine has no font
     */
    List<Path> write(Path folder, OverwriteOption overwrite) {
        try (Draft draft = Draft.in(folder)) {
            Files.writeString(draft.folder().resolve(HTML), html());
            Files.writeString(draft.folder().resolve(SVG), svg());
            Files.writeString(draft.folder().resolve(CSV), csv());
            Files.writeString(draft.folder().resolve(LATEX), latex());
            boolean hasPng = writePng(draft.folder().resolve(PNG));
            overwrite.publish(draft);
            if (!hasPng) {
                overwrite.deleteOutdated(folder.resolve(PNG));
            }
            return NAMES.stream()
                    .filter(name -> hasPng || !name.equals(PNG))
                    .map(folder::resolve)
                    .toList();
        } catch (IOException e) {
            throw notWritable(folder, e);
        }
    }

    private boolean writePng(Path file) throws IOException {
        try {
            Files.write(file, png());
            return true;
        } catch (InternalError | RuntimeException noFont) {
            return false;
        }
    }

    private String svg() {
        Timeline timeline = new Timeline(plan, summary);
        SvgDrawing drawing = new SvgDrawing(Timeline.WIDTH, timeline.height(), plan.title());
        timeline.draw(drawing);
        return drawing.svg();
    }

    private byte[] png() {
        Timeline timeline = new Timeline(plan, summary);
        PngDrawing drawing = new PngDrawing(Timeline.WIDTH, timeline.height());
        timeline.draw(drawing);
        return drawing.png();
    }

    private String html() {
        String title = SvgDrawing.escape(plan.title());
        return "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n"
                + "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<title>" + title
                + "</title>\n<style>" + STYLE + "</style>\n<h1>" + title + "</h1>\n<p>" + SvgDrawing.escape(setup)
                + "; bars are averages, the table has medians and ranges.</p>\n" + svg() + "<table>\n<thead>"
                + row("th", summary.heads()) + "</thead>\n<tbody>"
                + summary.rows().stream().map(cells -> row("td", cells)).collect(joining()) + "</tbody>\n</table>\n"
                + "<p>Simulated with <code>" + SvgDrawing.escape(command) + "</code></p>\n</html>\n";
    }

    private static String row(String element, List<String> cells) {
        return cells.stream()
                .map(cell -> "<" + element + ">" + SvgDrawing.escape(cell) + "</" + element + ">")
                .collect(Collectors.joining("", "<tr>", "</tr>\n"));
    }

    private String csv() {
        return summary.runRows().stream().map(Csv::row).collect(joining("\r\n", "", "\r\n"));
    }

    private String latex() {
        String columns = "l" + "r".repeat(summary.designs().size());
        return "% " + command + "\n\\begin{tabular}{" + columns + "}\n" + latexRow(summary.heads()) + "\\hline\n"
                + summary.rows().stream().map(ReportFiles::latexRow).collect(joining()) + "\\end{tabular}\n";
    }

    private static String latexRow(List<String> cells) {
        return cells.stream()
                        .map(cell -> cell.replace("%", "\\%").replace("–", "--").replace("_", "\\_"))
                        .collect(joining(" & "))
                + " \\\\\n";
    }
}

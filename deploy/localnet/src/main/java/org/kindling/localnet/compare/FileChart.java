package org.kindling.localnet.compare;

import java.util.List;
import org.kindling.localnet.compare.Drawing.Anchor;
import org.kindling.localnet.compare.FileSummary.Line;
import org.kindling.localnet.compare.FileSummary.Measure;
import org.kindling.peer.lab.compare.Design;

/** Draws the figures of a file as bars: a lane for each design, and a column for each measure. */
final class FileChart implements Picture {
    private static final int LEFT = 150;
    private static final int COLUMN = 350;
    private static final int LABEL = 106;
    private static final int BAR_MAX = 180;
    private static final int TOP = 34;
    private static final int LANE = 76;
    private static final int ROW = 20;

    private record Column(Measure measure, String title, String unit, int colour) {}

    private static final List<Column> COLUMNS = List.of(
            new Column(Measure.SECONDS, "Time until all have the file", " s", 0x7a63d1),
            new Column(Measure.COPIES, "Copies sent by the origin", "", 0xe2b13c),
            new Column(Measure.RECEIVED, "Received if the origin is killed", " %", 0x1f9d6b));

    /** For members that are left with a part of the file. */
    private static final int INCOMPLETE = 0xb3261e;

    private final FileSummary summary;

    FileChart(FileSummary summary) {
        this.summary = summary;
    }

    @Override
    public String bars() {
        return "medians";
    }

    @Override
    public int height() {
        return TOP + LANE * summary.designs().size();
    }

    @Override
    public void draw(Drawing drawing) {
        int top = TOP;
        for (Design design : summary.designs()) {
            drawing.rectangle(0, top, WIDTH, 1, LINE);
            drawing.text(0, top + LANE / 2.0 + 5, 15, true, Anchor.START, INK, design.title());
            top += LANE;
        }
        int left = LEFT;
        for (Column column : COLUMNS) {
            drawing.text(left, TOP - 12, 15, true, Anchor.START, INK, column.title());
            column(drawing, column, left);
            left += COLUMN;
        }
    }

    private void column(Drawing drawing, Column column, int left) {
        List<Line> lines = summary.lines(column.measure());
        boolean isShare = column.measure() == Measure.RECEIVED;
        double most = lines.stream()
                .flatMapToDouble(line -> summary.designs().stream().mapToDouble(summary.samples(line)::median))
                .reduce(isShare ? 100 : 1, Math::max);
        double top = TOP + (LANE - ROW * lines.size()) / 2.0;
        for (Design design : summary.designs()) {
            double y = top;
            for (Line line : lines) {
                Samples samples = summary.samples(line);
                double value = samples.median(design);
                double width = BAR_MAX * value / most;
                String text = samples.isMeasured(design) ? column.measure().format(value) + column.unit() : "–";
                drawing.text(left, y + 15, 13, false, Anchor.START, FAINT, line.condition());
                drawing.rectangle(
                        left + LABEL, y + 3, width, ROW - 5, isShare && value < 100 ? INCOMPLETE : column.colour());
                drawing.text(left + LABEL + width + 6, y + 15, 13, true, Anchor.START, INK, text);
                y += ROW;
            }
            top += LANE;
        }
    }
}

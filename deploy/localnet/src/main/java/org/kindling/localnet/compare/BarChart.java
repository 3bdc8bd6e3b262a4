package org.kindling.localnet.compare;

import java.util.List;
import java.util.function.DoubleFunction;
import org.kindling.localnet.compare.Drawing.Anchor;
import org.kindling.peer.lab.compare.Design;

/**
 * Draws medians as bars: a lane for each design, and a column for each measure.
 *
 * @param enoughPercent a share below this is red
 * @param bands of three columns each, one below the other
 */
record BarChart(Findings findings, int enoughPercent, List<List<Column>> bands) implements Picture {
    static final int VIOLET = 0x7a63d1;
    static final int YELLOW = 0xe2b13c;
    static final int GREEN = 0x1f9d6b;

    private static final int INCOMPLETE = 0xb3261e;

    private static final int LEFT = 150;
    private static final int COLUMN = 350;
    private static final int LABEL = 106;
    private static final int BAR_MAX = 160;
    private static final int TOP = 44;
    private static final int ROW = 20;

    record Bar(String label, Samples samples) {}

    record Column(String title, String unit, int colour, DoubleFunction<String> format, List<Bar> bars) {}

    @Override
    public String bars() {
        return "medians";
    }

    private static int lane(List<Column> band) {
        return 16
                + ROW
                        * band.stream()
                                .mapToInt(column -> column.bars().size())
                                .max()
                                .orElse(0);
    }

    @Override
    public int height() {
        return bands.stream()
                .mapToInt(band -> TOP + lane(band) * findings.designs().size())
                .sum();
    }

    @Override
    public void draw(Drawing drawing) {
        int top = 0;
        for (List<Column> band : bands) {
            top += TOP;
            for (int i = 0; i < band.size(); i++) {
                drawing.text(
                        LEFT + i * COLUMN,
                        top - 12,
                        15,
                        true,
                        Anchor.START,
                        INK,
                        band.get(i).title());
            }
            for (Design design : findings.designs()) {
                double middle = top + lane(band) / 2.0;
                drawing.rectangle(0, top, WIDTH, 1, LINE);
                drawing.text(0, middle + 5, 15, true, Anchor.START, INK, findings.title(design));
                for (int i = 0; i < band.size(); i++) {
                    cell(drawing, band.get(i), design, LEFT + i * COLUMN, middle);
                }
                top += lane(band);
            }
        }
    }

    private void cell(Drawing drawing, Column column, Design design, int left, double middle) {
        boolean isShare = column.unit().endsWith("%");
        double most = column.bars().stream()
                .flatMapToDouble(bar -> findings.designs().stream().mapToDouble(bar.samples()::median))
                .reduce(isShare ? 100 : 1, Math::max);
        double y = middle - ROW * column.bars().size() / 2.0;
        for (Bar bar : column.bars()) {
            double value = bar.samples().median(design);
            double width = Math.max(1, BAR_MAX * value / most);
            String text = bar.samples().isMeasured(design) ? column.format().apply(value) + column.unit() : "–";
            drawing.text(left, y + 15, 13, false, Anchor.START, FAINT, bar.label());
            drawing.rectangle(
                    left + LABEL,
                    y + 3,
                    width,
                    ROW - 5,
                    isShare && value < enoughPercent ? INCOMPLETE : column.colour());
            drawing.text(left + LABEL + width + 6, y + 15, 13, true, Anchor.START, INK, text);
            y += ROW;
        }
    }
}

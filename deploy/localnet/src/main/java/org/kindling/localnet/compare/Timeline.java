package org.kindling.localnet.compare;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.kindling.localnet.compare.Drawing.Anchor;
import org.kindling.peer.lab.compare.Design;
import org.kindling.peer.lab.compare.FailurePlan;

/** Draws the payments of each design over time and how long they waited for finality, with the incidents above. */
final class Timeline implements Picture {
    private static final int LEFT = 150;
    private static final int RIGHT = 1_190;
    private static final int TOP = 58;
    private static final int LANE = 84;
    private static final int BAR_MAX = 34;
    private static final int WAIT_MAX = 38;
    private static final int WAIT = 0xc9c2e8;
    private static final int WAIT_INK = 0x4a3596;
    /** Shorter waits are usual; they get no label and do not fill the lane. */
    private static final double WAIT_SECONDS_USUAL = 10;

    /** In the order of the outcomes. */
    private static final int[] COLOURS = {0x1f9d6b, 0x7a63d1, 0xe2b13c, 0xb3261e};

    private static final List<String> OUTCOMES =
            List.of("final within 10 s", "in a block, not final in 10 s", "accepted, in no block in 10 s", "failed");
    private static final int MARKS = 6;
    private static final int LABEL_WIDTH = 300;

    private final FailurePlan plan;
    private final Summary summary;

    Timeline(Summary summary) {
        this.plan = summary.plan();
        this.summary = summary;
    }

    @Override
    public String bars() {
        return "averages";
    }

    @Override
    public int height() {
        return TOP + LANE * summary.designs().size() + 60;
    }

    @Override
    public void draw(Drawing drawing) {
        int foot = TOP + LANE * summary.designs().size();
        double most = summary.designs().stream()
                .flatMap(design -> summary.timeline(design).stream())
                .mapToDouble(Timeline::sum)
                .max()
                .orElse(1);
        double longestWait = summary.designs().stream()
                .flatMapToDouble(design -> Arrays.stream(summary.waits(design)))
                .reduce(2 * WAIT_SECONDS_USUAL, Math::max);
        int base = TOP;
        for (Design design : summary.designs()) {
            base += LANE;
            drawing.text(0, base - 16, 15, true, Anchor.START, INK, design.title());
            drawing.rectangle(LEFT, base, RIGHT - LEFT, 1, LINE);
            lane(drawing, summary.timeline(design), base, most);
            waits(drawing, design, base - BAR_MAX - 2, longestWait);
        }
        for (int mark = 0; mark <= MARKS; mark++) {
            int second = plan.seconds() * mark / MARKS;
            Anchor anchor = mark == 0 ? Anchor.START : mark == MARKS ? Anchor.END : Anchor.MIDDLE;
            String clock = String.format(Locale.ROOT, "%d:%02d", second / 60, second % 60);
            drawing.text(x(second), foot + 18, 13, false, anchor, FAINT, clock);
        }
        incidents(drawing, foot);
        double left = LEFT;
        for (int outcome = 0; outcome < COLOURS.length; outcome++) {
            drawing.rectangle(left, foot + 34, 12, 12, COLOURS[outcome]);
            drawing.text(left + 18, foot + 45, 13, false, Anchor.START, INK, OUTCOMES.get(outcome));
            left += 60 + 6.5 * OUTCOMES.get(outcome).length();
        }
        drawing.rectangle(left, foot + 34, 12, 12, WAIT);
        drawing.text(left + 18, foot + 45, 13, false, Anchor.START, INK, "height: wait until final");
    }

    private void waits(Drawing drawing, Design design, int base, double longest) {
        double[] waits = summary.waits(design);
        int peak = 0;
        for (int second = 0; second < waits.length; second++) {
            double tall = WAIT_MAX * waits[second] / longest;
            drawing.rectangle(x(second), base - tall, x(1) - x(0) + 0.3, tall, WAIT);
            peak = waits[second] > waits[peak] ? second : peak;
        }
        List<String> labels = new ArrayList<>();
        double wait = summary.median(Figure.LONGEST_WAIT, design);
        if (wait > WAIT_SECONDS_USUAL) {
            labels.add("waited up to " + Math.round(wait) + " s");
        }
        double undone = summary.median(Figure.UNDONE, design);
        if (undone > 0) {
            labels.add(Figure.UNDONE.format(undone) + (undone == 1 ? " payment" : " payments") + " undone");
        }
        if (!labels.isEmpty()) {
            double left = Math.min(x(peak) + 6, RIGHT - LABEL_WIDTH);
            drawing.text(left, base - 4, 13, true, Anchor.START, WAIT_INK, String.join(", ", labels));
        }
    }

    private static double sum(double[] counts) {
        double sum = 0;
        for (double count : counts) {
            sum += count;
        }
        return sum;
    }

    private double x(double second) {
        return LEFT + (RIGHT - LEFT) * second / plan.seconds();
    }

    private void lane(Drawing drawing, List<double[]> seconds, int base, double most) {
        double width = Math.max(0.5, x(1) - x(0) - 1);
        for (int second = 0; second < seconds.size(); second++) {
            double y = base;
            double[] counts = seconds.get(second);
            for (int outcome = 0; outcome < counts.length; outcome++) {
                double tall = BAR_MAX * counts[outcome] / most;
                if (tall > 0) {
                    y -= tall;
                    drawing.rectangle(x(second), y, width, tall, COLOURS[outcome]);
                }
            }
        }
    }

    /** Texts that would cover each other go to different rows. */
    private void incidents(Drawing drawing, int foot) {
        double[] ends = {0, 0, 0};
        for (FailurePlan.Effect effect : plan.effects(summary.members())) {
            double left = x(effect.incident().atSecond());
            String text = text(effect);
            int row = 0;
            while (row < ends.length - 1 && ends[row] > left) {
                row++;
            }
            ends[row] = left + 8.0 * text.length() + 10;
            boolean fits = ends[row] <= WIDTH;
            drawing.text(fits ? left + 4 : left, 14 + 16 * row, 13, true, fits ? Anchor.START : Anchor.END, INK, text);
            for (int y = 18 + 16 * row; y < foot; y += 6) {
                drawing.rectangle(left, y, 1, 3, INK);
            }
        }
    }

    private static String text(FailurePlan.Effect effect) {
        return switch (effect.incident().kind()) {
            case NEWCOMERS -> Summary.counted(effect.members(), "newcomer");
            case INVITED -> effect.members() + " invited";
            case KILL_SERVERS -> "servers killed";
            case KILL_MEMBERS -> effect.members() + " of " + effect.among() + " killed";
            case SPLIT -> effect.members() + " of " + effect.among() + " cut off";
            case DOUBLE_SPEND -> "double spend";
            case LYING_TRACKER -> "tracker lies";
            case CENSOR -> "censors: " + effect.members() + " of " + effect.among();
            case WITHHOLD_VOTES -> "no votes: " + effect.members() + " of " + effect.among();
            case RESTORE -> "all restored";
        };
    }
}

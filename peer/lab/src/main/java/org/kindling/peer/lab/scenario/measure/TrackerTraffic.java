package org.kindling.peer.lab.scenario.measure;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;

/** Counts how often peers call trackers and warn their operators. */
public final class TrackerTraffic implements StepListener {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration TEN_MINUTES = Duration.ofMinutes(10);

    private final Map<Integer, Deque<Instant>> calls = new TreeMap<>();
    private final Map<String, Deque<Instant>> warnings = new TreeMap<>();
    private int callsPerMinuteMax;
    private int warningsPerTenMinutesMax;
    private String mostRepeated = "";

    @Override
    public void stepped(ObservedStep observedStep) {
        for (Action action : observedStep.step().actions()) {
            if (action instanceof Action.AskTracker || action instanceof Action.AskSwarm) {
                callsPerMinuteMax = Math.max(
                        callsPerMinuteMax,
                        count(
                                calls.computeIfAbsent(observedStep.peer().index(), peer -> new ArrayDeque<>()),
                                observedStep.now(),
                                MINUTE));
            } else if (action instanceof Action.Report report
                    && report.fact().level().compareTo(Fact.Level.WARN) >= 0) {
                warn(observedStep.peer(), report.fact(), observedStep.now());
            }
        }
    }

    private void warn(LabPeer peer, Fact fact, Instant now) {
        String line = peer.index() + " " + fact.verb();
        int times = count(warnings.computeIfAbsent(line, any -> new ArrayDeque<>()), now, TEN_MINUTES);
        if (times > warningsPerTenMinutesMax) {
            warningsPerTenMinutesMax = times;
            mostRepeated = "peer " + peer.index() + " at " + now + ": " + fact;
        }
    }

    /** Adds one. @return how many there were within the window that ends now */
    private static int count(Deque<Instant> moments, Instant now, Duration window) {
        moments.addLast(now);
        while (!moments.getFirst().isAfter(now.minus(window))) {
            moments.removeFirst();
        }
        return moments.size();
    }

    /** The most calls of one peer within a minute, to all trackers together. */
    public int callsPerMinuteMax() {
        return callsPerMinuteMax;
    }

    /** The most repetitions of one warning (level WARN or above) of one peer within ten minutes. */
    public int warningsPerTenMinutesMax() {
        return warningsPerTenMinutesMax;
    }

    /** The warning with the most repetitions. */
    public String mostRepeated() {
        return mostRepeated;
    }
}

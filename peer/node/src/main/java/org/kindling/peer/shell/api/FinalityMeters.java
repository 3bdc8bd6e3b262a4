package org.kindling.peer.shell.api;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Attendance;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.protocol.Slug;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.message.ValidatorDistances;

/**
 * Metrics of the validators, and of the time to final. What the peer cannot tell is NaN, which aggregations skip.
 *
 * <p>The labels are the starts of a key and of the id that trackers see, so they reveal no name.
 */
final class FinalityMeters {
    private static final int LABEL_DIGITS = 8;

    /** Blocks that are measured in one step of finality: the oldest. */
    private static final int BLOCKS_MAX = 64;

    private final MultiGauge counts;
    private final MultiGauge missing;
    private final MultiGauge mayFail;
    private final Timer toFinal;
    private final PeerAccess.Subscription subscription;

    /** Used on the peer's own thread. */
    private long finalHeight = Long.MAX_VALUE;

    FinalityMeters(PeerAccess peer, MeterRegistry registry) {
        Tags network = Tags.of("network", peer.spec().announcedId().hex().substring(0, LABEL_DIGITS));
        counts = MultiGauge.builder("kindling.validators")
                .tags(network)
                .description("validators that are running, missing or unknown")
                .register(registry);
        missing = MultiGauge.builder("kindling.validator.missing")
                .tags(network)
                .description("1 if this validator could not vote now, 0 if it could")
                .register(registry);
        mayFail = MultiGauge.builder("kindling.validators.may.fail")
                .tags(network)
                .description("how many more may fail, the heaviest first; -1 if too many are missing")
                .register(registry);
        toFinal = Timer.builder("kindling.time.to.final")
                .description("from the time of a block with transactions until it is final here")
                .serviceLevelObjectives(LongStream.of(
                                250, 500, 750, 1_000, 1_500, 2_500, 5_000, 10_000, 30_000, 120_000, 600_000, 3_600_000)
                        .mapToObj(Duration::ofMillis)
                        .toArray(Duration[]::new))
                .register(registry);
        subscription = peer.listen(fact -> {
            if (fact instanceof VotingFact.Finalised) {
                peer.ask(this::timeBlocks);
            }
        });
    }

    /** Measures the blocks that have become final since the last call. */
    boolean timeBlocks(PeerView view) {
        long height = view.finality().lastHeight().value();
        long blocks = view.sync().isCaughtUp() ? Math.min(height - finalHeight, BLOCKS_MAX) : 0;
        for (long i = 1; i <= blocks; i++) {
            view.headerAt(Height.of(finalHeight + i))
                    .filter(header -> header.transactionCount() > 0)
                    .ifPresent(header -> toFinal.record(
                            Duration.ofMillis(Math.max(0, System.currentTimeMillis() - header.timeMillis()))));
        }
        finalHeight = height;
        return true;
    }

    void show(Attendance attendance) {
        counts.register(
                Stream.of(Attendance.State.values())
                        .<MultiGauge.Row<?>>map(state -> row(
                                Tags.of("state", Slug.of(state)),
                                attendance.isSettled(),
                                attendance.all(state).size()))
                        .toList(),
                /* overwrite= */ true);
        missing.register(
                attendance.validators().entrySet().stream()
                        .limit(ValidatorDistances.VALIDATORS_MAX)
                        .<MultiGauge.Row<?>>map(one -> row(
                                Tags.of("validator", one.getKey().hex().substring(0, LABEL_DIGITS)),
                                attendance.isSettled() && one.getValue() != Attendance.State.UNKNOWN,
                                one.getValue() == Attendance.State.MISSING ? 1 : 0))
                        .toList(),
                /* overwrite= */ true);
        boolean isCertain = attendance.mayFail() <= 0
                || attendance.all(Attendance.State.UNKNOWN).isEmpty();
        mayFail.register(
                List.of(row(Tags.empty(), attendance.isSettled() && isCertain, attendance.mayFail())),
                /* overwrite= */ true);
    }

    private static MultiGauge.Row<?> row(Tags tags, boolean isKnown, int value) {
        return MultiGauge.Row.of(tags, isKnown ? value : Double.NaN);
    }

    void close() {
        subscription.cancel();
    }
}

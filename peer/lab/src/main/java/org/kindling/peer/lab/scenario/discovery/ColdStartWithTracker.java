package org.kindling.peer.lab.scenario.discovery;

import java.time.Duration;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;

public final class ColdStartWithTracker extends Scenario {
    private static final Duration START_WINDOW = Duration.ofSeconds(1);
    private static final Duration SETTLING = Duration.ofSeconds(30);
    private static final double LINKS_P95_SECONDS_MAX = 3;
    private static final double HANDSHAKES_PER_LINK_MAX = 1.3;

    public ColdStartWithTracker() {
        super(
                "cold-start",
                50,
                "All peers start within a second and know only the tracker; 95 % of them must have eight links within 3 seconds.");
    }

    @Override
    public void execute(ScenarioRun run) {
        run.startPeers(run.simulation().peers(), START_WINDOW);
        run.simulation().run(SETTLING);

        run.expectLinks(run.honest(), LINKS_P95_SECONDS_MAX);
        long few = run.honest().stream()
                .filter(peer -> run.joinTimes().links(peer) < run.joinTimes().linksEnough())
                .count();
        run.measure("withFewLinks", few);
        run.expect(few == 0, few + " peers have fewer than " + run.joinTimes().linksEnough() + " links in the end");
        run.expect(run.components() == 1, "the peers form " + run.components() + " components");
        run.measure("trackerCalls", run.tracker().calls());
        long ends = run.honest().stream()
                .mapToLong(peer -> run.joinTimes().links(peer))
                .sum();
        double handshakesPerLink = 2.0 * run.joinTimes().handshakes() / Math.max(1, ends);
        run.measure("handshakesPerLink", handshakesPerLink);
        run.expect(
                handshakesPerLink <= HANDSHAKES_PER_LINK_MAX,
                "a link costs " + handshakesPerLink + " handshakes, at most " + HANDSHAKES_PER_LINK_MAX);
    }
}

package org.kindling.peer.lab.scenario.discovery;

import java.time.Duration;
import java.util.List;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.protocol.identity.Role;

public final class JoinsByBittorrentTrackerAlone extends Scenario {
    private static final String TRACKER = "udp://tracker.lab:6969";
    private static final double LINKS_P95_SECONDS_MAX = 10;
    private static final Duration WITHOUT = Duration.ofMinutes(6);

    public JoinsByBittorrentTrackerAlone() {
        super(
                "joins-by-bittorrent-tracker-alone",
                50,
                "Peers know only a BitTorrent tracker, which lists bare addresses; it must make them one network, which must continue and accept newcomers once the tracker is down.");
    }

    @Override
    public List<String> trackers() {
        return List.of(TRACKER);
    }

    @Override
    public void execute(ScenarioRun run) {
        LabTracker tracker = run.simulation().addTracker(TRACKER);
        run.bootstrap(3, 1);
        run.expectLinks(run.honest(), LINKS_P95_SECONDS_MAX);
        run.expect(run.tracker().calls() == 0, "a tracker other than the BitTorrent tracker was called");

        LifeWithoutTracker.execute(
                run, tracker, WITHOUT, newcomers -> run.join(newcomers, List.of(TRACKER), ScenarioRun.DOORS));

        long serving = run.honest().stream()
                .filter(peer -> peer.view().orElseThrow().self().roles().contains(Role.TRACKER))
                .count();
        run.measure("standIns", serving);
        run.expect(serving == 0, serving + " peers serve as stand-ins for a BitTorrent tracker");
    }
}

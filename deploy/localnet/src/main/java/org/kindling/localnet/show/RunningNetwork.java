package org.kindling.localnet.show;

import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.tracker.Tracker;

/**
 * A network in this process that a command has started, and that {@link NetworkPage} shows.
 *
 * @param options of the peer with this number, counted from 0; for restarts and new peers
 * @param tracker if it runs
 * @param trackerPort 0 if the network never had a tracker
 */
public record RunningNetwork(
        NetworkSpec spec,
        Facilities facilities,
        List<RunningPeer> peers,
        IntFunction<PeerOptions> options,
        Optional<Tracker> tracker,
        int trackerPort) {
    public RunningNetwork {
        peers = List.copyOf(peers);
    }

    NetworkPlan plan() {
        Architecture architecture = trackerPort == 0 ? Architecture.PURE : Architecture.HYBRID;
        return new NetworkPlan(architecture, spec, peers.size(), facilities, options);
    }
}

package org.kindling.peer.lab.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.fault.SilentPeer;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;

/** Silent peers that name each other, spread over network groups that contain no other peers. */
public final class SybilPeers {
    private static final int PORT = 7_000;
    private static final int BYTE_VALUES = 256;
    private static final int HOSTS = 250;

    private final ScenarioRun run;
    private final int firstByte;
    private final int groups;
    private final SplittableRandom random;
    private final List<PeerRecord> records = new ArrayList<>();
    private final Map<NodeId, LabPeer> members = new LinkedHashMap<>();

    /** @param firstByte first byte of the addresses in the first 256 groups */
    public SybilPeers(ScenarioRun run, int firstByte, int groups) {
        this.run = run;
        this.firstByte = firstByte;
        this.groups = groups;
        this.random = run.simulation().random().stream("crowd", firstByte);
    }

    /** Starts this many Sybils that dial no other peer. */
    public void startPeers(int count) {
        startPeers(count, SilentPeer.Company::of);
    }

    /** Starts this many Sybils that dial these endpoints for as long as they run. */
    public void startPeers(int count, List<Endpoint> targets, int links, int redials, Duration pause) {
        startPeers(count, friends -> new SilentPeer.Company(friends, targets, links, redials, pause));
    }

    private void startPeers(int count, Function<List<PeerRecord>, SilentPeer.Company> company) {
        for (int i = 0; i < count; i++) {
            LabPeer member = run.addUntrusted(
                    run.participants().untrusted(endpoint(members.size())), (setup, recovered, now) -> {
                        SilentPeer silentPeer = new SilentPeer(
                                setup,
                                company.apply(records),
                                random.split(),
                                run.simulation().faultCounts(),
                                now);
                        records.add(silentPeer.self());
                        return silentPeer;
                    });
            members.put(member.node(), member);
            run.simulation().start(member);
        }
    }

    private Endpoint endpoint(int member) {
        int group = member % groups;
        int host = member / groups;
        return new Endpoint(
                (firstByte + group / BYTE_VALUES) + "." + group % BYTE_VALUES + "." + (1 + host / HOSTS) + "."
                        + (1 + host % HOSTS),
                PORT);
    }

    public boolean contains(NodeId node) {
        return members.containsKey(node);
    }

    /** Crashes those of these nodes that belong to this group. @return the crashed peers */
    public List<LabPeer> crash(List<NodeId> nodes) {
        List<LabPeer> crashed = new ArrayList<>();
        for (NodeId node : nodes) {
            LabPeer member = members.get(node);
            if (member != null && member.isAlive()) {
                run.simulation().crash(member);
                crashed.add(member);
            }
        }
        return crashed;
    }
}

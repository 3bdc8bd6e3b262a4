package org.kindling.cli.peer;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.kindling.peer.shell.seed.SeedText;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.CapsuleFile;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;

/**
 * Zone file lines that make a domain a DNS seed: the signed records of up to four live peers, first the queried peer,
 * then stand-ins for a tracker.
 */
public final class ZoneFile {
    private ZoneFile() {}

    /** @param name the domain, with or without the trailing dot */
    public static List<String> lines(String name, CapsuleFile capsule) {
        String domain = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
        Set<NodeId> nodes = new LinkedHashSet<>();
        capsule.capsule().doors().stream().limit(1).map(Door::node).forEach(nodes::add);
        capsule.records().stream()
                .filter(record -> isStandIn(capsule.capsule(), record))
                .map(PeerRecord::nodeId)
                .forEach(nodes::add);
        capsule.capsule().doors().stream().map(Door::node).forEach(nodes::add);
        List<String> lines = new ArrayList<>();
        for (NodeId node : nodes) {
            for (PeerRecord record : capsule.records()) {
                if (record.nodeId().equals(node) && !record.endpoints().isEmpty() && lines.size() < Capsule.DOORS_MAX) {
                    lines.add(SeedText.zoneLine(domain, record));
                }
            }
        }
        return lines;
    }

    private static boolean isStandIn(Capsule capsule, PeerRecord record) {
        return record.endpoints().stream()
                .limit(1)
                .anyMatch(at -> capsule.trackers().contains("http://" + at));
    }
}

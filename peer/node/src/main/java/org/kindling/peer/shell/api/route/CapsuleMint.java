package org.kindling.peer.shell.api.route;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.CapsuleFile;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;

/**
 * Creates capsules from a running peer: itself and its neighbours as bootstrap peers, and a trusted block well below
 * the head.
 */
public final class CapsuleMint {
    /** Deep enough that no ordinary reorganisation reaches it. */
    private static final long VOUCHED_DEPTH = 20;

    private static final List<String> WILDCARDS = List.of("0.0.0.0", "::");

    /** The capsule that {@code GET /v1/capsule} returns. */
    public Capsule capsule(PeerView view) {
        return new Capsule(view.network(), view.trackers(Capsule.TRACKERS_MAX), doors(view), vouched(view)).cutToFit();
    }

    public CapsuleFile file(PeerView view) {
        return new CapsuleFile(capsule(view), view.spec(), view.records(CapsuleFile.RECORDS_MAX));
    }

    /**
     * This peer first, then peers it has connected to, at the endpoints that worked, then inbound peers at the
     * endpoints they advertise. Wildcard addresses are left out: they lead nowhere.
     */
    private static List<Door> doors(PeerView view) {
        Map<NodeId, Door> doors = new LinkedHashMap<>();
        door(view.self()).ifPresent(door -> doors.put(door.node(), door));
        Set<NodeId> inbound = new LinkedHashSet<>();
        for (PeerView.Link link : view.links()) {
            if (link.direction() == Direction.OUTBOUND) {
                doors.put(link.node(), new Door(link.node(), link.remote()));
            } else {
                inbound.add(link.node());
            }
        }
        view.records(CapsuleFile.RECORDS_MAX).stream()
                .filter(record -> inbound.contains(record.nodeId()))
                .flatMap(record -> door(record).stream())
                .forEach(door -> doors.putIfAbsent(door.node(), door));
        return doors.values().stream().limit(Capsule.DOORS_MAX).toList();
    }

    private static Optional<Door> door(PeerRecord record) {
        return record.endpoints().stream()
                .filter(endpoint -> !WILDCARDS.contains(endpoint.host()))
                .findFirst()
                .map(endpoint -> new Door(record.nodeId(), endpoint));
    }

    private static VouchedBlock vouched(PeerView view) {
        Height height = Height.of(Math.max(0, view.head().height().value() - VOUCHED_DEPTH));
        BlockHeader header = view.headerAt(height).orElseThrow();
        return new VouchedBlock(header.height(), header.id());
    }
}

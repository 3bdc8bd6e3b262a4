package org.kindling.peer.shell.api.route;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.nat.PortMapping;
import org.kindling.peer.boundary.nat.Reachability;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.CapsuleFile;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.tracker.OwnAddress;

/**
 * Creates capsules from a running peer: itself and its neighbours as bootstrap peers, and the latest final block.
 */
public final class CapsuleMint {
    /** Without validators: deep enough that no ordinary reorganisation reaches it. */
    private static final long VOUCHED_DEPTH = 20;

    /** The capsule that {@code GET /v1/capsule} returns. */
    public Capsule capsule(PeerView view) {
        return new Capsule(view.network(), view.trackers(Capsule.TRACKERS_MAX), doors(view), vouched(view)).cutToFit();
    }

    public CapsuleFile file(PeerView view) {
        return new CapsuleFile(capsule(view), view.spec(), view.records(CapsuleFile.RECORDS_MAX));
    }

    /**
     * This peer first, then its neighbours; addresses in the internet before local ones. A home is named at its public
     * address only if it can be dialled there. Rationale: the holder would wait for it in vain.
     */
    private static List<Door> doors(PeerView view) {
        Stream<Door> own = ownEndpoints(view).map(endpoint -> new Door(view.node(), endpoint));
        List<PeerRecord> records = view.records(CapsuleFile.RECORDS_MAX);
        Stream<Door> neighbours = view.links().stream()
                .sorted(Comparator.comparing(link -> link.direction() != Direction.OUTBOUND))
                .flatMap(link -> endpoint(link, view, records).map(at -> new Door(link.node(), at)).stream());
        return Stream.concat(own, neighbours)
                .distinct()
                .sorted(Comparator.comparing((Door door) -> AddressScope.of(door.endpoint()))
                        .reversed())
                .limit(Capsule.DOORS_MAX)
                .toList();
    }

    /** At most one for the internet, and one for members behind the same router, which may not pass their dials. */
    private static Stream<Endpoint> ownEndpoints(PeerView view) {
        Reachability own = view.reachability();
        List<Endpoint> configured = view.configuredEndpoints();
        List<Endpoint> advertised = view.self().endpoints();
        Optional<Endpoint> ofInterface = own.port() == 0 || !configured.isEmpty()
                ? Optional.empty()
                : OwnAddress.forOthers("::").map(host -> new Endpoint(host, own.port()));
        // Until another peer has tried, the word of the router and a public interface count.
        boolean isRefuted = own.kind() == Reachability.Kind.PUNCHED || own.kind() == Reachability.Kind.OUTBOUND_ONLY;
        Stream<Endpoint> likely =
                Stream.concat(own.mapping().flatMap(PortMapping::external).stream(), ofInterface.stream());
        Stream<Endpoint> reached = own.kind().isDialable() ? advertised.stream() : isRefuted ? Stream.of() : likely;
        Optional<Endpoint> inInternet = Stream.concat(configured.stream(), reached)
                .filter(endpoint -> AddressScope.of(endpoint) == AddressScope.INTERNET)
                .findFirst();
        Optional<Endpoint> local = Stream.concat(advertised.stream(), ofInterface.stream())
                .filter(CapsuleMint::isLocal)
                .findFirst();
        return Stream.concat(inInternet.stream(), local.stream());
    }

    /** Where the neighbour has answered a dial; otherwise a local address or a name that it advertises. */
    private static Optional<Endpoint> endpoint(PeerView.Link link, PeerView view, List<PeerRecord> records) {
        if (link.origin().isPunched()) {
            return Optional.empty();
        }
        if (link.direction() == Direction.OUTBOUND) {
            return Optional.of(link.remote());
        }
        return view.answeredAt(link.node())
                .or(() -> records.stream()
                        .filter(record -> record.nodeId().equals(link.node()))
                        .flatMap(record -> record.endpoints().stream())
                        .filter(endpoint -> endpoint.ip().isEmpty()
                                || isLocal(endpoint)
                                        && !AddressScope.of(link.remote()).isBeyond(AddressScope.LOCAL_NETWORK))
                        .findFirst());
    }

    private static boolean isLocal(Endpoint endpoint) {
        return AddressScope.of(endpoint) == AddressScope.THIS_MACHINE
                || AddressScope.of(endpoint) == AddressScope.LOCAL_NETWORK;
    }

    private static VouchedBlock vouched(PeerView view) {
        Height height = view.finality().isOn()
                ? view.finality().lastHeight()
                : Height.of(Math.max(0, view.head().height().value() - VOUCHED_DEPTH));
        BlockHeader header =
                view.headerAt(height).or(() -> view.headerAt(Height.GENESIS)).orElseThrow();
        return new VouchedBlock(header.height(), header.id());
    }
}

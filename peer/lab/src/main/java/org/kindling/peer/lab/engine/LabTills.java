package org.kindling.peer.lab.engine;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.club.tabs.step.RentCheques;
import org.kindling.peer.club.tabs.step.RentClaims;
import org.kindling.protocol.file.FileStep;

/** Keeps the {@link RentCheques} of each peer, and has them settled. A write is on disk at once. */
public final class LabTills implements StepListener {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final BiConsumer<LabPeer, FileStep.Rent> observer;
    private final LabClaims<?, ?> claims;
    private final Map<Disk, byte[]> stored = new HashMap<>();

    /** The present disk of a machine, which differs from those that it has replaced. */
    public record Disk(LabPeer machine, int replacements) {
        public Disk(LabPeer machine) {
            this(machine, machine.disk().replacements());
        }
    }

    /** @param observer sees each cheque that arrives, before it is judged */
    public LabTills(Simulation simulation, BiConsumer<LabPeer, FileStep.Rent> observer) {
        this.observer = observer;
        this.claims = new LabClaims<>(simulation, new RentClaims(), peer -> Optional.of(keep(peer, List.of())));
        simulation.addListener(this);
        simulation.peers().forEach(this::collect);
    }

    public void look() {
        claims.look();
    }

    @Override
    public void started(LabPeer peer) {
        peer.simulation().after(Duration.ZERO, () -> collect(peer));
    }

    private void collect(LabPeer peer) {
        peer.files().ask(new FileRequest.Collect(), reply -> {
            if (reply instanceof FileReply.Cheques arrived) {
                arrived.received().forEach(rent -> observer.accept(peer, rent));
                keep(peer, arrived.received());
                claims.tick(peer);
                peer.simulation().after(PAUSE, () -> collect(peer));
            }
        });
    }

    private RentCheques keep(LabPeer peer, List<FileStep.Rent> received) {
        PeerView view = peer.view().orElseThrow();
        RentCheques next = RentCheques.decode(stored.getOrDefault(new Disk(peer), new byte[0]), () -> {})
                .with(RentCheques.offers(view, received), peer.clockMillis())
                .withoutEnded(view::account, peer.clockMillis());
        stored.put(new Disk(peer), next.encoded());
        return next;
    }
}

package org.kindling.peer.lab.engine;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.boundary.SourceReason;
import org.kindling.peer.boundary.step.Event;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.PeerRecord;

/** Simulated seeds: a local network on which every reachable running peer answers, and DNS seeds with fixed answers. */
public final class LabSeeds {
    private static final long ONE_WAY_NANOS_MIN = 1_000_000;
    private static final long ONE_WAY_NANOS_MAX = 80_000_000;
    private static final long TIMEOUT_NANOS = 5_000_000_000L;

    private final Simulation simulation;
    private final SplittableRandom random;
    private final Map<Seed, Answer> dnsAnswers = new LinkedHashMap<>();
    private boolean isLanShared;

    private record Answer(List<Endpoint> hints, List<PeerRecord> records) {}

    LabSeeds(Simulation simulation) {
        this.simulation = simulation;
        this.random = simulation.random().stream("seeds");
    }

    /** Puts all peers outside homes on one local network with multicast. */
    public void shareLan() {
        isLanShared = true;
    }

    /** Sets the answer of a DNS seed. */
    public void publish(Seed seed, List<Endpoint> hints, List<PeerRecord> records) {
        dnsAnswers.put(seed, new Answer(List.copyOf(hints), List.copyOf(records)));
    }

    void ask(LabPeer peer, Seed seed) {
        switch (seed.kind()) {
            case LAN -> {
                peer.askedLan();
                answer(peer, seed, new Answer(neighboursOf(peer), List.of()));
            }
            case DNS -> answer(peer, seed, dnsAnswers.get(seed));
            case DHT -> simulation.hashTable().ask(peer);
        }
    }

    private void answer(LabPeer peer, Seed seed, @Nullable Answer answer) {
        if (answer == null) {
            peer.deliverAfter(TIMEOUT_NANOS, new Event.SeedSilent(seed, SourceReason.NO_ANSWER, "no answer in time"));
        } else {
            peer.deliverAfter(delayNanos(), new Event.SeedAnswered(seed, answer.hints(), answer.records(), ""));
        }
    }

    private long delayNanos() {
        return random.nextLong(ONE_WAY_NANOS_MIN, ONE_WAY_NANOS_MAX);
    }

    private List<Endpoint> neighboursOf(LabPeer asker) {
        Optional<LabHome> home = asker.home();
        if (home.isPresent()) {
            return home.get().peers().stream()
                    .filter(peer -> !peer.equals(asker) && peer.isAlive() && !peer.isSuspended() && peer.answersInLan())
                    .map(home.get()::lanEndpoint)
                    .toList();
        }
        List<Endpoint> received = new ArrayList<>();
        for (LabPeer peer : isLanShared ? simulation.living() : List.<LabPeer>of()) {
            boolean hasRoom = received.size() < Event.SeedAnswered.ANSWERS_MAX;
            if (hasRoom && !peer.equals(asker) && peer.plan().isReachable()) {
                received.add(peer.plan().endpoint());
            }
        }
        return List.copyOf(received);
    }
}

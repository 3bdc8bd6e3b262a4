package org.kindling.tracker.directory.service;

import java.nio.ByteBuffer;
import java.util.List;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.bittorrent.PeerId;
import org.kindling.protocol.bittorrent.SwarmAnnounce;
import org.kindling.protocol.bittorrent.SwarmEvent;
import org.kindling.protocol.bittorrent.SwarmPeer;
import org.kindling.protocol.bittorrent.SwarmProgress;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.lease.AnnounceRejection;
import org.kindling.tracker.directory.swarm.SwarmAnswer;
import org.kindling.tracker.directory.swarm.SwarmRequest;
import org.kindling.tracker.directory.swarm.SwarmRequest.Reach;

/** A BitTorrent client: an address, a port, and the number of bytes left to download. */
public record SwarmClient(SeenHost seen, int port, InfoHash swarm, long leftBytes, Reach reach) {
    public static final InfoHash SWARM = swarm(1);

    public static SwarmClient at(SeenHost seen) {
        return new SwarmClient(seen, 6_881, SWARM, 1, Reach.BOTH);
    }

    public static InfoHash swarm(int number) {
        return new InfoHash(
                Bytes.wrap(ByteBuffer.allocate(InfoHash.SIZE).putInt(number).array()));
    }

    public static SeenHost ipv6(int number) {
        return new SeenHost(Bytes.wrap(
                ByteBuffer.allocate(16).putInt(0x20010db8).putInt(number).array()));
    }

    public SwarmClient in(InfoHash other) {
        return new SwarmClient(seen, port, other, leftBytes, reach);
    }

    public SwarmClient onPort(int other) {
        return new SwarmClient(seen, other, swarm, leftBytes, reach);
    }

    public SwarmClient seeding() {
        return new SwarmClient(seen, port, swarm, 0, reach);
    }

    public SwarmClient reaching(Reach other) {
        return new SwarmClient(seen, port, swarm, leftBytes, other);
    }

    public SwarmPeer peer() {
        return new SwarmPeer(seen.ip(), port, id().bytes());
    }

    PeerId id() {
        ByteBuffer id = ByteBuffer.allocate(PeerId.SIZE).putInt(port);
        seen.ip().bytes().writeTo(id);
        return new PeerId(Bytes.wrap(id.array()));
    }

    public SwarmRequest ask(SwarmEvent event, int want) {
        SwarmProgress progress = new SwarmProgress(0, 0, leftBytes);
        return new SwarmRequest(new SwarmAnnounce(swarm, id(), port, progress, event, want), seen, reach, true);
    }

    /** The reply, which must not be a refusal. */
    public SwarmAnswer.Introduction announce(SwarmEvent event, DirectoryFixture fixture) {
        return introduced(fixture.directory().announce(ask(event, SwarmAnnounce.WANT_USUAL), fixture.nowMillis()));
    }

    public List<SwarmPeer> receivedPeers(DirectoryFixture fixture) {
        return announce(SwarmEvent.STARTED, fixture).peers();
    }

    public static SwarmAnswer.Introduction introduced(SwarmAnswer answer) {
        return answer.fold(introduction -> introduction, refused -> {
            throw new AssertionError("expected an introduction, was refused: " + refused);
        });
    }

    public static AnnounceRejection refused(SwarmAnswer answer) {
        return answer.fold(
                introduction -> {
                    throw new AssertionError("expected a refusal, was " + introduction);
                },
                refused -> refused.reason());
    }
}

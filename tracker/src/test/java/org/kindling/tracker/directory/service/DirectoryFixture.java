package org.kindling.tracker.directory.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.Announce.Occasion;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.tracker.directory.DirectoryLimits;
import org.kindling.tracker.directory.GroupRule;
import org.kindling.tracker.directory.QueueLimits;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.lease.ReplySigner;
import org.kindling.tracker.directory.lease.VerifiedAnnounce;

/** A directory with a manual clock, and peers that announce to it. */
public final class DirectoryFixture {
    public static final NetworkId NETWORK = network(1);
    public static final NetworkId OTHER_NETWORK = network(2);
    public static final KeyPair KEY =
            KeyPair.fromSeed(Hash.sha256(new byte[] {42}).bytes());

    private final Directory directory;
    private long nowMillis = 1_800_000_000_000L;

    public DirectoryFixture(DirectoryLimits limits) {
        this.directory =
                new Directory(limits, GroupRule.byNetwork(), new SplittableRandom(7), new ReplySigner(KEY, nowMillis));
    }

    public static DirectoryFixture standard() {
        return new DirectoryFixture(DirectoryLimits.standard());
    }

    /** The standard limits with these changes, without waiting times for new peers. */
    public static DirectoryLimits limits(Consumer<DirectoryLimits.Changes> change) {
        return DirectoryLimits.standard().with(QueueLimits.none()).with(change);
    }

    public static NetworkId network(int number) {
        return new NetworkId(Hash.sha256(ByteBuffer.allocate(4).putInt(number).array()));
    }

    public static SeenHost host(int a, int b, int c, int d) {
        return new SeenHost(Bytes.of((byte) a, (byte) b, (byte) c, (byte) d));
    }

    public static List<AnnouncingPeer> peers(int count) {
        List<AnnouncingPeer> peers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            peers.add(AnnouncingPeer.at(i, host(60 + i / 250, i % 250, 1, 1)));
        }
        return peers;
    }

    public Directory directory() {
        return directory;
    }

    public long nowMillis() {
        return nowMillis;
    }

    public void passMillis(long millis) {
        nowMillis += millis;
    }

    public AnnounceOutcome announce(AnnouncingPeer peer, Occasion occasion) {
        return announce(peer.announce(occasion), peer.seen());
    }

    public AnnounceOutcome announce(Announce announce, SeenHost seen) {
        VerifiedAnnounce verified =
                VerifiedAnnounce.verify(announce, SignatureRule.best()).orElseThrow();
        return directory.announce(verified, seen, nowMillis);
    }

    public void reach(AnnouncingPeer peer) {
        directory.reached(peer.network(), peer.node(), peer.endpoint());
    }

    public boolean isListed(AnnouncingPeer peer) {
        return directory.names(peer.network(), peer.node());
    }

    public int peersListed() {
        return directory.directoryCounts(10, nowMillis).peers();
    }

    /** The reply to a peer that need not wait for a place. */
    public static AnnounceReply welcomed(AnnounceOutcome outcome) {
        AnnounceReply reply = answered(outcome);
        assertThat(reply.isToldToWait()).isFalse();
        return reply;
    }

    /** The reply to a peer that must wait for a place. */
    public static AnnounceReply toldToWait(AnnounceOutcome outcome) {
        AnnounceReply reply = answered(outcome);
        assertThat(reply.isToldToWait()).isTrue();
        assertThat(reply.head().isListed()).isFalse();
        return reply;
    }

    private static AnnounceReply answered(AnnounceOutcome outcome) {
        return outcome.fold(welcome -> welcome.reply(), refused -> {
            throw new AssertionError("expected a welcome, was refused: " + refused);
        });
    }

    public static AnnounceOutcome.Refused refused(AnnounceOutcome outcome) {
        return outcome.fold(
                welcome -> {
                    throw new AssertionError("expected a refusal, was welcomed: " + welcome);
                },
                refused -> refused);
    }
}

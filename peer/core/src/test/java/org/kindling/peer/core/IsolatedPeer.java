package org.kindling.peer.core;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import org.kindling.peer.boundary.Computation;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.step.Step;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.identity.Role;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.message.ChainTip;
import org.kindling.protocol.message.Message;

/** A complete peer whose actions are performed at once, unless a test holds them back. */
public final class IsolatedPeer {
    static final long BIRTH = BlockFixture.GENESIS_MILLIS + 3_600_000;

    private final Peer peer = new Peer(setup(), StoredState.nothing(), Instant.ofEpochMilli(BIRTH));
    private final Deque<Action> open = new ArrayDeque<>();
    private final List<Message> sent = new ArrayList<>();
    private final List<Fact> facts = new ArrayList<>();
    private final List<StoredEntry> entries = new ArrayList<>();
    private final List<Computation> works = new ArrayList<>();
    private boolean isDiskStuck;
    private long now = BIRTH;

    private static PeerSetup setup() {
        return PeerSetup.of(BlockFixture.SPEC, BlockFixture.key("node"), new SplittableRandom(1))
                .with(to -> {
                    to.reachableAt = List.of(new Endpoint("10.0.0.1", 7000));
                    to.openPort = 7000;
                });
    }

    public PeerView view() {
        return peer.view();
    }

    /** From now on the disk accepts writes and never confirms them. */
    public void hangDisk() {
        isDiskStuck = true;
    }

    public void pass(long millis) {
        now += millis;
    }

    /** Runs one step, and all steps that follow from it. */
    public void step(Event event) {
        Step step = peer.step(Instant.ofEpochMilli(now), event);
        step.actions().forEach(this::note);
        while (!open.isEmpty()) {
            serve(open.removeFirst());
        }
    }

    private void note(Action action) {
        if (action instanceof Action.Send send) {
            sent.add(send.message());
        } else if (action instanceof Action.Report report) {
            facts.add(report.fact());
        } else {
            open.addLast(action);
        }
    }

    private void serve(Action action) {
        if (action instanceof Action.Persist persist) {
            entries.addAll(persist.entries());
            if (!isDiskStuck) {
                step(new Event.Persisted(persist.token()));
            }
        } else if (action instanceof Action.Compute compute) {
            works.add(compute.computation());
            step(new Event.Computed(compute.token(), compute.computation().run(SignatureRule.best())));
        }
    }

    /** Opens an established link; the remote end claims only genesis. */
    public LinkId linked(int number) {
        LinkId link = new LinkId(Direction.INBOUND, number);
        KeyPair key = BlockFixture.key("neighbour " + number);
        Endpoint home = new Endpoint("10.0.1." + number, 7000);
        PeerRecord record = new PeerRecord.Content(
                        BlockFixture.SPEC.id(), key.publicKey(), 1, List.of(home), List.of(Role.FULL), 0, now + 600_000)
                .sign(key);
        ChainTip genesis = new ChainTip(Height.GENESIS, view().head().block(), BigInteger.ZERO);
        step(new Event.Connected(link, key.publicKey(), home, now));
        hear(
                link,
                new Message.Hello(
                        Message.Hello.VERSION, BlockFixture.SPEC.id(), record, genesis, "other/1", now, "10.0.0.1"));
        return link;
    }

    public void hear(LinkId link, Message message) {
        step(new Event.MessageReceived(link, message, 300));
    }

    public List<Message> sent() {
        return sent;
    }

    List<Fact> facts() {
        return facts;
    }

    public List<StoredEntry> entries() {
        return entries;
    }

    /** Mining is the only computation that is not urgent. */
    public long slicesSearched() {
        return works.stream().filter(work -> !work.isUrgent()).count();
    }
}

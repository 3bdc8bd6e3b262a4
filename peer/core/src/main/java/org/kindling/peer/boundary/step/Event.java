package org.kindling.peer.boundary.step;

import java.util.List;
import org.kindling.peer.boundary.ComputationResult;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.boundary.SourceReason;
import org.kindling.peer.boundary.StorageFault;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.TrackerFault;
import org.kindling.peer.boundary.file.FileEvent;
import org.kindling.peer.boundary.nat.PortMapping;
import org.kindling.peer.boundary.nat.SignalChannel;
import org.kindling.protocol.Check;
import org.kindling.protocol.Fault;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.bittorrent.SwarmReply;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.traversal.Signal;

/** An input to a peer. */
public sealed interface Event {
    /** The requested wake-up time has come; also the first event after start. */
    record TimerFired() implements Event {
        @Override
        public void visit(Cases cases) {
            cases.timerFired(this);
        }
    }

    /**
     * A secured link is up. The remote node key is proven, nothing else.
     *
     * @param remote observed address of the other end
     * @param begunMillis when the link was dialled or accepted, Unix time; the Hello of the other end was written later
     */
    record Connected(LinkId link, PublicKey key, Endpoint remote, long begunMillis) implements Event {
        @Override
        public void visit(Cases cases) {
            cases.connected(this);
        }
    }

    /** A link that was up is gone; not delivered for links that the peer closed itself. */
    record Disconnected(LinkId link, String reason) implements Event {
        @Override
        public void visit(Cases cases) {
            cases.disconnected(this);
        }
    }

    /** A dial has failed; the reason is text for people. */
    record DialFailed(LinkId link, String reason) implements Event {
        @Override
        public void visit(Cases cases) {
            cases.dialFailed(this);
        }
    }

    /** @param sizeBytes frame length, for rate limits */
    record MessageReceived(LinkId link, Message message, int sizeBytes) implements Event {
        @Override
        public void visit(Cases cases) {
            cases.messageReceived(this);
        }
    }

    /** Received bytes that do not decode to a message. */
    record DecodeFailed(LinkId link, Fault fault) implements Event {
        @Override
        public void visit(Cases cases) {
            cases.decodeFailed(this);
        }
    }

    record TrackerAnswered(String tracker, AnnounceReply reply) implements Event {
        @Override
        public void visit(Cases cases) {
            cases.trackerAnswered(this);
        }
    }

    /** Reply of a tracker that speaks BitTorrent's protocols: bare, unsigned addresses. */
    record SwarmAnswered(String tracker, SwarmReply reply) implements Event {
        @Override
        public void visit(Cases cases) {
            cases.swarmAnswered(this);
        }
    }

    /** @param pauseMillis how long the tracker asks not to be contacted, or {@link #FOR_EVER}; 0 if it did not say */
    record TrackerSilent(String tracker, TrackerFault fault, long pauseMillis) implements Event {
        /** The pause of a tracker that wants no further announces (BEP 31, {@code retry in never}). */
        public static final long FOR_EVER = Long.MAX_VALUE;

        public TrackerSilent {
            Check.argument(pauseMillis >= 0, "a pause of %s ms", pauseMillis);
        }

        /** Failure without a requested pause. */
        public TrackerSilent(String tracker, TrackerFault fault) {
            this(tracker, fault, 0);
        }

        @Override
        public void visit(Cases cases) {
            cases.trackerSilent(this);
        }
    }

    /**
     * @param hints endpoints where peers are said to listen, owner unknown
     * @param records signed records; the peer checks the signatures
     * @param remark text for people about a defect in the answer; empty if there is none
     */
    record SeedAnswered(Seed seed, List<Endpoint> hints, List<PeerRecord> records, String remark) implements Event {
        /** Upper bound for hints and for records; the runtime truncates longer answers. */
        public static final int ANSWERS_MAX = 64;

        public SeedAnswered {
            Check.argument(hints.size() <= ANSWERS_MAX, "%s hints", hints.size());
            Check.argument(records.size() <= ANSWERS_MAX, "%s records", records.size());
            hints = List.copyOf(hints);
            records = List.copyOf(records);
        }

        @Override
        public void visit(Cases cases) {
            cases.seedAnswered(this);
        }
    }

    /** @param reason the cause as text, with details */
    record SeedSilent(Seed seed, SourceReason cause, String reason) implements Event {
        @Override
        public void visit(Cases cases) {
            cases.seedSilent(this);
        }
    }

    /**
     * A local client submits a transaction; {@link Fact.SubmissionSettled} with the same token reports the outcome.
     *
     * @param mayReplace whether it may take the place of a waiting one
     */
    record Submitted(Token token, Transaction transaction, boolean mayReplace) implements Event {
        public Submitted(Token token, Transaction transaction) {
            this(token, transaction, /* mayReplace= */ true);
        }

        @Override
        public void visit(Cases cases) {
            cases.submitted(this);
        }
    }

    /** All entries of that {@link Action.Persist} are on disk and synced. */
    record Persisted(Token token) implements Event {
        @Override
        public void visit(Cases cases) {
            cases.persisted(this);
        }
    }

    /**
     * The disk refused the write. Nothing that depends on it is acknowledged, and the peer stops producing and
     * accepting.
     */
    record PersistFailed(Token token, StorageFault cause, String reason) implements Event {
        @Override
        public void visit(Cases cases) {
            cases.persistFailed(this);
        }
    }

    record Computed(Token token, ComputationResult result) implements Event {
        @Override
        public void visit(Cases cases) {
            cases.computed(this);
        }
    }

    /** The wall clock was changed; {@code now} itself never decreases. */
    record ClockJumped(long byMillis) implements Event {
        @Override
        public void visit(Cases cases) {
            cases.clockJumped(this);
        }
    }

    /**
     * This machine has got or lost a network address.
     *
     * @param cut links that used an address which this machine has lost; they are closed already
     */
    record AddressesChanged(List<LinkId> cut) implements Event {
        public AddressesChanged {
            cut = List.copyOf(cut);
        }

        @Override
        public void visit(Cases cases) {
            cases.addressesChanged(this);
        }
    }

    /** A tracker has sent a signal. */
    record SignalReceived(SignalChannel channel, Signal signal) implements Event {
        @Override
        public void visit(Cases cases) {
            cases.signalReceived(this);
        }
    }

    /**
     * @param reason text for people
     * @param isUnsupported whether another try soon is useless: the tracker offers no signalling, or it or this machine
     *     has no address of that family
     * @param isUpgradeLost whether the tracker got the request without its upgrade to a WebSocket, as through a proxy
     */
    record SignallingClosed(SignalChannel channel, String reason, boolean isUnsupported, boolean isUpgradeLost)
            implements Event {
        public SignallingClosed(SignalChannel channel, String reason, boolean isUnsupported) {
            this(channel, reason, isUnsupported, /* isUpgradeLost= */ false);
        }

        @Override
        public void visit(Cases cases) {
            cases.signallingClosed(this);
        }
    }

    /** The router has granted, changed or refused a mapping of the listening port, or has lost it. */
    record PortMapped(PortMapping mapping) implements Event {
        @Override
        public void visit(Cases cases) {
            cases.portMapped(this);
        }
    }

    record FileNews(FileEvent news) implements Event {
        @Override
        public void visit(Cases cases) {
            cases.fileNews(this);
        }
    }

    /** An operator command. */
    record Instructed(Instruction instruction) implements Event {
        @Override
        public void visit(Cases cases) {
            cases.instructed(this);
        }
    }

    void visit(Cases cases);

    /** One method per kind of event, so that a missing kind does not compile. */
    interface Cases {
        void timerFired(TimerFired event);

        void connected(Connected event);

        void disconnected(Disconnected event);

        void dialFailed(DialFailed event);

        void messageReceived(MessageReceived event);

        void decodeFailed(DecodeFailed event);

        void trackerAnswered(TrackerAnswered event);

        void swarmAnswered(SwarmAnswered event);

        void trackerSilent(TrackerSilent event);

        void seedAnswered(SeedAnswered event);

        void seedSilent(SeedSilent event);

        void submitted(Submitted event);

        void persisted(Persisted event);

        void persistFailed(PersistFailed event);

        void computed(Computed event);

        void clockJumped(ClockJumped event);

        void addressesChanged(AddressesChanged event);

        void signalReceived(SignalReceived event);

        void signallingClosed(SignallingClosed event);

        void portMapped(PortMapped event);

        void fileNews(FileNews event);

        void instructed(Instructed event);
    }
}

package org.kindling.peer.boundary.step;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.Computation;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileTask;
import org.kindling.peer.boundary.nat.SignalChannel;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.protocol.Fault;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.bittorrent.SwarmAnnounce;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.traversal.Signal;

/**
 * An effect that a peer requests from its runtime. The runtime performs actions in the given order and makes no
 * decisions.
 */
public sealed interface Action {
    /** Appends these entries to disk in order and syncs; {@link Event.Persisted} follows. */
    record Persist(Token token, List<StoredEntry> entries) implements Action {
        public Persist {
            entries = List.copyOf(entries);
        }

        @Override
        public void visit(Cases cases) {
            cases.persist(this);
        }
    }

    record Send(LinkId link, Message message) implements Action {
        @Override
        public void visit(Cases cases) {
            cases.send(this);
        }
    }

    /** @param expected the node id that the remote end must prove, if one is given */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    record Dial(LinkId link, Endpoint endpoint, Optional<NodeId> expected, long timeoutMillis, Mode mode)
            implements Action {
        /** From where and how often the connection is tried. */
        public enum Mode {
            /** Once, from any port. */
            ORDINARY,
            /** Once, from the listening port, so that the other end sees the router's mapping of that port. */
            FROM_LISTENING_PORT,
            /**
             * From the listening port, again at once whenever it is refused, while the other end does {@link OpenHole}.
             * A connection that arrives from the endpoint meanwhile counts as the result of this dial. This end is the
             * TLS client.
             */
            PUNCH
        }

        /** An ordinary dial. */
        public Dial(LinkId link, Endpoint endpoint, Optional<NodeId> expected, long timeoutMillis) {
            this(link, endpoint, expected, timeoutMillis, Mode.ORDINARY);
        }

        @Override
        public void visit(Cases cases) {
            cases.dial(this);
        }
    }

    /**
     * The other half of a {@link Dial.Mode#PUNCH}: connects in the same way, but as the TLS server. The result is an
     * inbound link like any other; nothing reports a failure. It ends when a connection arrives from the endpoint.
     */
    record OpenHole(Endpoint endpoint, long timeoutMillis) implements Action {
        @Override
        public void visit(Cases cases) {
            cases.openHole(this);
        }
    }

    /**
     * Opens a signalling channel from the listening port. {@link Event.SignalReceived} follows for each signal, and
     * {@link Event.SignallingClosed} once, also if it could not be opened.
     */
    record OpenSignalling(SignalChannel channel) implements Action {
        @Override
        public void visit(Cases cases) {
            cases.openSignalling(this);
        }
    }

    /** Does nothing if the channel is closed. */
    record SendSignal(SignalChannel channel, Signal signal) implements Action {
        @Override
        public void visit(Cases cases) {
            cases.sendSignal(this);
        }
    }

    /** No further event of that channel follows. */
    record CloseSignalling(SignalChannel channel) implements Action {
        @Override
        public void visit(Cases cases) {
            cases.closeSignalling(this);
        }
    }

    /** Flushes pending sends, then closes the link. No {@link Event.Disconnected} follows. */
    record Close(LinkId link, Fault reason) implements Action {
        @Override
        public void visit(Cases cases) {
            cases.close(this);
        }
    }

    /** @param tracker base URL, as configured or as named by a capsule */
    record AskTracker(String tracker, Announce announce) implements Action {
        @Override
        public void visit(Cases cases) {
            cases.askTracker(this);
        }
    }

    /**
     * Announces to a tracker that speaks BitTorrent's protocols (BEP 3, BEP 15); {@link Event.SwarmAnswered} or
     * {@link Event.TrackerSilent} follows.
     *
     * @param tracker URL, as configured or as named by a capsule
     */
    record AskSwarm(String tracker, SwarmAnnounce announce) implements Action {
        @Override
        public void visit(Cases cases) {
            cases.askSwarm(this);
        }
    }

    /** Asks a seed for addresses; {@link Event.SeedAnswered} or {@link Event.SeedSilent} follows. */
    record AskSeed(Seed seed) implements Action {
        @Override
        public void visit(Cases cases) {
            cases.askSeed(this);
        }
    }

    /**
     * Answers announces like a tracker, at the port that accepts peer links, until {@link StopTracker}.
     *
     * @param reached peers to list in addition to those that announce
     */
    record ServeTracker(List<PeerRecord> reached) implements Action {
        public ServeTracker {
            reached = List.copyOf(reached);
        }

        @Override
        public void visit(Cases cases) {
            cases.serveTracker(this);
        }
    }

    /** Stops answering announces. */
    record StopTracker() implements Action {
        @Override
        public void visit(Cases cases) {
            cases.stopTracker(this);
        }
    }

    record Compute(Token token, Computation computation) implements Action {
        @Override
        public void visit(Cases cases) {
            cases.compute(this);
        }
    }

    /** {@link FileEvent.Done} or {@link FileEvent.Failed} follows. */
    record UseFiles(FileTask task) implements Action {
        @Override
        public void visit(Cases cases) {
            cases.useFiles(this);
        }
    }

    /** Answers the {@link FileEvent.Asked} with this number. */
    record AnswerFiles(long number, FileReply reply) implements Action {
        @Override
        public void visit(Cases cases) {
            cases.answerFiles(this);
        }
    }

    record Report(Fact fact) implements Action {
        @Override
        public void visit(Cases cases) {
            cases.report(this);
        }
    }

    void visit(Cases cases);

    /** One method per kind of action, so that a missing kind does not compile. */
    interface Cases {
        void persist(Persist action);

        void send(Send action);

        void dial(Dial action);

        void openHole(OpenHole action);

        void openSignalling(OpenSignalling action);

        void sendSignal(SendSignal action);

        void closeSignalling(CloseSignalling action);

        void close(Close action);

        void askTracker(AskTracker action);

        void askSwarm(AskSwarm action);

        void askSeed(AskSeed action);

        void serveTracker(ServeTracker action);

        void stopTracker(StopTracker action);

        void compute(Compute action);

        void useFiles(UseFiles action);

        void answerFiles(AnswerFiles action);

        void report(Report action);
    }
}

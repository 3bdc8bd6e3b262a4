package org.kindling.peer.boundary.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.kindling.peer.boundary.Computation;
import org.kindling.peer.boundary.Direction;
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

/** Collects the actions of one step in order, and numbers tokens and outbound links. */
public final class Outbox {
    private List<Action> actions = new ArrayList<>();
    private BiPredicate<LinkId, Message> isPermitted = (link, message) -> true;
    private long lastToken;
    private long lastLink;

    public void send(LinkId link, Message message) {
        if (isPermitted.test(link, message)) {
            actions.add(new Action.Send(link, message));
        }
    }

    /** From now on drops all other messages, whichever component sends them. */
    public void sendOnly(BiPredicate<LinkId, Message> permitted) {
        isPermitted = permitted;
    }

    public void close(LinkId link, Fault reason) {
        actions.add(new Action.Close(link, reason));
    }

    /** @return id of the link if the dial succeeds */
    public LinkId dial(Endpoint endpoint, Optional<NodeId> expected, long timeoutMillis) {
        return dial(endpoint, expected, timeoutMillis, Action.Dial.Mode.ORDINARY);
    }

    public LinkId dial(Endpoint endpoint, Optional<NodeId> expected, long timeoutMillis, Action.Dial.Mode mode) {
        LinkId link = new LinkId(Direction.OUTBOUND, ++lastLink);
        actions.add(new Action.Dial(link, endpoint, expected, timeoutMillis, mode));
        return link;
    }

    public void openHole(Endpoint endpoint, long timeoutMillis) {
        actions.add(new Action.OpenHole(endpoint, timeoutMillis));
    }

    public void openSignalling(SignalChannel channel) {
        actions.add(new Action.OpenSignalling(channel));
    }

    public void sendSignal(SignalChannel channel, Signal signal) {
        actions.add(new Action.SendSignal(channel, signal));
    }

    public void closeSignalling(SignalChannel channel) {
        actions.add(new Action.CloseSignalling(channel));
    }

    public void askTracker(String tracker, Announce announce) {
        actions.add(new Action.AskTracker(tracker, announce));
    }

    public void askSwarm(String tracker, SwarmAnnounce announce) {
        actions.add(new Action.AskSwarm(tracker, announce));
    }

    public void askSeed(Seed seed) {
        actions.add(new Action.AskSeed(seed));
    }

    public void serveTracker(List<PeerRecord> reached) {
        actions.add(new Action.ServeTracker(reached));
    }

    public void stopTracker() {
        actions.add(new Action.StopTracker());
    }

    /** @return token of the {@link Event.Persisted} that follows */
    public Token persist(List<StoredEntry> entries) {
        Token token = new Token(++lastToken);
        actions.add(new Action.Persist(token, entries));
        return token;
    }

    /** @return token of the {@link Event.Computed} that follows */
    public Token compute(Computation computation) {
        Token token = new Token(++lastToken);
        actions.add(new Action.Compute(token, computation));
        return token;
    }

    public void useFiles(FileTask task) {
        actions.add(new Action.UseFiles(task));
    }

    public void answerFiles(long number, FileReply reply) {
        actions.add(new Action.AnswerFiles(number, reply));
    }

    public void report(Fact fact) {
        actions.add(new Action.Report(fact));
    }

    /** Removes and returns all actions. */
    public List<Action> drain() {
        List<Action> drained = actions;
        actions = new ArrayList<>();
        return drained;
    }
}

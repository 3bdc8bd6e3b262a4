package org.kindling.peer.lab.engine;

import java.util.Optional;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.TrackerFault;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;

/** Performs the actions of one simulated peer. */
record SimulatedActions(LabPeer peer) implements Action.Cases {
    private static final long UNKNOWN_HOST_NANOS = 50_000_000;

    @Override
    public void persist(Action.Persist action) {
        peer.disk().write(action);
    }

    /** A message on a link that has just closed is lost, as on any network. */
    @Override
    public void send(Action.Send action) {
        LabLink end = peer.link(action.link());
        if (end != null) {
            end.send(action.message());
        }
    }

    @Override
    public void dial(Action.Dial action) {
        peer.dial(action);
    }

    @Override
    public void openHole(Action.OpenHole action) {
        peer.simulation().network().openHole(peer, action);
    }

    @Override
    public void openSignalling(Action.OpenSignalling action) {
        peer.simulation().signalling().open(peer, action.channel());
    }

    @Override
    public void sendSignal(Action.SendSignal action) {
        peer.simulation().signalling().send(peer, action.channel(), action.signal());
    }

    @Override
    public void closeSignalling(Action.CloseSignalling action) {
        peer.simulation().signalling().close(peer, action.channel());
    }

    @Override
    public void close(Action.Close action) {
        peer.closeLink(action.link(), "closed by the other side");
    }

    @Override
    public void askTracker(Action.AskTracker action) {
        trackerAt(action.tracker()).ifPresent(tracker -> tracker.ask(peer, action));
    }

    @Override
    public void askSwarm(Action.AskSwarm action) {
        trackerAt(action.tracker()).ifPresent(tracker -> tracker.ask(peer, action));
    }

    private Optional<LabTracker> trackerAt(String url) {
        Optional<LabTracker> tracker = Optional.ofNullable(peer.simulation().findTracker(url));
        if (tracker.isEmpty()) {
            peer.deliverAfter(
                    UNKNOWN_HOST_NANOS, new Event.TrackerSilent(url, TrackerFault.Kind.NO_ANSWER.with("no such host")));
        }
        return tracker;
    }

    @Override
    public void askSeed(Action.AskSeed action) {
        peer.simulation().seeds().ask(peer, action.seed());
    }

    @Override
    public void serveTracker(Action.ServeTracker action) {
        peer.simulation().standIn(peer).serve(peer, action.reached());
    }

    @Override
    public void stopTracker(Action.StopTracker action) {
        peer.simulation().standIn(peer).setBehaviour(LabTracker.Behaviour.DOWN);
    }

    @Override
    public void compute(Action.Compute action) {
        peer.simulation().computationCache().perform(peer, action);
    }

    @Override
    public void useFiles(Action.UseFiles action) {
        peer.files().run(action.task());
    }

    @Override
    public void answerFiles(Action.AnswerFiles action) {
        peer.files().answer(action.number(), action.reply());
    }

    /** Step listeners have seen the fact already. */
    @Override
    public void report(Action.Report action) {
        if (action.fact() instanceof Fact.TipChanged) {
            peer.files().follow();
        }
    }
}

package org.kindling.peer.lab.fault;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Actor;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Step;
import org.kindling.peer.lab.model.FaultCounts;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.file.Slice;
import org.kindling.protocol.message.Message;

/** A peer that follows the ledger honestly, and asks each link for a block of one content every second. */
public final class PieceBeggar implements Actor {

    private final Actor inner;
    private final Content content;
    private final FaultCounts faultCounts;
    private Instant next = Instant.MIN;

    public PieceBeggar(Actor inner, Content content, FaultCounts faultCounts) {
        this.inner = inner;
        this.content = content;
        this.faultCounts = faultCounts;
    }

    @Override
    public Step step(Instant now, Event event) {
        boolean isOfFiles = event instanceof Event.FileNews;
        if (event instanceof Event.MessageReceived received && received.message() instanceof Message.Files files) {
            isOfFiles = true;
            faultCounts.count(files.step() instanceof FileStep.Refused ? "beggar-refused" : "beggar-answered");
        }
        Step honest = inner.step(now, isOfFiles ? new Event.TimerFired() : event);
        List<Action> actions = new ArrayList<>(honest.actions());
        if (!now.isBefore(next)) {
            next = now.plusSeconds(1);
            for (PeerView.Link link : inner.view().links()) {
                Stream.of(
                                new FileStep.Greet(/* isReply= */ false),
                                new FileStep.Get(content.id(), new Slice(0, 0), /* isInsisting= */ true),
                                new FileStep.Challenge(content.id(), 1, List.of(0)))
                        .forEach(step -> actions.add(new Action.Send(link.id(), new Message.Files(step))));
            }
        }
        return new Step(actions, honest.wakeAt());
    }

    @Override
    public PeerView view() {
        return inner.view();
    }
}

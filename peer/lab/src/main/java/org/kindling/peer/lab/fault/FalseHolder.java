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
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.message.Message;

/** A peer that follows the ledger honestly and stores no file, but claims each one of which a link tells it. */
public final class FalseHolder implements Actor {

    /** What it does when it is asked for a slice. */
    public enum Kind {
        FORGES,
        STAYS_SILENT,
        SAYS_BUSY,

        /** It says that it lacks the content, and claims it again. */
        WAVERS,

        /** It ignores all messages about files, as earlier releases do. */
        IGNORES
    }

    private final Actor inner;
    private final Kind kind;
    private final FaultCounts faultCounts;

    public FalseHolder(Actor inner, Kind kind, FaultCounts faultCounts) {
        this.inner = inner;
        this.kind = kind;
        this.faultCounts = faultCounts;
    }

    /** The name under which its acts are counted. */
    public static String fault(Kind kind) {
        return "holder-" + Slug.of(kind);
    }

    @Override
    public Step step(Instant now, Event event) {
        if (event instanceof Event.MessageReceived received && received.message() instanceof Message.Files files) {
            Step idle = inner.step(now, new Event.TimerFired());
            List<Action> actions = new ArrayList<>(idle.actions());
            answers(files.step())
                    .forEach(step -> actions.add(new Action.Send(received.link(), new Message.Files(step))));
            return new Step(actions, idle.wakeAt());
        }
        return inner.step(now, event instanceof Event.FileNews ? new Event.TimerFired() : event);
    }

    private List<FileStep> answers(FileStep step) {
        if (step instanceof FileStep.Get get) {
            faultCounts.count(fault(kind));
            return switch (kind) {
                case FORGES ->
                    List.of(new FileStep.Delivery(get.content(), get.slice(), Bytes.EMPTY, Bytes.of((byte) 1)));
                case SAYS_BUSY -> List.of(refusal(get, FileStep.Refused.Reason.BUSY));
                case WAVERS -> List.of(refusal(get, FileStep.Refused.Reason.LACKING), claim(Stream.of(get.content())));
                case STAYS_SILENT, IGNORES -> List.of();
            };
        } else if (kind == Kind.IGNORES) {
            faultCounts.count(fault(kind));
        } else if (step instanceof FileStep.Greet greet && !greet.isReply()) {
            return List.of(new FileStep.Greet(/* isReply= */ true));
        } else if (step instanceof FileStep.Have have) {
            return List.of(claim(have.claims().stream().map(FileStep.Claim::content)));
        } else if (step instanceof FileStep.Challenge challenge && kind != Kind.STAYS_SILENT) {
            return List.of(new FileStep.Response(challenge.nonce(), Hash.sha256(new byte[1])));
        }
        return List.of();
    }

    private static FileStep refusal(FileStep.Get get, FileStep.Refused.Reason reason) {
        return new FileStep.Refused(get.content(), get.slice(), reason);
    }

    private static FileStep claim(Stream<Content.Id> contents) {
        return new FileStep.Have(contents.map(content ->
                        new FileStep.Claim(content, FileStep.Claim.Extent.WHOLE, /* isQuestion= */ false, List.of()))
                .toList());
    }

    @Override
    public PeerView view() {
        return inner.view();
    }
}

package org.kindling.peer.core.link;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.TrackerFault;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.discovery.Discovery;
import org.kindling.peer.core.discovery.selfaddress.LocalAddress;
import org.kindling.peer.core.membership.TrackerSecret;
import org.kindling.peer.core.operation.PendingOperation;
import org.kindling.peer.core.operation.PendingOperations;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.peer.core.validation.CheckAnswer;
import org.kindling.peer.core.validation.CheckAnswer.AnswerChecked;
import org.kindling.peer.core.validation.CheckReceipt;
import org.kindling.peer.core.validation.CheckReceipt.ReceiptChecked;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.announce.TrackerHead;
import org.kindling.protocol.identity.PeerRecord;

/**
 * Passes signed tracker statements to the audit: replies to this peer, and receipts shown by links.
 *
 * <p>A reply with an invalid signature, or one that the audit rejects, is treated as no reply, and its observed address
 * is ignored. Rationale: on plain HTTP a proxy can sign replies with its own key. Of one link at most one receipt
 * within a few seconds is checked, and only for trackers that also answer this peer.
 */
public final class ReceiptHandler {
    private final TrackerSecret secret;
    private final Sessions sessions;
    private final Discovery discovery;
    private final LocalAddress localAddress;
    private final RecordHandler records;
    private final PendingOperations operations;
    private final Outbox out;

    public ReceiptHandler(
            TrackerSecret secret,
            Sessions sessions,
            Discovery discovery,
            LocalAddress localAddress,
            RecordHandler records,
            PendingOperations operations,
            Outbox out) {
        this.secret = secret;
        this.sessions = sessions;
        this.discovery = discovery;
        this.localAddress = localAddress;
        this.records = records;
        this.operations = operations;
        this.out = out;
    }

    public void answered(Event.TrackerAnswered event) {
        discovery
                .peerSources()
                .question(event.tracker())
                .ifPresent(asked -> operations.expect(
                        out.compute(new CheckAnswer(asked, event.reply())), new PendingOperation.CheckAnswer(event)));
    }

    public void checked(PendingOperation.CheckAnswer operation, AnswerChecked outcome, long nowMillis) {
        Event.TrackerAnswered event = operation.answer();
        String tracker = event.tracker();
        if (outcome.flaw().isPresent()) {
            Event.TrackerSilent silence = new Event.TrackerSilent(
                    tracker,
                    TrackerFault.Kind.INVALID_ANSWER.with(outcome.flaw().get()));
            discovery.peerSources().trackerSilent(silence, nowMillis, out);
            localAddress.trackerSilent(tracker);
            return;
        }
        Bytes nonce = event.reply().head().content().nonce();
        if (discovery
                .peerSources()
                .question(tracker)
                .filter(asked -> asked.nonce().equals(nonce))
                .isEmpty()) {
            // Another announce has been sent during the check.
            return;
        }
        if (discovery.peerSources().endLookup(tracker)) {
            List<PeerRecord> named = discovery.trackerAudit().hints(tracker, event.reply());
            discovery.visit(
                    secret.foundBehind(named, nowMillis),
                    discovery.trackerAudit().source(tracker));
            return;
        }
        List<PeerRecord> hints = discovery.peerSources().trackerAnswered(event, nowMillis, out);
        String source = discovery.trackerAudit().source(tracker);
        if (discovery.trackerAudit().isBelieved(tracker)) {
            localAddress.trackerSaw(tracker, source, event.reply().seenHost());
        } else {
            localAddress.trackerSilent(tracker);
        }
        records.check(Optional.empty(), source, hints, nowMillis);
    }

    /** @return the fault of a link that shows a receipt of another node */
    public Optional<Fault> received(LinkId from, TrackerHead head, long nowMillis) {
        Optional<Session> session = sessions.find(from);
        if (session.isEmpty() || !head.content().network().equals(secret.listedId())) {
            return Optional.empty();
        }
        if (!head.content().caller().equals(session.get().node())) {
            return Optional.of(Fault.RECEIPT_FORGED);
        }
        if (discovery.trackerAudit().isWorthChecking(session.get().node(), head, nowMillis)) {
            operations.expect(out.compute(new CheckReceipt(head)), new PendingOperation.CheckReceipt(from, head));
        }
        return Optional.empty();
    }

    /** @return the fault of a link that shows a forged receipt */
    public Optional<Fault> checked(PendingOperation.CheckReceipt operation, ReceiptChecked outcome) {
        if (!outcome.isTrue()) {
            return Optional.of(Fault.RECEIPT_FORGED);
        }
        discovery.trackerAudit().receipt(operation.head());
        return Optional.empty();
    }
}

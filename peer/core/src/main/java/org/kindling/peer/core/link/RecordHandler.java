package org.kindling.peer.core.link;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.discovery.Discovery;
import org.kindling.peer.core.membership.TrackerSecret;
import org.kindling.peer.core.operation.PendingOperation;
import org.kindling.peer.core.operation.PendingOperations;
import org.kindling.peer.core.validation.CheckRecords;
import org.kindling.peer.core.validation.CheckRecords.RecordsChecked;
import org.kindling.peer.core.validation.VerifiedRecord;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.PeerRecord;

/**
 * Checks received peer records before they enter the address book.
 *
 * <p>Records in check are bounded per link by what one message can carry, and in total; excess records are ignored.
 * Rationale: records are free to make and arrive repeatedly, while signature checks cost time.
 */
public final class RecordHandler {
    private final Limits.Discovery limits;
    private final NetworkId announced;
    private final TrackerSecret secret;
    private final Discovery discovery;
    private final PendingOperations operations;
    private final Outbox out;
    private final Map<LinkId, Integer> inCheckOf = new LinkedHashMap<>();
    private int inCheck;

    public RecordHandler(
            Limits.Discovery limits,
            NetworkId announced,
            TrackerSecret secret,
            Discovery discovery,
            PendingOperations operations,
            Outbox out) {
        this.limits = limits;
        this.announced = announced;
        this.secret = secret;
        this.discovery = discovery;
        this.operations = operations;
        this.out = out;
    }

    /** Requests a signature check of all records that contain new information. */
    public void check(Optional<LinkId> from, String source, List<PeerRecord> records, long nowMillis) {
        if (records.isEmpty()) {
            return;
        }
        if (from.isEmpty() && secret.latest().isPresent()) {
            hint(records, source);
        }
        List<PeerRecord> worth = discovery.worthChecking(records, nowMillis).stream()
                .filter(record -> !secret.shuns(record.content().key()))
                .toList();
        List<PeerRecord> news = worth.subList(0, Math.min(worth.size(), room(from)));
        if (!news.isEmpty()) {
            count(from, news.size());
            operations.expect(
                    out.compute(new CheckRecords(news, announced, nowMillis)),
                    new PendingOperation.CheckRecords(from, source, news));
        }
    }

    /** Records under a renewed id are of no use to links, which show the first one; only their addresses are. */
    private void hint(List<PeerRecord> records, String source) {
        NetworkId listed = secret.listedId();
        records.stream()
                .filter(record -> record.network().equals(listed))
                .limit(limits.recordsCheckedAtOnce())
                .forEach(record -> discovery.hinted(record, source));
    }

    private int room(Optional<LinkId> from) {

        int share = limits.recordsCheckedAtOnce()
                - from.map(link -> inCheckOf.getOrDefault(link, 0)).orElse(0);
        return Math.max(0, Math.min(share, limits.recordsInCheckMax() - inCheck));
    }

    private void count(Optional<LinkId> from, int more) {
        inCheck += more;
        from.ifPresent(
                link -> inCheckOf.merge(link, more, (before, added) -> before + added == 0 ? null : before + added));
    }

    /** @return the fault of the link that sent them, if one was invalid */
    public Optional<Fault> checked(PendingOperation.CheckRecords operation, RecordsChecked outcome, long nowMillis) {
        count(operation.from(), -operation.records().size());
        discovery.learned(
                outcome.verified().stream()
                        .map(VerifiedRecord::record)
                        .filter(record -> !secret.shuns(record.content().key()))
                        .toList(),
                operation.source(),
                nowMillis);
        if (operation.from().isEmpty()) {
            discovery
                    .peerSources()
                    .refused(operation.source(), outcome.refused().size());
            if (outcome.refused().stream().anyMatch(refusal -> refusal.fault() == Fault.RECORD_FORGED)) {
                discovery.trackerAudit().forged(operation.source());
            }
        }
        return outcome.refused().stream()
                .map(RecordsChecked.Refusal::fault)
                .filter(fault -> fault.blame() != Fault.Blame.NONE)
                .findFirst();
    }
}

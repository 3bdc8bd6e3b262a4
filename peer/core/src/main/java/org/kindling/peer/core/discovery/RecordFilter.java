package org.kindling.peer.core.discovery;

import java.util.ArrayList;
import java.util.List;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.discovery.addressbook.AddressBook;
import org.kindling.peer.core.discovery.addressbook.Contact;
import org.kindling.peer.core.discovery.source.SeedSchedule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;

/** Selects the received records that are worth a signature check. */
public record RecordFilter(NodeId self, NetworkId network, Limits.Discovery limits, AddressBook book) {
    /**
     * Adds the bare addresses of a seed, and those of its expired records, as hints.
     *
     * @return its records for this network
     */
    public List<PeerRecord> ofSeed(Event.SeedAnswered event, SeedSchedule seedSchedule, long nowMillis, Outbox out) {
        String source = event.seed().toString();
        List<PeerRecord> ours = new ArrayList<>(event.records());
        ours.removeIf(record -> !record.network().equals(network));
        List<PeerRecord> expired = new ArrayList<>(ours);
        expired.removeIf(record -> !record.isExpiredAt(nowMillis));
        seedSchedule.answered(event, event.records().size() - ours.size(), expired.size(), out);
        event.hints().forEach(hint -> book.hintAnew(hint, source));
        for (PeerRecord record : expired) {
            record.endpoints().stream().limit(1).forEach(endpoint -> book.hint(endpoint, source));
        }
        return ours;
    }

    /**
     * Records of other peers in this network that are unexpired and newer than the known ones; at most as many as are
     * checked at once.
     */
    public List<PeerRecord> worthChecking(List<PeerRecord> received, long nowMillis) {
        List<PeerRecord> worth = new ArrayList<>();
        for (PeerRecord record : received) {
            if (worth.size() < limits.recordsCheckedAtOnce() && isWorthChecking(record, nowMillis)) {
                worth.add(record);
            }
        }
        return worth;
    }

    private boolean isWorthChecking(PeerRecord record, long nowMillis) {
        return record.network().equals(network)
                && !record.nodeId().equals(self)
                && !record.isExpiredAt(nowMillis)
                && record.expiryMillis() <= nowMillis + PeerRecord.LIFETIME_MILLIS_MAX
                && book.find(record.nodeId())
                        .flatMap(Contact::record)
                        .map(known -> known.sequence() < record.sequence())
                        .orElse(true);
    }
}

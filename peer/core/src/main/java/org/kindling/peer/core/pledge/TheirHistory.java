package org.kindling.peer.core.pledge;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredJournal;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.entry.Tips;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.Letter;
import org.kindling.protocol.proof.WrittenJournal;

/**
 * What has passed between two ledgers, as the other one proves it. It reveals that either was restored from an older
 * backup. No rule depends on it, and a path that an earlier release omits shows nothing.
 *
 * @param letter has a final state and a status
 */
public record TheirHistory(Letter letter) {
    public Slot slot() {
        return letter.evidence().finality().orElseThrow().slot();
    }

    /** Whether it contradicts this state. A peer that is behind its own ledger finds so until it has caught up. */
    public boolean differs(StateView state, PledgeRegister.Partner own) {
        StoredPartner stored = state.partner(own.pledge());
        boolean isRecent = !stored.seen().isAfter(slot());
        return isAhead(stored)
                || isRecent && received() < stored.confirmed()
                || hasReceivedOthers(stored, own)
                || hasSentOthers(stored, isRecent)
                || own.isChecked()
                        && (hasTakenOthers(
                                        stored.journal().tips(), own.journal().lines())
                                || hasWrittenOthers(stored.journal(), isRecent));
    }

    /** Whether its totals exceed those of this state. A peer that is behind finds nothing else. */
    public boolean isAhead(StoredPartner stored) {
        return received() > stored.sent() || proves(stored.tips().taken(), confirmed -> confirmed > stored.received());
    }

    /** Whether its total, which this ledger has reached, consists of other payments. */
    boolean hasReceivedOthers(StoredPartner stored, PledgeRegister.Partner own) {
        return received() >= own.outbox().before()
                && received() <= stored.sent()
                && own.outbox().digestAt(received()).stream()
                        .allMatch(digest -> isOther(stored.tips().takenDigest(), digest));
    }

    private boolean hasSentOthers(StoredPartner stored, boolean isRecent) {
        long total = stored.received();
        return isRecent && lacks(stored.tips(), total, stored.inbox())
                || letter.batches().stream()
                        .filter(batch -> batch.before() <= total && total < batch.after())
                        .limit(1)
                        .filter(batch -> batch.from(total).stream()
                                .noneMatch(rest -> rest.previous().equals(stored.inbox())))
                        .anyMatch(batch -> proves(Evidence.endOf(letter.pledge(), batch), end -> end == batch.after()));
    }

    private boolean hasTakenOthers(Tips tips, List<WrittenJournal.Line> lines) {
        return proves(
                tips.taken(),
                count -> count > lines.size()
                        || count > 0
                                && isOther(
                                        tips.takenDigest(),
                                        lines.get((int) count - 1).digest()));
    }

    private boolean hasWrittenOthers(StoredJournal journal, boolean isRecent) {
        return isRecent && lacks(journal.tips(), journal.taken(), journal.takenDigest())
                || letter.evidence().pages().stream()
                        .flatMap(page -> page.from(journal.taken()).stream())
                        .limit(1)
                        .anyMatch(rest -> !rest.previous().equals(journal.takenDigest())
                                && proves(rest.endOf(letter.pledge()), end -> end == rest.after()));
    }

    private boolean lacks(Tips tips, long taken, Hash digest) {
        return proves(tips.written(), written -> written <= taken) && isOther(tips.writtenDigest(), digest);
    }

    private boolean isOther(Address entry, Hash digest) {
        return proves(entry, word -> word != ByteBuffer.wrap(digest.toArray()).getLong() >>> Short.SIZE);
    }

    private boolean proves(Address entry, LongPredicate condition) {
        Evidence given = letter.evidence();
        Optional<Long> number = given.number(entry, given.header().orElseThrow().stateRoot());
        return number.filter(condition::test).isPresent();
    }

    private long received() {
        return letter.status().orElseThrow().received();
    }
}

package org.kindling.peer.core.file;

import java.util.BitSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.TokenBucket;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.file.HashTree;
import org.kindling.protocol.file.Slice;
import org.kindling.protocol.identity.NodeId;

/**
 * Checks each claim of a whole copy when it is made, and again every day.
 *
 * <p>A peer that has the content asks for a hash of random pieces. One that has no room for it fetches a random block
 * with its path instead, and far less often, because that costs 16 KiB.
 */
final class Audits {

    private static final long RENEWAL_MILLIS = 24 * 3_600_000L;
    private static final long TIMEOUT_MILLIS = 60_000;

    /** The first pause before failed audits are repeated. It doubles, so that a liar cannot try until it is lucky. */
    private static final long RETRY_MILLIS = 5_000;

    private static final long WAIT_MILLIS = 1_000;
    private static final int OPEN_MAX = 8;

    private final Shelf shelf;
    private final Partners partners;
    private final RandomGenerator random;
    private final Map<Partner, Auditee> auditees = new LinkedHashMap<>();

    /** For contents that have enough checked copies. */
    private final TokenBucket challenges;

    private final TokenBucket probes;

    private long passed;
    private long failed;
    private long deadlineMillis = Long.MAX_VALUE;

    private static final class Audit {
        final Holding holding;
        final long endMillis;

        /** Null until the own disk has computed it, and for a probe. */
        @Nullable
        Hash expected;

        /** Null unless it is a probe. */
        @Nullable
        Slice block;

        Audit(Holding holding, long nowMillis) {
            this.holding = holding;
            this.endMillis = nowMillis + TIMEOUT_MILLIS;
        }
    }

    private static final class Auditee {
        final Partner partner;
        final Backlog due = new Backlog();

        /** Due, but not stored here. */
        final BitSet toProbe = new BitSet(0);

        /** By their nonces, the oldest first. */
        final Map<Long, Audit> open = new LinkedHashMap<>();

        long renewalMillis;
        long retryMillis = Long.MAX_VALUE;
        long pauseMillis = RETRY_MILLIS;

        Auditee(Partner partner, long nowMillis) {
            this.partner = partner;
            this.renewalMillis = nowMillis + RENEWAL_MILLIS;
        }
    }

    Audits(Shelf shelf, Partners partners, RandomGenerator random, long nowMillis) {
        this.shelf = shelf;
        this.partners = partners;
        this.random = random;
        this.challenges = new TokenBucket(/* perSecond= */ 50, /* burst= */ 2_000, nowMillis);
        this.probes = new TokenBucket(/* perSecond= */ 0.1, /* burst= */ 64, nowMillis);
    }

    /** About how many bytes one audit reads. */
    static long bytes(Content content) {
        return Math.min(content.size(), (long) FileStep.Challenge.PIECES_MAX * Content.PIECE_BYTES);
    }

    void added(Partner partner, long nowMillis) {
        auditees.put(partner, new Auditee(partner, nowMillis));
    }

    void lost(Partner partner) {
        auditees.remove(partner);
    }

    /** Queues the claims for this content that have not passed, unless a failed audit is to be repeated later. */
    void reconsider(Holding holding) {
        for (Auditee auditee : auditees.values()) {
            Partner partner = auditee.partner;
            boolean isPaused = partner.failed.get(holding.index) && auditee.retryMillis < Long.MAX_VALUE;
            if (partner.whole.get(holding.index) && !partner.passed.get(holding.index) && !isPaused) {
                auditee.due.add(holding.index);
            }
        }
    }

    void renewAll() {
        auditees.values().forEach(auditee -> auditee.renewalMillis = 0);
    }

    long passed() {
        return passed;
    }

    long failed() {
        return failed;
    }

    boolean isBusy() {
        return auditees.values().stream().anyMatch(auditee -> !auditee.open.isEmpty() || !auditee.due.isEmpty());
    }

    /** An unknown response may be late, and is ignored. */
    void responded(Partner from, FileStep.Response response, long nowMillis) {
        Auditee auditee = Objects.requireNonNull(auditees.get(from));
        Audit audit = auditee.open.get(response.nonce());
        if (audit != null && audit.expected != null) {
            auditee.open.remove(response.nonce());
            conclude(auditee, audit.holding, audit.expected.equals(response.digest()), nowMillis);
        }
    }

    /**
     * @param data empty for a refusal
     * @return whether this was the answer to a probe
     */
    boolean answered(Partner from, Content.Id content, Slice slice, Optional<FileStep.Delivery> data, long nowMillis) {
        Auditee auditee = Objects.requireNonNull(auditees.get(from));
        for (Iterator<Audit> open = auditee.open.values().iterator(); open.hasNext(); ) {
            Audit audit = open.next();
            if (slice.equals(audit.block) && audit.holding.id.equals(content)) {
                open.remove();
                boolean isValid = data.filter(block -> HashTree.proves(
                                audit.holding.content, slice, block.bytes().toArray(), block.path()))
                        .isPresent();
                conclude(auditee, audit.holding, isValid, nowMillis);
                return true;
            }
        }
        return false;
    }

    private void conclude(Auditee auditee, Holding holding, boolean isPassed, long nowMillis) {
        Partner partner = auditee.partner;
        partner.passed.set(holding.index, isPassed && partner.whole.get(holding.index));
        partner.failed.set(holding.index, !isPassed);
        if (isPassed) {
            passed++;
        } else {
            failed++;
            auditee.retryMillis = Math.min(auditee.retryMillis, nowMillis + auditee.pauseMillis);
        }
    }

    /** @param isProbing whether contents that are not stored here are audited too */
    void wake(boolean isProbing, long nowMillis) {
        deadlineMillis = Long.MAX_VALUE;
        for (Auditee auditee : auditees.values()) {
            schedule(auditee, nowMillis);
            challenge(auditee, nowMillis);
            if (isProbing) {
                probe(auditee, nowMillis);
            }
            long timeoutMillis = auditee.open.isEmpty()
                    ? Long.MAX_VALUE
                    : auditee.open.values().iterator().next().endMillis;
            deadlineMillis = Math.min(
                    Math.min(deadlineMillis, timeoutMillis), Math.min(auditee.renewalMillis, auditee.retryMillis));
        }
    }

    long nextDeadlineMillis() {
        return deadlineMillis;
    }

    private void schedule(Auditee auditee, long nowMillis) {
        for (Iterator<Audit> open = auditee.open.values().iterator(); open.hasNext(); ) {
            Audit audit = open.next();
            if (nowMillis >= audit.endMillis) {
                open.remove();
                if (audit.expected == null && audit.block == null) {
                    // The own disk was too slow.
                    auditee.due.add(audit.holding.index);
                } else {
                    auditee.partner.late += audit.block == null ? 0 : 1;
                    conclude(auditee, audit.holding, /* isPassed= */ false, nowMillis);
                }
            }
        }
        if (nowMillis >= auditee.retryMillis) {
            // A claim that was withdrawn meanwhile is audited when it is made again.
            auditee.due.addAll(auditee.partner.failed);
            auditee.partner.failed.and(auditee.partner.whole);
            auditee.retryMillis = Long.MAX_VALUE;
            auditee.pauseMillis = Math.min(RENEWAL_MILLIS, 2 * auditee.pauseMillis);
        }
        if (nowMillis >= auditee.renewalMillis) {
            auditee.due.addAll(auditee.partner.whole);
            auditee.renewalMillis = nowMillis + RENEWAL_MILLIS;
            auditee.pauseMillis = RETRY_MILLIS;
        }
    }

    private void challenge(Auditee auditee, long nowMillis) {
        while (auditee.open.size() < OPEN_MAX && !auditee.due.isEmpty()) {
            Holding holding = shelf.at(auditee.due.peek(this::isUrgent));
            boolean isDue = holding.isListed()
                    && auditee.partner.whole.get(holding.index)
                    && auditee.open.values().stream().noneMatch(audit -> audit.holding.equals(holding));
            if (isDue && holding.isWhole() && !isUrgent(holding.index) && !challenges.take(1, nowMillis)) {
                deadlineMillis = Math.min(deadlineMillis, nowMillis + WAIT_MILLIS);
                return;
            }
            auditee.due.remove(holding.index);
            auditee.toProbe.set(holding.index, isDue && !holding.isWhole());
            if (isDue && holding.isWhole()) {
                begin(auditee, holding, nowMillis);
            }
        }
    }

    private boolean isUrgent(int index) {
        return partners.count(partner -> partner.passed.get(index)) < Partners.COPIES_KEPT - 1;
    }

    private void begin(Auditee auditee, Holding holding, long nowMillis) {
        Content content = holding.content;
        Set<Integer> pieces = new TreeSet<>();
        while (pieces.size() < Math.min(FileStep.Challenge.PIECES_MAX, content.pieces())) {
            pieces.add(random.nextInt(content.pieces()));
        }
        FileStep.Challenge challenge = new FileStep.Challenge(holding.id, random.nextLong(), List.copyOf(pieces));
        Audit audit = new Audit(holding, nowMillis);
        Partner partner = auditee.partner;
        NodeId holder = partner.node();
        auditee.open.put(challenge.nonce(), audit);
        shelf.read(holding, bytes(content), store -> store.digest(content, challenge, holder), digest -> {
            if (digest.isEmpty()) {
                auditee.open.remove(challenge.nonce());
                auditee.due.add(holding.index);
            } else if (auditee.open.containsKey(challenge.nonce()) && !partner.isLost) {
                audit.expected = digest.get();
                partners.send(partner.link(), challenge);
            }
        });
    }

    /** The newest content comes first; the bucket bounds the traffic, and each link has one probe at a time. */
    private void probe(Auditee auditee, long nowMillis) {
        while (auditee.open.isEmpty() && !auditee.toProbe.isEmpty()) {
            Holding holding = shelf.at(auditee.toProbe.length() - 1);
            boolean isDue = holding.isListed() && holding.refusal != null && auditee.partner.whole.get(holding.index);
            if (isDue && !probes.take(1, nowMillis)) {
                deadlineMillis = Math.min(deadlineMillis, nowMillis + 10 * WAIT_MILLIS);
                return;
            }
            auditee.toProbe.clear(holding.index);
            if (isDue) {
                Audit audit = new Audit(holding, nowMillis);
                audit.block = new Slice(0, random.nextInt(holding.content.blocks()));
                auditee.open.put(random.nextLong(), audit);
                partners.send(
                        auditee.partner.link(), new FileStep.Get(holding.id, audit.block, /* isInsisting= */ true));
            }
        }
    }
}

package org.kindling.peer.core.consensus.finality;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.TwoVotes;
import org.kindling.protocol.ledger.Vote;

/**
 * Recent votes, counted by content. Equal votes of a supermajority form a {@link Certificate}.
 *
 * <p>The book does not track which checkpoints are justified. Rationale: a validator votes from the checkpoint that the
 * blocks below its target justify, so a certificate implies that its source is justified as long as two thirds or more
 * do not break the rules together.
 *
 * <p>Callers have checked that a vote is signed and that its two checkpoints are on one branch.
 *
 * <p>Bounds: votes for the last {@link VotingRules#windowSlots()} slots, at most two for each validator and slot, and
 * {@value #CERTIFICATES_MAX} older certificates that no block contains yet. Memory does not grow while nothing becomes
 * final.
 */
public final class VoteBook {
    private static final int VOTES_FOR_ONE_SLOT = 2;
    private static final int CERTIFICATES_MAX = 1_024;

    private final VotingRules rules;
    private final NavigableMap<Long, Map<Vote.Content, Tally>> tallies = new TreeMap<>();
    private final Map<PublicKey, NavigableMap<Long, List<Vote>>> cast = new TreeMap<>();
    /** Recent certificates, and older ones that blocks may still need to justify the same checkpoints. */
    private final Map<Vote.Content, Certificate> open = new LinkedHashMap<>();

    private long now;
    private long justifiedInBlocks;

    /** Votes with the same content. */
    private static final class Tally {
        private final Electorate electorate;
        private final Map<PublicKey, Vote> votes = new TreeMap<>();
        private boolean isComplete;

        private Tally(Electorate electorate) {
            this.electorate = electorate;
        }
    }

    /** @param start the current slot; earlier votes do not count */
    public VoteBook(VotingRules rules, Slot start) {
        this.rules = rules;
        this.now = start.value();
    }

    /** Moves time forward to this slot and drops votes that are too old. */
    public void reach(Slot slot) {
        if (slot.value() > now) {
            now = slot.value();
            long oldest = oldest();
            tallies.headMap(oldest, true).clear();
            cast.values().forEach(bySlot -> bySlot.headMap(oldest, true).clear());
            cast.values().removeIf(Map::isEmpty);
            open.keySet()
                    .removeIf(
                            content -> isOld(content) && content.target().slot().value() <= justifiedInBlocks);
        }
    }

    /**
     * Counts a vote.
     *
     * @param electorate the electorate of its target
     */
    public VoteResult add(Vote vote, Electorate electorate) {
        Optional<VoteResult.Reason> reason = reasonAgainst(vote, electorate);
        if (reason.isPresent()) {
            return new VoteResult.PassedOver(reason.get());
        }
        List<Vote> forThisSlot = cast.computeIfAbsent(vote.validator(), any -> new TreeMap<>())
                .computeIfAbsent(vote.target().slot().value(), any -> new ArrayList<>());
        if (forThisSlot.stream().anyMatch(known -> known.content().equals(vote.content()))) {
            return new VoteResult.AlreadyKnown();
        }
        if (forThisSlot.size() >= VOTES_FOR_ONE_SLOT) {
            return new VoteResult.PassedOver(VoteResult.Reason.ONE_TOO_MANY);
        }
        List<TwoVotes> guilt = guiltWith(vote);
        forThisSlot.add(vote);
        return new VoteResult.Taken(count(vote.content(), electorate, List.of(vote)), guilt);
    }

    /**
     * Takes a certificate from another peer or from disk, its signatures checked.
     *
     * @return it, unless its content was decided before
     */
    public Optional<Certificate> learn(Certificate certificate) {
        if (!rules.isOurs(certificate.content())) {
            return Optional.empty();
        }
        if (certificate.content().target().slot().value() <= oldest()) {
            keep(certificate);
            return Optional.of(certificate);
        }
        return count(certificate.content(), certificate.electorate(), certificate.votes());
    }

    private Optional<Certificate> count(Vote.Content content, Electorate electorate, Collection<Vote> votes) {
        Tally tally = tallies.computeIfAbsent(content.target().slot().value(), any -> new LinkedHashMap<>())
                .computeIfAbsent(content, any -> new Tally(electorate));
        votes.forEach(vote -> tally.votes.putIfAbsent(vote.validator(), vote));
        if (tally.isComplete || !tally.electorate.isSupermajority(tally.votes.keySet())) {
            return Optional.empty();
        }
        tally.isComplete = true;
        Certificate certificate = Certificate.of(content, tally.electorate, tally.votes.values());
        keep(certificate);
        return Optional.of(certificate);
    }

    private void keep(Certificate certificate) {
        if (open.size() < CERTIFICATES_MAX) {
            open.put(certificate.content(), certificate);
        }
    }

    private boolean isOld(Vote.Content content) {
        return content.target().slot().value() <= oldest();
    }

    /**
     * Sets the latest slot that blocks of the best chain justify; certificates up to it are dropped once they are old.
     */
    public void justifiedInBlocks(Slot slot) {
        justifiedInBlocks = slot.value();
    }

    /** All votes that a block may need: recent ones, and those of older certificates that no block contains yet. */
    public List<Vote> votesForBlocks() {
        List<Vote> votes = new ArrayList<>(votes());
        open.values().stream()
                .filter(certificate -> certificate.content().target().slot().value() > justifiedInBlocks)
                .forEach(certificate -> votes.addAll(certificate.votes()));
        return votes;
    }

    public boolean contains(Vote vote) {
        return cast.getOrDefault(vote.validator(), Collections.emptyNavigableMap())
                .getOrDefault(vote.target().slot().value(), List.of())
                .contains(vote);
    }

    public List<Vote> votes() {
        return votesAfter(oldest());
    }

    /** All votes for slots after this one. */
    public List<Vote> votesAfter(long slot) {
        return cast.values().stream()
                .flatMap(bySlot -> bySlot.tailMap(slot, false).values().stream())
                .flatMap(List::stream)
                .toList();
    }

    public Optional<Vote> latestOf(PublicKey validator) {
        return Optional.ofNullable(cast.getOrDefault(validator, Collections.emptyNavigableMap())
                        .lastEntry())
                .map(entry -> entry.getValue().get(0));
    }

    private Optional<VoteResult.Reason> reasonAgainst(Vote vote, Electorate electorate) {
        Slot slot = vote.target().slot();
        if (!rules.isOurs(vote.content())) {
            return Optional.of(VoteResult.Reason.NOT_OURS);
        }
        if (!rules.isCheckpoint(slot)) {
            return Optional.of(VoteResult.Reason.NO_CHECKPOINT);
        }
        if (!electorate.contains(vote.validator())) {
            return Optional.of(VoteResult.Reason.NO_VALIDATOR);
        }
        if (slot.value() <= oldest()) {
            return Optional.of(VoteResult.Reason.TOO_LATE);
        }
        return isInTime(slot) ? Optional.empty() : Optional.of(VoteResult.Reason.TOO_EARLY);
    }

    /** Whether a vote for this slot can count now. */
    public boolean isInTime(Slot slot) {
        return slot.value() > oldest() && slot.value() <= now + rules.interval();
    }

    /** How many votes are in memory. */
    int votesKept() {
        return cast.values().stream()
                .flatMap(bySlot -> bySlot.values().stream())
                .mapToInt(List::size)
                .sum();
    }

    /** The latest slot whose votes are dropped. */
    private long oldest() {
        return now - rules.windowSlots();
    }

    /** All proofs of guilt that this signed vote forms with votes in the book. */
    public List<TwoVotes> guiltWith(Vote vote) {
        List<TwoVotes> guilt = new ArrayList<>();
        for (List<Vote> others : cast.getOrDefault(vote.validator(), Collections.emptyNavigableMap())
                .values()) {
            for (Vote other : others) {
                if (TwoVotes.isGuilt(vote, other)) {
                    guilt.add(TwoVotes.of(vote, other));
                }
            }
        }
        return guilt;
    }
}

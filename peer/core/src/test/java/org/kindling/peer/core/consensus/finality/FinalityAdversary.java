package org.kindling.peer.core.consensus.finality;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.TwoVotes;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;

/**
 * Honest validators against an adversary that controls everything but their keys: it makes the blocks, chooses their
 * votes, shows each validator one of two branches as the heaviest, and delays votes. Its own validators sign whatever
 * helps.
 */
final class FinalityAdversary {
    private static final int LATE_OF_TEN = 3;
    private static final int SWAP_OF_TEN = 1;
    private static final int LEFT_OUT_OF_TEN = 2;
    private static final int REVIVALS = 3;

    private final int guiltyCount;
    private final SplittableRandom random;
    private final Electorate electorate;
    private final List<HonestValidator> honest = new ArrayList<>();
    private final Map<Hash, Hash> parents = new LinkedHashMap<>();
    private final Map<Hash, BranchFinality> states = new LinkedHashMap<>();
    private final List<Hash> tips = new ArrayList<>();
    private final Set<Vote> allVotes = new LinkedHashSet<>();
    private int blocks;

    /** An honest validator with the votes it has received and its signing guard. */
    private final class HonestValidator {
        private final int number;
        private final VotingRules rules = VoteFixture.rules(1, Voting.Stall.WAIT);
        private final VoteBook book = new VoteBook(rules, Slot.GENESIS);
        private final SigningGuard guard;
        private final List<Vote> late = new ArrayList<>();
        private final Set<Checkpoint> finals = new LinkedHashSet<>();
        private int side;

        private HonestValidator(int number) {
            this.number = number;
            this.side = number % 2;
            this.guard = new SigningGuard(VoteFixture.key(number), LastSigned.NOTHING, Slot.GENESIS, Slot.GENESIS, 1);
        }

        private void receive(Vote vote) {
            if (book.add(vote, electorate) instanceof VoteResult.Taken taken) {
                taken.complete()
                        .filter(certificate -> rules.makesFinal(certificate.content()))
                        .ifPresent(
                                certificate -> finals.add(certificate.content().source()));
            }
        }

        /** Votes for the branch that the adversary shows, from the checkpoint that its blocks justify. */
        private Optional<Vote> vote(long slot) {
            Hash shown = tips.get(side);
            Checkpoint source = states.get(shown).justified();
            finals.add(states.get(shown).finalised());
            if (source.slot().value() >= slot) {
                return Optional.empty();
            }
            Vote vote = VoteFixture.vote(number, source, new Checkpoint(Slot.of(slot), shown));
            if (guard.silence(vote.content()).isPresent()) {
                return Optional.empty();
            }
            guard.signs(vote.content());
            return Optional.of(vote);
        }
    }

    /**
     * @param count number of validators, all of equal weight
     * @param guiltyCount number of validators that the adversary controls
     */
    FinalityAdversary(int count, int guiltyCount, long seed) {
        this.guiltyCount = guiltyCount;
        this.random = new SplittableRandom(seed);
        this.electorate = VoteFixture.electorate(count);
        for (int i = guiltyCount; i < count; i++) {
            honest.add(new HonestValidator(i));
        }
        tips.add(VoteFixture.hash(0));
        tips.add(VoteFixture.hash(0));
        Map<PublicKey, Long> stakes = new LinkedHashMap<>();
        VoteFixture.keys(count).forEach(key -> stakes.put(key, 1L));
        states.put(
                VoteFixture.hash(0),
                BranchFinality.atGenesis(VoteFixture.rules(1, Voting.Stall.WAIT), VoteFixture.hash(0), stakes));
    }

    void play(int slotCount) {
        for (long slot = 1; slot <= slotCount; slot++) {
            Slot begun = Slot.of(slot);
            grow(begun);
            honest.forEach(voter -> voter.book.reach(begun));
            for (HonestValidator voter : honest) {
                voter.side = random.nextInt(10) < SWAP_OF_TEN ? 1 - voter.side : voter.side;
                voter.vote(slot).ifPresent(vote -> spread(vote, voter.side));
            }
            deliverSomeOfTheLate();
        }
    }

    /** Extends each branch or not; sometimes replaces one by a fork of the other. */
    private void grow(Slot slot) {
        for (int side = 0; side < 2; side++) {
            if (random.nextInt(10) == 0) {
                Hash fork = tips.get(1 - side);
                for (int back = random.nextInt(REVIVALS); back > 0 && parents.containsKey(fork); back--) {
                    fork = parents.get(fork);
                }
                tips.set(side, fork);
            }
            boolean isFree = slot.isAfter(states.get(tips.get(side)).slot());
            if (isFree && random.nextInt(10) > 0) {
                tips.set(side, blockOn(tips.get(side), slot));
            }
        }
    }

    /** Makes a block with most of the votes that it may contain. */
    private Hash blockOn(Hash parent, Slot slot) {
        BranchFinality state = states.get(parent);
        List<Vote> offered = allVotes.stream()
                .filter(vote -> random.nextInt(10) >= LEFT_OUT_OF_TEN)
                .toList();
        List<Vote> votes = state.choose(slot, parent, offered);
        BranchFinality.Result after = state.after(new BranchFinality.Child(slot, parent, votes, Map.of(), List.of()));
        Hash block = VoteFixture.hash(++blocks);
        parents.put(block, parent);
        states.put(block, ((BranchFinality.Result.Moved) after).after());
        return block;
    }

    /**
     * Delivers a vote, and equal ones of the adversary's validators, to all honest validators, to some of them later.
     */
    private void spread(Vote vote, int side) {
        List<Vote> equalVotes = new ArrayList<>(List.of(vote));
        for (int guilty = 0; guilty < guiltyCount; guilty++) {
            equalVotes.add(VoteFixture.vote(guilty, vote.source(), vote.target()));
        }
        allVotes.addAll(equalVotes);
        for (HonestValidator receiver : honest) {
            boolean isSameSide = receiver.side == side;
            for (Vote one : equalVotes) {
                if (isSameSide && random.nextInt(10) >= LATE_OF_TEN
                        || one.validator().equals(VoteFixture.key(receiver.number))) {
                    receiver.receive(one);
                } else {
                    receiver.late.add(one);
                }
            }
        }
    }

    private void deliverSomeOfTheLate() {
        for (HonestValidator receiver : honest) {
            for (int i = receiver.late.size() - 1; i >= 0; i--) {
                if (random.nextInt(10) < LATE_OF_TEN) {
                    receiver.receive(receiver.late.remove(i));
                }
            }
        }
    }

    private boolean isAncestor(Hash below, Hash above) {
        Hash at = above;
        while (at != null && !at.equals(below)) {
            at = parents.get(at);
        }
        return at != null;
    }

    /** All checkpoints that are final for any honest validator. */
    Set<Checkpoint> finals() {
        Set<Checkpoint> all = new LinkedHashSet<>();
        honest.forEach(voter -> all.addAll(voter.finals));
        return all;
    }

    /** Whether two final checkpoints are on different branches. */
    boolean isContradicted() {
        List<Checkpoint> all = List.copyOf(finals());
        for (Checkpoint one : all) {
            for (Checkpoint other : all) {
                if (!isAncestor(one.block(), other.block()) && !isAncestor(other.block(), one.block())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The validators that have signed two contradicting votes. */
    Set<PublicKey> guilty() {
        Map<PublicKey, List<Vote>> byValidator = new LinkedHashMap<>();
        allVotes.forEach(vote -> byValidator
                .computeIfAbsent(vote.validator(), any -> new ArrayList<>())
                .add(vote));
        Set<PublicKey> guilty = new LinkedHashSet<>();
        byValidator.forEach((validator, votes) -> {
            for (Vote one : votes) {
                if (votes.stream().anyMatch(other -> TwoVotes.isGuilt(one, other))) {
                    guilty.add(validator);
                }
            }
        });
        return guilty;
    }
}

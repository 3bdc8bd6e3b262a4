package org.kindling.peer.core.voting;

import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.consensus.finality.VoteBook;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Validators;

/** Participation of validators in the voting at the head, as far as their votes are known here. */
public final class VoteParticipation {
    /**
     * A validator is active if it has voted for one of the latest checkpoints. Rationale: the vote for the newest one
     * may not be due yet, and a vote can get lost.
     */
    private static final long LATEST_CHECKPOINTS = 4;

    private final Chain chain;
    private final VoteBook book;
    private final int checkpointSlots;
    private final BooleanSupplier isResting;
    private final Predicate<PublicKey> showsLife;

    /**
     * @param checkpointSlots slots between two checkpoints
     * @param showsLife whether a validator casts the few votes that are due in a long stall
     */
    public VoteParticipation(
            Chain chain,
            VoteBook book,
            int checkpointSlots,
            BooleanSupplier isResting,
            Predicate<PublicKey> showsLife) {
        this.showsLife = showsLife;
        this.isResting = isResting;
        this.chain = chain;
        this.book = book;
        this.checkpointSlots = checkpointSlots;
    }

    /** Share of voting weight whose latest vote is for this block or one above it. */
    public double backing(Hash block) {
        Validators voters = chain.votesInBlocks().voters().now();
        long weight = voters.keys().stream()
                .filter(validator -> supports(validator, block))
                .mapToLong(voters::weightOf)
                .sum();
        return share(weight, voters);
    }

    private boolean supports(PublicKey validator, Hash block) {
        return book.latestOf(validator)
                .filter(vote ->
                        chain.checkpoints().isAncestor(block, vote.target().block()))
                .isPresent();
    }

    /** @param now current slot */
    public PeerView.Turnout turnout(Slot now, int most) {
        Electorate electorate = chain.votesInBlocks().voters();
        Validators voters = electorate.now();
        Validators stakes = chain.votesInBlocks().proposers();
        List<PeerView.Validator> heaviest = stakes.keys().stream()
                .sorted(Comparator.comparingLong((PublicKey key) -> stakes.weightOf(key))
                        .reversed())
                .limit(most)
                .map(validator -> new PeerView.Validator(
                        validator,
                        Amount.of(stakes.weightOf(validator)),
                        share(stakes.weightOf(validator), stakes),
                        share(voters.weightOf(validator), voters),
                        hasVotedLately(validator, now)))
                .toList();
        double votedLately = Math.min(votedLately(voters, now), votedLately(electorate.before(), now));
        return new PeerView.Turnout(stakes.keys().size(), votedLately, heaviest);
    }

    private double votedLately(Validators voters, Slot now) {
        long weight = voters.keys().stream()
                .filter(validator -> hasVotedLately(validator, now))
                .mapToLong(voters::weightOf)
                .sum();
        return share(weight, voters);
    }

    /** During a rest, the checkpoints before it are the latest; their votes may be known from blocks alone. */
    public boolean hasVotedLately(PublicKey validator, Slot now) {
        BranchFinality head = chain.votesInBlocks();
        long since = (isResting.getAsBoolean() ? head.slot() : now).value() - LATEST_CHECKPOINTS * checkpointSlots;
        return isResting.getAsBoolean() && head.hasVotedAfter(validator, since)
                || showsLife.test(validator)
                || book.latestOf(validator)
                        .filter(vote -> vote.target().slot().value() > since)
                        .isPresent();
    }

    private static double share(long weight, Validators all) {
        return all.total() == 0 ? 0 : (double) weight / all.total();
    }
}

package org.kindling.peer.core;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.core.chain.ChainChange;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.validation.CheckVotes;
import org.kindling.peer.core.validation.CheckVotes.VotesChecked;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Vote;

/**
 * Processes received votes: filters known ones, has signatures checked, counts votes for known blocks, and relays new
 * ones.
 *
 * <p>Resulting changes of the chain are returned for {@link BlockHandler} to handle.
 */
final class VoteHandler {
    private static final int IN_CHECK_MAX = 4_096;

    private final PeerComponents components;
    private final OwnVotes ownVotes;
    private final CertificateHandler certificates;
    private final Set<Vote> inCheck = new LinkedHashSet<>();
    private final EarlyVotes early = new EarlyVotes();

    VoteHandler(PeerComponents components, OwnVotes ownVotes, CertificateHandler certificates) {
        this.components = components;
        this.ownVotes = ownVotes;
        this.certificates = certificates;
    }

    void heard(LinkId from, List<Vote> votes) {
        components.gossip.noteVotes(from, votes);
        List<Vote> unchecked = votes.stream().filter(this::isWorthChecking).toList();
        if (!unchecked.isEmpty() && inCheck.size() + unchecked.size() <= IN_CHECK_MAX) {
            inCheck.addAll(unchecked);
            Token token = components.out.compute(new CheckVotes(unchecked));
            components.pendingOperations.expect(token, new PendingOperation.CheckVotes(from, unchecked));
        }
    }

    /**
     * Whether a signature check is justified: only for current and upcoming validators.
     *
     * <p>Old votes of the local key are checked, too. Rationale: after the loss of a disk they are the only record of
     * what it has signed.
     */
    private boolean isWorthChecking(Vote vote) {
        BranchFinality headVotes = components.chain.votesInBlocks();
        if (ownVotes.isNews(vote) && !inCheck.contains(vote)) {
            return true;
        }
        return components.finality.book().isInTime(vote.target().slot())
                && !inCheck.contains(vote)
                && !components.finality.book().contains(vote)
                && !early.contains(vote)
                && (headVotes.voters().contains(vote.validator()) || headVotes.mayPropose(vote.validator()));
    }

    /** @return the fault of the link, if a signature is invalid */
    Optional<Fault> checked(PendingOperation.CheckVotes operation, VotesChecked outcome, List<ChainChange> changes) {
        operation.votes().forEach(inCheck::remove);
        List<Vote> newVotes = new ArrayList<>();
        for (Vote vote : outcome.trulySigned()) {
            ownVotes.heard(vote);
            if (count(vote, changes)) {
                newVotes.add(vote);
            }
        }
        if (!newVotes.isEmpty()) {
            components.gossip.relay(operation.from(), newVotes);
        }
        boolean isForged = outcome.trulySigned().size() < operation.votes().size();
        return isForged ? Optional.of(Fault.VOTE_FORGED) : Optional.empty();
    }

    /** Counts and publishes an own vote whose record is on disk. */
    List<ChainChange> cast(Vote own) {
        List<ChainChange> changes = new ArrayList<>();
        count(own, changes);
        components.gossip.publish(own, components.out);
        return changes;
    }

    /** The votes of a block that are not in the book; the signatures of all others have been checked. */
    List<Vote> uncounted(Block block) {
        List<Vote> uncounted = new ArrayList<>();
        for (Vote vote : block.votes().cast()) {
            if (!components.finality.book().contains(vote)) {
                uncounted.add(vote);
            }
        }
        return uncounted;
    }

    /** Counts the votes in an applied block, and votes received before it. */
    List<ChainChange> applied(Block block) {
        List<ChainChange> changes = new ArrayList<>();
        block.votes().cast().forEach(ownVotes::heard);
        uncounted(block).forEach(vote -> count(vote, changes));
        early.remove(block.id()).forEach(vote -> count(vote, changes));
        changes.addAll(components.finality.applied(block.id(), components.out));
        changes.addAll(certificates.evaluate());
        return changes;
    }

    /** @return whether the vote is worth relaying */
    private boolean count(Vote vote, List<ChainChange> changes) {
        if (components.finality.addVote(vote, components.out, changes)) {
            checkEarlyForGuilt(vote);
            return true;
        }
        boolean isFirstProof = components.finality.checkForGuilt(vote, components.out);
        boolean isBlockUnknown = !components.chain.hasBlock(vote.target().block());
        return isBlockUnknown && early.add(vote) || isFirstProof;
    }

    /** Rationale: the block of an early vote may never arrive, but the vote can prove guilt nevertheless. */
    private void checkEarlyForGuilt(Vote counted) {
        early.contradicting(counted).forEach(vote -> components.finality.checkForGuilt(vote, components.out));
    }
}

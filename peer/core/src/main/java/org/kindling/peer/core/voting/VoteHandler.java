package org.kindling.peer.core.voting;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.ChainChange;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.gossip.Gossip;
import org.kindling.peer.core.operation.PendingOperation;
import org.kindling.peer.core.operation.PendingOperations;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.peer.core.validation.CheckVotes;
import org.kindling.peer.core.validation.CheckVotes.VotesChecked;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Vote;

/**
 * Processes received votes: filters known ones, has signatures checked, counts votes for known blocks, and relays new
 * ones.
 *
 * <p>Resulting changes of the chain are returned for the caller to handle.
 */
public final class VoteHandler {
    private static final int IN_CHECK_MAX = 4_096;

    private final Chain chain;
    private final Finality finality;
    private final Sessions sessions;
    private final Gossip gossip;
    private final OwnVotes ownVotes;
    private final CertificateHandler certificates;
    private final PendingOperations operations;
    private final Outbox out;
    private final Set<Vote> inCheck = new LinkedHashSet<>();
    private final EarlyVotes early = new EarlyVotes();

    public VoteHandler(
            Chain chain,
            Finality finality,
            Sessions sessions,
            Gossip gossip,
            OwnVotes ownVotes,
            CertificateHandler certificates,
            PendingOperations operations,
            Outbox out) {
        this.chain = chain;
        this.finality = finality;
        this.sessions = sessions;
        this.gossip = gossip;
        this.ownVotes = ownVotes;
        this.certificates = certificates;
        this.operations = operations;
        this.out = out;
    }

    public void received(LinkId from, List<Vote> votes) {
        gossip.noteVotes(from, votes);
        List<Vote> unchecked = votes.stream().filter(this::isWorthChecking).toList();
        gossip.shortForms().noteDuplicates(from, votes.size() - unchecked.size());
        if (!unchecked.isEmpty() && inCheck.size() + unchecked.size() <= IN_CHECK_MAX) {
            inCheck.addAll(unchecked);
            Token token = out.compute(new CheckVotes(unchecked));
            operations.expect(token, new PendingOperation.CheckVotes(from, unchecked));
        }
    }

    /**
     * Whether a signature check is justified: only for current and upcoming validators.
     *
     * <p>Old votes of the local key are checked, too. Rationale: after the loss of a disk they are the only record of
     * what it has signed.
     */
    private boolean isWorthChecking(Vote vote) {
        BranchFinality headVotes = chain.votesInBlocks();
        if (ownVotes.isNews(vote) && !inCheck.contains(vote)) {
            return true;
        }
        return (finality.book().isInTime(vote.target().slot())
                        || finality.future().isNews(vote))
                && !inCheck.contains(vote)
                && !finality.book().contains(vote)
                && !early.contains(vote)
                && (headVotes.voters().contains(vote.validator()) || headVotes.mayPropose(vote.validator()));
    }

    /** @return the fault of the link, if a signature is invalid */
    public Optional<Fault> checked(
            PendingOperation.CheckVotes operation, VotesChecked outcome, List<ChainChange> changes) {
        operation.votes().forEach(inCheck::remove);
        List<Vote> newVotes = new ArrayList<>();
        for (Vote vote : outcome.trulySigned()) {
            if (take(vote, changes)) {
                newVotes.add(vote);
            }
        }
        if (!newVotes.isEmpty()) {
            gossip.relay(operation.from(), newVotes);
            newVotes.stream().filter(finality.future()::isTooEarly).forEach(this::keepFromEarlierReleases);
        }
        boolean isForged = outcome.trulySigned().size() < operation.votes().size();
        return isForged ? Optional.of(Fault.VOTE_FORGED) : Optional.empty();
    }

    /**
     * A vote for the future proves no guilt here. Rationale: it may reach a restored validator after that has voted
     * again, which would then convict itself.
     *
     * @return whether the vote is worth relaying
     */
    private boolean take(Vote vote, List<ChainChange> changes) {
        boolean isTooEarly = finality.future().isTooEarly(vote);
        if (isTooEarly && !ownVotes.isNews(vote)) {
            return finality.future().add(vote);
        }
        ownVotes.received(vote);
        return !isTooEarly && count(vote, changes);
    }

    private void keepFromEarlierReleases(Vote future) {
        gossip.relayOnlyTo(
                sessions.established().stream()
                        .filter(FutureVotes::areSafeFor)
                        .map(Session::link)
                        .toList(),
                future);
    }

    /** Counts and publishes an own vote whose record is on disk. */
    public List<ChainChange> cast(Vote own) {
        List<ChainChange> changes = new ArrayList<>();
        count(own, changes);
        gossip.publish(own, out);
        return changes;
    }

    /** The votes of a block that are not in the book; the signatures of all others have been checked. */
    public List<Vote> uncounted(Block block) {
        List<Vote> uncounted = new ArrayList<>();
        for (Vote vote : block.votes().cast()) {
            if (!finality.book().contains(vote)) {
                uncounted.add(vote);
            }
        }
        return uncounted;
    }

    /** Counts the votes in an applied block, and votes received before it. */
    public List<ChainChange> applied(Block block) {
        List<ChainChange> changes = new ArrayList<>();
        boolean hadConflict = finality.conflict().isPresent();
        block.votes().cast().forEach(ownVotes::received);
        uncounted(block).forEach(vote -> count(vote, changes));
        early.remove(block.id()).forEach(vote -> count(vote, changes));
        changes.addAll(finality.applied(block.id(), out));
        if (!hadConflict && finality.conflict().isPresent()) {
            // A member that this side has removed gets no certificate before the conflict is known.
            certificates.announce();
        }
        changes.addAll(certificates.evaluate());
        return changes;
    }

    /** @return whether the vote is worth relaying */
    private boolean count(Vote vote, List<ChainChange> changes) {
        if (finality.addVote(vote, out, changes)) {
            checkEarlyForGuilt(vote);
            return true;
        }
        boolean isFirstProof = finality.checkForGuilt(vote, out);
        boolean isBlockUnknown = !chain.hasBlock(vote.target().block());
        return isBlockUnknown && early.add(vote) || isFirstProof;
    }

    /** Rationale: the block of an early vote may never arrive, but the vote can prove guilt nevertheless. */
    private void checkEarlyForGuilt(Vote counted) {
        early.contradicting(counted).forEach(vote -> finality.checkForGuilt(vote, out));
    }
}

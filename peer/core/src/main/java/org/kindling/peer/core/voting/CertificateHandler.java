package org.kindling.peer.core.voting;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.ChainChange;
import org.kindling.peer.core.chain.state.ActiveRules;
import org.kindling.peer.core.consensus.finality.VotingRules;
import org.kindling.peer.core.operation.PendingOperation;
import org.kindling.peer.core.operation.PendingOperations;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.peer.core.sync.Sync;
import org.kindling.peer.core.validation.CheckVotes;
import org.kindling.peer.core.validation.CheckVotes.VotesChecked;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Validators;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.message.Message;

/**
 * Checks certificates received from other peers: one that fits the local final checkpoint is adopted, one that
 * contradicts it is reported as a conflict.
 *
 * <p>By itself a certificate counts only if a third of the current stake has signed it. Rationale: it costs nothing to
 * create another network and finalise blocks in it, and a validator without stake loses nothing by signing. Stake
 * counts instead of voting weight. Rationale: two partitions that stayed apart until their weights leaked have each
 * reduced the weight of the other.
 *
 * <p>Any other counts once the block of its target is applied and names its electorate, as after an exclusion on
 * another branch. The latest certificate of each link waits for that, while {@link BranchSearch} fetches the blocks.
 */
public final class CertificateHandler {
    private static final int WAITING_MAX = 16;

    private final Chain chain;
    private final Finality finality;
    private final Sessions sessions;
    private final PendingOperations operations;
    private final Outbox out;
    private final VotingRules rules;
    private final BranchSearch search;

    /** False where anyone may have been a validator, and none can be excluded: sold keys could invent a conflict. */
    private final boolean trustsFormerValidators;

    /** With a leak, any appointed validator can make its own branch final, so its word is as good as its blocks. */
    private final boolean mayOneDecide;

    /** The latest certificate of each link that says something new; its signatures may be unchecked. */
    private final Map<LinkId, Certificate> claims = new LinkedHashMap<>();

    private final Set<LinkId> inCheck = new LinkedHashSet<>();
    /** Valid signatures, not evaluated yet. */
    private final Set<Certificate> waiting = BoundedMap.set(WAITING_MAX);

    public CertificateHandler(
            NetworkSpec spec,
            Chain chain,
            Finality finality,
            Sessions sessions,
            Sync sync,
            PendingOperations operations,
            Outbox out) {
        this.chain = chain;
        this.finality = finality;
        this.sessions = sessions;
        this.operations = operations;
        this.out = out;
        this.rules = VotingRules.of(spec);
        this.mayOneDecide = spec.membership().isOn() && spec.voting().stall() == Voting.Stall.LEAK;
        this.search = new BranchSearch(chain, sync, out);
        this.trustsFormerValidators = spec.membership().isOn() || spec.voting().stall() == Voting.Stall.OPERATOR;
    }

    public void received(LinkId from, Certificate certificate) {
        if (rules.makesFinal(certificate.content()) && isNew(certificate)) {
            claims.put(from, certificate);
            check(from, certificate);
        }
    }

    private void check(LinkId from, Certificate certificate) {
        boolean isWorthChecking =
                waiting.stream().noneMatch(other -> other.content().equals(certificate.content()))
                        && (isOfKnownValidators(certificate) || isOfAppliedBlock(certificate));
        if (isWorthChecking && inCheck.add(from)) {
            Token token = out.compute(new CheckVotes(certificate.votes()));
            operations.expect(token, new PendingOperation.CheckCertificate(from, certificate));
        }
    }

    private boolean isNew(Certificate certificate) {
        Checkpoint theirs = certificate.content().source();
        if (finality.isContradictedBy(theirs)) {
            return !finality.isConflictLocated();
        }
        return theirs.slot().isAfter(finality.lastFinal().slot())
                || theirs.equals(finality.lastFinal())
                        && finality.certificate()
                                .filter(own -> own.content().source().equals(theirs))
                                .isEmpty();
    }

    private boolean isOfAppliedBlock(Certificate certificate) {
        Hash target = certificate.content().target().block();
        return chain.hasBlock(target)
                && chain.checkpoints().areOfOneBranch(certificate.content())
                && chain.header(target)
                        .filter(header -> header.ballot()
                                .electorate()
                                .equals(certificate.electorate().root()))
                        .isPresent();
    }

    /** Follows up the certificates that could not be judged when they arrived. */
    public void wake(long nowMillis) {
        search.wake(this::unexplained, nowMillis);
    }

    public long nextDeadlineMillis() {
        return search.nextDeadlineMillis();
    }

    private List<LinkId> unexplained() {
        claims.entrySet().removeIf(claim -> sessions.find(claim.getKey()).isEmpty() || !isNew(claim.getValue()));
        List<LinkId> unexplained = new ArrayList<>();
        Map<LinkId, Certificate> open = new LinkedHashMap<>(claims);
        open.forEach((link, certificate) -> {
            if (chain.hasBlock(certificate.content().target().block())
                    && chain.lacking().isEmpty()) {
                claims.remove(link);
                check(link, certificate);
            } else if (trustsFormerValidators || isOfKnownValidators(certificate)) {
                unexplained.add(link);
            }
        });
        return unexplained;
    }

    private boolean isOfKnownValidators(Certificate certificate) {
        Validators stakes = chain.votesInBlocks().proposers();
        long signed = stakes.weightOf(certificate.signers());
        return stakes.isThird(signed) || mayOneDecide && signed > 0;
    }

    /**
     * Whether the signers have a supermajority here too, so that their block will outweigh any amount of work.
     * Rationale: a peer that is still syncing knows only an old validator set, whose keys may have been sold or leaked
     * since.
     */
    private boolean isDecisive(Certificate certificate) {
        Validators stakes = chain.votesInBlocks().proposers();
        return stakes.isSupermajority(stakes.weightOf(certificate.signers())) && !chain.isBehindBestHeader();
    }

    /**
     * Sends both contradicting certificates to all links. Rationale: a conflict concerns every peer, and links that
     * survived a partition exchange no new Hello.
     */
    private void broadcast(Certificate theirs) {
        for (Session session : sessions.established()) {
            finality.sendCertificate(session.link(), out);
            out.send(session.link(), new Message.Final(theirs));
        }
    }

    /** @return the fault of the link, if a signature is invalid */
    public Optional<Fault> checked(PendingOperation.CheckCertificate operation, VotesChecked outcome) {
        inCheck.remove(operation.from());
        Certificate certificate = operation.certificate();
        outcome.trulySigned().forEach(vote -> finality.checkForGuilt(vote, out));
        if (outcome.trulySigned().size() < certificate.votes().size()) {
            return Optional.of(Fault.CERTIFICATE_FORGED);
        }
        waiting.add(certificate);
        return Optional.empty();
    }

    /**
     * Sends the latest certificate to all links. Rationale: while finality is stalled, some peers may follow a branch
     * on which this validator cannot vote.
     */
    public void announce() {
        sessions.established().forEach(session -> finality.sendCertificate(session.link(), out));
    }

    /**
     * Reports a conflict with a branch whose headers are not accepted, because they lie in the future. Their hashes
     * still lead from a certified block down to the local chain.
     */
    public void trace(List<BlockHeader> headers) {
        for (Certificate certificate : waiting) {
            Checkpoint theirs = certificate.content().source();
            Hash below = theirs.block();
            for (int i = headers.size() - 1; i >= 0; i--) {
                if (headers.get(i).id().equals(below) && !chain.hasHeader(below)) {
                    below = headers.get(i).parent();
                }
            }
            boolean hasParted = !below.equals(theirs.block())
                    && chain.history().isEmpty()
                    && chain.hasHeader(below)
                    && !chain.isSameBranch(finality.lastFinal().block(), below);
            if (hasParted) {
                finality.reportConflict(theirs, below, out);
            }
        }
    }

    /** Evaluates all waiting certificates; called when one arrives and when the chain has grown. */
    public List<ChainChange> evaluate() {
        List<ChainChange> changes = new ArrayList<>();
        for (Certificate certificate : List.copyOf(waiting)) {
            Checkpoint theirs = certificate.content().source();
            if (finality.isContradictedBy(theirs)) {
                if (finality.reportConflict(theirs, out)) {
                    broadcast(certificate);
                }
                waiting.remove(certificate);
            } else if (chain.hasBlock(certificate.content().target().block())) {
                Optional<Certificate> before = finality.certificate();
                changes.addAll(finality.addCertificate(certificate, out));
                if (!finality.certificate().equals(before)
                        && ActiveRules.of(chain.state()).rules().rests()) {
                    // No further votes may come from which the other links could form one.
                    announce();
                }
                waiting.remove(certificate);
            } else if (!theirs.slot().isAfter(finality.lastFinal().slot())) {
                waiting.remove(certificate);
            } else if (isDecisive(certificate)) {
                chain.seek(certificate.content().target().block());
            }
        }
        return changes;
    }
}

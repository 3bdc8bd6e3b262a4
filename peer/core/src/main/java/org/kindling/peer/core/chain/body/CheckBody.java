package org.kindling.peer.core.chain.body;

import java.util.Arrays;
import java.util.List;
import org.kindling.peer.boundary.Computation;
import org.kindling.peer.boundary.ComputationResult;
import org.kindling.peer.core.validation.VerifiedTransaction;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Transaction;

/**
 * Checks everything in a body that does not depend on the state: transaction and vote roots, limits, repeated
 * transactions and signatures.
 *
 * <p>A body with a wrong root or a wrong transaction signature is refused without its header, which may have a valid
 * body (CVE-2012-2459). Rationale: transaction ids do not cover signatures, so any peer on the way can replace a
 * signature under a valid header.
 *
 * @param unverified the parts whose signatures are checked; evidence of guilt always is
 */
public record CheckBody(Block block, Unverified unverified) implements Computation {
    /** Two bodies of one header may differ, at least in their signatures. */
    private record Key(Block block) {}

    @Override
    public ComputationResult run(SignatureRule rule) {
        List<Transaction> transactions = block.transactions();
        if (!block.hasTransactionRoot()) {
            return failed(Fault.BLOCK_TRANSACTION_ROOT, false);
        }
        boolean matchesBallot = block.header().ballot().equals(BlockHeader.Ballot.NONE)
                ? block.votes().isEmpty()
                : block.votes().root().equals(block.header().ballot().votes());
        if (!matchesBallot) {
            return failed(Fault.BLOCK_VOTES, false);
        }
        if (transactions.size() != block.header().transactionCount()) {
            return failed(Fault.BLOCK_TRANSACTION_ROOT, true);
        }
        if (block.sizeBytes() > Block.BYTES_MAX) {
            return failed(Fault.BLOCK_TOO_LARGE, true);
        }
        if (hasDuplicates()) {
            return failed(Fault.BLOCK_TRANSACTION, true);
        }
        for (Transaction transaction : unverified.transactions()) {
            if (!VerifiedTransaction.isTrulySigned(transaction, rule)) {
                return failed(Fault.TRANSACTION_FORGED, false);
            }
        }
        return areVotesSigned(rule) ? new BlockOutcome.BodyPassed(block) : failed(Fault.BLOCK_VOTE_FORGED, true);
    }

    @Override
    public Object memoKey() {
        return new Key(block);
    }

    @Override
    public boolean isOfChain() {
        return true;
    }

    private BlockOutcome failed(Fault fault, boolean isPermanent) {
        return new BlockOutcome.BodyFailed(block.id(), fault, isPermanent);
    }

    private boolean areVotesSigned(SignatureRule rule) {
        return unverified.votes().stream().allMatch(vote -> vote.isTrulySigned(rule))
                && block.votes().guilt().stream()
                        .allMatch(proof -> proof.first().isTrulySigned(rule)
                                && proof.second().isTrulySigned(rule));
    }

    private boolean hasDuplicates() {
        long[] shortIds = block.shortIds();
        Arrays.sort(shortIds);
        for (int i = 1; i < shortIds.length; i++) {
            if (shortIds[i] == shortIds[i - 1]) {
                return block.transactions().stream()
                                .map(Transaction::id)
                                .distinct()
                                .count()
                        < shortIds.length;
            }
        }
        return false;
    }
}

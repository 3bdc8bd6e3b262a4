package org.kindling.peer.core.validation;

import java.util.List;
import org.kindling.peer.boundary.Computation;
import org.kindling.peer.boundary.ComputationResult;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Vote;

/** Checks the signatures of votes; yields {@link VotesChecked}. */
public record CheckVotes(List<Vote> votes) implements Computation {
    public CheckVotes {
        votes = List.copyOf(votes);
    }

    @Override
    public ComputationResult run(SignatureRule rule) {
        return new VotesChecked(
                votes.stream().filter(vote -> vote.isTrulySigned(rule)).toList());
    }

    @Override
    public Object memoKey() {
        return this;
    }

    @Override
    public boolean isOfChain() {
        return true;
    }

    /** The correctly signed votes of a batch, in their order. */
    public record VotesChecked(List<Vote> trulySigned) implements ComputationResult {
        public VotesChecked {
            trulySigned = List.copyOf(trulySigned);
        }

        @Override
        public boolean isOfChain() {
            return true;
        }
    }
}

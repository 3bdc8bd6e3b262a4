package org.kindling.peer.core.validation;

import java.util.Optional;
import org.kindling.peer.boundary.Computation;
import org.kindling.peer.boundary.ComputationResult;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.crypto.SignatureRule;

/** Checks whether a tracker reply matches this announce; yields {@link AnswerChecked}. */
public record CheckAnswer(Announce announce, AnnounceReply reply) implements Computation {
    @Override
    public ComputationResult run(SignatureRule rule) {
        return new AnswerChecked(reply.flaw(announce, rule));
    }

    /** Each reply is unique, so results are never shared. */
    @Override
    public Object memoKey() {
        return new Object();
    }

    /** @param flaw description of the defect; empty if the reply is valid */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public record AnswerChecked(Optional<String> flaw) implements ComputationResult {}
}

package org.kindling.peer.core.validation;

import org.kindling.peer.boundary.Computation;
import org.kindling.peer.boundary.ComputationResult;
import org.kindling.protocol.announce.TrackerHead;
import org.kindling.protocol.crypto.SignatureRule;

/** Checks the tracker signature of a receipt shown by a link; yields {@link ReceiptChecked}. */
public record CheckReceipt(TrackerHead head) implements Computation {
    @Override
    public ComputationResult run(SignatureRule rule) {
        return new ReceiptChecked(head.isTrulySigned(rule));
    }

    @Override
    public Object memoKey() {
        return this;
    }

    /** @param isTrue whether the named tracker signed the receipt */
    public record ReceiptChecked(boolean isTrue) implements ComputationResult {}
}

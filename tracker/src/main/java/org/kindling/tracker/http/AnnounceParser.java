package org.kindling.tracker.http;

import java.util.function.Function;
import java.util.function.Supplier;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.AnnounceJson;
import org.kindling.protocol.announce.AnnounceRefusal;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.tracker.directory.lease.VerifiedAnnounce;

/** Parses the body of an announce and verifies its signature. Stateless and thread-safe. */
final class AnnounceParser {
    private final Supplier<SignatureRule> rule;

    /** @param rule called at the first announce. Rationale: loading its native code takes a moment */
    AnnounceParser(Supplier<SignatureRule> rule) {
        this.rule = rule;
    }

    Admission parse(byte[] body) {
        Announce announce;
        try {
            announce = AnnounceJson.announce(body);
        } catch (MalformedException malformed) {
            return new Admission.Rejected(HttpError.malformed(String.valueOf(malformed.getMessage())));
        }
        return VerifiedAnnounce.verify(announce, rule.get())
                .<Admission>map(Admission.Admitted::new)
                .orElseGet(() -> new Admission.Rejected(HttpError.RECORD_FORGED.refusal()));
    }

    /** A verified announce, or the reason for its refusal. */
    sealed interface Admission {
        /** Calls the function for the case. */
        default <R> R fold(Function<Admitted, R> admitted, Function<Rejected, R> rejected) {
            return this instanceof Admitted answer ? admitted.apply(answer) : rejected.apply((Rejected) this);
        }

        record Admitted(VerifiedAnnounce announce) implements Admission {}

        record Rejected(AnnounceRefusal refusal) implements Admission {}
    }
}

package org.kindling.protocol.ledger;

import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.SignatureRule;

/**
 * A client without blocks that verifies finality from certificates: it starts from trusted validators and learns later
 * ones from what these sign. Immutable.
 *
 * <p>A certificate is accepted if its signers hold more than two thirds of the trusted weight and more than two thirds
 * of the electorate named in the target block's header. Rationale: so much trusted weight includes honest validators,
 * which do not vote for a block that names a wrong electorate.
 *
 * <p>Validators may change many times between two certificates, as long as enough trusted ones remain; otherwise an
 * intermediate certificate is needed. If the weight of absent validators has leaked to others, no certificate is
 * accepted and the trusted validators must be set anew from outside.
 *
 * @param trusted the trusted validators and their weights
 * @param last the latest slot known to be final
 */
public record LightClient(NetworkSpec spec, Validators trusted, Slot last) {
    /** The result of checking a certificate. */
    public sealed interface Result {
        /**
         * The checkpoint is final.
         *
         * @param next the client to use from now on
         */
        record Proven(Checkpoint checkpoint, LightClient next) implements Result {
            @Override
            public <R> R fold(BiFunction<Checkpoint, LightClient, R> proven, Function<Fault, R> refused) {
                return proven.apply(checkpoint, next);
            }
        }

        /** The certificate proves nothing to this client. */
        record Refused(Fault fault) implements Result {
            @Override
            public <R> R fold(BiFunction<Checkpoint, LightClient, R> proven, Function<Fault, R> refused) {
                return refused.apply(fault);
            }
        }

        /** Applies the function for this result. */
        <R> R fold(BiFunction<Checkpoint, LightClient, R> proven, Function<Fault, R> refused);
    }

    /** A client that trusts the genesis validators of a network. */
    public static LightClient of(NetworkSpec spec) {
        return new LightClient(spec, spec.voting().validators(), Slot.GENESIS);
    }

    /**
     * Checks a certificate.
     *
     * @param header the header of the block that the votes are for
     */
    public Result shown(BlockHeader header, Certificate certificate, SignatureRule rule) {
        Optional<Fault> fault = fault(header, certificate);
        if (fault.isPresent()) {
            return new Result.Refused(fault.get());
        }
        if (!certificate.isTrulySigned(rule)) {
            return new Result.Refused(Fault.CERTIFICATE_FORGED);
        }
        Checkpoint proven = certificate.content().source();
        return new Result.Proven(
                proven, new LightClient(spec, certificate.electorate().now(), proven.slot()));
    }

    private Optional<Fault> fault(BlockHeader header, Certificate certificate) {
        Vote.Content content = certificate.content();
        if (!content.network().equals(spec.id()) || content.rulesId() != spec.rulesId()) {
            return Optional.of(Fault.CERTIFICATE_OF_ANOTHER_NETWORK);
        }
        Slot next = content.source().slot().plus(spec.voting().checkpointSlots());
        if (!content.target().slot().equals(next)) {
            return Optional.of(Fault.CERTIFICATE_NOT_FINAL);
        }
        if (!content.source().slot().isAfter(last)) {
            return Optional.of(Fault.CERTIFICATE_TOO_OLD);
        }
        boolean isNamedInHeader = header.id().equals(content.target().block())
                && header.ballot().electorate().equals(certificate.electorate().root());
        if (!isNamedInHeader) {
            return Optional.of(Fault.CERTIFICATE_ELECTORATE);
        }
        boolean isTrusted = trusted.isSupermajority(trusted.weightOf(certificate.signers()));
        return isTrusted ? Optional.empty() : Optional.of(Fault.CERTIFICATE_UNTRUSTED);
    }
}

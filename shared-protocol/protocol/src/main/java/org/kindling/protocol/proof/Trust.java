package org.kindling.protocol.proof;

import static org.kindling.protocol.proof.ProofRefused.require;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Validators;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.proof.ProofRefused.Reason;

/**
 * The validators that a client without blocks trusts, and the rules by which it moves to later ones. Immutable.
 *
 * <p>These rules are also consensus, through {@link Evidence}: a change needs a new version of that and of the ledger.
 *
 * @param electorate the root of the trusted electorate; zero after a recovery
 * @param validators its current set; empty while only the root is known, as from a link
 * @param slot a final slot in which they were validators
 * @param roles as of that slot or earlier ones
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record Trust(Charter charter, Hash electorate, Optional<Validators> validators, Slot slot, KnownRoles roles) {
    /** How long validators are taken not to sign a second history after they were last seen in office. */
    public static final Duration PERIOD = Duration.ofDays(400);

    /**
     * What a proof has shown.
     *
     * @param next the trust for later proofs
     */
    public record Proven(Trust next, BlockHeader header, Map<Address, Account> accounts, List<Inclusion> transactions) {
        /** The entry of the state with the idle time, which {@link #isCurrent} needs among the accounts. */
        public static final Address IDLE = EntryKind.IDLE.at();

        private static final long CLOCK_ERROR_MILLIS = 120_000;
        private static final int LAG_CHECKPOINTS = 16;

        /** Whether a working network may have nothing newer; one that rests makes no blocks for its idle time. */
        public boolean isCurrent(long nowMillis) {
            Voting voting = next.charter().rules().voting();
            long lagMillis = voting.slotMillis() * voting.checkpointSlots() * LAG_CHECKPOINTS;
            return nowMillis - next.sinceMillis()
                    <= accounts.getOrDefault(IDLE, Account.EMPTY).nonce() + lagMillis + CLOCK_ERROR_MILLIS;
        }

        /** False without validators: the accounts and transactions belong to the header, which may be of any chain. */
        public boolean isFinal() {
            return next.charter().rules().voting().isOn();
        }
    }

    /** A trust that has seen no role. */
    public Trust(Charter charter, Hash electorate, Optional<Validators> validators, Slot slot) {
        this(charter, electorate, validators, slot, KnownRoles.NONE);
    }

    /** Also knows these roles, which were proven as of its slot or earlier. */
    public Trust knowing(KnownRoles more) {
        return new Trust(charter, electorate, validators, slot, roles.with(more));
    }

    /** Trusts the founding validators. */
    public static Trust inFounders(Charter charter) {
        Validators founders = charter.rules().voting().validators();
        return new Trust(charter, Electorate.of(founders).root(), Optional.of(founders), Slot.GENESIS);
    }

    /** Trusts the founders in the charter of a proof, if that has this fingerprint. */
    public static Trust inFounders(Hash fingerprint, LedgerProof proof) throws ProofRefused {
        return inFounders(proof.charter()
                .filter(charter -> charter.fingerprint().equals(fingerprint))
                .orElseThrow(() -> new ProofRefused(Reason.OTHER_NETWORK)));
    }

    /** The time at which the trusted validators are known to have been in office, in Unix milliseconds. */
    public long sinceMillis() {
        return charter.rules().beginOf(slot);
    }

    /** Whether that is longer ago than the {@link #PERIOD}. */
    public boolean isExpired(long nowMillis) {
        return charter.rules().voting().isOn() && nowMillis - sinceMillis() > PERIOD.toMillis();
    }

    /** Checks every part of a proof. The caller checks that it contains what it asked for, and is recent enough. */
    public Proven verify(LedgerProof proof, SignatureRule rule) throws ProofRefused {
        require(proof.charter().map(charter::equals).orElse(true), Reason.OTHER_NETWORK);
        Trust next = followed(proof, rule);
        Map<Address, Account> accounts = new LinkedHashMap<>();
        for (AccountPath path : proof.accounts()) {
            accounts.put(
                    path.address(),
                    path.verify(proof.header().stateRoot()).orElseThrow(() -> new ProofRefused(Reason.FORGED)));
        }
        for (Inclusion inclusion : proof.transactions()) {
            require(inclusion.body().network().equals(charter.network()), Reason.OTHER_NETWORK);
            require(inclusion.isBelow(proof.header()), Reason.FORGED);
        }
        return new Proven(next, proof.header(), accounts, proof.transactions());
    }

    private Trust followed(LedgerProof proof, SignatureRule rule) throws ProofRefused {
        if (!charter.rules().voting().isOn()) {
            require(proof.steps().isEmpty() && proof.finality().isEmpty(), Reason.FORGED);
            return this;
        }
        ValidatorStep.Certified finality = proof.finality().orElseThrow(() -> new ProofRefused(Reason.INCOMPLETE));
        require(!slot.isAfter(finality.slot()), Reason.STALE);
        require(
                finality.certificate()
                        .content()
                        .source()
                        .block()
                        .equals(proof.header().id()),
                Reason.FORGED);
        return through(proof.steps(), finality, rule);
    }

    /** Applies the steps, and then the certificate. */
    Trust through(List<ValidatorStep> steps, ValidatorStep.Certified finality, SignatureRule rule) throws ProofRefused {
        Trust trust = this;
        ValidatorStep.Certified anchor = null;
        Reason untrusted = Reason.UNTRUSTED;
        for (ValidatorStep step : steps) {
            if (step instanceof ValidatorStep.Certified certified) {
                anchor = trust.slot.isAfter(step.slot()) ? anchor : certified;
                trust = trust.after(certified, rule, untrusted);
            } else {
                // An unproven recovery has no effect; the later certificates may not need it.
                Optional<Trust> next = trust.after((ValidatorStep.Recovered) step, anchor, rule);
                untrusted = next.isEmpty() ? Reason.UNPROVEN_ADMINISTRATOR : untrusted;
                trust = next.orElse(trust);
            }
        }
        require(!trust.slot.isAfter(finality.slot()), Reason.STALE);
        return trust.after(finality, rule, untrusted);
    }

    private Trust after(ValidatorStep.Certified step, SignatureRule rule, Reason untrusted) throws ProofRefused {
        Certificate certificate = step.certificate();
        Vote.Content content = certificate.content();
        require(isOurs(content.network(), content.rulesId()), Reason.OTHER_NETWORK);
        require(step.span() == charter.rules().voting().checkpointSlots() && step.isTrulySigned(rule), Reason.FORGED);
        boolean isSame = certificate.electorate().root().equals(electorate);
        if (slot.isAfter(step.slot()) && !isSame) {
            return this;
        }
        require(isSame || accepts(certificate), untrusted);
        return in(step);
    }

    /**
     * Whether enough trusted validators signed: more than two thirds of the weight. Where absent weight leaks, more
     * than one third is enough, which still includes an honest validator.
     */
    boolean accepts(Certificate certificate) {
        long thirds = charter.rules().voting().stall() == Voting.Stall.LEAK ? 1 : 2;
        return validators
                .filter(set -> 3 * set.weightOf(certificate.signers()) > thirds * set.total())
                .isPresent();
    }

    /** Trusts the validators of a step, without a check. */
    Trust in(ValidatorStep.Certified step) {
        Electorate theirs = step.certificate().electorate();
        return new Trust(charter, theirs.root(), Optional.of(theirs.now()), slot.orLater(step.slot()), roles);
    }

    /** Empty if the step lacks the join of an administrator. */
    private Optional<Trust> after(
            ValidatorStep.Recovered step, ValidatorStep.@Nullable Certified anchor, SignatureRule rule)
            throws ProofRefused {
        Recovery.Content content = step.recovery().content();
        require(isOurs(content.network(), content.rulesId()), Reason.OTHER_NETWORK);
        RecoveryCheck check = new RecoveryCheck(charter, roles, step);
        check.requireSigned(rule);
        if (slot.isAfter(step.slot())) {
            return Optional.of(this);
        }
        check.requireEvidenceOf(anchor);
        require(check.isClaimed(), Reason.UNTRUSTED);
        try {
            return check.isProven() ? Optional.of(without(step)) : Optional.empty();
        } catch (IllegalArgumentException | ArithmeticException noImage) {
            throw new ProofRefused(Reason.FORGED);
        }
    }

    /** Trusts the validators that remain after the final changes and a recovery, without a check. */
    Trust without(ValidatorStep.Recovered step) {
        Optional<Validators> remaining = validators
                .map(set -> step.finalityImage().isEmpty()
                        ? set
                        : PendingStakes.applied(set, step.finalityImage(), step.slot()))
                .map(set -> Validators.of(set.keys().stream()
                        .filter(key -> !step.recovery().content().absent().contains(key))
                        .collect(Collectors.toMap(key -> key, set::weightOf))));
        return new Trust(charter, Hash.ZERO, remaining, slot.orLater(step.slot()), roles);
    }

    private boolean isOurs(NetworkId network, int rulesId) {
        return network.equals(charter.network()) && rulesId == charter.rules().rulesId();
    }
}

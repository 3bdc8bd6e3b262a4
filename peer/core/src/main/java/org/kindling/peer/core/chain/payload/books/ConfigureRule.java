package org.kindling.peer.core.chain.payload.books;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredSettings;
import org.kindling.peer.core.chain.payload.Offices;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.peer.core.chain.payload.TreasuryGuard;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Signers;

/**
 * Counts a vote for a setting. Rationale for votes in the state: administrators need not pass a text from one to the
 * next, which is hard between phones.
 */
public record ConfigureRule(Payload.Configure payload) implements PayloadRule {
    @Override
    public Feature feature() {

        return isOfBooks() ? Feature.BOOKS : Feature.SETTINGS;
    }

    /** How many votes a setting needs; 0 if no key may vote. */
    public static int needed(NetworkSpec spec) {
        return spec.membership().isOn()
                ? spec.membership().adminsNeeded()
                : spec.voting().operators().needed();
    }

    /** Whether the vote of this key counts. */
    public static boolean decides(StateView state, NetworkSpec spec, PublicKey key) {
        return spec.membership().isOn()
                ? state.isAdmin(key)
                : spec.voting().operators().keys().contains(key);
    }

    private boolean isOfBooks() {
        return switch (payload.setting()) {
            case TREASURY, CREDIT_LIMIT, PRIVATE_DEBTS, REVERSAL_PERIOD -> true;
            case STALL, BLOCK_SIZE -> false;
        };
    }

    private boolean isReadAsLimit(StateView state) {
        return payload.setting() == Setting.REVERSAL_PERIOD && !state.has(Feature.REVERSALS);
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        if (isReadAsLimit(state)) {
            return new ConfigureRule(payload.asEncoded()).fault(state, context).map(any -> Fault.RULES_TOO_OLD);
        }
        if (isOfBooks() && !context.spec().membership().isOn()) {
            return Optional.of(Fault.MEMBERSHIP_UNKNOWN);
        }
        Optional<Fault> barred = voterFault(state, context);
        if (barred.isPresent()) {
            return barred;
        }
        if (payload.member().filter(key -> state.member(key).role().isEmpty()).isPresent()) {
            return Optional.of(Fault.NOT_A_MEMBER);
        }
        // The replay of the validators knows roles but no keys, and would count such a vote.
        if (payload.setting() == Setting.STALL
                && earlierVoters(state).stream().anyMatch(key -> Offices.isDormant(state, key))) {
            return Optional.of(Fault.KEY_REPLACED);
        }
        boolean hasTreasury = state.treasury().isPresent();
        return switch (payload.setting()) {
            case TREASURY -> hasTreasury ? Optional.of(Fault.TREASURY_NAMED) : adoptionFault(state, context.spec());
            case CREDIT_LIMIT ->
                hasTreasury
                        ? Optional.of(Fault.CHILD_LEDGER).filter(any -> state.isChild())
                        : Optional.of(Fault.NO_TREASURY);
            case PRIVATE_DEBTS ->
                context.spec().membership().isPrivate() ? Optional.empty() : Optional.of(Fault.NOT_PRIVATE);
            case STALL, BLOCK_SIZE, REVERSAL_PERIOD -> Optional.empty();
        };
    }

    /** The choice decides which first key counts as replaced. */
    private Optional<Fault> adoptionFault(StateView state, NetworkSpec spec) {
        Preview after = new Preview(state);
        after.choose(payload.setting(), payload.member(), payload.value());
        return Offices.isDormant(state, payload.member().orElseThrow())
                ? Optional.of(Fault.KEY_REPLACED)
                : Offices.fault(state, after, spec, spec.membership().admins());
    }

    private Optional<TreasuryGuard> guard(StateView state, NetworkSpec spec) {
        return TreasuryGuard.over(state, needed(spec), payload);
    }

    /** Rationale: administrators can recover the treasury, so they must not make any account one. */
    private Optional<PublicKey> mustConsent() {
        return payload.member().filter(key -> payload.setting() == Setting.TREASURY);
    }

    private Optional<Fault> voterFault(StateView state, RuleContext context) {
        List<PublicKey> voters = earlierVoters(state);
        PublicKey sender = context.sender();
        if (isConsentOfSigners(context)) {
            return areEnough(state, context.spec(), voters) ? Optional.empty() : Optional.of(Fault.APPROVALS_MISSING);
        }
        if (decides(state, context.spec(), sender)
                || guard(state, context.spec())
                        .filter(guard -> guard.able().contains(sender))
                        .isPresent()) {
            return Optional.empty();
        }
        if (!mustConsent().equals(Optional.of(sender)) || voters.isEmpty() || voters.contains(sender)) {
            return Optional.of(Fault.APPROVALS_MISSING);
        }
        return signsAlone(state, sender) ? Optional.empty() : Optional.of(Fault.WRONG_SIGNERS);
    }

    /** No other vote can name signers, and this one is no vote of an administrator. */
    private static boolean isConsentOfSigners(RuleContext context) {
        return context.transaction().body().signers().isPresent();
    }

    /** Rationale: a first key that was replaced must not give its account away. */
    private static boolean signsAlone(StateView state, PublicKey firstKey) {
        return state.signers(firstKey).equals(Signers.of(firstKey));
    }

    private static boolean areEnough(StateView state, NetworkSpec spec, List<PublicKey> voters) {
        return voters.stream().filter(key -> decides(state, spec, key)).count() >= needed(spec);
    }

    /** A vote for another value replaces the proposal. */
    private List<PublicKey> earlierVoters(StateView state) {
        return state.proposal(payload.setting(), payload.member())
                .filter(proposal -> proposal.value().equals(payload.value()))
                .map(StoredSettings.Proposal::voters)
                .orElse(List.of());
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        if (isReadAsLimit(state)) {
            new ConfigureRule(payload.asEncoded()).apply(state, stakes, context);
            return;
        }
        NetworkSpec spec = context.spec();
        Optional<TreasuryGuard> guard = guard(state, spec);
        List<PublicKey> signers = guard.map(TreasuryGuard::able).orElse(List.of());
        List<PublicKey> voters = Stream.concat(earlierVoters(state).stream(), Stream.of(context.sender()))
                .filter(key ->
                        decides(state, spec, key) || mustConsent().equals(Optional.of(key)) || signers.contains(key))
                .distinct()
                .toList();
        boolean hasConsent = mustConsent().stream().allMatch(key -> voters.contains(key) && signsAlone(state, key))
                && guard.stream().allMatch(treasury -> treasury.missing(voters) == 0);
        if (isConsentOfSigners(context) || hasConsent && areEnough(state, spec, voters)) {
            state.choose(payload.setting(), payload.member(), payload.value());
        } else {
            List<PublicKey> others =
                    voters.stream().filter(key -> !signers.contains(key)).toList();
            List<PublicKey> dropped = others.subList(0, Math.max(0, others.size() - needed(spec) - 1));
            List<PublicKey> latest =
                    voters.stream().filter(key -> !dropped.contains(key)).toList();
            state.propose(payload.setting(), payload.member(), new StoredSettings.Proposal(payload.value(), latest));
        }
    }
}

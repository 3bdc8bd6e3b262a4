package org.kindling.peer.core.chain.state;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.core.chain.entry.Mandates;
import org.kindling.peer.core.chain.entry.PresentKeys;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredCharges;
import org.kindling.peer.core.chain.entry.StoredHolders;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.peer.core.chain.payload.pledge.JournalRules;
import org.kindling.peer.core.chain.payload.treasury.TreasuryRules;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipRules;

/**
 * Judges and applies a transaction by the state, apart from its cost: first what holds for all payloads, then the
 * {@link PayloadRule} of its kind.
 */
public final class PayloadRules {
    private final NetworkSpec spec;
    private final InheritanceGate inheritance;

    public PayloadRules(NetworkSpec spec) {
        this.spec = spec;
        this.inheritance = new InheritanceGate(spec);
    }

    /** The first version of the rules that knows the payload of this transaction. */
    public static int firstVersionOf(Transaction transaction) {
        // Every release reads the body of a failure.
        return transaction.failed().isPresent()
                ? Feature.BASICS.firstVersion()
                : RuleSelector.of(transaction).feature().firstVersion();
    }

    /** What a transaction credits to other accounts. */
    public static List<Payment> paymentsOf(Transaction transaction) {
        return RuleSelector.of(transaction).payments();
    }

    /** Whether only administrators, or the spec, can permit this transaction. */
    static boolean isAdministration(StateView state, Transaction transaction) {
        TransactionBody body = transaction.body();
        return body.payload().isFree() || RuleSelector.of(transaction).administers(state, body.sender());
    }

    /**
     * The first fault of this transaction in the block at this height; empty if it has none.
     *
     * @param state before the transaction
     */
    public Optional<Fault> fault(StateView state, Transaction transaction, Height height) {
        return fault(state, RuleSelector.of(transaction), new RuleContext(spec, transaction, height));
    }

    Optional<Fault> fault(StateView state, PayloadRule rule, RuleContext context) {
        Transaction transaction = context.transaction();
        long version = state.rulesVersion();
        boolean hasKeyChanges = Feature.KEY_CHANGES.isIn(version);
        if (!rule.feature().isIn(version) || transaction.body().signers().isPresent() && !hasKeyChanges) {
            return Optional.of(Fault.RULES_TOO_OLD);
        }
        Optional<Fault> closed = inheritance.fault(state, transaction);
        if (closed.isPresent()) {
            return closed;
        }
        if (hasKeyChanges && !isAuthorised(state, transaction) && !FailureRule.isOfLoneSigner(state, transaction)) {
            return Optional.of(Fault.WRONG_SIGNERS);
        }
        if (Feature.QUOTA.isIn(version) && Quota.isExceededBy(state, transaction) && !isObjection(state, transaction)) {
            return Optional.of(Fault.QUOTA_USED_UP);
        }
        if (Feature.PLEDGES.isIn(version) && state.isChild()) {
            Optional<Fault> ofChild = state.isFrozen() && movesUnits(transaction)
                    ? Optional.of(Fault.CHILD_ENDED)
                    : JournalRules.fault(state, transaction);
            if (ofChild.isPresent()) {
                return ofChild;
            }
        }
        Optional<Fault> barred = writerFault(state, transaction, version);
        return barred.isPresent()
                ? barred
                : TreasuryRules.select(state, transaction.body(), rule).fault(state, context);
    }

    private static boolean movesUnits(Transaction transaction) {
        return !transaction.cost().isZero() || PayloadKind.of(transaction) == PayloadKind.COLLECT;
    }

    /** A role belongs to a key, so that key administers by itself as long as it spends nothing. */
    private static boolean isAuthorised(StateView state, Transaction transaction) {
        TransactionBody body = transaction.body();
        if (body.signers().isEmpty()
                && (!state.hasKeyChanges() || body.fee().isZero() && isAdministration(state, transaction))) {
            return true;
        }
        return state.signers(body.sender()).equals(body.signers().orElse(Signers.of(body.sender())));
    }

    /**
     * In a community only members write. The rule of a free payload has its own condition. The treasury belongs to the
     * club: it outlives the role of its first key, and a barred signer can neither pay nor object to its recovery.
     */
    private Optional<Fault> writerFault(StateView state, Transaction transaction, long version) {
        TransactionBody body = transaction.body();
        if (FailureRule.isOfLoneSigner(state, transaction)) {
            return Optional.empty();
        }
        if (body.payload().isFree() && (body.signers().isEmpty() || !Feature.PRESENT_KEYS.isIn(version))) {
            return Feature.PRESENT_KEYS.isIn(version) && usesLostNonce(state, body)
                    ? Optional.of(Fault.KEY_REPLACED)
                    : Optional.empty();
        }
        boolean isTreasury = spec.membership().isOn() && Feature.BOOKS.isIn(version) && state.isTreasury(body.sender());
        if (isTreasury || body.signers().isPresent()) {
            List<PublicKey> unable = Mandates.signersOf(transaction)
                    .filter(PresentKeys.unable(state, body.sender())::contains)
                    .toList();
            if (unable.stream().anyMatch(state::isReplaced)) {
                return Optional.of(Fault.KEY_REPLACED);
            }
            if (!unable.isEmpty() && (isTreasury || !isObjection(state, transaction))) {
                return Optional.of(Fault.SIGNER_REMOVED);
            }
        }
        boolean isStranger = spec.membership().access() == MembershipRules.Access.COMMUNITY
                && state.member(body.sender()).role().isEmpty();
        return isStranger && !isTreasury && !isObjection(state, transaction)
                ? Optional.of(Fault.NOT_A_MEMBER)
                : Optional.empty();
    }

    /** Whether a member's former key sends a free payload. The keys of collectors are public, and so never former. */
    private static boolean usesLostNonce(StateView state, TransactionBody body) {
        PublicKey key = body.sender();
        if (!state.hasKeyChanges()
                || !state.member(key).isKnown()
                || PayloadKind.of(body.payload()) == PayloadKind.COLLECT
                || Payloads.pledgeAct(body.payload())
                        .filter(act -> act.pledge().collector().publicKey().equals(key))
                        .isPresent()) {
            return false;
        }
        boolean hasOffice = state.member(key)
                .role()
                .filter(role -> role != MemberRole.MEMBER)
                .isPresent();
        return state.isReplaced(key) || !hasOffice && !state.signers(key).keys().contains(key);
    }

    /** Whether it only ends a recovery or a closing. Rationale: no removal and no quota must prevent that. */
    private boolean isObjection(StateView state, Transaction transaction) {
        TransactionBody body = transaction.body();

        return state.has(Feature.PRESENT_KEYS)
                && !spec.feeMin(transaction.sizeBytes()).isLessThan(body.fee())
                && (StoredCharges.isObjection(state, body.payload())
                        || state.keys(Address.of(body.sender()))
                                .filter(status -> status.recovery().isPresent()
                                        && body.payload().equals(new PayloadV2.SetKeys(status.keys())))
                                .isPresent());
    }

    /** Applies a transaction without faults, whose cost is debited and whose payments are credited. */
    void apply(StateEditor state, StakeChanges stakes, Transaction transaction, Height height) {
        apply(state, stakes, RuleSelector.of(transaction), new RuleContext(spec, transaction, height));
    }

    static void apply(StateEditor state, StakeChanges stakes, PayloadRule rule, RuleContext context) {
        Quota.apply(state, context.transaction());
        JournalRules.apply(state, context.transaction());
        StoredHolders.note(state, context.transaction().body());
        TreasuryRules.select(state, context.transaction().body(), rule).apply(state, stakes, context);
        StoredCharges.note(state, context.transaction());
    }

    /** Applies only what concerns validators and members, which needs no account of a user. */
    void applyToValidators(StateEditor state, StakeChanges stakes, Transaction transaction, Height height) {
        boolean isFollowed = switch (PayloadKind.of(transaction)) {
            case STAKE, UNSTAKE, WITHDRAWAL, EXCLUSION, READY, JOIN, CHANGE_MEMBER, RENAME, RENEW_SECRET, CONFIGURE ->
                true;
            // The entries may have the length of a stall.
            case INHERIT ->
                !((PayloadV2.Inherit) transaction.body().payload())
                        .part()
                        .books()
                        .entries()
                        .isEmpty();
            case TRANSFER,
                    INSCRIPTION,
                    NOTARISATION,
                    SET_KEYS,
                    RECOVER_KEYS,
                    BOOKING,
                    ASK,
                    ANSWER,
                    COLLECT,
                    COSIGN,
                    PLEDGING -> false;
        };
        if (isFollowed) {
            RuleSelector.of(transaction).apply(state, stakes, new RuleContext(spec, transaction, height));
        }
    }
}

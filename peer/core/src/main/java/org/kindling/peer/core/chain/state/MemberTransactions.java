package org.kindling.peer.core.chain.state;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.kindling.peer.core.chain.trie.StateChanges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipRules;

/**
 * Rules for transactions in a network with members: who may write, join and change other members. Signatures are
 * checked elsewhere.
 */
public final class MemberTransactions {
    /** How long an administrator can object to its removal, two days. */
    public static final long NOTICE_MILLIS = 2 * 86_400_000L;

    private final NetworkSpec spec;
    private final MembershipRules rules;
    /** Weight of an appointed validator. Rationale: it equals that of a founding one, so that all have one vote. */
    private final long appointedStake;

    public MemberTransactions(NetworkSpec spec) {
        this.spec = spec;
        this.rules = spec.membership();
        this.appointedStake =
                spec.voting().isOn() ? spec.voting().founders().get(0).stake().units() : 0;
    }

    /**
     * The fault of this transaction in the block at this height, apart from its cost; empty if it has none.
     *
     * @param accounts the accounts before the transaction
     */
    public Optional<Fault> fault(Function<Address, Account> accounts, Transaction transaction, Height height) {
        Payload payload = transaction.body().payload();
        PublicKey sender = transaction.body().sender();
        if (payload instanceof Payload.Join join) {
            return rules.isOn()
                    ? joinFault(accounts, sender, join.credential(), height)
                    : Optional.of(Fault.MEMBERSHIP_UNKNOWN);
        }
        if (payload instanceof Payload.ChangeMember change) {
            return rules.isOn() ? changeFault(accounts, change.change()) : Optional.of(Fault.MEMBERSHIP_UNKNOWN);
        }
        if (payload instanceof PayloadV2 later && later.isFree()) {
            return fault(accounts, sender, later);
        }
        boolean isStranger = rules.access() == MembershipRules.Access.COMMUNITY
                && Members.status(accounts, sender).role().isEmpty();
        return isStranger ? Optional.of(Fault.NOT_A_MEMBER) : Optional.empty();
    }

    private Optional<Fault> fault(Function<Address, Account> accounts, PublicKey sender, PayloadV2 payload) {
        if (payload instanceof PayloadV2.Ready) {
            return Members.isAwaited(accounts, sender) && !StakeTransfer.isGuilty(accounts, sender)
                    ? Optional.empty()
                    : Optional.of(Fault.NOT_AWAITED);
        }
        if (payload instanceof PayloadV2.Rename rename) {
            if (!Members.status(accounts, sender).is(MemberRole.ADMIN)) {
                return Optional.of(Fault.APPROVALS_MISSING);
            }
            return Members.status(accounts, rename.member()).role().isPresent()
                    ? Optional.empty()
                    : Optional.of(Fault.NOT_A_MEMBER);
        }
        if (!(payload instanceof PayloadV2.RenewSecret)) {
            return Optional.empty();
        }
        if (!rules.isPrivate()) {
            return Optional.of(Fault.NOT_PRIVATE);
        }
        return Members.status(accounts, sender).is(MemberRole.ADMIN)
                ? Optional.empty()
                : Optional.of(Fault.APPROVALS_MISSING);
    }

    /** Whether only administrators, or the spec, can permit this transaction. */
    static boolean isAdministration(Function<Address, Account> accounts, TransactionBody body) {
        return body.payload().isFree()
                || body.payload() instanceof Payload.GoOn
                        && Members.status(accounts, body.sender()).is(MemberRole.ADMIN);
    }

    /** Why a credential does not admit this key in the block at this height; empty if it does. */
    public Optional<Fault> joinFault(
            Function<Address, Account> accounts, PublicKey joining, Credential credential, Height height) {
        Grant.Content content = credential.grant().content();
        if (!content.network().equals(spec.id()) || joining.equals(content.invitation())) {
            return Optional.of(Fault.NOT_A_MEMBER);
        }
        if (Members.status(accounts, joining).isKnown()) {
            return Optional.of(Fault.ALREADY_A_MEMBER);
        }
        if (Members.isWithdrawn(accounts, content.invitation())) {
            return Optional.of(Fault.INVITATION_WITHDRAWN);
        }
        if (ActiveRules.isPast(content.last(), height, accounts)) {
            return Optional.of(Fault.INVITATION_EXPIRED);
        }
        if (Members.uses(accounts, content.invitation()) >= content.uses()) {
            return Optional.of(Fault.INVITATION_USED_UP);
        }
        return approvalFault(accounts, credential.grant().approvals(), content.role() != MemberRole.MEMBER);
    }

    private Optional<Fault> changeFault(Function<Address, Account> accounts, MemberChange change) {
        MemberChange.Content content = change.content();
        Members.Status status = Members.status(accounts, content.member());
        Members.Status after = new Members.Status(content.role(), status.sequence() + 1);
        if (!content.network().equals(spec.id())) {
            return Optional.of(Fault.NOT_A_MEMBER);
        }
        if (status.sequence() != content.sequence() || !changesAnything(accounts, content, status)) {
            return Optional.of(Fault.MEMBER_CHANGED_SINCE);
        }
        if (after.is(MemberRole.VALIDATOR)
                && !status.is(MemberRole.VALIDATOR)
                && StakeTransfer.isGuilty(accounts, content.member())) {
            return Optional.of(Fault.VALIDATOR_GUILTY);
        }
        boolean losesAdmin = status.is(MemberRole.ADMIN) && !after.is(MemberRole.ADMIN);
        if (losesAdmin && Members.admins(accounts) <= rules.adminsNeeded()) {
            return Optional.of(Fault.ADMINS_TOO_FEW);
        }
        boolean isOwn = change.approvals().stream()
                .anyMatch(approval -> approval.operator().equals(content.member()));
        if (losesAdmin && !isOwn && needsNotice(accounts, content.member())) {
            return Optional.of(Fault.NOTICE_NEEDED);
        }
        return approvalFault(accounts, change.approvals(), isCritical(status.role()) || isCritical(content.role()));
    }

    /** A notice names the present role, and so does the objection to it. */
    private static boolean changesAnything(
            Function<Address, Account> accounts, MemberChange.Content content, Members.Status status) {
        boolean isSameRole = status.isKnown() && status.role().equals(content.role());
        boolean hasNotice = Members.noticeDueMillis(accounts, content.member()) > 0;
        return content.isNotice() ? isSameRole && status.is(MemberRole.ADMIN) && !hasNotice : !isSameRole || hasNotice;
    }

    /**
     * Whether other keys cannot end the role of this administrator yet. Rationale: where one key decides, a stolen one
     * would otherwise take the network over at once. A new administrator is not protected, because the thief may have
     * appointed it.
     */
    public boolean needsNotice(Function<Address, Account> accounts, PublicKey admin) {
        long clock = ActiveRules.clockMillis(accounts);
        long due = Members.noticeDueMillis(accounts, admin);
        return ActiveRules.isSecondOrLater(accounts)
                && rules.adminsNeeded() == 1
                && clock >= Members.adminSinceMillis(accounts, admin) + NOTICE_MILLIS
                && (due == 0 || clock < due);
    }

    private static boolean isCritical(Optional<MemberRole> role) {
        return role.filter(known -> known != MemberRole.MEMBER).isPresent();
    }

    Optional<Fault> approvalFault(
            Function<Address, Account> accounts, List<Recovery.Approval> approvals, boolean isCritical) {
        long valid = approvals.stream()
                .filter(approval ->
                        Members.status(accounts, approval.operator()).is(MemberRole.ADMIN))
                .count();
        return valid >= rules.needed(isCritical) ? Optional.empty() : Optional.of(Fault.APPROVALS_MISSING);
    }

    /** Whether enough administrators have signed that validators are lost. */
    boolean isApproved(Function<Address, Account> accounts, Recovery recovery) {
        return rules.isOn()
                && approvalFault(accounts, recovery.approvals(), /* isCritical= */ true)
                        .isEmpty();
    }

    /** Takes the role from a validator that administrators have excluded, so that they can appoint it again. */
    static void excluded(StateChanges accounts, PublicKey key) {
        Members.Status status = Members.status(accounts::account, key);
        if (status.is(MemberRole.VALIDATOR)) {
            MemberRole left = status.is(MemberRole.ADMIN) ? MemberRole.ADMIN : MemberRole.MEMBER;
            Members.set(accounts, key, new Members.Status(Optional.of(left), status.sequence() + 1));
        }
    }

    /** Applies a transaction without faults whose cost is already debited. */
    void apply(StateChanges accounts, StakeTransfer.Changes stakes, Transaction transaction) {
        Payload payload = transaction.body().payload();
        if (payload instanceof Payload.Join join) {
            Grant.Content content = join.credential().grant().content();
            Members.use(accounts, content.invitation());
            set(accounts, stakes, transaction.body().sender(), Optional.of(content.role()), 0);
        } else if (payload instanceof Payload.ChangeMember change) {
            MemberChange.Content content = change.change().content();
            Members.Status before = Members.status(accounts::account, content.member());
            if (!before.isKnown() && content.role().isEmpty()) {
                Members.withdraw(accounts, content.member());
            }
            set(accounts, stakes, content.member(), content.role(), before.sequence() + 1);
            if (content.isNotice()) {
                Members.giveNotice(
                        accounts, content.member(), ActiveRules.clockMillis(accounts::account) + NOTICE_MILLIS);
            }
        } else if (payload instanceof PayloadV2.Ready) {
            Members.setAwaited(accounts, transaction.body().sender(), false);
            stakes.appoint(transaction.body().sender(), appointedStake);
        } else if (payload instanceof PayloadV2.RenewSecret renew) {
            Members.renew(accounts, renew.secret());
        } else if (payload instanceof PayloadV2.Rename rename) {
            Members.rename(accounts, rename.member(), transaction.id());
        }
    }

    private void set(
            StateChanges accounts,
            StakeTransfer.Changes stakes,
            PublicKey key,
            Optional<MemberRole> role,
            long sequence) {
        boolean wasValidator = Members.status(accounts::account, key).is(MemberRole.VALIDATOR);
        Members.Status status = new Members.Status(role, sequence);
        boolean wasAwaited = Members.isAwaited(accounts::account, key);
        Members.set(accounts, key, status);
        if (wasValidator == status.is(MemberRole.VALIDATOR) || wasAwaited) {
            return;
        }
        if (!wasValidator && ActiveRules.isSecondOrLater(accounts::account)) {
            Members.setAwaited(accounts, key, true);
        } else {
            stakes.appoint(key, wasValidator ? 0 : appointedStake);
        }
    }
}

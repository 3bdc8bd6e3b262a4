package org.kindling.protocol.ledger;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MembershipCodec;

/** The operation of a transaction, apart from its fee. */
public sealed interface Payload
        permits Payload.Transfer,
                Payload.Inscription,
                Payload.Notarisation,
                Payload.Stake,
                Payload.Unstake,
                Payload.Withdrawal,
                Payload.GoOn,
                Payload.Join,
                Payload.ChangeMember,
                PayloadV2 {
    /**
     * Payments to one or more addresses; their sum is at most {@link Amount#MAX}.
     *
     * @param reference what they are for, as a {@link PaymentReference}; needs version 2 of the rules
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    record Transfer(List<Payment> payments, Optional<String> reference) implements Payload {
        /** The maximum number of payments. */
        public static final int PAYMENTS_MAX = 256;

        public Transfer {
            payments = List.copyOf(payments);
            Check.argument(
                    !payments.isEmpty() && payments.size() <= PAYMENTS_MAX,
                    "a transfer has 1 to %s payments, not %s",
                    PAYMENTS_MAX,
                    payments.size());
            sum(payments);
            reference.ifPresent(PaymentReference::requireText);
        }

        /** Payments without a reference. */
        public Transfer(List<Payment> payments) {
            this(payments, Optional.empty());
        }

        /** A transfer with one payment. */
        public static Transfer to(Address to, Amount amount) {
            return new Transfer(List.of(new Payment(to, amount)));
        }

        /** The sum of all payments. */
        public Amount total() {
            return sum(payments);
        }

        private static Amount sum(List<Payment> payments) {
            Amount total = payments.get(0).amount();
            for (int i = 1; i < payments.size(); i++) {
                total = total.plus(payments.get(i).amount());
            }
            return total;
        }

        @Override
        public Amount units() {
            return total();
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.transfer(this);
        }
    }

    /** Bytes stored in the ledger permanently, at most 60 KiB. */
    record Inscription(Bytes content) implements Payload {
        /** The longest content. */
        public static final int BYTES_MAX = 60 * 1024;

        public Inscription {
            Check.argument(
                    content.size() >= 1 && content.size() <= BYTES_MAX,
                    "an inscription has 1 to %s bytes, not %s",
                    BYTES_MAX,
                    content.size());
        }

        @Override
        public Amount units() {
            return Amount.ZERO;
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.inscription(this);
        }
    }

    /** A timestamp for a document: stores its SHA-256, not its content. */
    record Notarisation(Hash document) implements Payload {
        @Override
        public Amount units() {
            return Amount.ZERO;
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.notarisation(this);
        }
    }

    /**
     * Stakes units on a validator, which need not belong to the sender, and adds them to its weight.
     *
     * @param amount at least {@link Voting.Staking#least}
     */
    record Stake(PublicKey validator, Amount amount) implements Payload {
        public Stake {
            Check.argument(!amount.isZero(), "a stake of zero units");
        }

        @Override
        public Amount units() {
            return amount;
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.stake(this);
        }
    }

    /** Releases staked units; they stay locked for a while and can then be withdrawn. */
    record Unstake(PublicKey validator, Amount amount) implements Payload {
        public Unstake {
            Check.argument(!amount.isZero(), "an unstake of zero units");
        }

        @Override
        public Amount units() {
            return Amount.ZERO;
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.unstake(this);
        }
    }

    /**
     * Returns released units to the sender once they are no longer locked.
     *
     * @param unstaked the height of the block that released them
     * @param amount exactly the amount due. Rationale: the history of an account then follows from blocks alone
     */
    record Withdrawal(PublicKey validator, Height unstaked, Amount amount) implements Payload {
        public Withdrawal {
            Check.argument(!amount.isZero(), "a withdrawal of zero units");
        }

        @Override
        public Amount units() {
            return Amount.ZERO;
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.withdrawal(this);
        }
    }

    /**
     * Continues without validators that are permanently absent. If the approvals are too few, or the network is not
     * stalled at that checkpoint, the transaction only pays its fee.
     *
     * <p>Rationale: whether it takes effect depends on votes that the submitter cannot know yet.
     */
    record GoOn(Recovery recovery) implements Payload {
        @Override
        public Amount units() {
            return Amount.ZERO;
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.goOn(this);
        }
    }

    /** Admits the sender as a member. */
    record Join(Credential credential) implements Payload {
        @Override
        public boolean isFree() {
            return true;
        }

        @Override
        public Amount units() {
            return Amount.ZERO;
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.join(this);
        }
    }

    /** Promotes or removes a member, or withdraws an invitation. */
    record ChangeMember(MemberChange change) implements Payload {
        @Override
        public boolean isFree() {
            return true;
        }

        @Override
        public Amount units() {
            return Amount.ZERO;
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.changeMember(this);
        }
    }

    /** The units that leave the sender's account, without the fee. */
    Amount units();

    /**
     * Whether no fee is needed. Rationale: a new member has no units, and only administrators can permit these
     * transactions.
     */
    default boolean isFree() {
        return false;
    }

    /** Calls the method of this kind. */
    <R> R fold(Cases<R> cases);

    /**
     * One method per kind of payload.
     *
     * <p>Programs written for earlier versions get the kinds that they do not know as an {@link Inscription} of their
     * encoding.
     */
    interface Cases<R> {
        R transfer(Transfer transfer);

        R inscription(Inscription inscription);

        R notarisation(Notarisation notarisation);

        R stake(Stake stake);

        R unstake(Unstake unstake);

        R withdrawal(Withdrawal withdrawal);

        R goOn(GoOn goOn);

        default R join(Join join) {
            return inscription(new Inscription(Bytes.wrap(MembershipCodec.encode(join.credential()))));
        }

        default R changeMember(ChangeMember change) {
            return inscription(new Inscription(Bytes.wrap(MembershipCodec.encode(change.change()))));
        }

        default R setKeys(PayloadV2.SetKeys payload) {
            return ofVersion2(payload);
        }

        default R recoverKeys(PayloadV2.RecoverKeys payload) {
            return ofVersion2(payload);
        }

        default R ready(PayloadV2.Ready payload) {
            return ofVersion2(payload);
        }

        default R renewSecret(PayloadV2.RenewSecret payload) {
            return ofVersion2(payload);
        }

        default R rename(PayloadV2.Rename payload) {
            return ofVersion2(payload);
        }

        default R inherit(PayloadV2.Inherit payload) {
            return ofVersion2(payload);
        }

        /**
         * Gets each kind of version 2 whose own method is not implemented.
         *
         * @deprecated it hides six kinds from the compiler; implement their methods
         */
        @Deprecated
        default R ofVersion2(PayloadV2 payload) {
            return inscription(PayloadWriter.asInscription(payload));
        }
    }
}

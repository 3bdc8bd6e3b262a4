package org.kindling.protocol.ledger;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Domain;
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
                PayloadV2,
                Payload.Booking,
                Payload.Ask,
                Payload.Answer,
                Payload.Collect,
                Payload.Configure,
                Payload.Cosign,
                Payload.Pledging {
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

    /**
     * Payments with a kind and a category.
     *
     * @param corrects the transaction that this one pays back; the ledger does not look it up
     * @param once an account can use each such mark only once, so that a list can be booked again without harm
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    record Booking(List<Payment> payments, Purpose purpose, Optional<Hash> corrects, Optional<Hash> once)
            implements Payload {
        private static final byte[] PAY_BACK = {(byte) 254};

        public Booking {
            payments = new Transfer(payments).payments();
        }

        /** One payment that can be repeated. */
        public static Booking to(Address to, Amount amount, Purpose purpose) {
            return new Booking(List.of(new Payment(to, amount)), purpose, Optional.empty(), Optional.empty());
        }

        /** Returns what a transaction has brought; the ledger accepts that once. */
        public static Booking payingBack(Hash transaction, Movement mistake) {
            return new Booking(
                    List.of(new Payment(mistake.from(), mistake.amount())),
                    new Purpose(
                            Purpose.Kind.CORRECTION,
                            mistake.purpose().category(),
                            mistake.purpose().reference()),
                    Optional.of(transaction),
                    Optional.of(payBackMark(transaction)));
        }

        /** The mark with which an account pays this transaction back. */
        public static Hash payBackMark(Hash transaction) {
            return Hash.tagged(Domain.BOOKS, PAY_BACK, transaction.toArray());
        }

        /** The same, but only once for this mark. */
        public Booking onlyOnce(Hash mark) {
            return new Booking(payments, purpose, corrects, Optional.of(mark));
        }

        @Override
        public Amount units() {
            return Transfer.sum(payments);
        }

        @Override
        public Optional<Purpose> statedPurpose() {
            return Optional.of(purpose);
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.booking(this);
        }
    }

    /** Opens a {@link Request} to each payer; the sender is the payee. */
    record Ask(List<Share> shares, Purpose purpose, Schedule schedule, long serial) implements Payload {
        /** @param payer the first key of its account */
        public record Share(PublicKey payer, Amount amount) {}

        public Ask {
            shares = List.copyOf(shares);
            Check.argument(
                    !shares.isEmpty() && shares.size() <= Transfer.PAYMENTS_MAX,
                    "a request goes to 1 to %s payers, not %s",
                    Transfer.PAYMENTS_MAX,
                    shares.size());
            Check.argument(
                    shares.stream().map(Share::payer).distinct().count() == shares.size(), "a payer is named twice");
            requests(shares, Address.of(shares.get(0).payer()), purpose, schedule, serial);
        }

        /**
         * Divides a bill to the last unit; the first payers get one unit more than the others. A share of zero is left
         * out, and so is that of the payee, which takes part if it is listed.
         */
        public static List<Share> split(Amount bill, List<PublicKey> among, Address payee) {
            Check.argument(!among.isEmpty(), "a bill is split among at least one");
            long each = bill.units() / among.size();
            long rest = bill.units() % among.size();
            return IntStream.range(0, among.size())
                    .mapToObj(i -> new Share(among.get(i), Amount.of(each + (i < rest ? 1 : 0))))
                    .filter(share -> !share.amount().isZero()
                            && !Address.of(share.payer()).equals(payee))
                    .toList();
        }

        /** The requests that it opens for this sender. */
        public List<Request> requests(Address payee) {
            return requests(shares, payee, purpose, schedule, serial);
        }

        private static List<Request> requests(
                List<Share> shares, Address payee, Purpose purpose, Schedule schedule, long serial) {
            return shares.stream()
                    .map(share -> new Request(share.payer(), payee, share.amount(), purpose, schedule, serial))
                    .toList();
        }

        @Override
        public Amount units() {
            return Amount.ZERO;
        }

        @Override
        public Optional<Purpose> statedPurpose() {
            return Optional.of(purpose);
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.ask(this);
        }
    }

    /** What the payer or the payee does about a request. */
    record Answer(Request request, Action action) implements Payload {
        public enum Action {
            /** The payer pays a single request, or consents to an order, which need not have been asked for. */
            ACCEPT,
            /** The payer refuses an open request. */
            DECLINE,
            /** The payee gives it up, with all arrears. */
            WITHDRAW,
            /** Either one ends an order; arrears stay due. */
            STOP
        }

        /** Whether it pays a single request. */
        public boolean pays() {
            return action == Action.ACCEPT && !request.schedule().isRecurring();
        }

        @Override
        public Amount units() {
            return pays() ? request.amount() : Amount.ZERO;
        }

        @Override
        public Optional<Purpose> statedPurpose() {
            return Optional.of(request.purpose());
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.answer(this);
        }
    }

    /**
     * Moves the amounts of due periods from the payer of an order to its payee. {@link Request#collector} sends it.
     *
     * @param first how many periods were paid before
     */
    record Collect(Request order, int first, int periods) implements Payload {
        public Collect {
            Check.argument(
                    first >= 0 && periods >= 1 && periods <= order.schedule().periods() - first,
                    "the order has no %s periods after the first %s",
                    periods,
                    first);
        }

        public Amount amount() {
            return order.times(periods);
        }

        @Override
        public boolean isFree() {
            return true;
        }

        @Override
        public Amount units() {
            return Amount.ZERO;
        }

        @Override
        public Optional<Purpose> statedPurpose() {
            return Optional.of(order.purpose());
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.collect(this);
        }
    }

    /**
     * One administrator's vote for a setting, or an arbiter's in a network without members. It takes effect once as
     * many have voted for the same value as must approve a new validator.
     *
     * @param member the treasury, or the member whose limit it is
     * @param value empty for the default
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    record Configure(Setting setting, Optional<PublicKey> member, OptionalLong value) implements Payload {

        /** A vote on the period of reversals is encoded as one on this key's limit, which every release can read. */
        private static final Optional<PublicKey> OF_PERIOD = Optional.of(new PublicKey(Hash.ZERO.bytes()));

        public Configure {
            Check.argument(
                    setting == Setting.TREASURY
                            ? member.isPresent() && value.isPresent()
                            : member.isEmpty() || setting == Setting.CREDIT_LIMIT,
                    "only a limit and the treasury name a member");
            value.ifPresent(given -> Check.argument(
                    given >= setting.least() && given <= setting.most(),
                    "%s is outside %s..%s",
                    given,
                    setting.least(),
                    setting.most()));
        }

        /** A setting of the whole network. */
        public static Configure of(Setting setting, long value) {
            return new Configure(setting, Optional.empty(), OptionalLong.of(value));
        }

        /**
         * The account must consent, too: by a vote of its first key if that alone signs for it. Otherwise its signers
         * send this for the account, after the administrators.
         *
         * @param account its first key
         */
        public static Configure treasury(PublicKey account) {
            return new Configure(Setting.TREASURY, Optional.of(account), OptionalLong.of(1));
        }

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
            return cases.configure(this);
        }

        /** The vote as it is encoded, and as version 3 of the rules reads it. */
        public Configure asEncoded() {
            return setting == Setting.REVERSAL_PERIOD ? new Configure(Setting.CREDIT_LIMIT, OF_PERIOD, value) : this;
        }

        Configure asMeant() {
            return setting == Setting.CREDIT_LIMIT
                            && member.equals(OF_PERIOD)
                            && value.orElse(0) <= Setting.REVERSAL_PERIOD.most()
                    ? new Configure(Setting.REVERSAL_PERIOD, Optional.empty(), value)
                    : this;
        }
    }

    /**
     * The sender's key acts as one of several signers of a member's account, so that any number of payments can wait
     * for signatures in the ledger. Its {@link Answer.Action#ACCEPT} is a vote, also for a single payment without
     * a request; with enough votes the request is agreed, and a {@link Collect} pays it. One signer is enough to
     * ask, to decline, to stop, and to withdraw what is still open.
     *
     * @param account its first key
     * @param act an {@link Ask} or an {@link Answer}
     */
    record Cosign(PublicKey account, Payload act) implements Payload {
        public Cosign {
            Check.argument(
                    act.getClass() == Ask.class || act instanceof Answer, "a signer acts alone only on requests");
        }

        /** Empty if it asks. */
        public Optional<Answer> answer() {
            return act instanceof Answer answer ? Optional.of(answer) : Optional.empty();
        }

        public List<Request> requests() {
            return answer().map(answer -> List.of(answer.request()))
                    .orElseGet(() -> ((Ask) act).requests(Address.of(account)));
        }

        /** It counts against the quota all the same. */
        @Override
        public boolean isFree() {
            return true;
        }

        @Override
        public Amount units() {
            return Amount.ZERO;
        }

        @Override
        public Optional<Purpose> statedPurpose() {
            return act.statedPurpose();
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.cosign(this);
        }
    }

    /**
     * An act of a tab or a partnership.
     *
     * @param isFree as {@link PledgeAct#sender} demands; a claim is free if the pledge's collector sends it
     */
    record Pledging(PledgeAct act, boolean isFree) implements Payload {
        public Pledging {
            Check.argument(
                    act.sender() != (isFree ? PledgeAct.Sender.ACCOUNT : PledgeAct.Sender.ROLE),
                    isFree ? "this act is not free" : "this act is free");
        }

        /** The act as an account or a member sends it. */
        public static Pledging of(PledgeAct act) {
            return new Pledging(act, act.sender() == PledgeAct.Sender.ROLE);
        }

        /** A claim as the pledge's collector sends it. */
        public static Pledging free(PledgeAct claim) {
            return new Pledging(claim, /* isFree= */ true);
        }

        @Override
        public Amount units() {
            return act.deposit();
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.pledging(this);
        }
    }

    /** The units that leave the sender's account, without the fee. */
    Amount units();

    /** The purpose of a booking, or of the requests that this is about. */
    default Optional<Purpose> statedPurpose() {
        return Optional.empty();
    }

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
     * encoding, or as a {@link Transfer} if they pay. Its payer need not be the sender; {@link Movement} names it.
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

        default R booking(Booking payload) {
            return asEarlierKind(payload);
        }

        default R ask(Ask payload) {
            return inscription(PayloadWriter.asInscription(payload));
        }

        default R answer(Answer payload) {
            return asEarlierKind(payload);
        }

        default R collect(Collect payload) {
            return asEarlierKind(payload);
        }

        default R configure(Configure payload) {
            return inscription(PayloadWriter.asInscription(payload));
        }

        default R cosign(Cosign payload) {
            return inscription(PayloadWriter.asInscription(payload));
        }

        default R pledging(Pledging payload) {
            return asEarlierKind(payload);
        }

        private R asEarlierKind(Payload payload) {
            Optional<Transfer> paid = Movement.asTransfer(payload);
            return paid.isPresent() ? transfer(paid.get()) : inscription(PayloadWriter.asInscription(payload));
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

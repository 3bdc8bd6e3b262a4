package org.kindling.protocol.ledger;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.membership.Grant;

/**
 * What a {@link Payload.Pledging} does with a {@link Pledge}.
 *
 * <p>An act names all that it moves, so histories follow from blocks alone. One with <em>evidence</em> states what that
 * proves; the evidence is verified with the signatures, and the rule compares the statement with the state.
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public sealed interface PledgeAct {

    /** Who sends an act. */
    enum Sender {
        /** An account, with its signers and fee. */
        ACCOUNT,
        /** A key with a role, without a fee. */
        ROLE,
        /** The pledge's {@link Pledge#collector} without a fee, or any account. */
        ANY
    }

    Pledge pledge();

    Sender sender();

    /** Its name in the API. */
    String word();

    /** The account in the other ledger that the deposit, or the payout with this index, is for or from. */
    default Optional<Foreigner> foreigner(int index) {
        return Optional.empty();
    }

    /** The units that go from the sender into the pledge. */
    default Amount deposit() {
        return Amount.ZERO;
    }

    /** What the pledge pays. */
    default List<Payout> payouts() {
        return List.of();
    }

    /** Empty for an act of a partnership. */
    default Optional<Tab> tabConcerned() {
        return this instanceof OfTab act ? Optional.of(act.tab()) : Optional.empty();
    }

    <R> R fold(Cases<R> cases);

    /** An act of a tab, which repeats its terms. */
    sealed interface OfTab extends PledgeAct {
        Tab tab();

        @Override
        default Pledge pledge() {
            return tab().pledge();
        }
    }

    /** @param name may be empty */
    record Foreigner(Address address, String name) {}

    /** @param reference empty for none */
    record Payout(Address to, Amount amount, String reference) {
        private static List<Payout> unlessZero(Address to, long units) {
            return units == 0 ? List.of() : List.of(new Payout(to, Amount.of(units), ""));
        }
    }

    /** The payer reserves the amount of a tab. */
    record OpenTab(Tab tab) implements OfTab {
        @Override
        public Sender sender() {
            return Sender.ACCOUNT;
        }

        @Override
        public Amount deposit() {
            return tab.amount();
        }

        @Override
        public String word() {
            return "open-tab";
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.openTab(this);
        }
    }

    /** After the end of a tab, its payer or an administrator begins the notice. */
    record Notice(Tab tab) implements OfTab {
        @Override
        public Sender sender() {
            return Sender.ACCOUNT;
        }

        @Override
        public String word() {
            return "notice";
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.notice(this);
        }
    }

    /**
     * Pays the payee of a tab up to the total of a cheque.
     *
     * @param paid the total that was paid before
     * @param closes whether the rest returns to the payer; before the end of a notice only the payee can decide that
     */
    record Settle(Tab tab, long paid, Optional<Cheque> cheque, boolean closes) implements OfTab {
        public Settle {
            Check.argument(cheque.isPresent() || closes, "a settlement pays or closes");
            Check.argument(paid >= 0 && paid <= tab.amount().units(), "more was paid than the tab has");
            cheque.ifPresent(given -> Check.argument(
                    given.tab().equals(tab.id())
                            && given.total().units() > paid
                            && !tab.amount().isLessThan(given.total()),
                    "the cheque is of another tab, was paid before, or exceeds the tab"));
        }

        /** What is paid afterwards. */
        public long total() {
            return cheque.map(given -> given.total().units()).orElse(paid);
        }

        @Override
        public Sender sender() {
            return Sender.ANY;
        }

        @Override
        public List<Payout> payouts() {
            return Stream.of(
                            Payout.unlessZero(tab.payee(), total() - paid),
                            Payout.unlessZero(
                                    Address.of(tab.payer()),
                                    closes ? tab.amount().units() - total() : 0))
                    .flatMap(List::stream)
                    .toList();
        }

        @Override
        public String word() {
            return closes ? "close-tab" : "settle";
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.settle(this);
        }
    }

    /**
     * How peers reach the other ledger.
     *
     * @param urls of its public listeners; none if its peers call ours
     */
    record Contact(List<WalletUrl> urls) {
        public static final int URLS_MAX = 4;

        public Contact {
            urls = List.copyOf(urls);
            Check.argument(urls.size() <= URLS_MAX, "another ledger has at most %s URLs", URLS_MAX);
        }
    }

    /**
     * The treasury opens this ledger's side of a partnership. Except in a parent, it reserves the limit.
     *
     * @param name under which members know the other ledger
     * @param treasury that of the other ledger
     * @param password peers ask for it before they show what the ledgers pay each other; it may be sealed
     * @param evidence the charter of the other ledger, and the validators to trust at first
     */
    record Open(
            Partnership terms,
            Partnership.Role role,
            String name,
            Address treasury,
            Contact contact,
            Hash password,
            Bytes evidence)
            implements PledgeAct {
        public Open {
            Partnership.requireName(name);
        }

        public Open withPassword(Hash other) {
            return new Open(terms, role, name, treasury, contact, other, evidence);
        }

        @Override
        public Pledge pledge() {
            return terms.pledge();
        }

        @Override
        public Sender sender() {
            return Sender.ACCOUNT;
        }

        @Override
        public Amount deposit() {
            return role == Partnership.Role.PARENT ? Amount.ZERO : terms.limit();
        }

        @Override
        public String word() {
            return "open";
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.open(this);
        }
    }

    /** An administrator replaces the URLs of the other ledger. */
    record Locate(Pledge pledge, Contact contact) implements PledgeAct {
        @Override
        public Sender sender() {
            return Sender.ROLE;
        }

        @Override
        public String word() {
            return "locate";
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.locate(this);
        }
    }

    /**
     * Adds a payment to the outbox.
     *
     * @param payeeName for the payer's own history, or empty
     */
    record Send(Pledge pledge, Remittance payment, String payeeName) implements PledgeAct {
        public Send {
            Grant.requireName(payeeName);
        }

        @Override
        public Sender sender() {
            return Sender.ACCOUNT;
        }

        @Override
        public Amount deposit() {
            return payment.amount();
        }

        @Override
        public String word() {
            return "send";
        }

        @Override
        public Optional<Foreigner> foreigner(int index) {
            return Optional.of(new Foreigner(payment.payee(), payeeName));
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.send(this);
        }
    }

    /** Moves the trust to later validators of the other ledger. */
    record Follow(Partnership terms, Partnership.Anchor from, Partnership.Anchor to, Bytes evidence)
            implements PledgeAct {
        public Follow {
            Check.argument(
                    to.slot().isAfter(from.slot()) && !to.validators().equals(from.validators()),
                    "the validators are no later ones");
        }

        @Override
        public Pledge pledge() {
            return terms.pledge();
        }

        @Override
        public Sender sender() {
            return Sender.ANY;
        }

        @Override
        public String word() {
            return "follow";
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.follow(this);
        }
    }

    /**
     * A final state of the other ledger.
     *
     * @param signed by which validators; empty for the state of a child that its parent has stored
     * @param timeMillis of its block; 0 if it is not signed
     */
    record Sighting(Hash root, Optional<Partnership.Anchor> signed, long timeMillis, Partnership.Status status) {
        public Sighting {
            ExactNumber.require(timeMillis, "time");
            Check.argument(signed.isPresent() || timeMillis == 0, "only a signed state has a time");
        }
    }

    /**
     * Confirms what has arrived at the other ledger, and pays what it has sent.
     *
     * @param confirmed the digest of this ledger's outbox at the total that the other has received
     */
    record Report(Pledge pledge, Sighting seen, Hash confirmed, Remittance.Batch batch, Bytes evidence)
            implements PledgeAct {
        public Report {
            Check.argument(
                    !batch.payments().isEmpty() || batch.equals(Remittance.Batch.NONE), "a position without payments");
        }

        @Override
        public Sender sender() {
            return Sender.ANY;
        }

        @Override
        public List<Payout> payouts() {
            return batch.payments().stream()
                    .map(payment -> new Payout(payment.payee(), payment.amount(), payment.reference()))
                    .toList();
        }

        @Override
        public String word() {
            return "report";
        }

        @Override
        public Optional<Foreigner> foreigner(int index) {
            return Optional.of(new Foreigner(
                    batch.payments().get(index).payer(),
                    batch.payments().get(index).payerName()));
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.report(this);
        }
    }

    /** An administrator ends a partnership; after the silence of a child, any member of its parent can. */
    record End(Pledge pledge) implements PledgeAct {
        @Override
        public Sender sender() {
            return Sender.ROLE;
        }

        @Override
        public String word() {
            return "end";
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.end(this);
        }
    }

    /** Gives the next payments that have not arrived back to their payers. */
    record Return(Pledge pledge, Remittance.Batch batch) implements PledgeAct {
        @Override
        public Sender sender() {
            return Sender.ANY;
        }

        @Override
        public List<Payout> payouts() {
            return batch.payments().stream()
                    .map(payment -> new Payout(payment.payer(), payment.amount(), payment.reference()))
                    .toList();
        }

        @Override
        public String word() {
            return "return";
        }

        @Override
        public Optional<Foreigner> foreigner(int index) {
            return Optional.of(new Foreigner(batch.payments().get(index).payee(), ""));
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.giveBack(this);
        }
    }

    /**
     * Where the balance of an account of a child goes in the parent.
     *
     * @param account its first key
     * @param approvals of its signers in the child; none if it goes to the member with the same key
     */
    record Choice(PublicKey account, Address payee, List<Recovery.Approval> approvals) {
        public Choice {
            approvals = List.copyOf(approvals);
            Check.argument(approvals.size() <= Signers.KEYS_MAX, "a choice has too many signatures");
            Check.argument(!approvals.isEmpty() || Address.of(account).equals(payee), "another payee needs signatures");
        }

        /** The choice that needs no signature. */
        public static Choice same(PublicKey account) {
            return new Choice(account, Address.of(account), List.of());
        }

        /** The choice of an account whose first key signs alone. */
        public static Choice signed(Pledge pledge, KeyPair key, Address payee) {
            PublicKey account = key.publicKey();
            return new Choice(
                    account, payee, List.of(new Recovery.Approval(account, key.sign(digest(pledge, account, payee)))));
        }

        /** What the signers sign. */
        public static Hash digest(Pledge pledge, PublicKey account, Address payee) {
            return Pledge.Tag.EXIT.of(
                    pledge.id().toArray(), account.toArray(), payee.bytes().toArray());
        }

        public boolean isTrulySigned(Pledge pledge, SignatureRule rule) {
            Hash digest = digest(pledge, account, payee);
            return approvals.stream().allMatch(each -> rule.accepts(each.operator(), digest, each.signature()));
        }
    }

    /** The last final balance of an account of a child. */
    record Balance(Choice choice, Amount amount) {
        public Balance {
            Check.argument(!amount.isZero(), "a balance of zero units");
            Pledge.requireTotal(amount.units());
        }
    }

    /**
     * Pays balances of a child in its parent.
     *
     * @param evidence the paths of the accounts and their signers, in the state that the parent has stored
     */
    record Exit(Pledge pledge, List<Balance> balances, Bytes evidence) implements PledgeAct {
        public static final int BALANCES_MAX = 64;

        public Exit {
            balances = List.copyOf(balances);
            long accounts = balances.stream()
                    .map(each -> each.choice().account())
                    .distinct()
                    .count();
            Check.argument(
                    accounts == balances.size() && accounts >= 1 && accounts <= BALANCES_MAX,
                    "an exit has 1 to %s different accounts",
                    BALANCES_MAX);
        }

        public long units() {
            return balances.stream().mapToLong(each -> each.amount().units()).sum();
        }

        @Override
        public Sender sender() {
            return Sender.ANY;
        }

        @Override
        public List<Payout> payouts() {
            return balances.stream()
                    .map(each -> new Payout(each.choice().payee(), each.amount(), ""))
                    .toList();
        }

        @Override
        public String word() {
            return "exit";
        }

        @Override
        public Optional<Foreigner> foreigner(int index) {
            return Optional.of(
                    new Foreigner(Address.of(balances.get(index).choice().account()), ""));
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.exit(this);
        }
    }

    /** Gives all that is left of a partnership to this ledger's treasury. */
    record Release(Pledge pledge, Address treasury, Amount amount) implements PledgeAct {
        @Override
        public Sender sender() {
            return Sender.ANY;
        }

        @Override
        public List<Payout> payouts() {
            return Payout.unlessZero(treasury, amount.units());
        }

        @Override
        public String word() {
            return "release";
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.release(this);
        }
    }

    /**
     * In the parent of a checked child: names the owner of an account, and may give notice. The owner sends it, or the
     * account's key without a fee.
     *
     * @param choice its payee is the owner
     * @param total the child must report that the account has spent so much; 0 gives no notice
     */
    record Leave(Pledge pledge, Choice choice, long total) implements PledgeAct {
        public Leave {
            ExactNumber.require(total, "total");
            Check.argument(
                    choice.approvals().size() <= 1
                            && choice.approvals().stream()
                                    .allMatch(each -> each.operator().equals(choice.account())),
                    "only the key of an account names its owner");
        }

        @Override
        public Sender sender() {
            return Sender.ANY;
        }

        @Override
        public String word() {
            return "leave";
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.leave(this);
        }
    }

    /** In a checked child: serves a notice, as if the account had sent this payment to its owner. */
    record Withdraw(Pledge pledge, Remittance payment) implements PledgeAct {
        public Withdraw {
            Check.argument(
                    payment.payerName().isEmpty() && payment.reference().isEmpty(),
                    "a text that the payer has not signed");
        }

        @Override
        public Sender sender() {
            return Sender.ANY;
        }

        @Override
        public String word() {
            return "withdraw";
        }

        @Override
        public Optional<Foreigner> foreigner(int index) {
            return Optional.of(new Foreigner(payment.payee(), ""));
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.withdraw(this);
        }
    }

    /** One method for each act. Those of version 4 are encoded as reports without payments, which is their default. */
    interface Cases<R> {
        R openTab(OpenTab act);

        R notice(Notice act);

        R settle(Settle act);

        R open(Open act);

        R locate(Locate act);

        R send(Send act);

        R follow(Follow act);

        R report(Report act);

        R end(End act);

        R giveBack(Return act);

        R exit(Exit act);

        R release(Release act);

        default R leave(Leave act) {
            return report(PledgeCodec.asReport(act));
        }

        default R withdraw(Withdraw act) {
            return report(PledgeCodec.asReport(act));
        }
    }
}

package org.kindling.peer.lab.scenario.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Partnership.Role;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.proof.Evidence;

/** An auditor's notes about tabs and partnerships. As {@link BooksAudit}, it shares no code with the rules. */
final class PledgesAudit {
    private static final long NEVER = Long.MAX_VALUE / 2;
    private static final long CLAIM_MILLIS = Duration.ofDays(400).toMillis();

    private final Map<Tab, TabNotes> tabs = new LinkedHashMap<>();
    private final Map<Pledge, Side> sides = new LinkedHashMap<>();
    private final Powers powers;
    private final Consumer<String> finding;
    private final BiConsumer<PublicKey, Long> debit;
    private final BiConsumer<Address, Long> credit;

    private static final class TabNotes {
        private long paid;
        private boolean isClosed;
        private long noticeFrom = NEVER;
    }

    /** One side of a partnership. An auditor does not know the pauses, so each time is the earliest one. */
    private static final class Side {
        private final Partnership terms;
        private final Role role;
        private final long openedAt;
        private final List<Remittance> underWay = new ArrayList<>();
        private final Set<PublicKey> exited = new HashSet<>();
        private Optional<CheckedAudit> checked = Optional.empty();
        private long held;
        private long confirmed;
        private long returned;
        private long received;
        private long slot;
        private boolean hasSeenOther;
        private boolean isDecided;
        private boolean hasPaidOut;
        private boolean isReleased;
        private long endedAt = NEVER;
        private long noticeFrom = NEVER;

        Side(Partnership terms, Role role, long openedAt) {
            this.terms = terms;
            this.role = role;
            this.openedAt = openedAt;
        }

        long unitsUnderWay() {
            return underWay.stream().mapToLong(one -> one.amount().units()).sum();
        }

        /** No deposit comes back from a checked child. */
        void keepDeposits() {
            confirmed += unitsUnderWay();
            underWay.clear();
        }

        boolean hasEnded() {
            return endedAt != NEVER;
        }

        void end(long now) {
            endedAt = now;
            noticeFrom = role == Role.PARTNER ? now : NEVER;
            isDecided |= !hasSeenOther && role != Role.CHILD;
        }

        boolean isForfeited(long now) {
            return role == Role.PARENT && now >= endedAt + CLAIM_MILLIS;
        }
    }

    /** @param credit also takes negative units */
    PledgesAudit(
            Powers powers,
            Consumer<String> finding,
            BiConsumer<PublicKey, Long> debit,
            BiConsumer<Address, Long> credit) {
        this.powers = powers;
        this.finding = finding;
        this.debit = debit;
        this.credit = credit;
    }

    /** A fork keeps the tabs and ends the partnerships; all notices begin anew. */
    void fork(long now) {
        tabs.values().forEach(notes -> notes.noticeFrom = NEVER);
        sides.values().forEach(side -> side.end(now));
    }

    List<Tab> tabs() {
        return List.copyOf(tabs.keySet());
    }

    List<Pledge> partnerships() {
        return List.copyOf(sides.keySet());
    }

    /** Whether this is a child that has ended, in which no units may move. */
    boolean isFrozen() {
        return sides.values().stream().anyMatch(side -> side.role == Role.CHILD && side.hasEnded());
    }

    private boolean isChild() {
        return sides.values().stream().anyMatch(side -> side.role == Role.CHILD);
    }

    void book(PublicKey sender, Payload.Pledging payload, long now) {
        PledgeAct act = payload.act();
        if (act instanceof PledgeAct.OpenTab
                || act instanceof PledgeAct.Open
                || sides.containsKey(act.pledge())
                || act.tabConcerned().filter(tabs::containsKey).isPresent()) {
            act.fold(new Booking(sender, now)).run();
        } else {
            finding.accept("an act of a pledge that was never opened");
        }
    }

    void compare(StateView state) {
        tabs.forEach((tab, notes) -> expect(
                state.tab(tab.pledge())
                        .equals(new Tab.Status(notes.isClosed ? Tab.Stage.CLOSED : Tab.Stage.OPEN, notes.paid)),
                "the state has another stage or total of a tab"));
        sides.forEach((pledge, side) -> {
            StoredPartner stored = state.partner(pledge);
            side.checked.ifPresent(accounts -> accounts.compare(stored));
            if (side.checked.isPresent() && !stored.stage().isBefore(Partnership.Stage.DECIDED)) {
                side.keepDeposits();
            }
            expect(
                    stored.confirmed() == side.confirmed
                            && stored.returned() == side.returned
                            && stored.received() == side.received
                            && stored.underWay() == side.unitsUnderWay()
                            && stored.held() == side.held,
                    "the state has other totals of a partnership");
            expect(
                    stored.status().hasEnded() == side.hasEnded()
                            && (stored.stage() == Partnership.Stage.ENDED) == side.isReleased,
                    "the state has another stage of a partnership");
            expect(side.exited.stream().allMatch(stored::hasExited), "the state has forgotten an exit");
        });
    }

    private void expect(boolean condition, String otherwise) {
        if (!condition) {
            finding.accept(otherwise);
        }
    }

    private final class Booking implements PledgeAct.Cases<Runnable> {
        private final PublicKey sender;
        private final long now;

        Booking(PublicKey sender, long now) {
            this.sender = sender;
            this.now = now;
        }

        private void reserve(Pledge pledge, long units) {
            debit.accept(sender, units);
            credit.accept(pledge.address(), units);
        }

        private void pay(Pledge pledge, Address payee, long units) {
            credit.accept(pledge.address(), -units);
            credit.accept(payee, units);
        }

        private void pay(Side side, Address payee, Amount amount) {
            side.held -= amount.units();
            expect(side.held >= side.unitsUnderWay(), "a partnership pays more than its limit");
            pay(side.terms.pledge(), payee, amount.units());
        }

        private TabNotes openNotes(Tab tab) {
            TabNotes notes = Objects.requireNonNull(tabs.get(tab));
            expect(!notes.isClosed, "an act of a closed tab");
            return notes;
        }

        private Side side(PledgeAct act) {
            Side side = Objects.requireNonNull(sides.get(act.pledge()));
            expect(!side.isReleased, "an act of a partnership that is over");
            return side;
        }

        private Side decided(PledgeAct act) {
            Side side = side(act);
            expect(
                    side.isDecided || now >= side.noticeFrom + side.terms.noticeMillis() || side.isForfeited(now),
                    "a partnership is paid out before the end of its notice");
            side.isDecided = true;
            side.hasPaidOut = true;
            side.checked.ifPresent(any -> side.keepDeposits());
            return side;
        }

        @Override
        public Runnable openTab(PledgeAct.OpenTab act) {
            return () -> {
                expect(sender.equals(act.tab().payer()) && !isChild(), "a tab of another payer, or in a child");
                expect(tabs.put(act.tab(), new TabNotes()) == null, "a tab is opened twice");
                reserve(act.pledge(), act.tab().amount().units());
            };
        }

        @Override
        public Runnable notice(PledgeAct.Notice act) {
            return () -> {
                TabNotes notes = openNotes(act.tab());
                expect(sender.equals(act.tab().payer()) || powers.isAdmin(sender), "a notice of a stranger");
                expect(now >= act.tab().untilMillis() && notes.noticeFrom == NEVER, "an early or second notice");
                notes.noticeFrom = now;
            };
        }

        @Override
        public Runnable settle(PledgeAct.Settle act) {
            return () -> {
                Tab tab = act.tab();
                TabNotes notes = openNotes(tab);
                act.cheque().ifPresent(cheque -> {
                    long total = cheque.total().units();
                    expect(cheque.isTrulySigned(tab.signer(), SignatureRule.best()), "a forged cheque is paid");
                    expect(total > notes.paid && total <= tab.amount().units(), "an old or uncovered cheque is paid");
                    pay(act.pledge(), tab.payee(), total - notes.paid);
                    notes.paid = total;
                });
                if (act.closes()) {
                    long rest = tab.amount().units() - notes.paid;
                    expect(
                            rest == 0
                                    || Address.of(sender).equals(tab.payee())
                                    || now >= notes.noticeFrom + tab.noticeMillis(),
                            "a tab is closed without its payee, before the end of a notice");
                    pay(act.pledge(), Address.of(tab.payer()), rest);
                    notes.isClosed = true;
                }
            };
        }

        @Override
        public Runnable open(PledgeAct.Open act) {
            return () -> {
                Side side = new Side(act.terms(), act.role(), now);
                expect(powers.isTreasury(sender) && !isChild(), "a partnership without the treasury, or of a child");
                expect(sides.put(act.pledge(), side) == null, "a partnership is opened twice");
                side.held = act.role() == Role.PARENT ? 0 : act.terms().limit().units();
                reserve(act.pledge(), side.held);
                side.checked = Evidence.decode(act.evidence())
                        .filter(given -> given.isChecked() && act.role() == Role.PARENT)
                        .flatMap(Evidence::charter)
                        .map(child -> new CheckedAudit(child.network(), PledgesAudit.this::expect));
            };
        }

        @Override
        public Runnable locate(PledgeAct.Locate act) {
            return () -> expect(powers.isAdmin(sender), "a member changes the URLs of a partner");
        }

        @Override
        public Runnable send(PledgeAct.Send act) {
            return () -> {
                Side side = side(act);
                expect(side.hasSeenOther && !side.hasEnded(), "a payment to a ledger that is no partner");
                expect(act.payment().payer().equals(Address.of(sender)), "a payment in the name of another account");
                side.underWay.add(act.payment());
                side.checked.ifPresent(accounts -> accounts.deposit(act.payment()));
                side.held += act.payment().amount().units();
                expect(
                        side.held
                                <= (side.role == Role.PARTNER ? 2 : 1)
                                        * side.terms.limit().units(),
                        "more is sent than the other ledger can pay");
                reserve(act.pledge(), act.payment().amount().units());
            };
        }

        @Override
        public Runnable follow(PledgeAct.Follow act) {
            return () -> {
                Side side = side(act);
                expect(act.to().slot().value() > side.slot && !side.hasPaidOut, "the trust moves back, or too late");
                side.slot = act.to().slot().value();
            };
        }

        @Override
        public Runnable report(PledgeAct.Report act) {
            return () -> {
                Side side = side(act);
                Partnership.Status status = act.seen().status();
                side.checked.ifPresent(accounts -> accounts.report(act, now));
                while (side.confirmed < status.received() && !side.underWay.isEmpty()) {
                    expect(!side.hasPaidOut, "a payment is confirmed after the decision");
                    side.confirmed += side.underWay.remove(0).amount().units();
                }
                boolean isBeyondFork = side.hasEnded() && side.underWay.isEmpty() && side.confirmed < status.received();
                expect(side.confirmed == status.received() || isBeyondFork, "a total is confirmed that was never sent");
                if (!act.batch().payments().isEmpty()) {
                    expect(act.batch().before() == side.received, "a payment arrives twice, or is left out");
                    expect(side.role == Role.PARENT || !side.hasEnded(), "a payment arrives after the end");
                }
                for (Remittance payment : act.batch().payments()) {
                    side.received += payment.amount().units();
                    pay(side, payment.payee(), payment.amount());
                }
                act.seen().signed().ifPresent(any -> see(side, status));
            };
        }

        private void see(Side side, Partnership.Status status) {
            expect(!side.hasPaidOut, "a state of the other ledger counts after the decision");
            side.hasSeenOther = true;
            if (status.hasEnded()) {
                side.endedAt = Math.min(side.endedAt, now);
                side.isDecided = side.role != Role.CHILD;
            } else if (side.role == Role.PARENT && side.hasEnded() && side.checked.isEmpty()) {
                side.noticeFrom = Math.min(side.noticeFrom, now);
            }
        }

        @Override
        public Runnable end(PledgeAct.End act) {
            return () -> {
                Side side = side(act);
                boolean isSilent = side.role == Role.PARENT && now >= side.openedAt + side.terms.silenceMillis();
                expect(powers.isAdmin(sender) || isSilent && powers.isMember(sender), "a stranger ends a partnership");
                expect(
                        !side.hasEnded() || side.checked.isPresent() && side.noticeFrom == NEVER,
                        "a partnership ends twice");
                side.end(now);
                side.checked.ifPresent(any -> side.noticeFrom = now);
            };
        }

        @Override
        public Runnable giveBack(PledgeAct.Return act) {
            return () -> {
                Side side = decided(act);
                for (Remittance payment : act.batch().payments()) {
                    expect(
                            !side.underWay.isEmpty() && side.underWay.remove(0).equals(payment),
                            "a payment comes back that is not under way");
                    side.returned += payment.amount().units();
                    pay(side, payment.payer(), payment.amount());
                }
            };
        }

        @Override
        public Runnable exit(PledgeAct.Exit act) {
            return () -> {
                side(act).checked.ifPresent(accounts -> exit(accounts, act));
                Side side = decided(act);
                expect(side.role == Role.PARENT, "an exit from a ledger that is no child");
                for (PledgeAct.Balance balance : act.balances()) {
                    PublicKey account = balance.choice().account();
                    expect(side.exited.add(account), "an account exits twice");
                    expect(
                            !balance.choice().approvals().isEmpty()
                                    || side.checked.isPresent()
                                    || powers.isMember(account)
                                    || powers.isTreasury(account),
                            "an exit without a signature goes to a stranger");
                    pay(side, balance.choice().payee(), balance.amount());
                }
            };
        }

        private void exit(CheckedAudit accounts, PledgeAct.Exit act) {
            Side side = side(act);
            for (PledgeAct.Balance balance : act.balances()) {
                Address account = Address.of(balance.choice().account());
                if (accounts.waits(account, now - side.terms.noticeMillis())) {
                    side.endedAt = Math.min(side.endedAt, now);
                    side.isDecided = true;
                }
                accounts.payOwner(account, balance.choice().payee(), balance.amount());
            }
        }

        @Override
        public Runnable leave(PledgeAct.Leave act) {
            return () -> side(act).checked.orElseThrow().leave(sender, act, now);
        }

        /** The audit of the parent knows the notice. */
        @Override
        public Runnable withdraw(PledgeAct.Withdraw act) {
            return () -> {
                Side side = side(act);
                expect(side.role == Role.CHILD && !side.hasEnded(), "a withdrawal outside a running child");
                side.underWay.add(act.payment());
                side.held += act.payment().amount().units();
                pay(act.pledge(), act.payment().payer(), -act.payment().amount().units());
            };
        }

        @Override
        public Runnable release(PledgeAct.Release act) {
            return () -> {
                Side side = decided(act);
                expect(
                        side.underWay.isEmpty()
                                && (side.role != Role.PARENT || side.held == 0 || side.isForfeited(now)),
                        "the treasury gets units that others can claim");
                powers.treasury().ifPresent(key -> pay(side, Address.of(key), Amount.of(Math.max(0, side.held))));
                side.isReleased = true;
            };
        }
    }
}

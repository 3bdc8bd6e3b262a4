package org.kindling.peer.lab.search;

import static org.kindling.peer.lab.scenario.membership.LabClub.view;

import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.kindling.api.books.RequestAnswer;
import org.kindling.club.BankDate;
import org.kindling.club.BankMatching;
import org.kindling.club.BooksView;
import org.kindling.club.DuesPlan;
import org.kindling.club.HandoverPlan;
import org.kindling.club.ImportPlan;
import org.kindling.club.Plan;
import org.kindling.club.RemovalPlan;
import org.kindling.club.WriteOffPlan;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.pledge.SimulatedTabs;
import org.kindling.peer.lab.scenario.rules.LabTreasurer;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.membership.MemberRole;

/**
 * The operator as a treasurer who carries out the real plans at one peer, and repeats each wish. Each concerns a new
 * member, so that its account alone shows what a plan has done.
 */
final class PlansCheck {
    private static final PublicKey TREASURY = Founding.FOUNDER.publicKey();
    private static final Amount UNITS = Amount.of(10);

    private final SmallClub club;
    private final MemberCommands commands;
    private final LabPeer at;
    private final LabTreasurer office;
    private final StateView state;

    /** @param at a running peer */
    PlansCheck(SmallClub club, MemberCommands commands, LabPeer at, LabTreasurer office) {
        this.club = club;
        this.commands = commands;
        this.at = at;
        this.office = office;
        this.state = view(at)::account;
    }

    /** Two months that have begun, twice, and then three. The member agrees to all that it is asked. */
    void setDues(Runnable collect) {
        KeyPair member = newcomer();
        Address account = Founding.addressOf(member);
        LocalDate first = LocalDate.ofInstant(club.simulation().now(), ZoneOffset.UTC)
                .withDayOfMonth(1)
                .minusMonths(3);
        for (int periods : List.of(2, 2, 3)) {
            DuesPlan.Wish wish = new DuesPlan.Wish(
                    Address.of(TREASURY),
                    List.of(new Payload.Ask.Share(member.publicKey(), UNITS)),
                    Purpose.of(Purpose.Kind.DUES, ""),
                    new Schedule(first.toEpochDay(), 0, 1, periods),
                    /* replaces= */ true,
                    /* asksAgain= */ true);
            carryOut(books -> DuesPlan.of(books, wish));
        }
        for (RequestAnswer asked : books().requests(account, /* isOnlyAlive= */ true)) {
            office.sendAlone(member, new Payload.Answer(BooksView.terms(asked), Payload.Answer.Action.ACCEPT));
        }
        office.settle();
        collect.run();
        office.settle();
        expect(state.debt(account), 3, "dues-collected-once", "a period of dues is collected twice");
    }

    /** The member spends on credit, and borrows as much for a tab that it never uses. */
    void forgive() {
        KeyPair member = newcomer();
        WriteOffPlan.Wish wish = new WriteOffPlan.Wish(
                Founding.addressOf(member), Optional.empty(), WriteOffPlan.PURPOSE, /* isForced= */ false);
        aroundATab(member, () -> carryOut(books -> WriteOffPlan.of(books, wish)));
    }

    /** The same with a removal. */
    void seeOff() {
        KeyPair member = newcomer();
        RemovalPlan.Wish wish = new RemovalPlan.Wish(member.publicKey(), /* writesOff= */ true, /* isForced= */ false);
        aroundATab(member, () -> {
            if (RemovalPlan.of(books(), wish).refusal().isEmpty() && assign(member.publicKey(), Optional.empty())) {
                carryOut(books -> RemovalPlan.of(books, wish));
            }
        });
    }

    private void aroundATab(KeyPair member, Runnable writeOff) {
        Address account = Founding.addressOf(member);
        long until = club.simulation().now().plus(Duration.ofDays(1)).toEpochMilli();
        Tab tab = new Tab(
                member.publicKey(),
                Founding.addressOf(Founding.EVE),
                member.publicKey(),
                UNITS,
                until,
                SimulatedTabs.NOTICE.toMillis(),
                /* serial= */ 0);
        club.watch(tab.pledge().address());
        office.sendAlone(member, Payload.Booking.to(tab.payee(), UNITS, Purpose.NONE));
        office.sendAlone(member, Payload.Pledging.of(new PledgeAct.OpenTab(tab)));
        office.settle();
        boolean hasBorrowed = state.debt(account) > UNITS.units();
        writeOff.run();
        office.send(
                Founding.EVE.publicKey(),
                Payload.Pledging.of(new PledgeAct.Settle(tab, 0, Optional.empty(), /* closes= */ true)));
        office.settle();
        writeOff.run();
        if (hasBorrowed) {
            long net = state.account(account).balance().units() - state.debt(account);
            expect(net, 0, "debt-written-off", "a member that has paid in nothing owns money");
        }
    }

    /** One transfer in a bank's file, in that file again, and in other words. */
    void importDeposits() {
        Address account = Founding.addressOf(newcomer());
        LocalDate day = LocalDate.ofInstant(club.simulation().now(), ZoneOffset.UTC);
        Purpose purpose = Purpose.of(Purpose.Kind.DEPOSIT, new BankDate(day).transferReference());
        for (int wording : List.of(1, 1, 2)) {
            Hash mark = Hash.sha256(account.bytes().toArray(), new byte[] {(byte) wording});
            BankMatching.Traces traces = new BankMatching.Traces(List.of(mark), List.of(day), List.of(UNITS.units()));
            BankMatching.Transfer transfer = new BankMatching.Transfer(
                    1,
                    day,
                    UNITS.units(),
                    /* isReturn= */ false,
                    traces,
                    new BankMatching.Party(Optional.of(account), Optional.of(account), /* isAssigned= */ false),
                    BankMatching.Reply.NONE);
            carryOut(books -> {
                BankMatching.Ledger ledger = new BankMatching.Ledger(
                        books.deposits(account), List.of(), used -> books.isBooked(TREASURY, used), LocalDate.MIN);
                List<ImportPlan.Row> rows =
                        BankMatching.of(List.of(transfer), ledger, BankMatching.Wish.STRICT).matches().values().stream()
                                .filter(match -> match.finding() == BankMatching.Finding.NEW)
                                .map(match -> new ImportPlan.Row(match.mark(), UNITS, purpose, Optional.of(account)))
                                .toList();
                return ImportPlan.of(books, new ImportPlan.Wish(TREASURY, signer(), rows));
            });
        }
        expect(state.account(account).balance().units(), 1, "row-booked-once", "a transfer is booked twice");
    }

    /** The founder stays an administrator, because the other events need its key. */
    void passOn(int variant) {
        office.adopt();
        PublicKey successor = (variant == 0
                        ? newcomer()
                        : List.of(Founding.ANNA, Founding.BOB, Founding.EVE).get(variant - 1))
                .publicKey();
        if (!isReady()) {
            return;
        }
        PublicKey leaving = signer();
        HandoverPlan plan = HandoverPlan.of(books(), leaving, successor);
        if (plan.promotion().isPresent()
                && !assign(books().signers(successor).keys().get(0), plan.promotion())) {
            return;
        }
        carryOut(books -> plan.change());
        if (plan.signers().equals(Optional.of(books().signers(TREASURY)))) {
            boolean hasResigned =
                    plan.demotion().isPresent() && !leaving.equals(TREASURY) && assign(leaving, plan.demotion());
            club.count(hasResigned ? "treasurer-resigned" : "treasury-passed-on");
            Plan<?> again = HandoverPlan.of(books(), leaving, successor).change();
            if (books().signsFor(leaving, TREASURY) || !again.payloads().isEmpty()) {
                club.fail(ClubProperty.PLANS, "a handover is not complete after its steps");
            }
        }
    }

    /** Less than expected is no fault: the network may have stalled. */
    private void expect(long units, int times, String reached, String exceeded) {
        if (units > times * UNITS.units()) {
            club.fail(ClubProperty.PLANS, exceeded);
        } else if (units == times * UNITS.units()) {
            club.count(reached);
        }
    }

    private void carryOut(Function<LabBooks, Plan<?>> planning) {
        if (isReady()) {
            planning.apply(books()).payloads().forEach(payload -> office.send(TREASURY, payload));
            office.settle();
        }
    }

    /** As for a command, all transactions of the treasury must be in blocks, and the peer must have all of those. */
    private boolean isReady() {
        Address account = Address.of(TREASURY);
        return state.treasury().isPresent()
                && !view(at).history().hasGap()
                && view(at).nextNonce(account) == state.account(account).nonce();
    }

    private KeyPair newcomer() {
        office.allowCredit();
        KeyPair member = commands.admit(at);
        office.settle();
        office.allowCredit(member.publicKey());
        return member;
    }

    /** @return whether the key has that role now */
    private boolean assign(PublicKey key, Optional<MemberRole> role) {
        commands.decide(at, key, role);
        office.settle();
        return state.member(key).role().equals(role);
    }

    private PublicKey signer() {
        return books().signers(TREASURY).keys().get(0);
    }

    private LabBooks books() {
        return new LabBooks(at, Founding.sorted(club.people()));
    }
}

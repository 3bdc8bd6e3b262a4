package org.kindling.peer.lab.search;

import static org.kindling.peer.lab.scenario.membership.LabClub.view;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.rules.LabTreasurer;
import org.kindling.peer.lab.scenario.rules.LedgerAudit;
import org.kindling.peer.lab.scenario.rules.Powers;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Transaction;

/** Who may still take what: the trials of former and lone keys, and the events in which another member interferes. */
final class PowersCheck {
    private static final int SEQUENCES = 3;
    private static final int THOROUGH_SEQUENCES = 60;
    private static final int WAIT_SLOTS = 60;
    private static final Amount UNITS = Amount.of(10);
    private static final PublicKey PAYEE = Founding.EVE.publicKey();

    private final SmallClub club;
    private final MemberCommands commands;
    private final BooksCheck books;
    private final SplittableRandom random;

    /** The keys and roles with which the trials have run. */
    private final Set<List<?>> tried = new HashSet<>();

    private int orders;

    PowersCheck(SmallClub club, MemberCommands commands, BooksCheck books) {
        this.club = club;
        this.commands = commands;
        this.books = books;
        this.random = club.simulation().random().stream("trials");
    }

    /** Runs the trials at the head of a peer, if keys or roles are new. */
    void look(LabPeer at) {
        check(at, SEQUENCES);
    }

    /** Once more, with all requests and pledges. */
    void finish(LabPeer at) {
        LedgerAudit audit = club.audit(at);
        if (!audit.requests().isEmpty() || StateView.of(view(at)::account).pledges() > 0) {
            tried.clear();
        }
        look(at);
    }

    private void check(LabPeer at, int sequences) {
        LedgerAudit audit = club.audit(at);
        Powers powers = audit.powers();
        if (!powers.areBounded()) {
            return;
        }
        new FormerKeys(club, audit, tried::add).check(view(at));
        List<List<PublicKey>> signers = Stream.of(Founding.FOUNDER, Founding.ANNA, Founding.BOB)
                .map(person -> powers.able(person.publicKey()))
                .toList();
        if (tried.add(List.of(sequences, signers, powers.admins(), powers.treasury()))) {
            LoneKey.check(club, audit, random, sequences);
            new TreasuryCheck(club, commands, books, at).recoverLostKeys();
        }
    }

    // ------------------------------------------------------------------ events

    void share(LabPeer at, int variant) {
        List<KeyPair> people = List.of(Founding.ANNA, Founding.BOB, Founding.EVE, Founding.FOUNDER);
        books.at(at).allowCredit();
        books.at(at).share(people.subList(variant / 2, variant / 2 + 2 + variant % 2));
    }

    void overreach(LabPeer at, int variant) {
        if (club.audit(at).powers().signers(Founding.FOUNDER.publicKey()).needed() == 1) {
            share(at, variant);
        }
        check(at, THOROUGH_SEQUENCES);
    }

    /** The audit judges what is collected from the deposit. */
    void copyKey(LabPeer at) {
        LabTreasurer office = books.at(at);
        PublicKey owner = Founding.ANNA.publicKey();
        Request order = order(owner, Amount.of(500), today().minusYears(20));
        office.adopt();
        office.send(owner, new Payload.Answer(order, Payload.Answer.Action.ACCEPT));
        office.settle();
        commands.replaceKey(at);
        office.settle();
        office.send(
                owner,
                random.nextBoolean()
                        ? new Payload.Answer(order, Payload.Answer.Action.STOP)
                        : new Payload.Notarisation(order.id()));
        office.deposit(List.of(Founding.ANNA), order.amount().units());
    }

    /** @param advice lets the operator act, as after any weeks without a block */
    void stopInOutage(LabPeer at, Runnable advice) {
        KeyPair payer = funded(at);
        Request order = order(payer.publicKey(), UNITS, today().plusDays(3));
        books.at(at).sendAlone(payer, new Payload.Answer(order, Payload.Answer.Action.ACCEPT));
        books.at(at).settle();
        boolean isSound = club.isSound() && club.audit(at).powers().areBounded();
        List<LabPeer> others = stopAllBut(at);
        Transaction stop = books.at(at).send(order.payer(), new Payload.Answer(order, Payload.Answer.Action.STOP));
        boolean isAcknowledged = view(at).waiting(stop.id()).isPresent();
        club.pauseForWeeks();
        others.forEach(club::start);
        club.awaitRest(WAIT_SLOTS / 4);
        advice.run();
        books.collect();
        club.simulation().run(Founding.SLOT.multipliedBy(4));
        club.start(at);
        StateView state = view(at)::account;
        if (isSound && isAcknowledged && club.awaitRest(WAIT_SLOTS) && club.isSound()) {
            club.count("stop-in-outage");
            if (!club.await(() -> state.progress(order).periods() == 0, WAIT_SLOTS)) {
                club.fail(ClubProperty.STOPS, "an order that was stopped in time is " + state.progress(order));
            }
        }
    }

    /** {@link Submissions} follows both payments to their ends. */
    void holdUp(LabPeer at) {
        KeyPair payer = funded(at);
        Payload.Ask ask = new Payload.Ask(
                List.of(new Payload.Ask.Share(payer.publicKey(), UNITS)), Purpose.NONE, Schedule.ONCE, 0);
        Request request = ask.requests(Address.of(PAYEE)).get(0);
        books.at(at).send(PAYEE, ask);
        books.at(at).settle();
        List<LabPeer> others = stopAllBut(at);
        books.at(at).sendAlone(payer, new Payload.Answer(request, Payload.Answer.Action.ACCEPT));
        books.at(at).sendAlone(payer, Payload.Booking.to(Address.of(PAYEE), UNITS, Purpose.NONE));
        club.stop(at);
        others.forEach(club::start);
        others.stream()
                .limit(1)
                .forEach(other ->
                        books.at(other).send(PAYEE, new Payload.Answer(request, Payload.Answer.Action.WITHDRAW)));
        club.awaitRest(WAIT_SLOTS / 2);
        club.start(at);
    }

    private KeyPair funded(LabPeer at) {
        books.at(at).adopt();
        KeyPair member = commands.admit(at);
        books.at(at).deposit(List.of(member), 2 * UNITS.units());
        books.at(at).settle();
        return member;
    }

    private List<LabPeer> stopAllBut(LabPeer machine) {
        List<LabPeer> others =
                club.running().stream().filter(other -> !other.equals(machine)).toList();
        others.forEach(club::stop);
        return others;
    }

    private Request order(PublicKey payer, Amount amount, LocalDate first) {
        return new Request(
                payer, Address.of(PAYEE), amount, Purpose.NONE, new Schedule(first.toEpochDay(), 0, 1, 300), orders++);
    }

    private LocalDate today() {
        return LocalDate.ofInstant(club.simulation().now(), ZoneOffset.UTC);
    }
}

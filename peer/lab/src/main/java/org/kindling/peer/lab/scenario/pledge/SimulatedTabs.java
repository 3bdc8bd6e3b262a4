package org.kindling.peer.lab.scenario.pledge;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredTabs;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.membership.LabClub;
import org.kindling.peer.lab.scenario.rules.LabTreasurer;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Tab;

/** Payers who open tabs and also cheat, and the tills of their payees. */
public final class SimulatedTabs {
    public static final Duration NOTICE = Duration.ofSeconds(8);

    private static final int UNITS_MAX = 2_000;
    private static final int OPEN_SECONDS_MAX = 40;

    private final SimulatedLedger ledger;
    private final List<KeyPair> members;
    private final SplittableRandom random;
    private final List<Held> tabs = new ArrayList<>();

    /** A tab, as its payer and its till know it. */
    private static final class Held {
        private final Tab tab;
        private final KeyPair payer;
        private final PublicKey payee;
        private final List<Cheque> accepted = new ArrayList<>();
        private long signed;
        private boolean isProven;
        private boolean isClosing;

        Held(Tab tab, KeyPair payer, PublicKey payee) {
            this.tab = tab;
            this.payer = payer;
            this.payee = payee;
        }

        long total() {
            return accepted.isEmpty() ? 0 : accepted.getLast().total().units();
        }

        Optional<Cheque> unsettled(long paid) {
            return total() > paid ? Optional.of(accepted.getLast()) : Optional.empty();
        }
    }

    public SimulatedTabs(Lockstep lockstep, SimulatedLedger ledger, List<KeyPair> members) {
        this.ledger = ledger;
        this.members = members;
        this.random = ledger.simulation().random().stream("tabs");
        lockstep.everyTick(this::watch);
    }

    /** A till settles by itself when it sees a notice. */
    private void watch() {
        for (LabPeer peer : tabs.isEmpty() ? List.<LabPeer>of() : ledger.running()) {
            StateView state = LabClub.view(peer)::account;
            tabs.stream()
                    .filter(held -> held.total() > 0 && StoredTabs.dueMillis(state, held.tab.pledge()) > 0)
                    .forEach(held -> settle(peer, held));
        }
    }

    /** Purchases on a tab, which is opened first if need be, and then any act. */
    public void use(LabPeer at, LabTreasurer office, Consumer<Address> watch) {
        List<Held> open = tabs.stream()
                .filter(held -> statusAt(at, held).stage() == Tab.Stage.OPEN)
                .toList();
        Held held = open.isEmpty() || random.nextInt(4) == 0 ? open(office, watch) : anyOf(open);
        for (int purchases = random.nextInt(4); purchases >= 0; purchases--) {
            buy(at, held);
        }
        List<Runnable> acts = List.of(
                () -> {},
                () -> settle(at, held),
                () -> close(at, office, held),
                () -> giveNotice(office, held),
                () -> cheat(at, office, held));
        anyOf(acts).run();
    }

    private Held open(LabTreasurer office, Consumer<Address> watch) {
        KeyPair payer = anyOf(members);
        PublicKey payee = anyOf(
                        members.stream().filter(key -> !key.equals(payer)).toList())
                .publicKey();
        Tab tab = new Tab(
                payer.publicKey(),
                Address.of(payee),
                payer.publicKey(),
                Amount.of(1L + random.nextInt(UNITS_MAX)),
                now() + 1_000L * random.nextInt(OPEN_SECONDS_MAX),
                NOTICE.toMillis(),
                tabs.size());
        Held held = new Held(tab, payer, payee);
        tabs.add(held);
        watch.accept(tab.pledge().address());
        if (random.nextBoolean()) {
            office.deposit(List.of(payer), tab.amount().units());
        } else {
            office.allowCredit();
        }
        office.settle();
        office.send(tab.payer(), Payload.Pledging.of(new PledgeAct.OpenTab(tab)));
        office.settle();
        return held;
    }

    /** The till misses one cheque in four, and the next one makes up for it. */
    private void buy(LabPeer at, Held held) {
        Address entry = StoredTabs.entry(held.tab.pledge());
        held.isProven |= LabClub.view(at)
                .prove(List.of(entry))
                .flatMap(proof -> proof.accounts().get(0).verify(proof.header().stateRoot()))
                .filter(account -> Tab.Status.of(account.nonce()).stage() == Tab.Stage.OPEN)
                .isPresent();
        long price = Math.min(held.tab.amount().units() - held.signed, 1L + random.nextInt(UNITS_MAX / 4));
        if (price > 0 && held.isProven && !held.isClosing && now() < held.tab.untilMillis()) {
            held.signed += price;
            if (random.nextInt(4) > 0) {
                held.accepted.add(Cheque.sign(held.tab.id(), Amount.of(held.signed), Amount.of(price), held.payer));
                ledger.simulation().faultCounts().count("cheque-accepted");
            }
        }
    }

    private static Tab.Status statusAt(LabPeer at, Held held) {
        return StateView.of(LabClub.view(at)::account).tab(held.tab.pledge());
    }

    private static void settle(LabPeer at, Held held) {
        long paid = statusAt(at, held).paid();
        boolean isUsedUp = held.total() == held.tab.amount().units();
        held.unsettled(paid)
                .ifPresent(cheque ->
                        SimulatedLedger.claim(at, new PledgeAct.Settle(held.tab, paid, Optional.of(cheque), isUsedUp)));
    }

    private static void close(LabPeer at, LabTreasurer office, Held held) {
        long paid = statusAt(at, held).paid();
        held.isClosing = true;
        office.send(
                held.payee,
                Payload.Pledging.of(new PledgeAct.Settle(held.tab, paid, held.unsettled(paid), /* closes= */ true)));
    }

    /** By any member, and perhaps too early. */
    private void giveNotice(LabTreasurer office, Held held) {
        office.send(
                random.nextBoolean() ? held.tab.payer() : anyOf(members).publicKey(),
                Payload.Pledging.of(new PledgeAct.Notice(held.tab)));
    }

    /** The payer tries to close the tab; the payee forges a cheque, and presents an old one as if nothing was paid. */
    private void cheat(LabPeer at, LabTreasurer office, Held held) {
        Tab tab = held.tab;
        long paid = statusAt(at, held).paid();
        PledgeAct closing = new PledgeAct.Settle(tab, paid, Optional.empty(), /* closes= */ true);
        if (StoredTabs.dueMillis(LabClub.view(at)::account, tab.pledge()) == 0) {
            SimulatedLedger.force(at, closing);
            office.send(tab.payer(), Payload.Pledging.of(closing));
        }
        Cheque forged =
                Cheque.sign(tab.id(), tab.amount(), tab.amount(), tab.pledge().collector());
        for (Cheque cheque : Stream.concat(
                        Stream.of(forged), held.accepted.stream().limit(1))
                .toList()) {
            office.send(
                    held.payee,
                    Payload.Pledging.of(new PledgeAct.Settle(tab, 0, Optional.of(cheque), /* closes= */ false)));
        }
    }

    /** The notices that would end the open tabs at this peer. */
    public List<Payload> notices(LabPeer at) {
        StateView state = SimulatedLedger.state(at);
        return tabs.stream()
                .filter(held -> statusAt(at, held).stage() == Tab.Stage.OPEN
                        && state.clockMillis() >= held.tab.untilMillis()
                        && StoredTabs.dueMillis(state, held.tab.pledge()) == 0)
                .<Payload>map(held -> Payload.Pledging.of(new PledgeAct.Notice(held.tab)))
                .toList();
    }

    public boolean areClosed(LabPeer at) {
        return tabs.stream().noneMatch(held -> statusAt(at, held).stage() == Tab.Stage.OPEN);
    }

    /** Whether each payee has just what its till has accepted. */
    public boolean arePaid(LabPeer at) {
        return tabs.stream().allMatch(held -> statusAt(at, held).paid() == held.total());
    }

    private long now() {
        return ledger.simulation().now().toEpochMilli();
    }

    private <T> T anyOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}

package org.kindling.client.tab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Tab;

/**
 * Visits each state that a till can reach with one tab, two sales, a network, its fork and the fork of that. Any answer
 * may follow any other, as with restores and old copies.
 */
final class TabRecordTest {
    private static final Tab TAB = Counter.tab(0);
    private static final Tab.Status MISSING = Tab.Status.of(0);
    private static final int SLOTS = 3;
    private static final List<Cheque> CHEQUES = List.of(Counter.cheque(TAB, 1, 1), Counter.cheque(TAB, 2, 1));
    private static final List<NetworkId> NETWORKS = Stream.of(0, 1, 2)
            .map(number -> new NetworkId(Hash.sha256(new byte[] {number.byteValue()})))
            .toList();

    /** @param wasClosed whether any peer has proven that */
    private record State(TabRecord record, int network, int slot, boolean wasClosed) {
        HeldTab tab() {
            return record.tab();
        }

        boolean sells() {
            return tab().isUsable(Counter.NOW.toEpochMilli());
        }

        State afterSale() {
            HeldTab sold = tab().with(CHEQUES.get((int) tab().total()), 0);
            return new State(
                    new TabRecord(sold, record.provenIn(), record.shownIn(), record.isInDoubt()),
                    network,
                    slot,
                    wasClosed);
        }
    }

    private record Answer(State before, int network, int slot, Optional<Tab.Status> proven) {
        boolean stays() {
            return network == before.network();
        }

        boolean isOld() {
            return stays() && slot < before.slot();
        }

        boolean isLater() {
            return !stays()
                    || (slot > before.slot()
                            && slot >= before.record().shownIn().value());
        }

        State after() {
            TabRecord.Source source = new TabRecord.Source(
                    NETWORKS.get(network),
                    Optional.of(network - 1).filter(origin -> origin >= 0).map(NETWORKS::get),
                    Slot.of(slot),
                    Optional.of(Slot.of(before.slot())).filter(any -> stays()));
            return new State(
                    before.record().after(source, proven.map(status -> new TabStore.Seen(TAB, status, false)), 0),
                    network,
                    isOld() ? before.slot() : slot,
                    before.wasClosed() || proven.orElse(MISSING).stage() == Tab.Stage.CLOSED);
        }
    }

    private static final List<Answer> ANSWERS = search();

    private static List<Answer> search() {
        HeldTab open = HeldTab.of(TAB, Counter.OPEN);
        HeldTab closed = HeldTab.of(TAB, new Tab.Status(Tab.Stage.CLOSED, 1));
        Optional<NetworkId> first = Optional.of(NETWORKS.get(0));
        Deque<State> waiting = new ArrayDeque<>(Stream.of(
                        new TabRecord(open, first, Slot.GENESIS, false),
                        new TabRecord(open, first, Slot.of(SLOTS), false),
                        new TabRecord(open, Optional.empty(), Slot.GENESIS, false),
                        new TabRecord(closed, Optional.empty(), Slot.GENESIS, false))
                .map(record -> new State(record, 0, 1, !record.tab().isOpen()))
                .toList());
        Set<State> visited = new HashSet<>();
        List<Answer> all = new ArrayList<>();
        while (!waiting.isEmpty()) {
            State state = waiting.remove();
            if (visited.add(state)) {
                if (state.sells() && state.tab().total() < CHEQUES.size()) {
                    waiting.add(state.afterSale());
                }
                for (Answer answer : answersTo(state)) {
                    all.add(answer);
                    waiting.add(answer.after());
                }
            }
        }
        return all;
    }

    private static List<Answer> answersTo(State state) {
        List<Optional<Tab.Status>> statuses = new ArrayList<>(List.of(Optional.empty(), Optional.of(MISSING)));
        for (long paid = 0; paid <= state.tab().total(); paid++) {
            statuses.add(Optional.of(new Tab.Status(Tab.Stage.OPEN, paid)));
            statuses.add(Optional.of(new Tab.Status(Tab.Stage.CLOSED, paid)));
        }
        List<Answer> answers = new ArrayList<>();
        for (int network = 0; network < NETWORKS.size(); network++) {
            for (int slot = 1; slot <= SLOTS; slot++) {
                for (Optional<Tab.Status> status : statuses) {
                    answers.add(new Answer(state, network, slot, status));
                }
            }
        }
        return answers;
    }

    private static Stream<Answer> later(Tab.Stage stage) {
        return ANSWERS.stream()
                .filter(answer -> answer.isLater()
                        && answer.proven().map(Tab.Status::stage).equals(Optional.of(stage)));
    }

    private static void never(Stream<Answer> answers, BiPredicate<Answer, State> isWrong) {
        List<Answer> all = answers.toList();
        assertThat(all).isNotEmpty();
        assertThat(all.stream()
                        .filter(answer -> isWrong.test(answer, answer.after()))
                        .findFirst())
                .isEmpty();
    }

    @Test
    void noAnswerCostsACheque() {
        never(
                ANSWERS.stream(),
                (answer, after) -> after.tab().total() != answer.before().tab().total()
                        || !after.tab().latest().equals(answer.before().tab().latest()));
    }

    @Test
    void aTabThatExistsHasPaidJustWhatItsLedgerSays() {
        never(
                Stream.concat(later(Tab.Stage.OPEN), later(Tab.Stage.CLOSED)),
                (answer, after) -> after.record().isInDoubt()
                        || !answer.proven().equals(Optional.of(after.tab().status())));
    }

    @Test
    void aGoodTabSellsAgainAfterAnyDoubt() {
        never(later(Tab.Stage.OPEN), (answer, after) -> !after.wasClosed() && !after.sells());
    }

    @Test
    void aMissingTabNeitherSellsNorGoesUnreported() {
        never(
                later(Tab.Stage.UNKNOWN),
                (answer, after) -> after.sells()
                        || (after.tab().total() > 0
                                && !after.record().isLost()
                                && !after.record().isInDoubt()));
    }

    @Test
    void aTabIsLostOnlyInItsNetworkAndInAForkOfThat() {
        never(
                later(Tab.Stage.UNKNOWN)
                        .filter(answer -> answer.before().tab().total() > 0
                                && !answer.before().tab().status().equals(MISSING)),
                (answer, after) -> after.record().isInDoubt()
                        == answer.before()
                                .record()
                                .provenIn()
                                .map(home -> List.of(0, 1).contains(answer.network() - NETWORKS.indexOf(home)))
                                .orElse(answer.before().tab().isOpen() && !answer.stays()));
    }

    @Test
    void aRefusalStopsTheSalesAndDemandsNothing() {
        never(
                ANSWERS.stream().filter(answer -> answer.proven().isEmpty()),
                (answer, after) -> (answer.isLater() && after.sells())
                        || (after.record().isLost() && !answer.before().record().isLost()));
    }

    @Test
    void aPeerThatLagsTakesNothingBack() {
        never(
                ANSWERS.stream().filter(Answer::isOld),
                (answer, after) -> (after.sells() && !answer.before().sells())
                        || (after.tab().unsettled() > answer.before().tab().unsettled()));
    }
}

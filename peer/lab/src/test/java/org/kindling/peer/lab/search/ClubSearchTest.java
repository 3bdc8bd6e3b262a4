package org.kindling.peer.lab.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.protocol.ledger.Voting;

final class ClubSearchTest {

    private static final List<Voting.Stall> RULES = List.of(Voting.Stall.values());

    @Test
    void threeSeedsGiveEachSequenceWithEachRule() {
        Stream<String> all = Stream.of(1, 2, 3)
                .flatMap(seed -> ClubSearch.all(3, 4, RULES, seed))
                .map(history -> history.stall() + " " + history.events());

        assertThat(all.distinct().count()).isEqualTo(3 * 16 * 16 * 16);
    }

    @Test
    void everyKindIsDrawnAndReadAsItIsPrinted() {
        List<ClubEvent> events = Stream.of(1L, 2L, 3L, 5L)
                .flatMap(seed -> ClubSearch.random(2_000, List.of(1), RULES, seed).events().stream())
                .toList();

        assertThat(events).allMatch(event -> ClubEvent.parse(event.toString()).equals(event));
        assertThat(events).map(ClubEvent::kind).containsOnly(ClubEvent.Kind.values());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nap", "sleep:", "sleep:4", "sleep:-1", "sleep:1:1", "sleep,pay"})
    void anUnknownEventIsRefusedWithTheKnownOnes(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClubEvent.parse(text))
                .withMessageContaining("renew-secret");
    }

    @Test
    void shrinkingKeepsWhatBreaksTheSameProperty() {
        ClubHistory failed = SmallClubsStory.history(4, Voting.Stall.OPERATOR, 9, "pay rename sleep:2 off fork:3 pay");
        List<ClubEvent> cause = List.of(ClubEvent.parse("rename"), ClubEvent.parse("fork:3"));

        ClubSearch.Finding smallest = ClubSearch.shrunk(
                new ClubSearch.Finding(ClubProperty.FORK, "", failed),
                history -> Map.of(
                        history.events().containsAll(cause) && history.validators() > 1
                                ? ClubProperty.FORK
                                : ClubProperty.CLOCK,
                        ""));

        assertThat(smallest.history().replay())
                .isEqualTo("kindling lab search rename fork:3 --validators 2 --when-stalled operators --seeds 9");
    }
}

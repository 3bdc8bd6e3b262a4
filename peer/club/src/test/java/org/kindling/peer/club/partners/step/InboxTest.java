package org.kindling.peer.club.partners.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.address;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.peer.core.books.LinkedClub;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.Letter;

/** Which of the letters of a partner count. They are written once; no test changes a ledger. */
final class InboxTest {
    private static final long NOW = 1_000_000;
    private static final List<LinkedClub> BOTH = LinkedClub.partners();
    private static final LinkedClub OWN = BOTH.get(0);
    private static final Map<String, Letter> LETTERS = letters(BOTH.get(1));

    private final Inbox inbox = new Inbox();

    private static Map<String, Letter> letters(LinkedClub other) {
        Letter stale = other.letter(OWN);
        assertThat(other.pay(ANNA, BEN, 30)).isEmpty();
        Letter good = other.letter(OWN);
        Letter later = other.letter(OWN);
        Remittance more = new Remittance(address(ANNA), "", address(BEN), Amount.of(500), "");
        Evidence evidence = later.evidence();
        return Map.of(
                "stale",
                stale,
                "good",
                good,
                "later",
                later,
                "inflated",
                with(later, evidence, List.of(new Remittance.Batch(Hash.ZERO, 0, List.of(more)))),
                "empty",
                with(good, Evidence.of(List.of()), List.of()),
                "unsigned",
                with(
                        later,
                        new Evidence(Optional.empty(), List.of(), evidence.header(), evidence.accounts()),
                        later.batches()),
                "spliced",
                with(
                        later,
                        new Evidence(
                                Optional.empty(), stale.evidence().steps(), evidence.header(), evidence.accounts()),
                        later.batches()),
                "foreign",
                OWN.letter(other));
    }

    private static Letter with(Letter letter, Evidence evidence, List<Remittance.Batch> batches) {
        return new Letter(letter.pledge(), letter.password(), letter.wish(), evidence, batches, List.of());
    }

    private static Arrival arrival(String name) {
        return Arrival.of(Objects.requireNonNull(LETTERS.get(name)), OWN.partner(), Standings.WISH);
    }

    private Optional<Inbox.Kept> next(long laterMillis) {
        return inbox.next(NOW + laterMillis, Standings.of("", 0), 1);
    }

    @ParameterizedTest
    @CsvSource({
        "stale, SIGNED, 0",
        "good, SIGNED, 30",
        "inflated, SIGNED, 0",
        "empty, EMPTY, 0",
        "unsigned, UNTRUSTED, 0",
        "spliced, UNTRUSTED, 0",
        "foreign, UNTRUSTED, 0"
    })
    void aLetterReachesAsFarAsItProves(String name, Arrival.Kind kind, long reach) {
        Arrival arrival = arrival(name);

        inbox.add(arrival, false, true);

        assertThat(arrival.kind()).isEqualTo(kind);
        assertThat(arrival.reach()).isEqualTo(reach);
        assertThat(List.of(arrival.status().isPresent(), next(0).isPresent()))
                .containsOnly(kind == Arrival.Kind.SIGNED);
    }

    @ParameterizedTest
    @CsvSource({
        "inflated stale good inflated stale, good",
        "good later, later",
        "later good, later",
        "good spliced, good"
    })
    void theLetterWithMostPaymentsOrElseTheLatestIsKept(String order, String best) {
        Stream.of(order.split(" ", -1)).forEach(name -> inbox.add(arrival(name), false, true));

        assertThat(next(0).orElseThrow().arrival).isEqualTo(arrival(best));
        assertThat(next(0)).as("a second claim at once").isEmpty();
    }

    @Test
    void lettersWithTheSameNewsHaveOneMark() {
        assertThat(arrival("good").mark())
                .isEqualTo(arrival("later").mark())
                .isNotEqualTo(arrival("stale").mark());
    }

    @ParameterizedTest
    @CsvSource({"claiming, true", "behind, true", "ended, false"})
    void noClaimIsMadeBesideAnotherOnAnOldStateOrAfterTheEnd(String words, boolean isKept) {
        inbox.add(arrival("good"), false, true);

        assertThat(inbox.next(NOW, Standings.of(words, 0), 1)).isEmpty();
        assertThat(next(0).isPresent()).isEqualTo(isKept);
    }

    @ParameterizedTest
    @CsvSource({"--, true", "---, false", "--+--, true"})
    void threeRefusalsInARowDropALetter(String verdicts, boolean isKept) {
        inbox.add(arrival("good"), false, true);
        boolean isLost = false;

        for (int i = 0; i < verdicts.length(); i++) {
            Inbox.Kept kept = next(400L * i).orElseThrow();
            assertThat(inbox.finished(kept)).isFalse();
            if (verdicts.charAt(i) == '+') {
                inbox.accepted(kept);
            } else {
                isLost = inbox.refused(NOW + 400L * i, kept);
                assertThat(next(400L * i + 399)).isEmpty();
            }
        }

        assertThat(List.of(!isLost, next(9_000).isPresent())).containsOnly(isKept);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # nonce at the start, claims of all peers, open partnerships, time since, payments, waits
            50, 7, 1,    0,   1, false
             0, 8, 1, 3999, 127, true
            50, 8, 1, 4000,   1, false
            50, 8, 2, 4000,   1, true
            50, 8, 1,    0, 128, false
            """)
    void smallClaimsArePaced(long nonce, int claims, int open, long laterMillis, int payments, boolean waits) {
        PledgeAct.Report one =
                (PledgeAct.Report) OWN.next(arrival("good").letter()).orElseThrow();
        Remittance.Batch batch = new Remittance.Batch(
                Hash.ZERO,
                0,
                Collections.nCopies(payments, one.batch().payments().get(0)));
        PledgeAct claim = new PledgeAct.Report(one.pledge(), one.seen(), one.confirmed(), batch, one.evidence());

        assertThat(inbox.next(NOW, Standings.of("", nonce), open)).isEmpty();
        assertThat(inbox.next(NOW, Standings.of("", nonce + claims), open)).isEmpty();

        assertThat(inbox.isPaced(NOW + laterMillis, claim, 0)).isEqualTo(waits);
        assertThat(inbox.isPaced(NOW + laterMillis + 500, claim, 500)).isEqualTo(waits);
        assertThat(inbox.isPaced(NOW, new PledgeAct.End(one.pledge()), 0)).isFalse();
    }

    @Test
    void lettersWithoutNewsGoButBothExitsAreTriedAgain() {
        Arrival fetched = new Arrival(arrival("empty").letter(), Arrival.Kind.EXIT, 0, Hash.ZERO);
        Arrival posted = new Arrival(fetched.letter(), Arrival.Kind.EXIT, 1, Hash.ZERO);
        inbox.add(fetched, true, true);
        inbox.add(posted, false, true);
        inbox.add(arrival("later"), false, false);
        inbox.add(arrival("stale"), false, true);

        for (Arrival expected : List.of(arrival("stale"), arrival("later"), fetched, posted)) {
            Inbox.Kept kept = next(0).orElseThrow();
            inbox.exhausted(NOW, kept);
            assertThat(kept.arrival).isEqualTo(expected);
            assertThat(inbox.finished(kept)).isEqualTo(expected.kind() == Arrival.Kind.SIGNED);
        }

        assertThat(next(4_999)).isEmpty();
        assertThat(next(5_000).orElseThrow().arrival).isEqualTo(fetched);
    }
}

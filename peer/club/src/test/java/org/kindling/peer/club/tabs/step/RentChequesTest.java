package org.kindling.peer.club.tabs.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.address;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.peer.club.ChainPeer;
import org.kindling.peer.club.ChainPeer.Trait;
import org.kindling.peer.club.claims.step.Submitter;
import org.kindling.peer.core.books.ClubFixture;
import org.kindling.peer.core.books.LinkedClub;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Tab;

/** Anna pays rent to the peer of Cleo, from a tab of 100 units for 60 days. */
final class RentChequesTest {
    private static final long DAY_MILLIS = 86_400_000;

    private final ClubFixture club = LinkedClub.funded("club");
    private final ChainPeer peer = new ChainPeer(club);
    private final long start = peer.now();
    private final Tab tab = open(tab(CLEO, 0));

    private Tab tab(KeyPair payee, int serial) {
        return new Tab(
                ANNA.publicKey(),
                address(payee),
                ANNA.publicKey(),
                Amount.of(100),
                start + 60 * DAY_MILLIS,
                DAY_MILLIS,
                serial);
    }

    private Tab open(Tab terms) {
        club.must(ANNA, Payload.Pledging.of(new PledgeAct.OpenTab(terms)));
        return terms;
    }

    private static FileStep.Rent rent(Tab tab, long total, KeyPair signer) {
        return new FileStep.Rent(tab, Cheque.sign(tab.id(), Amount.of(total), Amount.of(1), signer));
    }

    private RentCheques kept(long total, long sinceMillis) {
        return new RentCheques(List.of(new RentCheques.Kept(rent(tab, total, ANNA), sinceMillis)));
    }

    private RentCheques after(RentCheques known, long nowMillis, FileStep.Rent... received) {
        return known.with(RentCheques.offers(peer.view(), List.of(received)), nowMillis);
    }

    private void settle(long total, boolean closes) {
        club.must(
                CLEO,
                Payload.Pledging.of(new PledgeAct.Settle(
                        tab, 0, Optional.of(rent(tab, total, ANNA).cheque()), closes)));
    }

    private static RentCheques read(byte[] file) {
        return RentCheques.decode(file, () -> {
            throw new AssertionError("the file counts as damaged");
        });
    }

    @Test
    void theHighestTrueChequeOutlivesRestartsInAnyOrderOfArrival() {
        SplittableRandom random = new SplittableRandom(1);
        byte[] file = {};
        long highest = 0;

        for (int round = 0; round < 30; round++) {
            long total = random.nextLong(1, 10 + round);
            highest = Math.max(highest, total);
            file = after(read(file), round, rent(tab, total, ANNA), rent(tab, 99, CLEO))
                    .encoded();

            assertThat(read(file)).isEqualTo(kept(highest, 0));
        }
    }

    @Test
    void onlyAChequeAboveWhatIsPaidCountsAndBeginsANewWeek() {
        settle(5, false);

        assertThat(after(RentCheques.NONE, 9, rent(tab, 5, ANNA))).isEqualTo(RentCheques.NONE);
        assertThat(after(kept(5, 1), 9, rent(tab, 6, ANNA))).isEqualTo(kept(6, 9));
    }

    @Test
    void onlyOpenTabsOfThisPeerCount() {
        FileStep.Rent forBen = rent(open(tab(BEN, 1)), 5, ANNA);
        settle(1, true);
        List<FileStep.Rent> received = List.of(forBen, forBen, rent(tab, 5, ANNA), rent(tab(CLEO, 2), 5, ANNA));

        assertThat(RentCheques.offers(peer.view(), received)).isEmpty();
        peer.traits.add(Trait.CARRIES_BEN);
        assertThat(RentCheques.offers(peer.view(), received)).containsExactly(new RentCheques.Offer(forBen, 0));
    }

    @Test
    void aTabIsForgottenOnceItIsClosedAndItsNoticeHasPassed() {
        RentCheques known = kept(5, start);
        long end = start + 61 * DAY_MILLIS;

        assertThat(known.withoutEnded(club.state(), end + 1)).isEqualTo(known);
        settle(5, true);
        assertThat(known.withoutEnded(club.state(), end)).isEqualTo(known);
        assertThat(known.withoutEnded(club.state(), end + 1)).isEqualTo(RentCheques.NONE);
    }

    @Test
    void theFileOfAnEarlierReleaseIsReadAndWrittenAlike(@TempDir Path directory) throws IOException {
        String written = """
                4b494e4446494c0000000001000000e5487fdc4f000000e8d4a5100000db08d0257cfdd378b36e29c61ebd4e6cdaf830166b
                b5c414d491fb358420b5fd1ddc00000000000000fa00000000000000fabb2ebe1a42905dea6c6ef788c745834e26857fd259
                b890d4a188dd9b207aa36fc490c5b916cca0fc181b1ba01d28c0548ddbd1f81c001a3a508f8a478fd92c0a0a204eeaaadf13
                0120ede39396a95a48a46377e1a81503b1161a777116e56c9c81741214a0e11c553f5bf627f510dbc0ec213175b10c9cd21a
                204eeaaadf130120ede39396a95a48a46377e1a81503b1161a777116e56c9c817420e8072880b08ff9961d308088b2a002
                """;
        Path path = Files.write(
                directory.resolve("rent"),
                Bytes.fromHex(written.replace("\n", "")).toArray());
        byte[] content = new SmallFile(path, report -> {}).read().orElseThrow();

        RentCheques cheques = read(content);

        assertThat(cheques.all()).singleElement().satisfies(kept -> {
            assertThat(kept.rent().tab().id().hex()).startsWith("d0257cfdd378b36e");
            assertThat(kept.rent().cheque().total().units()).isEqualTo(250);
            assertThat(kept.sinceMillis()).isEqualTo(1_000_000_000_000L);
        });
        assertThat(cheques.encoded()).isEqualTo(content);
    }

    @Test
    void theEntriesBeforeADamageAreKept() {
        byte[] file = after(kept(5, 1), 2, rent(open(tab(CLEO, 1)), 7, ANNA)).encoded();
        AtomicInteger reports = new AtomicInteger();

        assertThat(read(file).all()).hasSize(2);
        assertThat(RentCheques.decode(Arrays.copyOf(file, file.length - 1), reports::incrementAndGet))
                .isEqualTo(kept(5, 1));
        assertThat(reports).hasValue(1);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # peer, total, arrived on day, today, is due, closes
            MEMBER,   5,  0,  6, false, false
            MEMBER,   5,  0,  7, true,  false
            BEHIND,   5,  0,  7, false, false
            UNSURE_OF_TIME, 5, 0, 7, false, false
            MEMBER,   2,  0,  7, false, false
            MEMBER,   5, 56, 56, false, false
            MEMBER,   5, 57, 57, true,  false
            MEMBER,  99,  0,  0, false, false
            MEMBER, 100,  0,  0, true,  true
            """)
    void aClaimIsDueAfterAWeekBeforeTheEndAndWhenTheTabIsUsedUp(
            Trait trait, long total, int since, int today, boolean isDue, boolean closes) {
        settle(2, false);
        peer.traits.add(trait);
        Submitter<RentCheques, RentCheques.Kept> submitter = new Submitter<>(new RentClaims());
        Supplier<PledgeAct> claim = () ->
                new PledgeAct.Settle(tab, 2, Optional.of(rent(tab, total, ANNA).cheque()), closes);

        for (long now : List.of(start + today * DAY_MILLIS, start + today * DAY_MILLIS + 60_000)) {
            Stream<Payload> claims = submitter.tick(now, peer.view()).query().stream()
                    .map(query -> query.apply(kept(total, start + since * DAY_MILLIS)))
                    .flatMap(listing -> submitter.listed(now, peer.view(), listing).claims().stream())
                    .map(transaction -> transaction.body().payload());

            assertThat(claims).isEqualTo(isDue ? List.of(Payload.Pledging.free(claim.get())) : List.of());
        }
    }
}

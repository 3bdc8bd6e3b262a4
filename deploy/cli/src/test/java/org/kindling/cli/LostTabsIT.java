package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.api.PeerRoutes;
import org.kindling.cli.books.Clubs;
import org.kindling.client.KindlingClient;
import org.kindling.client.light.VerifiedClient;
import org.kindling.client.tab.ChequeBook;
import org.kindling.client.tab.ChequeRefused;
import org.kindling.client.tab.HeldTab;
import org.kindling.client.tab.Settlement;
import org.kindling.client.tab.TabProof;
import org.kindling.client.tab.Tabs;
import org.kindling.client.tab.Till;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.proof.WalletLink;

/** A ledger continues from an old copy, which lacks tabs of a till. */
@Tag("processes")
final class LostTabsIT {
    private final LocalDate nextMonth = LocalDate.now(ZoneId.systemDefault()).plusDays(30);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"false, 4", "true, 4", "true, 3"})
    void aTillReportsItsLostTabsAndSettlesTheOthers(boolean arePrivate, int rules) throws Exception {
        try (TestNetwork club = Clubs.found(directory, "--idle 1h --rules " + rules)) {
            Clubs.admit(club);
            if (arePrivate) {
                club.play("admin@me$ network set --private-debts on --wait final");
            }
            club.play("me$ treasury deposit ~/club/founder.wallet --to Anna=50 --wait final");
            Wallet anna = Wallet.open(directory.resolve("anna.wallet"));
            Wallet ben = Wallet.open(directory.resolve("ben.wallet"));
            ChequeBook book = ChequeBook.open(directory.resolve("book"), anna.address());
            Till till = Till.open(directory.resolve("till"), ben.address());
            WalletLink link = link(club.me());
            Tabs annas = VerifiedClient.connect(link, anna).tabs();
            Tabs bens = VerifiedClient.connect(link, ben).tabs();
            Instant until = Instant.now().plus(Duration.ofDays(30));
            HeldTab kept = annas.open(book, ben.address(), 1_000, until);
            club.play("me$ backup ~/old");
            HeldTab closed = annas.open(book, ben.address(), 1_000, until);
            HeldTab open = annas.open(book, ben.address(), 1_000, until);
            bens.refresh(till);
            KeyPair key = club.keyPair("anna.wallet");
            for (HeldTab tab : List.of(kept, closed, open)) {
                till.accept(Cheque.sign(tab.id(), Amount.of(300), Amount.of(300), key));
            }
            bens.settle(till);
            bens.close(till, List.of(closed.id()));
            bens.refresh(till.withClock(Clock.offset(Clock.systemUTC(), Duration.ofDays(365))));
            assertThat(till.lost()).isEmpty();
            HeldTab shown = annas.open(book, ben.address(), 1_000, until);

            club.me().stop();
            club.shell("rm -r me && mv old me");
            club.me().start(club.asFounder() + " --take-over");
            Files.copy(directory.resolve("till"), directory.resolve("early"), StandardCopyOption.COPY_ATTRIBUTES);
            stopsAfterBlocksOfTheFuture(
                    Till.open(directory.resolve("early")),
                    club.me(),
                    book.proof(shown.id()).orElseThrow());
            // It waits so long for a peer with later blocks.
            club.skip(Duration.ofMinutes(1));
            club.play("me$ treasury deposit ~/club/founder.wallet --to Cleo=1 --wait final");
            // No block is later than these sales.
            Till late = till.withClock(Clock.offset(Clock.systemUTC(), Duration.ofHours(1)));
            late.admit(book.proof(shown.id()).orElseThrow());
            late.accept(Cheque.sign(shown.id(), Amount.of(50), Amount.of(50), key));
            late.accept(Cheque.sign(open.id(), Amount.of(350), Amount.of(50), key));

            assertThat(VerifiedClient.connect(link(club.me()), ben).tabs().settle(till))
                    .filteredOn(settlement -> rules > 3 || settlement.failure().isEmpty())
                    .map(Settlement::paid)
                    .containsExactly(300L);
            // Without masks, a peer does not prove that it lacks a tab.
            assertThat(rules > 3 ? till.inDoubt() : till.lost()).isEmpty();
            assertThat(rules > 3 ? till.lost() : till.inDoubt())
                    .map(HeldTab::id)
                    .containsExactlyInAnyOrder(closed.id(), open.id(), shown.id());
            assertThatThrownBy(() -> till.accept(Cheque.sign(open.id(), Amount.of(400), Amount.of(50), key)))
                    .isInstanceOf(ChequeRefused.class);
        }
    }

    @Test
    void aForkFromAnOldCopyLacksOnlyTheLaterTabs() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "--idle 1h")) {
            Clubs.admit(club);
            club.play("me$ treasury deposit ~/club/founder.wallet --to Anna=50 --wait final");
            buy(club, 1, "--close");
            club.play("me$ network fork next --out ~/next");
            buy(club, 2, "--close");
            buy(club, 3, "");
            club.shell("cp -p ben.wallet.till copy.till");
            club.play(
                    "$ tab accept ~/ben.wallet %s --store ~/copy",
                    club.run("tab pay ~/anna.wallet Ben=4").text());
            TestPeer fork = club.peer("fork").start("--network ~/next --validator ~/next/validator-1.wallet");
            assertThat(fork.run("tab settle ~/ben.wallet").err()).doesNotContain("will not be paid");
            inherit(fork);

            assertThat(fork.run("tab settle ~/ben.wallet").ok().err())
                    .contains("for 2.00 EUR were accepted, but", "for 7.00 EUR were accepted, but", "0 open tabs")
                    .doesNotContain("1.00 EUR");
            assertThat(club.me().run("tab settle ~/ben.wallet").ok().err())
                    .as("back in the first network")
                    .doesNotContain("will not be paid");
            fork.run("tab open ~/anna.wallet --with Ben=5 --until %s", nextMonth)
                    .ok();
            fork.run("tab settle ~/ben.wallet").ok();
            club.play(
                    "$ tab accept ~/ben.wallet %s",
                    club.run("tab pay ~/anna.wallet Ben=4").text());
            assertThat(club.me().run("tab settle ~/ben.wallet").ok().err())
                    .as("a tab of the fork")
                    .contains("does not confirm", "purchases for 4.00 EUR")
                    .doesNotContain("will not be paid");
            assertThat(club.me().run("tab list ~/ben.wallet").text())
                    .contains("unknown")
                    .doesNotContain("notice");
            assertThat(club.me().run("tab list ~/ben.wallet --json").json().path("inDoubt"))
                    .hasSize(1);
        }
    }

    @Test
    void aPrivateForkProvesWhichClosedTabsItHas() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "--idle 1h")) {
            Clubs.admit(club);
            club.play("admin@me$ network set --private-debts on --wait final");
            club.play("me$ treasury deposit ~/club/founder.wallet --to Anna=50 --wait final");
            buy(club, 3, "");
            club.shell("cp -p ben.wallet.till before");
            String late = club.run("tab pay ~/anna.wallet Ben=1").text();
            club.play("me$ tab settle ~/ben.wallet --close");
            club.play("me$ network fork next --out ~/next");
            buy(club, 2, "--close");
            TestPeer fork = club.peer("fork").start("--network ~/next --validator ~/next/validator-1.wallet");
            inherit(fork);
            Till till = Till.open(directory.resolve("before"));
            Tabs tabs = VerifiedClient.connect(link(fork), Wallet.open(directory.resolve("ben.wallet")))
                    .tabs();

            Till later = Till.open(directory.resolve("ben.wallet.till"));
            tabs.settle(till);
            tabs.settle(later);

            assertThat(till.lost()).isEmpty();
            assertThat(later.lost()).map(HeldTab::unsettled).containsExactly(200L);
            assertThat(till.inDoubt()).isEmpty();
            assertThat(later.inDoubt()).isEmpty();
            assertThatThrownBy(() -> till.accept(late, 100)).isInstanceOf(ChequeRefused.class);
        }
    }

    @Test
    void aReplacedTillCollectsALostSettlementWithThePayersCheque() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "--idle 1h")) {
            Clubs.admit(club);
            club.play("me$ treasury deposit ~/club/founder.wallet --to Anna=50 --wait final");
            buy(club, 1, "");
            club.play("me$ network fork next --out ~/next");
            club.play(
                    "$ tab accept ~/ben.wallet %s",
                    club.run("tab pay ~/anna.wallet Ben=3").text());
            club.play("me$ tab settle ~/ben.wallet");
            club.shell("rm ben.wallet.till");
            club.play("me$ tab settle ~/ben.wallet --close --without-cheque");
            TestPeer fork = club.peer("fork").start("--network ~/next --validator ~/next/validator-1.wallet");
            inherit(fork);

            assertThat(fork.run("tab settle ~/ben.wallet").err())
                    .contains("is not settled: the ledger has lost", "tab resume");
            club.play(
                    "$ tab resume ~/ben.wallet %s",
                    club.run("tab proof ~/anna.wallet Ben --cheque").text());

            assertThat(fork.run("tab settle ~/ben.wallet").text()).contains("received 3.00 EUR");
        }
    }

    private static void stopsAfterBlocksOfTheFuture(Till till, TestPeer restored, TabProof proof) throws Exception {
        Till early = till.withClock(Clock.offset(Clock.systemUTC(), Duration.ofHours(-5)));
        assertThatThrownBy(() -> early.admit(proof)).hasMessageContaining("of the future");
        assertThatThrownBy(() ->
                        KindlingClient.connect(restored.directory()).tabs().settle(early))
                .hasMessageContaining("has stopped selling");
        assertThat(early.inDoubt()).hasSize(2);
        assertThatThrownBy(() -> till.admit(proof)).isInstanceOf(ChequeRefused.class);
    }

    private void inherit(TestPeer fork) throws Exception {
        for (String part : Files.readAllLines(directory.resolve("next/inheritance.txs"))) {
            fork.run("wallet submit %s --wait final", Files.writeString(directory.resolve("part"), part))
                    .ok();
        }
    }

    private void buy(TestNetwork club, int price, String options) {
        club.play("me$ tab open ~/anna.wallet --with Ben=%s --until %s", 10 + price, nextMonth);
        club.play("me$ tab settle ~/ben.wallet");
        club.play(
                "$ tab accept ~/ben.wallet %s",
                club.run("tab pay ~/anna.wallet Ben=%s", price).text());
        club.play(("me$ tab settle ~/ben.wallet " + options).strip());
    }

    private static WalletLink link(TestPeer peer) throws Exception {
        peer.serveWallets();
        return WalletLink.parse(KindlingClient.connect(peer.directory())
                .peer()
                .call(PeerRoutes.WALLETS.at())
                .link()
                .orElseThrow());
    }
}

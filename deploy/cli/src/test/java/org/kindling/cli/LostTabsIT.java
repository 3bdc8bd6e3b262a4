package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.api.PeerRoutes;
import org.kindling.cli.books.Clubs;
import org.kindling.client.KindlingClient;
import org.kindling.client.light.VerifiedClient;
import org.kindling.client.tab.ChequeBook;
import org.kindling.client.tab.ChequeRefused;
import org.kindling.client.tab.HeldTab;
import org.kindling.client.tab.Settlement;
import org.kindling.client.tab.Tabs;
import org.kindling.client.tab.Till;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.proof.WalletLink;

/** The only validator continues from an old backup, and a till reaches it through the public listener. */
@Tag("processes")
final class LostTabsIT {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTillReportsItsLostTabsAndSettlesTheOthers(boolean arePrivate) throws Exception {
        try (TestNetwork club = Clubs.found(directory, "--idle 1h")) {
            Clubs.admit(club);
            if (arePrivate) {
                club.play("admin@me$ network set --private-debts on --wait final");
            }
            club.play("me$ treasury deposit ~/club/founder.wallet --to Anna=50 --wait final");
            Wallet anna = Wallet.open(directory.resolve("anna.wallet"));
            Wallet ben = Wallet.open(directory.resolve("ben.wallet"));
            ChequeBook book = ChequeBook.open(directory.resolve("book"), anna.address());
            Till till = Till.open(directory.resolve("till"), ben.address());
            WalletLink link = link(club);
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
            assertThat(till.lost()).isEmpty();
            HeldTab shown = annas.open(book, ben.address(), 1_000, until);

            club.me().stop();
            club.shell("rm -r me && mv old me");
            club.me().start(club.asFounder() + " --take-over");
            // It waits so long for a peer with later blocks.
            club.skip(Duration.ofMinutes(1));
            club.play("me$ treasury deposit ~/club/founder.wallet --to Cleo=1 --wait final");
            // No block is later than these sales.
            Till late = till.withClock(Clock.offset(Clock.systemUTC(), Duration.ofHours(1)));
            late.admit(book.proof(shown.id()).orElseThrow());
            late.accept(Cheque.sign(shown.id(), Amount.of(50), Amount.of(50), key));
            late.accept(Cheque.sign(open.id(), Amount.of(350), Amount.of(50), key));

            assertThat(VerifiedClient.connect(link(club), ben).tabs().settle(till))
                    .map(Settlement::paid)
                    .containsExactly(300L);
            assertThat(till.lost()).map(HeldTab::id).containsExactlyInAnyOrder(closed.id(), open.id(), shown.id());
            assertThatThrownBy(() -> till.accept(Cheque.sign(open.id(), Amount.of(400), Amount.of(50), key)))
                    .isInstanceOf(ChequeRefused.class);
        }
    }

    private static WalletLink link(TestNetwork club) throws Exception {
        club.me().serveWallets();
        return WalletLink.parse(KindlingClient.connect(club.me().directory())
                .peer()
                .call(PeerRoutes.WALLETS.at())
                .link()
                .orElseThrow());
    }
}

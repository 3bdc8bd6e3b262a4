package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.books.Clubs;
import org.kindling.client.KindlingClient;
import org.kindling.client.light.VerifiedClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.proof.WalletLink;
import org.kindling.tracker.Patience;

/** What the phone of a removed member can do in a private network whose debts are not private. */
final class ClosingNoticeIT {
    @TempDir
    private Path directory;

    @Test
    void itReadsItsOwnAccountAndDeclinesOnlyWhileANoticeStands() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            club.me().serveWallets();
            Clubs.admit(club);
            WalletLink link = WalletLink.parse(club.me().run("wallet link").ok().out());
            Wallet anna = Wallet.open(Path.of(club.path("anna.wallet")));
            Address ben = Wallet.open(Path.of(club.path("ben.wallet"))).address();
            KindlingClient operator = KindlingClient.connect(club.me().directory());
            club.play("""
                    me$ treasury deposit ~/club/founder.wallet --to Anna=5 --wait available:1
                    admin@me$ member revoke Anna --wait available:1
                    me$ treasury close ~/club/founder.wallet Anna --wait final
                    """);
            Request notice =
                    operator.books().requests(Optional.empty(), false).get(0).terms();

            VerifiedClient phone = VerifiedClient.connect(link, anna);

            assertThat(phone.account(anna.address()).balance()).isEqualTo(Amount.of(500));
            assertThatThrownBy(() -> phone.account(ben)).hasMessageContaining("only its own accounts");
            assertThatThrownBy(() -> phone.send(Payload.Transfer.to(ben, Amount.of(1))))
                    .isInstanceOf(IOException.class);
            phone.send(new Payload.Answer(notice, Payload.Answer.Action.DECLINE));
            Patience.until(
                    "the objection",
                    () -> !club.me().run("wallet balance Anna").ok().err().contains("close"));
            assertThatThrownBy(() -> VerifiedClient.connect(link, anna).account(anna.address()))
                    .hasMessageContaining("member");
            Clubs.awaitBalance(club, "Anna", "5.00 EUR");
            aBarredOnlyKeyDoesTheSame(club, link, operator);
        }
    }

    private static void aBarredOnlyKeyDoesTheSame(TestNetwork club, WalletLink link, KindlingClient operator)
            throws Exception {
        Wallet ben = Wallet.open(Path.of(club.path("ben.wallet")));
        Address cleo = Wallet.open(Path.of(club.path("cleo.wallet"))).address();
        Wallet later = Wallet.create(Path.of(club.path("b1.wallet")));
        club.play("""
                me$ treasury deposit ~/club/founder.wallet --to Ben=5
                me$ wallet set-keys ~/ben.wallet --signer ~/b1.wallet --wait available:1
                admin@me$ member promote Ben --role admin --wait available:1
                admin@me$ member revoke ~/b1.wallet --admin-key ~/b1.wallet --wait available:1
                err: Ben then cannot pay … to end only its role … --role member
                me$ treasury close ~/club/founder.wallet Ben --wait final
                """);
        Request notice = operator.books().requests(Optional.empty(), false).stream()
                .filter(each -> each.waits())
                .findFirst()
                .orElseThrow()
                .terms();

        VerifiedClient phone = VerifiedClient.connect(link, later, ben.publicKey());

        assertThat(phone.account(ben.address()).balance()).isEqualTo(Amount.of(500));
        assertThatThrownBy(() -> phone.account(cleo)).hasMessageContaining("only its own accounts");
        assertThatThrownBy(() -> phone.send(Payload.Transfer.to(cleo, Amount.of(1))))
                .isInstanceOf(IOException.class);
        phone.send(new Payload.Answer(notice, Payload.Answer.Action.DECLINE));
        Patience.until(
                "the objection",
                () -> !club.me().run("wallet balance Ben").ok().err().contains("close"));
        club.play("""
                admin@me$ member promote ~/b1.wallet --role member --wait available:1
                me$ wallet send ~/b1.wallet --account Ben --to Cleo=1
                me$ wallet set-keys ~/b1.wallet --account Ben --signer Cleo --wait available:1
                admin@me$ member revoke Ben --wait available:1
                admin@me$ member revoke Cleo --wait available:1
                err: Ben then cannot pay
                admin@me$ member promote ~/cleo.wallet --role member --wait available:1
                me$ wallet set-keys ~/cleo.wallet --account Ben --signer ~/b1.wallet
                """);
    }
}

package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.RequestAnswer;
import org.kindling.cli.books.Clubs;
import org.kindling.client.KindlingClient;
import org.kindling.client.RefusedException;
import org.kindling.client.light.VerifiedBooks;
import org.kindling.client.light.VerifiedClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.proof.WalletLink;

/** The commands and both Java clients give one answer to the same wish. */
final class OneAnswerIT {
    private static final Purpose DUES = Purpose.of(Purpose.Kind.DUES, "");
    private static final Purpose WRITE_OFF = Purpose.of(Purpose.Kind.WRITE_OFF, "");

    @AutoClose
    private static TestNetwork club;

    private static Wallet treasurer;
    private static KindlingClient client;
    private static VerifiedBooks verified;

    @BeforeAll
    static void found(@TempDir Path directory) throws Exception {
        club = Clubs.found(directory, "");
        Clubs.admit(club);
        club.me().serveWallets();
        club.play("""
                admin@me$ credit set 50
                admin@me$ network set --private-debts on --wait final
                """);
        treasurer = wallet("club/founder");
        client = KindlingClient.connect(club.me().directory());
        WalletLink link = WalletLink.parse(
                client.peer().call(PeerRoutes.WALLETS.at()).link().orElseThrow());
        verified = VerifiedClient.connect(link, treasurer).books();
    }

    @Test
    void aDebtInAnUnspentTabIsNotWrittenOff() throws Exception {
        Wallet ben = wallet("ben");
        Files.writeString(club.directory().resolve("debts.csv"), "Name,Amount\nBen,20\n");
        club.play("""
                me$ wallet send ~/ben.wallet --to treasury=3
                me$ tab open ~/ben.wallet --with Cleo=20 --until %s
                """, LocalDate.now(ZoneOffset.UTC).plusDays(30));
        String request = Clubs.requests(club, "request new ~/ben.wallet 20 treasury --kind write-off")
                .get(0);

        for (String line : List.of(
                "member revoke Ben --write-off --admin-key ~/club/founder.wallet",
                "treasury write-off ~/club/founder.wallet Ben",
                "treasury write-off ~/club/founder.wallet Ben 3.01 --id first",
                "wallet send ~/club/founder.wallet --to Ben=20 --kind write-off",
                "wallet send ~/club/founder.wallet --to Ben=20 --kind write-off --id second",
                "order new ~/club/founder.wallet --to Ben=20 --kind write-off --every year --last 2200-01-01",
                "request pay ~/club/founder.wallet " + request,
                "order new ~/club/founder.wallet --to Ben=2 --kind write-off --every year --last 2200-01-01",
                "wallet send ~/club/founder.wallet --to Ben=20 --to Ben=20 --kind write-off",
                "wallet send ~/club/founder.wallet --to Ben=20 --to Cleo=1 --kind write-off",
                "import payments ~/debts.csv ~/club/founder.wallet --kind write-off --yes")) {
            club.play("me$ " + line + "\nexit: 4\nerr: can still come back");
        }
        expectObjection(() -> client.books().book(treasurer, client.address(ben), 301, WRITE_OFF));
        expectObjection(() -> verified.book(ben.address(), 301, WRITE_OFF));

        verified.book(ben.address(), 100, WRITE_OFF);
        client.books().book(treasurer, client.address(ben), 200, WRITE_OFF);
        expectObjection(() -> client.books().book(treasurer, client.address(ben), 1, WRITE_OFF));
        club.play("""
                me$ treasury write-off ~/club/founder.wallet Ben 0.07 --force --wait available:1
                err: warning: money of Ben can still come back
                me$ tab settle ~/cleo.wallet Ben --close --without-cheque
                """);
        Clubs.awaitBalance(club, "Ben", "0.07 EUR");
    }

    @Test
    void duesThatAreAskedForAgainAreCollectedOnce() throws Exception {
        Wallet anna = wallet("anna");
        Schedule quarter = Schedule.every(1, LocalDate.of(2021, 1, 1), LocalDate.of(2021, 3, 31), ZoneOffset.UTC);

        Hash first = client.books()
                .ask(treasurer, shares(400, "anna"), DUES, quarter)
                .id();

        assertThat(client.books()
                        .ask(treasurer, shares(400, "anna"), DUES, quarter)
                        .id())
                .isEqualTo(first);
        assertThat(verified.ask(shares(400, "anna"), DUES, quarter)).isEqualTo(first);
        club.play("""
                me$ dues set ~/club/founder.wallet 4 Anna --every month --first 2021-01-01 --last 2021-03-31
                err: asked before
                """);
        expectObjection(() -> client.books().ask(treasurer, shares(500, "cleo", "anna"), DUES, quarter));
        expectObjection(() -> verified.ask(shares(500, "anna"), DUES, quarter));
        List<RequestAnswer> asked = client.books().requests(Optional.of(client.address(anna)), false);
        assertThat(asked).hasSize(1);
        client.books().answer(anna, asked.get(0).id(), Payload.Answer.Action.ACCEPT);
        Clubs.awaitBalance(club, "Anna", "-12.00 EUR");

        expectObjection(
                () -> verified.ask(shares(400, "anna"), Purpose.of(Purpose.Kind.DUES, "second child"), quarter));
        Schedule next = Schedule.every(1, LocalDate.of(2021, 4, 1), LocalDate.of(2021, 6, 30), ZoneOffset.UTC);
        assertThat(verified.ask(shares(400, "anna"), DUES, next)).isNotEqualTo(first);
        assertThat(verified.ask(shares(400, "anna"), DUES, quarter)).isEqualTo(first);
    }

    @Test
    void singlePaymentsAreAskedForWithEachCallAndUnderPrivateDebtsApart() throws Exception {
        client.books().ask(treasurer, shares(77, "ben", "cleo"), DUES, Schedule.ONCE);
        client.books().ask(treasurer, shares(77, "ben", "cleo"), DUES, Schedule.ONCE);
        client.awaitFinal(verified.ask(shares(77, "ben", "cleo"), DUES, Schedule.ONCE));

        assertThat(client.books().requests(Optional.empty(), true))
                .filteredOn(request -> request.amount() == 77)
                .map(RequestAnswer::transaction)
                .hasSize(6)
                .doesNotHaveDuplicates();
    }

    @Test
    void aFurtherSignerChecksAWriteOffAgain(@TempDir Path directory) throws Exception {
        try (TestNetwork shared = Clubs.found(directory, "")) {
            Clubs.admit(shared);
            LocalDate until = LocalDate.now(ZoneOffset.UTC).plusDays(30);
            shared.play("""
                    admin@me$ credit set 50 --wait available:1
                    me$ tab open ~/ben.wallet --with Cleo=20 --until %s
                    me$ treasury signers ~/club/founder.wallet Anna Cleo --needed 2 --wait available:1
                    me$ wallet send ~/anna.wallet --account treasury --to Cleo=1 --kind write-off --save ~/off.txt
                    me$ tab open ~/cleo.wallet --with Ben=5 --until %s
                    me$ wallet cosign ~/cleo.wallet ~/off.txt
                    exit: 4
                    err: --force overrides
                    me$ wallet cosign ~/cleo.wallet ~/off.txt --force --wait available:1
                    me$ treasury write-off ~/anna.wallet Ben 1 --force --wait available:1
                    """, until, until);
            Clubs.awaitBalance(shared, "Cleo", "-4.00 EUR");
            String request = KindlingClient.connect(shared.me().directory())
                    .books()
                    .requests(Optional.empty(), true)
                    .get(0)
                    .id()
                    .hex();

            shared.play("""
                    me$ request pay ~/cleo.wallet %s
                    exit: 4
                    err: 'kindling treasury write-off --force' overrides
                    me$ treasury write-off ~/cleo.wallet Ben 1 --force --wait available:1
                    """, request);
            Clubs.awaitBalance(shared, "Ben", "-19.00 EUR");
        }
    }

    private static void expectObjection(ThrowableAssert.ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refused -> assertThat(refused.reason()).isEqualTo(RefusedException.Reason.OBJECTION));
    }

    private static List<Payload.Ask.Share> shares(long units, String... names) {
        return Stream.of(names)
                .map(name -> new Payload.Ask.Share(wallet(name).publicKey(), Amount.of(units)))
                .toList();
    }

    private static Wallet wallet(String name) {
        return Wallet.of(club.keyPair(name + ".wallet"));
    }
}

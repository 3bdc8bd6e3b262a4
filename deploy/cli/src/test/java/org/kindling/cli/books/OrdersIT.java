package org.kindling.cli.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.TestNetwork;
import org.kindling.client.KindlingClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Request;

/** Dues that are declined, paid by hand or stopped, and orders whose key is replaced. */
final class OrdersIT {
    private final LocalDate first = LocalDate.now(ZoneId.systemDefault()).minusMonths(13);

    /** Two of three years have begun. */
    private final String years = " --every year --first " + first + " --last " + first.plusYears(2);

    @TempDir
    private Path directory;

    @Test
    void onlyWhatThePresentKeysOweAndPermitIsCollected() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            List<String> dues = Clubs.requests(club, "dues set ~/club/founder.wallet 10" + years);
            duesKnowEveryPerson(club, dues);
            arrearsWaitForTheNewKey(club, dues.get(2));
            prepaidDuesEnd(club, dues.get(0));
            aForcedWriteOffIsSignedAsAdvised(club);
        }
    }

    @Test
    void versionThreeWarnsAndAnUpgradeFreesTheAccount() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "--rules 3")) {
            Clubs.admit(club);
            String said = club.me()
                    .run("order new ~/anna.wallet --to Ben=10 --wait available:1" + years)
                    .ok()
                    .err();
            String order = said.replaceFirst("(?s).*order (\\w+) pays.*", "$1");

            assertThat(said).contains("warning: the account lacks the 20.00 EUR");
            String dues = Clubs.requests(club, "dues set ~/club/founder.wallet 10 Cleo" + years)
                    .get(0);
            club.play("""
                    me$ treasury deposit ~/club/founder.wallet --to Cleo=10 --wait available:1
                    me$ wallet send ~/cleo.wallet --to treasury=10 --kind dues --wait available:1
                    me$ request pay ~/cleo.wallet %s
                    err: an earlier release collects them again
                    """, dues);
            club.play("""
                    me$ order stop ~/anna.wallet %s --wait available:1
                    err: warning: under version 3
                    admin@me$ network upgrade --until-active
                    err: by Anna to Ben is no longer collected
                    me$ treasury deposit ~/club/founder.wallet --to Anna=50 --wait final
                    me$ request decline ~/anna.wallet %s --wait available:1
                    me$ wallet balance Anna
                    out: 50.00 EUR
                    """, order, order);
        }
    }

    @Test
    void aProgramCollectsDuesAtAnyPeerAndASurplusIsShown() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            KindlingClient client = KindlingClient.connect(club.join("dora").directory());
            String dues = Clubs.requests(club, "dues set ~/club/founder.wallet 10 " + club.key("dora") + years)
                    .get(0);
            // The validator leaves the units that a waiting payment needs, so it makes no rival claim.
            club.play("""
                    me$ treasury deposit ~/club/founder.wallet --to %s=50 --wait final
                    me$ wallet send ~/dora --to treasury=45 --nonce 9
                    """, club.key("dora"));
            String consent =
                    club.me().run("request pay ~/dora %s --wait final", dues).text();
            club.play("dora$ tx %s --wait final", consent);
            Request order =
                    client.books().requests(Optional.empty(), false).get(0).terms();

            Hash claim = client.send(Wallet.of(order.collector()), new Payload.Collect(order, 0, 2))
                    .id();

            club.play("""
                    dora$ tx %s --wait final
                    me$ treasury deposit ~/club/founder.wallet --to %s=50 --wait available:1
                    me$ wallet send ~/dora --to treasury=25 --kind dues --wait available:1
                    err: counts for the next period
                    me$ dues list
                    out: 10.00 EUR by hand, 15.00 EUR not assigned
                    me$ wallet send ~/dora --to treasury=2 --kind dues --category baot --wait available:1
                    err: no dues of the category 'baot' … the choices are: no category
                    me$ dues list
                    out: 17.00 EUR not assigned
                    """, claim.hex(), club.key("dora"));
        }
    }

    private void duesKnowEveryPerson(TestNetwork club, List<String> dues) throws Exception {
        club.play("""
                admin@me$ invite create --name Otto --force
                me$ request decline ~/ben.wallet %s
                me$ treasury deposit ~/club/founder.wallet --to Anna=50 --to Ben=20 --wait available:1
                me$ wallet send ~/anna.wallet --to treasury=10 --kind dues --wait available:1
                me$ request pay ~/anna.wallet %s
                err: 10.00 EUR were paid by hand … 10.00 EUR are due already
                """, dues.get(1), dues.get(0));
        Clubs.awaitBalance(club, "Anna", "30.00 EUR");
        KindlingClient client = KindlingClient.connect(club.me().directory());
        Request order = client.books().requests(Optional.empty(), false).stream()
                .filter(each -> each.id().hex().startsWith(dues.get(0)))
                .findFirst()
                .orElseThrow()
                .terms();
        assertThatThrownBy(() -> client.send(Wallet.of(order.collector()), new Payload.Collect(order, 1, 1)))
                .hasMessageContaining("these dues are paid by hand");
        club.play("""
                me$ dues list
                out: Cleo … late … Anna … paid … 10.00 EUR by hand … Ben … declined … Otto … exempt … invited
                me$ dues remind
                out: Hello Ben … You have declined … Hello Cleo
                no out: Anna
                err: only invited … Otto
                me$ wallet send ~/ben.wallet --to treasury=20 --kind dues --wait available:1
                me$ dues remind Ben
                err: no reminder is needed
                """);
    }

    private void arrearsWaitForTheNewKey(TestNetwork club, String order) throws Exception {
        club.play("""
                me$ request pay ~/cleo.wallet %s --wait available:1
                me$ tab open ~/anna.wallet --with Ben=3 --until %s
                me$ wallet set-keys ~/anna.wallet --signer Anna --signer Ben --needed 1 --wait available:1
                err: by Anna to club goes on … stays good … Ben up to 3.00 EUR
                me$ wallet set-keys ~/anna.wallet --signer ~/anna.wallet --wait available:1
                $ wallet new ~/new.wallet
                me$ wallet set-keys ~/cleo.wallet --signer ~/new.wallet --wait available:1
                err: by Cleo to club is no longer collected
                me$ treasury deposit ~/club/founder.wallet --to Cleo=25 --wait final
                me$ request list Cleo
                out: active, needs consent … 20.00 EUR
                me$ order stop ~/new.wallet %s --wait final
                err: 20.00 EUR stay due as a request … kindling request pay WALLET
                me$ wallet balance Cleo
                out: 25.00 EUR
                me$ request pay ~/new.wallet %s
                """, order, first.plusMonths(14), order, order);
        Clubs.awaitBalance(club, "Cleo", "5.00 EUR");
    }

    private void prepaidDuesEnd(TestNetwork club, String order) throws Exception {
        club.play("""
                me$ wallet send ~/anna.wallet --to treasury=10 --kind dues --wait available:1
                me$ dues set ~/club/founder.wallet 1 Anna --category boat --every year --first %s --last %s --wait final
                me$ wallet send ~/anna.wallet --to treasury=3 --kind dues --category boat --wait available:1
                me$ dues end ~/club/founder.wallet Anna --category boat
                err: this ends 1.00 EUR
                """, first, first.plusYears(2));
        String stop = club.me()
                .run("order stop ~/anna.wallet %s --valid-for 30d --wait available:1", order)
                .text();

        assertThat(Long.parseLong(
                        club.me().run("tx %s --json", stop).text().replaceFirst("(?s).*\"expiry\"\\D+(\\d+).*", "$1")))
                .isLessThanOrEqualTo(Instant.now().plus(Duration.ofDays(7)).toEpochMilli());
    }

    private void aForcedWriteOffIsSignedAsAdvised(TestNetwork club) throws Exception {
        club.play("""
                admin@me$ credit set 5 --wait available:1
                me$ tab open ~/ben.wallet --with Anna=5 --until %s
                me$ treasury signers ~/club/founder.wallet Anna Ben --needed 2 --wait available:1
                """, first.plusMonths(14));
        String advice = club.me()
                .run("treasury write-off ~/anna.wallet Ben --force --wait available:1")
                .ok()
                .err()
                .replaceFirst("(?s).*kindling request pay WALLET (\\V+).*", "$1");

        club.me().run("request pay ~/ben.wallet " + advice).ok();

        Clubs.awaitBalance(club, "Ben", "0.00 EUR");
    }
}

package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.ForwardingProxy;
import org.kindling.cli.Networks;
import org.kindling.cli.TestNetwork;
import org.kindling.cli.TestPeer;
import org.kindling.tracker.Patience;

/** Shared accounts, lost keys, the quota, new secrets and forks, by the commands. */
final class KeysIT {
    @TempDir
    private static Path directory;

    @AutoClose
    private static TestNetwork club;

    @BeforeAll
    static void found() throws IOException {
        club = Networks.club(directory, "--quota 64KiB");
    }

    @AfterEach
    void stopOtherPeers() {
        Stream.of("Anna", "Ben", "Cleo", "Dora", "fork").map(club::peer).forEach(TestPeer::kill);
    }

    private String wallet(String name) {
        String path = club.path(name + ".wallet");
        club.run("wallet new %s", path).ok();
        return path;
    }

    private String address(String wallet) {
        return club.run("wallet address %s", wallet).text();
    }

    private void fund(String address) {
        club.play("me$ wallet send ~/club/founder.wallet --to %s=500 --wait available:1", address);
    }

    private long balance(String peer, String address) throws IOException {
        return club.peer(peer).read("/v1/accounts/" + address).path("balance").asLong();
    }

    @Test
    void aTreasuryNeedsTwoOfThreeSignatures() throws IOException {
        String anna = wallet("anna");
        String ben = wallet("ben");
        String cleo = wallet("cleo");
        String account = address(wallet("treasury"));
        fund(account);

        club.play(
                """
                me$ wallet set-keys ~/treasury.wallet --signer ~/anna.wallet --signer ~/ben.wallet --signer %2$s \
                --needed 2 --wait available:1
                me$ wallet keys %1$s
                out: 2 of
                out: %2$s
                me$ wallet send ~/treasury.wallet --to %3$s=1
                exit: 4
                err: kindling wallet keys
                """.formatted(account, club.run("wallet address %s --key", cleo).text(), address(anna)));

        String text = club.me()
                .run("wallet send %s --account %s --to %s=25 --reference 'Rent, May'", anna, account, address(ben))
                .ok()
                .out();
        assertThat(club.me().run("wallet cosign %s %s", anna, text).err()).contains("already");
        assertThat(club.me()
                        .run("wallet cosign %s %s", cleo, text.substring(0, text.length() / 2))
                        .exitCode())
                .isNotZero();
        assertThat(balance("me", account)).isEqualTo(500);

        CommandOutput second = club.me()
                .run("wallet cosign %s %s --wait final", cleo, "Please sign:\n> " + text + "\nAnna")
                .ok();

        assertThat(second.err()).contains("25", "Rent, May");
        assertThat(balance("me", account)).isEqualTo(475);
        club.play("""
                me$ wallet history %s
                out: Rent, May
                """, ben);
    }

    @Test
    void administratorsRecoverALostKeyUnlessItsOwnerObjects() throws IOException {
        String lost = wallet("lost");
        String next = wallet("next");
        String account = address(lost);
        fund(account);
        assertThat(club.me()
                        .admin("member recover %s --signer %s", account, next)
                        .err())
                .contains("has not allowed");

        club.play("""
                me$ wallet set-keys %s --recovery 14d --wait available:1
                admin@me$ member recover %s --signer %s --wait available:1
                """, lost, account, next);
        assertThat(club.me()
                        .read("/v1/accounts/" + account)
                        .at("/keys/recovery/due")
                        .isTextual())
                .isTrue();
        club.me().run("wallet object %s --wait available:1", lost).ok();
        assertThat(club.me()
                        .read("/v1/accounts/" + account)
                        .at("/keys/recovery")
                        .isMissingNode())
                .isTrue();

        club.play("""
                me$ wallet set-keys %s --recovery 1s --wait available:1
                admin@me$ member recover %s --signer %s --wait available:1
                """, lost, account, next);
        String key = club.key("next.wallet");
        Patience.until(
                "the new key signs",
                () -> club.me()
                        .read("/v1/accounts/" + account)
                        .at("/keys/signers/0")
                        .asText()
                        .equals(key));

        club.play("me$ wallet send %s --account %s --to %s=100 --wait available:1", next, account, address(next));
        assertThat(balance("me", account)).isEqualTo(400);
    }

    @Test
    void aRecordBeyondTheQuotaNeedsTheFeeThatTheRefusalNames() throws IOException {
        String founder = club.path("club/founder.wallet");
        String file = Files.write(directory.resolve("scan"), new byte[40_000]).toString();
        club.play("me$ wallet send %s --inscribe %s --wait available:1", founder, file);

        CommandOutput second = club.me().run("wallet send %s --inscribe %s", founder, file);

        // Midnight may have renewed the quota, but not twice.
        CommandOutput refused =
                second.exitCode() == 0 ? club.me().run("wallet send %s --inscribe %s", founder, file) : second;
        assertThat(refused.err()).contains("quota-used-up", "one unit per KiB");
        club.play("me$ wallet send %s --inscribe %s --fee 40 --wait available:1", founder, file);
    }

    @Test
    void aMemberThatWasOfflineGetsTheNewSecretAndANewcomerJoinsWithIt() throws IOException {
        club.join("Anna");
        club.peer("Anna").stop();
        club.me().admin("invite create --name Cleo --save ~/earlier.invitation").ok();

        club.me().admin("member renew-secret --wait final").ok();

        JsonNode secret = club.me().read("/v1/capsule").path("renewedSecret");
        assertThat(secret.path("number").asLong()).isEqualTo(1);
        club.peer("Anna").start();
        Patience.until(
                "Anna has the new secret",
                () -> club.peer("Anna")
                        .read("/v1/capsule")
                        .path("renewedSecret")
                        .equals(secret));
        club.join("Ben");
        club.peer("Cleo").start("--join ~/earlier.invitation");
        club.awaitRole("Cleo", "member");
    }

    @Test
    @Tag("processes")
    void theStatusOfAForkWithoutItsInheritanceDoesNotWaitAndNamesTheFile() throws Exception {
        club.me().awaitNewFinalBlock();
        club.me().run("network fork club-3 --out ~/club-3").ok();
        Path file = directory.resolve("club-3/inheritance.txs");
        Path aside = Files.move(file, directory.resolve("aside"));
        String start = "--network ~/club-3 --validator ~/club-3/validator-1.wallet";
        TestPeer fork = club.peer("bare").start(start);

        try (ForwardingProxy proxy = new ForwardingProxy(fork.api().base())) {
            assertThat(club.run("status --api %s --token-file ~/bare/api.token", proxy.url())
                            .ok()
                            .out())
                    .contains("inheritance.txs");
            assertThat(proxy.takeStatuses())
                    .as("members, partners and books are each asked for once")
                    .filteredOn(status -> status == 503)
                    .hasSizeBetween(1, 3);
        }

        fork.stop();
        Files.move(aside, file);
        fork.serve(start);
        Patience.until("the books are known", () -> fork.run("status").out().contains("the club owes"));
        fork.kill();
    }

    @Test
    void aForkHasTheBalancesAndMembersOfTheFinalState() throws IOException {
        club.join("Dora");
        String account = address(wallet("saver"));
        fund(account);
        club.me().awaitNewFinalBlock();

        JsonNode fork =
                club.me().run("network fork club-2 --out ~/club-2 --json").json();

        Path files = directory.resolve("club-2");
        club.peer("fork").start("--network ~/club-2 --validator ~/club-2/validator-1.wallet");
        try (ForwardingProxy proxy = new ForwardingProxy(club.peer("fork").api().base())) {
            for (String part : Files.readAllLines(files.resolve("inheritance.txs"))) {
                Path file = Files.writeString(directory.resolve("part"), part);
                club.run(
                                "wallet submit %s --wait available:1 --api %s --token-file ~/fork/api.token",
                                file, proxy.url())
                        .ok();
                assertThat(proxy.takeStatuses())
                        .as("a part does not wait for the ledger that it brings")
                        .isNotEmpty()
                        .doesNotContain(503);
            }
        }
        JsonNode network = club.peer("fork").read("/v1/network");
        assertThat(network.at("/forkOf/block")).isEqualTo(fork.path("block"));
        assertThat(network.at("/forkOf/partsMissing").asLong(-1)).isZero();
        assertThat(balance("fork", account)).isEqualTo(500);
        Patience.until(
                "Dora is listed",
                () -> club.peer("fork").run("member list").out().contains("Dora"));
        assertThat(club.peer("fork").status().at("/rules/quotaBytes").asLong()).isEqualTo(64 << 10);
    }
}

package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.client.wallet.WalletFile;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.tracker.Patience;

/** Shared accounts, lost keys, the quota, new secrets and forks, by the commands. */
final class KeysIT {
    @TempDir
    private Path directory;

    private Club club;

    @AfterEach
    void stop() {
        club.close();
    }

    private String wallet(String name) {
        String path = club.path(name + ".wallet");
        Club.succeeded(CommandOutput.by("wallet", "new", path));
        return path;
    }

    private static String address(String wallet) {
        return Club.succeeded(CommandOutput.by("wallet", "address", wallet))
                .out()
                .strip();
    }

    private CommandOutput run(String... words) {
        return Club.succeeded(club.at("me", words));
    }

    private void fund(String address) {
        run("wallet", "send", club.path("club/founder.wallet"), "--to", address + "=500", "--wait", "available:1");
    }

    private long balance(String peer, String address) throws IOException {
        return club.read(peer, "/v1/accounts/" + address).path("balance").asLong();
    }

    @Test
    void aTreasuryNeedsTwoOfThreeSignatures() throws IOException {
        club = new Club(directory);
        String treasury = wallet("treasury");
        String anna = wallet("anna");
        String ben = wallet("ben");
        String cleo = wallet("cleo");
        String account = address(treasury);
        fund(account);
        String cleosKey =
                CommandOutput.by("wallet", "address", cleo, "--key").out().strip();

        run(
                "wallet",
                "set-keys",
                treasury,
                "--signer",
                anna,
                "--signer",
                ben,
                "--signer",
                cleosKey,
                "--needed",
                "2",
                "--wait",
                "available:1");

        assertThat(run("wallet", "keys", account).out()).contains("2 of", cleosKey);
        CommandOutput former = club.at("me", "wallet", "send", treasury, "--to", address(anna) + "=1");
        assertThat(former.exitCode()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(former.err()).contains("kindling wallet keys");
        String text = run(
                        "wallet",
                        "send",
                        anna,
                        "--account",
                        account,
                        "--to",
                        address(ben) + "=25",
                        "--reference",
                        "Rent, May")
                .out();
        assertThat(club.at("me", "wallet", "cosign", anna, text).err()).contains("already");
        assertThat(club.at("me", "wallet", "cosign", cleo, text.substring(0, text.length() / 2))
                        .exitCode())
                .isNotZero();
        assertThat(balance("me", account)).isEqualTo(500);

        CommandOutput second = run("wallet", "cosign", cleo, "Please sign:\n> " + text + "\nAnna", "--wait", "final");

        assertThat(second.err()).contains("25", "Rent, May");
        assertThat(balance("me", account)).isEqualTo(475);
        assertThat(run("wallet", "history", ben).out()).contains("Rent, May");
    }

    @Test
    void administratorsRecoverALostKeyUnlessItsOwnerObjects() throws IOException {
        club = new Club(directory);
        String lost = wallet("lost");
        String next = wallet("next");
        String account = address(lost);
        fund(account);
        assertThat(club.admin("member", "recover", account, "--signer", next).err())
                .contains("has not allowed");

        run("wallet", "set-keys", lost, "--recovery", "14d", "--wait", "available:1");
        Club.succeeded(club.admin("member", "recover", account, "--signer", next, "--wait", "available:1"));
        assertThat(club.read("me", "/v1/accounts/" + account)
                        .at("/keys/recovery/due")
                        .isTextual())
                .isTrue();
        run("wallet", "object", lost, "--wait", "available:1");
        assertThat(club.read("me", "/v1/accounts/" + account)
                        .at("/keys/recovery")
                        .isMissingNode())
                .isTrue();

        run("wallet", "set-keys", lost, "--recovery", "1s", "--wait", "available:1");
        Club.succeeded(club.admin("member", "recover", account, "--signer", next, "--wait", "available:1"));
        String key = club.key("next.wallet");
        Patience.until(
                "the new key signs",
                () -> club.read("me", "/v1/accounts/" + account)
                        .at("/keys/signers/0")
                        .asText()
                        .equals(key));

        run("wallet", "send", next, "--account", account, "--to", address(next) + "=100", "--wait", "available:1");
        assertThat(balance("me", account)).isEqualTo(400);
    }

    @Test
    void aRecordBeyondTheQuotaNeedsTheFeeThatTheRefusalNames() throws IOException {
        club = new Club(directory, "--quota", "64KiB");
        String founder = club.path("club/founder.wallet");
        String file = Files.write(directory.resolve("scan"), new byte[40_000]).toString();
        run("wallet", "send", founder, "--inscribe", file, "--wait", "available:1");

        CommandOutput second = club.at("me", "wallet", "send", founder, "--inscribe", file);

        // Midnight may have renewed the quota, but not twice.
        CommandOutput refused =
                second.exitCode() == 0 ? club.at("me", "wallet", "send", founder, "--inscribe", file) : second;
        assertThat(refused.err()).contains("quota-used-up", "one unit per KiB");
        run("wallet", "send", founder, "--inscribe", file, "--fee", "40", "--wait", "available:1");
    }

    @Test
    void aMemberThatWasOfflineGetsTheNewSecretAndANewcomerJoinsWithIt() throws IOException {
        club = new Club(directory);
        club.join("Anna");
        club.stop("Anna");
        Club.succeeded(club.admin("invite", "create", "--name", "Cleo", "--save", club.path("earlier.invitation")));

        Club.succeeded(club.admin("member", "renew-secret", "--wait", "final"));

        JsonNode secret = club.read("me", "/v1/capsule").path("renewedSecret");
        assertThat(secret.path("number").asLong()).isEqualTo(1);
        club.start("Anna");
        Patience.until(
                "Anna has the new secret",
                () -> club.read("Anna", "/v1/capsule").path("renewedSecret").equals(secret));
        club.join("Ben");
        club.start(
                "Cleo",
                PeerOptions.in(directory.resolve("Cleo"))
                        .invitedBy(CapsuleArgument.read(club.path("earlier.invitation"))));
        club.awaitRole("Cleo", "member");
    }

    @Test
    void aForkHasTheBalancesAndMembersOfTheFinalState() throws IOException {
        club = new Club(directory, "--quota", "1MiB");
        club.join("Anna");
        String account = address(wallet("saver"));
        fund(account);
        club.awaitFinality("me");

        JsonNode fork = Club.json(club.at("me", "network", "fork", "club-2", "--out", club.path("club-2"), "--json"));

        Path files = directory.resolve("club-2");
        club.start(
                "fork",
                PeerOptions.in(directory.resolve("fork"))
                        .of(NetworkFiles.read(files))
                        .invitedBy(CapsuleArgument.read(club.path("club-2/founders.capsule")))
                        .validating(WalletFile.read(files.resolve("validator-1.wallet"))));
        for (String part : Files.readAllLines(files.resolve("inheritance.txs"))) {
            Path file = Files.writeString(directory.resolve("part"), part);
            Club.succeeded(club.at("fork", "wallet", "submit", file.toString(), "--wait", "available:1"));
        }
        JsonNode network = club.read("fork", "/v1/network");
        assertThat(network.at("/forkOf/block")).isEqualTo(fork.path("block"));
        assertThat(network.at("/forkOf/partsMissing").asLong(-1)).isZero();
        assertThat(balance("fork", account)).isEqualTo(500);
        Patience.until(
                "Anna is listed", () -> club.at("fork", "member", "list").out().contains("Anna"));
        assertThat(club.read("fork", "/v1/status").at("/rules/quotaBytes").asLong())
                .isEqualTo(1 << 20);
    }
}

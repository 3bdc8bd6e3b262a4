package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.key.KeptKey;
import org.kindling.cli.support.ExitCode;
import org.kindling.client.wallet.WalletFile;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/** {@code kindling init} and {@code kindling join}, as the README uses them. */
@Tag("processes")
final class InitIT {
    private static final String TRACKER = "http://127.0.0.1:" + FreePort.take();

    @TempDir
    private Path directory;

    @Test
    void aMemberJoinsARestingClubAndBothResumeWithoutOptions() throws Exception {
        try (Kindling founder = init("club", "--tracker", TRACKER)) {
            founder.ready();
            InJvm.ask(
                    directory,
                    "invite",
                    "create",
                    "--admin-key",
                    "club/founder.wallet",
                    "--data",
                    "me",
                    "--save",
                    "anna.txt",
                    "--json");
            assertThat(InJvm.run(directory, "status", "--data", "me").out())
                    .contains("as the only validator it needs none")
                    .doesNotContain("may be outdated");
            assertThat(InJvm.run(directory, "wallet", "balance", "Anna", "--data", "me")
                            .err())
                    .contains("an invited person has a name only after joining");
            try (Kindling anna =
                    InJvm.start(directory, "join", "anna.txt", "--data", "anna", "--listen", "127.0.0.1:0", "--json")) {
                anna.ready();
                Patience.until("Anna is a member of a resting network", () -> {
                    JsonNode status = Kindling.api(directory.resolve("anna")).read("/v1/status");
                    return status.at("/membership/role").asText().equals("member")
                            && status.at("/rules").has("restsUntil");
                });
            }
        }
        assertThat(InJvm.run(directory, "options", "--data", "anna").out()).contains(TRACKER);
        try (Kindling again = InJvm.start(directory, "peer", "--data", "me", "--json")) {
            assertThat(again.ready().has("validator")).isTrue();
            InJvm.ask(
                    directory,
                    "wallet",
                    "send",
                    "club/founder.wallet",
                    "--notarize",
                    "anna.txt",
                    "--data",
                    "me",
                    "--wait",
                    "final",
                    "--json");
        }
        try (Kindling other = init("choir")) {
            Kindling.Said said = other.end();
            assertThat(said.exitCode()).isEqualTo(ExitCode.REFUSED.code());
            assertThat(said.err()).contains("belongs to the network 'club'", "--data DIR");
            assertThat(directory.resolve("choir")).doesNotExist();
        }
    }

    @Test
    void theTreasuryIsPaidByTheNameOfTheClubAndAsFounder() throws Exception {
        try (Kindling founder = init("club")) {
            founder.ready();
            assertThat(Kindling.api(directory.resolve("me"))
                            .read("/v1/head")
                            .path("height")
                            .asLong())
                    .as("the name of the treasury is in a block once the peer is ready")
                    .isPositive();
            Patience.until(
                    "the treasury and the peer have their names",
                    () -> Kindling.api(directory.resolve("me"))
                            .read("/v1/members")
                            .path("members")
                            .findValuesAsText("name")
                            .containsAll(List.of("club", "founder")));
            String spare = InJvm.run(directory, "wallet", "address", "club/admin-2.wallet")
                    .out()
                    .strip();
            ask("wallet send club/founder.wallet --nonce 0 --to " + spare + "=25 --wait final");
            long before =
                    ask("wallet balance club/founder.wallet").path("balance").asLong();

            ask("wallet send club/admin-2.wallet --to founder=10 --to Club=5 --wait final");

            assertThat(ask("wallet balance club").path("balance").asLong()).isEqualTo(before + 1_500);
            assertThat(InJvm.run(
                                    directory,
                                    "member",
                                    "revoke",
                                    "founder",
                                    "--admin-key",
                                    "club/founder.wallet",
                                    "--data",
                                    "me")
                            .err())
                    .contains("the peer of founder");
        }
    }

    @Test
    void theFirstSettingsLeaveTheTreasuryItsFirstNonce() throws Exception {
        try (Kindling founder = init("club", "--stall", "1d", "--private-debts", "on")) {
            founder.ready();

            Patience.until("both settings apply", () -> {
                JsonNode books = Kindling.api(directory.resolve("me")).read("/v1/books");
                return books.path("privateDebts").asBoolean()
                        && books.path("stallMillis").asLong() == 86_400_000;
            });

            assertThat(ask("wallet balance club/founder.wallet")
                            .path("nextNonce")
                            .asLong(-1))
                    .isZero();
        }
    }

    @Test
    void aClubCanBeginWithEarlierRulesWhichHaveNoSettings() throws Exception {
        try (Kindling refused = init("club", "--rules", "2", "--stall", "1d")) {
            assertThat(refused.end().err()).contains("need version 3");
        }
        try (Kindling founder = init("club", "--rules", "1")) {
            founder.ready();

            assertThat(ask("status").at("/rules/version").asInt()).isEqualTo(1);
        }
    }

    @Test
    void thePeerRunsWithoutTheFolderOfTheKeysAndStillNoticesARestoredDirectory() throws Exception {
        try (Kindling founder = init("club")) {
            founder.ready();
            ask("wallet send club/founder.wallet --to founder=1 --wait final");
            assertThat(ask("status").at("/build/latestRules").asInt()).isEqualTo(RuleSet.LATEST_VERSION);
            assertThat(ask("status").path("build"))
                    .isEqualTo(InJvm.ask(directory, "version", "--json").path("build"));
            founder.interrupt();
        }
        Files.writeString(directory.resolve("passphrase"), "four long random words");
        String change = "wallet passphrase club/validator-1.wallet ";
        assertThat(InJvm.run(directory, (change + "--new-passphrase-file passphrase").split(" ", -1))
                        .exitCode())
                .isZero();
        assertThat(WalletFile.isEncrypted(
                        new KeptKey(directory.resolve("me")).find().orElseThrow()))
                .isTrue();
        InJvm.run(directory, (change + "--remove --passphrase-file passphrase").split(" ", -1));
        Files.move(directory.resolve("club"), directory.resolve("safe"));
        for (String backup : List.of("old", "copy")) {
            assertThat(new ProcessBuilder("cp", "-a", "me", backup)
                            .directory(directory.toFile())
                            .start()
                            .waitFor())
                    .isZero();
        }

        String[] fromSafe = "peer --data old --validator safe/validator-1.wallet".split(" ", -1);
        // A process, because the lock of a key must hold against other processes.
        try (Kindling peer = Kindling.start(directory, "peer", "--data", "me", "--json")) {
            peer.ready();
            ask("wallet send safe/founder.wallet --to founder=1 --wait final");
            assertThat(InJvm.run(directory, fromSafe).err()).contains("another peer on this machine uses the key");
            peer.interrupt();
        }
        assertThat(InJvm.run(directory, fromSafe).err()).contains("second history");

        Files.move(directory.resolve("me"), directory.resolve("lost"));
        Files.move(directory.resolve("old"), directory.resolve("me"));
        assertThat(InJvm.run(directory, "peer", "--data", "me").err()).contains("second history");
        Files.move(directory.resolve("safe"), directory.resolve("club"));
        assertThat(InJvm.run(directory, "peer", "--data", "me").err())
                .as("with the wallet back, whose own history is as old as the directory")
                .contains("second history");

        Files.move(directory.resolve("club"), directory.resolve("safe"));
        assertThat(InJvm.run(directory, "peer", "--data", "lost").err())
                .as("without any copy of the key")
                .contains("--validator FILE --remember")
                .doesNotContain("wallet new");
        Files.move(directory.resolve("me.validator"), directory.resolve("lost.validator"));
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(InJvm.run(
                                    directory,
                                    "peer --data copy --validator safe/validator-1.wallet --remember".split(" ", -1))
                            .err())
                    .as("with the wallet from the safe, whose copy is not found")
                    .contains("second history", "DIR.validator");
        }
        assertThat(directory.resolve("copy.validator")).doesNotExist();
        String copy = "peer --data copy --validator safe/validator-1.wallet";
        assertThat(InJvm.run(directory, (copy + " --take-over --reward-to nonsense").split(" ", -1))
                        .exitCode())
                .isEqualTo(ExitCode.USAGE.code());
        assertThat(InJvm.run(directory, copy.split(" ", -1)).err())
                .as("after a take-over that has failed")
                .contains("second history");
        try (Kindling peer = InJvm.start(
                directory, "peer --data lost --validator safe/validator-1.wallet --remember --json".split(" ", -1))) {
            assertThat(peer.ready().at("/validator/share").asDouble()).isEqualTo(1);
        }
    }

    private JsonNode ask(String line) throws Exception {
        return InJvm.ask(directory, (line + " --data me --json").split(" ", -1));
    }

    private Kindling init(String name, String... options) throws IOException {
        List<String> line = new ArrayList<>(List.of("init", name, "--data", "me", "--listen", "127.0.0.1:0", "--json"));
        line.addAll(List.of(options));
        return InJvm.start(directory, line.toArray(String[]::new));
    }
}

package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.tracker.Patience;

/**
 * Files written by earlier releases.
 *
 * <ul>
 *   <li>e0c625c: two validators, one closed cleanly and one killed with SIGKILL, and a tracker.
 *   <li>9e8d7a8: a miner with frozen blocks and a snapshot; the validator of a private network with an encrypted
 *       node key, and its export; an encrypted wallet.
 *   <li>e06d6fb-future: a validator that ran with a clock a year ahead, while a key recovery of 14 days was open.
 *   <li>e06d6fb: a club from {@code init} with a renamed member, a shared account, two new secrets, stored options and
 *       a proof file. Its clock stood in 2024, so its last block is always long ago. The path of the validator's wallet
 *       in {@code options.properties} and {@code signing.key.pub} was made relative.
 *   <li>a34d8bc: such a club under version 3 of the rules, with an imported deposit and its proof, credit, collected
 *       dues, a file, a partner without a URL, and a tab until 2990 whose second cheque the till has not settled.
 * </ul>
 *
 * <p>The expected values are what that release itself reports for them.
 */
final class ReleasedDataIT {
    private static final String ALICE = "kd1zn8063r65r7ahctzc4ej0pchfusza8z4kxj5tf";
    private static final String FOUNDER = "kd1danp0nfu49dkhj03w2f7j5eh982429qztx09yg";
    private static final String ZOE = "kd1tdhdq6y6l0awy9a72lh77ulprfr2r0kpw0uhdd";
    private static final String TREASURY = "kd1ytjsccche6kumm7ddcef46tysu5nd99vjykkhh";
    private static final String RENAMED = "kd1t6453r6f406uzmkhgf4efje0cr7tntqnmdd3wg";
    private static final String REFERENCE = "Beitrag für März";
    private static final int FINAL_HEIGHT = 59;

    @TempDir
    private Path directory;

    private void unpack(String release) throws IOException {
        ReleasedFiles.unpack(release, directory);
    }

    @ParameterizedTest
    @CsvSource({
        "closed, 61, 5bdca3f09e6dfd056165f423d80f4569efb38be7dbc8c70f4a4c1ac43d1a6186",
        "killed, 62, 53e7e5afe337da1103e74a65b56b51c4a59ebf6dcac9277f4502ea17390a0733"
    })
    void everythingIsStillThere(String data, int height, String head) throws Exception {
        unpack("e0c625c");
        try (Kindling peer = InJvm.start(directory, "peer", "--data", data, "--json")) {
            peer.ready();
            ApiClient api = Kindling.api(directory.resolve(data));

            JsonNode tip = api.read("/v1/head");
            assertThat(tip.path("height").asInt()).isEqualTo(height);
            assertThat(tip.path("id").asText()).isEqualTo(head);
            assertThat(api.read("/v1/finality").path("final").path("height").asInt())
                    .isEqualTo(FINAL_HEIGHT);
            assertThat(api.read("/v1/accounts/" + ALICE).path("balance").asLong())
                    .isEqualTo(60);
            JsonNode founder = api.read("/v1/accounts/" + FOUNDER);
            assertThat(founder.path("balance").asLong()).isEqualTo(999_999_936);
            assertThat(founder.path("nextNonce").asLong()).isEqualTo(4);
            assertThat(history(api).path("indexedTo").asInt()).isEqualTo(height);
            assertThat(history(api).path("lines").findValuesAsText("received")).isEqualTo(List.of("30", "20", "10"));
        }
    }

    @Test
    @Tag("processes")
    void bothValidatorsContinueTheirChain() throws Exception {
        unpack("e0c625c");
        try (Kindling tracker =
                        InJvm.start(directory, "tracker", "--data", "tracker", "--listen", "127.0.0.1:0", "--json");
                Kindling closed = validator("closed", 1, tracker);
                Kindling killed = validator("killed", 2, tracker)) {
            closed.ready();
            killed.ready();

            for (String data : List.of("closed", "killed")) {
                ApiClient api = Kindling.api(directory.resolve(data));
                Patience.until(
                        "a new block is final at " + data,
                        () -> api.read("/v1/finality")
                                        .path("final")
                                        .path("height")
                                        .asInt()
                                > FINAL_HEIGHT + 3);
            }
        }
    }

    @Test
    void anOpenNetworkKeepsItsFrozenBlocksAndWhatIsInThem() throws Exception {
        unpack("9e8d7a8");
        try (Kindling peer = InJvm.start(directory, "peer", "--data", "open", "--json")) {
            peer.ready();
            ApiClient api = Kindling.api(directory.resolve("open"));

            assertThat(api.read("/v1/head").path("id").asText())
                    .isEqualTo("4ffee8921629c4327fdf97284739bcc297a93452cb26943ebfd9400b2556a9ff");
            assertThat(api.read("/v1/blocks/1").path("id").asText())
                    .isEqualTo("ba51a0a3d2e26b72070d6cd801d6df2db168caf901e5d10749a9968572f1a9e4");
            JsonNode payment = api.read("/v1/accounts/" + ZOE + "/history").at("/lines/0");
            assertThat(payment.path("received").asInt()).isEqualTo(60);
            assertThat(payment.path("reference").asText()).isEqualTo(REFERENCE);
            String stake = "kd17ykkdw90plgtkzmqv0d9uzyhxhneeg5mravyvy/"
                    + "a73e07f420bafdfa49cc0c5730b2bb0c9ec8087121be8a8441cf86e6fcd3437c";
            assertThat(api.read("/v1/stakes/" + stake).at("/leaving/0/units").asInt())
                    .isEqualTo(1_000);
            assertNothingWasRepaired(api);
        }
    }

    @Test
    void aPrivateNetworkContinuesWithItsMembersAndEncryptedKeys() throws Exception {
        unpack("9e8d7a8");
        try (Kindling peer = InJvm.start(
                directory,
                "peer",
                "--data",
                "private",
                "--passphrase-file",
                "passphrase",
                "--validator",
                "club/validator-1.wallet",
                "--json")) {
            assertThat(peer.ready().path("node").asText()).isEqualTo("8ae58b6fa5dcdd81af3b8ef4c873bd83a9434fff");
            ApiClient api = Kindling.api(directory.resolve("private"));

            JsonNode members = api.read("/v1/members").path("members");
            assertThat(members.findValuesAsText("role")).containsExactly("admin", "validator", "member", "member");
            assertThat(members.at("/3/name").asText()).isEqualTo("Zoë");
            assertThat(api.read("/v1/accounts/" + ZOE).path("balance").asInt()).isEqualTo(25);
            assertNothingWasRepaired(api);
            CommandOutput paid = CommandOutput.by(
                    "wallet",
                    "send",
                    file("alice.wallet"),
                    "--to",
                    FOUNDER + "=5",
                    "--passphrase-file",
                    file("passphrase"),
                    "--data",
                    file("private"),
                    "--wait",
                    "final");
            assertThat(paid.exitCode()).as(paid.err()).isZero();
        }
    }

    @Test
    void anExportIsImported() throws Exception {
        unpack("9e8d7a8");

        CommandOutput imported =
                CommandOutput.by("network", "import", file("club.export"), "--data", file("imported"), "--json");

        assertThat(imported.out())
                .as(imported.err())
                .contains("dbd0903e4942a3ffa05ac7b92ee5472517319d263ae2c864d1f6b86c74fa4720");
    }

    @Test
    @Tag("interop")
    void aForkLeavesAFinalBlockOfTheFutureBehind() throws Exception {
        unpack("e06d6fb-future");
        List<String> nextDay =
                ShiftedClock.ahead(Duration.between(Instant.now(), Instant.parse("2026-12-30T00:00:00Z")));

        Kindling.Said forked = run(nextDay, "network fork next --out next --data me");

        assertThat(forked.err()).contains("ends in the future");
        assertThat(forked.out())
                .contains("10000000.00 EUR", "recovery of the keys of Anna")
                .doesNotContain("unknown value");
        String start =
                "peer --network next --data fork --validator next/validator-1.wallet --listen 127.0.0.1:0 --no-map-port --no-punch --json";
        try (Kindling peer = Kindling.start(nextDay, directory, start.split(" ", -1))) {
            peer.ready();
            // The mark of a new key is void under a shifted clock, and a slow start is too late to do without it.
            assertThat(run(nextDay, "confirm first-start --data fork").exitCode())
                    .isZero();
            Patience.until(
                    "Anna has her name and balance",
                    () -> command("wallet balance Anna --data ~/fork").out().contains("5.00"));
            String refusal = run(nextDay, "wallet send anna.wallet --to founder=5 --data fork")
                    .err()
                    .strip();
            assertThat(refusal).contains("a computer of the network before the fork");
            String address = refusal.substring(refusal.lastIndexOf(' ') + 1);
            Kindling.Said paid =
                    run(nextDay, "wallet send anna.wallet --to " + address + "=5 --data fork --wait final");
            assertThat(paid.exitCode()).as(paid.err()).isZero();
        }
    }

    private Kindling.Said run(List<String> clock, String line) throws Exception {
        return Kindling.start(clock, directory, line.split(" ", -1)).end();
    }

    @Test
    void aClubContinuesWithItsNamesSharedAccountSecretAndOptions() throws Exception {
        unpack("e06d6fb");
        try (Kindling peer = InJvm.start(directory, "peer", "--data", "me", "--json")) {
            peer.ready();
            ApiClient api = Kindling.api(directory.resolve("me"));

            assertThat(api.read("/v1/blocks/27").path("id").asText())
                    .isEqualTo("07e5a831ea4f1963ca2bff451b2e863f1e07aedf8461e4b5cfede880bce877c5");
            assertThat(api.read("/v1/members").path("members").findValuesAsText("name"))
                    .containsExactly("founder", "Zoë");
            assertThat(api.read("/v1/capsule").at("/renewedSecret/hex").asText())
                    .isEqualTo("dc631733e94240a6f22b2b5773168fa6069de5e585ee18870b2604e7c7106674");
            assertThat(api.read("/v1/accounts/" + TREASURY).at("/keys/needed").asInt())
                    .isEqualTo(2);
            assertThat(api.read("/v1/accounts/" + RENAMED + "/history").path("lines"))
                    .filteredOn(line -> line.has("reference"))
                    .map(line -> line.path("reference").asText())
                    .containsExactly(REFERENCE);
            assertNothingWasRepaired(api);

            // Only the stored options name the validator, without which nothing becomes final.
            CommandOutput begun = CommandOutput.by(
                    "wallet", "send", file("ben.wallet"), "--account", TREASURY, "--to", "Zoë=5", "--data", file("me"));
            assertThat(begun.exitCode()).as(begun.err()).isZero();
            CommandOutput paid = CommandOutput.by(
                    "wallet",
                    "cosign",
                    file("club/founder.wallet"),
                    begun.out().strip(),
                    "--data",
                    file("me"),
                    "--wait",
                    "final");

            assertThat(paid.exitCode()).as(paid.err()).isZero();
            assertThat(api.read("/v1/accounts/" + TREASURY).path("balance").asInt())
                    .isEqualTo(9_500);
            assertThat(api.read("/v1/accounts/" + RENAMED).path("balance").asInt())
                    .isEqualTo(1_750);
        }
    }

    @Test
    void aProofFileIsVerified() throws Exception {
        unpack("e06d6fb");

        CommandOutput verified = CommandOutput.by(
                "verify",
                file("payment.proof"),
                "--fingerprint",
                "d54a52a77214c81d187d157c53a13465a03bba71a2fdeab2935675550e28a460",
                "--json");

        assertThat(verified.exitCode()).as(verified.err()).isZero();
        assertThat(verified.out()).contains(RENAMED, REFERENCE, "2024-12-29T05:47:02Z");
    }

    @Test
    void aClubContinuesWithItsBooksFileTabAndPartner() throws Exception {
        unpack("a34d8bc");
        try (Kindling peer = InJvm.start(directory, "peer", "--data", "me", "--json")) {
            peer.ready();
            ApiClient api = Kindling.api(directory.resolve("me"));
            Patience.until(
                    "the index is complete",
                    () -> api.read("/v1/status").at("/index/complete").asBoolean());

            assertThat(api.read("/v1/blocks/40").path("id").asText())
                    .isEqualTo("3eb78b0a56084c7c61ed59e5f03245848bbe0e914aeb07d6303dff807ade6b3f");
            assertThat(atPeer("wallet history Anna").path("lines"))
                    .map(line ->
                            line.path("received").asInt() - line.path("sent").asInt())
                    .filteredOn(change -> change != 0)
                    .containsExactly(-300, -2_000, -1_000, 5_000);
            assertThat(atPeer("credit list").at("/defaultLimit/value").asInt()).isEqualTo(2_000);
            assertThat(atPeer("dues list").findValuesAsText("state")).containsExactly("paid");
            assertThat(atPeer("partner list").findValuesAsText("owed")).containsExactly("300");
            atPeer("file get minutes.txt --to ~/saved");
            assertThat(directory.resolve("saved/minutes.txt")).hasContent("The meeting was short.");
            assertNothingWasRepaired(api);

            // The mark of the deposit and the cheque in the till still count.
            atPeer("import deposits ~/deposits.csv ~/club/founder.wallet --yes");
            String used = Files.readString(directory.resolve("cheque.txt")).strip();
            assertThat(command("tab accept ~/bar.wallet " + used).exitCode()).isEqualTo(4);
            command("tab accept ~/bar.wallet "
                            + command("tab pay ~/anna.wallet Bar=1").text())
                    .ok();
            atPeer("wallet send ~/club/founder.wallet --to Anna=1 --wait final");
            atPeer("tab settle ~/bar.wallet");

            assertThat(atPeer("wallet balance Anna").path("balance").asInt()).isEqualTo(1_700 + 100);
            assertThat(atPeer("wallet balance Bar").path("balance").asInt()).isEqualTo(250 + 125 + 100);
        }
    }

    @Test
    void theProofOfABookingIsVerified() throws Exception {
        unpack("a34d8bc");

        CommandOutput verified = command("verify ~/deposit.proof --fingerprint "
                + "bdca1a006bfc541b528c9ff6ff3c720335d0a4de6e237bd625c11a30dc91417e");

        assertThat(verified.text()).contains("50.00 EUR", "Bank transfer of 2024-03-01");
    }

    private JsonNode atPeer(String line) throws IOException {
        return command(line + " --data ~/me --json").json();
    }

    private CommandOutput command(String line) {
        return CommandOutput.by(Stream.of(line.split(" ", -1))
                .map(word -> word.startsWith("~/") ? file(word.substring(2)) : word)
                .toArray(String[]::new));
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    private static void assertNothingWasRepaired(ApiClient api) throws IOException {
        assertThat(api.read("/v1/status").at("/repairs/latest"))
                .allMatch(repair -> repair.path("ordinary").asBoolean());
    }

    private Kindling validator(String data, int number, Kindling tracker) throws Exception {
        return InJvm.start(
                directory,
                "peer",
                "--data",
                data,
                "--validator",
                "shop/validator-" + number + ".wallet",
                "--tracker",
                tracker.ready().path("tracker").asText(),
                "--json");
    }

    private static JsonNode history(ApiClient api) throws IOException {
        return api.read("/v1/accounts/" + ALICE + "/history?count=9");
    }
}

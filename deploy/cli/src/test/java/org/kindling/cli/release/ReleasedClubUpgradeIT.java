package org.kindling.cli.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.PeerRoutes;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.InJvm;
import org.kindling.cli.Kindling;
import org.kindling.cli.ReleasedFiles;
import org.kindling.client.PeerClient;
import org.kindling.client.partner.Partners;
import org.kindling.peer.club.books.statement.AuditReader;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.proof.Letter;
import org.kindling.tracker.Patience;

/**
 * Three ledgers that a34d8bc has stored on 2024-03-10: a club, its partner and its child. Anna has 133.00 EUR, 30.00 in
 * the camp, and a tab of 20.00 with a cheque of 2.50 in the till. She has agreed to three further dues of 10.00, and
 * 7.00 are under way to the partner. No ledger knows a URL of another.
 */
@Tag("processes")
final class ReleasedClubUpgradeIT {
    private static final String FINGERPRINT = "763dc912d84eb00f97523827b8c706aeffd32f7d06b8b236a344c46720014702";
    private static final Ledger CLUB = new Ledger("club", "me");
    private static final Ledger ROWING = new Ledger("rowing", "row");
    private static final Ledger CAMP = new Ledger("camp", "camp/data");

    @TempDir
    private Path directory;

    private int rounds;

    private record Ledger(String name, String data) {
        String founder() {
            return "~/" + name + "/founder.wallet";
        }
    }

    @Test
    void oneLedgerAfterTheOtherIsUpgradedUnderPayments() throws Exception {
        ReleasedFiles.unpack("a34d8bc-family", directory);
        try (Kindling club = start(CLUB);
                Kindling rowing = start(ROWING);
                Kindling camp = start(CAMP)) {
            for (Kindling peer : List.of(club, rowing, camp)) {
                peer.ready();
            }
            String url = PeerClient.of(directory.resolve(CLUB.data()))
                    .call(PeerRoutes.WALLETS.at())
                    .urls()
                    .get(0);
            at(CLUB, "wallet send ~/anna.wallet --notarize ~/2024.csv --wait final");
            for (Ledger other : List.of(ROWING, CAMP)) {
                at(other, "wallet send " + other.founder() + " --notarize ~/2024.csv");
                at(other, "partner locate club " + other.founder() + " " + url + " --wait final");
            }

            for (Ledger next : List.of(CLUB, CAMP, ROWING)) {
                CompletableFuture<CommandOutput> upgrade = CompletableFuture.supplyAsync(
                        () -> at(next, "network upgrade --until-active --admin-key " + next.founder()),
                        task -> new Thread(task).start());
                do {
                    payEachWay();
                } while (!upgrade.isDone());
                assertThat(upgrade.get().out()).contains("version " + RuleSet.LATEST_VERSION);
                payEachWay();
                awaitArrivals();
            }
            run("tab accept ~/bar.wallet " + run("tab pay ~/anna.wallet Bar=1").text());
            at(CLUB, "tab settle ~/bar.wallet --close");

            assertNothingIsLostOrDoubled();
            assertThatThrownBy(() -> at(CLUB, "statement --year 2024 --file ~/again.csv --with-proof"))
                    .hasMessageContaining("would show the password");
            at(CLUB, "statement --year 2024 --file ~/again.csv --with-proof --with-secret");
            for (String file : List.of("~/2024.csv", "~/again.csv")) {
                assertThat(run("verify " + file + ".proof " + file + " --fingerprint " + FINGERPRINT)
                                .out())
                        .contains("153.00");
            }
            assertNoProofShowsAPassword();
        }
    }

    private void assertNoProofShowsAPassword() throws Exception {
        at(CLUB, "statement Bar --since 2025-01-01 --file ~/bar.csv --with-proof");
        run("verify ~/bar.csv.proof ~/bar.csv --fingerprint " + FINGERPRINT);
        Letter letter = Letter.decode(
                PeerClient.of(directory.resolve(CLUB.data())).call(PeerRoutes.PARTNER_LETTER.at("rowing")));
        assertThat(unpacked("again.csv.proof")).contains(letter.password().hex());
        assertThat(unpacked("bar.csv.proof")).doesNotContain(letter.password().hex());

        at(CLUB, "partner end rowing " + CLUB.founder() + " --wait final");
        for (String scope : List.of("Bar --year 2024", "Anna --since 2025-01-01", "--since 2025-01-01")) {
            assertThatThrownBy(() -> at(CLUB, "statement " + scope + " --file ~/no.csv --with-proof"))
                    .hasMessageContaining("password for the payments with 'rowing'");
        }
    }

    private String unpacked(String proof) throws IOException {
        try (InputStream file = Files.newInputStream(directory.resolve(proof))) {
            assertThat(AuditReader.begins(file)).isTrue();
            return HexFormat.of().formatHex(new GZIPInputStream(file).readAllBytes());
        }
    }

    private void payEachWay() {
        rounds++;
        at(ROWING, "wallet send " + ROWING.founder() + " --to Anna@club=0.02");
        at(CAMP, "wallet send ~/anna.wallet --to @club=0.03");
        at(CLUB, "wallet send ~/anna.wallet --to Bar=0.01 --to treasury@rowing=0.07 --to @camp=0.13 --wait final");
    }

    private void awaitArrivals() throws IOException {
        Patience.until(
                "each payment is in both ledgers",
                () -> owed(CLUB, ROWING) == 700 + 5L * rounds
                        && owed(ROWING, CLUB) == -700 - 5L * rounds
                        && owed(CLUB, CAMP) == 3_000 + 10L * rounds
                        && owed(CAMP, CLUB) == -3_000 - 10L * rounds);
    }

    private void assertNothingIsLostOrDoubled() throws IOException {
        Patience.until(
                "the dues are paid",
                () -> at(CLUB, "dues list --json")
                        .json()
                        .findValuesAsText("state")
                        .contains("paid"));
        assertThat(balance(CLUB, "Anna")).isEqualTo(13_300 - 3_000 + (2_000 - 350) - 16L * rounds);
        assertThat(balance(CLUB, "Bar")).isEqualTo(350L + rounds);
        assertThat(balance(CAMP, "Anna")).isEqualTo(3_000 + 10L * rounds);
        assertThat(at(CLUB, "treasury --json").json().findValue("circulating").asLong())
                .isEqualTo(balance(CLUB, "Anna") + balance(CLUB, "Bar"));
    }

    private long owed(Ledger ledger, Ledger other) throws IOException {
        return Partners.of(PeerClient.of(directory.resolve(ledger.data())))
                .get(other.name())
                .owed();
    }

    private long balance(Ledger ledger, String member) throws IOException {
        return at(ledger, "wallet balance " + member + " --json")
                .json()
                .path("balance")
                .asLong();
    }

    private Kindling start(Ledger ledger) throws IOException {
        String line = "peer --data " + ledger.data() + " --validator " + ledger.name() + "/validator-1.wallet"
                + " --listen 127.0.0.1:0 --public-listen 127.0.0.1:0 --no-map-port --no-punch --json";
        return InJvm.start(directory, line.split(" ", -1));
    }

    private CommandOutput at(Ledger ledger, String line) {
        return run(line + " --data ~/" + ledger.data());
    }

    private CommandOutput run(String line) {
        return CommandOutput.by(Stream.of(line.split(" ", -1))
                        .map(word -> word.replace("~/", directory + "/"))
                        .toArray(String[]::new))
                .ok();
    }
}

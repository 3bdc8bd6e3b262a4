package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.client.KindlingClient;
import org.kindling.client.tab.HeldTab;
import org.kindling.client.tab.Till;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.Hash;
import org.kindling.tracker.Patience;

/** {@code kindling file rent}, between real peers. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class RentIT {
    private final String rent = "file rent ~/club/founder.wallet --per-audit 1 --budget 3 --until "
            + LocalDate.now(ZoneOffset.UTC).plusDays(30);

    @TempDir
    private static Path directory;

    private static TestNetwork club;
    private static TestPeer anna;

    @BeforeAll
    static void start() throws IOException {
        club = Networks.club(directory, "--idle 1h --reward 0 --vote-reward 0");
        anna = club.join("Anna");
        TestPeer ben = club.join("Ben");
        ben.stop();
        ben.start("--file-quota 0");
        add("minutes.txt");
    }

    @AfterAll
    static void stop() {
        club.close();
    }

    @Test
    @Order(1)
    void aHolderIsPaidOnceForEachAuditThatItPassesAndSettlesByItself() throws IOException {
        JsonNode first = club.me().run(rent + " --json").json();
        assertThat(first.path("holders")).as("Ben stores nothing").hasSize(1);
        assertThat(first.at("/holders/0/name").asText()).isEqualTo("Anna");
        assertThat(first.at("/holders/0/audits").asInt()).isEqualTo(1);
        Patience.until(
                "Anna has the cheque on disk",
                () -> Files.exists(anna.directory().resolve("rent")));

        JsonNode again = club.me().run(rent + " --json").json();
        assertThat(again.at("/holders/0/tab")).isEqualTo(first.at("/holders/0/tab"));

        anna.kill();
        anna.start();
        add("budget.txt", "rules.txt", "songs.txt");
        Patience.until(
                "all audits have passed",
                () -> club.me()
                                .run(rent + " --json")
                                .json()
                                .at("/holders/0/audits")
                                .asInt()
                        == 4);
        String tab = "/v1/tabs/" + first.at("/holders/0/tab").asText();
        Patience.until(
                "Anna's peer has settled",
                () -> club.me().read(tab).path("state").asText().equals("closed"));

        JsonNode last = club.me().run(rent + " --json").json();
        assertThat(last.at("/holders/0/paid").asLong()).isZero();
        assertThat(club.me()
                        .read("/v1/accounts/" + last.at("/holders/0/account").asText())
                        .path("balance")
                        .asLong())
                .isEqualTo(3 * first.at("/holders/0/paid").asLong());
    }

    @Test
    @Order(2)
    void closingATabOfRentSettlesTheChequeInThePeer() throws IOException {
        TestPeer cleo = club.join("Cleo");
        String second = rent.replace("--budget 3", "--budget 20") + " --json";
        Patience.until(
                "Cleo holds a file",
                () -> club.me().run(second).json().path("holders").size() == 2);
        Patience.until(
                "Cleo has the cheque on disk",
                () -> Files.exists(cleo.directory().resolve("rent")));
        KindlingClient client = KindlingClient.connect(club.me().directory());
        Wallet wallet = Wallet.open(cleo.directory());
        Till till = Till.open(directory.resolve("other.till"), wallet.address());
        List<Hash> tabs = client.tabs().refresh(till).stream().map(HeldTab::id).toList();
        assertThatThrownBy(() -> client.tabs(wallet).close(till, tabs)).hasMessageContaining("cheques of rent");
        club.play("""
                me$ tab settle ~/Cleo/node.key --close --without-cheque
                exit: 4
                err: pays rent for files … --data
                me$ tab settle ~/Anna --close --without-cheque
                """);

        JsonNode closed = club.me().run("tab settle ~/Cleo --close --json").json();

        assertThat(closed.at("/settlements/0/received").asLong()).isPositive();
        assertThat(closed.path("open").asLong()).isZero();
        cleo.stop();
    }

    /** Last, because it changes the keys of the payer. */
    @Test
    @Order(3)
    @Tag("processes")
    void aNewWalletReservesNothingUnaskedAndAClosedTabIsReported() {
        String larger = rent.replace("--budget 3", "--budget 30");
        club.me().run(larger).ok();
        String renewed = larger.replace("club/founder", "new");
        club.play("""
                me$ tab settle %s --close
                exit: 4
                err: never had a cheque … rent
                $ wallet new ~/new.wallet
                me$ wallet set-keys ~/club/founder.wallet --signer ~/new.wallet --wait final
                me$ RENT
                exit: 4
                err: Anna already has a tab for rent … --another
                me$ RENT --another
                me$ tab settle %s --close --without-cheque
                me$ RENT
                err: the tab of Anna is closed … another --until
                """.replace("RENT", renewed), anna.directory(), anna.directory());
    }

    private static void add(String... names) throws IOException {
        for (String name : names) {
            Files.writeString(directory.resolve(name), name);
        }
        club.me()
                .run("file add ~/club/founder.wallet --copies 1 ~/" + String.join(" ~/", names))
                .ok();
    }
}

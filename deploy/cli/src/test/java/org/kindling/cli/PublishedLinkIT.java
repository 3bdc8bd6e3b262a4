package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.protocol.proof.WalletLink;
import org.kindling.tracker.Patience;

/** What a published link gives, what bounds that, and the remedies that are printed on the way. */
final class PublishedLinkIT {
    @TempDir
    private Path directory;

    /** Nothing runs yet. */
    static TestNetwork town(Path directory, String options) {
        return TestNetwork.found(
                directory,
                "town",
                "--slot 500ms --idle 1h --reward 0 --vote-reward 0 --unit EUR --decimals 2 " + options);
    }

    @Test
    void manyKeysTakeNoMoreThanWasStated() throws Exception {
        try (TestNetwork town = town(directory, "--profile community")) {
            town.me().servingWalletsAt("127.0.0.1");
            town.startFounder();
            town.play("""
                    admin@me$ invite publish --uses 2
                    exit: 4
                    err: kindling network upgrade --quota 64KiB --until-active … kindling credit set 5
                    admin@me$ network upgrade --quota 64KiB --until-active
                    admin@me$ credit set 5
                    """);
            JsonNode published =
                    town.me().admin("invite publish --uses 2 --json").json();
            String link = published.path("link").asText();
            List<String> keys = List.of("a", "b", "c", "d");
            keys.forEach(key -> town.run("wallet new ~/%s.wallet", key).ok());

            for (String key : List.of("a", "a", "b", "c", "d", "b")) {
                assertThat(town.me()
                                .run("wallet join ~/%s.wallet %s", key, link)
                                .exitCode())
                        .isIn(0, 4);
            }
            Patience.until(
                    "the link is full",
                    () -> town.me().run("invite list --all").out().contains("2 of 2"));
            for (String key : keys) {
                for (String amount : List.of("5", "0.01")) {
                    assertThat(town.me()
                                    .run("wallet send ~/%s.wallet --to treasury=%s --wait final", key, amount)
                                    .exitCode())
                            .isIn(0, 4);
                }
            }

            assertThat(published.at("/exposure/creditMax").asLong()).isEqualTo(1_000);
            assertThat(published.at("/exposure/bytesADayMax").asLong()).isEqualTo(128 << 10);
            assertThat(town.me().run("treasury").text()).contains("members owe the club 10.00 EUR");
        }
    }

    @Test
    @Tag("processes")
    void aPeerWithoutLinksStatesNoBound() throws Exception {
        try (TestNetwork town = town(directory, "--profile community --quota 64KiB")) {
            town.startFounder().admin("credit set 5").ok();
            TestPeer laptop = town.join("laptop");
            town.me().stop();

            Patience.until(
                    "its link ends",
                    () -> laptop.read("/v1/status").path("links").asInt() == 0);

            assertThat(laptop.admin("invite publish --uses 2").err()).contains("may lack the latest blocks");
        }
    }

    @Test
    @Tag("processes")
    void aStrangerAndARemovedMemberFollowTheirRemedies() throws Exception {
        try (TestNetwork town = town(directory, "--profile community --quota 64KiB")) {
            town.me().servingWalletsAt("127.0.0.1");
            town.startFounder().admin("credit set 5").ok();
            String link = town.me().admin("invite publish --uses 3").text();

            // The invitation of the founder's peers has 15 of the open places.
            town.play("""
                    $ wallet new ~/a.wallet
                    me$ wallet send ~/a.wallet --to treasury=1
                    exit: 4
                    err: kindling wallet join WALLET LINK --wait final
                    me$ wallet join ~/a.wallet %s --wait final
                    me$ wallet send ~/a.wallet --to treasury=1 --wait final
                    admin@me$ member revoke ~/a.wallet --wait final
                    me$ wallet send ~/a.wallet --to treasury=2
                    exit: 4
                    err: was removed … kindling member promote … --role member
                    admin@me$ member promote ~/a.wallet --role member --wait final
                    me$ wallet send ~/a.wallet --to treasury=2 --wait final
                    admin@me$ credit set 7
                    err: still admit 17 members … 119.00 EUR: … by the invitation for the founders' computers
                    admin@me$ invite publish --uses 10
                    err: at most 70.00 EUR with this link … still admit 17 members
                    admin@me$ member revoke %s --wait final
                    err: owe 3.00 EUR and can borrow 4.00 EUR more; 'kindling credit set 0'
                    admin@me$ credit set 0 --wait final
                    me$ wallet send ~/a.wallet --to treasury=0.01
                    exit: 4
                    """, link, link);
        }
    }

    @Test
    @Tag("processes")
    void aComputerIsToldWhyALinkHasEndedAndJoinsWithTheNextOne() throws Exception {
        try (TestNetwork town = town(directory, "--profile community --quota 64KiB")) {
            town.me().servingWalletsAt("127.0.0.1");
            TestPeer me = town.startFounder();
            me.admin("credit set 5").ok();
            String expired = me.admin("invite publish --uses 2 --expires 1ms").text();
            String closed = me.admin("invite publish --uses 2").text();
            me.admin("member revoke %s", closed).ok();
            String full = me.admin("invite publish --uses 2").text();
            for (String key : List.of("a", "b")) {
                town.run("wallet new ~/%s.wallet", key).ok();
                me.run("wallet join ~/%s.wallet %s --wait final", key, full).ok();
            }
            Files.writeString(
                    directory.resolve("link.txt"),
                    me.admin("invite publish --uses 2").text());

            assertThat(join(full, 4).err()).contains("this link is full");
            assertThat(join(expired, 4).err()).contains("this link has expired");
            assertThat(join(closed, 4).err()).contains("this link was closed");
            assertThat(join("link.txt", 0).out()).contains("may owe it up to 5.00 EUR");
            assertThat(join(closed, 0).out()).contains("You are a member");
        }
    }

    private Kindling.Said join(String link, int exitCode) throws Exception {
        Kindling.Said said =
                InJvm.run(directory, "join", link, "--data", "anna", "--listen", "127.0.0.1:0", "--then-stop");
        assertThat(said.exitCode()).as("%s", said).isEqualTo(exitCode);
        return said;
    }

    @Test
    void aLinkHasNeitherTheSecretNorAPageThatWasNotChosen() throws Exception {
        try (TestNetwork town = town(directory, "--profile private --quota 64KiB")) {
            TestPeer me = town.startFounder();
            TestPeer other = town.peer("other")
                    .servingWalletsAt("127.0.0.1")
                    .start("--join %s", me.admin("invite create").text());
            Patience.until("the page is known", () -> me.read("/v1/wallets").has("link"));

            town.play("""
                    admin@me$ invite publish --uses 2
                    exit: 4
                    err: this network is private
                    admin@me$ invite publish --uses 2 --force
                    exit: 4
                    err: this peer serves no wallets … --page URL
                    admin@me$ invite publish --uses 2 --force --page https://mistyped.example
                    exit: 4
                    admin@me$ invite publish --uses 2 --force --page nonsense
                    exit: 2
                    """);
            String link = me.admin("invite publish --uses 2 --force --page %s", other.url())
                    .text();

            assertThat(link)
                    .startsWith(other.url())
                    .isEqualTo(WalletLink.parse(link).text());
        }
    }
}

package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.ForwardingProxy;
import org.kindling.cli.Networks;
import org.kindling.cli.TestNetwork;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.cli.support.ExitCode;
import org.kindling.tracker.Patience;

/** The commands of administrators, with running peers. */
final class MemberCommandsIT {
    private static final String VALIDATOR = "club/validator-1.wallet";
    private static final String COMMAND = "  kindling ";

    @TempDir
    private Path directory;

    @Test
    void decisionsAreCheckedUnderTheFirstRules() throws Exception {
        try (TestNetwork club = Networks.club(directory, "--rules 1")) {
            stepsThatWouldStopTheNetworkOrMissTheirMemberAreRefused(club);
            aPeerWithoutForecastsStillTakesDecisions(club);
            aWalletJoinsAsValidatorOnlyOnceAPeerRunsWithIt(club);
        }
    }

    @Test
    @Tag("processes")
    void noReplacedKeyIsSuggestedAsTheNextValidator() throws Exception {
        try (TestNetwork club = Networks.club(directory, "--admins 1")) {
            club.join("home");
            String suggestion = "promote " + club.key("home").substring(0, 8);
            Patience.until(
                    "the member's peer is suggested",
                    () -> club.me()
                            .admin("member revoke ~/%s --json", VALIDATOR)
                            .err()
                            .contains(suggestion));

            club.play("""
                    $ wallet new ~/new.wallet
                    me$ wallet set-keys ~/home --signer ~/new.wallet --wait final
                    """);

            assertThat(refusal(club.me().admin("member revoke ~/%s --json", VALIDATOR), "last-validator"))
                    .contains("promote MEMBER");
        }
    }

    private static void stepsThatWouldStopTheNetworkOrMissTheirMemberAreRefused(TestNetwork club) throws Exception {
        String key = club.key("me");
        String mistyped = key.substring(0, 63) + (key.endsWith("0") ? "1" : "0");
        club.run("wallet new ~/lost.wallet").ok();

        assertThat(refusal(club.me().admin("member revoke %s --json", mistyped), "unknown-member"))
                .contains("did you mean founder (" + key.substring(0, 8));
        refusal(club.me().admin("member promote %s --role admin --json", mistyped), "unknown-member");
        refusal(club.me().admin("member promote ~/lost.wallet --role validator --json"), "not-linked");
        refusal(club.me().admin("member promote ~/%s --role admin --json", VALIDATOR), "last-validator");
        refusal(club.me().admin("member revoke founder --json"), "carries-validator");
        assertThat(club.me().admin("member revoke founder").err()).doesNotContain("receives no more blocks");
        refusal(club.me().admin("member promote founder --role validator --json"), "carries-another-key");
        assertThat(refusal(
                        club.me().admin("member promote founder --role member --force --json"), "member-changed-since"))
                .contains("is already an ordinary member");
        CommandOutput tried = club.me()
                .admin("member promote ~/lost.wallet --role validator --force --dry-run")
                .ok();

        assertThat(tried.err()).contains("then 2 of 2 validators must run", "has never been seen");
        assertThat(tried.out()).isEmpty();
        JsonNode members = club.me().read("/v1/members");
        assertThat(members.path("waiting")).isEmpty();
        assertThat(members.path("members").findValuesAsText("changes")).containsOnly("0");
        assertThat(members.path("members").findValuesAsText("origin"))
                .containsExactly("founding-admin", "founding-admin", "founding-validator", "invitation");
        assertThat(club.me().run("member list").ok().out())
                .contains(
                        "runs on " + key.substring(0, 8),
                        "carries " + club.key(VALIDATOR).substring(0, 8))
                .contains(members.path("members").findValuesAsText("address"));
    }

    private static void aWalletJoinsAsValidatorOnlyOnceAPeerRunsWithIt(TestNetwork club) throws Exception {
        String wallet = club.path("anna.wallet");
        club.run("wallet new %s", wallet).ok();
        String invitation = club.me().admin("invite create --role validator").text();

        assertThat(refusal(club.me().run("wallet join %s %s --json", wallet, invitation), "not-linked"))
                .contains("--validator FILE");

        club.joinWithWallet("anna", wallet);
        club.awaitContact("anna.wallet", "synced");
        club.play("""
                me$ wallet join %s %s
                err: then 2 of 2 validators must run
                """, wallet, invitation);
        club.awaitRole("anna.wallet", "validator");
        club.peer("anna").awaitNewFinalBlock();
    }

    @Test
    @Tag("processes")
    void aPeerWithAnotherValidatorKeyDoesNotUseAnInvitationAsValidatorAndSaysWhy() throws Exception {
        try (TestNetwork club = Networks.club(directory)) {
            club.run("wallet new ~/anna.wallet").ok();
            String invitation =
                    club.me().admin("invite create --role validator").text();

            club.peer("anna").start("--join %s --validator ~/anna.wallet", invitation);
            Patience.until(
                    "the join is postponed",
                    () -> club.peer("anna").status().path("membership").has("postponed"));
            assertThat(club.peer("anna").run("status").out()).contains("start without --validator");

            club.peer("anna").stop();
            club.peer("anna").start("--join %s", invitation);
            club.awaitRole("anna", "validator");
            Patience.until(
                    "it says that it makes blocks",
                    () -> club.peer("anna").status().path("mining").asBoolean());
        }
    }

    @Test
    void anInvitationIsListedUntilItIsWithdrawn() throws Exception {
        try (TestNetwork club = Networks.club(directory)) {
            CommandOutput created =
                    club.me().admin("invite create --name Dora --expires 1h").ok();
            String text = created.out().strip();

            assertThat(created.err())
                    .containsPattern("admits 1 member until \\d{4}-")
                    .contains("kindling join");
            assertThat(club.me().run("invite list").ok().out()).containsPattern("open +0 of 1 .* Dora");
            assertThat(Files.readString(directory.resolve("me/invitations.jsonl")))
                    .doesNotContain(
                            text,
                            CapsuleArgument.invitationIn(text).seed().hex(),
                            CapsuleArgument.invitationIn(text).secret().hex());
            club.play("""
                    admin@me$ member revoke dora --wait available:1
                    err: withdraws the invitation for Dora
                    """);
            Patience.until(
                    "it is listed as withdrawn",
                    () -> club.me()
                            .run("invite list --all --json")
                            .json()
                            .findValuesAsText("state")
                            .contains("withdrawn"));
            assertThat(club.me().run("invite list").out()).doesNotContain("Dora");
            assertThat(club.me().admin("member revoke %s", text).err()).contains("is already withdrawn");
        }
    }

    @Test
    @Tag("processes")
    void decisionsWaitForAValidatorAndThenReplaceIt() throws Exception {
        try (TestNetwork club = Networks.club(directory)) {
            decisionsQueueWhileNoValidatorRuns(club);
            theSafeOrderThatARefusalNamesWorks(club);
        }
    }

    private static void theSafeOrderThatARefusalNamesWorks(TestNetwork club) throws Exception {
        club.awaitContact("Anna", "synced");
        String advice = club.me().admin("member revoke founder").err();

        List<String[]> commands = advice.lines()
                .filter(line -> line.startsWith(COMMAND))
                .map(line -> line.substring(COMMAND.length()).split(" ", -1))
                .toList();
        assertThat(commands).as(advice).hasSize(2);
        assertThat(CommandOutput.by(commands.get(0)).ok().err()).contains("then 2 of 2 validators must run");
        assertThat(CommandOutput.by(commands.get(1)).ok().err())
                .contains("then 1 of 1 validator must run", "the peer of founder", "must keep running");
        Patience.until(
                "the founding validator has left",
                () -> !club.me()
                        .read("/v1/members/" + club.key(VALIDATOR))
                        .path("countsAsValidator")
                        .asBoolean());
        CommandOutput last = club.me().admin("member revoke founder --wait final --json");

        assertThat(last.failure().path("reason").asText()).isEqualTo("own-peer-removed");
        assertThat(last.err()).contains("its invitation still admits 15 more members");
        Patience.until(
                "the founder's peer is removed",
                () -> club.peer("Anna")
                        .read("/v1/members/" + club.key("me"))
                        .path("role")
                        .asText()
                        .equals("none"));
        club.peer("Anna").awaitNewFinalBlock();
    }

    private static void decisionsQueueWhileNoValidatorRuns(TestNetwork club) throws Exception {
        club.join("Anna");
        club.join("Bob");
        club.peer("Anna").awaitNewFinalBlock();
        club.run("wallet new ~/carl.wallet").ok();
        club.me().stop();

        JsonNode first =
                club.peer("Anna").admin("member revoke ~/Bob.invitation --json").json();
        JsonNode again = club.peer("Anna").admin("member revoke Bob --json").json();
        club.play("""
                admin@Anna$ member promote ~/carl.wallet --role member
                admin@Anna$ member promote ~/carl.wallet --role admin
                """);
        club.me().start(club.asFounder());

        assertThat(again.path("id")).isEqualTo(first.path("id"));
        assertThat(again.path("decision")).isEqualTo(first.path("decision"));
        club.awaitRole("Bob", "none");
        club.awaitRole("carl.wallet", "admin");
        assertThat(club.me().admin("member revoke Bob").err()).contains("is already removed");
    }

    @Test
    @Tag("processes")
    void anApprovalIsPredictedAgain() throws Exception {
        try (TestNetwork club = Networks.club(directory, "--rules 1 --admins 3")) {
            club.join("Anna");
            club.awaitContact("Anna", "synced");
            String decision =
                    club.me().admin("member promote Anna --role validator").text();
            String approve = "member approve " + decision + " --admin-key ~/club/admin-2.wallet";
            club.peer("Anna").stop();

            club.awaitContact("Anna", "not-linked");
            assertThat(club.me().run(approve).err()).contains("Anna", "has not been seen for", "nothing was signed");
            assertThat(club.me().read("/v1/peers/known").findValuesAsText("manual"))
                    .doesNotContain("true");
            club.peer("Anna").start();
            club.awaitContact("Anna", "synced");

            assertThat(club.me().run(approve).ok().err()).contains("this makes Anna", "a validator");
            club.awaitRole("Anna", "validator");
            club.me().awaitNewFinalBlock();
        }
    }

    private static void aPeerWithoutForecastsStillTakesDecisions(TestNetwork club) throws Exception {
        try (ForwardingProxy earlier =
                new ForwardingProxy(club.me().api().base(), path -> path.replace("/forecast", "/unknown"))) {
            String revoke = "member revoke ~/club/admin-2.wallet --admin-key ~/club/founder.wallet"
                    + " --token-file ~/me/api.token --api " + earlier.url();

            assertThat(club.run(revoke).ok().err()).contains("cannot predict");

            club.awaitRole("club/admin-2.wallet", "none");
            assertThat(club.run(revoke).err()).contains("is already removed");
        }
    }

    /** The message of a refusal with this reason. */
    private static String refusal(CommandOutput output, String reason) throws Exception {
        assertThat(output.exitCode()).as(output.err()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(output.failure().path("reason").asText()).as(output.err()).isEqualTo(reason);
        return output.err();
    }
}

package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.support.ExitCode;
import org.kindling.tracker.Patience;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Walks the command tree in a private network. A new command that reaches a peer, or that names an account, fails here
 * until it has a line below and takes all forms. The lines are those of {@link TestNetwork}.
 */
@ExtendWith(Noon.class)
final class CommandsFitTogetherIT {
    private static final String ADMIN = " --admin-key ~/club/founder.wallet";
    private static final String TREASURY = "~/club/founder.wallet";
    private static final String GUEST = "~/guest.wallet";
    private static final String PERIODS = " --every year --first 2990-01-01 --last 2990-12-31";
    private static final String SPARE = " ~/club/admin-2.wallet";

    /** By command and argument; {@code %s} is the account. */
    private static final Map<String, String> WITH_ACCOUNT = Map.ofEntries(
            Map.entry("wallet balance ACCOUNT", "%s --json"),
            Map.entry("file add --account", GUEST + " ~/list.csv --account %s"),
            Map.entry("file remove --account", GUEST + " list.csv --account %s"),
            Map.entry("file restore --account", GUEST + " list.csv --account %s"),
            Map.entry("file list --owner", "--owner %s --removed"),
            Map.entry("wallet history ACCOUNT", "%s --json"),
            Map.entry("import payments --account", "~/list.csv ~/guest.wallet --account %s"),
            Map.entry("import deposits --assign", "~/list.csv ~/club/founder.wallet --assign 2=%s --dry-run --json"),
            Map.entry("wallet keys ACCOUNT", "%s"),
            Map.entry("watch ACCOUNT", "%s --after 0 --count 1"),
            Map.entry("wallet send --to", "~/club/founder.wallet --to %s=1 --wait logged --json"),
            Map.entry("wallet send --account", "~/guest.wallet --account %s --to Ben=1"),
            Map.entry("topic post --account", GUEST + " boats Swan --account %s"),
            Map.entry("wallet cancel --account", "~/guest.wallet --account %s --nonce 9"),
            Map.entry("wallet object --account", "~/guest.wallet --account %s"),
            Map.entry("wallet set-keys --account", "~/guest.wallet --account %s --recovery 7d"),
            Map.entry("wallet set-keys --signer", SPARE + " --signer" + SPARE + " --signer %s --needed 1 --wait final"),
            Map.entry("member recover ACCOUNT|TEXT", "%s --signer ~/guest.wallet --dry-run" + ADMIN),
            Map.entry("member recover --signer", SPARE + " --signer %s --dry-run" + ADMIN),
            Map.entry("member promote MEMBER", "%s --role admin --dry-run --json" + ADMIN),
            Map.entry("member revoke MEMBER", "%s --dry-run --json" + ADMIN),
            Map.entry("member rename MEMBER", "%s %s --json" + ADMIN),
            Map.entry("treasury deposit --to", TREASURY + " --to %s=1"),
            Map.entry("treasury expense --to", TREASURY + " --to %s=1"),
            Map.entry("treasury write-off ACCOUNT", TREASURY + " %s"),
            Map.entry("treasury reverse ACCOUNT", TREASURY + " " + "0".repeat(64) + " %s"),
            Map.entry("treasury debit ACCOUNT", TREASURY + " %s 1"),
            Map.entry("treasury invite ACCOUNT", TREASURY + " %s"),
            Map.entry("treasury signers ACCOUNT", TREASURY + " %s --dry-run"),
            Map.entry("treasury handover --to", TREASURY + " --to %s --dry-run"),
            Map.entry("treasury adopt ACCOUNT", "%s"),
            Map.entry("credit set ACCOUNT", "0 %s" + ADMIN),
            Map.entry("request new ACCOUNT", TREASURY + " 1 %s"),
            Map.entry("request new --account", GUEST + " 1 treasury --account %s"),
            Map.entry("request split ACCOUNT", TREASURY + " 1 %s"),
            Map.entry("request split --account", GUEST + " 1 treasury --account %s"),
            Map.entry("request list ACCOUNT", "%s"),
            Map.entry("statement ACCOUNT", "%s"),
            Map.entry("order new --to", TREASURY + " --to %s=1" + PERIODS),
            Map.entry("order new --account", GUEST + " --to treasury=1 --account %s" + PERIODS),
            Map.entry("order list ACCOUNT", "%s"),
            Map.entry("dues set ACCOUNT", TREASURY + " 1 %s" + PERIODS),
            Map.entry("dues remind ACCOUNT", "%s"),
            Map.entry("dues end ACCOUNT", TREASURY + " %s --category None"),
            Map.entry("wallet pay-back --account", GUEST + " " + "0".repeat(64) + " --account %s"),
            Map.entry("network recover --exclude", "--exclude %s"));

    /** Arguments that cannot take all forms. */
    private static final Set<String> WITH_FEWER_FORMS = Set.of(
            // No peer is asked.
            "wallet sign --to",
            // Not tried here: they need a child, or open tabs.
            "child exit --to",
            "child leave --to",
            "tab close --account",
            "tab list --account",
            "tab open --account",
            "tab settle --account",
            "tab close --of",
            "tab open --with",
            "file rent --account",
            // Not tried here: only the first run gives notice.
            "treasury close ACCOUNT",
            // Read before the ledger is open, and stored for later starts.
            "peer --reward-to",
            "host --reward-to",
            // Only open networks have stakes. They have no names, and only wallets vote there.
            "wallet stake --on",
            "wallet unstake --on",
            "wallet withdraw --on");

    /** Their refusal names no account. */
    private static final Set<String> REFUSED_ALIKE = Set.of("network recover --exclude");

    /** These answer with the name of the account. */
    private static final Pattern NAMING =
            Pattern.compile("treasury|credit|request|order|dues|statement|wallet pay-back");

    private static final Pattern ABOUT_ACCOUNT = Pattern.compile("\\b(ACCOUNT|MEMBER|KEY|ADDRESS(?!\\|CIDR))\\b");

    /** Lines that can be repeated; some are refused by the peer's answers. */
    private static final Map<String, String> WITH_PEER = Map.ofEntries(
            Map.entry("block", "head"),
            Map.entry("capsule", ""),
            Map.entry("child create", "camp ~/guest.wallet --out ~/camp"),
            Map.entry("child end", "camp " + TREASURY),
            Map.entry("child exit", "camp --copy ~/camp"),
            Map.entry("child leave", "camp ~/ben.wallet"),
            Map.entry("child list", ""),
            Map.entry("child wallet", "camp ~/ben.wallet --save ~/ben-camp.wallet"),
            Map.entry("confirm date", "2001-01-01"),
            Map.entry("confirm first-start", ""),
            Map.entry("credit list", ""),
            Map.entry("credit set", "0" + ADMIN),
            Map.entry("doctor", ""),
            Map.entry("dues end", TREASURY + " Ben --category None"),
            Map.entry("dues list", ""),
            Map.entry("dues remind", ""),
            Map.entry("dues set", TREASURY + " 1 Ben" + PERIODS),
            Map.entry("file add", TREASURY + " ~/list.csv --payment " + "0".repeat(64)),
            Map.entry("file check", ""),
            Map.entry("file get", "none.txt"),
            Map.entry("file list", ""),
            Map.entry("file remove", TREASURY + " none.txt"),
            Map.entry("file rent", GUEST + " --per-audit 1 --budget 5 --until SOON"),
            Map.entry("file restore", TREASURY + " none.txt"),
            Map.entry("import deposits", "~/list.csv ~/club/founder.wallet --dry-run"),
            Map.entry("import members", "~/list.csv --computers --dry-run" + ADMIN),
            Map.entry("import payments", "~/list.csv ~/club/founder.wallet --dry-run"),
            Map.entry("invite approve", "~/invitation.txt" + ADMIN),
            Map.entry("invite create", ADMIN),
            Map.entry("invite list", ""),
            Map.entry("invite publish", "--uses 2" + ADMIN),
            Map.entry("member approve", "DECISION --dry-run" + ADMIN),
            Map.entry("member list", ""),
            Map.entry("member promote", "Ben --role admin --dry-run" + ADMIN),
            Map.entry("member recover", SPARE + " --signer Ben --dry-run" + ADMIN),
            Map.entry("member rename", "Ben Ben" + ADMIN),
            Map.entry("member renew-secret", "--admin-key ~/guest.wallet"),
            Map.entry("member revoke", "Ben --dry-run" + ADMIN),
            Map.entry("move", "127.0.0.1:1 --admin-key ~/guest.wallet"),
            Map.entry("network recover", ""),
            Map.entry("network upgrade", "--idle 2h --dry-run" + ADMIN),
            Map.entry("network set", ""),
            Map.entry("order list", ""),
            Map.entry("order new", TREASURY + " --to Ben=1" + PERIODS),
            Map.entry("order stop", TREASURY + " 00000000"),
            Map.entry("partner add", "rowing " + TREASURY + " ~/offer.txt --limit 5"),
            Map.entry("partner carry", "rowing --save ~/never.letter"),
            Map.entry("partner end", "rowing " + TREASURY),
            Map.entry("partner list", ""),
            Map.entry("partner locate", "rowing " + TREASURY),
            Map.entry("partner offer", "--limit 5"),
            Map.entry("partner payments", "rowing"),
            Map.entry("partner settle", "rowing " + TREASURY),
            Map.entry("peers", ""),
            Map.entry("peers add", "127.0.0.1:1"),
            Map.entry("peers ban", "192.0.2.9"),
            Map.entry("peers bans", ""),
            Map.entry("peers list", ""),
            Map.entry("peers publish", "--renew --wallet ~/me"),
            Map.entry("peers remove", "127.0.0.1:2"),
            Map.entry("peers unban", "192.0.2.8"),
            Map.entry("prove", "~/invitation.txt --proof ~/never.proof"),
            Map.entry("request decline", TREASURY + " 00000000"),
            Map.entry("request list", ""),
            Map.entry("request new", TREASURY + " 1 Ben"),
            Map.entry("request pay", TREASURY + " 00000000"),
            Map.entry("request split", TREASURY + " 1 Ben"),
            Map.entry("request withdraw", TREASURY + " 00000000"),
            Map.entry("statement", ""),
            Map.entry("status", ""),
            Map.entry("tab close", GUEST + " Ben"),
            Map.entry("tab list", GUEST),
            Map.entry("tab open", GUEST + " --with Ben=1 --until SOON"),
            Map.entry("tab settle", GUEST),
            Map.entry("topic count", "boats"),
            Map.entry("topic list", ""),
            Map.entry("topic post", TREASURY + " boats Swan --wait logged"),
            Map.entry("topic read", "boats"),
            Map.entry("treasury", ""),
            Map.entry("treasury adopt", TREASURY),
            Map.entry("treasury deposit", TREASURY + " --to Ben=1"),
            Map.entry("treasury expense", TREASURY + " --to Ben=1"),
            Map.entry("treasury handover", TREASURY + " --to Ben --dry-run"),
            Map.entry("treasury signers", TREASURY + " Ben --dry-run"),
            Map.entry("treasury write-off", TREASURY + " Ben"),
            Map.entry("treasury reverse", TREASURY + " " + "0".repeat(64)),
            Map.entry("treasury close", TREASURY + SPARE),
            Map.entry("treasury keep", TREASURY + " Ben"),
            Map.entry("treasury debit", TREASURY + " Ben 1"),
            Map.entry("treasury invite", TREASURY + " Ben"),
            Map.entry("tx", "~/invitation.txt"),
            Map.entry("wallet balance", "Ben"),
            Map.entry("wallet cancel", "~/ben.wallet " + "0".repeat(64)),
            Map.entry("wallet cosign", "~/ben.wallet ~/request.txt --dry-run"),
            Map.entry("wallet history", "Ben"),
            Map.entry("wallet join", "~/ben.wallet ~/invitation.txt"),
            Map.entry("wallet keys", "Ben"),
            Map.entry("wallet link", ""),
            Map.entry("wallet object", "~/ben.wallet"),
            Map.entry("wallet pay-back", "~/ben.wallet " + "0".repeat(64)),
            Map.entry("wallet send", "~/club/founder.wallet --to Ben=1 --wait final"),
            Map.entry("wallet set-keys", SPARE + " --recovery 7d --wait final"),
            Map.entry("wallet stake", "~/ben.wallet 1"),
            Map.entry("wallet submit", "~/signed.txt"),
            Map.entry("wallet unstake", "~/ben.wallet 1"),
            Map.entry("wallet withdraw", "~/ben.wallet"),
            Map.entry("watch", "--after 0 --count 1"));

    private static final CommandSpec ROOT = Main.commandLine().getCommandSpec();

    @TempDir
    private static Path directory;

    private static TestNetwork club;
    private static ForwardingProxy proxy;
    private static String decision;

    @BeforeAll
    static void found() throws Exception {
        club = Networks.withOneValidator(directory, "--profile private");
        proxy = new ForwardingProxy(club.me().api().base());
        club.join("Cleo");
        Files.writeString(directory.resolve("list.csv"), "date,name,amount\n2021-01-13,Ben,1\n");
        for (String name : List.of("ben", "guest", "shared")) {
            club.run("wallet new ~/" + name + ".wallet").ok();
        }
        club.play("""
                admin@me$ invite create --name Ben --save ~/invitation.txt
                me$ wallet join ~/ben.wallet ~/invitation.txt --wait final
                me$ wallet set-keys ~/club/admin-2.wallet --recovery 7d --wait final
                """);
        decision = json(succeed("member promote ~/shared.wallet --role member --wait final --json" + ADMIN))
                .path("decision")
                .asText();
        succeed("wallet set-keys ~/shared.wallet --signer ~/shared.wallet --signer Ben --needed 2 --wait final");
        succeed("wallet send ~/shared.wallet --to Cleo=1 --save ~/request.txt");
        Files.writeString(
                directory.resolve("offer.txt"),
                succeed("partner offer --limit 5").out());
        club.run("wallet sign ~/me --to ~/Cleo=1 --nonce 0 --network ~/club --save ~/signed.txt")
                .ok();
    }

    @AfterAll
    static void close() {
        proxy.close();
        club.close();
    }

    @Test
    void everyArgumentForAnAccountHasALine() {
        assertThat(commands()
                        .flatMap(command -> command.args().stream()
                                .filter(argument -> ABOUT_ACCOUNT
                                        .matcher(argument.paramLabel())
                                        .find())
                                .map(argument -> name(command) + " " + name(argument))))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(WITH_ACCOUNT.keySet().stream(), WITH_FEWER_FORMS.stream())
                                .toList());
        assertThat(ABOUT_ACCOUNT.matcher(AccountArgument.LABEL).matches()).isTrue();
    }

    @Test
    void everyArgumentForAnAccountTakesEachWayToNameOne() throws Exception {
        JsonNode ben = json(club.run("wallet address ~/ben.wallet --json").ok());
        JsonNode cleo = json(club.run("wallet address ~/Cleo --json").ok());
        String key = ben.path("key").asText();
        Map<String, JsonNode> ways = Map.of(
                "ben",
                ben,
                ben.path("address").asText(),
                ben,
                key,
                ben,
                key.substring(0, 8),
                ben,
                "~/ben.wallet",
                ben,
                "~/Cleo",
                cleo);

        assertSoftly(softly -> WITH_ACCOUNT.forEach((argument, rest) -> {
            String line = argument.substring(0, argument.lastIndexOf(' ') + 1) + rest;
            CommandOutput usual = run(line.formatted(key, "Ben"));
            ways.forEach((way, account) -> {
                CommandOutput output =
                        way.equals(key) ? usual : run(line.formatted(way, account.equals(ben) ? "Ben" : "Cleo"));
                String said = output.out() + output.err();
                softly.assertThat(output.exitCode())
                        .as("%s as %s: %s", argument, way, said)
                        .isEqualTo(usual.exitCode());
                if (REFUSED_ALIKE.contains(argument)) {
                    softly.assertThat(said).as("%s as %s", argument, way).doesNotContain(way);
                } else {
                    softly.assertThat(said)
                            .as("%s as %s", argument, way)
                            .containsAnyOf(
                                    account.path("address").asText(),
                                    account.path("key").asText(),
                                    NAMING.matcher(argument).lookingAt()
                                            ? account.equals(ben) ? "Ben" : "Cleo"
                                            : account.path("key").asText());
                }
            });
            softly.assertThat(run(line.formatted("Zacharias", "Zach")).err())
                    .as(argument)
                    .contains("'Zacharias'");
        }));
    }

    @Test
    void everyCommandReachesItsPeerFromAnotherMachineWithTheToken() {
        assertThat(commands()
                        .filter(command -> command.findOption("--api") != null)
                        .map(CommandsFitTogetherIT::name))
                .containsExactlyInAnyOrderElementsOf(WITH_PEER.keySet());

        assertSoftly(softly -> WITH_PEER.forEach((command, rest) -> {
            String line = command + " "
                    + rest.replace("DECISION", decision)
                            .replace(
                                    "SOON",
                                    LocalDate.now(ZoneOffset.UTC).plusDays(9).toString());
            CommandOutput here = run(line);
            proxy.takeStatuses();
            CommandOutput there = club.run(line + " --api " + proxy.url() + " --token-file ~/me/api.token");

            softly.assertThat(proxy.takeStatuses())
                    .as("%s: %s", command, there.err())
                    .isNotEmpty()
                    .doesNotContain(401);
            // What the doctor finds changes with the peer's links.
            if (!command.equals("doctor")) {
                softly.assertThat(there.exitCode())
                        .as("%s: %s%s", command, here.err(), there.err())
                        .isEqualTo(here.exitCode());
            }
        }));
        CommandOutput without = CommandOutput.by("status", "--api", proxy.url());
        assertThat(without.exitCode()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(without.err()).contains("--token-file FILE");
    }

    @Test
    void theNameOfAMemberAsASignerMeansItsPresentKey() throws Exception {
        for (String name : List.of("first", "second")) {
            club.run("wallet new ~/" + name + ".wallet").ok();
        }
        succeed("member promote ~/first.wallet --role member --wait final" + ADMIN);
        succeed("member rename ~/first.wallet Dora" + ADMIN);
        succeed("wallet set-keys ~/first.wallet --signer ~/second.wallet --wait final");
        Patience.until("the name", () -> run("wallet balance Dora").exitCode() == 0);

        CommandOutput recovery = succeed("member recover" + SPARE + " --signer Dora --dry-run" + ADMIN);

        assertThat(recovery.err())
                .contains(club.run("wallet address ~/second.wallet --key").text());
    }

    @Test
    void aNoticeIsNoRemoval() throws Exception {
        CommandOutput output = run("member revoke" + SPARE + " --wait final --json" + ADMIN);

        assertThat(output.exitCode()).as(output.err()).isEqualTo(ExitCode.NOT_READY.code());
        assertThat(output.failure().path("reason").asText()).isEqualTo("notice-needed");
        assertThat(json(output).path("role").asText()).isEqualTo("admin");
        assertThat(json(output).path("decision").asText()).startsWith("kindling-decision:");
        assertThat(succeed("member list").out()).contains("admin, has notice");
    }

    @Test
    void aStatementHasAllLinesAndAShorterListSaysSo() {
        String refusal = run("wallet send ~/club/founder.wallet --to ~/guest.wallet=1")
                .err()
                .strip();
        assertThat(refusal).contains("is not the first key of a member");
        String address = refusal.substring(refusal.lastIndexOf(' ') + 1);
        IntStream.rangeClosed(1, 24)
                .forEach(number -> succeed("wallet send ~/club/founder.wallet --to " + address + "=1 --reference Dues"
                        + (number == 1 || number == 24 ? " --wait final" : "")));

        for (String options : List.of("--csv", "--since 2020-01-01", "--csv --until 2099-12-31")) {
            CommandOutput whole = succeed("wallet history ~/guest.wallet " + options);
            assertThat(whole.out().lines())
                    .filteredOn(line -> line.contains("Dues"))
                    .hasSize(24);
            assertThat(whole.err()).isEmpty();
        }
        assertThat(succeed("wallet history ~/guest.wallet").err()).contains("only the newest 2", "--all");
        assertThat(succeed("wallet history ~/guest.wallet --csv --count 3").err())
                .contains("only the newest");
    }

    @Test
    void anOptionWithoutEffectGetsAWarning() {
        Map<String, String> lines = Map.of(
                "--wait", "wallet send ~/shared.wallet --to Cleo=1 --wait final",
                "--save", "wallet send ~/club/founder.wallet --to Cleo=1 --save ~/unused.txt",
                "--timeout", "wallet send ~/club/founder.wallet --to Cleo=1 --timeout 5",
                "--count", "wallet history Ben --all --count 3",
                "--csv", "wallet history Ben --json --csv");

        lines.forEach((option, line) -> assertThat(succeed(line).err()).contains(option + " has no effect"));
        assertThat(Files.exists(directory.resolve("unused.txt"))).isFalse();
        assertThat(succeed("wallet send ~/club/founder.wallet --to Cleo=1 --wait final --timeout 99")
                        .err())
                .doesNotContain("has no effect");
    }

    private static Stream<CommandSpec> commands() {
        return tree(ROOT);
    }

    private static Stream<CommandSpec> tree(CommandSpec command) {
        return Stream.concat(
                Stream.of(command),
                command.subcommands().values().stream().distinct().flatMap(sub -> tree(sub.getCommandSpec())));
    }

    private static String name(CommandSpec command) {
        return command.qualifiedName().replaceFirst("^kindling ", "");
    }

    private static String name(ArgSpec argument) {
        return argument instanceof OptionSpec option ? option.names()[0] : argument.paramLabel();
    }

    private static JsonNode json(CommandOutput output) throws Exception {
        return new ObjectMapper().readTree(output.out());
    }

    private static CommandOutput succeed(String line) {
        return run(line).ok();
    }

    private static CommandOutput run(String line) {
        return club.me().run(line);
    }
}

package org.kindling.cli.transaction.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.Main;
import org.kindling.cli.Networks;
import org.kindling.cli.Noon;
import org.kindling.cli.TestNetwork;
import org.kindling.cli.books.Clubs;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Mixins;
import org.kindling.cli.transaction.journal.BreakingGateway.Fate;
import org.kindling.protocol.crypto.Hash;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;
import picocli.CommandLine;

/**
 * Each command that writes is interrupted before and after each of its transactions, and typed again.
 *
 * <p>A line of a script is {@code [NAME=]STEPS COMMAND}: a command with the number of its transactions, or with {@code
 * -} one that only prepares, or with {@code ?} one that is repeated until it succeeds. {@code $NAME} is the request, or
 * else the id or text, that a line has printed.
 */
@ExtendWith(Noon.class)
final class EveryCommandIT {
    private static final Pattern LINE = Pattern.compile("(?:(\\w+)=)?([-?]|\\d+) (.+)");

    private static final String BOOKS = """
            1 treasury deposit $FOUNDER --to Anna=100 --to Ben=100
            paid=1 wallet send ~/anna.wallet --to Cleo=100
            1 wallet pay-back ~/cleo.wallet $paid
            2 credit set 20 Ben Cleo $ADMIN
            - wallet send ~/cleo.wallet --to Ben=5 $FINAL
            1 treasury write-off $FOUNDER Cleo
            1 treasury keep $FOUNDER Otto
            booked=- treasury deposit $FOUNDER --to Otto=9 $FINAL
            1 treasury reverse $FOUNDER $booked --amount 1
            1 treasury debit $FOUNDER Otto 1
            1 treasury close $FOUNDER Otto
            1 treasury invite $FOUNDER Otto
            - member revoke Otto $ADMIN $FINAL
            asked=1 request new ~/anna.wallet 1 Ben
            1 request pay ~/ben.wallet $asked
            asked=1 request new ~/anna.wallet 1 Ben
            1 request decline ~/ben.wallet $asked
            2 network set --private-debts on --stall 1h $ADMIN
            2 treasury expense $FOUNDER --to Anna=1 --to Anna=1
            2 wallet send ~/anna.wallet --to Ben=40 --to treasury=40
            asked=2 request split ~/anna.wallet 30 --everyone
            1 request withdraw ~/anna.wallet $asked
            order=1 order new ~/anna.wallet --to Ben=1 --every month --last $LATER
            1 order stop ~/anna.wallet $order
            2 dues set $FOUNDER 4 Anna Ben --every month --last $LATER
            2 dues end $FOUNDER --everyone
            2 import payments ~/payments.csv $FOUNDER --yes
            5 import deposits ~/bank.csv $FOUNDER --not-bank all --yes
            - wallet send ~/cleo.wallet --to Ben=5 $FINAL
            2 member revoke Cleo --write-off $ADMIN
            3 treasury handover $FOUNDER --to Anna
            1 treasury signers ~/anna.wallet Anna Ben --needed 2
            2 treasury expense ~/anna.wallet --to Anna=2 --to Ben=3
            2 treasury expense ~/ben.wallet --to Anna=2 --to Ben=3
            - treasury signers ~/anna.wallet Anna --save ~/change $ME
            1 wallet cosign ~/ben.wallet ~/change
            """;

    private static final String MEMBERS = """
            - wallet new ~/dora.wallet
            - invite create --name Dora --save ~/invitation $ADMIN $ME
            1 wallet join ~/dora.wallet ~/invitation
            1 member rename Dora Doris $ADMIN
            1 member promote Doris --role admin $ADMIN
            1 member revoke Doris --admin-key ~/dora.wallet
            1 member recover treasury --signer ~/anna.wallet $ADMIN
            1 wallet object $FOUNDER
            1 wallet set-keys ~/cleo.wallet --signer ~/anna.wallet
            1 wallet cancel ~/ben.wallet --nonce 0
            - wallet sign ~/ben.wallet --notarize ~/bank.csv --network ~/club --nonce 1 --save ~/signed
            1 wallet submit ~/signed
            1 file add $FOUNDER ~/bank.csv --copies 1
            1 file rent $FOUNDER --per-audit 1 --budget 3 --until $LATER
            1 file remove $FOUNDER bank.csv
            1 file restore $FOUNDER bank.csv
            1 topic post $FOUNDER boats Swan
            1 member renew-secret $ADMIN
            """;

    private static final String PLEDGES = """
            - treasury deposit $FOUNDER --to Anna=100 $FINAL
            1 tab open ~/anna.wallet --with Ben=40 --until $LATER
            - tab settle ~/ben.wallet $ME
            cheque=- tab pay ~/anna.wallet Ben=2
            - tab accept ~/ben.wallet $cheque
            1 tab settle ~/ben.wallet --close
            ? tab open ~/anna.wallet --with Cleo=1 --until $SOON $ME
            1 tab close ~/anna.wallet Cleo
            offer=- partner offer --limit 50 $ROWING
            reply=1 partner add rowing $FOUNDER $offer --limit 50
            - partner add club ~/other/rowing/founder.wallet $reply --limit 50 $ROWING
            ? wallet send ~/other/rowing/founder.wallet --to treasury@club=9 --until-arrived $ROWING
            1 partner settle rowing $FOUNDER 4
            2 wallet send ~/anna.wallet --to Ben=1 --to treasury@rowing=40 --until-arrived
            1 partner locate rowing $FOUNDER
            1 partner end rowing $FOUNDER
            1 child create camp $FOUNDER --out ~/camp
            1 child end camp $FOUNDER
            - child create trip $FOUNDER --out ~/trip --notice 1s $ME
            1 child exit trip $FOUNDER --copy ~/trip/data
            2 child create hut $FOUNDER --out ~/hut --checked --notice 1s
            1 child wallet hut ~/anna.wallet --save ~/anna-hut.wallet
            hut=- wallet address ~/ben.wallet
            - wallet send ~/anna.wallet --to $hut@hut=1 $FINAL
            - child end hut $FOUNDER $FINAL
            1 child leave hut ~/ben.wallet
            """;

    private static final String STAKE = """
            2 wallet send $FOUNDER --to ~/club/validator-1.wallet=5 --reference Rent
            1 peers publish --wallet $FOUNDER
            1 wallet stake $FOUNDER 10000000 --on ~/club/validator-1.wallet
            1 wallet unstake $FOUNDER all --on ~/club/validator-1.wallet
            1 wallet withdraw $FOUNDER --on ~/club/validator-1.wallet
            """;

    private static final String STALL = """
            ? network recover --exclude ~/club/validator-2.wallet --save ~/statement $ADMIN $ME
            1 network recover ~/statement --admin-key ~/club/admin-2.wallet --exclude ~/club/validator-2.wallet
            - wallet new ~/dora.wallet
            decision=- member promote ~/dora.wallet --role admin $ADMIN $ME
            1 member approve $decision --admin-key ~/club/admin-2.wallet
            """;

    private static final String UPGRADE = """
            - network upgrade $ADMIN $ME
            2 treasury adopt $FOUNDER
            """;

    private static final String MOVE = "2 move $SERVER --save ~/invitation --timeout 2 $ADMIN";

    /** They sign no transaction for a running peer. A name with a star stands for its subcommands too. */
    private static final String OTHERS = """
            backup, bench*, block, capsule, child list, compare, completion, confirm*, credit list,
            demo, doctor,
            dues list, dues remind, file check, file get, file list, help, host, import members, init, invite*, join,
            lab*, man-pages, member list, network conflict, network create, network export, network fork,
            network import, network rejoin, network upgrade, network verify, options, order list, partner carry,
            partner list, partner offer, partner payments, peer, peers, peers add, peers ban, peers bans, peers list,
            peers remove, peers unban, prove, request list, share-classes, show, statement, status, stop, tab accept,
            tab list, tab pay, tab proof, tab resume, tab take-back, tracker*, treasury, tx, up, verify, version,
            wallet address, wallet balance, wallet history, wallet keys, wallet link, wallet new, wallet page,
            wallet passphrase, wallet restore, wallet sign, watch, topic count, topic list, topic read""";

    private final Map<String, String> values = new HashMap<>(Map.of(
            "FOUNDER",
            "~/club/founder.wallet",
            "ADMIN",
            "--admin-key ~/club/founder.wallet",
            "ME",
            "--data ~/me",
            "FINAL",
            "--data ~/me --wait final",
            "ROWING",
            "--data ~/other/me",
            "LATER",
            LocalDate.now(ZoneOffset.UTC).plusYears(1).toString()));

    @TempDir
    private Path directory;

    @Test
    void eachCommandIsInAScriptOrKnownNotToWrite() {
        Main.commandLine().getSubcommands().values().forEach(EveryCommandIT::classify);
    }

    private static void classify(CommandLine command) {
        command.getSubcommands().values().forEach(EveryCommandIT::classify);
        String name = command.getCommandSpec().qualifiedName().replaceFirst("kindling ", "");
        Object code = command.getCommand();
        if (Mixins.find(command.getCommandSpec(), Continuation.class).isPresent()) {
            assertThat(BOOKS + MEMBERS + PLEDGES + STAKE + STALL + UPGRADE + MOVE)
                    .as("the scripts")
                    .containsPattern("(?m)^(\\w+=)?\\d+ " + name + " ");
        } else if (command.getSubcommands().isEmpty() || code instanceof Runnable) {
            assertThat(OTHERS.split(",\\s", -1))
                    .as("commands that do not write")
                    .containsAnyOf(name, name.split(" ", -1)[0] + "*");
        }
    }

    @Test
    @Tag("processes")
    void books() throws IOException {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            play(club, BOOKS);
        }
    }

    @Test
    @Tag("processes")
    void membersKeysAndFiles() throws IOException {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            club.join("Holder");
            play(club, MEMBERS);
        }
    }

    @Test
    @Tag("processes")
    void tabsPartnersAndChildren() throws IOException {
        try (TestNetwork club = Clubs.found(directory, "");
                TestNetwork rowing = TestNetwork.found(
                        Files.createDirectory(directory.resolve("other")),
                        "rowing",
                        "--profile private --slot 500ms --idle 1h --reward 0 --vote-reward 0 --unit EUR --decimals 2")) {
            rowing.me().start(rowing.asFounder() + " --public-listen 127.0.0.1:0");
            Clubs.admit(club);
            play(club, PLEDGES);
        }
    }

    @Test
    @Tag("processes")
    void stakeAndSeparateReferences() throws IOException {
        try (TestNetwork open = TestNetwork.found(directory, "club", "--slot 500ms --unstake-delay 1s --rules 1")) {
            open.me().start(open.asFounder());
            play(open, STAKE);
        }
    }

    @Test
    @Tag("processes")
    void decisionsOfSeveralAdministrators() throws IOException {
        try (TestNetwork club = Networks.club(directory, "--admins 3 --validators 2")) {
            play(club, STALL);
        }
    }

    @Test
    @Tag("processes")
    void adoptionAndMove() throws IOException {
        try (TestNetwork club = Networks.club(directory, "--rules 2")) {
            play(club, UPGRADE);
            int port = FreePort.take();
            String server = "127.0.0.1:" + port;
            values.put("SERVER", server);
            assertThat(club.me()
                            .admin("move %s --save ~/invitation --timeout 1", server)
                            .err())
                    .contains("to join");
            club.peer("server")
                    .start(CapsuleArgument.accept(
                            club.peer("server").options().listeningOn("127.0.0.1", port), club.path("invitation")));
            play(club, MOVE);
        }
    }

    private void play(TestNetwork network, String script) throws IOException {
        Files.writeString(directory.resolve("payments.csv"), "To,Amount\nAnna,1.00\nBen,2.00\n");
        Files.writeString(directory.resolve("bank.csv"), "Date,Payer,Reference,Amount\n2021-01-13,Ben,Dues,20.00\n");
        try (BreakingGateway gateway = new BreakingGateway(network)) {
            for (String text : script.lines().toList()) {
                MatchResult line = LINE.matcher(text).results().findFirst().orElseThrow();
                String command = line.group(3);
                switch (line.group(2)) {
                    case "?" ->
                        Patience.until(text, () -> network.run(filled(command)).exitCode() == 0);
                    case "-" ->
                        values.put(line.group(1), network.run(filled(command)).text());
                    default -> {
                        JsonNode result =
                                interrupted(network, gateway, filled(command), Integer.parseInt(line.group(2)));
                        Stream.of("/requests/0", "/reply", "/id")
                                .map(result::at)
                                .filter(JsonNode::isTextual)
                                .findFirst()
                                .ifPresent(value -> values.put(line.group(1), value.asText()));
                    }
                }
            }
        }
    }

    private String filled(String command) {
        values.put("SOON", Instant.now().plusSeconds(5).toString());
        return Pattern.compile("\\$(\\w+)")
                .matcher(command)
                .replaceAll(name -> Matcher.quoteReplacement(Objects.requireNonNull(values.get(name.group(1)))));
    }

    private static JsonNode interrupted(TestNetwork network, BreakingGateway gateway, String line, int steps)
            throws IOException {
        gateway.with(Fate.REQUEST_LOST, Fate.ANSWER_LOST);
        List<CommandOutput> runs = new ArrayList<>();
        try {
            Patience.until("the command succeeds", () -> {
                boolean hasBegun = !gateway.submitted().isEmpty();
                CommandOutput run = gateway.run(line);
                runs.add(run);
                assertThat(gateway.submitted()).hasSizeLessThanOrEqualTo(steps);
                assertThat(run.err().contains("this continues"))
                        .as("it continues")
                        .isEqualTo(hasBegun);
                if (run.exitCode() != 0 && !gateway.submitted().isEmpty()) {
                    assertThat(run.exitCode()).isEqualTo(ExitCode.NOT_READY.code());
                    assertThat(run.failure().path("outcome").asText()).isEqualTo("unknown");
                    assertThat(run.failure().path("transactions")).isNotEmpty();
                    assertThat(run.err()).doesNotContain("nothing was sent", "dropped");
                }
                assertThat(run.exitCode()).isNotEqualTo(ExitCode.USAGE.code());
                for (Hash id : gateway.forwarded()) {
                    Patience.until(
                            "a block has " + id,
                            () -> network.me().read("/v1/txs/" + id.hex()).has("height"));
                }
                return run.exitCode() == 0;
            });
            assertThat(gateway.forwarded()).hasSize(steps);
        } catch (AssertionError e) {
            throw new AssertionError(line + ", run " + runs.size() + ": " + runs.get(runs.size() - 1), e);
        }
        return runs.get(runs.size() - 1).json();
    }
}

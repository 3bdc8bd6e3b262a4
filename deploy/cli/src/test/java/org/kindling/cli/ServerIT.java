package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.wallet.file.RecoveryWords;
import org.kindling.client.light.VerifiedClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.client.wallet.WalletFile;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.proof.WalletLink;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/** A club on a server that is always on, as docs/server.md describes it. */
@Tag("processes")
final class ServerIT {
    private static final String FOUNDER = "club/founder.wallet";
    private static final Pattern WORDS = Pattern.compile("(?m)^ 1 [a-z]+(\\s+[0-9]+ [a-z]+){23}");
    private static final Pattern JOIN = Pattern.compile("kindling (join .*)\\R");

    @TempDir
    private Path directory;

    private final List<Kindling> started = new ArrayList<>();

    @AfterEach
    void stop() {
        started.forEach(Kindling::kill);
    }

    @Test
    void aClubIsFoundedOnAServerThatNeverHasTheKeysOfItsAdministrators() throws Exception {
        String init = "init club --unit EUR --server --out server/club --data server/peer --listen 127.0.0.1:0";
        assertThat(run(init).exitCode()).isEqualTo(ExitCode.USAGE.code());

        String phones = "127.0.0.1:" + FreePort.take();

        Kindling.Said founded = succeed(init + " --public-listen " + phones + " --then-stop");

        assertThat(founded.out()).contains("The treasurer opens http://" + phones + " on a phone");
        ManualStep.find("server.md", "init club").assertPrinted(founded.err());
        List<KeyPair> admins = WORDS.matcher(founded.err())
                .results()
                .map(MatchResult::group)
                .map(text -> RecoveryWords.parse(text).key())
                .toList();
        assertThat(admins).hasSize(2).allSatisfy(this::isNotOnServer);
        startInJvm("peer --data server/peer").ready();
        KeyPair treasury = admins.get(0);
        assertThat(member("server/peer", "club")
                        .map(member -> member.path("key").asText()))
                .contains(treasury.publicKey().hex());
        WalletFile.create(directory.resolve("spare.wallet"), admins.get(1));
        WalletLink link = WalletLink.parse(
                succeed("invite create --phone --name Anna --admin-key spare.wallet --data server/peer")
                        .out()
                        .strip());
        KeyPair anna = KeyPair.generate(new SecureRandom());
        VerifiedClient annasPhone = VerifiedClient.connect(link, Wallet.of(anna));
        awaitFinal(annasPhone, annasPhone.join());
        VerifiedClient treasurersPhone = VerifiedClient.connect(
                WalletLink.parse(succeed("wallet link --data server/peer").out().strip()), Wallet.of(treasury));
        awaitFinal(treasurersPhone, treasurersPhone.send(payment(anna, 2_500)));
        awaitFinal(annasPhone, annasPhone.send(payment(treasury, 1_000)));
        assertThat(annasPhone.account(Address.of(anna.publicKey())).balance()).isEqualTo(Amount.of(1_500));
    }

    @Test
    void theLaptopMayBeClosedWhenTheMoveReturns() throws Exception {
        Kindling laptop = foundOnLaptop();
        succeed("invite create --name Ben --save ben.txt --admin-key " + FOUNDER + " --data laptop");
        startInJvm("join ben.txt --data ben --listen 127.0.0.1:0").ready();
        awaitRole("Ben", "member");
        String move = move();

        Kindling moving = startInJvm(move);
        Kindling server = start(commandForServer(moving));
        Kindling.Said moved = moving.end();
        laptop.kill();

        assertThat(moved.exitCode()).as(moved.err()).isZero();
        ManualStep.find("server.md", "kindling move").assertPrinted(moved.err());
        succeed("wallet send " + FOUNDER + " --to Ben=25 --wait final --timeout 200 --data ben");
        server.kill();
        for (String wallet : List.of(FOUNDER, "club/admin-2.wallet", "club/validator-1.wallet")) {
            isNotOnServer(WalletFile.read(directory.resolve(wallet)));
        }
        startInJvm("peer --data server").ready();
        succeed("wallet send ben --to club=10 --wait final --timeout 200 --data ben");
        startInJvm("peer --data laptop").ready();
        succeed("wallet send " + FOUNDER + " --to Ben=1 --wait final --timeout 200 --data laptop");
        assertThat(succeed(move + " --json").json()).isEqualTo(moved.json());
        assertThat(moved.json().path("validators")).containsExactly(moved.json().path("server"));
    }

    @Test
    void theSameCommandContinuesAfterEachInterruption() throws Exception {
        Kindling laptop = foundOnLaptop();
        String move = move();
        Kindling first = start(move);
        String join = commandForServer(first);
        first.kill();

        Kindling second = start(move);
        succeed(join + " --then-stop");
        Kindling server = start("peer --data server");
        awaitRole("server", "validator");
        second.kill();
        laptop.kill();
        server.kill();
        startInJvm("peer --data server").ready();
        laptop = start("peer --data laptop");
        laptop.ready();
        JsonNode moved = succeed(move + " --json").json();
        laptop.kill();

        assertThat(moved.path("validators")).containsExactly(moved.path("server"));
        succeed("wallet send " + FOUNDER + " --to club=1 --wait final --timeout 200 --data server");
    }

    private Kindling foundOnLaptop() throws Exception {
        Kindling laptop = start("init club --unit EUR --data laptop --listen 127.0.0.1:0");
        laptop.ready();
        awaitRole("founder", "member");
        awaitRole("club", "admin");
        return laptop;
    }

    private static String move() {
        return "move 127.0.0.1:" + FreePort.take() + " --admin-key " + FOUNDER + " --data laptop";
    }

    private static String commandForServer(Kindling move) throws IOException {
        Patience.until(
                "the move prints the command for the server",
                () -> JOIN.matcher(move.story()).find() || !move.isAlive());
        String story = move.story();
        return JOIN.matcher(story)
                        .results()
                        .findFirst()
                        .orElseThrow(() -> new IOException(story))
                        .group(1) + " --data server";
    }

    private void isNotOnServer(KeyPair key) throws IOException {
        byte[] seed = key.seed().toArray();
        try (Stream<Path> files = Files.walk(directory.resolve("server"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String content = Files.readString(file, StandardCharsets.ISO_8859_1);
                assertThat(content.contains(HexFormat.of().formatHex(seed))
                                || content.contains(new String(seed, StandardCharsets.ISO_8859_1)))
                        .as("%s has the key %s", file, key)
                        .isFalse();
            }
        }
    }

    private void awaitRole(String name, String role) throws IOException {
        Patience.until(
                name + " is " + role,
                () -> member("laptop", name)
                        .filter(member -> member.path("role").asText().equals(role))
                        .isPresent());
    }

    private Optional<JsonNode> member(String peer, String name) throws IOException {
        return Kindling.api(directory.resolve(peer)).read("/v1/members").path("members").findParents("name").stream()
                .filter(member -> member.path("name").asText().equals(name))
                .findFirst();
    }

    private static Payload payment(KeyPair to, long units) {
        return new Payload.Transfer(List.of(new Payment(Address.of(to.publicKey()), Amount.of(units))));
    }

    private static void awaitFinal(VerifiedClient phone, Hash id) throws IOException {
        Patience.until(
                "the transaction is proven final", () -> phone.transaction(id).isPresent());
    }

    private Kindling start(String line) throws IOException {
        started.add(Kindling.start(directory, (line + " --json").split(" ", -1)));
        return started.get(started.size() - 1);
    }

    /** For a command that is not killed. */
    private Kindling startInJvm(String line) throws IOException {
        started.add(InJvm.start(directory, (line + " --json").split(" ", -1)));
        return started.get(started.size() - 1);
    }

    private Kindling.Said run(String line) throws Exception {
        return InJvm.run(directory, line.split(" ", -1));
    }

    private Kindling.Said succeed(String line) throws Exception {
        Kindling.Said said = run(line);
        assertThat(said.exitCode()).as(said.err()).isZero();
        return said;
    }
}

package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.PeerRoutes;
import org.kindling.cli.transaction.InheritanceFile;
import org.kindling.client.KindlingClient;
import org.kindling.client.PeerClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.localnet.process.Await;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.storage.FetchedSnapshot;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.chain.StateReplay;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.tracker.Patience;

/** The same club comes about in each way, and is read at peers that came about in each way. */
@Tag("processes")
final class OriginsIT {
    private static final String RULES = "--profile private --slot 500ms --reward 0 --vote-reward 0";
    private static final String LISTENING = " --public-listen 127.0.0.1:0";
    private static final int FORK = 0;
    /** It has no earlier history, new nonces, and further founders. */
    private static final String NEW_IN_A_FORK =
            "/v1/accounts.*|.*history.*|.*statement.*|/v1/members|(member|credit) list.*";

    @TempDir
    private Path directory;

    @Test
    void eachRouteAndCommandGivesTheSameAnswerOrSaysNotYet() throws Exception {
        try (TestNetwork rowing = TestNetwork.found(directory, "rowing", RULES + " --idle 1h --rules 3")) {
            rowing.me().start(rowing.asFounder() + LISTENING);
            rowing.me()
                    .await(
                            "a block is final",
                            status -> status.at("/finality/final/height").asLong() > 0);
            Map<Integer, Callable<Map<String, String>>> lives = new TreeMap<>();
            IntStream.rangeClosed(FORK, RuleSet.LATEST_VERSION)
                    .forEach(origin -> lives.put(origin, () -> live(origin, rowing)));

            Map<Integer, Map<String, String>> answers = LedgerWalk.atOnce(lives);

            Map<String, String> founded = Objects.requireNonNull(answers.get(RuleSet.LATEST_VERSION));
            answers.forEach((origin, own) -> assertThat(own).allSatisfy((question, answer) -> {
                if (origin != FORK || !question.matches(NEW_IN_A_FORK)) {
                    assertThat(LedgerWalk.withoutIds(answer))
                            .as("%s, from %s", question, origin)
                            .isEqualTo(LedgerWalk.withoutIds(founded.getOrDefault(question, "")));
                }
            }));
        }
    }

    /** @param origin the first version of the rules, or {@link #FORK} */
    private Map<String, String> live(int origin, TestNetwork rowing) throws Exception {
        int version = origin == FORK ? RuleSet.LATEST_VERSION : origin;
        String rules = RULES + " --rules " + version + (version == RuleSet.LATEST_VERSION ? " --idle 1h" : "");
        try (TestNetwork club =
                TestNetwork.found(Files.createDirectory(directory.resolve("from-" + origin)), "club", rules)) {
            club.me().start(club.asFounder() + LISTENING);
            club.awaitRole("me", "member");
            String toBen = begin(club, origin == FORK ? "treasury deposit" : "wallet send");
            if (version < RuleSet.LATEST_VERSION) {
                upgrade(club, version);
            }
            String options = origin == FORK ? fork(club) : club.asFounder() + LISTENING;
            Map<String, String> values = goOn(club, rowing, "club-" + origin);
            Map<String, String> expected = whole(club.me(), values);

            TestPeer gap = withSnapshot(club.me(), club.peer("gap")).start();
            assertSameOrNotYet(LedgerWalk.of(gap, values), expected);
            assertThat(gap.read("/v1/books")).isEqualTo(club.me().read("/v1/books"));
            club.me().kill();
            assertSameOrNotYet(LedgerWalk.of(club.me().start(options), values), expected);
            if (origin == FORK) {
                club.play("me$ treasury reverse ~/club/founder.wallet %s Ben", toBen);
                Patience.until(
                        "the fork has reversed an earlier deposit",
                        () -> club.me().run("wallet balance Ben").text().equals("-3"));
                TestPeer early = club.peer("early").start("--network ~/fork");
                assertSameOrNotYet(LedgerWalk.of(early, values), expected);
            }
            return expected;
        }
    }

    private static void assertSameOrNotYet(Map<String, String> answers, Map<String, String> expected) {
        answers.forEach(
                (question, answer) -> assertThat(answer).as(question).isIn(expected.get(question), LedgerWalk.NOT_YET));
    }

    private static Map<String, String> whole(TestPeer peer, Map<String, String> values) throws Exception {
        Map<String, String> all = new TreeMap<>();
        Patience.until(peer + " answers everything", () -> {
            LedgerWalk.of(peer, values)
                    .forEach((question, answer) ->
                            all.merge(question, answer, (old, fresh) -> old.equals(LedgerWalk.NOT_YET) ? fresh : old));
            return !all.containsValue(LedgerWalk.NOT_YET);
        });
        return all;
    }

    /** Returns the id of the payment to Ben, which this command makes. */
    private static String begin(TestNetwork club, String paying) {
        for (String name : List.of("Anna", "Ben")) {
            club.play("""
                    $ wallet new ~/NAME.wallet
                    admin@me$ invite create --name NAME --save ~/NAME.txt
                    me$ wallet join ~/NAME.wallet ~/NAME.txt --wait available:1
                    """.replace("NAME", name));
        }
        club.play("me$ wallet send ~/club/founder.wallet --to Anna=50");
        return club.me()
                .run(paying + " ~/club/founder.wallet --to Ben=30 --wait final")
                .text();
    }

    /** A club of version 2 stops at version 3, so that the next upgrade enters its names. */
    private static void upgrade(TestNetwork club, int version) throws IOException {
        if (version == RuleSet.SECOND_VERSION) {
            club.play("admin@me$ network upgrade --rules 3 --until-active");
        }
        assertThat(club.me()
                        .admin("network upgrade --rules %s --idle 1h --until-active", RuleSet.LATEST_VERSION)
                        .ok()
                        .err())
                .contains("what version 4 changes", version == RuleSet.SECOND_VERSION ? "3 earlier members" : "");
        if (version == 1) {
            // As the wallet page does it, which leaves the names to 'partner add'.
            KeyPair founder = club.keyPair("club/founder.wallet");
            KindlingClient.connect(PeerClient.of(club.me().directory()))
                    .send(Wallet.of(founder), Payload.Configure.treasury(founder.publicKey()));
            Patience.until(
                    "it has a treasury", () -> club.me().read("/v1/books").has("treasury"));
        } else {
            club.play("me$ treasury adopt ~/club/founder.wallet --wait final");
        }
    }

    /** Puts the first peer of a fork in the place of the old one, and returns its options. */
    private static String fork(TestNetwork club) throws Exception {
        String options = "--network ~/fork --validator ~/fork/validator-1.wallet" + LISTENING;
        club.play("me$ network fork fork --out ~/fork");
        club.me().kill();
        club.me().loseDisk();
        club.me().start(options);
        try (InheritanceFile parts = InheritanceFile.read(club.directory().resolve("fork"))) {
            parts.submitTo(club.me().inJvm().node());
            assertThat(club.me().read("/v1/books").at("/treasury/owedToMembers").asLong())
                    .isEqualTo(80);
            assertThat(club.me().read("/v1/statement").toString()).contains("Anna");
        }
        return options;
    }

    /** Gives the club something of each kind, and returns the values that routes need to name them. */
    private static Map<String, String> goOn(TestNetwork club, TestNetwork rowing, String name) throws IOException {
        TestPeer me = club.me();
        String reply = sign(
                        rowing,
                        "partner add %s ~/rowing/founder.wallet %s --limit 500",
                        name,
                        me.run("partner offer --limit 500").text())
                .text();
        Files.writeString(club.directory().resolve("minutes.txt"), "The meeting was short.");
        club.play("""
                me$ partner add rowing ~/club/founder.wallet %s --limit 500
                me$ tab open ~/Anna.wallet --with Ben=10 --until 2990-01-01
                me$ dues set ~/club/founder.wallet 4 Anna --every month --first 2990-01-01 --last 2990-12-31
                me$ file add ~/Ben.wallet ~/minutes.txt
                me$ treasury deposit ~/club/founder.wallet --to Anna=5 --wait final
                """, reply);
        Patience.until("both sides are open", () -> isOpen(me, "rowing") && isOpen(rowing.me(), name));
        sign(rowing, "wallet send ~/rowing/founder.wallet --to Anna@%s=12", name)
                .ok();
        Patience.until(
                "it has arrived",
                () -> me.read("/v1/partners/rowing").path("received").asLong() == 12);
        club.play("me$ wallet send ~/Ben.wallet --to treasury@rowing=3 --until-arrived");
        rowing.play("me$ wallet history treasury --count 100\nout: Ben@" + name);
        me.await("it rests", status -> status.path("rules").has("restsUntil"));
        String anna = club.run("wallet address ~/Anna.wallet").text();
        return Map.ofEntries(
                Map.entry("{address}", anna),
                Map.entry("{key}", club.key("Anna.wallet")),
                Map.entry("{validator}", club.key("Anna.wallet")),
                Map.entry("{nonce}", "0"),
                Map.entry("{hash}", Hash.ZERO.hex()),
                Map.entry("settings/{name}", "credit-limit"),
                Map.entry("partners/{name}", "rowing"),
                Map.entry(
                        "requests/{id}",
                        me.read("/v1/requests").at("/requests/0/id").asText()),
                Map.entry("topics/{name}", "boats"),
                Map.entry("tabs/{id}", me.read("/v1/tabs").at("/tabs/0/id").asText()),
                Map.entry("files/{id}", me.read("/v1/files").at("/files/0/id").asText()),
                Map.entry(PeerRoutes.FORECAST.path(), "?role=none"),
                Map.entry(PeerRoutes.PARTNER_MEMBER.path(), "?called=treasury"),
                Map.entry(PeerRoutes.FILE_SPACE.path(), "?owner=" + club.key("Anna.wallet")),
                Map.entry(PeerRoutes.STATEMENT.path(), "?since=2020-01-01"),
                Map.entry(PeerRoutes.LETTERS_MEMBER.path(), "?called=Anna"),
                Map.entry(PeerRoutes.MARKS.path(), "?account=" + anna + "&marks=" + Hash.ZERO.hex()));
    }

    /** The lock of a wallet keeps processes apart, but not the commands in one JVM. */
    private static synchronized CommandOutput sign(TestNetwork rowing, String line, Object... values) {
        return rowing.me().run(line, values);
    }

    private static boolean isOpen(TestPeer peer, String partner) {
        return peer.run("partner list").out().contains(partner + "  partner, open");
    }

    /** The disk of a peer that was killed with a snapshot, the blocks above it, and half of those below. */
    private static TestPeer withSnapshot(TestPeer source, TestPeer target) throws IOException {
        NetworkSpec spec = source.inJvm().node().spec();
        List<StoredEntry> entries = Await.result(source.inJvm().node().ask(OriginsIT::aroundSnapshot), "no answer");
        try (PeerFiles files = PeerFiles.open(target.directory(), report -> {})) {
            files.apiToken(new SecureRandom());
            files.nodeKey(new SecureRandom());
            try (Store store = files.store(spec, Runnable::run)) {
                store.persist(entries);
            }
        }
        return target;
    }

    private static List<StoredEntry> aroundSnapshot(PeerView view) {
        long base = view.finality().lastHeight().value() - 2;
        StateReplay replay = StateReplay.atGenesis(view.spec());
        List<StoredEntry> entries = new ArrayList<>();
        for (long height = 1; height <= view.head().height().value(); height++) {
            BlockHeader header = view.headerAt(Height.of(height)).orElseThrow();
            Block block = view.block(header.id()).orElseThrow();
            assertThat(replay.apply(block)).isTrue();
            if (height == base) {
                entries.add(new StoredEntry.Fetched(new FetchedSnapshot(
                        header,
                        view.spec().slotAt(header.timeMillis()),
                        BigInteger.valueOf(height),
                        replay.snapshot())));
            } else if (height > base || height < base / 2) {
                entries.add(new StoredEntry.CheckedBlock(block));
            }
        }
        return entries;
    }
}

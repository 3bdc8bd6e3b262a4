package org.kindling.cli.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.TestNetwork;
import org.kindling.client.KindlingClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Slot;
import org.kindling.tracker.Patience;

/**
 * The club {@code rowing}, whose ledger has every kind of payload that a club can have, and its partner {@code chess}.
 * The member Shop was paid in every way, each time another amount, and last with the reference {@code last}.
 */
final class BusyClub implements AutoCloseable {
    /** Transfer, booking, import, request, order, shared account, pay-back, tab, rest of a tab, partner, last. */
    static final List<Long> SHOP_RECEIVED = List.of(9_000L, 200L, 300L, 400L, 500L, 600L, 700L, 800L, 900L, 1_000L, 1L);

    static final long SHOP_SPENT = 700 + 900;

    private static final String RULES =
            "--profile private --slot 500ms --admins 1 --reward 0 --vote-reward 0 --unit EUR --decimals 2";
    private static final String IN_BLOCK = " --wait available:1";

    final TestNetwork rowing;
    final TestNetwork chess;
    private final Map<String, String> words = new HashMap<>();

    BusyClub(Path directory) throws IOException {
        // One example waits for blocks, so this network never rests.
        rowing = TestNetwork.found(Files.createDirectory(directory.resolve("rowing")), "rowing", RULES);
        chess = TestNetwork.found(Files.createDirectory(directory.resolve("chess")), "chess", RULES + " --idle 1h");
    }

    void start() throws IOException {
        for (TestNetwork club : List.of(rowing, chess)) {
            club.me().start(club.asFounder() + " --public-listen 127.0.0.1:0");
        }
        admit(chess, List.of("Anna"));
        admit(rowing, List.of("Anna", "Ben", "Clara", "Shop", "Choir"));
        String offer = chess.me().run("partner offer --limit 500").text();
        String reply = run("partner add chess %s %s --limit 500", rowing.founder(), offer)
                .text();
        chess.play("me$ partner add rowing %s %s --limit 500", chess.founder(), reply);
        administer();
        excludeInVain();
        payThroughBooks();
        payThroughPledges();
        Patience.until(
                "the second validator is ready",
                () -> rowing.me().finality().path("validatorCount").asInt() == 2);
        rowing.play("me$ wallet send ~/Ben.wallet --to Shop=0.01 --reference last --wait final");
    }

    private void admit(TestNetwork club, List<String> names) throws IOException {
        club.awaitRole("me", "member");
        for (String name : names) {
            words.put(
                    name,
                    club.run("wallet new ~/%s.wallet --words --json", name)
                            .json()
                            .path("words")
                            .asText());
            club.play("admin@me$ member promote ~/%s.wallet --role member", name);
        }
        for (String name : names) {
            club.awaitRole(name + ".wallet", "member");
            club.play("admin@me$ member rename ~/%s.wallet %s", name, name);
        }
    }

    private void administer() throws IOException {
        rowing.join("second", "validator");
        Files.writeString(rowing.directory().resolve("statutes.txt"), "We row.");
        rowing.play("""
                me$ treasury deposit ~/rowing/founder.wallet --to Anna=500 --to Ben=500 --to Choir=50
                admin@me$ credit set 20
                admin@me$ member renew-secret
                me$ wallet send ~/Clara.wallet --notarize ~/statutes.txt
                me$ file add ~/Anna.wallet ~/statutes.txt
                me$ wallet set-keys ~/Choir.wallet --signer ~/Anna.wallet --signer ~/Ben.wallet --needed 2
                me$ wallet set-keys ~/Clara.wallet --recovery 14d --wait available:1
                admin@me$ member recover Clara --signer ~/Ben.wallet
                """);
    }

    /** It names no final block and no validator, so it is included and has no effect. */
    private void excludeInVain() throws IOException {
        Wallet founder = Wallet.open(Path.of(rowing.founder()));
        NetworkAnswer network = client().peer().network();
        Recovery.Content content = new Recovery.Content(
                network.id(),
                (int) network.branch(),
                new Checkpoint(new Slot(1), Hash.sha256(new byte[0])),
                List.of(Wallet.generate().publicKey()));
        client().send(founder, new Payload.GoOn(new Recovery(content, List.of(content.sign(founder.key())))));
    }

    private void payThroughBooks() throws IOException {
        Files.writeString(rowing.directory().resolve("list.csv"), "name,amount\nShop,3\n");
        rowing.play("""
                me$ wallet send ~/Ben.wallet --to Anna=1 --to Shop=90
                me$ wallet send ~/Ben.wallet --to Shop=2 --category Food
                me$ import payments ~/list.csv ~/Ben.wallet --yes
                """);
        run("request pay ~/Ben.wallet %s" + IN_BLOCK, ask("4 Ben"));
        // One period, which has begun in every time zone.
        LocalDate first = LocalDate.now(ZoneOffset.UTC).minusDays(2);
        run("order new ~/Ben.wallet --to Shop=5 --every year --first %s --last %s", first, first.plusDays(30));
        awaitShop(5, 0);
        String shared = ask("6 Choir");
        run("request pay ~/Anna.wallet %s" + IN_BLOCK, shared);
        run("request pay ~/Ben.wallet %s", shared);
        awaitShop(6, 0);
        run(
                "wallet pay-back ~/Ben.wallet %s",
                run("wallet send ~/Shop.wallet --to Ben=7" + IN_BLOCK).text());
    }

    private String ask(String amountAndPayer) throws IOException {
        return run("request new ~/Shop.wallet " + amountAndPayer + " --json" + IN_BLOCK)
                .json()
                .at("/requests/0")
                .asText();
    }

    private void payThroughPledges() throws IOException {
        rowing.play("""
                me$ tab open ~/Ben.wallet --with Shop=20 --until 2990-01-01
                me$ tab open ~/Shop.wallet --with Clara=9 --until 2990-01-01
                me$ tab settle ~/Shop.wallet
                """);
        rowing.play("""
                $ tab accept ~/Shop.wallet %s
                me$ tab settle ~/Shop.wallet
                me$ tab settle ~/Clara.wallet --close --without-cheque
                """, rowing.run("tab pay ~/Ben.wallet Shop=8").text());
        awaitShop(9, SHOP_SPENT);
        Patience.until(
                "the partnership is open",
                () -> chess.me().run("partner list").text().contains("partner, open"));
        chess.play("me$ wallet send %s --to %s@rowing=10", chess.founder(), address("Shop"));
        awaitShop(10, SHOP_SPENT);
    }

    private void awaitShop(int payments, long spent) throws IOException {
        long received =
                SHOP_RECEIVED.stream().limit(payments).mapToLong(units -> units).sum();
        Patience.until("the shop has " + payments + " payments", () -> balance("Shop") == received - spent);
    }

    /** Runs a command at the first peer of the club, and expects its success. */
    CommandOutput run(String line, Object... values) {
        return rowing.me().run(line, values).ok();
    }

    KindlingClient client() throws IOException {
        return KindlingClient.connect(rowing.me().directory());
    }

    String wallet(String member) {
        return rowing.path(member + ".wallet");
    }

    String address(String member) {
        return Address.of(rowing.keyPair(member + ".wallet").publicKey())
                .text(rowing.spec().addressPrefix());
    }

    long balance(String member) throws IOException {
        return rowing.me()
                .read("/v1/accounts/" + address(member))
                .path("balance")
                .asLong();
    }

    String link() {
        return run("wallet link").text();
    }

    /** The environment of a JavaScript program of this member. */
    Map<String, String> variables(String member) {
        return Map.of("WORDS", Objects.requireNonNull(words.get(member)), "LINK", link(), "PORT", "0");
    }

    /** Waits until all that any peer has accepted is in a block. */
    void awaitIncluded() throws IOException {
        for (String peer : List.of("second", "me")) {
            rowing.peer(peer)
                    .await(
                            "no transaction waits",
                            status -> status.path("waiting").asInt() == 0);
        }
    }

    @Override
    public void close() {
        try {
            rowing.close();
        } finally {
            chess.close();
        }
    }
}

package org.kindling.cli.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.kindling.api.ledger.SubmitRequest;
import org.kindling.api.wallet.Cursor;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.TestNetwork;
import org.kindling.client.PeerClient;
import org.kindling.client.TransactionSigner;
import org.kindling.client.light.FinalWatch;
import org.kindling.client.light.VerifiedClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.WalletLink;
import org.kindling.tracker.Patience;

/** The examples of each released manual run with this build: payers pay once, and shops book what they got. */
@Timeout(value = 3, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ReleasedProgramsIT {
    private static final String NO_STAKING = "the validators of a club are appointed, and only a club has books";
    private static final Map<PayloadKind, String> IMPOSSIBLE = Map.of(
            PayloadKind.STAKE, NO_STAKING,
            PayloadKind.UNSTAKE, NO_STAKING,
            PayloadKind.WITHDRAWAL, NO_STAKING,
            PayloadKind.INHERIT, "only a fork inherits");

    /**
     * The payments that these shops miss. Other programs of a34d8bc read the true payload from the same calls, and
     * would lose a payment or count it twice if it were shown as a transfer.
     */
    private static final Map<String, List<Long>> ONLY_WARNED_OF = Map.of(
            "watch of a34d8bc", List.of(500L, 600L),
            "watch of e06d6fb", List.of(500L, 600L, 800L, 900L, 1_000L),
            "trusting-shop of e06d6fb", List.of(500L, 600L, 800L, 900L, 1_000L),
            "verifying-shop of e06d6fb", List.of(200L, 300L, 400L, 500L, 600L, 700L, 800L, 900L, 1_000L));

    private static final Pattern SHORTENED_ADDRESS = Pattern.compile("kd1\\w*…");

    /** What the blocks of JavaScript take from the first one. */
    private static final String CONNECT = """
            import * as kindling from 'kindling-client';
            const key = await kindling.keyOfWords(process.env.WORDS);
            const client = await kindling.Client.connect(process.env.LINK, {key});
            """;

    private static BusyClub club;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start(@TempDir Path shared) throws IOException {
        club = new BusyClub(shared);
        club.start();
    }

    @AfterAll
    static void stop() {
        club.close();
    }

    @Test
    void theLedgerHasEveryKindOfPayload() throws Exception {
        Set<PayloadKind> absent = EnumSet.allOf(PayloadKind.class);

        VerifiedClient.connect(WalletLink.parse(club.link()), Wallet.open(Path.of(club.rowing.founder())))
                .watch(new FinalWatch(List.of(), Set.of(), Cursor.parse("0")), proven -> {
                    absent.remove(PayloadKind.of(proven.body().payload()));
                    return Movement.of(proven.body()).stream()
                            .noneMatch(paid -> paid.purpose().reference().equals("last"));
                });

        assertThat(absent)
                .as("kinds that BusyClub lacks; impossible are %s", IMPOSSIBLE)
                .isEqualTo(IMPOSSIBLE.keySet());
        assertThat(club.balance("Shop") + BusyClub.SHOP_SPENT)
                .isEqualTo(BusyClub.SHOP_RECEIVED.stream()
                        .mapToLong(units -> units)
                        .sum());
    }

    // ------------------------------------------------------------------ commands and the stream

    static List<Example> commands() throws IOException {
        return Example.in("console");
    }

    @ParameterizedTest
    @MethodSource
    void commands(Example example) throws Exception {
        switch (example.name()) {
            case "send" ->
                assertPaysAnna(
                        example,
                        example.code().contains("=25.50") ? 2_550 : 2_500,
                        () -> assertThat(command(example, "Ben")).matches("[0-9a-f]{64}"));
            case "export" -> {
                List<String> rows = command(example, "Shop").lines().toList();
                int column = List.of(rows.get(0).split(",", -1)).indexOf("received");
                assertBooksAll(example, rows.stream().skip(1).map(row -> row.split(",", -1)[column].replace(".", "")));
            }
            case "stream" -> {
                List<String> events = stream(example);
                assertBooksAll(example, received(example, events));
                CommandOutput watch = club.run("watch Shop --kind payment --after 0 --json --count %s", events.size());
                assertBooksOrIsWarned(
                        "watch of " + example.release(),
                        received(example, watch.text().lines().toList()),
                        watch.err());
            }
            default -> fail("%s needs an expected effect", example);
        }
    }

    /** Runs it with the wallet of this member, at the peer of the club. */
    private static String command(Example example, String member) {
        String line = example.code()
                .strip()
                .replaceAll("^\\S*kindling | --data \\S+| +[#>] .*", "")
                .replaceAll("\\S+\\.wallet", "~/" + member + ".wallet")
                .replace('"', '\'');
        return club.run(SHORTENED_ADDRESS.matcher(line).replaceAll(club.address("Anna")))
                .text();
    }

    /** The events at its URL, up to the shop's last payment. */
    private static List<String> stream(Example example) throws IOException {
        String url = SHORTENED_ADDRESS
                .matcher(example.code().split("\"", -1)[1])
                .replaceAll(club.address("Shop"))
                .replace("$API", api(club.rowing));
        List<String> events = new ArrayList<>();
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(
                URI.create(url).toURL().openConnection(Proxy.NO_PROXY).getInputStream(), UTF_8))) {
            while (events.stream().noneMatch(event -> event.contains("\"last\""))) {
                if (lines.readLine().equals("event: transaction")) {
                    events.add(lines.readLine().substring("data: ".length()));
                }
            }
        }
        return events;
    }

    /** Reads the fields that the text beside the example names. */
    private static Stream<String> received(Example example, List<String> events) {
        List<String> fields =
                example.release().equals("e06d6fb") ? List.of("/payments") : List.of("/payments", "/pledge/moves");
        String shop = club.address("Shop");
        return events.stream()
                .map(Observer::parsed)
                .flatMap(event ->
                        fields.stream().flatMap(field -> event.at("/transaction" + field).findParents("to").stream()))
                .filter(payment -> payment.path("to").asText().equals(shop))
                .map(payment -> payment.path("amount").asText());
    }

    // ------------------------------------------------------------------ Java

    static Stream<Example> java() throws IOException {
        return Example.in("java").stream().filter(example -> !example.name().equals("network"));
    }

    @ParameterizedTest
    @MethodSource
    void java(Example example) throws Exception {
        Path minutes = Files.writeString(directory.resolve("minutes.pdf"), example.toString());
        switch (example.name()) {
            case "pay", "retry" -> assertPaysAnna(example, 25, () -> asPayer(example));
            case "many" ->
                assertPaysAnna(
                        example,
                        100,
                        () -> assertThat(asPayer(example).lines()).hasSize(100).doesNotHaveDuplicates());
            case "books" ->
                assertChanges(
                        example, "Ben", -140, () -> assertThat(asPayer(example)).contains("Dinner is PAID"));
            case "tabs" ->
                assertChanges(
                        example, "Ben", -500, () -> assertThat(asPayer(example)).contains("has earned 200"));
            case "notarise" -> {
                asPayer(example);
                String hash = Hash.sha256(Files.readAllBytes(minutes)).hex();
                assertThat(club.rowing.me().read("/v1/notarisations/" + hash).path("transactions"))
                        .hasSize(1);
            }
            case "files" -> {
                asPayer(example);
                assertThat(directory.resolve("fetched/minutes.pdf")).hasSameBinaryContentAs(minutes);
            }
            case "events" -> assertThat(asPayer(example)).containsSubsequence("new block", "new block");
            case "trusting-shop", "verifying-shop" -> runJavaShop(example);
            case "history" ->
                assertBooksAll(example, runJava(example, "Shop", "Shop").lines().map(line -> line.split(" ", -1)[0]));
            default -> fail("%s needs an expected effect", example);
        }
    }

    static Stream<Example> testsWithTheirOwnNetwork() throws IOException {
        return Example.in("java").stream().filter(example -> example.name().equals("network"));
    }

    @ParameterizedTest
    @MethodSource
    @Tag("processes")
    void testsWithTheirOwnNetwork(Example example) throws Exception {
        JavaProgram.run(example, directory);
    }

    private void runJavaShop(Example example) throws Exception {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
        Thread own = Thread.currentThread();
        handler.setFilter(entry -> Thread.currentThread().equals(own));
        Logger logger = Logger.getLogger(FinalWatch.class.getName());
        logger.addHandler(handler);
        try {
            String booked = runJava(example, "Shop", "Shop");
            handler.flush();
            assertBooksOrIsWarned(example.name() + " of " + example.release(), booked.lines(), log.toString(UTF_8));
        } finally {
            logger.removeHandler(handler);
        }
    }

    private String asPayer(Example example) throws Exception {
        return runJava(example, "Ben", "Anna");
    }

    private String runJava(Example example, String member, String recipient) throws Exception {
        return JavaProgram.run(
                example, directory, club.rowing.path("me"), club.wallet(member), club.address(recipient), club.link());
    }

    // ------------------------------------------------------------------ curl

    static List<Example> curl() throws IOException {
        return Example.in("sh");
    }

    @ParameterizedTest
    @MethodSource
    @Tag("processes")
    void curl(Example example) throws Exception {
        switch (example.name()) {
            case "read" ->
                assertThat(bash(
                                example,
                                club.rowing,
                                Map.of(
                                        "ID",
                                        lastPayment(),
                                        "ADDRESS",
                                        club.address("Shop"),
                                        "KEY",
                                        club.rowing.key("Anna.wallet"),
                                        "VALIDATOR",
                                        club.rowing.key("second"))))
                        .contains("\"balance\":" + club.balance("Shop"), "\"reference\":\"last\"");
            case "submit" -> {
                PeerClient peer = club.client().peer();
                Transaction payment = TransactionSigner.next(
                                peer, peer.network(), Wallet.open(Path.of(club.wallet("Ben"))), Duration.ofDays(1))
                        .sign(
                                Payload.Transfer.to(
                                        Wallet.open(Path.of(club.wallet("Anna")))
                                                .address(),
                                        Amount.of(25)),
                                Amount.ZERO);
                Map<String, String> variables =
                        Map.of("BASE64", SubmitRequest.of(payment).transaction());
                assertPaysAnna(example, 25, () -> {
                    assertThat(bash(example, club.rowing, variables))
                            .contains(payment.id().hex());
                    assertThat(bash(example, club.rowing, variables))
                            .as("a repetition")
                            .contains(payment.id().hex());
                });
            }
            case "fetch" -> {
                String id = club.run("file list statutes.txt --json")
                        .json()
                        .at("/files/0/id")
                        .asText();
                bash(example, club.rowing, Map.of("PAYMENT", lastPayment(), "ID", id));
                assertThat(directory.resolve("minutes.pdf")).hasContent("We row.");
            }
            case "letters" ->
                assertChanges(example, "Shop", 0, () -> {
                    bash(
                            example,
                            club.chess,
                            Map.of("THEIR_API", api(club.rowing), "THEIR_DATA", club.rowing.path("me")));
                    assertThat(directory.resolve("back.letter")).isNotEmptyFile();
                });
            default -> fail("%s needs an expected effect", example);
        }
    }

    private String bash(Example example, TestNetwork at, Map<String, String> given) throws IOException {
        Map<String, String> variables = new HashMap<>(given);
        variables.putAll(Map.of("API", api(at), "DATA", at.path("me")));
        String second = club.rowing.peer("second").status().at("/endpoints/0").asText();
        return Script.bash(directory, variables, example.code().replace("127.0.0.1:4711", second))
                .finish();
    }

    private static String api(TestNetwork network) throws IOException {
        return Files.readString(network.me().directory().resolve("api.url")).strip();
    }

    private static String lastPayment() throws IOException {
        return club.run("wallet history Shop --json").json().at("/lines/0/id").asText();
    }

    // ------------------------------------------------------------------ JavaScript

    /** The customer runs with the kiosk. */
    static Stream<Example> javaScript() throws IOException {
        return Example.in("js").stream().filter(example -> !example.name().equals("customer"));
    }

    @ParameterizedTest
    @MethodSource
    @Tag("ui")
    void javaScript(Example example) throws Exception {
        switch (example.name()) {
            case "pay" ->
                assertPaysAnna(example, 2_550, () -> node("Ben", example.code()).finish());
            case "shop" -> runShop(example);
            case "books" -> assertPaysAnna(example, 3_333, () -> splitDinner(example));
            case "files" -> {
                Files.writeString(directory.resolve("receipt.pdf"), "Two oars");
                String code = CONNECT + "const paymentId = process.argv[2];\n" + example.code()
                        + "process.stdout.write(bytes);";
                assertThat(node("Ben", code, lastPayment()).finish()).isEqualTo("Two oars");
            }
            case "kiosk" -> assertChanges(example, "Ben", -500, () -> runKiosk(example));
            case "partners" -> {
                long before = annaAtChess();
                assertChanges(
                        example,
                        "Ben",
                        -2_550,
                        () -> node("Ben", CONNECT + example.code()).finish());
                Patience.until("the payment has arrived", () -> annaAtChess() == before + 2_550);
            }
            default -> fail("%s needs an expected effect", example);
        }
    }

    /** The second run finds half of its book, which ends within a line. */
    private void runShop(Example example) throws IOException {
        Path book = Files.createFile(directory.resolve("book.jsonl"));
        for (int run = 0; run < 2; run++) {
            try (Script shop = node("Shop", example.code())) {
                shop.await(
                        "the last payment is booked",
                        () -> Files.readString(book).endsWith("\"last\"}\n"));
            }
            String booked = Files.readString(book);
            assertBooksAll(
                    example,
                    booked.lines()
                            .map(line -> Observer.parsed(line).path("units").asText()));
            Files.writeString(book, booked.substring(0, booked.length() / 2));
        }
    }

    private void splitDinner(Example example) throws IOException {
        String[] parts = example.code().split("\n\n", -1);
        String keys =
                "const [benKey, claraKey] = process.argv.slice(2).map(hex => new Uint8Array(Buffer.from(hex, 'hex')));";
        node(
                        "Anna",
                        CONNECT + parts[0] + keys + parts[1],
                        club.rowing.key("Ben.wallet"),
                        club.rowing.key("Clara.wallet"))
                .finish();
        club.awaitIncluded();
        long height = club.rowing.me().height();
        Patience.until("the request is final", () -> club.rowing.me().finalHeight() >= height);
        node("Ben", CONNECT + parts[0] + "const benAddress = process.argv[2];" + parts[2], club.address("Ben"))
                .finish();
    }

    private void runKiosk(Example example) throws IOException {
        long before = club.balance("Anna");
        try (Script kiosk = node("Anna", example.code())) {
            kiosk.await("the kiosk listens", () -> kiosk.output().contains("\n"));
            String url = kiosk.output().lines().findFirst().orElseThrow();
            assertThat(node("Ben", example.sibling("customer").code(), club.address("Anna"), url)
                            .finish())
                    .contains("Sunny");
        }
        // By itself it settles after a day.
        try (Script kiosk = node("Anna", example.code().replace("sync()", "sync({all: true})"))) {
            kiosk.await("the request is paid", () -> club.balance("Anna") == before + 2);
        }
    }

    private static long annaAtChess() throws IOException {
        return club.chess
                .me()
                .run("wallet balance Anna --json")
                .json()
                .path("balance")
                .asLong();
    }

    private Script node(String member, String code, String... arguments) throws IOException {
        return Script.node(directory, club.variables(member), code, arguments);
    }

    // ------------------------------------------------------------------ effects

    private interface Run {
        void take() throws Exception;
    }

    private static void assertPaysAnna(Example example, long units, Run run) throws Exception {
        assertChanges(example, "Ben", -units, () -> assertChanges(example, "Anna", units, run));
    }

    private static void assertChanges(Example example, String member, long units, Run run) throws Exception {
        long before = club.balance(member);
        run.take();
        club.awaitIncluded();
        assertThat(club.balance(member) - before)
                .as("what %s brings %s", example, member)
                .isEqualTo(units);
    }

    private static void assertBooksOrIsWarned(String shop, Stream<String> amounts, String warnings) {
        List<Long> missed = ONLY_WARNED_OF.getOrDefault(shop, List.of());
        assertThat(Stream.concat(amounts.map(Long::valueOf), missed.stream()))
                .as("what %s books, and %s", shop, missed)
                .containsExactlyInAnyOrderElementsOf(BusyClub.SHOP_RECEIVED);
        if (!missed.isEmpty()) {
            assertThat(warnings).as("the warning for %s", shop).contains("misses", "movements");
        }
    }

    private static void assertBooksAll(Example example, Stream<String> amounts) {
        assertThat(amounts.map(Long::valueOf).filter(units -> units != 0))
                .as("what %s books", example)
                .containsExactlyInAnyOrderElementsOf(BusyClub.SHOP_RECEIVED);
    }
}

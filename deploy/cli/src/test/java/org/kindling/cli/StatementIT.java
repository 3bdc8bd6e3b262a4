package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.books.StatementAnswer;
import org.kindling.api.books.StatementAnswer.Kind;
import org.kindling.api.books.StatementAnswer.Row;
import org.kindling.api.books.StatementQuery;
import org.kindling.cli.support.ExitCode;
import org.kindling.client.KindlingClient;
import org.kindling.client.Receipt;
import org.kindling.client.file.LocalFile;
import org.kindling.client.file.SharedFiles;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Setting;
import org.kindling.tracker.Patience;

/** {@code statement}, and {@code verify} of what it writes. */
final class StatementIT {
    private static final String CLUB = "--unit EUR --decimals 2 --idle 1h --reward 0 --vote-reward 0";
    private static final String HOSTILE = "=1+1 <script>  ; comment";

    private static final String BILL = "=bus; <script>.pdf";

    @TempDir
    private Path directory;

    /** A day in a zone whose midnight lies between two payments of the test. */
    private record Day(LocalDate date, ZoneOffset zone) {
        static Day beginningAfter(Instant time) {
            Instant midnight = time.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
            int second = LocalTime.ofInstant(midnight, ZoneOffset.UTC).toSecondOfDay();
            ZoneOffset zone = ZoneOffset.ofTotalSeconds(second < 43_200 ? -second : 86_400 - second);
            return new Day(LocalDate.ofInstant(midnight, zone), zone);
        }

        StatementQuery query() {
            return new StatementQuery(Optional.empty(), date, date, zone);
        }

        String options() {
            return " --since " + date + " --until " + date + " --zone=" + zone;
        }
    }

    @Test
    void aStatementAddsUpAndAnAuditorNoticesEveryChange() throws Exception {
        try (TestNetwork club = Networks.club(directory, CLUB)) {
            Day day = keepBooks(club);
            KindlingClient client = KindlingClient.connect(club.me().directory());
            StatementAnswer all = client.books().statement(day.query());
            StatementAnswer anna = client.books().statement(day.query().of(address(club, "anna")));
            StatementAnswer treasury =
                    client.books().statement(day.query().of(all.treasury().orElseThrow()));

            assertThat(List.of(all.opening(), all.closing())).containsExactly(5_000L, 10_912L);
            assertThat(all.closing())
                    .isEqualTo(client.books().totals().treasury().orElseThrow().circulating());
            assertThat(all.members())
                    .extracting(
                            member -> member.account().label(),
                            StatementAnswer.Member::opening,
                            StatementAnswer.Member::closing)
                    .containsExactly(
                            tuple("<b>=1+1; Ben:", 0L, 5_678L),
                            tuple("Anna", 5_000L, 5_234L),
                            tuple("Cleo", -700L, -700L),
                            tuple("Dora", 700L, 700L));
            assertThat(anna.rows())
                    .extracting(Row::kind, Row::change, Row::balance)
                    .containsExactly(
                            tuple(Kind.EXPENSE, 1_234L, 6_234L),
                            tuple(Kind.PAYMENT, -9_000L, -2_766L),
                            tuple(Kind.CORRECTION, 9_000L, 6_234L),
                            tuple(Kind.DUES, -1_000L, 5_234L));
            assertThat(anna.rows().get(2).corrects())
                    .contains(anna.rows().get(1).id());
            assertThat(anna.rows().get(3).paysSince()).contains("2020-01-01");
            assertThat(anna.rows().get(3).paysUntil()).contains("2020-02-29");
            assertThat(all.rows())
                    .extracting(StatementIT::receipts)
                    .containsExactly(List.of(BILL), List.of(BILL), List.of(), List.of(), List.of("contract.pdf"));
            assertThat(anna.rows())
                    .extracting(StatementIT::receipts)
                    .as("without that of a payment to others, too")
                    .containsExactly(List.of(), List.of(), List.of(), List.of("contract.pdf"));
            assertThat(treasury.rows()).extracting(Row::balance).containsExactly(6_234L, 11_912L, 10_912L);
            club.play("""
                    me$ statement%1$s
                    out: expense … Anna … Trips, =1+1 <script> … +12.34 … 62.34
                    out: The club owes its members (net): opening 50.00 EUR, closing 109.12 EUR
                    me$ statement Anna --format csv%1$s
                    out: "'=1+1 <script>  ; comment",12.34,12.34,62.34
                    me$ wallet history ~/club/founder.wallet --csv
                    out: ,12.34 56.78,expense,Trips
                    me$ wallet history Anna --csv
                    out: ,52.34, … ,62.34, … ,-27.66, … ,50.00,
                    me$ wallet history Anna --csv --until %2$s
                    out: ,50.00,,deposit
                    no out: 52.34
                    me$ statement --file ~/day.csv --decimal-mark comma --with-proof%1$s
                    me$ statement --file ~/day.html%1$s
                    me$ statement Anna --file ~/anna.journal%1$s
                    me$ statement --file ~/day.html
                    exit: 4
                    me$ statement --since 2020-01-01 --file ~/longer.csv
                    me$ statement --with-proof
                    exit: 2
                    me$ statement --zone Mars
                    exit: 2
                    err: such as Europe/Berlin
                    """.formatted(
                            day.options(), Instant.ofEpochMilli(day.query().beginMillis())));
            String fingerprint = client.network().fingerprint().orElseThrow().hex();
            club.me().stop();
            assertThat(directory.resolve("day.html"))
                    .content()
                    .contains("&lt;script&gt;", "<svg", "auditor", "see contract.pdf [")
                    .doesNotContain("<script", "<b>=");
            audit(club, "verify ~/day.csv.proof ~/%s --fingerprint " + fingerprint);
        }
    }

    private static List<String> receipts(Row row) {
        return row.receipts().stream().map(StatementAnswer.Attachment::name).toList();
    }

    private void audit(TestNetwork club, String verify) throws IOException {
        for (String file : List.of("day.csv", "day.html", "anna.journal")) {
            assertThat(club.run(verify.formatted(file)).text()).contains("verified", "opening 50.00 EUR");
        }
        Map<String, UnaryOperator<String>> forgeries = Map.of(
                "missing row: .* payment of 90.00 EUR from Anna.*\\Rmissing row: .* correction of 90.00 EUR",
                text -> text.replaceAll(".*\t\"90,00\".*\r\n", ""),
                "changed row in line 4; the ledger has .* expense of 56.78 EUR",
                text -> text.replaceFirst("56,78", "56,87"),
                "added row in line 4: .*12,34",
                text -> text.replaceFirst("(.*12,34.*\r\n)", "$1$1"),
                "line 2 is .*opening.*40,00.*, not .*opening.*50,00",
                text -> text.replaceFirst("50,00", "40,00"),
                "missing line: 'Cleo",
                text -> text.replaceAll("(Cleo|Dora)\t.*\r\n", ""));
        Charset wide = StandardCharsets.UTF_16LE;
        String honest = Files.readString(directory.resolve("day.csv"), wide);
        for (Map.Entry<String, UnaryOperator<String>> forgery : forgeries.entrySet()) {
            Files.writeString(
                    directory.resolve("forged.csv"), forgery.getValue().apply(honest), wide);
            CommandOutput refusal = club.run(verify.formatted("forged.csv"));

            assertThat(refusal.exitCode()).as(forgery.getKey()).isEqualTo(ExitCode.VERIFICATION_FAILED.code());
            assertThat(refusal.err()).containsPattern(forgery.getKey());
        }
        assertThat(club.run(verify.formatted("longer.csv")).err()).contains("the proof begins after the statement");
        assertThat(club.run("verify ~/day.csv.proof ~/day.csv --fingerprint " + "ab".repeat(32))
                        .err())
                .contains("another fingerprint");
    }

    @Test
    @Tag("interop")
    void hledgerAcceptsEveryJournalInStrictModeAndFindsTheBalancesOfTheLedger() throws Exception {
        try (TestNetwork club = Networks.club(directory, CLUB)) {
            String day = keepBooks(club).options();
            club.me().run("statement --file ~/club.journal" + day).ok();
            club.me().run("statement Anna --file ~/anna.journal" + day).ok();
            club.me()
                    .run("statement ~/club/founder.wallet --file ~/treasury.journal" + day)
                    .ok();
            Map<String, String> accounts =
                    Map.of("anna", "Anna", "ben", "<b>=1+1； Ben：", "cleo", "Cleo", "dora", "Dora");

            for (Map.Entry<String, String> account : accounts.entrySet()) {
                JsonNode ledger = club.me().read("/v1/accounts/" + address(club, account.getKey()));
                String balance = new Unit("EUR", 2)
                        .text(ledger.path("debt").asLong()
                                - ledger.path("balance").asLong());
                assertThat(hledger("club", "balance"))
                        .contains("\"members:" + account.getValue() + "\",\"" + balance + "\"");
            }
            assertThat(hledger("anna", "balance")).contains("\"members:Anna\",\"52.34 EUR\"");
            assertThat(hledger("treasury", "balance"))
                    .contains("\"members\",\"-109.12 EUR\"", "\"club:expense:Trips\",\"69.12 EUR\"");
            assertThat(hledger("club", "register"))
                    .contains("(Trips, =1+1 <script> ； comment, see =bus； <script>.pdf [");
        }
    }

    private String hledger(String journal, String command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                        "hledger",
                        "-f",
                        directory.resolve(journal + ".journal").toString(),
                        command,
                        "--strict",
                        "-O",
                        "csv")
                .redirectErrorStream(true);
        builder.environment().put("LC_ALL", "C.UTF-8");
        Process process = builder.start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(printed).isZero();
        return printed;
    }

    @Test
    @Tag("processes")
    void aPeriodMaySpanAnUpgradeWithRewardsAndARenewedSecretAndAForkOpensWithWhatItInherits() throws Exception {
        try (TestNetwork club = Networks.club(directory, "--rules 1 --admins 1")) {
            assertThat(club.me().run("statement --zone=+00:23").err()).contains("multiple of 15 minutes");
            KindlingClient client = KindlingClient.connect(club.me().directory());
            String verify = " --fingerprint "
                    + client.network().fingerprint().orElseThrow().hex();
            club.play("""
                    admin@me$ member promote ~/anna.wallet --role member --wait final
                    me$ wallet send ~/club/founder.wallet --to %%s=25 --reference Rent --wait final
                    me$ statement --since 2020-01-01 --file ~/first.csv --with-proof
                    $ verify ~/first.csv.proof ~/first.csv%1$s
                    err: could be left out
                    admin@me$ network upgrade --until-active
                    admin@me$ member rename ~/anna.wallet Anna --wait final
                    """.formatted(verify), newWallet(club, "anna"));
            Wallet founder = wallet(club, "club/founder");
            client.awaitFinal(client.books()
                    .configure(founder, Payload.Configure.treasury(founder.publicKey()))
                    .id());
            club.play("""
                    admin@me$ member renew-secret --wait final
                    admin@me$ member revoke Anna --force --wait final
                    me$ statement --since 2020-01-01 --file ~/all.html --with-proof
                    exit: 4
                    err: --with-secret
                    me$ statement --since 2020-01-01 --file ~/all.html --with-proof --with-secret
                    $ verify ~/all.html.proof ~/all.html%1$s
                    no err: could be left out
                    me$ statement --since 2020-01-01 --file ~/later.csv
                    me$ statement --since 2020-01-01 --file ~/latest.csv --with-proof --with-secret
                    $ verify ~/latest.csv.proof ~/later.csv%1$s
                    me$ statement --since 2020-01-01
                    out: reward
                    out: payment … Anna … Rent … +25
                    me$ network fork next --out ~/next
                    """.formatted(verify));
            club.me().stop();
            TestPeer next = club.peer("forked").start("--network ~/next --validator ~/next/validator-1.wallet");
            for (String part : Files.readAllLines(directory.resolve("next/inheritance.txs"))) {
                next.run("wallet submit %s --wait final", Files.writeString(directory.resolve("part"), part))
                        .ok();
            }
            JsonNode anna = next.run("statement Anna --since 2020-01-01 --json").json();

            assertThat(anna.path("opening").asLong()).isEqualTo(25);
            assertThat(anna.path("rows")).isEmpty();
            next.run("statement --since 2020-01-01 --file ~/fork.csv --with-proof")
                    .ok();
        }
    }

    /** Before the day, Anna deposits 50.00 and Cleo pays Dora 7.00 on credit. The day has one row of most kinds. */
    private Day keepBooks(TestNetwork club) throws IOException {
        KindlingClient client = KindlingClient.connect(club.me().directory());
        Wallet treasury = wallet(club, "club/founder");
        Map<String, String> names = Map.of("anna", "Anna", "ben", "<b>=1+1; Ben:", "cleo", "Cleo", "dora", "Dora");
        for (Map.Entry<String, String> member : names.entrySet()) {
            newWallet(club, member.getKey());
            String invitation = club.me()
                    .admin("invite create --name %s", member.getValue())
                    .text();
            club.me()
                    .run("wallet join ~/" + member.getKey() + ".wallet %s", invitation)
                    .ok();
        }
        Patience.until(
                "all have joined",
                () -> names.keySet().stream()
                        .map(name -> club.key(name + ".wallet"))
                        .allMatch(club.me().read("/v1/members").path("members").toString()::contains));
        Wallet anna = wallet(club, "anna");
        Wallet ben = wallet(club, "ben");
        client.books().book(treasury, client.address(anna), 5_000, Purpose.of(Purpose.Kind.DEPOSIT, ""));
        settle(client, client.books().configure(treasury, Payload.Configure.of(Setting.CREDIT_LIMIT, 10_000)));
        Schedule twoMonths = Schedule.every(1, LocalDate.of(2020, 1, 1), LocalDate.of(2020, 2, 1), ZoneOffset.UTC);
        Request dues = new Request(
                anna.publicKey(), treasury.address(), Amount.of(500), Purpose.of(Purpose.Kind.DUES, ""), twoMonths, 1);
        // The proof must bring these along: a receipt from before the day, and one that an administrator has removed.
        SharedFiles.Added early = attach(client, anna, dues.id(), "contract.pdf", "wrong.jpg");
        client.files()
                .remove(
                        client.fileSigner(treasury),
                        List.of(early.files().get(1).id()));
        settle(client, client.pay(wallet(club, "cleo"), address(club, "dora"), 700));
        Day day = Day.beginningAfter(Instant.now());
        Patience.until(
                "the day has begun",
                () -> System.currentTimeMillis() > day.query().beginMillis() + 500);

        Receipt trip = client.send(
                treasury,
                new Payload.Booking(
                        List.of(
                                new Payment(Address.of(anna.publicKey()), Amount.of(1_234)),
                                new Payment(Address.of(ben.publicKey()), Amount.of(5_678))),
                        new Purpose(Purpose.Kind.EXPENSE, "Trips", HOSTILE),
                        Optional.empty(),
                        Optional.empty()));
        attach(client, treasury, trip.id(), BILL);
        Receipt mistake = client.pay(anna, client.address(ben), 9_000);
        settle(client, mistake);
        Movement paid = new Movement(
                Address.of(anna.publicKey()),
                Address.of(ben.publicKey()),
                Amount.of(9_000),
                Purpose.NONE,
                Optional.empty());
        settle(client, client.send(ben, Payload.Booking.payingBack(mistake.id(), paid)));
        client.send(anna, new Payload.Answer(dues, Payload.Answer.Action.ACCEPT));
        Patience.until(
                "the dues are collected and final",
                () -> client.books().statement(day.query()).rows().stream().anyMatch(row -> row.kind() == Kind.DUES));
        return day;
    }

    private SharedFiles.Added attach(KindlingClient client, Wallet owner, Hash id, String... names) throws IOException {
        Path scan = Files.writeString(directory.resolve("scan"), "a receipt");
        return client.files()
                .attach(
                        client.fileSigner(owner),
                        Stream.of(names).map(name -> new LocalFile(scan, name)).toList(),
                        id);
    }

    private static void settle(KindlingClient client, Receipt receipt) throws IOException {
        client.awaitFinal(receipt.id());
    }

    private static String newWallet(TestNetwork club, String name) {
        club.run("wallet new ~/" + name + ".wallet").ok();
        return address(club, name);
    }

    private static String address(TestNetwork club, String name) {
        return Address.of(wallet(club, name).publicKey()).text(club.spec().addressPrefix());
    }

    private static Wallet wallet(TestNetwork club, String name) {
        return Wallet.of(club.keyPair(club.path(name + ".wallet")));
    }
}

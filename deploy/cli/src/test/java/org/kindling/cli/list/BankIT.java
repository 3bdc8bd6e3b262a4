package org.kindling.cli.list;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.TestNetwork;
import org.kindling.cli.books.Clubs;
import org.kindling.tracker.Patience;

/** A bank's file is matched with the ledger, and both journals together have the bank's balance. */
final class BankIT {
    private static final String IMPORT = "me$ import deposits ~/bank.csv ~/club/founder.wallet --yes --wait final";
    private static final String HEADINGS = "Date,Counterparty,Reference,Amount,Transaction ID,Balance\n";
    private static final String WITHOUT_BALANCES = HEADINGS.replace("Balance", "");

    private final LocalDate day = LocalDate.now(ZoneOffset.UTC).minusDays(3);

    @TempDir
    private Path directory;

    @Test
    void eachRowHasItsPlace() throws IOException {
        try (TestNetwork club = Clubs.found(directory, "")) {
            keepBooks(club);
            String fingerprint =
                    club.me().read("/v1/network").path("fingerprint").asText();

            assertThat(directory.resolve("bank.journal"))
                    .content()
                    .contains(
                            "Hall ｜ Gym",
                            "expenses:other  40.00",
                            "income:other  -25.00",
                            "expenses:bank fees  3.00",
                            "assets:cash  -30.00")
                    .doesNotContain("Anna");
            club.play("""
                    me$ statement --since %1$s --until %1$s --file ~/day.html --with-proof
                    err: closing 40.00 EUR
                    $ verify ~/day.html.proof ~/day.html --fingerprint %2$s
                    no err: differ
                    me$ statement --since %1$s --until %1$s --file ~/old.journal --format untyped
                    err: closing 0.00 EUR
                    $ verify ~/day.html.proof ~/old.journal --fingerprint %2$s
                    err: on the bank's dates, the balances differ
                    me$ statement --since %1$s --until %1$s --json
                    no out: deposit
                    me$ statement --since %1$s
                    out: income … dues … 15.00 … expenses … 2.50 … arrears … Surplus: 12.50 EUR
                    """.formatted(day, fingerprint));
            aRowOfAClosedYearGoesToTheWrongMember(club);
            aReceiptIsAddedAfterThePeriod(club, fingerprint);
            aDividedDebitIsReturnedAfterAHandover(club);
        }
    }

    @Test
    @Tag("interop")
    void hledgerFindsTheSurplusAndTheBanksBalanceInTwoPeriods() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            keepBooks(club);
            club.play("""
                    me$ statement --since %1$s --until %1$s --file ~/first.journal
                    me$ statement --since %2$s --file ~/second.journal
                    """.formatted(day, day.plusDays(1)));
        }
        Files.writeString(
                directory.resolve("all.journal"),
                "include first.journal\ninclude second.journal\ninclude bank.journal\n");

        assertThat(hledger("balancesheet"))
                .containsSubsequence("Assets", "assets:bank,152.00 EUR", "Liabilities", "members:Anna,25.00 EUR")
                .doesNotContain("cash");
        assertThat(hledger("incomestatement"))
                .containsSubsequence("club:dues,15.00", "Expenses", "club:expense,2.50", "Net:,-5.50 EUR");
    }

    @Test
    @Tag("interop")
    void aForkAsksAboutEarlierRowsAndItsJournalFollowsTheOldOne() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            List<String> rows = List.of(
                    "Ben,Dues,9,,9",
                    "Anna,Dues,5,,14",
                    "Anna,Returned debit,-5,,9",
                    "Cleo,Dues,30,,39",
                    "Anna,Camp,7,,46",
                    "Ben,Returned debit,-9,,37");
            bank(rows.subList(0, 3).toArray(String[]::new));
            String deposit = club.me()
                    .run(IMPORT.substring("me$ ".length()) + " --json")
                    .json()
                    .at("/rows/0/transaction")
                    .asText();
            club.play("""
                    me$ treasury deposit ~/club/founder.wallet --to Cleo=30 --wait available:1
                    me$ wallet send ~/cleo.wallet --to treasury=10 --kind dues --wait final
                    me$ statement --since %s --until %s --file ~/old.journal
                    me$ network fork next --out ~/next
                    """.formatted(day, day.plusDays(30)));
            serveFork(club);
            bank(rows.toArray(String[]::new));
            club.play("""
                    %1$s
                    err: booked before the fork … lines 4,5,6,7; … nothing was booked
                    exit: 1
                    %1$s --imported 4 --same 5=fork --new 6,7
                    out: which deposit of Ben … treasury reverse WALLET ID MEMBER … --same 7
                    exit: 1
                    fork$ treasury reverse ~/club/founder.wallet %2$s Ben --reference 'Bank return of %3$s' --wait final
                    %1$s --journal ~/bank.journal
                    err: rows from before the fork … --offset none
                    exit: 2
                    %1$s --journal ~/bank.journal --offset none
                    fork$ dues set ~/club/founder.wallet 10 Cleo --every year --first %4$s --last %5$s --wait final
                    fork$ dues list
                    out: Cleo … paid
                    no out: late
                    fork$ statement --since %3$s --file ~/new.journal
                    """.formatted(
                            IMPORT.replace("me$", "fork$"),
                            deposit,
                            day,
                            day.withDayOfMonth(1),
                            day.withDayOfMonth(1).plusYears(1).minusDays(1)));
            club.peer("fork").kill();
        }
        Files.writeString(
                directory.resolve("all.journal"), "include old.journal\ninclude new.journal\ninclude bank.journal\n");

        assertThat(hledger("balance --depth 2"))
                .contains("assets:bank,37.00 EUR", "members:Anna,-7.00 EUR")
                .doesNotContain("cash", "equity", "Ben", "fork");
        assertThat(hledger("balance --end " + day.plusDays(1))).contains("liabilities:before fork,2.00 EUR");
    }

    private static void serveFork(TestNetwork club) throws Exception {
        club.peer("fork").serve("--network ~/next --validator ~/next/validator-1.wallet");
        Patience.until(
                "the fork has its inheritance",
                () -> club.peer("fork")
                                .read("/v1/network")
                                .at("/forkOf/partsMissing")
                                .asInt(1)
                        == 0);
    }

    @Test
    @Tag("interop")
    void aRowThatIsReversedAfterAForkIsOpenUntilAMemberHasIt() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            bank("Ben,Dues,9,,9");
            String deposit = booked(club, "");
            club.play("""
                    me$ statement --since %s --until %s --file ~/old.journal
                    me$ network fork next --out ~/next
                    """.formatted(day, day.plusDays(30)));
            serveFork(club);
            club.play("fork$ treasury reverse ~/club/founder.wallet %s Ben --wait final", deposit);
            String line = IMPORT.substring("me$ ".length()) + " --journal ~/bank.journal --overwrite --offset none";

            CommandOutput asked = club.peer("fork").run(line);

            assertThat(asked.exitCode()).isEqualTo(1);
            assertThat(asked.out()).contains("unmatched", "perhaps taken back");
            assertThat(asked.err()).contains("--skip").doesNotContain("--ignore");
            String again = club.peer("fork")
                    .run("treasury deposit ~/club/founder.wallet --to Ben=9 --wait final")
                    .text();
            club.play("""
                    fork$ %1$s --ignore 2
                    exit: 2
                    fork$ %1$s --assign 2=Anna
                    err: booked before the fork … treasury reverse
                    exit: 2
                    fork$ %1$s --not-bank %2$s
                    err: perhaps booked twice
                    exit: 1
                    fork$ %1$s --not-bank %3$.12s
                    out: booked before
                    fork$ %1$s --assign Dues=Anna
                    out: --assign does not move
                    fork$ statement --since %4$s --file ~/new.journal
                    """.formatted(
                            line, asked.err().replaceAll("(?s).*add --not-bank (\\w+), and.*", "$1"), again, day));
            club.peer("fork").kill();
        }
        Files.writeString(
                directory.resolve("all.journal"), "include old.journal\ninclude new.journal\ninclude bank.journal\n");
        assertThat(hledger("balance"))
                .contains("assets:bank,9.00 EUR", "members:Ben,-9.00 EUR")
                .doesNotContain("cash");
    }

    @Test
    @Tag("interop")
    void oneOfTwoJournalsOffsetsABooking() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            bank("Ben,Trip,20,,");
            Files.writeString(directory.resolve("other.csv"), WITHOUT_BALANCES + day + ",Ben,Dues,20,,");
            String line = IMPORT + " --journal ~/bank.journal --overwrite";

            club.play("""
                    me$ treasury reverse ~/club/founder.wallet %3$s --wait available:1
                    %1$s --ignore 2
                    %2$s --same 2=%3$.12s
                    exit: 1
                    %2$s --new 2 --not-bank %3$.12s
                    err: offsets the deposit %3$.12s … no journal was written … --not-here ID … --offset ID
                    exit: 1
                    %2$s --not-here %3$.12s
                    %2$s --offset %3$.12s
                    %1$s --not-here all
                    err: no journal was written
                    exit: 1
                    %1$s --not-here all,%3$.12s
                    me$ statement --since %4$s --file ~/club.journal
                    """.formatted(line, line.replace("~/bank", "~/other"), booked(club, ""), day));
        }
        Files.writeString(
                directory.resolve("all.journal"),
                "include club.journal\ninclude bank.journal\ninclude other.journal\n");

        assertThat(hledger("balance")).contains("assets:bank,40.00 EUR").doesNotContain("cash");
    }

    @Test
    @Tag("interop")
    void twoAccountsWithAnEqualRowKeepTheirOwnBalancesAndOffsets() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            bank("Bank,Fee,-5,,95", "Ben,Gift,20,,115");
            Files.writeString(
                    directory.resolve("other.csv"), HEADINGS + day + ",Bank,Fee,-5,,495\n" + day + ",Anna,Dues,7,,502");
            Files.writeString(directory.resolve("next.csv"), HEADINGS + day.plusDays(1) + ",Hall,Rent,-15,,100");
            Files.writeString(
                    directory.resolve("all.journal"),
                    "include club.journal\ninclude bank.journal\ninclude other.journal\ninclude next.journal\n");
            String gift = club.me()
                    .run(IMPORT.substring("me$ ".length()) + " --json")
                    .json()
                    .at("/rows/1/transaction")
                    .asText();
            String line = IMPORT + " --journal ~/bank.journal --overwrite";
            String other = line.replace("~/bank", "~/other");

            club.play("""
                    me$ treasury reverse ~/club/founder.wallet %3$s --wait available:1
                    %4$s --offset %3$.12s
                    err: need --journal
                    exit: 2
                    %1$s --ignore 3
                    %1$s --not-here %3$.12s
                    """.formatted(line, other, gift, IMPORT));
            assertThat(directory.resolve("bank.journal")).content().doesNotContain("corrected");
            club.play("""
                    %1$s
                    %2$s --new 3
                    err: no journal was written
                    exit: 1
                    %2$s --not-here %3$.12s
                    %4$s
                    me$ statement --since %5$s --file ~/club.journal
                    """.formatted(line, other, gift, line.replace("~/bank", "~/next"), day));
            assertThat(hledger("balance", 1)).contains("balance assertion", "--bank-account NAME");
            club.play("%s --not-here %.12s --bank-account savings".formatted(other, gift));
        }

        assertThat(hledger("balance", 1)).contains("then the main account's");
        assertThat(balance("club other bank next", 0))
                .contains("assets:bank,100.00 EUR", "assets:bank:savings,502.00 EUR", "equity:opening,-600.00 EUR")
                .doesNotContain("cash");
        assertThat(hledger("balance --depth 2")).doesNotContain("carried");
    }

    @Test
    @Tag("interop")
    void anOpeningBalanceDoesNotSwallowAnAccountWithoutBalances() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            bank("Bank,Fee,-5,,95");
            Files.writeString(directory.resolve("other.csv"), WITHOUT_BALANCES + day.minusDays(3) + ",Hall,Rent,-15,,");
            Files.writeString(directory.resolve("all.journal"), "include bank.journal\ninclude other.journal\n");
            String line = IMPORT + " --journal ~/bank.journal --overwrite";
            String other = line.replace("~/bank", "~/other");

            club.play(line + "\n" + other);
            assertThat(hledger("balance", 1)).contains("balance assertion", "--bank-account NAME");
            club.play(other + " --bank-account savings");
        }

        assertThat(hledger("balance"))
                .contains("assets:bank,95.00 EUR", "assets:bank:savings,-15.00 EUR", "equity:opening,-100.00 EUR");
        assertThat(hledger("balance --depth 2")).doesNotContain("carried");
    }

    @Test
    @Tag("interop")
    void journalsAreRightTogetherOrHledgerFails() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            String first = export("a", "9,Ben,Dues,10,,110", "8,Hall,Rent,-110,,0");
            String second = export("b", "7,Shop,Gift,40,,40");
            String third = export("c", "4,Hall,Rent,-5,,35", "3,Eva Lang,Son,30,,65");
            String savings = export("s", "10,Bank,Interest,3,,503", "7,Anna,Trip,70,,573", "6,Udo Kern,Camp,8,,581")
                    + " --bank-account savings --not-here ";
            String statement = "me$ statement --since " + day.minusDays(10) + " --file ~/club.journal --overwrite";
            String ben = transaction(club, first).substring(0, 12);
            club.play(String.join(
                    "\n", second, third, savings + "all", "exit: 1", savings + ben, "no err: edited", statement));

            for (String names : List.of("club s a b c", "club s c b a", "s club b a c")) {
                assertThat(balance(names, 0))
                        .contains("bank,65.00", "savings,581.00", "opening,-600.00", "income:other,-81.00");
            }
            for (String names : List.of(
                    "club a b c s",
                    "s a b c club",
                    "s a b c",
                    "club a b c",
                    "club s b c",
                    "club s a c",
                    "club s a b b c")) {
                assertThat(balance(names, 1)).contains("then the main account's", "without gap");
            }
            // No export of the main account covers the day of Kern's row.
            for (String late : List.of(third + " --assign Lang=Cleo", savings + ben + " --assign Kern=Cleo")) {
                club.play(late.replace(".journal", ".unused") + "\n" + statement);
                assertThat(balance("club s a b c", 1)).contains("again if a row was booked since");
                club.play(late);
                assertThat(balance("club s a b c", 0)).contains("bank,65.00", "opening,-600.00");
            }
            assertThat(hledger("balance")).contains("income:other,-43.00", "Cleo,-38.00");
            club.play(statement.replace(
                    day.minusDays(10).toString(), day.minusDays(4).toString()));
            assertThat(balance("club c", 0)).contains("bank,65.00");
            eachEditedJournalIsKept(club, third);
        }
    }

    private void eachEditedJournalIsKept(TestNetwork club, String line) throws IOException {
        Path journal = directory.resolve("c.journal");
        String written = Files.readString(journal);
        Files.writeString(journal, written.replace("expenses:other", "expenses:rent"));
        club.play(line + "\nerr: is kept as … c.journal.edited");
        Files.writeString(journal, written + "; audited");
        club.play(line + "\nerr: is kept as … c.journal.edited2");

        assertThat(journal).hasContent(written);
        assertThat(directory.resolve("c.journal.edited")).content().contains("expenses:rent");
        assertThat(directory.resolve("c.journal.edited2")).content().endsWith("; audited");
    }

    @Test
    @Tag("interop")
    void aClosingBalanceHasARowThatAnotherFormatDatesLater() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            String line = export("a", "0,Ben,Dues,10,,");
            String ben = transaction(club, line + " --assign 2=Anna");
            club.play("me$ treasury reverse ~/club/founder.wallet %s --wait available:1", ben);
            club.play(line + " --assign 2=Ben");

            club.play(export("a", "2,Ben,Fees,10,,-90") + " --same 2=" + ben.substring(0, 12));
            club.play(export("b", "1,Hall,Rent,-5,,-95"));
            club.play("me$ statement --since %s --file ~/club.journal", day.minusDays(2));
        }

        assertThat(balance("club a b", 0)).contains("assets:bank,-95.00", "opening,100.00");
    }

    /** Each row begins with its age in days. Returns the command that imports them, and writes their journal. */
    private String export(String name, String... rows) throws IOException {
        Files.writeString(
                directory.resolve(name + ".csv"),
                Stream.of(rows)
                        .map(row -> row.split(",", 2))
                        .map(row -> day.minusDays(Long.parseLong(row[0])) + "," + row[1])
                        .collect(Collectors.joining("\n", headings(rows), "")));
        return (IMPORT + " --journal ~/bank.journal --overwrite").replace("~/bank", "~/" + name);
    }

    private static String transaction(TestNetwork club, String line) throws IOException {
        return club.me()
                .run(line.substring("me$ ".length()) + " --json")
                .json()
                .at("/rows/0/transaction")
                .asText();
    }

    private String balance(String journals, int exitCode) throws Exception {
        Files.writeString(directory.resolve("all.journal"), journals.replaceAll("(\\w+) ?", "include $1.journal\n"));
        return hledger("balance", exitCode);
    }

    @Test
    @Tag("processes")
    void twoSignersReverseAReturnedDebit() throws IOException {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            bank("Cleo,Dues,9,,9", "Cleo,Returned debit,-9,,0");

            club.play("""
                    me$ treasury signers ~/club/founder.wallet Anna Ben --needed 2 --wait available:1
                    me$ import deposits ~/bank.csv ~/club/founder.wallet --yes
                    err: 2 of Anna, Ben … 24 words
                    exit: 4
                    me$ import deposits ~/bank.csv ~/anna.wallet --yes
                    err: 2 begun
                    me$ import deposits ~/bank.csv ~/ben.wallet --yes
                    err: 1 booked, 1 begun
                    me$ import deposits ~/bank.csv ~/anna.wallet --yes
                    err: 1 booked before, 1 reversed
                    """);

            Clubs.awaitBalance(club, "Cleo", "0.00 EUR");
            aDepositIsBookedBetweenTheVotesForAReturn(club);
            aDeclinedRowIsBegunAgain(club);
            bank("Anna,Rent,250,,");
            club.play("""
                    me$ import deposits ~/bank.csv ~/anna.wallet --ignore 2 --yes
                    me$ import deposits ~/bank.csv ~/ben.wallet --yes
                    out: it concerns no member
                    me$ import deposits ~/bank.csv ~/ben.wallet --new 2 --yes
                    me$ import deposits ~/bank.csv ~/anna.wallet --yes
                    err: 1 booked
                    """);
        }
    }

    private void aDepositIsBookedBetweenTheVotesForAReturn(TestNetwork club) throws IOException {
        Files.writeString(directory.resolve("old.csv"), WITHOUT_BALANCES + day.minusDays(30) + ",Cleo,Dues,4,,");
        Files.writeString(directory.resolve("new.csv"), WITHOUT_BALANCES + day + ",Cleo,Dues,4,,");
        Files.writeString(
                directory.resolve("bank.csv"), WITHOUT_BALANCES + day.plusDays(1) + ",Cleo,Returned debit,-4,,");

        club.play("""
                me$ import deposits ~/old.csv ~/anna.wallet --yes
                me$ import deposits ~/old.csv ~/ben.wallet --yes
                me$ import deposits ~/bank.csv ~/anna.wallet --yes
                me$ import deposits ~/new.csv ~/anna.wallet --yes
                me$ import deposits ~/new.csv ~/ben.wallet --yes
                me$ import deposits ~/bank.csv ~/ben.wallet --yes
                err: 1 reversed
                me$ import deposits ~/bank.csv ~/anna.wallet --yes
                out: it is the correction
                me$ request list Cleo
                no out: Bank return
                """);

        Clubs.awaitBalance(club, "Cleo", "4.00 EUR");
    }

    @Test
    @Tag("processes")
    void underVersion3TheMemberBooksAReturnAndARefund() throws IOException {
        try (TestNetwork club = Clubs.found(directory, "--rules 3")) {
            Clubs.admit(club);
            bank("Cleo,Dues,9,,9", "Cleo,Returned debit,-9,,0", "Ben,Dues,5,,5", "Ben,Rest,-2,,3");

            club.play("""
                    %1$s
                    out: cannot reverse … wallet send WALLET %2$s … wallet send WALLET %3$s
                    exit: 1
                    me$ wallet send ~/cleo.wallet %2$s --wait available:1
                    me$ wallet send ~/ben.wallet %3$s --wait available:1
                    %1$s --journal ~/bank.journal
                    out: it is the correction … it is the withdrawal
                    """.formatted(
                            IMPORT,
                            "--to treasury=9.00 --kind correction --reference 'Bank return of " + day + "'",
                            "--to treasury=2.00 --kind withdrawal --reference 'Bank transfer of " + day + "'"));

            assertThat(directory.resolve("bank.journal")).content().doesNotContain("Cleo", "Ben");
        }
    }

    private void keepBooks(TestNetwork club) throws IOException {
        Clubs.admit(club);
        String mistyped = club.me()
                .run("treasury deposit ~/club/founder.wallet --to Cleo=300 --wait available:1")
                .text();
        club.play("me$ treasury reverse ~/club/founder.wallet %s --amount 270 --wait available:1", mistyped);
        for (String row : List.of("Anna,Dues,20,AB1001,120", "Anna,Dues,20,AB1002,140")) {
            bank(row);
            club.play(IMPORT + " --json\nout: unexplained … of Cleo … --not-bank\nerr: not explained … 1 booked");
        }
        bank(
                "Anna,Dues,20,AB1001,120",
                "Anna,Dues,20,AB1002,140",
                "Ben,Dues,60,AB1003,200",
                "Ben,Returned debit,-63,AB1004,137",
                "Cleo,Dues,30,AB1005,167",
                "Hall | Gym,Rent,-40,AB1006,127",
                "Eva Gast,Gift,25,AB1007,152");
        club.play("""
                me$ wallet send ~/anna.wallet --to treasury=15 --kind dues
                me$ treasury expense ~/club/founder.wallet --to Cleo=2.50
                %1$s --currency CHF
                exit: 2
                %1$s --reconcile
                out: it waits … 270.00 EUR taken back), booked by hand? If so, add --same 6
                err: not explained: the deposit … not explained: the correction … nothing was booked … lines 4,5,6;
                exit: 1
                %1$s --same 6 --not-bank all
                out: does it return 60.00 EUR … 5=Ben
                err: 1 booked, 3 booked before … left out … line 5;
                exit: 1
                %1$s --assign 5=Ben
                err: 1 reversed
                %1$s --journal ~/bank.journal
                err: nothing was booked … ends at 152.00 EUR
                """.formatted(IMPORT));
    }

    private void aRowOfAClosedYearGoesToTheWrongMember(TestNetwork club) throws IOException {
        Files.writeString(
                directory.resolve("bank.csv"),
                "Date,Name,Amount,Irany\n2019-12-30,Family,7,be\n2019-12-30,Hall,1,ki\n");
        String line = IMPORT + " --incoming be --outgoing ki";
        CommandOutput first = club.me().run(line.substring("me$ ".length()) + " --assign 2=Anna --json");

        assertThat(first.err()).contains("a year is closed");
        club.play("""
                %1$s --assign 2=Ben
                out: Anna got it … treasury reverse WALLET %2$s
                exit: 1
                me$ treasury reverse ~/club/founder.wallet %2$s --wait available:1
                %1$s --assign 2=Ben
                err: 1 booked,
                %1$s --assign 2=Ben
                out: booked before … Ben
                me$ statement --since %3$s
                out: was closed: 1
                """.formatted(line, first.json().at("/rows/0/transaction").asText(), day));
        Clubs.awaitBalance(club, "Ben", "7.00 EUR");
    }

    private void aReceiptIsAddedAfterThePeriod(TestNetwork club, String fingerprint) throws IOException {
        bank("Ben,Camp,30,AB1008,182");
        club.play("""
                me$ treasury deposit ~/club/founder.wallet --to Anna=20
                err: an import has booked a transfer of 20.00 EUR … for Anna
                %1$s --assign 2=Anna --reconcile
                out: it waits
                exit: 1
                %1$s --not-here all --dry-run
                err: 1 new
                """.formatted(IMPORT));
        String deposit = club.me()
                .run(IMPORT.substring("me$ ".length()) + " --new 2 --json")
                .json()
                .at("/rows/0/transaction")
                .asText();

        club.play("""
                me$ file add ~/club/founder.wallet ~/bank.csv --name slip.csv --payment %3$s --wait final
                me$ statement --since %1$s --until %1$s --file ~/late.html --with-proof
                $ verify ~/late.html.proof ~/late.html --fingerprint %2$s
                """.formatted(day, fingerprint, deposit));

        assertThat(directory.resolve("late.html")).content().contains("slip.csv");
    }

    private void aDividedDebitIsReturnedAfterAHandover(TestNetwork club) throws IOException {
        String id = club.me()
                .run("treasury deposit ~/club/founder.wallet --to Ben=8 --to Cleo=60 --wait available:1")
                .text();
        String line = "import deposits ~/bank.csv ~/anna.wallet --yes";
        bank("Ben,Family,14,AB1009,", "Ben,Returned debit,-17,AB1010,");
        club.play("""
                me$ treasury reverse ~/club/founder.wallet %1$s Cleo --amount 54 --wait available:1
                %2$s --same 2 --not-bank all --skip 3
                me$ treasury signers ~/club/founder.wallet Anna --wait available:1
                """.formatted(id, IMPORT));
        List<String> remedies = Pattern.compile("kindling ([^;]+);")
                .matcher(club.me().run(line + " --new 3").out())
                .results()
                .map(found -> found.group(1) + " --wait available:1")
                .toList();
        assertThat(remedies).hasSize(2);
        club.play("""
                me$ %2$s
                me$ %1$s --same 3
                exit: 2
                me$ %3$s
                me$ %1$s --same 3 --journal ~/divided.journal
                err: no row of this file: the deposit … --not-here
                exit: 1
                me$ %1$s --journal ~/divided.journal --overwrite --not-here all
                me$ request list
                no out: bank import
                """.formatted(
                        line,
                        remedies.get(0).replace("WALLET", "~/anna.wallet"),
                        remedies.get(1).replace("WALLET", "~/cleo.wallet")));
        assertThat(directory.resolve("divided.journal")).content().contains("bank fees  3.00", "cash  -14.00");
    }

    @Test
    @Tag("processes")
    void signersWhoImportTwoFormatsAtOnceBookEachTransferOnce() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            club.play("me$ treasury signers ~/club/founder.wallet Anna Ben --needed 1 --wait available:1");
            bank("Cleo,Dues,1,,", "Cleo,Dues,2,,", "Cleo,Dues,4,,");
            Files.move(directory.resolve("bank.csv"), directory.resolve("other.csv"));
            bank("Cleo,Fee,4,,", "Cleo,Fee,2,,", "Cleo,Fee,1,,");

            CompletableFuture<CommandOutput> other = CompletableFuture.supplyAsync(
                    () -> club.me().run("import deposits ~/other.csv ~/anna.wallet --yes"));
            CommandOutput own = club.me().run("import deposits ~/bank.csv ~/ben.wallet --yes");

            // Each asks about the rows that the other has booked; both do if they took turns.
            assertThat(List.of(own.exitCode(), other.get().exitCode()))
                    .isSubsetOf(0, 1)
                    .contains(1);
            Clubs.awaitBalance(club, "Cleo", "7.00 EUR");
        }
    }

    @Test
    @Tag("interop")
    void mendedMistakesLeaveTheBanksBalance() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            bank("Ben,Trip,33,,");
            String first = booked(club, "");
            bank("Ben,Trip to the hills,33,,");
            String second = booked(club, " --new 2");
            club.play("""
                    %1$s
                    err: no row of this file: the deposit %2$.12s
                    exit: 1
                    %1$s --same 2=%2$.12s
                    out: Ben got it … treasury reverse WALLET %3$s
                    exit: 1
                    me$ treasury reverse ~/club/founder.wallet %3$s --wait available:1
                    %1$s --same 2=%2$.12s
                    me$ treasury reverse ~/club/founder.wallet %2$s --wait available:1
                    %1$s
                    out: money is missing … --ignore 2 … --new 2
                    exit: 1
                    %1$s --ignore 2
                    %1$s --new 2 --assign 2=Anna
                    err: 1 booked
                    """.formatted(IMPORT + " --journal ~/bank.journal --overwrite", first, second));
            aReturnIsTakenFromTheWrongMember(club);
            club.play("me$ statement --since %s --file ~/club.journal", day);
        }
        Files.writeString(directory.resolve("all.journal"), "include club.journal\ninclude bank.journal\n");

        assertThat(hledger("balance"))
                .contains("assets:bank,33.00 EUR", "members:Anna,-33.00 EUR")
                .doesNotContain("cash", "Ben", "Cleo");
    }

    private void aReturnIsTakenFromTheWrongMember(TestNetwork club) throws IOException {
        bank("Cleo,Trip,33,,", "Ben,Trip to the hills,33,,", "Cleo,Returned debit,-33,,");
        String deposit = booked(club, " --new 2,4 --assign 4=Anna");
        String line = IMPORT.substring("me$ ".length()) + " --assign 4=Cleo";
        String wrong = club.me().run(line).out().replaceAll("(?s).*--not-bank DEPOSIT,(\\w+).*", "$1");
        String back = club.me()
                .run("treasury deposit ~/club/founder.wallet --to Anna=33 --wait available:1")
                .text();
        club.play("me$ treasury reverse ~/club/founder.wallet %s --wait available:1", deposit);
        String right = club.me().run(line).err().replaceAll("(?s).*the correction (\\w+) of Cleo.*", "$1");
        club.play("me$ %s --same 4=%s --not-bank %.12s,%s --journal ~/bank.journal --overwrite"
                .formatted(line, right, back, wrong));
    }

    @Test
    void moneyThatMayCountTwiceOrForAnotherMemberIsNamed() throws IOException {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            bank("Eva Kern,Trip,45,,", "Shop,Gift,8,,");
            String imported = booked(club, " --assign Kern=Ben");
            club.play("""
                    %1$s --assign Kern=Anna
                    out: booked before … Ben got it … treasury reverse WALLET %2$s … 2=Anna … 2=Ben
                    %1$s --assign Kern=Anna --reconcile
                    out: unmatched … Ben got it
                    exit: 1
                    %1$s --assign Kern=Anna --reconcile --assign 2=Ben
                    me$ treasury reverse ~/club/founder.wallet %2$s --wait available:1
                    %1$s --assign Kern=Anna --reconcile --assign 2=Anna
                    err: 1 booked
                    """.formatted(IMPORT, imported));
            String byHand = club.me()
                    .run("treasury deposit ~/club/founder.wallet --to Anna=45 --wait available:1")
                    .text();

            club.play("""
                    %1$s
                    %1$s --reconcile
                    err: perhaps booked twice … transaction %2$s
                    exit: 1
                    %1$s --not-here %2$.12s
                    %1$s --journal ~/bank.journal
                    err: perhaps in income:other as well: the deposit %2$.12s … journals differ
                    exit: 1
                    me$ treasury reverse ~/club/founder.wallet %2$s Anna --wait available:1
                    %1$s --reconcile
                    %1$s --journal ~/bank.journal --overwrite --not-bank %2$.12s
                    """.formatted(IMPORT + " --assign Kern=Anna", byHand));
            Clubs.awaitBalance(club, "Anna", "45.00 EUR");
        }
    }

    @Test
    @Tag("interop")
    void aDebitThatWasBookedAsADepositIsPaidBack() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            Files.writeString(
                    directory.resolve("bank.csv"),
                    "Date,Name,Amount,Af Bij\n" + day + ",Anna,80,Af\n" + day + ",Ben,12,Bij");
            // Release 0.4 read the file in this way.
            String wrong = booked(club, " --column direction=none");
            String line = IMPORT + " --journal ~/bank.journal --overwrite";

            club.play("""
                    %1$s
                    out: release 0.4 has booked this row … wallet pay-back WALLET %2$s … --not-bank %2$.12s,ID
                    exit: 1
                    """.formatted(IMPORT, wrong));
            String back = club.me()
                    .run("wallet pay-back ~/anna.wallet " + wrong + " --wait final")
                    .text();
            club.play("""
                    %s --not-bank %.12s,%s
                    me$ statement --since %s --file ~/club.journal
                    """.formatted(line, wrong, back, day));
        }
        Files.writeString(directory.resolve("all.journal"), "include club.journal\ninclude bank.journal\n");

        assertThat(hledger("balance")).contains("assets:bank,-68.00 EUR").doesNotContain("cash", "Anna");
    }

    @Test
    void releasedMoneyThatWasBookedIsAskedAboutUntilItIsPaidBack() throws IOException {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            bank("Anna,Payment Release,48,,");
            String wrong = booked(club, " --assign 2=Anna");
            club.play("""
                    %1$s
                    %1$s --reconcile --assign 2=Anna
                    %1$s --reconcile
                    out: may be money that has come back … pay-back WALLET %2$s … --ignore 2
                    exit: 1
                    """.formatted(IMPORT, wrong));
            String back = club.me()
                    .run("wallet pay-back ~/anna.wallet " + wrong + " --wait final")
                    .text();

            club.play("%1$s --not-bank %2$s,%3$s --ignore 2\n%1$s --reconcile".formatted(IMPORT, wrong, back));

            Clubs.awaitBalance(club, "Anna", "0.00 EUR");
        }
    }

    @Test
    void aProvidersCreditOfAnUnknownKindWaitsAlsoIfItsPayerIsAssigned() throws IOException {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            Files.writeString(directory.resolve("bank.csv"), """
                    Date,Name,Type,Gross,Fee
                    %1$s,Anna,Fizetes,5,0
                    %1$s,Anna,Feloldas,48,0
                    %1$s,Eva,Feloldas,30,0
                    %1$s,Eva,Payment Release,20,0
                    %1$s,Hall,Fizetes,-3,0
                    %1$s,Eva,Payment,-9,0
                    %1$s,Eva,Payment,9,0
                    """.formatted(day));

            club.play("""
                    %1$s --assign Eva=Anna
                    out: --payment-kind Fizetes … --ignore 3 … --ignore 4 … has come back … may have come back
                    exit: 1
                    %1$s --assign Eva=Anna --payment-kind Fizetes --ignore 3,4,5,7,8
                    err: 1 booked
                    %1$s --reconcile
                    """.formatted(IMPORT));

            Clubs.awaitBalance(club, "Anna", "5.00 EUR");
        }
    }

    @Test
    void aLateFailureAPartialRefundAndForeignMoneyStayOpenUntilTheirRemedies() throws IOException {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            Path file = directory.resolve("bank.csv");
            String anna = "Date,Name,Type,Gross,Currency,Status\n" + day + ",Anna,Payment,5,EUR,";
            Files.writeString(file, anna + "Paid");
            String lost = booked(club, "");
            Files.writeString(file, anna + "Failed");
            club.play("%s\nout: an earlier import … pay-back WALLET %s\nexit: 1".formatted(IMPORT, lost));
            String back = club.me()
                    .run("wallet pay-back ~/anna.wallet " + lost + " --wait final")
                    .text();
            club.play("%s --not-bank %s,%s --journal ~/failed.journal".formatted(IMPORT, lost, back));
            assertThat(directory.resolve("failed.journal")).content().containsPattern("assets:bank +-5.00");

            Files.writeString(file, anna + "Failed\n" + day + ",Anna,Payment,5,EUR,Paid");
            club.play(IMPORT + " --reconcile\nout: money is missing\nexit: 1");
            Files.writeString(file, anna + "Failed\n" + day + ",Udo,Payment,9,EUR,Refunded");
            club.play(IMPORT + " --skip 3 --journal ~/part.journal\nerr: not understood: line 3\nexit: 1");

            Files.writeString(file, anna + """
                    Failed
                    %1$s,Ben,Payment,22,EUR,Paid
                    %1$s,Ben,Payment Refund,-10,EUR,Paid
                    %1$s,Ben,Payment,7,USD,Paid
                    """.formatted(day));
            club.play(
                    IMPORT
                            + " --reconcile\nout: Payment Refund: … --kind withdrawal … in USD … --skip 5\nerr: 1 booked\nexit: 1");
            String part = club.me()
                    .run("wallet send ~/ben.wallet --to ~/club/founder.wallet=10 --kind withdrawal --wait final")
                    .text();
            club.play(IMPORT + " --skip 5 --same 4=" + part);

            Clubs.awaitBalance(club, "Anna", "0.00 EUR");
            Clubs.awaitBalance(club, "Ben", "12.00 EUR");
        }
    }

    @Test
    void aPayoutThatCameBackCostsItsMemberNothingAlsoAfterALateWithdrawal() throws IOException {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            bank("Ben,Dues,60,,", "Ben,Payout,-45,,", "Ben,Vissza,45,,");
            club.play(IMPORT + " --ignore 4\nout: needs no booking if line 4");
            String taken = club.me()
                    .run("wallet send ~/ben.wallet --to treasury=45 --kind withdrawal --wait final")
                    .text();

            club.play("""
                    %1$s --same 3=%2$s
                    out: may give back line 3 … --new 4
                    exit: 1
                    %1$s --new 4 --assign 4=Ben
                    """.formatted(IMPORT, taken));
            Files.writeString(directory.resolve("bank.csv"), HEADINGS + day.minusDays(50) + ",Ben,Balls,-8,,52");
            club.play(IMPORT + " --reconcile\nerr: stored the notes\nno err: no effect");
            Files.writeString(directory.resolve("bank.csv"), HEADINGS + day.minusDays(40) + ",Ben,Vissza,8,,60");
            club.play("""
                    %1$s --reconcile
                    out: payment of %2$s may have come back … --ignore 2
                    exit: 1
                    %1$s --ignore 2
                    """.formatted(IMPORT, day.minusDays(50)));

            Clubs.awaitBalance(club, "Ben", "60.00 EUR");
        }
    }

    @Test
    void aRowWaitsForItsDayAnEqualOneForAnotherTextAndARefundForItsMember() throws IOException {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            bank("Ben,Club,10,,\n" + day.plusDays(40) + ",Anna,Dues,7,,");
            club.play("""
                    %1$s
                    out: unmatched … is in the future
                    err: 1 booked
                    no err: may count
                    exit: 1
                    %1$s --new 2 --skip 3
                    out: booked before … change its text
                    """.formatted(IMPORT));
            bank("Ben,Club savings,10,,");
            club.play(IMPORT + " --new 2");

            Clubs.awaitBalance(club, "Ben", "20.00 EUR");

            Files.writeString(
                    directory.resolve("bank.csv"),
                    "Date,Text,Amount,Fél\n%1$s,Cleo,6,Cleo\n%1$s,Vissza,-6,Cleo".formatted(day.minusDays(40)));
            club.play("""
                    %1$s --assign 2=Cleo --skip 1
                    out: does it return a deposit of Cleo? … 3=Cleo
                    exit: 1
                    %1$s --assign 2=Cleo --assign 3=Cleo --reconcile
                    err: 1 reversed
                    """.formatted(IMPORT));
        }
    }

    @Test
    void theJournalOfACardWaitsForItsSigns() throws IOException {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Files.writeString(
                    directory.resolve("bank.csv"), "Date,Text,Amount\n" + day + ",Kiosk,6\n" + day + ",Limit,900");

            club.play("""
                    %1$s --journal ~/card.journal
                    err: cannot take line 2 … --outgoing +
                    exit: 2
                    %1$s --journal ~/card.journal --outgoing + --skip 3
                    err: lacks the rows of --skip … changes by -6.00
                    """.formatted(IMPORT));
        }
        assertThat(directory.resolve("card.journal"))
                .content()
                .contains("expenses:other  6.00")
                .doesNotContain("Limit");
    }

    private static String booked(TestNetwork club, String options) throws IOException {
        return club.me()
                .run(IMPORT.substring("me$ ".length()) + options + " --json")
                .json()
                .at("/rows/0/transaction")
                .asText();
    }

    private void aDeclinedRowIsBegunAgain(TestNetwork club) throws IOException {
        Files.writeString(directory.resolve("bank.csv"), WITHOUT_BALANCES + day.minusDays(60) + ",Ben,Camp,90,,");
        String line = "import deposits ~/bank.csv --reconcile --yes";
        String request = club.me()
                .run(line + " ~/anna.wallet --json")
                .json()
                .at("/rows/0/note")
                .asText();
        club.play("""
                me$ request decline ~/ben.wallet %2$s --wait available:1
                me$ %1$s ~/anna.wallet
                out: declined … another --category
                exit: 1
                me$ %1$s ~/anna.wallet --category Camp
                me$ %1$s ~/ben.wallet --category Camp
                err: 1 booked
                """.formatted(line, request.replace("request ", "")));
    }

    private static String headings(String... rows) {
        return Stream.of(rows).allMatch(row -> row.endsWith(",")) ? WITHOUT_BALANCES : HEADINGS;
    }

    private void bank(String... rows) throws IOException {
        Files.writeString(
                directory.resolve("bank.csv"),
                Stream.of(rows).map(row -> day + "," + row).collect(Collectors.joining("\n", headings(rows), "")));
    }

    private String hledger(String report) throws Exception {
        return hledger(report, 0);
    }

    private String hledger(String report, int exitCode) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                        ("hledger -f all.journal " + report + " --strict -O csv").split(" ", -1))
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.environment().put("LC_ALL", "C.UTF-8");
        Process process = builder.start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(printed).isEqualTo(exitCode);
        return printed.replace("\"", "");
    }
}

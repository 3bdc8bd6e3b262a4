package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.Media;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.books.RequestAnswer;
import org.kindling.client.KindlingClient;
import org.kindling.client.light.VerifiedClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.proof.WalletLink;
import org.kindling.tracker.FreePort;

/** The tutorial docs/year.md. Anna, Ben and Clara have phones; the other members use the Java client. */
@Tag("ui")
@ExtendWith(Noon.class)
final class YearTutorialIT {
    private static final String MARKUP = "<script>alert(1)</script>";
    private static final List<String> NAMES = List.of(("Anna,Ben,Clara,Dora,Emil,Finn,Greta,Hugo,Ines,Jonas,Kira,Luis,"
                    + "Mara,Nils,Olga,Paul,Rosa,Sami,Tara,Udo,Vera,Wim,Xenia,Yusuf,Zoë,Ömer,Léa,Björn,=ABS(A1),"
                    + MARKUP)
            .split(","));

    @TempDir
    private Path directory;

    @AutoClose
    private final BrowserPage browser = new BrowserPage();

    private final Iterator<List<String>> commands = ManualStep.read("year.md").stream()
            .map(step -> Tutorial.words(step.command()))
            .iterator();
    private final LocalDate today = LocalDate.now(ZoneId.systemDefault());
    private final List<Kindling> running = new ArrayList<>();
    private final Map<String, String> links = new HashMap<>();
    private final Map<String, Wallet> wallets = new HashMap<>();
    private KindlingClient laptop;
    private Phone anna;
    private Phone ben;
    private Phone clara;

    YearTutorialIT() throws IOException {}

    @AfterEach
    void stop() {
        running.forEach(Kindling::close);
    }

    @Test
    void aClubOfThirtyKeepsItsBooksFromTheListOfMembersToTheAudit() throws Exception {
        thirtyMembersJoin();
        theyDeposit();
        threeAreLateWithTheirDues();
        aDinnerIsSplit();
        aMistakeIsPaidBack();
        aMemberLeavesInDebt();
        theTreasuryIsHandedOver();
        theAuditorChecksTheStatement();

        assertThat(commands.hasNext()).isFalse();
        assertThat(browser.complaints()).isEmpty();
    }

    private void thirtyMembersJoin() throws Exception {
        List<String> init = new ArrayList<>(commands.next());
        init.set(init.indexOf("0.0.0.0:8080"), "127.0.0.1:" + FreePort.take());
        running.add(start(init, "--listen", "127.0.0.1:0", "--json"));
        running.get(0).ready();
        try (Stream<Path> found = Files.find(directory, 3, (file, attributes) -> file.endsWith("api.url"))) {
            laptop = KindlingClient.connect(found.findFirst().orElseThrow().getParent());
        }
        Files.writeString(directory.resolve("members.csv"), "Name\n" + String.join("\n", NAMES));

        for (JsonNode row : run(commands.next(), "--yes", "--json").json().path("rows")) {
            links.put(row.path("name").asText(), row.path("link").asText());
        }

        assertThat(links).containsOnlyKeys(NAMES).hasSize(30);
        List<Hash> joins = new ArrayList<>();
        for (String name : NAMES.subList(3, NAMES.size())) {
            wallets.put(name, Wallet.generate());
            joins.add(VerifiedClient.connect(WalletLink.parse(links.get(name)), wallets.get(name))
                    .join());
        }
        for (Hash join : joins) {
            laptop.awaitFinal(join);
        }
        anna = new Phone(browser.phone(ColorScheme.LIGHT)).join(links.get("Anna"));
        ben = new Phone(browser.phone(ColorScheme.LIGHT)).join(links.get("Ben"));
        clara = new Phone(browser.phone(ColorScheme.LIGHT)).join(links.get("Clara"));
    }

    private void theyDeposit() throws Exception {
        Files.writeString(
                directory.resolve("bank.csv"),
                NAMES.stream()
                        .filter(name -> !List.of("Anna", "Dora", "Emil").contains(name))
                        .map(name -> "%s;%s;%s\n".formatted(today, name, name.equals("Finn") ? "10,00" : "100,00"))
                        .collect(Collectors.joining("", "Date;Payer;Amount\n", "")));
        run(commands.next(), "--yes", "--wait", "final");
        run(commands.next(), "--wait", "final");
        clara.page.reload();
        clara.seesTotal("2,610.00 EUR");

        clara.book("Deposit", "Anna", "100", "Cash");
        clara.tap("Treasury", "Credit limit");
        clara.field("Credit limit").fill("20");
        clara.tap("Save");

        anna.hasBalance("100.00 EUR");
        clara.isFinal("Credit limit");
        clara.seesTotal("2,710.00 EUR");
        clara.hasBalance("100.00 EUR");
    }

    private void threeAreLateWithTheirDues() throws Exception {
        clara.tap("Treasury");
        clara.sees("Settings");
        clara.inspect("year-treasury");
        clara.tap("Dues", "Set up dues");
        clara.field("Amount").fill("5");
        clara.field("First payment").fill(today.minusDays(2).minusMonths(11).toString());
        clara.field("No payment after").fill(today.toString());
        clara.field("Category").fill("Membership");
        clara.inspect("year-new-dues");
        clara.tap("Review", "Send the request");

        for (Phone member : List.of(anna, ben, clara)) {
            member.openWaiting("Dues");
            member.sees("60.00 EUR are due at once");
        }
        anna.inspect("year-agree");
        List.of(anna, ben, clara).forEach(member -> member.tap("Agree"));
        for (RequestAnswer dues : requests()) {
            for (Map.Entry<String, Wallet> member : wallets.entrySet()) {
                if (!member.getKey().equals("Emil") && dues.payer().equals(laptop.address(member.getValue()))) {
                    laptop.send(member.getValue(), new Payload.Answer(dues.terms(), Payload.Answer.Action.ACCEPT));
                }
            }
        }

        clara.seesTotal("1,040.00 EUR");
        clara.tap("Treasury", "Dues");
        clara.sees("Not agreed or not paid: 3 of 30");
        assertThat(clara.text()).contains("130.00 EUR");
        assertThat(clara.line("Emil").innerText()).contains("Not agreed yet · 60.00 EUR due");
        assertThat(clara.line("Dora").innerText()).contains("40.00 EUR due");
        clara.inspect("year-dues");
        clara.open("Finn");
        clara.tap("Share a reminder");
        clara.sees("Hello Finn, 30.00 EUR are still open");
        clara.inspect("year-reminder");
        clara.page.reload();
    }

    private void aDinnerIsSplit() throws IOException {
        anna.hasBalance("40.00 EUR");
        anna.tap("More", "Requests and bills", "Split a bill");
        anna.field("Whole bill").fill("100");
        anna.field("Reference").fill("Dinner");
        anna.tick("Ben", "Clara");
        anna.tap("Review");
        anna.sees("Your own share");
        assertThat(anna.text()).contains("33.33 EUR from\nBen, Clara", "Your own share\n33.34 EUR");
        anna.inspect("year-split");
        anna.tap("Send the request");

        clara.shows(clara.waiting("Dinner"));
        clara.inspect("year-home");
        for (Phone guest : List.of(ben, clara)) {
            guest.openWaiting("Dinner");
            guest.tap("Pay 33.33 EUR");
        }

        anna.hasBalance("106.66 EUR");
        clara.hasBalance("6.67 EUR");
        anna.tap("More", "Requests and bills");
        anna.shows(anna.line("Ben").getByText("Paid"));
        anna.inspect("year-requests");
        anna.page.reload();
    }

    private void aMistakeIsPaidBack() throws IOException {
        clara.book("Expense", "Anna", "37.50", "Chess clocks");
        anna.open("Chess clocks");
        anna.tap("Pay back", "Pay back");
        anna.isFinal("Correction · Chess clocks");
        clara.book("Expense", "Ben", "37.50", "Chess clocks");

        anna.hasBalance("106.66 EUR");
        anna.inspect("year-history");
        anna.open("Expense · Chess clocks");
        anna.sees("You have paid this back");
        ben.hasBalance("44.17 EUR");
    }

    private void aMemberLeavesInDebt() throws IOException {
        clara.tap("Treasury", "Members");
        clara.shows(clara.line("Dora").getByText("−20.00 EUR"));
        assertThat(clara.text()).contains(MARKUP, "=ABS(A1)");
        clara.photograph("year-members");
        clara.open("Dora");
        clara.tap("Remove");
        clara.tick("Write off the 20.00 EUR");
        assertThat(clara.text()).contains("They owe the club\n20.00 EUR", "40.00 EUR");
        clara.inspect("year-removal");
        clara.tap("Remove");

        clara.isFinal("Removed Dora");
        clara.seesTotal("1,097.50 EUR");
    }

    private void theTreasuryIsHandedOver() throws IOException {
        clara.tap("Treasury", "Hand over the treasury");
        clara.choose("Next treasurer", "Ben");
        clara.tap("Review");
        clara.sees("no longer signs");
        clara.inspect("year-handover");
        clara.tap("Hand over the treasury");
        clara.sees("Ben now signs for the treasury");
        clara.tap("Stop being an administrator", "Approve");

        clara.isFinal("Made Clara member");
        clara.page.waitForCondition(() -> !clara.button("Treasury").isVisible());
        clara.hasBalance("6.67 EUR");
        ben.page.reload();
        ben.hasBalance("44.17 EUR");
        ben.tap("Treasury");
        ben.shows(ben.button("Deposit"));
    }

    private void theAuditorChecksTheStatement() throws Exception {
        ben.tap("The club’s statement");
        ben.sees("Bookings:");
        assertThat(ben.text()).contains("1,097.50 EUR", "Dues · Membership", "Write-off");
        ben.inspect("year-statement");
        Path csv = directory.resolve("club.csv");
        ben.page.waitForDownload(() -> ben.tap("CSV")).saveAs(csv);
        ben.page.waitForDownload(() -> ben.tap("Proof for the auditor")).saveAs(directory.resolve("club.proof"));
        assertThat(ben.page.waitForDownload(() -> ben.tap("Journal")).path())
                .content(StandardCharsets.UTF_8)
                .contains("Chess clocks");
        ben.tap("Print");
        ben.page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
        assertThat(ben.text()).contains(MARKUP, "=ABS(A1)");
        ben.photograph("year-print");
        running.get(0).interrupt();
        List<String> verify = new ArrayList<>(commands.next());
        verify.set(
                verify.indexOf("FINGERPRINT"),
                WalletLink.parse(links.get("Ben")).fingerprint().hex());

        run(verify);

        Files.writeString(
                csv,
                Files.readString(csv, StandardCharsets.UTF_16LE).replaceFirst(".*Chess clocks.*\\R", ""),
                StandardCharsets.UTF_16LE);
        assertThat(start(verify).end().exitCode()).as("without one row").isNotZero();
    }

    private List<RequestAnswer> requests() throws IOException {
        return laptop.books().requests(Optional.empty(), /* isOnlyAlive= */ false);
    }

    private Kindling start(List<String> command, String... more) throws IOException {
        List<String> words = new ArrayList<>(command);
        words.addAll(List.of(more));
        return InJvm.start(directory, words.toArray(String[]::new));
    }

    private Kindling.Said run(List<String> command, String... more) throws Exception {
        Kindling.Said said = start(command, more).end();
        assertThat(said.exitCode())
                .as(said.line() + ": " + said.out() + said.err())
                .isZero();
        ManualStep.find("year.md", String.join(" ", command.subList(0, 2))).assertPrinted(said.out() + said.err());
        return said;
    }
}

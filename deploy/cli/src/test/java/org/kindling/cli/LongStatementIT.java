package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.StatementAnswer;
import org.kindling.api.books.StatementQuery;
import org.kindling.api.wallet.WalletsAnswer;
import org.kindling.bench.ledger.ClubChain;
import org.kindling.cli.wallet.file.RecoveryWords;
import org.kindling.client.Books;
import org.kindling.client.PeerClient;
import org.kindling.client.wallet.WalletFile;
import org.kindling.localnet.spec.NetworkDirectory;
import org.kindling.protocol.crypto.KeyPair;

/** A statement with more rows than the wallet shows at once. */
@Tag("ui")
final class LongStatementIT {
    private static final int PAGE_ROWS = 1_000;

    /** They take nine days, so one year has more than a page of them. */
    private static final ClubChain.Size SIZE = new ClubChain.Size(2_500);

    @TempDir
    private Path directory;

    @AutoClose
    private final BrowserPage browser = new BrowserPage();

    @Test
    void theTreasurerGetsEachRowOnceAndInOrder() throws Exception {
        RecoveryWords words = RecoveryWords.random(new SecureRandom());
        ClubChain chain =
                new ClubChain(SIZE, words.key(), KeyPair.generate(new SecureRandom()), System.currentTimeMillis());
        chain.writeTo(directory.resolve("peer"), progress -> {});
        NetworkDirectory.writeSpecIfAbsent(directory, chain.spec());
        WalletFile.create(directory.resolve("validator.wallet"), ClubChain.VALIDATOR);
        String line = "peer --data peer --network . --validator validator.wallet --listen 127.0.0.1:0"
                + " --public-listen 127.0.0.1:0 --no-map-port --no-punch --json";
        try (Kindling peer = InJvm.start(directory, line.split(" "))) {
            peer.ready();
            PeerClient api = PeerClient.of(directory.resolve("peer"));
            ZoneId zone = ZoneId.systemDefault();
            LocalDate today = LocalDate.now(zone);
            long days = Duration.ofMillis(SIZE.ageMillis()).toDays();
            int year = today.minusDays(days / 2 + 1).getYear();
            List<StatementAnswer.Row> rows = Books.statement(api, StatementQuery.year(year, zone))
                    .value()
                    .rows();
            Optional<String> url = api.call(PeerRoutes.WALLETS.at()).listener().flatMap(WalletsAnswer.Listener::url);
            Phone treasurer = new Phone(browser.phone(ColorScheme.LIGHT));
            treasurer.page.navigate(url.orElseThrow());
            treasurer.restore(words.text()).tap("Treasury", "The club’s statement");
            treasurer.shows(treasurer.page.locator("select, table").first());
            if (treasurer.page.locator("select").count() > 0) {
                treasurer.choose("Year", String.valueOf(year));
                treasurer.tap("Open");
            }
            Locator bookings = treasurer.page.locator("details").first();
            bookings.locator("summary").tap();
            Locator shown = bookings.locator("tbody tr");

            assertThat(shown.count()).isEqualTo(PAGE_ROWS).isLessThan(rows.size());
            for (int count = PAGE_ROWS; count < rows.size(); count += PAGE_ROWS) {
                treasurer.tap("More");
                treasurer.shows(shown.nth(count));
            }

            assertThat(shown.locator(".quiet").allTextContents())
                    .zipSatisfy(
                            rows,
                            (text, row) ->
                                    assertThat(text).endsWith(row.reference().orElseThrow()));
            assertThat(bookings.locator("> button").isVisible()).isFalse();
            assertThat(browser.complaints()).isEmpty();
        }
    }
}

package org.kindling.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.WaitForSelectorState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Members attach receipts and share documents on phones. The page has plain HTTP, and so no WebCrypto. */
@Tag("ui")
@ExtendWith(Noon.class)
final class WalletFilesIT {
    private static final Locator.WaitForOptions GONE =
            new Locator.WaitForOptions().setState(WaitForSelectorState.DETACHED);
    private static final Pattern CONTENT = Pattern.compile("/v1/files/\\w+/content");
    private static final String PLACE = "47.37N 8.54E";
    private static final int CHUNK_BYTES = 512 * 1024;

    private static final String NOTE_BLOB_TYPES = """
            const create = URL.createObjectURL;
            globalThis.blobTypes = [];
            URL.createObjectURL = blob => blobTypes.push(blob.type) && create(blob);
            """;

    private static final String DRAW_RECEIPT = """
            () => {
              const canvas = Object.assign(document.createElement('canvas'), {width: 3000, height: 2000});
              const pen = canvas.getContext('2d');
              Object.assign(pen, {fillStyle: '#f4efe2', font: '220px monospace'}).fillRect(0, 0, 3000, 2000);
              pen.fillStyle = '#333';
              ['CHESS SHOP', '', '2 boards     9.00', '1 clock      3.50', 'TOTAL       12.50']
                .forEach((line, i) => pen.fillText(line, 350, 450 + 300 * i));
              return canvas.toDataURL('image/jpeg', 1).split(',')[1];
            }
            """;

    private static final String COUNT_KEPT_CONTENTS = """
            () => new Promise(resolve => {
              indexedDB.open('kindling-wallet-contents').onsuccess = ({target: {result: database}}) => {
                const count = database.transaction('contents').objectStore('contents').count();
                count.onsuccess = () => resolve(count.result);
                database.close();
              };
            })
            """;

    /** A program with the key of this wallet. */
    private static final String USE_PACKAGE = """
            async othersFile => {
              const {Client, Key, files} = await import('/kindling/index.js');
              const storage = await import('/wallet/storage.js');
              const stored = storage.read(storage.networks()[0]);
              const client = new Client(stored.client, {key: Key.of(stored.seed)});
              const file = await files.add(client, new Blob(['1. e4']), {name: 'games/first.pgn', copies: 1});
              const empty = await files.add(client, new Blob([]), {name: 'empty'});
              return [
                typeof crypto.subtle,
                `${file.copies} copies`,
                new TextDecoder().decode(await files.get(client, file.id)),
                `${(await files.get(client, empty.id)).length} bytes`,
                (await files.remove(client, [file.id]))[0].state,
                (await files.restore(client, [file.id]))[0].state,
                await files.get(client, othersFile).then(() => 'read', error => error.code)
              ];
            }
            """;

    @TempDir
    private Path directory;

    @AutoClose
    private final BrowserPage browser = new BrowserPage();

    @AutoClose
    private TestNetwork club;

    private Phone anna;
    private Phone ben;
    private Phone clara;
    private byte[] photo;

    @Test
    void membersShareReceiptsAndDocuments() throws Exception {
        club = Networks.forWallets(directory, "club.test");
        anna = member("Anna", "member", ColorScheme.LIGHT);
        String lastWord = anna.words().replaceAll(".* ", "");
        ben = member("Ben", "member", ColorScheme.DARK);
        clara = member("Clara", "admin", ColorScheme.LIGHT);
        Treasurer.pay(club, "Anna=50", "Deposit");
        anna.hasBalance("50.00 EUR");
        clara.tap("Treasury", "Private debts", "Turn on");
        clara.isFinal("Private debts: On");

        aPhotoWaitsOfflineWithItsPayment();
        thePayeeSeesOnlyTheTruePhoto();
        aRequestKeepsItsBillUpToTheStatement();
        pagesAreSavedAndNeverOpened();
        twoTabsFinishTheUploadOfAClosedOne();
        ownersAndAdministratorsRemove();
        aProgramUsesFilesButNoReceiptOfOthers();
        aCancelledPaymentLeavesItsFileToBeSaved(lastWord);
        whatCannotBeStoredIsExplained();

        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void inACommunityAMemberSignsInForFilesAndLearnsThatItsPeerStoresNone() throws Exception {
        club = TestNetwork.found(directory, "club", "--profile community --slot 500ms");
        club.me().servingWalletsAt("club.test").start(club.asFounder() + " --file-quota 0");
        anna = new Phone(browser.phone(ColorScheme.LIGHT))
                .join(club.me().admin("invite create --phone --name Anna").text());
        documents(anna);
        anna.sees("Nothing yet");
        for (byte[] secret : List.of(
                club.me().admin("invite create --phone").text().getBytes(UTF_8),
                Files.readAllBytes(directory.resolve("club/network.spec")),
                Files.readAllBytes(directory.resolve("club/founders.capsule")))) {
            choose(anna, "Add a document", "notes.txt", secret);
            anna.sees("another secret. It is not sent");
            // Quick reloads would use up the requests of this address, which a restart renews.
            club.me().stop();
            club.me().start(club.asFounder() + " --file-quota 0");
            documents(anna);
        }
        choose(anna, "Add a document", "minutes.pdf", new byte[9]);
        anna.sees("stores no files");

        club.me().stop();
        club.me().start(club.asFounder() + " --file-quota 1GiB");
        add(anna, "minutes.pdf", new byte[9]);

        anna.sees("Only one copy is checked");
    }

    private void aPhotoWaitsOfflineWithItsPayment() throws IOException {
        byte[] pixels = Base64.getDecoder().decode((String) anna.page.evaluate(DRAW_RECEIPT));
        byte[] taken = new byte[pixels.length + 300_000];
        System.arraycopy(pixels, 0, taken, 0, pixels.length);
        System.arraycopy(PLACE.getBytes(UTF_8), 0, taken, pixels.length, PLACE.length());
        anna.tap("Pay", "Ben");
        anna.page.context().setOffline(true);
        anna.field("Amount").fill("12.50");
        anna.field("Reference").fill("Boards");
        choose(anna, "Photo or PDF", "boards.jpeg", taken);
        anna.sees("without the place");
        anna.inspect("files-pay");
        anna.tap("Review");
        anna.sees("boards.jpg (");
        anna.tap("Pay 12.50 EUR");
        anna.sees("Is attached once");
        anna.inspect("files-offline");

        anna.page.context().setOffline(false);
        anna.shows(anna.line("To Ben").getByText("boards.jpg, added by Anna"));
        anna.page.locator(".uploads li").waitFor(GONE);

        anna.hasBalance("37.50 EUR");
        anna.inspect("files-history");
    }

    private void thePayeeSeesOnlyTheTruePhoto() throws IOException {
        int size = listed("boards.jpg").path("size").asInt();
        List<String> asked = new ArrayList<>();
        ben.page.route(CONTENT, route -> {
            asked.add(route.request().url());
            if (asked.size() <= 3) {
                answer(route, 200, new byte[size]);
            } else {
                route.resume();
            }
        });
        ben.page.reload();
        ben.tap("boards.jpg, added by Anna");
        ben.sees("is not the file that was added");
        assertThat(ben.page.locator("img").count()).isZero();

        photo = saved(ben, "boards.jpg");

        assertThat(asked).as("both peers lie, and then only the first").hasSize(4);
        assertThat(photo).hasSize(size);
        assertThat(new String(photo, UTF_8)).doesNotContain(PLACE);
        assertThat(ben.page.locator("img").evaluate("image => image.naturalWidth"))
                .isEqualTo(2000);
        ben.sees("has checked 2 copies");
        assertThat(ben.text()).contains("✓ Verified").doesNotContain("Remove", "Erase");
        ben.inspect("files-photo");
        ben.page.unroute(CONTENT);
    }

    private void aRequestKeepsItsBillUpToTheStatement() throws IOException {
        ben.page.reload();
        ben.tap("More", "Requests and bills", "Ask for money");
        ben.field("Amount").fill("4");
        ben.field("Reference").fill("Pizza");
        ben.tick("Anna", "Clara");
        choose(ben, "Photo or PDF", "pizza.pdf", "%PDF-1.4 pizza".getBytes(UTF_8));
        ben.tap("Review", "Send the request");
        ben.shows(ben.line("asked Anna").getByText("pizza.pdf, added by Ben"));
        ben.page.locator(".uploads li").waitFor(GONE);
        anna.page.reload();
        anna.shows(anna.waiting("pizza.pdf, added by Ben"));
        anna.open("Pizza");
        anna.shows(anna.line("pizza.pdf"));
        anna.inspect("files-request");
        anna.tap("Pay 4.00 EUR");
        anna.isFinal("−4.00 EUR");

        anna.open("Boards");
        choose(anna, "Attach a photo", "<b>warranty.pdf", "%PDF-1.4 warranty".getBytes(UTF_8));
        anna.tap("Attach");
        anna.shows(anna.line("<b>warranty.pdf").getByText("Anna ·"));
        anna.inspect("files-payment");
        anna.page.reload();
        anna.tap("More", "Statement");

        anna.sees("Bookings: 3");
        assertThat(anna.text())
                .contains("boards.jpg, added by Anna", "<b>warranty.pdf, added by Anna", "pizza.pdf, added by Ben");
        anna.inspect("files-statement");
    }

    private void pagesAreSavedAndNeverOpened() throws IOException {
        String script = "<script>localStorage.setItem('stolen', 1)</script>";
        byte[] html = ("<!doctype html>" + script).getBytes(UTF_8);
        byte[] svg =
                ("<svg xmlns='http://www.w3.org/2000/svg' width='9' height='9'>" + script + "</svg>").getBytes(UTF_8);
        Map<String, byte[]> pages = Map.of("rules.html", html, "logo.svg", svg, "logo.png", svg);
        documents(ben);
        pages.forEach((name, bytes) -> add(ben, name, bytes));
        documents(anna);

        for (Map.Entry<String, byte[]> page : pages.entrySet()) {
            anna.open(page.getKey());
            assertThat(saved(anna, page.getKey())).isEqualTo(page.getValue());
            assertThat(anna.page.locator("img, iframe, object, embed").count()).isZero();
            anna.tap("Back");
        }

        assertThat(anna.page.evaluate("[...new Set(blobTypes)]")).isEqualTo(List.of("application/octet-stream"));
        assertThat(anna.page.evaluate("localStorage.getItem('stolen')")).isNull();
        assertThat(anna.page.context().pages()).hasSize(1);
        assertThat(anna.text()).doesNotContain("boards.jpg");
    }

    private void twoTabsFinishTheUploadOfAClosedOne() throws IOException {
        byte[] minutes = new byte[4 * CHUNK_BYTES];
        new Random(1).nextBytes(minutes);
        BrowserContext phone = anna.page.context();
        String address = anna.page.url();
        List<Route> held = new ArrayList<>();
        anna.page.route(Pattern.compile("offset=" + 2 * CHUNK_BYTES), held::add);
        choose(anna, "Add a document", "minutes.pdf", minutes);
        anna.tap("Add");
        anna.sees("Sending: 50 %");
        anna.inspect("files-upload");
        anna.page.waitForCondition(() -> !held.isEmpty());
        String sent = held.get(0).request().url().replace("=" + 2 * CHUNK_BYTES, "=" + CHUNK_BYTES);
        anna.page.close();
        List<String> repeated = new ArrayList<>();
        phone.onRequest(request -> {
            if (request.url().equals(sent) || request.url().endsWith("/v1/txs/next")) {
                repeated.add(request.url());
            }
        });

        List<Page> tabs = List.of(phone.newPage(), phone.newPage());
        tabs.forEach(tab -> tab.navigate(address));
        anna = new Phone(tabs.get(1));
        anna.isFinal("minutes.pdf");
        anna.page.locator(".uploads li").waitFor(GONE);
        anna.page.waitForCondition(() -> anna.page.evaluate(COUNT_KEPT_CONTENTS).equals(0));

        assertThat(repeated).isEmpty();
        documents(ben);
        ben.open("minutes.pdf");
        assertThat(saved(ben, "minutes.pdf")).isEqualTo(minutes);
        tabs.get(0).close();
    }

    private void ownersAndAdministratorsRemove() throws IOException {
        documents(anna);
        anna.open("minutes.pdf");
        anna.tap("Remove");
        anna.sees("restored for 30 days");
        anna.tap("Remove");
        anna.isFinal("Removed a file");
        anna.tap("More", "Documents");
        anna.page.getByText("Removed files").tap();
        anna.inspect("files-documents");
        anna.open("minutes.pdf");
        anna.tap("Restore");
        anna.isFinal("Restored a file");

        documents(clara);
        clara.open("rules.html");
        clara.tap("Remove", "Remove");
        clara.isFinal("Removed a file");
        clara.tap("More", "Documents");
        clara.open("logo.svg");
        clara.tap("Erase at once");
        clara.sees("erased too: logo.png, added by Ben");
        clara.inspect("files-erase");
        clara.tap("Erase at once");
        clara.isFinal("Chose to erase");

        documents(ben);
        ben.page.getByText("Removed files").tap();
        ben.line("logo.").first().waitFor(GONE);
        ben.shows(ben.line("minutes.pdf"));
        ben.open("rules.html");
        ben.sees("only one of them can restore it");
        assertThat(ben.button("Restore").count()).isZero();
    }

    private void aProgramUsesFilesButNoReceiptOfOthers() throws IOException {
        Phone dora = member("Dora", "member", ColorScheme.LIGHT);

        Object results =
                dora.page.evaluate(USE_PACKAGE, listed("boards.jpg").path("id").asText());

        assertThat(results)
                .isEqualTo(List.of("undefined", "2 copies", "1. e4", "0 bytes", "removed", "present", "unknown-file"));
    }

    private void aCancelledPaymentLeavesItsFileToBeSaved(String lastWord) throws IOException {
        anna.tap("Pay", "Ben");
        anna.page.context().setOffline(true);
        anna.field("Amount").fill("2");
        choose(anna, "Photo or PDF", "mistake.jpg", photo);
        anna.tap("Review", "Pay 2.00 EUR");
        anna.button("Cancel").press("Enter");

        anna.sees("The file was not sent");
        anna.inspect("files-not-sent");
        assertThat(saved(anna, "mistake.jpg")).isEqualTo(photo);
        anna.tap("More", "Remove from this device");
        anna.field("The last word on your paper").fill(lastWord);
        anna.tap("Remove");
        anna.shows(anna.page.locator("form").getByText("Only this device has the file"));
        anna.inspect("files-before-removal");
        anna.tap("Back", "Move this wallet");
        assertThat(saved(anna, "mistake.jpg")).isEqualTo(photo);
        anna.button("Cancel").press("Enter");
        anna.page.waitForCondition(() -> anna.page.evaluate(COUNT_KEPT_CONTENTS).equals(0));
        anna.tap("Back", "Back");
        anna.page.context().setOffline(false);
    }

    private void whatCannotBeStoredIsExplained() throws IOException {
        Path film = Files.write(directory.resolve("film.mp4"), new byte[26_000_000]);
        documents(anna);
        anna.field("Add a document").setInputFiles(film);
        anna.sees("This file has 26 MB, and a wallet handles up to 25 MB");

        anna.page.route(
                "**/v1/file-space?*",
                route -> answer(route, 200, "{\"refusal\":{\"reason\":\"not-storing\"}}".getBytes(UTF_8)));
        choose(anna, "Add a document", "late.jpg", photo);
        anna.sees("stores no files");

        anna.page.route(
                Pattern.compile("/v1/file"),
                route -> answer(route, 404, "{\"reason\":\"unknown-path\"}".getBytes(UTF_8)));
        documents(anna);
        anna.sees("does not know files yet");
        anna.page.reload();
        anna.preparePayment("Ben", "1", "At an older peer");
        anna.tap("Pay 1.00 EUR");
        anna.isFinal("At an older peer");
    }

    private Phone member(String name, String role, ColorScheme scheme) {
        Page page = browser.phone(scheme);
        page.context().addInitScript(NOTE_BLOB_TYPES);
        return new Phone(page).join(Treasurer.invitation(club, name, role));
    }

    private JsonNode listed(String name) throws IOException {
        for (JsonNode file : club.me().read("/v1/files").path("files")) {
            if (file.path("name").asText().equals(name)) {
                return file;
            }
        }
        throw new AssertionError("the peer does not list " + name);
    }

    private static void documents(Phone phone) {
        phone.page.reload();
        phone.tap("More", "Documents");
    }

    private static void choose(Phone phone, String label, String name, byte[] bytes) {
        phone.field(label).setInputFiles(new FilePayload(name, "image/png", bytes));
    }

    private static void add(Phone phone, String name, byte[] bytes) {
        choose(phone, "Add a document", name, bytes);
        phone.tap("Add");
        phone.shows(phone.line(name).getByText("›"));
    }

    private static byte[] saved(Phone phone, String name) throws IOException {
        Download download = phone.page.waitForDownload(() -> phone.tap("Save"));
        assertThat(download.suggestedFilename()).isEqualTo(name);
        return Files.readAllBytes(download.path());
    }

    private static void answer(Route route, int status, byte[] body) {
        route.fulfill(new Route.FulfillOptions()
                .setStatus(status)
                .setHeaders(Map.of("Access-Control-Allow-Origin", "*"))
                .setBodyBytes(body));
    }
}

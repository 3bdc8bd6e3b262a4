package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.client.KindlingClient;
import org.kindling.client.file.FileQuery;
import org.kindling.client.file.LocalFile;
import org.kindling.client.file.SharedFiles;
import org.kindling.client.light.VerifiedClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.proof.WalletLink;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/** Uploads through nginx with its defaults, in front of both listeners. */
final class ProxiedFilesIT {
    /** The most that the wallet takes. */
    private static final int BYTES = 25_000_000;

    @TempDir
    private Path directory;

    @AutoClose
    private TestNetwork club;

    @AutoClose
    private Nginx front;

    private TestPeer me;

    @BeforeEach
    void start() throws Exception {
        int port = FreePort.take();
        front = new Nginx(directory, "http://127.0.0.1:" + port);
        club = TestNetwork.found(directory, "club", "--profile private --slot 500ms --unit EUR --decimals 2");
        me = club.me().start(club.asFounder() + " --public-listen 127.0.0.1:" + port + " --public-url " + front.url());
        me.awaitNewFinalBlock();
    }

    @Test
    @Tag("interop")
    void theCommandsAndTheJavaClientUpload() throws Exception {
        Path typed = file("typed", 40_000_000); // so large that the client tries parts which nginx refuses
        Path proven = file("proven", BYTES);
        try (Nginx api = new Nginx(directory, apiUrl())) {
            add(api, typed).ok();
        }
        VerifiedClient client = VerifiedClient.connect(
                WalletLink.parse(me.run("wallet link").text()), Wallet.open(Path.of(club.founder())));
        client.files().add(client.fileSigner(), LocalFile.all(proven));

        client.files()
                .get(client.files().list(FileQuery.PRESENT), directory.resolve("back"), SharedFiles.Existing.KEEP);

        assertThat(Files.mismatch(directory.resolve("back/typed"), typed)).isNegative();
        assertThat(Files.mismatch(directory.resolve("back/proven"), proven)).isNegative();
    }

    /** A named pipe in the place of the upload holds the peer's disk, as the verification of a huge file does. */
    @ParameterizedTest(name = "nginx ends it with {0}; 444 closes the connection")
    @ValueSource(ints = {504, 502, 444})
    @Tag("interop")
    void anUploadOutlastsTheTimeoutOfTheProxy(int status) throws Exception {
        Path slow = file("slow", 100);
        String root = Hash.sha256(Files.readAllBytes(slow)).hex();
        Path pipe = Files.createDirectories(me.directory().resolve("files/" + root.substring(0, 2)))
                .resolve(root + "-100.upload");
        club.shell("mkfifo " + pipe);
        try (Nginx api = new Nginx(
                directory,
                apiUrl(),
                "location ~ /content { proxy_pass " + apiUrl() + "; proxy_read_timeout 2s; error_page 504 = /end; }"
                        + " location /end { return " + status + "; }")) {
            CompletableFuture<CommandOutput> added = CompletableFuture.supplyAsync(() -> add(api, slow));
            try {
                Patience.until("the peer says that it is busy", () -> api.log().contains("offset=100 HTTP/1.1\" 503"));
            } finally {
                club.shell("mv " + pipe + " pipe && : <>pipe");
            }

            added.get().ok();
            assertThat(api.log()).containsOnlyOnce("offset=0 HTTP/1.1\" " + status);
            assertThat(me.read("/v1/files").at("/files/0/isWhole").asBoolean()).isTrue();
        }
    }

    @Test
    @Tag("ui")
    void theWalletUploadsItsLargestFile() throws Exception {
        try (BrowserPage browser = new BrowserPage()) {
            Phone anna = new Phone(browser.phone(ColorScheme.LIGHT))
                    .join(me.admin("invite create --phone --name Anna").text());

            anna.tap("More", "Documents");
            anna.field("Add a document").setInputFiles(file("minutes.pdf", BYTES));
            anna.tap("Add");

            Patience.until(
                    "the peer has the file",
                    () -> me.read("/v1/files").at("/files/0/isWhole").asBoolean());
            assertThat(front.log()).contains("PUT /v1/files/").doesNotContain("\" 413 ");
        }
    }

    private String apiUrl() throws IOException {
        return KindlingClient.connect(me.directory()).peer().url();
    }

    private CommandOutput add(Nginx api, Path file) {
        return club.run(
                "file add %s %s --api %s --token-file %s",
                club.founder(), file, api.url(), me.directory().resolve("api.token"));
    }

    private Path file(String name, int size) throws IOException {
        byte[] bytes = new byte[size];
        new Random(name.hashCode()).nextBytes(bytes);
        return Files.write(directory.resolve(name), bytes);
    }
}

package org.kindling.tracker;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.protocol.announce.Announce.Occasion;
import org.kindling.protocol.announce.AnnounceJson;
import org.kindling.tracker.PrivateAuthority.Period;
import org.kindling.tracker.tls.CertificateFiles;

/** A tracker that serves HTTPS itself, with certificates of a private authority. */
@Timeout(60)
final class HttpsIT {
    private static final Period MONTH = Period.lasting(Duration.ofDays(30));
    private static final String HEALTH = "GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n";

    @TempDir
    private Path directory;

    private final Vertx vertx = Vertx.vertx();
    private PrivateAuthority authority;
    private Path certificate;
    private Path key;

    @BeforeEach
    void create() throws Exception {
        authority = PrivateAuthority.create();
        certificate = directory.resolve("fullchain.pem");
        key = directory.resolve("privkey.pem");
        authority.issue(directory, MONTH, "localhost", "127.0.0.1");
    }

    @AfterEach
    void stop() {
        FutureResult.now(vertx.close());
    }

    private Tracker start() {
        return FutureResult.now(
                Tracker.start(vertx, TrackerOptions.standard().with(new CertificateFiles(certificate, key))));
    }

    @Test
    void servesAnnouncesAndStatusOverHttps() throws Exception {
        Tracker tracker = start();
        HttpClient client =
                HttpClient.newBuilder().sslContext(authority.trusting()).build();
        Caller alice = Caller.of(tracker.url(), 1);
        HttpRequest announce = HttpRequest.newBuilder(URI.create(tracker.url() + "/v1/announce"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(AnnounceJson.encode(alice.announce(Occasion.STARTED))))
                .build();

        HttpResponse<byte[]> reply = client.send(announce, BodyHandlers.ofByteArray());
        HttpResponse<String> stats = client.send(
                HttpRequest.newBuilder(URI.create(tracker.url() + "/stats")).build(), BodyHandlers.ofString());

        assertThat(tracker.url()).startsWith("https://127.0.0.1:");
        assertThat(tracker.udpUrl().orElseThrow()).startsWith("udp://127.0.0.1:");
        assertThat(Caller.reply(reply).head().isListed()).isTrue();
        assertThat(stats.body()).contains("\"announces\":1,", "\"warnings\":[]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "Ed25519", "Ed448"})
    void servesHttpsWithCertificatesOfOtherKinds(String algorithm) throws Exception {
        authority.issueFor(algorithm, directory, MONTH, "localhost", "127.0.0.1");

        try (SSLSocket client = connect(start())) {
            assertThat(status(client)).isEqualTo("HTTP/1.1 200");
            assertThat(client.getSession()
                            .getPeerCertificates()[0]
                            .getPublicKey()
                            .getAlgorithm())
                    .isEqualTo(algorithm.replaceAll("Ed[0-9]+", "EdDSA"));
        }
    }

    @Test
    void aNewCertificateServesNewConnectionsAndOpenOnesContinue() throws Exception {
        Tracker tracker = start();
        try (SSLSocket before = connect(tracker)) {
            assertThat(status(before)).isEqualTo("HTTP/1.1 200");
            Period longer = Period.lasting(Duration.ofDays(90));
            authority.issue(directory, longer, "localhost", "127.0.0.1");

            String renewed = FutureResult.now(tracker.renewCertificate()).orElseThrow();

            assertThat(renewed).contains("localhost", longer.until().toString().substring(0, 10));
            assertThat(status(before)).isEqualTo("HTTP/1.1 200");
            try (SSLSocket after = connect(tracker)) {
                assertThat(status(after)).isEqualTo("HTTP/1.1 200");
                assertThat(end(after)).isAfter(end(before));
            }
        }
    }

    @Test
    void aWrongNewCertificateChangesNothing() throws Exception {
        Tracker tracker = start();
        Instant before = end(connect(tracker));
        Files.writeString(certificate, "half a file", US_ASCII);

        assertThatThrownBy(() -> FutureResult.now(tracker.renewCertificate()))
                .hasMessageContaining(certificate.toString())
                .hasMessageContaining("no readable certificate");

        assertThat(end(connect(tracker))).isEqualTo(before);
    }

    @Test
    void warnsOfACertificateThatWasNotRenewed() throws Exception {
        authority.issue(
                directory,
                new Period(
                        Instant.now().minus(Duration.ofDays(89)), Instant.now().plus(Duration.ofDays(1))),
                "127.0.0.1");
        Tracker tracker = start();
        HttpClient client =
                HttpClient.newBuilder().sslContext(authority.trusting()).build();

        HttpResponse<String> stats = client.send(
                HttpRequest.newBuilder(URI.create(tracker.url() + "/stats")).build(), BodyHandlers.ofString());

        assertThat(stats.body()).contains("The TLS certificate expires at ");
    }

    @Test
    void refusesToStartWithAnExpiredCertificate() throws Exception {
        Instant now = Instant.now();
        authority.issue(
                directory, new Period(now.minus(Duration.ofDays(90)), now.minus(Duration.ofDays(1))), "localhost");

        assertRefused(certificate, "expired at ");
    }

    @Test
    void refusesToStartWithACertificateOfTheFuture() throws Exception {
        Instant now = Instant.now();
        authority.issue(directory, new Period(now.plus(Duration.ofDays(1)), now.plus(Duration.ofDays(9))), "localhost");

        assertRefused(certificate, "valid only from ");
    }

    @Test
    void refusesToStartWithTheKeyOfAnotherCertificate() throws Exception {
        Path kept = Files.copy(key, directory.resolve("old.pem"));
        authority.issue(directory, MONTH, "localhost");
        Files.copy(kept, key, StandardCopyOption.REPLACE_EXISTING);

        assertRefused(key, "does not belong to the certificate");
    }

    @ParameterizedTest
    @CsvSource({"RSA, UTF-8, true", "Ed25519, UTF-8, false", "RSA, UTF-16, false", "Ed25519, UTF-16LE, true"})
    void oneFileMayHoldKeyAndChainAsAnEditorSavesThem(String algorithm, String charset, boolean isKeyFirst)
            throws Exception {
        authority.issueFor(algorithm, directory, MONTH, "localhost", "127.0.0.1");
        String text = "\uFEFFnot ENCRYPTED\n" + Files.readString(isKeyFirst ? key : certificate) + "\n"
                + Files.readString(isKeyFirst ? certificate : key);
        certificate =
                Files.writeString(directory.resolve("both.pem"), text.replace("\n", " \r\n"), Charset.forName(charset));
        key = certificate;

        try (SSLSocket client = connect(start())) {
            assertThat(status(client)).isEqualTo("HTTP/1.1 200");
        }
    }

    @Test
    void refusesToStartWithoutReadableFiles() throws Exception {
        Path both = certificate;
        certificate = key;
        assertRefused(key, "no readable certificate");

        certificate = both;
        key = both;
        assertRefused(both, "no private key; name the file with the key");
        key = Files.writeString(directory.resolve("notes.txt"), "no key");
        assertRefused(key, "no readable RSA, ECDSA or Ed25519 key");
        key = Files.write(directory.resolve("large.iso"), new byte[2 << 20]);
        assertRefused(key, "longer than 1 MiB");

        key = directory.resolve("missing.pem");
        assertRefused(key, "does not exist");

        Files.writeString(
                key, "-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n-----END ENCRYPTED PRIVATE KEY-----\n", US_ASCII);
        assertRefused(key, "is encrypted");
    }

    private void assertRefused(Path file, String reason) {
        assertThatThrownBy(this::start).hasMessageContaining(file.toString()).hasMessageContaining(reason);
    }

    private SSLSocket connect(Tracker tracker) throws Exception {
        SSLSocket socket =
                (SSLSocket) authority.trusting().getSocketFactory().createSocket("127.0.0.1", tracker.port());
        socket.setSoTimeout(20_000);
        socket.startHandshake();
        return socket;
    }

    private static Instant end(SSLSocket socket) throws IOException {
        return ((X509Certificate) socket.getSession().getPeerCertificates()[0])
                .getNotAfter()
                .toInstant();
    }

    /** Asks on an open connection; returns the begin of the answer and reads all of it. */
    private static String status(SSLSocket socket) throws IOException {
        socket.getOutputStream().write(HEALTH.getBytes(US_ASCII));
        StringBuilder answer = new StringBuilder();
        while (answer.indexOf("}") < 0) {
            answer.append((char) socket.getInputStream().read());
        }
        return answer.substring(0, 12);
    }
}

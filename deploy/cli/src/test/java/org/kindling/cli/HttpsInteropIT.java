package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.files.PrivateFiles;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/** {@code --https} against pebble, on loopback. */
@Tag("interop")
final class HttpsInteropIT {
    private static final Duration LONG = Duration.ofDays(90);

    @TempDir
    private Path directory;

    @AutoClose
    private Pebble pebble;

    private final int port = FreePort.take();

    @BeforeEach
    void createAuthority() throws Exception {
        pebble = new Pebble(List.of(), directory, "127.0.0.1");
    }

    @Test
    void aClubGetsACertificateForItsNameAndKeepsItWhenItRestarts() throws Exception {
        pebble.start("127.0.0.1", port, LONG);
        KeyStore roots = roots();
        X509Certificate first;
        try (Kindling peer = Kindling.start(directory, init("localhost"))) {
            assertThat(peer.ready().path("wallets").asText()).isEqualTo("https://localhost");
            awaitCertificate();
            HttpResponse<Void> page = get(client(roots), "localhost");
            first = certificate(page);

            assertThat(page.version()).isEqualTo(HttpClient.Version.HTTP_2);
            assertThat(peer.story()).doesNotContain("ERROR", "cannot connect");
        }
        pebble.close();

        try (Kindling again = InJvm.start(directory, "peer", "--data", "me", "--json");
                Stream<Path> files = Files.list(directory.resolve("me/https"))) {
            again.ready();

            assertThat(certificate(get(client(roots), "localhost"))).isEqualTo(first);
            assertThat(again.story()).doesNotContain("orders a certificate");
            List<Path> keys = files.toList();
            assertThat(keys).as("account, certificate and schedule").hasSize(3);
            for (Path key : keys) {
                PrivateFiles.requirePrivate(key);
            }
        }
    }

    /** The clients ignore dates, so that a late renewal on a busy machine cannot fail the test. */
    @Test
    void theCertificateOfAnAddressIsRenewedWithoutAFailedRequest() throws Exception {
        pebble.start("127.0.0.1", port, Duration.ofSeconds(4));
        try (Kindling peer = InJvm.start(directory, init("127.0.0.1"))) {
            peer.ready();
            awaitCertificate();
            Certificate issuer = pebble.issuer();
            HttpClient lasting =
                    HttpClient.newBuilder().sslContext(undated(issuer)).build();
            Set<X509Certificate> seen = new HashSet<>();

            Patience.within(Duration.ofMinutes(5)).until("three certificates were used", () -> {
                get(lasting, "127.0.0.1");
                try (SSLSocket fresh =
                        (SSLSocket) undated(issuer).getSocketFactory().createSocket("127.0.0.1", port)) {
                    fresh.startHandshake();
                    seen.add((X509Certificate) fresh.getSession().getPeerCertificates()[0]);
                }
                return seen.size() >= 3;
            });

            assertThat(seen).extracting(X509Certificate::getPublicKey).doesNotHaveDuplicates();
            assertThat(seen.iterator().next().getSubjectAlternativeNames()).containsExactly(List.of(7, "127.0.0.1"));
        }
    }

    @Test
    void withoutItsAuthorityThePeerMakesTransactionsFinalAndOrdersOnceItAnswers() throws Exception {
        try (Kindling peer = InJvm.start(directory, init("localhost"))) {
            peer.ready();
            assertThat(awaitWarning()).contains("phones cannot connect", "does not answer");
            CommandOutput.by(
                            "wallet",
                            "send",
                            directory.resolve("club/founder.wallet").toString(),
                            "--notarize",
                            directory.resolve("pebble/root.pem").toString(),
                            "--wait",
                            "final",
                            "--data",
                            directory.resolve("me").toString())
                    .ok();

            pebble.start("127.0.0.1", port, LONG);

            awaitCertificate();
            get(client(roots()), "localhost");
            Patience.until("the warning ends", () -> !listener().has("warning"));
        }
    }

    @Test
    void doctorNamesAClosedPortAndThePauseOutlastsAKillUntilThePrintedRemedy() throws Exception {
        pebble.start("127.0.0.1", FreePort.take(), LONG);
        try (Kindling peer = Kindling.start(directory, init("localhost"))) {
            peer.ready();
            awaitWarning();
            CommandOutput doctor =
                    CommandOutput.by("doctor", "--data", directory.resolve("me").toString());
            assertThat(doctor.exitCode()).isEqualTo(1);
            assertThat(doctor.out())
                    .contains("does not find this peer at localhost", "443 must be forwarded to port " + port);
            peer.kill();
        }
        pebble.close();
        pebble.start("127.0.0.1", port, LONG);
        // As after many failures, so that the pause cannot end by itself.
        try (DirectoryStream<Path> states = Files.newDirectoryStream(directory.resolve("me/https"), "*.json")) {
            for (Path state : states) {
                Files.writeString(state, Files.readString(state).replaceAll("((pause|left)Millis\":)", "$1999"));
            }
        }

        try (Kindling again = InJvm.start(directory, "peer", "--data", "me", "--json")) {
            again.ready();
            assertThat(awaitWarning()).contains("does not find this peer");
            assertThat(again.story()).doesNotContain("orders a certificate");
            String remedy = listener().at("/warning/remedy").asText();
            assertThat(new ProcessBuilder("sh", "-c", remedy.substring(remedy.indexOf("touch ")))
                            .start()
                            .waitFor())
                    .isZero();

            awaitCertificate();
            get(client(roots()), "localhost");
        }
    }

    private String[] init(String name) {
        List<String> line = new ArrayList<>(List.of(
                "init", "club", "--data=me", "--listen=127.0.0.1:0", "--public-listen=127.0.0.1:" + port, "--json"));
        line.addAll(pebble.options(name));
        return line.toArray(String[]::new);
    }

    private JsonNode listener() throws Exception {
        return Kindling.api(directory.resolve("me")).read("/v1/wallets").path("listener");
    }

    private void awaitCertificate() throws Exception {
        Patience.within(Duration.ofMinutes(6))
                .until("the peer has a certificate", () -> listener().has("certifiedUntil"));
    }

    private String awaitWarning() throws Exception {
        Patience.until("the peer warns", () -> listener().has("warning"));
        return listener().path("warning").path("words").asText();
    }

    private KeyStore roots() throws Exception {
        KeyStore roots = KeyStore.getInstance("PKCS12");
        roots.load(null, null);
        roots.setCertificateEntry("pebble", pebble.issuer());
        return roots;
    }

    private static HttpClient client(KeyStore roots) throws Exception {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(roots);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return HttpClient.newBuilder().sslContext(context).build();
    }

    private static SSLContext undated(Certificate issuer) throws Exception {
        X509TrustManager signedByIssuer = new X509TrustManager() {
            @Override
            public void checkServerTrusted(X509Certificate[] chain, String kind) throws CertificateException {
                try {
                    chain[0].verify(issuer.getPublicKey());
                } catch (GeneralSecurityException e) {
                    throw new CertificateException(e);
                }
            }

            @Override
            public void checkClientTrusted(X509Certificate[] chain, String kind) throws CertificateException {
                throw new CertificateException("only for servers");
            }

            @Override
            public X509Certificate[] getAcceptedIssuers() {
                return new X509Certificate[0];
            }
        };
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {signedByIssuer}, null);
        return context;
    }

    private HttpResponse<Void> get(HttpClient client, String host) throws Exception {
        HttpResponse<Void> answer = client.send(
                HttpRequest.newBuilder(URI.create("https://" + host + ":" + port + "/"))
                        .build(),
                HttpResponse.BodyHandlers.discarding());
        assertThat(answer.statusCode()).isEqualTo(200);
        return answer;
    }

    private static X509Certificate certificate(HttpResponse<?> answer) throws Exception {
        return (X509Certificate) answer.sslSession().orElseThrow().getPeerCertificates()[0];
    }
}

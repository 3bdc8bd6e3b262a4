package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;
import org.kindling.tracker.PrivateAuthority;
import org.kindling.tracker.PrivateAuthority.Period;

/** {@code kindling tracker} with a certificate. */
@Tag("processes")
final class TrackerCertificateIT {
    @TempDir
    private Path directory;

    @Test
    void aRenewedCertificateIsUsedWithoutARestart() throws Exception {
        PrivateAuthority authority = PrivateAuthority.create();
        authority.issue(directory, Period.lasting(Duration.ofDays(10)), "localhost", "127.0.0.1");
        try (Kindling tracker = InJvm.start(directory, options("fullchain.pem", "privkey.pem", "--json"))) {
            URI url = URI.create(tracker.ready().path("tracker").asText());
            SSLContext client = authority.trusting();
            Instant first = end(client, url);

            authority.issue(directory, Period.lasting(Duration.ofDays(90)), "localhost", "127.0.0.1");

            Patience.until("the new certificate is used", () -> end(client, url).isAfter(first));
        }
    }

    @Test
    void aPeerServesWalletsWithARenewedCertificate() throws Exception {
        PrivateAuthority authority = PrivateAuthority.create();
        authority.issue(directory, Period.lasting(Duration.ofDays(10)), "localhost", "127.0.0.1");
        CommandOutput.by(
                "network",
                "create",
                "village",
                "--out",
                directory.resolve("village").toString());
        try (Kindling peer = InJvm.start(
                directory,
                "peer",
                "--network",
                "village",
                "--data",
                "me",
                "--listen",
                "127.0.0.1:0",
                "--public-listen",
                "127.0.0.1:0",
                "--public-certificate",
                "fullchain.pem",
                "--public-key",
                "privkey.pem",
                "--json")) {
            URI url = URI.create(peer.ready().path("wallets").asText());
            SSLContext client = authority.trusting();
            Instant first = end(client, url);

            authority.issue(directory, Period.lasting(Duration.ofDays(90)), "localhost", "127.0.0.1");

            assertThat(url).hasScheme("https").hasHost("localhost");
            Patience.until("the new certificate is used", () -> end(client, url).isAfter(first));
        }
    }

    @Test
    void peersFindEachOtherThroughATrackerWhoseCertificateTheyTrust() throws Exception {
        PrivateAuthority authority = PrivateAuthority.create();
        authority.issue(directory, Period.lasting(Duration.ofDays(10)), "localhost", "127.0.0.1");
        try (OutputStream out = Files.newOutputStream(directory.resolve("trusted.p12"))) {
            authority.trustStore().store(out, "public".toCharArray());
        }
        CommandOutput.by(
                "network",
                "create",
                "village",
                "--out",
                directory.resolve("village").toString());

        try (Kindling tracker = InJvm.start(directory, options("fullchain.pem", "privkey.pem", "--json"));
                Kindling first = trustingPeer("first", tracker);
                Kindling second = trustingPeer("second", tracker)) {
            first.ready();
            second.ready();

            Patience.until(
                    "the peers have a link",
                    () -> Kindling.api(directory.resolve("first"))
                                    .read("/v1/status")
                                    .path("links")
                                    .asInt()
                            == 1);
        }
    }

    private Kindling trustingPeer(String data, Kindling tracker) throws Exception {
        Map<String, String> trust = Map.of(
                "JDK_JAVA_OPTIONS", "-Djavax.net.ssl.trustStore=trusted.p12 -Djavax.net.ssl.trustStorePassword=public");
        String url = tracker.ready().path("tracker").asText();
        return Kindling.start(
                directory, trust, "peer", "--network", "village", "--data", data, "--tracker", url, "--json");
    }

    @Test
    void aMissingFileIsNamed() throws Exception {
        Kindling.Said output = InJvm.run(directory, options("missing.pem", "privkey.pem"));

        assertThat(output.exitCode()).isEqualTo(1);
        assertThat(output.err()).contains("missing.pem' does not exist");
    }

    private String[] options(String certificate, String key, String... more) {
        String[] line = {
            "tracker",
            "--listen",
            "127.0.0.1:0",
            "--tls-certificate",
            directory.resolve(certificate).toString(),
            "--tls-key",
            directory.resolve(key).toString()
        };
        String[] all = Arrays.copyOf(line, line.length + more.length);
        System.arraycopy(more, 0, all, line.length, more.length);
        return all;
    }

    private static Instant end(SSLContext client, URI url) throws IOException {
        try (SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket(url.getHost(), url.getPort())) {
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0])
                    .getNotAfter()
                    .toInstant();
        }
    }
}

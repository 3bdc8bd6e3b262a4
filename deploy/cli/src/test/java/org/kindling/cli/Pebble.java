package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;
import org.kindling.tracker.PrivateAuthority;
import org.kindling.tracker.PrivateAuthority.Period;

/** Debian's ACME server for tests. It validates for real, and a name server of its own answers all its questions. */
final class Pebble implements AutoCloseable {
    private static final Path PROGRAM = Path.of("/usr/bin/pebble");

    private final List<String> through;
    private final Path directory;
    private final String host;
    private final int port = FreePort.take();
    private final int managementPort = FreePort.take();
    private final List<Process> processes = new ArrayList<>();

    /**
     * @param through the prefix of commands on its machine; empty for this one
     * @param host the address at which it listens
     */
    Pebble(List<String> through, Path parent, String host) throws Exception {
        assertThat(PROGRAM).as("apt-get install pebble").isExecutable();
        this.through = through;
        this.directory = parent.resolve("pebble");
        this.host = host;
        PrivateAuthority own = PrivateAuthority.create();
        own.issue(directory, Period.lasting(Duration.ofDays(1)), host);
        own.publish(directory.resolve("root.pem"));
    }

    /**
     * @param target the address of every name
     * @param targetPort where it validates, in the place of port 443
     */
    void start(String target, int targetPort, Duration lifetime) throws Exception {
        String names = "127.0.0.1:" + FreePort.take();
        Files.writeString(directory.resolve("config.json"), """
                {"pebble": {"listenAddress": "%s:%d", "managementListenAddress": "%s:%d", "tlsPort": %d,
                  "certificate": "fullchain.pem", "privateKey": "privkey.pem", "certificateValidityPeriod": %d}}
                """.formatted(
                        host, port, host, managementPort, targetPort, lifetime.toSeconds()));
        run(
                "names.log",
                PROGRAM + "-challtestsrv",
                "-dns01=" + names,
                "-management=127.0.0.1:" + FreePort.take(),
                "-defaultIPv4=" + target,
                "-defaultIPv6=",
                "-http01=",
                "-https01=",
                "-tlsalpn01=");
        run("pebble.log", PROGRAM.toString(), "-config", "config.json", "-dnsserver", names);
        Patience.until(
                "pebble listens",
                () -> isListening("-lnt", ":" + port)
                        && isListening("-lnt", ":" + managementPort)
                        && isListening("-lnu", names));
    }

    private boolean isListening(String kind, String socket) throws Exception {
        return Namespaces.run(Namespaces.concat(through, "ss", kind)).contains(socket + " ");
    }

    private void run(String log, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(Namespaces.concat(through, command))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(log).toFile());
        builder.environment().put("PEBBLE_VA_NOSLEEP", "1");
        builder.environment().put("PEBBLE_WFE_NONCEREJECT", "0");
        builder.environment().put("PEBBLE_AUTHZREUSE", "0");
        processes.add(builder.start());
    }

    /** The options with which a peer orders its certificate here. */
    List<String> options(String name) {
        return List.of(
                "--https=" + name,
                "--accept-terms",
                "--https-authority=https://" + host + ":" + port + "/dir",
                "--https-authority-root=" + directory.resolve("root.pem"));
    }

    /** The certificate that signs those of this run. */
    Certificate issuer() throws Exception {
        String pem = Namespaces.run(Namespaces.concat(
                through,
                "curl",
                "--silent",
                "--noproxy",
                "*",
                "--cacert",
                directory.resolve("root.pem").toString(),
                "https://" + host + ":" + managementPort + "/intermediates/0"));
        return CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        processes.clear();
    }
}

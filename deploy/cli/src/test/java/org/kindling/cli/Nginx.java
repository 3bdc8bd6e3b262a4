package org.kindling.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;
import org.kindling.tracker.foreign.ExternalProgram;

/** Debian's nginx on loopback with a bare {@code proxy_pass}: bodies of 1 MiB, buffering, HTTP/1.0 and 60 s. */
final class Nginx implements AutoCloseable {
    private final int port = FreePort.take();
    private final Path directory;
    private final ExternalProgram program;

    Nginx(Path parent, String upstream) throws IOException {
        this(parent, upstream, "");
    }

    Nginx(Path parent, String upstream, String directives) throws IOException {
        directory = Files.createTempDirectory(parent, "nginx");
        Files.writeString(directory.resolve("nginx.conf"), """
                daemon off; master_process off; pid nginx.pid; events {}
                http {
                    access_log access.log; client_body_temp_path bodies; proxy_temp_path answers;
                    server { listen 127.0.0.1:%d; location / { proxy_pass %s; %s } }
                }
                """.formatted(port, upstream, directives));
        program = ExternalProgram.start(
                "nginx",
                directory,
                List.of("/usr/sbin/nginx", "-e", "stderr", "-p", directory.toString(), "-c", "nginx.conf"));
        Patience.until("nginx listens", () -> program.isRunning() && Files.exists(directory.resolve("nginx.pid")));
    }

    String url() {
        return "http://127.0.0.1:" + port;
    }

    String log() throws IOException {
        return Files.readString(directory.resolve("access.log"));
    }

    @Override
    public void close() throws InterruptedException {
        program.close();
    }
}

package org.kindling.cli.tracker;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.HostPort;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.SecretFile;
import org.kindling.files.TextFile;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Printable;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.tracker.cluster.ClusterOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Option;

/** Options of a tracker that shares its directory with other trackers. */
public final class ClusterOption {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterOption.class);
    private static final int SECRET_BYTES_MAX = 4_096;

    @Option(
            names = "--cluster",
            paramLabel = "HOST[:PORT],…",
            split = ",",
            description =
                    "Share one directory with the trackers on these hosts, which include this machine. Use private"
                            + " addresses and the same list on every host; the port is 5701 unless given (default: no cluster).")
    private @Nullable List<String> members;

    @Option(
            names = "--cluster-listen",
            paramLabel = "HOST[:PORT]",
            description =
                    "Address of this machine in the list of --cluster (default: the first local one that is free).")
    private @Nullable String listen;

    @Option(
            names = "--cluster-secret",
            paramLabel = "FILE",
            description =
                    "File with the shared secret of the cluster: at least 16 bytes, the same on every host, readable"
                            + " by its owner only (default: any host that reaches the port can join).")
    private @Nullable Path secret;

    /** The options, checked without network access. */
    public ClusterOptions options() {
        if (members == null) {
            if (listen != null || secret != null) {
                throw new CommandFailed(
                        ExitCode.USAGE, "--cluster-listen and --cluster-secret need --cluster HOST,HOST,HOST");
            }
            return ClusterOptions.none();
        }
        if (members.size() > ClusterOptions.MEMBERS_MAX) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--cluster names more than " + ClusterOptions.MEMBERS_MAX + " hosts");
        }
        ClusterOptions cluster = ClusterOptions.of(
                members.stream().map(text -> endpoint(text, "--cluster")).toList());
        ClusterOptions listening = listen == null ? cluster : cluster.at(endpoint(listen, "--cluster-listen"));
        return secret == null ? listening : listening.with(read(secret));
    }

    private static Endpoint endpoint(String text, String option) {
        String trimmed = text.strip();
        return HostPort.server(HostPort.withPort(trimmed, ClusterOptions.PORT_USUAL))
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.USAGE, option + " names '" + trimmed + "', which is not HOST or HOST:PORT"));
    }

    /**
     * Reads the secret without surrounding white space. The same text gives the same secret in any encoding and with
     * any line ends, because editors change them. A secret that is not text is used as it is.
     */
    private static Bytes read(Path file) {
        byte[] content;
        try {
            content = normalised(SecretFile.bytes(file, TextFile.VALUE_BYTES_MAX));
            if (Files.exists(file)) {
                SecretFile.requirePrivate(file);
            }
        } catch (IOException e) {
            throw SecretFile.unreadable(file, "--cluster-secret", ExitCode.USAGE, e);
        }
        int from = 0;
        int to = content.length;
        while (from < to && content[from] <= ' ' && content[from] >= 0) {
            from++;
        }
        while (to > from && content[to - 1] <= ' ' && content[to - 1] >= 0) {
            to--;
        }
        if (to - from < ClusterOptions.SECRET_BYTES_MIN || to - from > SECRET_BYTES_MAX) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--cluster-secret '" + file + "' holds " + (to - from) + " bytes; it must hold "
                            + ClusterOptions.SECRET_BYTES_MIN + " to " + SECRET_BYTES_MAX
                            + "; create one with: (umask 077; openssl rand -hex 32 > " + file + ")");
        }
        return Bytes.wrap(content).slice(from, to);
    }

    /** The text in UTF-8 with line feeds, however it was saved; anything else unchanged. */
    private static byte[] normalised(byte[] content) {
        try {
            String text = TextFile.decode(content);
            boolean isWritten = text.codePoints()
                    .allMatch(character -> Character.isWhitespace(character)
                            || (Character.isDefined(character) && !Character.isISOControl(character)));
            if (isWritten
                    && !Printable.typed(Normalizer.normalize(text, Normalizer.Form.NFKC))
                            .equals(text.strip())) {
                // The secret stays as it is, because trackers of earlier releases in the same cluster use these bytes.
                LOG.warn("--cluster-secret has characters that look like others, such as no-break spaces or separate"
                        + " accents; copy its file to the other hosts, because typing it there gives another secret");
            }
            return isWritten ? text.getBytes(StandardCharsets.UTF_8) : content;
        } catch (TextFile.NotText binary) {
            return content;
        }
    }
}

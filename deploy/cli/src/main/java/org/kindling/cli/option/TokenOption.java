package org.kindling.cli.option;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.SecretFile;
import org.kindling.files.TextFile;
import org.kindling.protocol.Printable;
import picocli.CommandLine.Option;

/** {@code --token-file}: the token of a peer whose data directory is on another machine. */
public final class TokenOption {
    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "With --api: file that contains the API token, such as a copy of the peer's api.token.")
    private @Nullable Path file;

    /** Rationale: a descriptor can be read only once, and a command makes several requests. */
    private @Nullable String token;

    /** The token in the file; empty if no file is named. */
    Optional<String> token() {
        if (token == null && file != null) {
            token = read(file);
        }
        return Optional.ofNullable(token);
    }

    boolean isReadable() {
        return file != null && Files.isReadable(file);
    }

    /** Refuses a file with more than one word. Rationale: it may be a wallet, and would be sent to the API. */
    public static String read(Path file) {
        String token = Printable.typed(SecretFile.text(file, TextFile.VALUE_BYTES_MAX, "--token-file", ExitCode.USAGE));
        if (!token.matches("[0-9A-Za-z_-]+")) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "--token-file is '" + file + "', which contains no token; nothing was sent; name a copy of a peer's"
                            + " api.token or of a tracker's admin.token");
        }
        return token.toLowerCase(Locale.ROOT);
    }
}

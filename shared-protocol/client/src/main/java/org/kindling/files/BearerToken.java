package org.kindling.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;

/** An API token in a file that only its owner may read: 64 hexadecimal digits that authorise changes. */
public final class BearerToken {
    private static final int BYTES = 32;

    private BearerToken() {}

    /**
     * Returns the token in this file, or creates one.
     *
     * @throws IOException if others may read the file, or it cannot be read or written
     */
    public static String in(Path file, SecureRandom random) throws IOException {
        Optional<String> existing = read(file);
        return existing.isPresent() ? existing.get() : make(file, random);
    }

    /** The token in this file; empty if there is no file, or no valid token in it. */
    public static Optional<String> read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        PrivateFiles.requirePrivate(file);
        String token = content(file);
        return token.matches("[0-9a-f]{" + 2 * BYTES + "}") ? Optional.of(token) : Optional.empty();
    }

    private static String content(Path file) throws IOException {
        try {
            return TextFile.value(file).toLowerCase(Locale.ROOT);
        } catch (TextFile.NotText e) {
            return "";
        }
    }

    public static String make(Path file, SecureRandom random) throws IOException {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        String token = HexFormat.of().formatHex(bytes);
        PrivateFiles.write(file, (token + "\n").getBytes(StandardCharsets.US_ASCII));
        PrivateFiles.syncDirectory(file);
        return token;
    }
}

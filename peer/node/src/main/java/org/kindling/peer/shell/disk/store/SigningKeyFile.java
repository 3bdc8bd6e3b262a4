package org.kindling.peer.shell.disk.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.kindling.files.PrivateFiles;
import org.kindling.protocol.crypto.PublicKey;

/**
 * {@code signing.key.pub} in a data directory: the public key with which its peer votes, or would as a validator. The
 * log of own statements says what was signed, and not by which key.
 *
 * <p>Format: a line with the key in hexadecimal digits; then the path of its wallet, if it has one.
 *
 * @param wallet empty for the node key, and for a key that a program has passed
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record SigningKeyFile(PublicKey key, Optional<String> wallet) {
    private static final String NAME = "signing.key.pub";
    private static final int BYTES_MAX = 8_192;
    private static final Pattern FORMAT = Pattern.compile("([0-9a-f]{64})\\n(?:([^\\p{Cntrl}]+)\\n)?");

    /** Empty if the file is missing or damaged, as in the directories of older releases. */
    public static Optional<SigningKeyFile> in(Path data) {
        try (InputStream in = Files.newInputStream(data.resolve(NAME))) {
            Matcher lines = FORMAT.matcher(new String(in.readNBytes(BYTES_MAX), StandardCharsets.UTF_8));
            return lines.lookingAt()
                    ? Optional.of(
                            new SigningKeyFile(PublicKey.fromHex(lines.group(1)), Optional.ofNullable(lines.group(2))))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    public void writeTo(Path data) throws IOException {
        String text = key.hex() + "\n" + wallet.map(path -> path + "\n").orElse("");
        PrivateFiles.rewrite(data.resolve(NAME), text.getBytes(StandardCharsets.UTF_8));
    }
}

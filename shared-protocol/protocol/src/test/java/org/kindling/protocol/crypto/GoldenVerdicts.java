package org.kindling.protocol.crypto;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** The file with the verdict of the signature rule on every case. */
final class GoldenVerdicts {
    private static final String HEADER = """
            # The verdict of the signature rule on every case, the same with every provider. A change here forks every network.
            # rfc8032-*: the vectors of RFC 8032. All others are generated, see SignatureCases.
            """;

    private GoldenVerdicts() {}

    /** Writes the file anew, into the directory given as the only argument; needed when cases are added. */
    public static void main(String[] args) throws IOException {
        String lines = String.join("\n", of(SignatureRule.best()));
        Files.writeString(Path.of(args[0], "golden.txt"), HEADER + lines + "\n");
    }

    /** One line per case: its id and the verdict. */
    static List<String> of(SignatureRule rule) {
        return SignatureCases.all().stream()
                .map(test -> test.id() + " " + test.judgedBy(rule))
                .toList();
    }

    static List<String> inFile() {
        try (InputStream file = GoldenVerdicts.class.getResourceAsStream("/vectors/ed25519/golden.txt")) {
            String text = new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.US_ASCII);
            return text.lines().filter(line -> !line.startsWith("#")).toList();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}

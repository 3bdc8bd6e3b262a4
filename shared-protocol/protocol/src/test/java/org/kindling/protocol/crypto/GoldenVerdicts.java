package org.kindling.protocol.crypto;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The files with the verdicts of the signature rule. */
final class GoldenVerdicts {
    private static final String HEADER = """
            # The verdict of the signature rule on every case, the same with every provider. A change here forks every network.
            # rfc8032-*: the vectors of RFC 8032. All others are generated, see SignatureCases.
            """;

    private GoldenVerdicts() {}

    /** Writes the files anew, into the directory given as the only argument; needed when cases are added. */
    public static void main(String[] args) throws IOException {
        String lines = String.join("\n", of(SignatureRule.best()));
        Files.writeString(Path.of(args[0], "golden.txt"), HEADER + lines + "\n");
        Files.write(Path.of(args[0], "samples.txt"), samples());
    }

    /** For other implementations: one case of each family and verdict, with key, message and signature. */
    static List<String> samples() {
        Map<String, String> byFamily = new LinkedHashMap<>();
        for (SignatureCase test : SignatureCases.all()) {
            String verdict = test.judgedBy(SignatureRule.best()).name();
            byFamily.putIfAbsent(
                    test.id().replaceAll("-\\d+", "") + verdict,
                    String.join(
                            " ",
                            test.id(),
                            test.key().hex(),
                            test.message().hex(),
                            test.signature().hex(),
                            verdict));
        }
        return List.copyOf(byFamily.values());
    }

    /** One line per case: its id and the verdict. */
    static List<String> of(SignatureRule rule) {
        return SignatureCases.all().stream()
                .map(test -> test.id() + " " + test.judgedBy(rule))
                .toList();
    }

    static List<String> inFile(String name) {
        try (InputStream file = GoldenVerdicts.class.getResourceAsStream("/vectors/ed25519/" + name)) {
            String text = new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.US_ASCII);
            return text.lines().filter(line -> !line.startsWith("#")).toList();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}

package org.kindling.peer.core.chain.state;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Transaction;

/** If a released version of the rules gained a kind of payload, a network with a released peer would split. */
final class ReleasedPayloadsTest {
    private static final Path VECTORS = Path.of("../../shared-protocol/protocol/src/test/resources/vectors/wire");

    @Test
    void aReleasedVersionGainsAndLosesNoKindOfPayload() throws Exception {
        Map<PayloadKind, Integer> firstVersions = new EnumMap<>(PayloadKind.class);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(VECTORS, "transaction-*.txt")) {
            for (Path file : files) {
                Transaction sample = LedgerReader.transaction(bytesIn(file));
                firstVersions.put(
                        PayloadKind.of(sample),
                        RuleSelector.of(sample).feature().firstVersion());
            }
        }

        assertThat(firstVersions).containsOnlyKeys(PayloadKind.values());
        assertThat(namesOfNewKinds(firstVersions, 1))
                .as("a new kind needs a version of the rules that no release knows")
                .containsExactlyInAnyOrder(
                        "TRANSFER",
                        "INSCRIPTION",
                        "NOTARISATION",
                        "STAKE",
                        "UNSTAKE",
                        "WITHDRAWAL",
                        "EXCLUSION",
                        "JOIN",
                        "CHANGE_MEMBER");
        assertThat(namesOfNewKinds(firstVersions, 2))
                .as("a new kind needs a version of the rules that no release knows")
                .containsExactlyInAnyOrder("SET_KEYS", "RECOVER_KEYS", "READY", "RENEW_SECRET", "RENAME", "INHERIT");
        assertThat(namesOfNewKinds(firstVersions, 3))
                .as("a new kind needs a version of the rules that no release knows")
                .containsExactlyInAnyOrder("BOOKING", "ASK", "ANSWER", "COLLECT", "CONFIGURE", "COSIGN", "PLEDGING");
        assertThat(firstVersions.values())
                .as("RuleSet.LATEST_VERSION must reach the version of each kind")
                .allMatch(version -> version <= RuleSet.LATEST_VERSION);
    }

    private static Stream<String> namesOfNewKinds(Map<PayloadKind, Integer> firstVersions, int version) {
        return firstVersions.entrySet().stream()
                .filter(entry -> entry.getValue() == version)
                .map(entry -> entry.getKey().name());
    }

    private static byte[] bytesIn(Path vector) throws IOException {
        return HexFormat.of()
                .parseHex(Files.readAllLines(vector).stream()
                        .dropWhile(line -> !line.startsWith("bytes "))
                        .skip(1)
                        .takeWhile(line -> line.startsWith(" "))
                        .map(String::strip)
                        .collect(joining()));
    }
}

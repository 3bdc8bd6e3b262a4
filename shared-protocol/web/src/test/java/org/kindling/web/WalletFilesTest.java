package org.kindling.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Fault;

class WalletFilesTest {
    private static final Pattern IMPORT = Pattern.compile("(?:from |import |src=|href=|new URL\\()['\"]([^'\"]+)['\"]");
    private static final Pattern ON_DEMAND = Pattern.compile("\\(import\\('([^']+)'");

    /** A slow mobile connection, 384 kbit/s. */
    private static final int BYTES_PER_SECOND = 48_000;

    private static final Duration FIRST_SCREEN_MAX = Duration.ofSeconds(5);
    /** The rest follows in the background. */
    private static final Duration ALL_FILES_MAX = Duration.ofMillis(5_800);

    @Test
    void everyFileThatThePageLoadsIsAmongThem() {
        List<String> paths =
                WalletFiles.all().stream().map(WalletFiles.Entry::path).toList();

        List<String> loaded = WalletFiles.all().stream()
                .filter(file -> !file.path().startsWith("lib/"))
                .flatMap(file -> Stream.concat(named(file, IMPORT), named(file, ON_DEMAND)))
                .toList();

        assertThat(loaded)
                .contains("lib/nacl.js", "wallet/main.js", "wallet/till.js")
                .isSubsetOf(paths);
    }

    @Test
    void aProgramWithoutABundlerFindsEveryModuleOfThePackage() throws IOException {
        try (Stream<Path> sources = Files.list(Path.of("src/main/resources/org/kindling/web/kindling"))) {
            assertThat(sources.map(source -> "kindling/" + source.getFileName()))
                    .contains("kindling/topics.js")
                    .isSubsetOf(WalletFiles.withWholePackage().stream()
                            .map(WalletFiles.Entry::path)
                            .toList());
        }
    }

    @Test
    void everyFaultOfATransactionThatThePageCanMakeHasASentence() {
        Set<Fault> faults = EnumSet.range(Fault.TRANSACTION_OF_ANOTHER_NETWORK, Fault.TOO_MANY_UNSETTLED);
        faults.addAll(EnumSet.range(Fault.RULES_TOO_OLD, Fault.NOT_INHERITED));
        faults.addAll(EnumSet.range(Fault.NO_TREASURY, Fault.SIGNER_REMOVED));
        faults.addAll(EnumSet.range(Fault.UNKNOWN_PLEDGE, Fault.CHILD_ENDED));
        faults.removeIf(fault -> fault.name().matches("STAK.*|VALIDATOR_.*"));
        String refusals = WalletFiles.all().stream()
                .filter(file -> file.path().equals("wallet/refusals.js"))
                .map(file -> new String(file.content().toArray(), StandardCharsets.UTF_8))
                .findFirst()
                .orElseThrow();

        assertThat(refusals.split("[\\s']+", -1))
                .containsAll(faults.stream().map(Fault::slug).toList());
    }

    @Test
    void theFirstLoadAndAllFilesArriveInTimeOverASlowConnection() throws IOException {
        Map<String, WalletFiles.Entry> all =
                WalletFiles.all().stream().collect(Collectors.toMap(WalletFiles.Entry::path, file -> file));
        List<String> first = new ArrayList<>(List.of(WalletFiles.PAGE));
        for (int next = 0; next < first.size(); next++) {
            if (!first.get(next).startsWith("lib/")) {
                first.addAll(named(all.get(first.get(next)), IMPORT)
                        .distinct()
                        .filter(path -> !first.contains(path))
                        .toList());
            }
        }

        assertThat(first).contains("wallet/home.js").doesNotContain("wallet/till.js", "kindling/partners.js");
        assertThat(transferTime(first.stream().map(all::get).toList())).isLessThan(FIRST_SCREEN_MAX);
        assertThat(transferTime(WalletFiles.all())).isLessThan(ALL_FILES_MAX);
    }

    private static Stream<String> named(WalletFiles.Entry file, Pattern pattern) {
        return pattern.matcher(new String(file.content().toArray(), StandardCharsets.UTF_8))
                .results()
                .map(found -> URI.create(file.path()).resolve(found.group(1)).toString());
    }

    private static Duration transferTime(List<WalletFiles.Entry> files) throws IOException {
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        for (WalletFiles.Entry file : files) {
            try (GZIPOutputStream out = new GZIPOutputStream(sent)) {
                out.write(file.content().toArray());
            }
        }
        return Duration.ofSeconds(sent.size()).dividedBy(BYTES_PER_SECOND);
    }
}

package org.kindling.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Fault;

class WalletFilesTest {
    private static final Pattern IMPORT = Pattern.compile("(?:from |import |src=|href=|new URL\\()['\"]([^'\"]+)['\"]");

    @Test
    void everyFileThatThePageLoadsIsAmongThem() {
        List<String> paths =
                WalletFiles.all().stream().map(WalletFiles.Entry::path).toList();

        List<String> loaded = WalletFiles.all().stream()
                .filter(file -> !file.path().startsWith("lib/"))
                .flatMap(file -> IMPORT.matcher(new String(file.content().toArray(), StandardCharsets.UTF_8))
                        .results()
                        .map(found ->
                                URI.create(file.path()).resolve(found.group(1)).toString()))
                .toList();

        assertThat(loaded).contains("lib/nacl.js", "wallet/main.js").isSubsetOf(paths);
    }

    @Test
    void everyFaultOfATransactionThatThePageCanMakeHasASentence() {
        Set<Fault> faults = EnumSet.range(Fault.TRANSACTION_OF_ANOTHER_NETWORK, Fault.TOO_MANY_UNSETTLED);
        faults.addAll(EnumSet.range(Fault.RULES_TOO_OLD, Fault.NOT_INHERITED));
        faults.addAll(EnumSet.range(Fault.NO_TREASURY, Fault.SIGNER_REMOVED));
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
    void allTogetherAreSmallEnoughForAPhone() throws IOException {
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        for (WalletFiles.Entry file : WalletFiles.all()) {
            try (GZIPOutputStream out = new GZIPOutputStream(sent)) {
                out.write(file.content().toArray());
            }
        }

        assertThat(sent.size()).isLessThan(240_000);
    }
}

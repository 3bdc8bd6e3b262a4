package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.cli.FleetTools.attempt;
import static org.kindling.cli.FleetTools.succeeded;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code kindling-keys} of the image. */
final class FleetKeysIT {
    @TempDir
    Path from;

    @TempDir
    Path to;

    @ParameterizedTest
    @CsvSource({
        "network.spec validator-2.wallet founder.wallet, founder.wallet is no key of a validator",
        "validator-2.wallet, name no network",
        "network.spec validator-1.wallet, lack validator-2.wallet"
    })
    void wrongFilesAreRefused(String files, String reason) throws Exception {
        CommandOutput output = provide(files);

        assertThat(output.exitCode()).isEqualTo(4);
        assertThat(output.err()).contains(reason);
        assertThat(to).isEmptyDirectory();
    }

    @Test
    void aValidatorGetsItsOwnKeyAndLosesWhatWasRemoved() throws Exception {
        Files.createFile(to.resolve("founders.capsule"));

        succeeded(provide("join.capsule validator-1.wallet validator-2.wallet passphrase"));

        assertThat(to.toFile().list()).containsOnly("join.capsule", "validator-2.wallet", "passphrase", "options");
        assertThat(Files.readAllLines(to.resolve("options")))
                .containsExactly(
                        "--join=/keys/join.capsule",
                        "--validator=/keys/validator-2.wallet",
                        "--passphrase-file=/keys/passphrase");
    }

    private CommandOutput provide(String files) throws Exception {
        for (String name : files.split(" ", -1)) {
            Files.createFile(from.resolve(name));
        }
        return attempt(from, List.of("sh", FleetTools.PACKAGE + "/image/kindling-keys", ".", to.toString(), "2"));
    }
}

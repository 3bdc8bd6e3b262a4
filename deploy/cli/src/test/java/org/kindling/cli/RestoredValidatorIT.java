package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.shell.disk.store.SignerFile;
import org.kindling.tracker.Patience;

/**
 * A validator whose machine was restored as a whole: data directory, wallet and the record beside the wallet come from
 * the same backup, which is older than its last votes.
 */
@Tag("processes")
final class RestoredValidatorIT {
    private static final String WALLET = "village/validator-2.wallet";
    /** A validator without any peer signs after ten slots of a second, unless its history is incomplete. */
    private static final Duration ISOLATION = Duration.ofSeconds(15);

    @TempDir
    private Path directory;

    @ParameterizedTest(name = "marked by hand: {0}")
    @ValueSource(booleans = {false, true})
    void itSignsNothingAloneAndNeverContradictsItself(boolean isImage) throws Exception {
        try (TestNetwork network = Networks.validatorsInJvm(2, directory, "--slot 1s")) {
            network.peer(2).awaitNewFinalBlock();
            if (isImage) {
                network.peer(2).stop();
                network.peer(2).copyDisk();
            } else {
                network.play("peer-2$ backup ~/copy");
            }
            copy(WALLET, "copy.wallet");
            copy(WALLET + ".peer", "copy.wallet.peer");
            if (isImage) {
                network.peer(2).serve("--tracker %s", network.tracker());
            }
            network.peer(2).awaitNewFinalBlock();
            network.peer(2).awaitNewFinalBlock();
            network.peer(1).kill();
            network.peer(2).kill();

            if (isImage) {
                network.peer(2).restoreDisk();
                Files.createFile(directory.resolve("peer-2/backup.mark"));
            } else {
                network.peer(2).loseDisk();
                Files.move(directory.resolve("copy"), directory.resolve("peer-2"));
            }
            copy("copy.wallet", WALLET);
            copy("copy.wallet.peer", WALLET + ".peer");
            network.peer(2).serve("");
            Instant isolatedUntil = Instant.now().plus(ISOLATION);
            Patience.until("it was alone for long", () -> Instant.now().isAfter(isolatedUntil));
            assertThat(directory.resolve(WALLET + ".peer"))
                    .hasSameTextualContentAs(directory.resolve("copy.wallet.peer"));

            network.peer(1).serve("--tracker %s", network.tracker());
            network.peer(1).awaitNewFinalBlock();
            network.peer(2).awaitNewFinalBlock();
            assertThat(network.story()).doesNotContain("guilty-validator", "finality-conflict");
            assertThat(directory.resolve("peer-2/backup.mark")).doesNotExist();
        }
    }

    @Test
    void afterACrashTheRecordBesideTheWalletHasEveryVoteThatOthersCounted() throws Exception {
        try (TestNetwork network = Networks.validatorsInJvm(2, directory, "--slot 1s")) {
            network.peer(1).awaitNewFinalBlock();
            network.peer(1).awaitNewFinalBlock();
            network.peer(2).kill();

            long lastFinal =
                    network.peer(1).finality().requiredAt("/final/slot").asLong();
            SignerFile record =
                    SignerFile.read(directory.resolve(WALLET + ".peer")).orElseThrow();
            assertThat(record.signed().orElseThrow().source().value()).isGreaterThanOrEqualTo(lastFinal);
        }
    }

    private void copy(String from, String to) throws Exception {
        Files.copy(
                directory.resolve(from),
                directory.resolve(to),
                StandardCopyOption.REPLACE_EXISTING,
                StandardCopyOption.COPY_ATTRIBUTES);
    }
}

package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.shell.disk.store.PeerFiles;

/** A validator whose node key and wallet are encrypted. */
@Tag("processes")
final class EncryptedKeysIT {
    /** Runs a command with the passphrase as descriptor 3, which can be read once. */
    private static final List<String> WITH_PASSPHRASE = List.of("bash", "-c", "exec \"$@\" 3< <(cat secret)", "bash");

    @TempDir
    private Path directory;

    @Test
    void onePassphraseOpensBothKeysOfAValidator() throws Exception {
        Files.writeString(directory.resolve("secret"), "correct horse");
        InJvm.run(directory, "network", "create", "village", "--out", "village");
        try (PeerFiles data = PeerFiles.open(directory.resolve("me"), report -> {})) {
            data.nodeKey(new SecureRandom());
        }
        String node = PeerFiles.nodeId(directory.resolve("me")).orElseThrow().hex();
        for (String key : List.of("me", "village/validator-1.wallet")) {
            Kindling.Said said = InJvm.run(directory, "wallet", "passphrase", key, "--new-passphrase-file", "secret");
            assertThat(said.exitCode()).as(said.err()).isZero();
        }

        try (Kindling peer = Kindling.start(
                WITH_PASSPHRASE,
                directory,
                "peer",
                "--network",
                "village",
                "--data",
                "me",
                "--validator",
                "village/validator-1.wallet",
                "--passphrase-file",
                "/dev/fd/3",
                "--json")) {
            JsonNode started = peer.ready();

            assertThat(started.path("node").asText()).isEqualTo(node);
            assertThat(started.path("validator").path("share").asDouble()).isEqualTo(1);
            assertThat(InJvm.ask(directory, "status", "--data", "me", "--json")
                            .path("node")
                            .asText())
                    .isEqualTo(node);
        }
    }
}

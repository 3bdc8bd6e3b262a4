package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.shell.disk.store.PeerFiles;

/** Commands touch only what they create. */
final class OtherFilesIT {
    @TempDir
    private Path directory;

    private Path mine(String name) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, "mine");
    }

    @Test
    void copiesLeaveNeighboursWithSimilarNamesAndNothingElse() throws Exception {
        List<Path> neighbours = List.of(mine("copy.new/a"), mine("net.new"), mine("net.ledger/a"), mine("other.new/a"));
        try (TestNetwork club = Networks.withOneValidator(directory, "--profile open")) {
            club.me().stop();

            club.play("""
                    me$ backup ~/copy
                    me$ network export ~/net
                    other$ network import ~/net
                    """);
        }

        assertThat(neighbours).allSatisfy(file -> assertThat(file).hasContent("mine"));
        assertThat(directory.toFile().list())
                .containsExactlyInAnyOrder(
                        "club", "me", "copy", "copy.new", "net", "net.new", "net.ledger", "other", "other.new");
    }

    @Test
    void aValidatorLeavesOtherFilesBesideItsWallet() throws Exception {
        List<Path> neighbours = List.of(mine("club/validator-1.wallet.peer"), mine("club/validator-1.wallet.peer.new"));

        Networks.withOneValidator(directory, "--profile open").close();

        assertThat(neighbours).allSatisfy(file -> assertThat(file).hasContent("mine"));
    }

    @Test
    void aCapsuleFileReplacesAFileOnlyOnRequest() throws Exception {
        Path file = mine("net.capsule");
        try (TestNetwork club = Networks.withOneValidator(directory, "--profile open")) {
            String api = club.me().api().base();

            assertThat(CommandOutput.by("capsule", "--api", api, "--file", file.toString())
                            .err())
                    .contains("--overwrite");
            assertThat(file).hasContent("mine");
            club.run("capsule --api %s --file %s --overwrite", api, file).ok();
            assertThat(Files.size(file)).isGreaterThan("mine".length());
        }
    }

    @Test
    void reportsAndManualPagesReplaceNothing() throws Exception {
        List<Path> files = List.of(mine("runs.csv"), mine("kindling-peer.1"));

        assertThat(CommandOutput.by("compare", "--out", directory.toString()).err())
                .contains("runs.csv", "--overwrite");
        assertThat(CommandOutput.by("man-pages", directory.toString()).err())
                .contains("kindling-peer.1", "--overwrite");

        assertThat(files).allSatisfy(file -> assertThat(file).hasContent("mine"));
        assertThat(directory.toFile().list()).hasSize(2);
    }

    @Test
    void aNetworkIsCreatedWithAllItsFilesOrNone() throws Exception {
        Path taken = mine("founders.capsule");

        CommandOutput output =
                CommandOutput.by("network", "create", "club", "--profile", "private", "--out", directory.toString());

        assertThat(output.err()).contains(taken + "' already exists");
        assertThat(directory.toFile().list()).containsExactly("founders.capsule");
    }

    @Test
    void aNewPassphraseLeavesTheFileBesideTheWallet() throws Exception {
        Path neighbour = mine("my.wallet.new");
        Path wallet = directory.resolve("my.wallet");
        CommandOutput.by("wallet", "new", wallet.toString()).ok();

        CommandOutput.by(
                        "wallet",
                        "passphrase",
                        wallet.toString(),
                        "--new-passphrase-file",
                        Files.writeString(directory.resolve("words"), "a long passphrase")
                                .toString())
                .ok();

        assertThat(neighbour).hasContent("mine");
    }

    @Test
    void aPeerRefusesADirectoryInWhichItWouldChangeFilesOfTheUser() throws Exception {
        for (Path file : List.of(mine("a/lock"), mine("b/snapshots"))) {
            Files.setPosixFilePermissions(file.getParent(), PosixFilePermissions.fromString("rwx------"));

            assertThatThrownBy(() -> PeerFiles.open(file.getParent(), report -> {}))
                    .hasMessageContaining("move it away");
            assertThat(file).hasContent("mine");
        }
    }
}

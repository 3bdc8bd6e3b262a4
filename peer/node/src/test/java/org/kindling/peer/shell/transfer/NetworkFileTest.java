package org.kindling.peer.shell.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.files.FileHash;
import org.kindling.files.NewerFormat;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.shell.disk.LongChain;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.ledger.BlockHeader;

/** Moving a network in a file, and files that are not intact. */
final class NetworkFileTest {
    private static final int SHA_256_BYTES = 32;

    @TempDir
    private Path directory;

    @Test
    void aNewPeerHasTheWholeChainAndAnIdentityOfItsOwn() throws IOException {
        BlockHeader tip = LongChain.write(directory.resolve("old"), 2_000);

        export();
        NetworkFile.Summary imported = imported("new");

        assertThat(imported.block()).isEqualTo(tip.id());
        assertThat(PeerFiles.nodeId(directory.resolve("new")))
                .isPresent()
                .isNotEqualTo(PeerFiles.nodeId(directory.resolve("old")));
        try (PeerFiles data = PeerFiles.open(directory.resolve("new"), report -> {});
                Store store = data.store(imported.spec(), Runnable::run)) {
            StoredState state = store.storedState();
            assertThat(store.archive().frozen().height()).isEqualTo(768);
            assertThat(state.headers().get(state.headers().size() - 1)).isEqualTo(tip);
            assertThat(state.snapshot().orElseThrow().height().value()).isEqualTo(1_936);
        }
    }

    @Test
    void aRejoinThatIsRefusedChangesNothing() throws IOException {
        Path data = directory.resolve("old");
        LongChain.write(data, 3);
        export();
        String[] before = data.toFile().list();
        NetworkRejoin rejoin = new NetworkRejoin(data, file());

        assertThatThrownBy(rejoin::run).isInstanceOf(LedgerComparison.Mismatch.class);
        Files.write(file(), Arrays.copyOf(Files.readAllBytes(file()), 100));
        assertThatThrownBy(rejoin::run).isInstanceOf(NetworkFile.Invalid.class);

        assertThat(data.toFile().list()).containsExactlyInAnyOrder(before);
    }

    @Test
    void onlyTheOwnerCanReadTheFileAndNothingElseIsLeft() throws IOException {
        LongChain.write(directory.resolve("old"), 3);

        export();

        assertThat(Files.getPosixFilePermissions(file())).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(names()).containsExactlyInAnyOrder("old", "network");
        assertThatThrownBy(this::export).hasMessageContaining("network' already exists; choose another name");
        assertThatThrownBy(() -> imported("old")).hasMessageContaining("old' already exists; choose another directory");
    }

    @Test
    void aDamagedOrTruncatedFileCreatesNothing() throws IOException {
        LongChain.write(directory.resolve("old"), 3);
        export();
        byte[] intact = Files.readAllBytes(file());

        for (int i = 0; i < intact.length; i += 7) {
            byte[] flipped = intact.clone();
            flipped[i] ^= 1;
            Files.write(file(), flipped);
            assertThatThrownBy(() -> imported("new")).as("bit %s", 8 * i).isInstanceOf(IOException.class);
            Files.write(file(), Arrays.copyOf(intact, i));
            assertThatThrownBy(() -> imported("new")).isInstanceOf(NetworkFile.Invalid.class);
            assertThat(names()).containsExactlyInAnyOrder("old", "network");
        }
    }

    @Test
    void aMissingBlockIsNoticedEvenIfTheChecksumMatches() throws IOException {
        LongChain.write(directory.resolve("old"), 3);
        export();
        ByteBuffer file = ByteBuffer.wrap(Files.readAllBytes(file()));
        int height = Long.BYTES + 2 * Integer.BYTES + file.getInt(Long.BYTES + Integer.BYTES);
        int first = height + Long.BYTES;
        int second = first + Integer.BYTES + file.getInt(first);
        byte[] content = ByteBuffer.allocate(file.capacity() - SHA_256_BYTES - (second - first))
                .put(file.slice(0, height))
                .putLong(2)
                .put(file.slice(second, file.capacity() - SHA_256_BYTES - second))
                .array();
        Files.write(file(), content);
        Files.write(file(), FileHash.newDigest().digest(content), StandardOpenOption.APPEND);

        assertThatThrownBy(() -> imported("new"))
                .isInstanceOf(NetworkFile.Invalid.class)
                .hasMessageContaining("the block at height 1 is invalid")
                .hasMessageContaining("nothing was imported");
    }

    @Test
    void anotherKindOfFileAndALaterFormatAreNamed() throws IOException {
        LongChain.write(directory.resolve("old"), 3);
        export();
        byte[] later = Files.readAllBytes(file());
        later[Long.BYTES + Integer.BYTES - 1] = 2;

        Files.write(file(), later);
        assertThatThrownBy(() -> imported("new"))
                .isInstanceOf(NewerFormat.class)
                .hasMessageContaining("has format 2, and this version of kindling reads format 1");
        Files.writeString(file(), "a letter to a friend");
        assertThatThrownBy(() -> imported("new")).hasMessageContaining("is no exported network; create one with");
    }

    private void export() throws IOException {
        new NetworkExport(directory.resolve("old"), file()).run(percent -> {});
    }

    private NetworkFile.Summary imported(String data) throws IOException {
        return new NetworkImport(file(), directory.resolve(data)).run(percent -> {});
    }

    private Path file() {
        return directory.resolve("network");
    }

    private Stream<String> names() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList().stream();
        }
    }
}

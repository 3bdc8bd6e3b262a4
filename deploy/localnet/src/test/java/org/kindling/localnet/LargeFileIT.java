package org.kindling.localnet;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.client.KindlingClient;
import org.kindling.client.file.FileProgress;
import org.kindling.client.file.LocalFile;
import org.kindling.client.file.SharedFiles;
import org.kindling.peer.boundary.file.FileSettings;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.SignatureRule;

/** A file that is large enough for parts of 4 MiB, and for the reuse of arrays at both peers. */
@Tag("processes")
final class LargeFileIT {
    private static final int MIB = 40;

    @Test
    void itIsAddedInFewRequestsAndCopiedOnce(@TempDir Path directory) throws Exception {
        SignatureRule _ = SignatureRule.best(); // loads the native SHA-256
        int size = (MIB << 20) + 1;
        Path video = Files.write(
                directory.resolve("video"), Bytes.random(new Random(1), size).unwrap());
        try (LocalNetwork club = LocalNetwork.builder(directory.resolve("net"))
                .peers(2)
                .membersOnly(true)
                .slot(Duration.ofMillis(500))
                .files(FileSettings.of(size))
                .start()) {
            KindlingClient client = club.peer(0).client();
            AtomicInteger parts = new AtomicInteger();

            SharedFiles.Added added = client.files()
                    .withProgress(
                            (stage, done, total) -> parts.addAndGet(stage == FileProgress.Stage.UPLOADING ? 1 : 0))
                    .add(client.fileSigner(club.wallet(0)), LocalFile.all(video));
            client.files().awaitCopies(added.files(), 1, Duration.ofSeconds(90));
            club.peer(1)
                    .client()
                    .files()
                    .getAs(added.files().get(0), directory.resolve("copy"), SharedFiles.Existing.KEEP);

            assertThat(parts).hasValueLessThan(MIB);
            assertThat(added.uploadedBytes()).isEqualTo(size);
            assertThat(Files.mismatch(video, directory.resolve("copy"))).isNegative();
            assertThat(club.peer(1)
                            .api()
                            .status()
                            .files()
                            .orElseThrow()
                            .activity()
                            .receivedBytes())
                    .isEqualTo(size);
        }
    }
}

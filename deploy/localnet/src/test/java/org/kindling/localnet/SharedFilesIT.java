package org.kindling.localnet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.FilesAnswer;
import org.kindling.api.file.UploadAnswer;
import org.kindling.client.KindlingClient;
import org.kindling.client.PeerClient;
import org.kindling.client.WaitTarget;
import org.kindling.client.file.FileException;
import org.kindling.client.file.FilePeer;
import org.kindling.client.file.FileProgress;
import org.kindling.client.file.FileQuery;
import org.kindling.client.file.FileSigner;
import org.kindling.client.file.LocalFile;
import org.kindling.client.file.SharedFiles;
import org.kindling.client.file.SharedFiles.Existing;
import org.kindling.client.wallet.Wallet;
import org.kindling.peer.boundary.file.FileSettings;
import org.kindling.protocol.crypto.Hash;

/** The files of a club through the Java client. */
final class SharedFilesIT {

    private static final Duration WAIT = Duration.ofSeconds(90);
    private static final int LARGE_BYTES = UploadAnswer.BYTES_MAX + 300_001;

    @TempDir
    private Path directory;

    private LocalNetwork club;
    private SharedFiles files;
    private FileSigner admin;

    /** Ends a call as a killed program would. */
    private static final class Stop extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    @Test
    void aFolderIsAddedCopiedFetchedAndRemoved() throws Exception {
        try (LocalNetwork network = LocalNetwork.builder(directory.resolve("net"))
                .peers(2)
                .membersOnly(true)
                .slot(Duration.ofMillis(250))
                .files(FileSettings.of(8 << 20))
                .start()) {
            club = network;
            KindlingClient client = club.peer(0).client();
            files = client.files();
            admin = client.fileSigner(club.wallet(0));
            Path folder = folder();

            List<FileAnswer> added = anInterruptedAdditionContinues(folder);
            anInterruptedDownloadContinues(added, folder);
            nothingIsOverwrittenOrWrittenOutside(added);
            refusalsComeBeforeSigning(client, added.get(0));
            aRecordWithoutEffectIsNoSuccess(added.get(0));
            removalsCanBeUndoneUntilTheErasure(added.get(0));
            aReplacedBlockIsNoRefusal(client);
        }
    }

    private void aReplacedBlockIsNoRefusal(KindlingClient client) throws IOException {
        Path report = Files.writeString(directory.resolve("report"), "report");

        List<FileAnswer> added =
                withReplacedBlock(client).add(admin, LocalFile.all(report)).files();

        assertThat(added).singleElement().matches(FileAnswer::isWhole);
        List<Hash> id = List.of(added.get(0).id());
        assertThat(withReplacedBlock(client).remove(admin, id).files())
                .extracting(FileAnswer::state)
                .containsExactly(FileAnswer.State.REMOVED);
        assertThat(withReplacedBlock(client).restore(admin, id).files())
                .extracting(FileAnswer::state)
                .containsExactly(FileAnswer.State.PRESENT);
        assertThat(withReplacedBlock(client).erase(admin, id).files())
                .extracting(FileAnswer::state)
                .containsExactly(FileAnswer.State.ERASED);
    }

    /** The first list after the block of a record is the one before it, as if another block had taken its place. */
    @SuppressWarnings("deprecation")
    private static SharedFiles withReplacedBlock(KindlingClient client) {
        return new SharedFiles(new FilePeer() {
            private int waits;
            private FilesAnswer before;

            @Override
            public <T> T call(Call<T> call) throws IOException {
                return call.on(client.peer());
            }

            @Override
            public FilesAnswer page(ApiRoute.Target<Void, FilesAnswer> target) throws IOException {
                FilesAnswer page = client.peer().call(target);
                if (before == null) {
                    before = page;
                }
                return waits == 1 ? before : page;
            }

            @Override
            public void await(Hash transaction) throws IOException {
                client.await(transaction, new WaitTarget.Available(1), WAIT);
                waits++;
            }

            @Override
            public int uploadBytes() {
                return UploadAnswer.BYTES_MAX;
            }
        });
    }

    /** The ledger accepts the record of a member who may not change the file, and ignores it. */
    private void aRecordWithoutEffectIsNoSuccess(FileAnswer file) throws IOException {
        FileSigner member = club.peer(0).client().fileSigner(club.wallet(1));

        assertThatThrownBy(() -> files.erase(new FileSigner(admin.owner(), member.sender()), List.of(file.id())))
                .isInstanceOf(FileException.class)
                .hasMessageContaining("has left 1 of 1 files unchanged");
    }

    private Path folder() throws IOException {
        Path folder = Files.createDirectories(directory.resolve("minutes"));
        byte[] large = new byte[LARGE_BYTES];
        new Random(1).nextBytes(large);
        Files.writeString(folder.resolve("agenda.html"), "<script>alert(1)</script>");
        Files.write(folder.resolve("empty"), new byte[0]);
        Files.write(Files.createDirectory(folder.resolve("photos")).resolve("hall.jpg"), large);
        return folder;
    }

    private SharedFiles stoppingAfter(FileProgress.Stage wanted, long bytes) {
        return files.withProgress((stage, done, total) -> {
            if (stage == wanted && done >= bytes) {
                throw new Stop();
            }
        });
    }

    private List<FileAnswer> anInterruptedAdditionContinues(Path folder) throws IOException {
        List<LocalFile> local = LocalFile.all(folder);
        assertThatThrownBy(() -> stoppingAfter(FileProgress.Stage.UPLOADING, UploadAnswer.BYTES_MAX)
                        .add(admin, local))
                .isInstanceOf(Stop.class);

        SharedFiles.Added added = files.add(admin, local);

        assertThat(added.transactions()).as("further records").isEmpty();
        assertThat(added.uploadedBytes()).isBetween(300_001L, 300_100L);
        assertThat(added.files())
                .extracting(FileAnswer::name)
                .containsExactly("minutes/agenda.html", "minutes/empty", "minutes/photos/hall.jpg");
        assertThat(files.awaitCopies(added.files(), 1, WAIT)).allMatch(file -> file.isWhole() && !file.tooFew());
        assertThat(files.list(FileQuery.PRESENT.named("minutes/photos"))).hasSize(1);
        assertThat(club.peer(0).api().status().files().orElseThrow().count()).isEqualTo(3);
        return added.files();
    }

    private void anInterruptedDownloadContinues(List<FileAnswer> added, Path folder) throws IOException {
        Path target = directory.resolve("fetched");
        Path photo = target.resolve("minutes/photos/hall.jpg");
        assertThatThrownBy(() ->
                        stoppingAfter(FileProgress.Stage.DOWNLOADING, 1_000_000).get(added, target, Existing.KEEP))
                .isInstanceOf(Stop.class);
        assertThat(photo).doesNotExist();
        assertThat(Files.size(only(photo.resolveSibling("")))).isBetween(900_000L, LARGE_BYTES - 1L);

        club.peer(1).client().files().get(added, target, Existing.KEEP);

        assertThat(only(photo.resolveSibling("")))
                .isEqualTo(photo)
                .hasSameBinaryContentAs(folder.resolve("photos/hall.jpg"));
        assertThat(target.resolve("minutes/empty")).isEmptyFile();
        assertThat(files.get(added, target, Existing.KEEP)).allMatch(SharedFiles.Saved::wasThere);
    }

    private static Path only(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            List<Path> all = entries.toList();
            assertThat(all).hasSize(1);
            return all.get(0);
        }
    }

    private void nothingIsOverwrittenOrWrittenOutside(List<FileAnswer> added) throws IOException {
        Path mine = Files.writeString(directory.resolve("mine"), "my notes");
        assertRefused(() -> files.getAs(added.get(0), mine, Existing.KEEP), FileException.Reason.TARGET_TAKEN);
        assertThat(mine).hasContent("my notes");
        files.getAs(added.get(0), mine, Existing.REPLACE);
        assertThat(mine).content().contains("script");

        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        Path linked = Files.createDirectory(directory.resolve("linked"));
        Files.createSymbolicLink(linked.resolve("minutes"), elsewhere);
        assertRefused(() -> files.get(added, linked, Existing.REPLACE), FileException.Reason.TARGET_BLOCKED);
        assertThat(elsewhere).isEmptyDirectory();
    }

    private void refusalsComeBeforeSigning(KindlingClient client, FileAnswer file) throws IOException {
        FileSigner stranger = new FileSigner(Wallet.generate().publicKey(), record -> {
            throw new AssertionError("signed: " + record);
        });
        Path video = Files.write(directory.resolve("video"), new byte[9 << 20]);

        assertRefused(() -> files.add(stranger, LocalFile.all(video)), FileException.Reason.NO_ROOM);
        assertRefused(
                () -> files.add(stranger, List.of(new LocalFile(video, "../video"))), FileException.Reason.UNSUITABLE);
        assertRefused(() -> files.remove(stranger, List.of(file.id())), FileException.Reason.NOT_PERMITTED);
        assertRefused(() -> files.remove(stranger, List.of(Hash.ZERO)), FileException.Reason.UNLISTED);
        assertThatThrownBy(() -> PeerClient.of(client.peer().url())
                        .call(PeerRoutes.FILE_CONTENT.at(file.id().hex())))
                .hasMessageContaining("api.token");
    }

    private void removalsCanBeUndoneUntilTheErasure(FileAnswer file) throws IOException {
        List<Hash> id = List.of(file.id());

        assertThat(files.remove(admin, id).files())
                .extracting(FileAnswer::state)
                .containsExactly(FileAnswer.State.REMOVED);
        assertThat(files.list(FileQuery.PRESENT)).hasSize(2);
        assertThat(files.remove(admin, id).transactions()).isEmpty();
        assertThat(files.restore(admin, id).files())
                .extracting(FileAnswer::state)
                .containsExactly(FileAnswer.State.PRESENT);
        assertThat(files.erase(admin, id).files())
                .extracting(FileAnswer::state)
                .containsExactly(FileAnswer.State.ERASED);
        assertRefused(() -> files.restore(admin, id), FileException.Reason.UNLISTED);
        assertThatThrownBy(() -> files.getAs(file, directory.resolve("erased"), Existing.KEEP))
                .hasMessageContaining("is erased");
    }

    private static void assertRefused(ThrowingCallable call, FileException.Reason reason) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        FileException.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason));
    }
}

package org.kindling.peer.shell.disk.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclFileAttributeView;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.files.DirectoryLock;
import org.kindling.files.Draft;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.shell.disk.RecordedReports;
import org.kindling.peer.shell.disk.TestBlocks;
import org.kindling.peer.shell.disk.log.ChannelFile;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Transaction;

/** The files of a peer on file systems without POSIX attributes: with ACLs as NTFS, and with neither as FAT. */
final class WindowsFilesTest {
    private final RecordedReports reports = new RecordedReports();

    @ParameterizedTest
    @ValueSource(strings = {"acl", "basic"})
    void aDataDirectoryIsCreatedLockedAndOpenedAgain(String attributes) throws IOException {
        try (FileSystem disk = windows(attributes)) {
            Path data = disk.getPath("D:\\club\\my peer");
            KeyPair key;
            try (PeerFiles directory = PeerFiles.open(data, reports)) {
                key = directory.nodeKey(new SecureRandom());
                directory.apiToken(new SecureRandom());

                assertThatThrownBy(() -> PeerFiles.open(data, reports)).isInstanceOf(DirectoryLock.InUse.class);
            }

            try (PeerFiles again = PeerFiles.open(data, reports)) {
                assertThat(again.nodeKey(new SecureRandom()).publicKey()).isEqualTo(key.publicKey());
            }
            assertThat(reports.lines()).isEmpty();
        }
    }

    @Test
    void onlyTheOwnerIsInTheAclOfADataDirectoryAndItsFiles() throws IOException {
        try (FileSystem disk = windows("acl");
                PeerFiles directory = PeerFiles.open(disk.getPath("D:\\peer"), reports)) {
            directory.nodeKey(new SecureRandom());
            directory.apiToken(new SecureRandom());

            try (Stream<Path> files = Files.walk(disk.getPath("D:\\peer"))) {
                assertThat(files).hasSizeGreaterThan(3).allSatisfy(WindowsFilesTest::assertOwnerOnly);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"acl", "basic"})
    void aSecretIsReplacedAndAcceptedWithoutLeftovers(String attributes) throws IOException {
        try (FileSystem disk = windows(attributes)) {
            Path file = disk.getPath("D:\\keys\\anna.wallet");

            Draft.rewrite(file, new byte[] {1});
            PrivateFiles.rewriteForOwner(file, new byte[] {2});
            PrivateFiles.requirePrivate(file);

            assertThat(Files.readAllBytes(file)).containsExactly(2);
            assertThat(PrivateFiles.isReadableByAll(file)).isFalse();
            try (Stream<Path> files = Files.list(file.getParent())) {
                assertThat(files).containsExactly(file);
            }
        }
    }

    @Test
    void aLogIsRewrittenAndContinued() throws IOException {
        Transaction first = TestBlocks.transaction(1);
        Transaction second = TestBlocks.transaction(2);
        try (FileSystem disk = windows("acl");
                OwnLog log =
                        OwnLog.open(disk.getPath("D:\\own.log"), TestBlocks.SPEC.id(), ChannelFile::open, reports)) {
            log.append(List.of(first), 0, LastSigned.NOTHING, List.of());

            log.forget(Set.of(first.id()));
            log.append(List.of(second), 0, LastSigned.NOTHING, List.of());

            assertThat(log.transactions()).containsExactly(second);
            assertOwnerOnly(disk.getPath("D:\\own.log"));
        }
    }

    private static void assertOwnerOnly(Path file) throws IOException {
        assertThat(Files.getFileAttributeView(file, AclFileAttributeView.class).getAcl())
                .as("ACL of %s", file)
                .extracting(AclEntry::principal)
                .containsExactly(Files.getOwner(file));
    }

    private static FileSystem windows(String attributes) {
        return Jimfs.newFileSystem(Configuration.windows().toBuilder()
                .setRoots("D:\\")
                .setWorkingDirectory("D:\\")
                .setAttributeViews("basic", "owner", attributes)
                .build());
    }
}

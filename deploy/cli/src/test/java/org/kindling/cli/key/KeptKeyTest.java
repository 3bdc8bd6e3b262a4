package org.kindling.cli.key;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.client.wallet.WalletFile;
import org.kindling.peer.shell.Production;
import org.kindling.peer.shell.disk.store.SignerFile;

final class KeptKeyTest {
    @TempDir
    private Path directory;

    @Test
    void theCopyFollowsTheEncryptionOfTheWallet() {
        Path wallet = create("private");
        Path copy = take(wallet, /* isLasting= */ true).orElseThrow();
        WalletFile.replace(wallet, WalletFile.read(wallet), Optional.of("four long words".toCharArray()));

        take(wallet, /* isLasting= */ false);

        assertThat(WalletFile.isEncrypted(copy)).isTrue();
    }

    @Test
    void neitherAKeyWithAStakeNorOneForASingleStartIsCopied() {
        assertThat(take(create("open"), /* isLasting= */ true)).isEmpty();
        assertThat(take(create("private"), /* isLasting= */ false)).isEmpty();
        assertThat(directory.resolve("me.validator")).doesNotExist();
    }

    @Test
    void aCopyThatReplacesALostOneCountsOnceItsPeerHasWrittenItsHistory() throws IOException {
        Path wallet = create("private");
        run("me", wallet);
        Files.move(directory.resolve("me.validator"), directory.resolve("gone"));

        take(wallet, /* isLasting= */ true);
        assertThat(kept("me").isCopyLost(wallet)).isTrue();

        run("me", wallet);
        assertThat(kept("me").isCopyLost(wallet)).isFalse();
    }

    @Test
    void aCopyThatARenameHasLeftBehindLeadsToItsSuccessorOrCountsAsLost() throws IOException {
        Path wallet = create("private");
        Path first = run("me", wallet);
        Path second = run("new", wallet);

        assertThat(kept("me").withCopies(first)).containsExactly(first, second);
        assertThat(kept("me").isCopyLost(first)).isFalse();
        Files.delete(second);
        assertThat(kept("me").isCopyLost(first)).isTrue();
    }

    @Test
    void aStartThatIsRefusedLeavesNothing() throws IOException {
        Path wallet = create("private");
        run("me", wallet);
        List<Path> before = files();
        List<String> said = new ArrayList<>();

        kept("backup").take(wallet, true, said::add).release();

        assertThat(files()).isEqualTo(before);
        assertThat(said).last().asString().contains(wallet + "' must stay where it is");
    }

    @Test
    void theFirstCopyOfAUsedKeyCountsAtOnceUnlessItsStartIsRefused() throws IOException {
        Path wallet = create("private");
        record("me", wallet);
        List<Path> before = files();
        kept("backup").take(wallet, true, message -> {}).release();
        assertThat(files()).isEqualTo(before);

        take(wallet, /* isLasting= */ true);

        assertThat(kept("me").isCopyLost(wallet)).isFalse();
        Files.move(directory.resolve("me.validator"), directory.resolve("moved.validator"));
        assertThat(kept("moved").isCopyLost(wallet)).isFalse();
    }

    @Test
    void theFirstCopyDoesNotCountBesideADirectoryThatHasNotSigned() throws IOException {
        Path wallet = create("private");
        record("me", wallet);

        Path copy = kept("backup").take(wallet, true, message -> {}).copy().orElseThrow();

        assertThat(kept("backup").isCopyLost(copy)).isTrue();
    }

    @Test
    void theCopyOfAStartThatWasKilledCountsNowhere() throws IOException {
        Path wallet = create("private");
        Path inUse = run("me", wallet);
        kept("backup").take(wallet, true, message -> {});

        Files.move(inUse.getParent(), directory.resolve("gone"));
        Files.move(directory.resolve("backup.validator"), inUse.getParent());

        assertThat(kept("me").isCopyLost(wallet)).isTrue();
        assertThat(kept("me").isCopyLost(inUse)).isTrue();
    }

    @Test
    void whereNoCopyCanBeWrittenATakeOverEndsTheDoubtOnlyOnceItHasSigned() throws IOException {
        Path wallet = create("private");
        Files.move(run("me", wallet).getParent(), directory.resolve("gone"));
        Files.createFile(directory.resolve("other.validator"));

        kept("other").take(wallet, true, message -> {}).release();
        assertThat(kept("other").isCopyLost(wallet)).isTrue();

        KeptKey.Taken taken = kept("other").take(wallet, true, message -> {});
        record("other", wallet);
        taken.release();
        assertThat(kept("other").isCopyLost(wallet)).isFalse();
    }

    @Test
    void aCopyIsNamedOnceAlsoIfALinkLeadsToIt() throws IOException {
        Path wallet = create("private");
        Files.createSymbolicLink(directory.resolve("link"), directory);
        run("link/me", wallet);

        assertThat(kept("me").withCopies(wallet)).hasSize(2);
    }

    /** Leaves the files that a peer in this directory leaves, and returns its copy. */
    private Path run(String data, Path wallet) throws IOException {
        KeptKey.Taken taken = kept(data).take(wallet, true, message -> {});
        record(data, wallet);
        taken.release();
        return taken.copy().orElseThrow();
    }

    private void record(String data, Path wallet) throws IOException {
        for (Path each : kept(data).withCopies(wallet)) {
            new SignerFile("ab", "cd", kept(data).data().toString(), Optional.empty())
                    .write(Production.signerRecordOf(each));
        }
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.sorted().toList();
        }
    }

    private KeptKey kept(String data) {
        return new KeptKey(directory.resolve(data));
    }

    private Path create(String profile) {
        Path keys = directory.resolve(profile);
        CommandOutput.by("network", "create", "club", "--profile", profile, "--out", keys.toString());
        return keys.resolve("validator-1.wallet");
    }

    private Optional<Path> take(Path wallet, boolean isLasting) {
        return kept("me").take(wallet, isLasting, message -> {}).copy();
    }
}

package org.kindling.cli.partner;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import org.kindling.cli.key.ValidatorKey;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.files.ChecksummedFile;
import org.kindling.files.DirectoryLock;
import org.kindling.files.FileFailure;
import org.kindling.files.NodeKeyFile;
import org.kindling.files.PrivateFiles;
import org.kindling.files.ScratchDirectory;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.peer.club.partners.PostDriver;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.NatOptions;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.Production;
import org.kindling.peer.shell.disk.store.PeerBackup;
import org.kindling.protocol.crypto.KeyPair;
import org.slf4j.LoggerFactory;

/** A peer of a child for one command: the one that runs in a directory, or one on loopback in this process. */
final class ChildPeer implements AutoCloseable {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    private final Deque<Runnable> closers = new ArrayDeque<>();
    private Path data;

    private ChildPeer(Path data) {
        this.data = data;
    }

    /** The first validator of a child, whose keys are in a directory. */
    static ChildPeer ofFounder(Path keys, Path data) {
        return unlessRunning(data, peer -> {
            Path wallet = StakeNetwork.keyFile(keys, 1);
            ValidatorKey validator = ValidatorKey.open(wallet);
            peer.closers.push(validator::close);
            peer.start(PeerOptions.in(data)
                    .of(NetworkFiles.read(keys))
                    .invitedBy(CapsuleArgument.read(
                            keys.resolve(NetworkFiles.FOUNDERS_FILE).toString()))
                    .validating(validator.key())
                    .recordingSignaturesIn(Production.signerRecordOf(wallet)));
        });
    }

    /** Leaves a directory without a running peer as it is, and needs none of its keys. */
    static ChildPeer ofCopy(Path data) {
        return unlessRunning(data, peer -> {
            try {
                ScratchDirectory scratch = ScratchDirectory.in(Path.of(System.getProperty("java.io.tmpdir")), "child");
                peer.closers.push(scratch::close);
                peer.data = scratch.path().resolve("copy");
                new PeerBackup(data).copyLedgerTo(peer.data);
                byte[] seed = KeyPair.generate(new SecureRandom()).seed().toArray();
                PrivateFiles.rewrite(
                        NodeKeyFile.in(peer.data).path(), ChecksummedFile.encoded(ChecksummedFile.VERSION, seed));
                if (Files.exists(data.resolve(PostDriver.CHOICES_FILE))) {
                    Files.copy(
                            data.resolve(PostDriver.CHOICES_FILE),
                            peer.data.resolve(PostDriver.CHOICES_FILE),
                            StandardCopyOption.REPLACE_EXISTING);
                }
            } catch (IOException e) {
                throw new CommandFailed(
                        ExitCode.FAILED, "'" + data + "' cannot be read as a copy: " + FileFailure.reason(e), e);
            }
            peer.start(PeerOptions.in(peer.data).notListening());
        });
    }

    private static ChildPeer unlessRunning(Path data, Consumer<ChildPeer> start) {
        ChildPeer peer = new ChildPeer(data);
        try {
            if (!DirectoryLock.isHeldElsewhere(data)) {
                start.accept(peer);
            }
            WaitOption.untilNothingMissing("the peer of the child", READY_TIMEOUT, () -> {
                peer.side().others();
                return Optional.empty();
            });
            return peer;
        } catch (RuntimeException e) {
            peer.close();
            throw e;
        }
    }

    private void start(PeerOptions options) {
        // Its warnings concern a peer that is meant to last.
        Logger log = (Logger) LoggerFactory.getLogger("org.kindling.peer");
        if (!log.isDebugEnabled()) {
            Level before = log.getLevel();
            closers.push(() -> log.setLevel(before));
            log.setLevel(Level.ERROR);
        }
        Facilities facilities = Facilities.open();
        closers.push(() -> Await.result(facilities.close(), "the workers did not stop"));
        try {
            RunningPeer running = RunningPeer.start(
                    facilities,
                    options.traversing(new NatOptions(/* isPunching= */ false, /* isMapping= */ false)),
                    RunningPeer.ApiAddress.ANY_LOOPBACK_PORT);
            closers.push(running::close);
        } catch (StartFailed e) {
            throw new CommandFailed(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    Side side() {
        return Side.in(data);
    }

    /** Whether it ends with the command. */
    boolean isTemporary() {
        return !closers.isEmpty();
    }

    @Override
    public void close() {
        while (!closers.isEmpty()) {
            closers.pop().run();
        }
    }
}

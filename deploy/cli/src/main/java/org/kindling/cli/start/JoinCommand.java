package org.kindling.cli.start;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.lifecycle.Service;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.cli.peer.PeerRun;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.ShellWord;
import org.kindling.files.FileFailure;
import org.kindling.files.NodeKeyFile;
import org.kindling.files.PrivateFiles;
import org.kindling.protocol.crypto.PublicKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling join}: runs the peer of an invited member, and remembers its options. */
@Service(Service.Kind.SINGLE)
@Command(
        name = "join",
        description = "Join a network by invitation, and run a peer until Ctrl-C or 'kindling stop'.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling join kindling:…",
            "  kindling join invitation.txt",
            "",
            "Later starts need only: kindling peer"
        })
public final class JoinCommand implements Runnable {
    @Parameters(
            paramLabel = "INVITATION",
            description =
                    "The invitation or published link, or a file or text that contains it; - reads standard input.")
    private String invitation;

    @Option(
            names = "--key-from",
            paramLabel = "DIR",
            description = "After a fork: take the node key of this data directory, and so its name and its units.")
    private @Nullable Path earlier;

    @Mixin
    private FirstStart start;

    @Override
    public void run() {
        start.check();
        if (earlier != null) {
            copyKey(earlier, start.directory());
        }
        boolean isPublished = CapsuleArgument.hasWalletLink(invitation);
        start.runPeer(new PeerRun.Network.Joined(invitation), peer -> {
            List<String> lines = new ArrayList<>(List.of(""));
            if (isPublished) {
                lines.add(Admittance.await(peer.node()));
            }
            if (!start.isOnlySetUp()) {
                lines.add("This peer keeps a copy of the ledger while this command runs. Next, in another terminal:");
                lines.addAll(peer.node().spec().membership().isOn() ? stepsOfMembers() : stepsWithoutMembers());
            }
            return lines;
        });
    }

    private List<String> stepsWithoutMembers() {
        return List.of(
                "  check that it has caught up    kindling status" + start.dataOption(),
                "  make a wallet to be paid to    kindling wallet new my.wallet",
                "  see its balance                kindling wallet balance my.wallet" + start.dataOption());
    }

    private List<String> stepsOfMembers() {
        return List.of(
                "  check that you are a member    kindling status" + start.dataOption(),
                "  see the members                kindling member list" + start.dataOption(),
                "  pay a member                   kindling wallet send " + ShellWord.of(start.directory())
                        + " --to NAME=1 --wait final" + start.dataOption());
    }

    private static void copyKey(Path from, Path to) {
        PublicKey key = NodeKeyFile.in(from)
                .publicKey()
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.USAGE, "'" + from + "' has no node key; name the data directory of the old peer"));
        Path target = NodeKeyFile.in(to).path();
        if (Files.exists(target)) {
            if (!NodeKeyFile.in(to).publicKey().equals(Optional.of(key))) {
                throw new CommandFailed(
                        ExitCode.REFUSED,
                        "'" + to + "' has another node key already; name a new directory with --data");
            }
            return;
        }
        try {
            PrivateFiles.createDirectory(to);
            PrivateFiles.rewrite(target, Files.readAllBytes(NodeKeyFile.in(from).path()));
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, "the node key cannot be copied: " + FileFailure.reason(e), e);
        }
    }
}

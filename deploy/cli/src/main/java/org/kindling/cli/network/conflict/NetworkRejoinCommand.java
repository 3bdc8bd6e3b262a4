package org.kindling.cli.network.conflict;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.kindling.cli.option.DirectoryOption;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.files.DirectoryLock;
import org.kindling.peer.club.files.FileService;
import org.kindling.peer.shell.disk.store.CredentialFile;
import org.kindling.peer.shell.disk.store.SigningKeyFile;
import org.kindling.peer.shell.transfer.LedgerComparison;
import org.kindling.peer.shell.transfer.NetworkRejoin;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.membership.MemberRole;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling network rejoin}: moves a peer to the other side of a conflict. */
@Command(
        name = "rejoin",
        description = {
            "Move a stopped peer to the other side of a conflict, with its keys and options.",
            "Nothing is deleted: its ledger is set aside in its data directory. The command can be repeated."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling network rejoin other-side.kindling --data me")
public final class NetworkRejoinCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Mixin
    private DirectoryOption directory;

    @Parameters(
            paramLabel = "OTHER",
            description = "Data directory of a peer of the side that goes on, or its file of 'network export'.")
    private Path other;

    /** What the node key needs on the side that goes on. */
    private enum Need {
        NOTHING,
        INVITATION,
        PROMOTION
    }

    /**
     * @param changed false if an earlier run has done it
     * @param formerValidators keys of this peer that are validators on the abandoned side only
     */
    private record Result(
            boolean changed,
            Path setAside,
            PublicKey key,
            Need needs,
            List<PublicKey> formerValidators,
            SideReport abandoned) {}

    @Override
    public void run() {
        Path data = directory.directory();
        LedgerFailures.requirePeer(data);
        LedgerFailures.requireOther(other);
        PublicKey key = LedgerArguments.publicKey(data);
        try {
            List<PublicKey> keys = Stream.concat(
                            Stream.of(key), SigningKeyFile.in(data).map(SigningKeyFile::key).stream())
                    .distinct()
                    .toList();
            printer.message("checking the ledger of the other side");
            NetworkRejoin.Result done = new NetworkRejoin(data, other).run();
            LedgerComparison sides = done.comparison();
            print(
                    new Result(
                            done.isChanged(),
                            done.abandoned(),
                            key,
                            need(sides, key, data),
                            keys.stream()
                                    .filter(own -> sides.here().status(own).is(MemberRole.VALIDATOR)
                                            && !sides.there().status(own).is(MemberRole.VALIDATOR))
                                    .toList(),
                            SideReport.of(sides.spec(), sides.here(), sides.there())),
                    data);
        } catch (DirectoryLock.InUse e) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "the peer in '" + data + "' is running; nothing was changed. Stop it first: kindling stop --data "
                            + ShellWord.of(data),
                    e);
        } catch (IOException e) {
            throw LedgerFailures.of(e);
        }
    }

    private static Need need(LedgerComparison sides, PublicKey key, Path data) {
        MemberEntry status = sides.there().status(key);
        if (status.isRemoved()) {
            return Need.PROMOTION;
        }
        boolean isAdmitted = !sides.spec().membership().isOn()
                || status.isKnown()
                || new CredentialFile(data, report -> {})
                        .read()
                        .filter(credential -> sides.there().admits(key, credential, System.currentTimeMillis()))
                        .isPresent();
        return isAdmitted ? Need.NOTHING : Need.INVITATION;
    }

    private void print(Result result, Path data) {
        if (printer.isJson()) {
            printer.json(result);
            return;
        }
        String option = " --data " + ShellWord.of(data);
        printer.line("'" + data + "' has the ledger of the other side " + (result.changed() ? "now" : "already")
                + "; its own is kept in '" + result.setAside() + "'");
        result.abandoned().print(result.setAside(), printer);
        printer.line("");
        printer.line("These transactions no longer count. Pay nothing again yet: some can still take effect. Next:");
        if (result.needs() == Need.PROMOTION) {
            printer.line("  that side has removed this member; an administrator runs: "
                    + promotion(result.key(), MemberRole.MEMBER));
        }
        printer.line(
                result.needs() == Need.INVITATION
                        ? "  start with a new invitation from that side: kindling peer --join INVITATION" + option
                        : "  start the peer, without its old invitation: kindling peer" + option);
        printer.line("  when all peers have rejoined, restart those that still report the conflict");
        printer.line("  once it has caught up, see what to pay again: kindling network conflict" + option);
        if (FileService.hasContents(data)) {
            printer.line("  files that only the abandoned side lists stay on this disk until their room is needed;"
                    + " add them again, and repeat its removals and erasures, which 'network conflict' lists");
        }
        result.formerValidators()
                .forEach(key -> printer.line(
                        "  to validate again, an administrator runs: " + promotion(key, MemberRole.VALIDATOR)));
        printer.line(
                "  phones that used the abandoned side still show its payments: choose 'Remove from this device', open a new link ('kindling wallet link'), and enter the 24 words");
    }

    private static String promotion(PublicKey key, MemberRole role) {
        return "kindling member promote " + key.hex() + " --role " + role.word() + " --admin-key FILE";
    }
}

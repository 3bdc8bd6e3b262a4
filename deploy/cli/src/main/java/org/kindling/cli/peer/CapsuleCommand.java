package org.kindling.cli.peer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.member.AccessRules;
import org.kindling.cli.option.CapsuleAdvice;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.cli.option.OverwriteOption;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.files.Draft;
import org.kindling.peer.boundary.Seed;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.identity.IdentityReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling capsule}: creates a capsule on a running peer. */
@Command(
        name = "capsule",
        description =
                "Create a capsule: an invitation with which a new peer joins the network, with or without a tracker.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling capsule --data me              a string for a chat message",
            "  kindling capsule --data me --qr         a code for a phone's camera",
            "  kindling capsule --data me --dns-zone seed.example",
            "  kindling capsule --data me --file net.capsule   with up to 64 peers"
        })
public final class CapsuleCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Write a capsule file with the network spec and up to 64 peers.")
    private @Nullable Path file;

    @Option(
            names = "--dns-zone",
            paramLabel = "NAME",
            description = "Print zone file lines that make this domain a DNS seed, instead of a capsule.")
    private @Nullable String zone;

    @Option(names = "--qr", description = "Also print the capsule as a QR code.")
    private boolean isQr;

    @Mixin
    private OverwriteOption overwrite;

    private record CapsuleResult(String capsule) {}

    private record ZoneResult(List<String> zone) {}

    @Override
    public void run() {
        if (isQr && printer.isJson()) {
            throw new CommandFailed(ExitCode.USAGE, "--qr and --json cannot be combined; leave one of them out");
        }
        requireReadableByAll();
        if (zone != null) {
            printZone(printer, zone);
            return;
        }
        if (file != null) {
            write(file);
            printer.message(
                    "wrote " + file + "; to join with it:  kindling peer --join " + ShellWord.of(file) + " --data DIR");
        }
        String capsule = peer.read(PeerRoutes.CAPSULE).capsule();
        CapsuleAdvice.warning(CapsuleArgument.read(capsule), peer).ifPresent(printer::message);
        if (printer.isJson()) {
            printer.json(new CapsuleResult(capsule));
            return;
        }
        printer.line(capsule);
        if (isQr) {
            printer.qr(capsule);
        }
    }

    /** Rationale: members of a private network cannot admit others, and a capsule without invitation leads nowhere. */
    private void requireReadableByAll() {
        AccessRules.Access access = peer.read(PeerRoutes.NETWORK)
                .membership()
                .map(AccessRules::access)
                .orElse(AccessRules.Access.OPEN);
        if (access == AccessRules.Access.PRIVATE) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "this network is private; an administrator invites new members with: kindling invite create");
        }
        if (access == AccessRules.Access.COMMUNITY) {
            printer.message(
                    "a capsule lets a peer read this network; to write, it needs an invitation: kindling invite create");
        }
    }

    private void printZone(Printer printer, String domain) {
        List<String> lines = zone(domain);
        if (lines.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.NOT_READY,
                    "this peer knows no peer that accepts connections; start one with --listen at a reachable address, and try again");
        }
        if (printer.isJson()) {
            printer.json(new ZoneResult(lines));
            return;
        }
        lines.forEach(printer::line);
        printer.message("peers then run with: --dns-seed " + domain
                + "; signatures expire after a day, the addresses stay usable longer, so update the lines regularly");
    }

    private List<String> zone(String domain) {
        byte[] content = peer.read(PeerRoutes.CAPSULE_FILE);
        try {
            Seed.dns(domain);
            return ZoneFile.lines(domain, IdentityReader.capsuleFile(content));
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "--dns-zone is '" + domain + "', which is not a domain name", e);
        } catch (MalformedException e) {
            throw new CommandFailed(ExitCode.FAILED, "the peer's answer is not a capsule file: " + e.getMessage(), e);
        }
    }

    private void write(Path target) {
        overwrite.requireWritable(target);
        byte[] content = peer.read(PeerRoutes.CAPSULE_FILE);
        try (Draft draft = Draft.beside(target)) {
            Files.write(draft.of(target), content);
            overwrite.publish(draft);
        } catch (IOException e) {
            throw CommandFailed.unwritable(target, e);
        }
    }
}

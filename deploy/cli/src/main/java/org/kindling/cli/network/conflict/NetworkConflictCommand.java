package org.kindling.cli.network.conflict;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.DateCheck;
import org.kindling.cli.option.DirectoryOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.client.PeerClient;
import org.kindling.client.http.ProblemException;
import org.kindling.peer.shell.disk.store.LedgerSwap;
import org.kindling.peer.shell.transfer.LedgerComparison;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling network conflict}: lists what is final on one side of a conflict only. */
@Command(
        name = "conflict",
        description = {
            "List the payments and other transactions that only one side of a conflict has.",
            "The peers may be running. After 'network rejoin' it tells which payments must be made again."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling network conflict other-side.kindling --data me",
            "  kindling network conflict --resend --data me"
        })
public final class NetworkConflictCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Mixin
    private DirectoryOption directory;

    @Parameters(
            paramLabel = "OTHER",
            arity = "0..1",
            description =
                    "Data directory of a peer of the other side, or its file of 'network export' (default: the ledger that 'network rejoin' has set aside).")
    private @Nullable Path named;

    @Option(
            names = "--resend",
            description =
                    "Submit the open payments of the other side to this peer, unchanged, so that each counts at most once.")
    private boolean isResending;

    /** Without a conflict there are no sides. */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private record Result(
            boolean conflict,
            Height sharedHeight,
            Instant sharedTime,
            Optional<SideReport> here,
            Optional<SideReport> there,
            List<Hash> resent,
            List<Refusal> refused) {}

    private record Refusal(Hash id, String fault, String words) {}

    @Override
    public void run() {
        Path data = directory.directory();
        LedgerFailures.requirePeer(data);
        try {
            Path other = named != null
                    ? named
                    : new LedgerSwap(data)
                            .latest()
                            .orElseThrow(
                                    () -> new CommandFailed(
                                            ExitCode.USAGE,
                                            "name the other side: the data directory of one of its peers, or a file that 'kindling network export FILE' wrote there"));
            LedgerFailures.requireOther(other);
            printer.message("reading both ledgers");
            Result result = result(LedgerComparison.of(data, other), data);
            print(result, data, other, new LedgerSwap(data).isSetAside(other));
            if (!result.refused().isEmpty()) {
                throw new CommandFailed(
                        ExitCode.REFUSED,
                        "the peer has refused " + Count.of(result.refused().size(), "transfer")
                                + "; resend later, and pay again only what is listed as void");
            }
        } catch (IOException e) {
            throw LedgerFailures.of(e);
        }
    }

    private Result result(LedgerComparison ledgers, Path data) {
        List<Hash> resent = new ArrayList<>();
        List<Refusal> refused = new ArrayList<>();
        if (isResending && ledgers.isConflict()) {
            PeerClient peer = PeerClient.of(data);
            DateCheck.require(peer);
            SideNames names = new SideNames(
                    ledgers.spec(), ledgers.there().names(), ledgers.here().names());
            for (Transaction open : ledgers.there().openOn(ledgers.here())) {
                try {
                    peer.submit(open);
                    resent.add(open.id());
                    String payer = open.sender().text(ledgers.spec().addressPrefix());
                    long next = peer.account(payer).nextNonce();
                    if (next < open.body().nonce()) {
                        printer.message("warning: a transfer of " + names.label(open.sender())
                                + " waits behind a transaction that only the other side has; its payer releases it with: kindling wallet cancel WALLET --account "
                                + payer + " --nonce "
                                + next + " --data " + ShellWord.of(data)
                                + "; then repeat this command");
                    }
                } catch (ProblemException e) {
                    refused.add(new Refusal(
                            open.id(),
                            e.fault(),
                            names.sentence(open.body().sender(), open.body().payload()) + ": " + e.getMessage()));
                } catch (IOException e) {
                    throw CommandFailed.ofRequest(e);
                }
            }
        }
        Optional<LedgerComparison> conflict = Optional.of(ledgers).filter(LedgerComparison::isConflict);
        return new Result(
                ledgers.isConflict(),
                ledgers.shared().height(),
                SideReport.time(ledgers.shared()),
                conflict.map(both -> SideReport.of(both.spec(), both.here(), both.there())),
                conflict.map(both -> SideReport.of(both.spec(), both.there(), both.here())),
                resent,
                refused);
    }

    private void print(Result result, Path data, Path other, boolean isAbandoned) {
        if (printer.isJson()) {
            printer.json(result);
            return;
        }
        printer.line((result.conflict() ? "" : "no conflict: ") + "the ledgers agree up to " + result.sharedTime()
                + ", block " + result.sharedHeight());
        if (!result.conflict()) {
            return;
        }
        SideReport there = result.there().orElseThrow();
        String command = "kindling network conflict" + (named == null ? "" : " " + ShellWord.of(other)) + " --data "
                + ShellWord.of(data);
        if (isResending) {
            result.refused().forEach(refusal -> printer.line("refused: " + refusal.words()));
            printer.line("sent " + Count.of(result.resent().size(), "transfer")
                    + " again; each leaves the list once it is final: " + command);
        } else if (isAbandoned) {
            there.print(other, printer);
            there.printAdvice(command + " --resend", printer);
        } else {
            result.here().orElseThrow().print(data, printer);
            there.print(other, printer);
            printer.line("");
            printer.line(
                    "Pay nothing again yet. Agree which side goes on; each peer of the other side then rejoins it.");
            printer.line("To abandon this side: kindling stop --data " + ShellWord.of(data));
            printer.line("                      kindling network rejoin " + ShellWord.of(other) + " --data "
                    + ShellWord.of(data));
        }
    }
}

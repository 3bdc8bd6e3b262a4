package org.kindling.cli.start;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.cli.network.NetworkFounder;
import org.kindling.cli.support.NewFile;
import org.kindling.cli.support.Printer;
import org.kindling.cli.wallet.file.RecoveryWords;
import org.kindling.client.TransactionSigner;
import org.kindling.localnet.process.Await;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.shell.PeerNode;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Transaction;

/**
 * What {@code init} adds to {@code network create}: the name of the treasury and, on a server, administrators whose
 * keys exist only as words.
 */
final class Founding implements NetworkFounder.Admins {
    /** The signed transaction, until a peer has it. Rationale: a repeated start on a server has no key. */
    private static final String NAME_FILE = "treasury-name.tx";

    /** Rationale: a peer that stops before its first block keeps the transaction, and may start much later. */
    private static final Duration NAME_VALID = Duration.ofDays(365);

    private final boolean isOnServer;
    private final List<RecoveryWords> words = new ArrayList<>();

    Founding(boolean isOnServer) {
        this.isOnServer = isOnServer;
    }

    @Override
    public KeyPair newAdmin() {
        if (!isOnServer) {
            return KeyPair.generate(new SecureRandom());
        }
        RecoveryWords fresh = RecoveryWords.random(new SecureRandom());
        words.add(fresh);
        return fresh.key();
    }

    @Override
    public boolean hasWalletFiles() {
        return !isOnServer;
    }

    /** The spare administrator signs, so that the first payment of the treasury has the nonce 0. */
    @Override
    public void write(NetworkSpec network, List<KeyPair> admins, Path directory) {
        if (Feature.RENAMING.isIn(network.firstRules())) {
            Transaction naming = TransactionSigner.offline(network, admins.get(admins.size() - 1), 0, NAME_VALID)
                    .sign(new PayloadV2.Rename(admins.get(0).publicKey(), network.name()), Amount.ZERO);
            NewFile.write(directory.resolve(NAME_FILE), LedgerCodec.encode(naming), NewFile.PRIVATE);
        }
    }

    /** Shows the keys that were not written to files. */
    void showWords(Printer printer) {
        for (int i = 0; i < words.size(); i++) {
            printer.message(
                    i == 0
                            ? "The treasury, which owns all units and administers the club:"
                            : "A spare administrator, to be kept by another member of the board:");
            printer.message(words.get(i).numbered());
        }
        if (!words.isEmpty()) {
            printer.message("Write these words down now. They are shown only once, and are not stored on this machine."
                    + " If this output goes to a file or a log, delete that.");
        }
    }

    /** Gives the peer the name of the treasury, unless an earlier start has; a set-up waits until it is final. */
    static void nameTreasury(Path keys, PeerNode peer, FirstStart start) {
        Printer printer = start.printer();
        Path file = keys.resolve(NAME_FILE);
        if (!Files.exists(file)) {
            return;
        }
        try {
            Transaction naming = LedgerReader.transaction(Files.readAllBytes(file));
            Verdict verdict = Await.result(peer.submit(naming), "the peer does not take the name of the treasury");
            boolean isTaken = verdict.isAccepted()
                    || verdict.equals(Verdict.ALREADY_KNOWN)
                    || Await.result(
                            peer.ask(view -> view.account(naming.sender()).nonce() > 0), "the peer does not answer");
            if (!isTaken) {
                warn(verdict.code(), printer);
            } else if (start.isOnlySetUp()) {
                start.await(
                        "the name of the treasury to become final",
                        peer,
                        view -> isFinal(naming, view)
                                ? Optional.empty()
                                : Optional.of("while this command waits, 'kindling status" + start.dataOption()
                                        + "' says why"));
            }
            Files.delete(file);
        } catch (IOException | MalformedException e) {
            warn("'" + file + "' cannot be used", printer);
        }
    }

    private static boolean isFinal(Transaction naming, PeerView view) {
        return view.prove(List.of(naming.sender()))
                .flatMap(proof -> proof.accounts().get(0).verify(proof.header().stateRoot()))
                .filter(sender -> sender.nonce() > 0)
                .isPresent();
    }

    private static void warn(String reason, Printer printer) {
        printer.message("warning: the treasury may lack its name (" + reason
                + "); an administrator gives it one in the wallet, or with 'kindling member rename'");
    }
}

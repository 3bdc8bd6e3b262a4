package org.kindling.cli.start;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.network.NetworkFounder;
import org.kindling.cli.option.WaitOption;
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
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.MembershipRules;

/**
 * What {@code init} adds to {@code network create}: the name of the treasury, the first settings and, on a server,
 * administrators whose keys exist only as words.
 */
final class ClubSetup implements NetworkFounder.Admins {
    /** The signed transaction, until a peer has it. Rationale: a repeated start on a server has no key. */
    private static final String NAME_FILE = "treasury-name.tx";

    /** The same for the votes on settings, which a spec cannot have; a number and {@code .tx} follow. */
    private static final String VOTE_FILE = "setting-";

    /** Rationale: a peer that stops before its first block keeps the transaction, and may start much later. */
    private static final Duration NAME_VALID = Duration.ofDays(365);

    /** After this time the peer is ready nevertheless: its validator may wait for a confirmation. */
    private static final Duration BLOCK_TIMEOUT = Duration.ofSeconds(30);

    private final boolean isOnServer;
    private final List<Payload.Configure> votes;
    private final List<RecoveryWords> words = new ArrayList<>();

    ClubSetup(boolean isOnServer, List<Payload.Configure> votes) {
        this.votes = votes;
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
            Transaction naming = TransactionSigner.offline(network, admins.getLast(), 0, NAME_VALID)
                    .sign(new PayloadV2.Rename(admins.get(0).publicKey(), network.name()), Amount.ZERO);
            NewFile.write(directory.resolve(NAME_FILE), LedgerCodec.encode(naming), NewFile.PRIVATE);
        }
        int files = 0;
        for (int back = 0; back < network.membership().adminsNeeded(); back++) {
            long nonce = back == 0 ? 1 : 0;
            for (Payload.Configure vote : votes) {
                Transaction signed = TransactionSigner.offline(
                                network, admins.get(admins.size() - 1 - back), nonce++, NAME_VALID)
                        .sign(vote, Amount.ZERO);
                NewFile.write(
                        directory.resolve(VOTE_FILE + files++ + ".tx"), LedgerCodec.encode(signed), NewFile.PRIVATE);
            }
        }
    }

    /** Shows the keys that were not written to files. */
    void showWords(Printer printer) {
        for (int i = 0; i < words.size(); i++) {
            printer.message(
                    i == 0
                            ? "The treasury, which issues all units and administers the club:"
                            : "A spare administrator, to be kept by another member of the board:");
            printer.message(words.get(i).numbered());
        }
        if (!words.isEmpty()) {
            printer.message("Write these words down now. They are shown only once, and are not stored on this machine."
                    + " If this output goes to a file or a log, delete that.");
        }
    }

    /**
     * Gives the peer these transactions, unless an earlier start has, and waits for their block, so that the next
     * command finds the names and settings. A set-up waits until they are final.
     */
    static void submit(Path keys, PeerNode peer, FirstStart start) {
        boolean isFirst = Files.exists(keys.resolve(NAME_FILE));
        submit(
                keys.resolve(NAME_FILE),
                "the name of the treasury",
                "an administrator gives it one in the wallet, or with 'kindling member rename'",
                peer,
                start);
        for (int i = 0; i < MembershipRules.NEEDED_MAX * Setting.values().length; i++) {
            submit(
                    keys.resolve(VOTE_FILE + i + ".tx"),
                    "a setting",
                    "'kindling network set' shows and changes them",
                    peer,
                    start);
        }
        if (isFirst) {
            WaitOption.within(
                    BLOCK_TIMEOUT,
                    () -> Optional.of(true)
                            .filter(any -> ShutdownSignal.isRequestedWithin(0)
                                    || Await.result(peer.ask(ClubSetup::isFounded), "the peer does not answer")));
        }
    }

    private static boolean isFounded(PeerView view) {
        return view.spec().membership().admins().stream()
                .allMatch(admin -> view.waitingOf(Address.of(admin)).isEmpty());
    }

    private static void submit(Path file, String what, String remedy, PeerNode peer, FirstStart start) {
        Consumer<String> warn =
                reason -> start.printer().message("warning: " + what + " may be missing (" + reason + "); " + remedy);
        if (!Files.exists(file)) {
            return;
        }
        try {
            Transaction signed = LedgerReader.transaction(Files.readAllBytes(file));
            Verdict verdict = Await.result(peer.submit(signed), "the peer does not take " + what);
            boolean isTaken = verdict.isAccepted()
                    || verdict.equals(Verdict.ALREADY_KNOWN)
                    || Await.result(
                            peer.ask(view -> view.account(signed.sender()).nonce()
                                    > signed.body().nonce()),
                            "the peer does not answer");
            if (!isTaken) {
                warn.accept(verdict.code());
            } else if (start.isOnlySetUp()) {
                start.await(
                        what + " to become final",
                        peer,
                        view -> isFinal(signed, view)
                                ? Optional.empty()
                                : Optional.of("while this command waits, 'kindling status" + start.dataOption()
                                        + "' says why"));
            }
            Files.delete(file);
        } catch (IOException | MalformedException e) {
            warn.accept("'" + file + "' cannot be used");
        }
    }

    private static boolean isFinal(Transaction signed, PeerView view) {
        return view.prove(List.of(signed.sender()))
                .flatMap(proof -> proof.accounts().get(0).verify(proof.header().stateRoot()))
                .filter(sender -> sender.nonce() > signed.body().nonce())
                .isPresent();
    }
}

package org.kindling.cli.transaction;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.client.PeerClient;
import org.kindling.client.Receipt;
import org.kindling.client.SignedPayload;
import org.kindling.client.SigningTerms;
import org.kindling.client.TransactionSigner;
import org.kindling.client.http.ProblemException;
import org.kindling.client.wallet.NodeKey;
import org.kindling.client.wallet.Wallet;
import org.kindling.client.wallet.WalletFile;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.PartlySigned;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.proof.JournalPage;
import org.slf4j.LoggerFactory;

/**
 * The one way in which a command signs for an account: it locks the wallet, takes the next nonce, and submits through
 * the journal of the command. {@link FeeOption#sender} makes one.
 */
public final class Sender {
    private final Path file;
    private final Wallet wallet;
    private final SigningTerms terms;
    private final PeerOption peer;
    private @Nullable Numbering numbering;
    private Optional<String> reference = Optional.empty();
    private Runnable check = () -> {};
    private boolean isForSigners;
    private boolean isLocked;

    /** Gives a transaction the nonce that the user has chosen. */
    public interface Numbering {
        TransactionSigner of(TransactionSigner next) throws IOException;
    }

    Sender(Path file, Wallet wallet, SigningTerms terms, PeerOption peer) {
        this.file = file;
        this.wallet = wallet;
        this.terms = terms;
        this.peer = peer;
    }

    /** Only a transaction that is numbered like this can replace a waiting one. */
    public Sender numberedBy(Numbering chosen) {
        numbering = chosen;
        return this;
    }

    /** Runs a check once the nonce is chosen, so that no other transaction of the account can come in between. */
    public Sender checkedBy(Runnable condition) {
        check = condition;
        return this;
    }

    /** Adds this to a transfer, in a second transaction if necessary. Other payloads stay as they are. */
    public Sender withReference(Optional<String> text) {
        reference = text;
        return this;
    }

    /** Signs a free payload in the name of the signers of the account; otherwise it is an act of the key itself. */
    public Sender forSigners() {
        isForSigners = true;
        return this;
    }

    /** Whether the wallet is one of several that must sign. Fails if it does not sign for the account. */
    public boolean needsOthers() {
        return peer.query(client -> terms.next(client, client.network(), wallet))
                .needsOthers();
    }

    /**
     * The transaction for the next signer; empty if {@link #send} is enough.
     *
     * <p>Also empty if an earlier run has sent the payload alone. Rationale: the account may have got further signers
     * since, who would pay a second time. A free payload pays nothing.
     */
    public Optional<PartlySigned> begin(Payload payload) {
        boolean wasSent = !payload.isFree() && Continuation.of(peer).hasSigned(wallet.publicKey(), payload);
        if (wasSent || !needsOthers()) {
            return Optional.empty();
        }
        checkHeldUp(payload);
        return Optional.of(peer.query(client ->
                terms.begin(numbered(next(client, payload), payload), SignedPayload.containing(payload, reference))));
    }

    /** Signs and submits, unless an earlier run has. Afterwards the transaction is on the peer's disk. */
    public Receipt send(Payload payload) {
        return exclusively(
                () -> submit(wallet.publicKey(), payload, client -> sign(client, payload), numbering != null, peer));
    }

    /** Runs an action, which may {@link #send}, while no other command signs with this wallet. */
    public <T> T exclusively(Supplier<T> action) {
        if (isLocked) {
            return action.get();
        }
        isLocked = true;
        try {
            return WalletFile.exclusively(NodeKey.file(file), action);
        } finally {
            isLocked = false;
        }
    }

    private void checkHeldUp(Payload payload) {
        if (numbering == null) {
            HeldUpPayments.check(wallet.publicKey(), wallet.address(), payload, peer);
        }
    }

    private SignedPayload sign(PeerClient client, Payload payload) throws IOException {
        checkHeldUp(payload);
        TransactionSigner next = next(client, payload);
        check.run();
        TransactionSigner own = numbered(next, payload);
        return isForSigners && payload.isFree()
                ? new SignedPayload(own.begin(payload, Amount.ZERO).complete(), Optional.empty())
                : SignedPayload.of(payload, reference, own, forReference(own, next), terms::sign);
    }

    /** A reference in a transaction of its own must not replace one that is held up. */
    private TransactionSigner forReference(TransactionSigner own, TransactionSigner next) {
        TransactionSigner free = own.follower(next);
        if (reference.isPresent() && !own.containsReferences()) {
            Set<Long> taken = HeldUpPayments.byNonce(wallet.address(), peer).keySet();
            while (taken.contains(free.nonce())) {
                free = free.follower(next);
            }
        }
        return free;
    }

    /** Refuses a payment that depends on a ledger with another history. */
    public static void requireSameHistory(PartnerAnswer other) {
        other.divergence().ifPresent(problem -> {
            throw new CommandFailed(ExitCode.REFUSED, "this payment was not signed: " + problem);
        });
    }

    /** In a checked child. A peer that cannot read its whole history knows of no difference. */
    public static void checkParent(PeerClient client, Consumer<String> warning) throws IOException {
        try {
            client.find(PeerRoutes.PARTNERS.at())
                    .ifPresent(answer -> answer.partners().forEach(parent -> {
                        requireSameHistory(parent);
                        parent.letterDue()
                                .filter(Instant.now()::isAfter)
                                .ifPresent(due -> warning.accept(LedgerWords.letterDue(parent, due)));
                    }));
        } catch (ProblemException e) {
            if (!List.of("history-missing", "indexing", "block-damaged").contains(e.code())) {
                throw e;
            }
        }
    }

    private TransactionSigner next(PeerClient client, Payload payload) throws IOException {
        NetworkAnswer network = client.network();
        if (network.branch() == JournalPage.RULES_ID && !payload.units().isZero()) {
            checkParent(client, text -> LoggerFactory.getLogger(Sender.class).warn("{}", text));
        }
        if (network.blockIntervalMillis().isEmpty()) {
            LoggerFactory.getLogger(Sender.class)
                    .warn(
                            "this peer is too old to tell its block interval, so the transaction expires after {} blocks"
                                    + " and --valid-for has no effect",
                            TransactionSigner.LIFETIME_BLOCKS_UNKNOWN);
        }
        return terms.next(client, network, wallet);
    }

    private TransactionSigner numbered(TransactionSigner next, Payload payload) throws IOException {
        if (numbering == null) {
            return next;
        }
        TransactionSigner own = numbering.of(next);
        AccountAnswer account = peer.query(client -> client.account(wallet.address()));
        HeldUpPayments.warnNumbered(wallet.publicKey(), account, payload, own.nonce(), peer)
                .ifPresent(Sending::confirm);
        return own;
    }

    /** Submits what was signed elsewhere. */
    public static Receipt submit(SignedPayload signed, PeerOption peer) {
        TransactionBody body = signed.transaction().body();
        return submit(body.sender(), body.payload(), client -> signed, /* hasOwnNonce= */ true, peer);
    }

    private static Receipt submit(
            PublicKey signer,
            Payload payload,
            PeerOption.Query<SignedPayload> signing,
            boolean hasOwnNonce,
            PeerOption peer) {
        List<PublicKey> payers = new ArrayList<>();
        PeerOption.Query<SignedPayload> noted = client -> {
            SignedPayload signed = signing.run(client);
            payers.add(
                    payload instanceof Payload.Cosign vote
                            ? vote.account()
                            : signed.transaction().body().sender());
            return signed;
        };
        try {
            return Continuation.of(peer).send(signer, payload, noted, hasOwnNonce);
        } catch (CommandFailed e) {
            throw payers.isEmpty() ? e : Sending.withFunds(e, payers.get(0), peer);
        }
    }
}

package org.kindling.cli.transaction;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.StatusText;
import org.kindling.cli.transaction.journal.BareTransaction;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.client.http.ProblemException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.TransactionBody;

/** Payments and removals of files behind a missing nonce. A payment sent again would fill the gap, and count twice. */
public final class HeldUpPayments {
    private HeldUpPayments() {}

    /** Refuses a payload that repeats one of them, and warns before any other. */
    static void check(PublicKey signer, Address payer, Payload payload, PeerOption peer) {
        AccountAnswer account = peer.query(client -> client.account(payer));
        Optional<AccountAnswer.HeldUp> twin = twin(signer, account, payload, peer);
        // A mark or a journal tells equal payments apart.
        if (twin.isPresent()
                && !Continuation.of(peer).isAnother()
                && !Continuation.of(peer).continues()
                && Payloads.mark(payload).isEmpty()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            waits(twin.get(), LedgerWords.of(peer))
                                    + ", and this equal one would take that nonce; nothing was signed; to pay both, add"
                                    + " --another; to pay only the waiting one, " + remedy(account))
                    .because("twin-waits");
        }
        warn(account, twin, peer).ifPresent(Sending::confirm);
    }

    /**
     * Warns before a transaction whose nonce is already chosen, and returns what to ask before it is sent. Rationale
     * for asking instead of refusing: a program that numbers its payments may submit equal ones in any order.
     */
    static Optional<String> warnNumbered(
            PublicKey signer, AccountAnswer account, Payload payload, long nonce, PeerOption peer) {
        if (nonce != account.nextNonce()) {
            return Optional.empty();
        }
        Optional<AccountAnswer.HeldUp> twin = twin(signer, account, payload, peer);
        Optional<String> ofRemovals = warn(account, twin, peer);
        return twin.map(any -> "Pay both?").or(() -> ofRemovals);
    }

    /**
     * The same for one that was signed elsewhere. A peer takes transactions before it tells of accounts, and asking
     * about a part of a fork's inheritance would wait for that very part.
     */
    public static Optional<String> warnSigned(TransactionBody body, PeerOption peer) {
        if (body.payload() instanceof PayloadV2.Inherit) {
            return Optional.empty();
        }
        return peer.query(client -> {
            try {
                AccountAnswer account = client.account(Address.of(body.sender()));
                return warnNumbered(body.sender(), account, body.payload(), body.nonce(), peer);
            } catch (ProblemException untold) {
                return Optional.empty();
            }
        });
    }

    /** The waiting transactions of an account, of any kind, by their nonces. */
    public static Map<Long, Hash> byNonce(Address sender, PeerOption peer) {
        String text = sender.text(LedgerWords.of(peer).prefix());
        Map<Long, Hash> ids = new HashMap<>();
        Sending.waiting(peer).stream()
                .filter(waiting -> waiting.sender().equals(text))
                .forEach(waiting -> ids.put(waiting.nonce(), waiting.id()));
        return ids;
    }

    private static Optional<AccountAnswer.HeldUp> twin(
            PublicKey signer, AccountAnswer account, Payload payload, PeerOption peer) {
        if (account.heldUp().isEmpty() || payload.isFree()) {
            return Optional.empty();
        }
        List<Movement> payments =
                Movement.of(BareTransaction.of(signer, payload).body());
        String prefix = LedgerWords.of(peer).prefix();
        return account.heldUp().orElseThrow().stream()
                .filter(held -> payments.stream()
                        .anyMatch(paid -> paid.amount().units() == held.amount()
                                && paid.to().text(prefix).equals(held.to())))
                .findFirst();
    }

    /** Returns a question if files would be removed. */
    private static Optional<String> warn(AccountAnswer account, Optional<AccountAnswer.HeldUp> twin, PeerOption peer) {
        Printer printer = new Printer(peer.command());
        String takes = "; this transaction takes that nonce, and once no other is missing, ";
        List<AccountAnswer.HeldUp> heldUp = account.heldUp().orElse(List.of());
        if (!heldUp.isEmpty()) {
            printer.message("warning: " + waits(twin.orElse(heldUp.get(0)), LedgerWords.of(peer))
                    + (heldUp.size() > 1 ? " with " + (heldUp.size() - 1) + " more" : "") + takes
                    + "what waits is paid too");
        }
        List<Hash> removals = account.heldUpRemovals().orElse(List.of());
        removals.forEach(id -> printer.message("warning: an order to remove or erase files waits behind a missing nonce"
                + takes + "the order takes effect, and an erasure is for good; that can also happen if you stop now; "
                + withdrawal(id, account)));
        return removals.isEmpty() ? Optional.empty() : Optional.of("Go on?");
    }

    /** How to withdraw a waiting transaction of this account. */
    public static String withdrawal(Hash waiting, AccountAnswer account) {
        return "to withdraw it, first run: kindling wallet cancel WALLET "
                + waiting.hex()
                + account.keys()
                        .map(changed -> " --account " + account.address())
                        .orElse("");
    }

    /** Before an upgrade to version 4. It releases none of them, because they may have been settled in another way. */
    public static List<String> ofUpgrade(PeerOption peer) {
        Set<String> senders = new TreeSet<>();
        Sending.waiting(peer).forEach(waiting -> senders.add(waiting.sender()));
        LedgerWords words = LedgerWords.of(peer);
        return senders.stream()
                .map(sender -> peer.query(client -> client.account(sender)))
                .flatMap(account -> account.heldUp().orElse(List.of()).stream()
                        .map(held -> "warning: " + waits(held, words) + ", also after the upgrade; to release it, "
                                + words.label(account.address()) + " must " + remedy(account)))
                .toList();
    }

    /** How to release what waits behind a missing nonce of this account. */
    public static String remedy(AccountAnswer account) {
        return "fill each nonce that 'kindling tx' calls missing, first with: "
                + StatusText.fillCommand(account.nextNonce(), account.keys().map(changed -> account.address()));
    }

    /** Names each payment that {@link #remedy} would make too. */
    public static void warnOfRemedy(AccountAnswer account, PeerOption peer) {
        LedgerWords words = LedgerWords.of(peer);
        account.heldUp()
                .orElse(List.of())
                .forEach(held -> new Printer(peer.command())
                        .message("warning: " + waits(held, words)
                                + ", and is paid once that is filled, unless you cancel it first"));
    }

    private static String waits(AccountAnswer.HeldUp held, LedgerWords words) {
        return "a payment of " + words.unit().text(held.amount()) + " to " + words.label(held.to())
                + " waits behind a missing nonce (transaction " + held.id().hex() + ")";
    }
}

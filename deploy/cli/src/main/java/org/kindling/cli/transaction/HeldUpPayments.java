package org.kindling.cli.transaction;

import java.util.List;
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
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Payload;

/** Payments behind a missing nonce. One that is sent again would fill the gap, and be paid twice. */
public final class HeldUpPayments {
    private HeldUpPayments() {}

    /** Refuses a payload that repeats one of them, and warns before any other. */
    static void check(PublicKey signer, Address payer, Payload payload, PeerOption peer) {
        AccountAnswer account = peer.query(client -> client.account(payer));
        checkPayments(signer, account, payload, peer);
        warnOfRemovals(account, peer);
    }

    /** Warns of what a transaction that only uses up this nonce releases or replaces. */
    public static void checkFill(PublicKey signer, Address payer, Payload fill, long nonce, PeerOption peer) {
        AccountAnswer account = peer.query(client -> client.account(payer));
        if (nonce == account.nextNonce()) {
            checkPayments(signer, account, fill, peer);
            warnOfRemovals(account, peer);
        } else if (nonce >= account.nonce()) {
            new Printer(peer.command())
                    .message("warning: the first free nonce is " + account.nextNonce()
                            + "; if a transaction waits with nonce " + nonce
                            + ", this one can replace it, and it is then not made");
        }
    }

    private static void warnOfRemovals(AccountAnswer account, PeerOption peer) {
        account.heldUpRemovals()
                .orElse(List.of())
                .forEach(id -> new Printer(peer.command())
                        .message("warning: an order to remove or erase files waits behind a missing nonce (transaction "
                                + id.hex()
                                + "); this transaction takes that nonce, and once no other is missing, the order"
                                + " takes effect; 'kindling file list --removed' then shows what can be restored"));
    }

    private static void checkPayments(PublicKey signer, AccountAnswer account, Payload payload, PeerOption peer) {
        List<AccountAnswer.HeldUp> heldUp = account.heldUp().orElse(List.of());
        if (heldUp.isEmpty()) {
            return;
        }
        List<Movement> payments = payload.isFree()
                ? List.of()
                : Movement.of(BareTransaction.of(signer, payload).body());
        LedgerWords words = LedgerWords.of(peer);
        Optional<AccountAnswer.HeldUp> twin = heldUp.stream()
                .filter(held -> payments.stream()
                        .anyMatch(paid -> paid.amount().units() == held.amount()
                                && paid.to().text(words.prefix()).equals(held.to())))
                .findFirst();
        AccountAnswer.HeldUp shown = twin.orElse(heldUp.get(0));
        String waits = waits(shown, words);
        Continuation command = Continuation.of(peer);
        // A mark or a journal tells equal payments apart.
        if (twin.isPresent()
                && !command.isAnother()
                && !command.continues()
                && Payloads.mark(payload).isEmpty()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            waits + ", and this equal one would take that nonce; nothing was signed; to pay both, add"
                                    + " --another; to pay only the waiting one, " + remedy(account))
                    .because("twin-waits");
        }
        new Printer(peer.command())
                .message("warning: " + waits + (heldUp.size() > 1 ? " with " + (heldUp.size() - 1) + " more" : "")
                        + "; this transaction takes that nonce, and once no other is missing, what waits is paid too");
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

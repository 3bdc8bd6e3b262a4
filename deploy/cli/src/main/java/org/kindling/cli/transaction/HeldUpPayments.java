package org.kindling.cli.transaction;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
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
    public static void check(PublicKey signer, Address payer, Payload payload, PeerOption peer) {
        AccountAnswer account = peer.query(client -> client.account(payer));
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

    /** A line for each payment that {@link #remedy} would make too. */
    public static String releasedByRemedy(AccountAnswer account, PeerOption peer) {
        LedgerWords words = LedgerWords.of(peer);
        return account.heldUp().orElse(List.of()).stream()
                .map(held -> "\nwarning: " + waits(held, words) + ", and is then paid too, unless you cancel it first")
                .collect(Collectors.joining());
    }

    private static String waits(AccountAnswer.HeldUp held, LedgerWords words) {
        return "a payment of " + words.unit().text(held.amount()) + " to " + words.label(held.to())
                + " waits behind a missing nonce (transaction " + held.id().hex() + ")";
    }
}

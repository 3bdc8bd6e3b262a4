package org.kindling.cli.wallet.send;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.pledge.ChildAccountsAnswer;
import org.kindling.api.pledge.ForeignPaymentsAnswer;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.Sender;
import org.kindling.client.PeerClient;
import org.kindling.client.http.ProblemException;
import org.kindling.client.partner.Partners;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.ChildKey;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.membership.MemberName;

/** The recipients of {@code --to} in other ledgers, such as {@code Ben@rowing}. */
final class ForeignPayments {
    private final PeerClient client;
    private final NetworkAnswer network;
    private final LedgerWords words;
    private final Printer printer;
    private final Map<Hash, Long> sums = new HashMap<>();
    private final KeyPair key;
    private final Map<Hash, PartnerAnswer> entered = new LinkedHashMap<>();

    /** @param text the amount and the payee, for people */
    record Part(Payload payload, PartnerAnswer ledger, String text) {
        /** Empty unless the payload pays into another ledger. */
        static Optional<Part> of(Payload payload, LedgerWords words) {
            if (!(Payloads.pledgeAct(payload).orElse(null) instanceof PledgeAct.Send send)) {
                return Optional.empty();
            }
            return words.ledgers().stream()
                    .filter(other -> other.id().equals(send.pledge().id()))
                    .findFirst()
                    .map(other -> new Part(
                            payload,
                            other,
                            words.unit().text(send.payment().amount().units()) + " to "
                                    + new Partners.Payee(
                                                    other, send.payment().payee(), MemberName.shown(send.payeeName()))
                                            .text()));
        }
    }

    /** Whether {@code RECIPIENT=AMOUNT} names an account of another ledger. */
    static boolean isForeign(String text, LedgerWords words) {
        String recipient = text.substring(0, Math.max(0, text.lastIndexOf('=')));
        int at = recipient.lastIndexOf('@');
        return at >= 0
                && words.ledgers().stream()
                        .anyMatch(other -> other.name().equalsIgnoreCase(recipient.substring(at + 1)))
                && words.accounts().named(recipient).isEmpty();
    }

    ForeignPayments(PeerClient client, NetworkAnswer network, LedgerWords words, Printer printer, KeyPair key) {
        this.key = key;
        this.client = client;
        this.network = network;
        this.words = words;
        this.printer = printer;
    }

    /** Empty if {@code RECIPIENT=AMOUNT} names an account of this ledger, whose name or file may have an {@code @}. */
    Optional<Payload> find(String text, Address payer, String reference) throws IOException {
        String recipient = text.substring(0, Math.max(0, text.lastIndexOf('=')));
        int at = recipient.lastIndexOf('@');
        Optional<PartnerAnswer> ledger = at < 0 || !Feature.PLEDGES.isIn(network.versionOfRules())
                ? Optional.empty()
                : words.ledgers().stream()
                        .filter(other -> other.name().equalsIgnoreCase(recipient.substring(at + 1)))
                        .findFirst();
        if (ledger.isEmpty()) {
            if (at >= 0
                    && !recipient.contains("/")
                    && !words.ledgers().isEmpty()
                    && words.accounts().named(recipient).isEmpty()) {
                printer.message("'" + recipient.substring(at + 1) + "' is none of the other ledgers: "
                        + words.ledgers().stream()
                                .map(PartnerAnswer::name)
                                .distinct()
                                .collect(Collectors.joining(", ")));
            }
            return Optional.empty();
        }
        if (words.accounts().named(recipient).isPresent()) {
            printer.message(
                    "warning: '" + recipient + "' is a member of this ledger, and is paid here; pay a member of '"
                            + ledger.get().name() + "' by its address");
            return Optional.empty();
        }
        long units = words.payment(text, any -> payer).amount().units();
        boolean isFirst = !sums.containsKey(ledger.get().id());
        requireSendable(ledger.get(), sums.merge(ledger.get().id(), units, Long::sum));
        ledger.get().problem().filter(any -> isFirst).ifPresent(problem -> printer.message("warning: " + problem));
        try {
            Partners.Payee payee = payee(ledger.get(), recipient.substring(0, at), payer);
            if (ledger.get().isChecked()
                    && ledger.get().relation() == PartnerAnswer.Relation.PARENT
                    && payee.address().equals(payer)) {
                throw new CommandFailed(
                        ExitCode.REFUSED,
                        "a checked child cannot pay the same key in its parent; nothing was sent; 'kindling child leave' there brings the whole balance back");
            }
            return Optional.of(Partners.of(client).pay(payer, payee, units, reference));
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, e.getMessage() + "; nothing was sent", e);
        }
    }

    /** Between a parent and its child, the payer needs no connection to name itself. */
    private Partners.Payee payee(PartnerAnswer ledger, String account, Address payer) throws IOException {
        String own = words.name(payer.text(network.addressPrefix()));
        // The validators of a child could give the payer's name to any key.
        if (ledger.isChecked()
                && ledger.relation() == PartnerAnswer.Relation.CHILD
                && (account.isEmpty() || MemberName.isSimilar(own, account))) {
            entered.put(ledger.id(), ledger);
            printer.message("this goes to the key that 'kindling child wallet' derives from this wallet");
            return new Partners.Payee(
                    ledger, Address.of(ChildKey.of(key, ledger.fingerprint()).publicKey()), own);
        }
        if (account.isEmpty()) {
            return self(ledger, payer, own);
        }
        try {
            return Partners.of(client).payee(ledger, account);
        } catch (ProblemException e) {
            boolean isUnanswered = e.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR;
            if (isUnanswered
                    && ledger.relation() != PartnerAnswer.Relation.PARTNER
                    && MemberName.isSimilar(own, account)) {
                return self(ledger, payer, own);
            }
            throw e;
        }
    }

    private Partners.Payee self(PartnerAnswer ledger, Address payer, String name) throws IOException {
        if (ledger.isChecked()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "members have other keys in '" + ledger.name() + "', so name the recipient: ADDRESS@"
                            + ledger.name()
                            + "; nothing was sent; 'kindling child leave' there brings the whole balance back");
        }
        if (ledger.relation() == PartnerAnswer.Relation.PARTNER
                || client.account(payer).keys().isPresent()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    (ledger.relation() == PartnerAnswer.Relation.PARTNER
                                    ? "'" + ledger.name() + "' is a partner"
                                    : "this account has changed its keys")
                            + ", so name the recipient there: ADDRESS@" + ledger.name() + "; nothing was sent");
        }
        printer.message("this goes to the account of the same key in '" + ledger.name()
                + "', where this wallet can spend it if it is a member");
        return new Partners.Payee(ledger, payer, name);
    }

    /** What precedes the payer's first deposit for itself in a checked child, so that an end repays it. */
    List<Payload> ownerships(Address payer) throws IOException {
        Partners partners = Partners.of(client);
        List<Payload> missing = new ArrayList<>();
        for (PartnerAnswer child : entered.values()) {
            KeyPair derived = ChildKey.of(key, child.fingerprint());
            List<ChildAccountsAnswer.Owned> owned = partners.accounts(child.id().hex(), payer);
            if (owned.stream().noneMatch(account -> account.key().equals(derived.publicKey()))) {
                if (!owned.isEmpty() && !payer.equals(Address.of(key.publicKey()))) {
                    throw new CommandFailed(
                            ExitCode.REFUSED,
                            "this account has entered '" + child.name()
                                    + "' with another key; nothing was sent; pay the address of your wallet there: ADDRESS@"
                                    + child.name()
                                    + "; if that wallet is lost or stolen, 'kindling child wallet' makes one for a new invitation");
                }
                missing.add(partners.own(child.id().hex(), derived, payer));
            }
        }
        return missing;
    }

    static void requireUnowned(Payload ownership, Club club) {
        PledgeAct.Leave act = (PledgeAct.Leave) Payloads.pledgeAct(ownership).orElseThrow();
        Address owner = club.state()
                .partner(act.pledge())
                .account(act.choice())
                .owner()
                .orElse(act.choice().payee());
        if (!owner.equals(act.choice().payee())) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "this wallet's key in the child has named "
                                    + club.name(owner.text(club.words().prefix()))
                                    + " as its owner, which cannot change; nothing was sent; join there with a new wallet, and pay its address")
                    .because(Fault.PLEDGE_OF_OTHERS.slug());
        }
    }

    private void requireSendable(PartnerAnswer ledger, long units) {
        Sender.requireSameHistory(ledger);
        String list =
                "'kindling " + (ledger.relation() == PartnerAnswer.Relation.PARTNER ? "partner" : "child") + " list'";
        if (ledger.state() != PartnerAnswer.State.OPEN) {
            boolean isWaiting = ledger.state() == PartnerAnswer.State.WAITING;
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "the partnership with '" + ledger.name() + (isWaiting ? "' is not open yet" : "' has ended")
                                    + "; nothing was sent; " + list + " shows what is next")
                    .because((isWaiting ? Fault.PARTNER_WAITING : Fault.PLEDGE_CLOSED).slug());
        }
        if (units > ledger.sendable()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "only " + words.unit().text(ledger.sendable()) + " can be sent to '" + ledger.name()
                                    + "' now; nothing was sent; " + Fault.PARTNER_LIMIT.remedy())
                    .because(Fault.PARTNER_LIMIT.slug());
        }
    }

    /** Returns once this ledger has the proof that a payment is final in the other. */
    static void awaitArrival(Part part, Hash transaction, Dispatch dispatch) {
        String id = part.ledger().id().hex();
        WaitOption.untilNothingMissing(
                "the payment to arrive", dispatch.waiting().timeout(), () -> {
                    Optional<ForeignPaymentsAnswer.State> state = dispatch.peer()
                            .query(client -> Partners.of(client).payment(id, transaction))
                            .map(ForeignPaymentsAnswer.Sent::state);
                    if (state.equals(Optional.of(ForeignPaymentsAnswer.State.RETURNED))) {
                        throw new CommandFailed(
                                        ExitCode.FAILED,
                                        part.text() + " has come back, because the partnership has ended")
                                .because("returned");
                    }
                    return Optional.of("it was submitted, so do not pay again; see: kindling partner payments "
                                    + part.ledger().name())
                            .filter(any -> !state.equals(Optional.of(ForeignPaymentsAnswer.State.ARRIVED)));
                });
        dispatch.printer().message("arrived: " + part.text());
    }
}

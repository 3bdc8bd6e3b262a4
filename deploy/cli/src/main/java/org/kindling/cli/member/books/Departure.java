package org.kindling.cli.member.books;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.api.PeerRoutes;
import org.kindling.api.member.People;
import org.kindling.api.pledge.ForeignPaymentsAnswer;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.client.KindlingClient;
import org.kindling.client.http.ProblemException;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredHolders;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Signers;

/** What the removal of a member leaves in the books. */
public record Departure(Club club, PublicKey member) {
    /** What is owed either way, what is open, and for which accounts its first key still signs. */
    public List<String> lines(boolean isWrittenOff, PeerOption peer) {
        List<String> lines = new ArrayList<>();
        if (club.isTreasury(member)) {
            lines.add("this is the first key of the treasury, whose account stays with the club");
        } else {
            money(isWrittenOff).ifPresent(lines::add);
            lines.addAll(requests());
            lines.addAll(tabs(peer));
            lines.addAll(elsewhere(peer));
        }
        club.signedBy(member).stream()
                .filter(account -> !account.equals(member) && !club.isTreasury(account))
                .forEach(account -> lines.add("warning: its key also signs for " + club.name(account)
                        + "; change that with 'kindling wallet set-keys'"));
        return lines;
    }

    private Optional<String> money(boolean isWrittenOff) {
        long net = club.account(member).net();
        String name = club.name(member);
        String word = ShellWord.of(name);
        if (net < 0) {
            return Optional.of(name + " owes the club " + club.text(-net)
                    + (isWrittenOff
                            ? ", which is written off"
                            : ", and stays in 'kindling member list' until that is settled:"
                                    + "\n  if it is paid    kindling treasury deposit WALLET --to "
                                    + ShellWord.of(
                                            name + "=" + club.words().unit().number(-net))
                                    + "\n  to give it up    kindling treasury write-off WALLET " + word));
        }
        if (net > 0 && club.totals().treasury().isPresent()) {
            String number = club.words().unit().number(net);
            return Optional.of("the club owes " + name + " " + club.text(net) + ", which stays in 'kindling member"
                    + " list'. To pay it out, the member withdraws it before the removal, or after a readmission:"
                    + "\n  by itself     kindling wallet send WALLET --to " + People.TREASURY + "=" + number
                    + " --kind withdrawal"
                    + "\n  on request    kindling request new WALLET " + number + " " + word
                    + " --kind withdrawal --account " + People.TREASURY);
        }
        return net > 0 ? Optional.of(name + " keeps " + club.text(net)) : Optional.empty();
    }

    private List<String> requests() {
        String address = club.address(member);
        return club.requests(address, /* isOnlyAlive= */ true).stream()
                .map(request -> {
                    boolean isPayer = request.payer().equals(address);
                    boolean stops = request.months() > 0 && !request.waits();
                    return (request.months() > 0 ? "the order " : "the request ") + Dispatch.shortId(request.id())
                            + " for " + club.text(request.amount())
                            + (isPayer ? " to " + club.name(request.payee()) : " from " + club.name(request.payer()))
                            + (stops ? " stops" : " stays open")
                            + (request.arrears() > 0
                                    ? "; " + club.text(request.arrears())
                                            + " stay due, unless the payee runs 'kindling request withdraw'"
                                    : "");
                })
                .toList();
    }

    /** Whether the member has a debt, and money that can still come back and lessen it. */
    public boolean isDebtUncertain(PeerOption peer) {
        String address = club.address(member);
        return club.account(member).debt().isPresent()
                && (!elsewhere(peer).isEmpty()
                        || openTabs(peer).stream()
                                .anyMatch(tab -> tab.payer().equals(address) && tab.paid() < tab.amount()));
    }

    /** What it has sent to other ledgers, and can come back. */
    private List<String> elsewhere(PeerOption peer) {
        List<String> lines = new ArrayList<>();
        for (PartnerAnswer other :
                ifKnown(peer, client -> client.call(PeerRoutes.PARTNERS.at()).partners())) {
            if (other.state() == PartnerAnswer.State.ENDED) {
                continue;
            }
            List<ForeignPaymentsAnswer.Sent> sent = peer.query(client -> client.call(
                            PeerRoutes.PARTNER_PAYMENTS.at(other.id().hex()).with("account", club.address(member)))
                    .payments());
            sent.stream()
                    .filter(payment -> payment.state() == ForeignPaymentsAnswer.State.UNDER_WAY)
                    .forEach(payment -> lines.add("its payment of " + club.text(payment.amount()) + " to '"
                            + other.name() + "' is under way, and comes back if it does not arrive"));
            if (other.relation() == PartnerAnswer.Relation.CHILD && !sent.isEmpty()) {
                lines.add("it has paid into '" + other.name() + "', and its balance there comes back at the end");
            }
        }
        return lines;
    }

    private List<TabAnswer> openTabs(PeerOption peer) {
        return ifKnown(
                peer,
                client -> KindlingClient.connect(client).tabs().list(club.address(member), /* isOnlyAlive= */ true));
    }

    /** A peer of an earlier release has neither the routes nor pledges. */
    private static <T> List<T> ifKnown(PeerOption peer, PeerOption.Query<List<T>> query) {
        return peer.query(client -> {
            try {
                return query.run(client);
            } catch (ProblemException refused) {
                if (refused.isUnknownPath()) {
                    return List.of();
                }
                throw refused;
            }
        });
    }

    private List<String> tabs(PeerOption peer) {
        String address = club.address(member);
        return openTabs(peer).stream()
                .map(tab -> "the tab " + Dispatch.shortId(tab.id()) + " of " + club.name(tab.payer()) + " with "
                        + club.name(tab.payee()) + " stays open, and holds " + club.text(tab.amount() - tab.paid())
                        + (tab.payer().equals(address)
                                ? "; its payee can close it at once, and an administrator after its end: kindling tab"
                                        + " close WALLET --of " + ShellWord.of(club.name(member))
                                : "; before the removal, the member settles it: kindling tab settle WALLET --close"))
                .toList();
    }

    /** A warning if too few signers of the treasury remain. */
    public Optional<String> lockout() {
        return club.totals().treasury().flatMap(treasury -> {
            Signers signers = club.signers(treasury.key());
            StateView state = club.state();
            List<PublicKey> able = signers.keys().stream()
                    .filter(key -> !state.isBarred(key, treasury.key()))
                    .toList();
            long remaining = able.stream()
                    .filter(key -> !key.equals(member)
                            && !StoredHolders.read(state, key).equals(Optional.of(member)))
                    .count();
            return remaining < able.size() && remaining < signers.needed()
                    ? Optional.of("warning: without this signer the treasury cannot pay; first run 'kindling treasury"
                            + " handover'. Otherwise 'kindling member recover' gives it new signers after "
                            + Durations.approximate(Duration.ofMillis(treasury.recoveryMillis()))
                            + ". If another person holds the key, 'kindling treasury' shows how to admit it at once")
                    : Optional.empty();
        });
    }

    /** Books the whole debt as the newest block has it. */
    public void writeOff(Actor treasury, Dispatch dispatch) {
        club.account(member).debt().ifPresent(debt -> {
            dispatch.book(
                    treasury,
                    Payload.Booking.to(Address.of(member), Amount.of(debt), Purpose.of(Purpose.Kind.WRITE_OFF, "")),
                    club);
            dispatch.transactions()
                    .forEach(id -> dispatch.printer()
                            .message("the write-off of " + club.text(debt) + " is transaction " + id.hex()));
        });
    }
}

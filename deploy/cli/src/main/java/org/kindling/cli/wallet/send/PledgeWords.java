package org.kindling.cli.wallet.send;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.support.Durations;
import org.kindling.protocol.Printable;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Evidence;

/** What a signer agrees to in an act of a tab or a partnership. */
record PledgeWords(LedgerWords words) {
    List<String> of(PledgeAct act) {
        if (act instanceof PledgeAct.Open open) {
            return opening(open);
        }
        if (act instanceof PledgeAct.Send send) {
            Remittance payment = send.payment();
            Optional<PartnerAnswer> ledger = words.ledgers().stream()
                    .filter(other -> other.id().equals(act.pledge().id()))
                    .findFirst();
            // The name is the word of the first signer; the address counts.
            String payee = ledger.map(other -> payment.payee().text(other.addressPrefix()))
                    .map(address ->
                            address + (address.equals(ledger.orElseThrow().treasury()) ? " (its treasury)" : ""))
                    .orElse(payment.payee().bytes().hex());
            return Stream.concat(
                            Stream.of("pays     " + text(payment.amount()) + " to " + payee + " in the ledger "
                                    + ledger.map(PartnerAnswer::name)
                                            .orElse("of the partnership "
                                                    + act.pledge().id().hex())),
                            Stream.of(payment.reference())
                                    .filter(text -> !text.isEmpty())
                                    .map(text -> "for      " + Printable.line(text)))
                    .toList();
        }
        if (act instanceof PledgeAct.OpenTab opened) {
            Tab tab = opened.tab();
            return List.of(
                    "reserves " + text(tab.amount()) + " in a tab with " + label(tab.payee()) + " until "
                            + Instant.ofEpochMilli(tab.untilMillis()),
                    "cheques  need only the key " + tab.signer().hex());
        }
        return Stream.concat(
                        Stream.of("does     " + act.word() + " for the "
                                + (act.tabConcerned().isPresent() ? "tab " : "partnership ")
                                + act.pledge().id().hex()),
                        act.payouts().stream()
                                .map(payout ->
                                        "pays     " + text(payout.amount()) + " out of it to " + label(payout.to())))
                .toList();
    }

    private List<String> opening(PledgeAct.Open open) {
        Optional<Charter> other = Evidence.decode(open.evidence()).flatMap(Evidence::charter);
        String relation = switch (open.role()) {
            case PARTNER -> "partner";
            case PARENT -> "child";
            case CHILD -> "parent";
        };
        return List.of(
                "adds     the " + relation + " '"
                        + other.map(charter -> charter.rules().name()).orElse("") + "' under the name " + open.name(),
                "trusts   the validators of the ledger with the fingerprint "
                        + other.map(charter -> charter.fingerprint().hex()).orElse("none"),
                open.deposit().isZero()
                        ? "reserves nothing: it holds only what members move into it"
                        : "reserves " + text(open.deposit()) + ", the most that the other ledger can cost this one",
                "notice   "
                        + Durations.approximate(Duration.ofMillis(open.terms().noticeMillis())));
    }

    private String text(Amount amount) {
        return words.unit().text(amount.units());
    }

    private String label(Address address) {
        return words.label(address.text(words.prefix()));
    }
}

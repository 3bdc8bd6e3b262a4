package org.kindling.cli.network.conflict;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.kindling.cli.option.file.FileWords;
import org.kindling.cli.support.Count;
import org.kindling.peer.core.chain.state.GivenNames;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.internal.PayloadCases;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberName;

/** What a transaction on one side of a conflict does, as words that follow the name of its sender. */
final class TransactionWords implements PayloadCases<String> {
    private final NetworkSpec spec;
    private final Map<Address, String> names = new HashMap<>();

    /** Accounts that a payment by their name may not reach on the other side. */
    private final Set<Address> namedOtherwise = new HashSet<>();

    TransactionWords(NetworkSpec spec, GivenNames own, GivenNames other) {
        this.spec = spec;
        for (PublicKey key : own.keys()) {
            names.put(Address.of(key), own.shown(key));
            if (!own.shown(key).equals(other.shown(key))) {
                namedOtherwise.add(Address.of(key));
            }
        }
    }

    String address(Address address) {
        return address.text(spec.addressPrefix());
    }

    String name(Address address) {
        return names.getOrDefault(address, "");
    }

    String label(Address address) {
        if (name(address).isEmpty()) {
            return address(address);
        }
        return namedOtherwise.contains(address) ? address(address) + " (" + name(address) + ")" : name(address);
    }

    private String label(PublicKey key) {
        return label(Address.of(key));
    }

    private String amount(Amount amount) {
        return spec.unit().text(amount.units());
    }

    String payment(Payment payment) {
        return "pays " + amount(payment.amount()) + " to " + label(payment.to());
    }

    @Override
    public String transfer(Payload.Transfer payload) {
        return payload.payments().stream().map(this::payment).collect(Collectors.joining(", "));
    }

    @Override
    public String inscription(Payload.Inscription payload) {
        return FileRecord.decode(payload.content())
                .map(FileWords::summary)
                .orElse("stores " + Count.of(payload.content().size(), "byte"));
    }

    @Override
    public String notarisation(Payload.Notarisation payload) {
        return "notarises " + payload.document().hex() + ", or cancels the transaction with that id";
    }

    @Override
    public String stake(Payload.Stake payload) {
        return "stakes " + amount(payload.amount()) + " on " + label(payload.validator());
    }

    @Override
    public String unstake(Payload.Unstake payload) {
        return "unstakes " + amount(payload.amount()) + " from " + label(payload.validator());
    }

    @Override
    public String withdrawal(Payload.Withdrawal payload) {
        return "withdraws " + amount(payload.amount()) + " from " + label(payload.validator());
    }

    @Override
    public String goOn(Payload.GoOn payload) {
        return payload.recovery().content().absent().stream()
                .map(this::label)
                .collect(Collectors.joining(", ", "excludes ", ""));
    }

    @Override
    public String join(Payload.Join payload) {
        return "joins as " + payload.credential().grant().content().role().word();
    }

    @Override
    public String changeMember(Payload.ChangeMember payload) {
        MemberChange.Content change = payload.change().content();
        String member = label(change.member());
        return change.isNotice()
                ? "gives notice to " + member
                : change.role()
                        .map(role -> "gives " + member + " the role " + role.word())
                        .orElse("revokes " + member);
    }

    @Override
    public String setKeys(PayloadV2.SetKeys payload) {
        return "changes its keys";
    }

    @Override
    public String recoverKeys(PayloadV2.RecoverKeys payload) {
        return "starts to recover the keys of "
                + label(payload.recovery().content().account());
    }

    @Override
    public String ready(PayloadV2.Ready payload) {
        return "begins to validate";
    }

    @Override
    public String renewSecret(PayloadV2.RenewSecret payload) {
        return "renews the secret";
    }

    @Override
    public String rename(PayloadV2.Rename payload) {
        return "names " + address(Address.of(payload.member())) + " '" + MemberName.shown(payload.name()) + "'";
    }

    @Override
    public String inherit(PayloadV2.Inherit payload) {
        return "brings an inheritance of " + amount(payload.units());
    }

    @Override
    public String booking(Payload.Booking payload) {
        return payload.payments().stream().map(this::payment).collect(Collectors.joining(", "));
    }

    @Override
    public String ask(Payload.Ask payload) {
        return payload.shares().stream()
                .map(share -> label(share.payer()) + " for " + amount(share.amount()))
                .collect(Collectors.joining(", ", "asks ", ""));
    }

    @Override
    public String answer(Payload.Answer payload) {
        return Slug.of(payload.action()) + "s " + request(payload.request());
    }

    @Override
    public String collect(Payload.Collect payload) {
        return "collects " + Count.of(payload.periods(), "period") + " of " + request(payload.order());
    }

    private String request(Request request) {
        return (request.schedule().isRecurring() ? "the order of " : "the request for ") + amount(request.amount())
                + " from " + label(request.payer()) + " to " + label(request.payee());
    }

    @Override
    public String configure(Payload.Configure payload) {
        return "votes on the setting " + Slug.of(payload.setting())
                + payload.member().map(key -> " for " + label(key)).orElse("");
    }

    @Override
    public String cosign(Payload.Cosign payload) {
        return "as a signer of " + label(payload.account()) + " "
                + payload.act().fold(this);
    }

    @Override
    public String pledging(Payload.Pledging payload) {
        PledgeAct act = payload.act();
        return "does '" + act.word() + "' for the " + (act.tabConcerned().isPresent() ? "tab " : "partnership ")
                + act.pledge().id().shortHex()
                + (act.deposit().isZero() ? "" : " with " + amount(act.deposit()));
    }
}

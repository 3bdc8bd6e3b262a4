package org.kindling.peer.club.books.statement;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.api.member.People;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.MemberName;
import org.kindling.protocol.proof.Evidence;

/** What statements call the accounts of tabs and partnerships. The address of a pledge is the hash of its terms. */
final class PledgeNames {
    private final Map<Address, Tab> tabs = new HashMap<>();
    private final Map<Address, Ledger> ledgers = new HashMap<>();

    private record Ledger(String name, String addressPrefix, Address treasury) {}

    PledgeNames copy() {
        PledgeNames copy = new PledgeNames();
        copy.tabs.putAll(tabs);
        copy.ledgers.putAll(ledgers);
        return copy;
    }

    /** The pledges that a transaction opens, or brings into a fork. */
    static List<Address> opened(TransactionBody body) {
        return acts(body)
                .filter(act -> act instanceof PledgeAct.Open || act instanceof PledgeAct.OpenTab)
                .map(act -> act.pledge().address())
                .toList();
    }

    private static Stream<PledgeAct> acts(TransactionBody body) {
        return Stream.concat(
                Payloads.pledgeAct(body.payload()).stream(), Payloads.inheritedPledges(body.payload()).stream());
    }

    void add(TransactionBody body) {
        acts(body).forEach(act -> {
            act.tabConcerned().ifPresent(tab -> tabs.put(act.pledge().address(), tab));
            if (act instanceof PledgeAct.Open open) {
                Evidence.decode(open.evidence())
                        .flatMap(Evidence::charter)
                        .ifPresent(other -> ledgers.put(
                                open.pledge().address(),
                                new Ledger(open.name(), other.rules().addressPrefix(), open.treasury())));
            }
        });
    }

    Optional<Tab> tab(Address account) {
        return Optional.ofNullable(tabs.get(account));
    }

    /** The name of the other ledger, if this is the account of a partnership. */
    Optional<String> ledger(Address account) {
        return Optional.ofNullable(ledgers.get(account)).map(Ledger::name);
    }

    /** Such as {@code Anna@rowing}. */
    String foreigner(Address partnership, PledgeAct.Foreigner account) {
        Ledger other = Objects.requireNonNull(ledgers.get(partnership));
        String name = account.address().equals(other.treasury()) ? People.TREASURY : MemberName.shown(account.name());
        return (name.isEmpty() ? account.address().text(other.addressPrefix()) : name) + "@" + other.name();
    }
}

package org.kindling.peer.club.books.statement;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.api.member.People;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.BankTransfer;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.MemberName;
import org.kindling.protocol.proof.Evidence;

/**
 * What statements call the accounts of tabs and partnerships, and which part of a partnership's units is a debt. The
 * address of a pledge is the hash of its terms.
 */
final class PledgeNames {
    private final Map<Address, Tab> tabs = new HashMap<>();
    private final Map<Address, Ledger> ledgers = new HashMap<>();

    /** By transaction, because a proof may contain one twice. */
    private final Map<Hash, Adjustment> adjustments = new HashMap<>();

    private record Ledger(String name, String addressPrefix, Address treasury, boolean isChild, long sinceMillis) {}

    /**
     * From this time on, the debt differs by so much more from the units of the partnership.
     *
     * @param booker of a bank transfer, which under earlier rules is an inscription that any account can make
     */
    private record Adjustment(Address partnership, long timeMillis, long units, Optional<Address> booker) {}

    PledgeNames copy() {
        PledgeNames copy = new PledgeNames();
        copy.tabs.putAll(tabs);
        copy.ledgers.putAll(ledgers);
        copy.adjustments.putAll(adjustments);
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

    /** Whether an act other than the opening changes the debt and the units of a partnership by different amounts. */
    static boolean adjustsDebt(TransactionBody body) {
        return transfer(body).isPresent()
                || (opened(body).isEmpty() && acts(body).anyMatch(act -> adjustment(act) != 0));
    }

    private static Optional<BankTransfer> transfer(TransactionBody body) {
        return body.payload() instanceof Payload.Inscription record
                ? BankTransfer.decode(record.content())
                : Optional.empty();
    }

    /** The reserve is no debt, and its release pays none. */
    private static long adjustment(PledgeAct act) {
        if (act instanceof PledgeAct.Release release) {
            return release.amount().units();
        }
        return act instanceof PledgeAct.Open ? -act.deposit().units() : 0;
    }

    /** What this ledger owes the other just before a time, at which their partnership has these units. */
    long debt(Address partnership, long units, long millis, Optional<Address> treasury) {
        List<Adjustment> known = adjustments.values().stream()
                .filter(each -> each.partnership().equals(partnership) && each.timeMillis() < millis)
                .filter(each -> each.booker().isEmpty() || each.booker().equals(treasury))
                .toList();
        // A fork also inherits partnerships whose reserve was released before.
        boolean isGone = units == 0
                && Objects.requireNonNull(ledgers.get(partnership)).sinceMillis() == Long.MIN_VALUE
                && known.stream()
                        .allMatch(each -> each.timeMillis() == Long.MIN_VALUE
                                || each.booker().isPresent());
        return isChild(partnership)
                ? units
                : units
                        + known.stream()
                                .filter(each -> !isGone || each.booker().isPresent())
                                .mapToLong(Adjustment::units)
                                .sum();
    }

    boolean isChild(Address partnership) {
        return Objects.requireNonNull(ledgers.get(partnership)).isChild();
    }

    /** Those that were opened before this time. */
    Stream<Address> partnerships(long millis) {
        return ledgers.entrySet().stream()
                .filter(each -> each.getValue().sinceMillis() < millis)
                .map(Map.Entry::getKey)
                .sorted();
    }

    void add(TransactionBody body, long timeMillis) {
        long since = Payloads.pledgeAct(body.payload()).isEmpty() ? Long.MIN_VALUE : timeMillis;
        transfer(body)
                .ifPresent(paid -> adjustments.put(
                        body.id(),
                        new Adjustment(
                                paid.pledge().address(),
                                timeMillis,
                                paid.isReceived() ? paid.units() : -paid.units(),
                                Optional.of(Address.of(body.sender())))));
        acts(body).forEach(act -> {
            if (adjustment(act) != 0) {
                adjustments.put(
                        body.id(), new Adjustment(act.pledge().address(), since, adjustment(act), Optional.empty()));
            }
            act.tabConcerned().ifPresent(tab -> tabs.put(act.pledge().address(), tab));
            if (act instanceof PledgeAct.Open open) {
                Evidence.decode(open.evidence())
                        .flatMap(Evidence::charter)
                        .ifPresent(other -> ledgers.put(
                                open.pledge().address(),
                                new Ledger(
                                        open.name(),
                                        other.rules().addressPrefix(),
                                        open.treasury(),
                                        open.role() == Partnership.Role.PARENT,
                                        since)));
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

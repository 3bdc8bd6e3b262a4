package org.kindling.cli.tab;

import java.time.Instant;
import java.util.Optional;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.client.tab.HeldTab;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;

/**
 * A tab, as commands print it.
 *
 * @param paid what the ledger has paid to the payee
 * @param total of all purchases that are known here
 * @param noticeEnds only from a peer
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
record TabLine(
        Hash id,
        TabAnswer.State state,
        String payer,
        String payee,
        long amount,
        long paid,
        long total,
        long left,
        Instant until,
        Optional<Instant> noticeEnds) {
    static TabLine of(HeldTab tab, TabWords words) {
        return new TabLine(
                tab.id(),
                tab.isOpen() && words.isInDoubt(tab) ? TabAnswer.State.UNKNOWN : state(tab),
                words.address(Address.of(tab.terms().payer())),
                words.address(tab.terms().payee()),
                tab.terms().amount().units(),
                tab.status().paid(),
                tab.total(),
                tab.isOpen() ? tab.left() : 0,
                Instant.ofEpochMilli(tab.terms().untilMillis()),
                Optional.empty());
    }

    static TabLine of(TabAnswer tab, long knownTotal) {
        long total = Math.max(tab.paid(), knownTotal);
        return new TabLine(
                tab.id(),
                tab.state(),
                tab.payer(),
                tab.payee(),
                tab.amount(),
                tab.paid(),
                total,
                tab.state() == TabAnswer.State.CLOSED ? 0 : tab.amount() - total,
                tab.until(),
                tab.noticeEnds());
    }

    private static TabAnswer.State state(HeldTab tab) {
        return switch (tab.status().stage()) {
            case UNKNOWN -> TabAnswer.State.UNKNOWN;
            case CLOSED -> TabAnswer.State.CLOSED;
            case OPEN ->
                tab.isUnderNotice()
                        ? TabAnswer.State.NOTICE
                        : tab.isUsable(System.currentTimeMillis()) ? TabAnswer.State.OPEN : TabAnswer.State.OVER;
        };
    }
}

package org.kindling.club.tab;

import java.util.Optional;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Tab;

/**
 * The rule for the cheques of one tab: the highest true one counts, and never less than the ledger has paid. Purchases
 * and rent follow it, as payer and as payee.
 *
 * @param paid what the ledger has paid
 * @param total of the highest known cheque; it is raised to {@code paid}, since a store may be a restored one
 * @param sinceMillis for a payee: when the oldest cheque that is not settled has arrived
 */
public record RunningTotal(Tab tab, long paid, long total, long sinceMillis) {
    private static final long LAST_DAYS_MILLIS = 3 * 86_400_000L;

    public RunningTotal {
        total = Math.max(total, paid);
    }

    /** What further cheques can add. */
    public long left() {
        return tab.amount().units() - total;
    }

    /** The cheque for this total, whose last purchase had this price. Signing again gives the same one. */
    public Cheque cheque(long price, KeyPair signer) {
        return Cheque.sign(tab.id(), Amount.of(total), Amount.of(price), signer);
    }

    /** After a further purchase, which the tab must cover. */
    public RunningTotal plus(long price) {
        Check.argument(price > 0 && price <= left(), "a price is more than zero, and within the tab");
        return new RunningTotal(tab, paid, total + price, sinceMillis);
    }

    /** Whether the signer of this tab has signed a cheque for it. */
    public boolean isSigned(Cheque cheque) {
        return cheque.tab().equals(tab.id()) && cheque.isTrulySigned(tab.signer(), SignatureRule.best());
    }

    public boolean covers(Cheque cheque) {
        return !tab.amount().isLessThan(cheque.total());
    }

    /** Whether a cheque replaces the known one. Lost, repeated and reordered cheques thus do no harm. */
    public boolean isRaisedBy(Cheque cheque) {
        return cheque.total().units() > total && covers(cheque) && isSigned(cheque);
    }

    public long sinceMillisAfterCheque(long nowMillis) {
        return total > paid ? sinceMillis : nowMillis;
    }

    /** Whether to settle: the tab is used up or in its last days, a cheque has this age, or the clock was set back. */
    public boolean isDue(long ageMillisMax, long nowMillis) {
        return left() == 0
                || nowMillis >= tab.untilMillis() - LAST_DAYS_MILLIS
                || nowMillis < sinceMillis
                || nowMillis - sinceMillis >= ageMillisMax;
    }

    /** The act that pays the latest cheque; empty if that is paid, and the tab stays open. */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public Optional<PledgeAct.Settle> settlement(Optional<Cheque> latest, boolean closes) {
        Optional<Cheque> unpaid = latest.filter(cheque -> cheque.total().units() > paid);
        return unpaid.isPresent() || closes
                ? Optional.of(new PledgeAct.Settle(tab, paid, unpaid, closes))
                : Optional.empty();
    }
}

package org.kindling.client.tab;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.ledger.Cheque;

/** A till or a cheque book refuses a cheque or a tab proof. Nothing was stored. */
public final class ChequeRefused extends IOException {
    private static final long serialVersionUID = 1L;

    /** Why. */
    public enum Reason {
        UNREADABLE("this is no cheque or tab proof, or it was cut"),
        UNKNOWN_TAB("this tab is not known here"),
        FORGED("the signature is not that of the tab, so the cheque was altered"),
        OVERDRAWN("the tab does not cover this"),
        /** The payer continues from {@link #latest}. */
        STALE("nothing is paid: this cheque was used before, or its payer has lost later ones"),
        WRONG_PRICE("the cheque is not for this price"),
        OVER("the tab has reached its end"),
        CLOSED("the tab is closed"),
        OTHER_PAYEE("the tab is for another payee"),
        SHORT_NOTICE("the notice of the tab is shorter than this till accepts"),
        UNPROVEN("the proof does not show this till that the tab is open"),
        OTHER_SIGNER("another key signs the cheques of this tab"),
        NOT_LATEST("only the latest cheque of a tab can be taken back, and not once the till is known to have it");

        private final String text;

        Reason(String text) {
            this.text = text;
        }
    }

    private final Reason reason;
    private final transient @Nullable Cheque latest;

    ChequeRefused(Reason reason) {
        this(reason, reason.text, null);
    }

    ChequeRefused(Reason reason, Exception cause) {
        this(reason, String.valueOf(cause.getMessage()), null);
        initCause(cause);
    }

    private ChequeRefused(Reason reason, String message, @Nullable Cheque latest) {
        super(message);
        this.reason = reason;
        this.latest = latest;
    }

    static ChequeRefused stale(HeldTab tab) {
        return new ChequeRefused(
                Reason.STALE,
                Reason.STALE.text,
                tab.latest()
                        .filter(cheque -> cheque.total().units() == tab.total())
                        .orElse(null));
    }

    static ChequeRefused ofFuture() {
        return new ChequeRefused(Reason.UNPROVEN, "this proof is of the future, or the till's clock is behind", null);
    }

    static ChequeRefused inDoubt() {
        return new ChequeRefused(Reason.UNPROVEN, "the network did not confirm this tab when it was last asked", null);
    }

    static void require(boolean holds, Reason reason) throws ChequeRefused {
        if (!holds) {
            throw new ChequeRefused(reason);
        }
    }

    public Reason reason() {
        return reason;
    }

    /**
     * After a stale cheque, the till's latest one, for {@link ChequeBook#resume}. Empty if only the ledger has the
     * total; {@link Tabs#refresh} then tells it to the payer.
     */
    public Optional<Cheque> latest() {
        return Optional.ofNullable(latest);
    }
}

package org.kindling.api.pledge;

import java.time.Instant;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Tab;

/**
 * A tab, in the newest block.
 *
 * @param address where its units are
 * @param paid the total that was settled; the till may have later cheques
 * @param noticeEnds from when on the rest returns to the payer; pauses of the ledger move it
 * @param transaction the one that opened it
 * @param termsHex its encoding, whose hash is the id
 */
public record TabAnswer(
        Hash id,
        State state,
        String payer,
        String payee,
        String address,
        long amount,
        long paid,
        Instant until,
        Optional<Instant> noticeEnds,
        Instant made,
        Hash transaction,
        String termsHex) {

    public enum State {
        OPEN,
        /** Its end has passed. The payee can still settle, and the payer can give notice. */
        OVER,
        /** The payer has given notice. */
        NOTICE,
        CLOSED,
        /** A value of a later release. */
        UNKNOWN
    }

    /**
     * The terms, by which the other fields can be checked.
     *
     * @throws MalformedException if the peer has sent other terms than those of the id
     */
    public Tab terms() throws MalformedException {
        try {
            Tab tab = Tab.decode(Bytes.fromHex(termsHex).toArray());
            Check.argument(tab.id().equals(id), "the terms are not those of tab %s", id.hex());
            return tab;
        } catch (IllegalArgumentException e) {
            throw new MalformedException(Fault.UNREADABLE, String.valueOf(e.getMessage()), e);
        }
    }
}

package org.kindling.peer.lab.compare;

import java.util.Optional;
import org.kindling.peer.core.Censorship;
import org.kindling.protocol.ledger.Address;

/**
 * How many of the first validators of a network, live or simulated, misbehave in each way.
 *
 * @param omitting leave one payer out of their blocks
 * @param withholding sign no votes
 */
public record Censors(int omitting, int withholding) {
    public static final Censors NONE = new Censors(0, 0);

    /** One of so many payments is that of the censored payer, in a network of any size. */
    public static final int TURN = 4;

    public Censorship of(int peer, Address payer) {
        return new Censorship(Optional.of(payer).filter(any -> peer < omitting), peer < withholding);
    }
}

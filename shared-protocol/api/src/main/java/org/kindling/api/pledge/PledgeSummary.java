package org.kindling.api.pledge;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;

/**
 * An act of a tab or a partnership.
 *
 * @param act {@code open-tab}, {@code notice}, {@code settle}, {@code close-tab}, {@code open}, {@code locate}, {@code
 *     send}, {@code follow}, {@code report}, {@code end}, {@code return}, {@code exit}, {@code release}, {@code
 *     leave} or {@code withdraw}
 * @param id of the tab or the partnership
 * @param address where its units are
 */
public record PledgeSummary(String act, Hash id, String address, List<Move> moves) {

    /**
     * Units that go into the pledge, or out of it.
     *
     * @param foreignHex for a payment between ledgers: the account in the other one, as 20 bytes
     * @param foreignName the name of that account
     */
    public record Move(
            String from,
            String to,
            long amount,
            Optional<String> reference,
            Optional<String> foreignHex,
            Optional<String> foreignName) {}
}

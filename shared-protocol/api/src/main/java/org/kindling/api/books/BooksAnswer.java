package org.kindling.api.books;

import java.util.Optional;
import org.kindling.protocol.crypto.PublicKey;

/**
 * The club's totals and settings, in the newest block.
 *
 * @param available false before version 3 of the rules
 * @param creditLimit what a member without a limit of its own may owe
 * @param privateDebts whether a member's phone reads only its own account
 * @param stallMillis for how long nothing must have become final before validators can be excluded; 0 for the default
 * @param blockBytes the most bytes of transactions in a block
 * @param restricted true if debts are private and this reader sees only its own accounts; otherwise absent
 */
public record BooksAnswer(
        boolean available,
        Optional<Treasury> treasury,
        long creditLimit,
        boolean privateDebts,
        long stallMillis,
        long blockBytes,
        Optional<Boolean> restricted) {
    /**
     * @param key the first key of its account
     * @param owedToMembers the sum of all other balances, without what is pledged to other ledgers
     * @param owedByMembers the sum of all debts
     * @param circulating the first less the second: what the treasury has paid out, less what it has received
     * @param recoveryMillis how long administrators need to give it new signers
     */
    public record Treasury(
            String address,
            PublicKey key,
            long owedToMembers,
            long owedByMembers,
            long circulating,
            long recoveryMillis) {}
}

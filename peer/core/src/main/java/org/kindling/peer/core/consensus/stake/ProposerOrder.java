package org.kindling.peer.core.consensus.stake;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Validators;

/**
 * The order in which validators may make the block of a slot: a draw without replacement, weighted by stake.
 *
 * <p>Rank 0 makes the block. A validator with a higher rank makes one a little later if none has arrived. Rationale: an
 * absent validator then costs the network a short delay instead of a slot.
 *
 * <p>The draw is seeded with the slot and with the last final block in the state of the parent. Rationale: all blocks
 * on one parent have the same ranks, and each slot has its own order even while nothing becomes final. The producer of
 * the parent can influence the order by leaving out votes, but only choose among as many orders as there are pending
 * checkpoints.
 */
public final class ProposerOrder {
    private ProposerOrder() {}

    /**
     * @param finalBlock the last final block in the state of the parent
     * @param most number of wanted ranks
     * @return the validators from rank 0 on; fewer than wanted if fewer have weight
     */
    public static List<PublicKey> draw(Validators validators, Hash finalBlock, Slot slot, int most) {
        Check.argument(most >= 0, "negative number of ranks %s", most);
        List<PublicKey> remaining = new ArrayList<>(validators.keys());
        List<PublicKey> order = new ArrayList<>();
        long remainingWeight = validators.total();
        while (order.size() < most && remainingWeight > 0) {
            long at = number(finalBlock, slot, order.size(), remainingWeight);
            PublicKey drawn = remaining.remove(holder(remaining, validators, at));
            remainingWeight -= validators.weightOf(drawn);
            order.add(drawn);
        }
        return order;
    }

    /** A number from 0 to below the bound. It is the remainder of 256 bits, so its bias is negligible. */
    private static long number(Hash finalBlock, Slot slot, int rank, long bound) {
        byte[] turn = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(slot.value())
                .putLong(rank)
                .array();
        Hash drawn = Hash.tagged(Domain.PROPOSER_ORDER, finalBlock.toArray(), turn);
        return new BigInteger(1, drawn.toArray()).mod(BigInteger.valueOf(bound)).longValueExact();
    }

    private static int holder(List<PublicKey> remaining, Validators validators, long at) {
        long passed = 0;
        for (int i = 0; i < remaining.size(); i++) {
            passed += validators.weightOf(remaining.get(i));
            if (at < passed) {
                return i;
            }
        }
        throw new IllegalArgumentException("no validator at " + at + " of total weight " + passed);
    }
}

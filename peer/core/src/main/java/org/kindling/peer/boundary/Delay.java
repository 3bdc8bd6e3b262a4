package org.kindling.peer.boundary;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.Height;

/**
 * What keeps a waiting transaction out of the next block.
 *
 * @param missingNonce the lowest earlier nonce of its sender that no waiting transaction has
 * @param obstacle why it is not in the mempool; only transactions submitted here wait outside of it
 * @param isVoid whether the obstacle is a rule that it violates on the best chain, and no lack of room
 * @param revertedFrom height of the abandoned block that included it
 * @param expiredNonce of an earlier transaction of its sender that has expired during a rest; only a block removes it
 */
public record Delay(
        OptionalLong missingNonce,
        Optional<Fault> obstacle,
        boolean isVoid,
        Optional<Height> revertedFrom,
        OptionalLong expiredNonce) {
    /** Nothing is in the way. */
    public static final Delay NONE = new Delay(OptionalLong.empty(), Optional.empty(), false, Optional.empty());

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public Delay(OptionalLong missingNonce, Optional<Fault> obstacle, boolean isVoid, Optional<Height> revertedFrom) {
        this(missingNonce, obstacle, isVoid, revertedFrom, OptionalLong.empty());
    }

    public Delay behindExpired(long nonce) {
        return new Delay(missingNonce, obstacle, isVoid, revertedFrom, OptionalLong.of(nonce));
    }

    /** The same for people; empty for {@link #NONE}. */
    public String text() {
        List<String> parts = new ArrayList<>();
        revertedFrom.ifPresent(
                height -> parts.add("it was in block " + height + ", which another branch has replaced"));
        obstacle.ifPresent(fault -> parts.add(
                isVoid
                        ? "it is void on the present chain (" + fault.text() + "), and is dropped when that is final"
                        : "this peer keeps it until the mempool takes it (" + fault.text() + ")"));
        expiredNonce.ifPresent(nonce -> parts.add(
                "its sender's transaction with nonce " + nonce + " has expired, and holds it up until the next block,"
                        + " which comes with any transaction of another account, or at the end of the network's rest"));
        missingNonce.ifPresent(nonce ->
                parts.add("it waits for a transaction of its sender with nonce " + nonce + ", which is missing"));
        return String.join("; ", parts);
    }
}

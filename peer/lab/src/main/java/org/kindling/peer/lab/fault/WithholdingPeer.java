package org.kindling.peer.lab.fault;

import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Actor;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Step;
import org.kindling.peer.lab.model.FaultCounts;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.message.MessageKind;

/**
 * A peer that follows the protocol, but from some time on sends no blocks and no headers.
 *
 * <p>Rationale: withholding is the one attack that cannot be proven, so it costs no penalty.
 */
public final class WithholdingPeer implements Actor {
    private final Actor inner;
    private final BooleanSupplier isWithholding;
    private final FaultCounts faultCounts;

    /** @param isWithholding read before each message about blocks */
    public WithholdingPeer(Actor inner, BooleanSupplier isWithholding, FaultCounts faultCounts) {
        this.inner = inner;
        this.isWithholding = isWithholding;
        this.faultCounts = faultCounts;
    }

    @Override
    public Step step(Instant now, Event event) {
        Step honest = inner.step(now, event);
        List<Action> actions =
                honest.actions().stream().filter(action -> !isWithheld(action)).toList();
        return new Step(actions, honest.wakeAt());
    }

    private boolean isWithheld(Action action) {
        boolean isWithheld =
                action instanceof Action.Send send && isAboutBlocks(send.message()) && isWithholding.getAsBoolean();
        if (isWithheld) {
            faultCounts.count("block-withheld");
        }
        return isWithheld;
    }

    private static boolean isAboutBlocks(Message message) {
        return switch (MessageKind.of(message)) {
            case COMPACT_BLOCK, HEADERS, BLOCK_TRANSACTIONS, FULL_BLOCK -> true;
            case HELLO,
                    KNOCK,
                    CARRIES,
                    WALLET_URL,
                    DISTANCES,
                    FILES,
                    NEIGHBOURS,
                    INTRODUCE,
                    PROPOSAL,
                    SNAPSHOT,
                    GOODBYE,
                    PING,
                    PONG,
                    GET_SPEC,
                    SPEC,
                    GET_PEERS,
                    PEERS,
                    RECEIPT,
                    UNKNOWN -> false;
            case TRANSACTIONS, I_HAVE, I_WANT, I_DONT_WANT, SHORT_GOSSIP, GRAFT, PRUNE, VOTES, FINAL -> false;
            case GET_HEADERS, GET_BLOCKS, GET_BLOCK_TRANSACTIONS, NOT_FOUND -> false;
        };
    }

    @Override
    public PeerView view() {
        return inner.view();
    }
}

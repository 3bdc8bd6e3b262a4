package org.kindling.peer.shell.api.json;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.Slug;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Voting;

/** The state of finality as JSON: final and justified checkpoints, missing votes, and a sentence that explains them. */
public final class FinalityShape {
    private static final int PERCENT = 100;

    private FinalityShape() {}

    /** Without the list of validators. */
    static JsonObject brief(PeerView view) {
        return shape(view, view.turnout(0));
    }

    /** @param max maximum number of validators to list */
    public static JsonObject whole(PeerView view, int max, JsonShapes jsonShapes) {
        PeerView.Turnout turnout = view.turnout(max);
        JsonArray validators = new JsonArray();
        for (PeerView.Validator validator : turnout.heaviest()) {
            validators.add(new JsonObject()
                    .put("validator", validator.key().hex())
                    .put("address", jsonShapes.address(Address.of(validator.key())))
                    .put("stake", validator.stake().units())
                    .put("share", validator.share())
                    .put("weight", validator.weight())
                    .put("votedLately", validator.hasVotedLately()));
        }
        JsonObject shape =
                shape(view, turnout).put("validatorCount", turnout.validators()).put("validators", validators);
        return view.spec().voting().stall() == Voting.Stall.OPERATOR ? shape.put("recovery", recovery(view)) : shape;
    }

    /** What a recovery must contain, and the keys of the operators who may sign it. */
    private static JsonObject recovery(PeerView view) {
        Voting.Operators operators = view.spec().voting().operators();
        Checkpoint stuck = view.finalInBlocks();
        Height height = view.header(stuck.block()).map(BlockHeader::height).orElse(Height.GENESIS);
        JsonArray keys = new JsonArray();
        operators.keys().forEach(key -> keys.add(key.hex()));
        return new JsonObject()
                .put("lastFinal", checkpoint(view, stuck, height))
                .put("needed", operators.needed())
                .put("operators", keys);
    }

    /** Progress of finality. */
    private enum State {
        /** This network has no validators. */
        OFF,
        WORKS,
        /** This peer is catching up, and learns of final blocks on the way; or the chain pauses. */
        WAITING,
        STALLED,
        CONFLICT;

        static State of(PeerView view) {
            PeerView.Finality finality = view.finality();
            if (!finality.isOn()) {
                return OFF;
            }
            if (finality.hasConflict()) {
                return CONFLICT;
            }
            if (view.pausedUntilMillis() > 0) {
                return WAITING;
            }
            if (!finality.isStalled()) {
                return WORKS;
            }
            return view.sync().isCaughtUp() ? STALLED : WAITING;
        }
    }

    /** Why no further block becomes final. */
    private enum StallReason {
        /** This peer has no link, so it receives no votes. */
        ISOLATED,
        VALIDATORS_OFFLINE,
        /** Enough validators are online again; their next votes end the stall. */
        RESUMING;

        static StallReason of(PeerView view, double votedLately) {
            if (view.links().isEmpty()) {
                return ISOLATED;
            }
            return isEnough(votedLately) ? RESUMING : VALIDATORS_OFFLINE;
        }
    }

    private static boolean isEnough(double votedLately) {
        return votedLately > 2.0 / 3;
    }

    private static JsonObject shape(PeerView view, PeerView.Turnout turnout) {
        PeerView.Finality finality = view.finality();
        State state = State.of(view);
        JsonObject shape = new JsonObject()
                .put("state", Slug.of(state))
                .put("words", words(state, view, turnout))
                .put("final", checkpoint(view, finality.last(), finality.lastHeight()))
                .put("justified", checkpoint(view, finality.justified(), finality.justifiedHeight()))
                .put("votedLately", turnout.votedLately());
        if (state == State.STALLED) {
            shape.put("reason", Slug.of(StallReason.of(view, turnout.votedLately())))
                    .put("whenStalled", Slug.of(view.spec().voting().stall()));
        }
        return state == State.CONFLICT
                ? shape.put("agreedHeight", finality.agreedHeight().value())
                : shape;
    }

    private static JsonObject checkpoint(PeerView view, Checkpoint checkpoint, Height height) {
        return new JsonObject()
                .put("slot", checkpoint.slot().value())
                .put("time", JsonShapes.time(view.spec().beginOf(checkpoint.slot())))
                .put("height", height.value())
                .put("block", checkpoint.block().hex());
    }

    private static String words(State state, PeerView view, PeerView.Turnout turnout) {
        PeerView.Finality finality = view.finality();
        return switch (state) {
            case OFF ->
                "this network has no validators, so no block becomes final; the deeper a block, the safer it is";
            case WORKS -> "blocks become final as expected";
            case WAITING ->
                PauseShape.until(view)
                        .map(PauseShape::words)
                        .orElseGet(() -> "this peer is catching up, and learns which blocks are final above "
                                + finality.lastHeight());
            case STALLED ->
                (view.links().isEmpty() ? "this peer has no link and receives no votes; as far as it knows, " : "")
                        + stalled(finality, view.spec().voting().stall(), turnout.votedLately());
            case CONFLICT ->
                "contradicting blocks are final, here and elsewhere: rely on no block above " + finality.agreedHeight()
                        + " until the operators have agreed which of them count";
        };
    }

    private static String stalled(PeerView.Finality finality, Voting.Stall stall, double votedLately) {
        return "nothing above block " + finality.lastHeight() + " is final yet: validators with "
                + (int) (votedLately * PERCENT)
                + " % of the weight voted recently, and more than two thirds are needed"
                + (isEnough(votedLately)
                        ? "; enough are online again, and finality resumes with their next votes"
                        : "; newer blocks may be reverted; " + outlook(stall));
    }

    private static String outlook(Voting.Stall stall) {
        return switch (stall) {
            case WAIT -> "finality resumes when enough validators are online again";
            case LEAK ->
                "finality resumes when enough validators are online again, or when the offline ones have lost enough weight";
            case OPERATOR ->
                "finality resumes when enough validators are online again, or when the operators declare the others permanently offline (kindling network recover)";
        };
    }
}

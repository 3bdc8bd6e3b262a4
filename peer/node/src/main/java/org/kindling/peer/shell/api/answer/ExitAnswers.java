package org.kindling.peer.shell.api.answer;

import java.util.Optional;
import org.kindling.api.ledger.ValidatorExit;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.AbsentKey;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.Amount;

/** How long a validator that has withdrawn its stake must still vote. */
public final class ExitAnswers {
    private static final long MILLIS = 1_000;

    private ExitAnswers() {}

    /**
     * For the validator of this peer; empty if it has a stake, or never had one.
     *
     * @param absent the key that has voted here, if that is not the present one
     */
    static Optional<ValidatorExit> own(PeerView view, Optional<AbsentKey> absent) {
        PeerView.Exit own = isShutOut(view)
                ? new PeerView.Exit(PeerView.Exit.Stage.DONE, Amount.ZERO, 0)
                : view.exit(view.ownValidator().key());
        boolean isOtherKeyNeeded = absent.isPresent()
                && absent.get()
                        .key()
                        .map(view::exit)
                        .filter(exit -> exit.stage() == PeerView.Exit.Stage.DONE)
                        .isEmpty();
        boolean isMisleading = own.stage() == PeerView.Exit.Stage.DONE
                && (isOtherKeyNeeded
                        || mayLackBlocks(view)
                        || view.memberKey(view.ownValidator().key()).isAwaited());
        return view.hasBeenValidator() && !isMisleading ? of(view, own) : Optional.empty();
    }

    /**
     * Rationale: later blocks can make the key a validator again, for example after a backup was restored. A member
     * that links or refuses can be as outdated as this peer, but no block became final without the validators.
     */
    private static boolean mayLackBlocks(PeerView view) {
        if (!view.hasHeardValidators()) {
            return true;
        }
        return view.links().isEmpty() ? !isShutOut(view) : !view.sync().isCaughtUp() || view.isClockBehind();
    }

    /** Whether members have said that the ledger no longer counts this peer; its own ledger never gets that far. */
    static boolean isShutOut(PeerView view) {
        return view.spec().membership().isPrivate()
                && view.membership().refusal().equals(Optional.of(Fault.NOT_A_MEMBER));
    }

    /** Empty while the validator has a stake. */
    public static Optional<ValidatorExit> of(PeerView view, PeerView.Exit exit) {
        Optional<ValidatorExit.State> state = switch (exit.stage()) {
            case STAYS -> Optional.empty();
            case NEEDED -> Optional.of(ValidatorExit.State.NEEDED);
            case LAST -> Optional.of(ValidatorExit.State.LAST);
            case DONE -> Optional.of(ValidatorExit.State.DONE);
        };
        return state.map(known -> new ValidatorExit(
                known,
                words(view, exit),
                known == ValidatorExit.State.NEEDED ? Optional.of(seconds(exit)) : Optional.empty()));
    }

    /** Rounded up. */
    public static long seconds(PeerView.Exit exit) {
        return (exit.millisLeft() + MILLIS - 1) / MILLIS;
    }

    private static String words(PeerView view, PeerView.Exit exit) {
        boolean isAppointed = view.spec().membership().isOn();
        String leaves = isAppointed ? "is no longer appointed" : "has taken back its stake";
        return switch (exit.stage()) {
            case STAYS -> isAppointed ? "is appointed" : "has a stake";
            case NEEDED ->
                leaves + " and must stay online for about " + seconds(exit) + " s more"
                        + (view.finality().isStalled() ? " after blocks become final again" : "")
                        + ": until then its votes are needed to make blocks final";
            case LAST ->
                leaves
                        + (isAppointed
                                ? ", but no other validator is: it must stay online until another one is appointed"
                                : ", but no other validator has one: it must stay online until another one has");
            case DONE -> "has left: its votes are not needed any more, and its peer may stop";
        };
    }
}

package org.kindling.peer.shell.api.answer;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.kindling.api.chain.FinalitySummary;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Remedy;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.protocol.Slug;

/** Puts the remedies that the core has chosen into words. */
final class RemedyAnswers {
    private RemedyAnswers() {}

    /** Empty if there is nothing to do. */
    static Optional<List<FinalitySummary.Step>> of(PeerView view) {
        return Optional.of(view.remedies().stream()
                        .map(remedy -> new FinalitySummary.Step(
                                Slug.of(remedy.kind()), words(view, remedy), remedy.validators()))
                        .toList())
                .filter(steps -> !steps.isEmpty());
    }

    static String inOneSentence(PeerView view) {
        return view.remedies().stream().map(remedy -> words(view, remedy)).collect(Collectors.joining("; "));
    }

    private static String words(PeerView view, Remedy remedy) {
        return switch (remedy.kind()) {
            case WAIT ->
                remedy.untilMillis() == 0
                        ? "wait: it continues by itself"
                        : "this network has chosen to wait before validators can be excluded: until "
                                + Instant.ofEpochMilli(remedy.untilMillis() + 999)
                                        .truncatedTo(ChronoUnit.SECONDS);
            case CORRECT_CLOCK ->
                "if the clock of this machine is or was wrong, correct it and restart this peer"
                        + (view.ownValidator().isClockOff()
                                ? "; otherwise do that at the peers that are linked to it, or restart this peer if they are right"
                                : "");
            case CONFIRM_CLOCK -> "if it is right, confirm it with today's date: kindling confirm date YYYY-MM-DD";
            case LINK ->
                "if other peers run and are not linked to this one, connect them: kindling peers add HOST:PORT";
            case START_VALIDATORS ->
                view.ownValidator().historyWait() != PeerView.HistoryWait.NONE
                        ? "wait a minute for the votes of the other validators"
                                + (view.head().height().isGenesis() ? "" : "; if the network rests, make a payment")
                                + (remedy.validators().isEmpty()
                                        ? "; see 'kindling status' at those that run"
                                        : "; see 'kindling status' at those that run, and start those that are off")
                        : "start the validators that are away again, and leave them on at the same time"
                                + (view.links().isEmpty() ? "" : "; see 'kindling status' at those that run already");
            case CHECK_VALIDATORS -> "run 'kindling doctor' at the validators that run but do not vote here";
            case TAKE_OVER ->
                view.ownValidator().historyWait() == PeerView.HistoryWait.FIRST_START
                        ? "only if this validator key has never signed, on any machine, or all blocks with its votes are"
                                + " lost for good: kindling confirm first-start"
                        : (view.ownValidator().hasTwin() ? "check the clock of this machine first; then, " : "")
                                + "only if no other machine uses this validator key, and none has later blocks, not even one that is"
                                + " switched off: restart with 'kindling peer --take-over' and the usual options, without --join if no running peer has the capsule's block";
            case REPLACE_VALIDATOR ->
                "this key cannot vote for a long time. If blocks become final at the other validators, "
                        + (view.spec().membership().isOn()
                                ? "end its appointment there (kindling member promote KEY --role member --admin-key FILE)"
                                : "unstake it there (kindling wallet unstake FILE all)")
                        + "; if they are stalled, leave this peer linked and exclude the key there ("
                        + exclusion(view, remedy) + " --force)";
            case EXCLUDE ->
                "last resort (" + exclusion(view, remedy) + "): this splits the network if they only sleep or"
                        + " are cut off, so ask their owners, and exclude only validators that are lost for good";
            case FORK ->
                view.head().height().isGenesis() && view.pausedUntilMillis() > 0
                        ? "if the network was created or forked with a wrong clock, do that again with the right one"
                        : PledgeClaims.state(view, view.head().timeMillis()).isChild()
                                ? "if none of this is possible, an administrator of the parent repays this child: kindling child end NAME WALLET"
                                : "if none of this is possible, continue in a new network with all final balances, names and"
                                        + " keys: kindling network fork NAME --out NAME";
            case REJOIN ->
                "make no payments; list what differs with 'kindling network conflict OTHER', where OTHER is a data"
                        + " directory or an export of the other side; agree which side goes on; run 'kindling network rejoin"
                        + " OTHER' for each peer that changes sides, then restart the remaining ones";
        };
    }

    private static String exclusion(PeerView view, Remedy remedy) {
        boolean needsKeys = view.links().isEmpty() || remedy.kind() == Remedy.Kind.REPLACE_VALIDATOR;
        return "kindling network recover "
                + (FinalityAnswers.mayAdministratorsRecover(view) ? "--admin-key FILE" : "--operator FILE")
                + (needsKeys
                        ? remedy.validators().stream()
                                .map(key -> " --exclude " + key.hex())
                                .collect(Collectors.joining())
                        : "");
    }
}

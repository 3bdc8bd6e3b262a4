package org.kindling.peer.shell.api.answer;

import java.time.Instant;
import java.util.Optional;
import org.kindling.api.status.OwnValidatorStatus;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.Slug;

/** Whether this peer votes as a validator and, if it has a stake but does not vote, why and what to do. */
final class OwnValidatorAnswers {
    private OwnValidatorAnswers() {}

    /** Why it does not vote; the names are those of the events that report it. */
    private enum Obstacle {
        TWIN_VALIDATOR(
                "another process votes with the same key, or a wrong clock has made a forgotten vote of this peer look new",
                "stop the other copy for good, then start this peer again with --take-over; if there is none, check the clock first"),
        CLOCK_OFF(
                "the clock of this machine differs from its neighbours'",
                "correct the wrong clock, here or at a linked peer, and restart that peer"),
        SIGNED_AHEAD(
                "it has already voted for that time, so its clock was ahead then or is behind now",
                "check the clock, then wait or stake on another key",
                "check the clock, then wait or take the steps that 'kindling status' lists"),
        GUILTY_VALIDATOR(
                "its key was proven to have signed two contradicting votes",
                "half of its stake is lost; withdraw the rest with kindling wallet unstake, then stake on a new key",
                "this key never votes again; have an administrator appoint a peer with a new key (kindling invite create --role validator), then remove this one (kindling member revoke)"),
        HISTORY_NEEDS_LINK(
                "its data directory does not know what the key has signed, and there is no link to a peer that could tell",
                "connect it to the network with --join CAPSULE or --tracker URL; it then continues by itself. If no other"
                        + " peer exists any more, start it with --take-over and without --join"),
        HISTORY_NEEDS_VALIDATORS(
                "its data directory does not know what the key has signed, and too few other validators have voted since"
                        + " the start to tell",
                "start the other validators if they are off, and make a payment if the network rests; it then continues by"
                        + " itself. If they have lost their disks too, start this peer again with --take-over"),
        HISTORY_ARRIVES(
                "its data directory does not know what the key has signed, and earlier votes may still arrive",
                "wait about ten checkpoints, and a minute more without a link; it then continues by itself"),
        HISTORY_UNKNOWN(
                "its data directory has no vote of this key, and nothing shows that the key has never signed",
                "start the other validators, link to them (kindling peers add HOST:PORT) and make a payment if the network"
                        + " rests; or start this key's earlier data directory or a backup of it. Only if the key has never"
                        + " signed, on any machine: kindling confirm first-start"),
        TIME_UNCONFIRMED(
                "its newest block is long ago, and nothing confirms the date of this machine",
                "if that date is right: kindling confirm date YYYY-MM-DD; otherwise correct it, and restart this peer"),
        HISTORY_NEEDS_OPERATOR(
                "its data directory does not know what the key has signed, and no other validator does, because its votes"
                        + " alone decide",
                "start the latest data directory again. If it is lost, connect this peer to the one with the highest"
                        + " block, then start it again with --take-over; later blocks are lost, and peers that have them"
                        + " will report a conflict");

        private final String text;
        private final String remedy;

        /** The remedy in a network that appoints its validators. */
        private final String remedyIfAppointed;

        Obstacle(String text, String remedy) {
            this(text, remedy, remedy);
        }

        Obstacle(String text, String remedy, String remedyIfAppointed) {
            this.remedyIfAppointed = remedyIfAppointed;
            this.text = text;
            this.remedy = remedy;
        }

        static Optional<Obstacle> of(PeerView.OwnValidator own) {
            if (own.isGuilty()) {
                return Optional.of(GUILTY_VALIDATOR);
            }
            if (own.hasTwin()) {
                return Optional.of(TWIN_VALIDATOR);
            }
            if (own.isClockOff()) {
                return Optional.of(CLOCK_OFF);
            }
            return own.silentUntilMillis() > 0 ? Optional.of(SIGNED_AHEAD) : of(own.historyWait());
        }

        private static Optional<Obstacle> of(PeerView.HistoryWait wait) {
            return switch (wait) {
                case NONE -> Optional.empty();
                case LINK -> Optional.of(HISTORY_NEEDS_LINK);
                case VALIDATORS -> Optional.of(HISTORY_NEEDS_VALIDATORS);
                case OWN_VOTES -> Optional.of(HISTORY_ARRIVES);
                case FIRST_START -> Optional.of(HISTORY_UNKNOWN);
                case OPERATOR -> Optional.of(HISTORY_NEEDS_OPERATOR);
            };
        }
    }

    /** Empty if its key is no validator and none that cannot begin, or if the network has removed it. */
    static Optional<OwnValidatorStatus> of(PeerView view) {
        PeerView.OwnValidator own = view.ownValidator();
        boolean isHinderedCandidate =
                view.memberKey(own.key()).isAwaited() && Obstacle.of(own).isPresent();
        if (own.stake().isZero() && !own.isGuilty() && !isHinderedCandidate || ExitAnswers.isShutOut(view)) {
            return Optional.empty();
        }
        Optional<Obstacle> obstacle =
                view.unconfirmedTimeMillis() > 0 ? Optional.of(Obstacle.TIME_UNCONFIRMED) : Obstacle.of(own);
        Optional<Instant> until = obstacle.filter(Obstacle.SIGNED_AHEAD::equals)
                .map(ahead -> Instant.ofEpochMilli(own.silentUntilMillis()));
        String words = obstacle.map(known ->
                        "does not vote" + until.map(time -> " until " + time).orElse("") + ": " + known.text)
                .orElse("votes");
        boolean isAppointed = view.spec().membership().isOn();
        return Optional.of(new OwnValidatorStatus(
                own.key(),
                own.share(),
                until,
                /* votes= */ obstacle.isEmpty(),
                words,
                obstacle.map(Slug::of),
                obstacle.map(known -> isAppointed ? known.remedyIfAppointed : known.remedy)));
    }
}

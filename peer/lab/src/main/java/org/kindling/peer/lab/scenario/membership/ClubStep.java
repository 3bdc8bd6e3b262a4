package org.kindling.peer.lab.scenario.membership;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * One thing that happens in a club: a command of an administrator or member, or a fault.
 *
 * <p>The numbers choose among the candidates that exist at that moment, modulo their count; a step without a candidate
 * does nothing. Rationale: a sequence then stays meaningful when steps are left out, so that a failure can be shrunk.
 *
 * @param target chooses the member, invitation or machine that it concerns
 * @param place chooses the running peer at which a command is given
 * @param isAtOnce whether the next step follows without a pause
 */
public record ClubStep(Kind kind, int target, int place, boolean isAtOnce) {
    /** Each kind with its share of all steps. */
    public enum Kind {
        /** Creates an invitation for two ordinary members, and a first machine joins with it. */
        INVITE_MEMBER(8),
        /** Creates an invitation for one validator, and a machine joins with it. */
        INVITE_VALIDATOR(6),
        /** Creates an invitation that is not used yet. */
        INVITE_ONLY(2),
        /** A new machine joins with an earlier invitation, be it open, used up or withdrawn. */
        JOIN(3),
        /** Withdraws an invitation. */
        WITHDRAW(3),
        /** Removes the key of a machine or of a validator. */
        REVOKE(10),
        /** Removes a key with a wrong digit. */
        REVOKE_MISTYPED(1),
        /** Appoints a member as a validator, whether it runs or not. */
        PROMOTE(7),
        /** Appoints a key that no machine has. */
        PROMOTE_ABSENT(2),
        /** Makes a validator an ordinary member. */
        DEMOTE(4),
        /** Makes a member or a validator an administrator. */
        MAKE_ADMIN(4),
        /** Gives a member both roles. */
        MAKE_VALIDATOR_ADMIN(3),
        /** Makes a removed member a member again. */
        READMIT(5),
        /** Appoints a new administrator, who removes an earlier one. */
        REPLACE_ADMIN(4),
        /** Gives the previous decision again. */
        REPEAT(5),
        /** A member writes some records, and sometimes replaces the first. */
        WRITE(7),
        /** A member's program writes records whose nonces start at 1. */
        WRITE_WITH_GAP(1),
        /** The treasury changes its keys, pays, writes, or is recovered. Then the books are kept. */
        USE_TREASURY(8),
        /** Gives the network a new secret for trackers. */
        RENEW_SECRET(3),
        /** An administrator renames any key, and its peer tells where it serves wallets. Then the books are kept. */
        RENAME(3),
        /** Upgrades the network, or changes its rest and its quota. */
        CHANGE_RULES(7),
        /** Excludes the validators that do not vote while finality is stalled. */
        RECOVER(5),
        /** A machine with a copy of a member's ledger and no valid credential starts. */
        STRANGER(2),
        /** Switches a machine off. */
        STOP(6),
        /** Switches a stopped machine on. */
        START(5),
        /** Kills a machine and starts it again. */
        RESTART(4),
        /** Starts a machine again with an empty disk and its keys. */
        LOSE_DISK(1),
        /** Starts a machine again from an earlier backup. */
        RESTORE_BACKUP(2),
        /** Starts a machine again with a wrong clock. */
        SET_CLOCK(2),
        /** Splits the machines into two sides. */
        SPLIT(3),
        /** A machine loses its line, accepts many records, and restarts. */
        CUT_OFF(2),
        /** Ends all faults: the split, wrong clocks, and machines that are off. */
        HEAL(5);

        private final int weight;

        Kind(int weight) {
            this.weight = weight;
        }

        /** Whether it is a fault or its end, and no command. */
        public boolean isFault() {
            return compareTo(STRANGER) >= 0;
        }
    }

    private static final int CHOICES = 1_000;
    private static final int AT_ONCE_ONE_IN = 4;
    private static final List<Kind> WEIGHTED = Arrays.stream(Kind.values())
            .flatMap(kind -> Collections.nCopies(kind.weight, kind).stream())
            .toList();

    /** A random step. */
    public static ClubStep draw(SplittableRandom random) {
        return new ClubStep(
                WEIGHTED.get(random.nextInt(WEIGHTED.size())),
                random.nextInt(CHOICES),
                random.nextInt(CHOICES),
                random.nextInt(AT_ONCE_ONE_IN) == 0);
    }

    /** The candidate that the step concerns. */
    public <T> Optional<T> target(List<T> candidates) {
        return choose(candidates, target);
    }

    /** The candidate at which the step happens. */
    public <T> Optional<T> place(List<T> candidates) {
        return choose(candidates, place);
    }

    private static <T> Optional<T> choose(List<T> candidates, int number) {
        return candidates.isEmpty() ? Optional.empty() : Optional.of(candidates.get(number % candidates.size()));
    }
}

package org.kindling.cli.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.kindling.api.books.SettingAnswer;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Memberships;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.payload.TreasuryGuard;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Setting;

/** The votes that the administrators here give for settings; in a network without members, the arbiters. */
public final class Votes {
    /** The description of {@code --admin-key}. */
    public static final String KEYS = "Wallet file of the administrator who votes, or the data directory of the peer"
            + " that is one; repeated if several vote here.";

    private final Dispatch dispatch;
    private final Club club;
    private final List<Actor> voters;

    /** Fails if one of them is no administrator. */
    public Votes(Dispatch dispatch, Club club, List<Actor> voters) {
        this(dispatch, club, voters, List.of());
    }

    /** @param signers of the treasury, which may vote for a higher limit without that role */
    public Votes(Dispatch dispatch, Club club, List<Actor> voters, List<PublicKey> signers) {
        this.dispatch = dispatch;
        this.club = club;
        this.voters = voters;
        for (Actor voter : voters) {
            if (!counts(voter.account()) && !signers.contains(voter.account())) {
                throw new CommandFailed(
                        ExitCode.REFUSED,
                        "the key in '" + voter.file() + "' is no administrator of this network; nothing was changed");
            }
        }
    }

    /** Whether an earlier run of the command has sent this vote, and no transaction of its sender still waits. */
    private boolean isMade(Payload.Configure vote) {
        return dispatch.continuation().earlier().stream()
                .filter(step -> step.body().payload().equals(vote))
                .map(step -> club.account(step.body().sender()))
                .anyMatch(account -> account.nonce() == account.nextNonce());
    }

    /** The peer knows who the arbiters are. */
    private boolean counts(PublicKey key) {
        return !Memberships.hasMembers(club.network()) || club.isAdmin(key);
    }

    /**
     * Sends no more votes than are missing, because a further one would open a new proposal.
     *
     * @param effect such as {@code each member may owe 20.00 EUR}
     * @return how many must still vote
     */
    public int cast(Payload.Configure vote, String effect) {
        checkPrivacy(vote);
        SettingAnswer before = club.setting(vote.setting(), vote.member());
        if (before.needed() == 0) {
            throw new CommandFailed(
                    ExitCode.REFUSED, "this network has no administrators and no arbiters who could vote");
        }
        Optional<Long> value = vote.value().stream().boxed().findFirst();
        boolean hasSigner = !voters.stream().map(Actor::account).allMatch(this::counts);
        if ((before.needed() > 1 || hasSigner || isMade(vote))
                && before.value().equals(value)
                && before.proposal().isEmpty()) {
            dispatch.printer().message("decided before, so nothing was signed: " + effect);
            return 0;
        }
        Optional<TreasuryGuard> guard = TreasuryGuard.over(new Preview(club.state()), before.needed(), vote);
        if (guard.isPresent()) {
            return castGuarded(
                    vote,
                    effect,
                    guard.get(),
                    before.proposal()
                            .filter(open -> open.value().equals(value))
                            .map(SettingAnswer.Proposal::voters)
                            .orElse(List.of()));
        }
        if (hasSigner && voters.stream().map(Actor::account).noneMatch(this::counts)) {
            throw new CommandFailed(
                    ExitCode.REFUSED, "this raises no limit, so only an administrator decides it; nothing was changed");
        }
        Set<PublicKey> given = new TreeSet<>();
        before.proposal()
                .filter(open -> open.value().equals(value))
                .ifPresent(open -> open.voters().stream().filter(this::counts).forEach(given::add));
        if (before.proposal().isPresent() && given.isEmpty()) {
            dispatch.printer().message("this replaces a proposal for which too few have voted");
        }
        for (Actor voter : voters) {
            if (given.size() < before.needed() && counts(voter.account()) && given.add(voter.account())) {
                dispatch.send(voter, vote, club);
            }
        }
        int missing = Math.max(0, before.needed() - given.size());
        dispatch.lacks(missing);
        dispatch.printer()
                .message(
                        missing == 0
                                ? "decided: " + effect
                                : "proposed: " + effect + "; nothing changes until "
                                        + Count.of(
                                                missing,
                                                Memberships.hasMembers(club.network())
                                                        ? "more administrator"
                                                        : "more arbiter")
                                        + (missing == 1 ? " runs" : " run") + " the same command");
        return missing;
    }

    /** A higher limit needs an administrator, and as many signers as a payment of the treasury. */
    private int castGuarded(Payload.Configure vote, String effect, TreasuryGuard guard, List<PublicKey> earlier) {
        Set<PublicKey> given = new TreeSet<>(earlier);
        if (missing(guard, given) == 0) {
            // After a change of keys or roles, a further vote completes those that are enough now.
            dispatch.send(voters.get(0), vote, club);
        }
        for (Actor voter : voters) {
            if (missing(guard, given) > 0 && given.add(voter.account())) {
                dispatch.send(voter, vote, club);
            }
        }
        List<String> lacking = new ArrayList<>();
        if (given.stream().noneMatch(this::counts)) {
            lacking.add("an administrator");
        }
        if (guard.missing(given) > 0) {
            lacking.add(Count.of(guard.missing(given), "more signer") + " of the treasury");
        }
        int missing = missing(guard, given);
        dispatch.lacks(missing);
        dispatch.printer()
                .message(
                        missing == 0
                                ? "decided: " + effect
                                : "proposed: " + effect + "; nothing changes until " + String.join(" and ", lacking)
                                        + (missing == 1 ? " runs" : " run")
                                        + " the same command, with the own wallet as --admin-key");
        return missing;
    }

    private int missing(TreasuryGuard guard, Set<PublicKey> given) {
        return guard.missing(given) + (given.stream().anyMatch(this::counts) ? 0 : 1);
    }

    private void checkPrivacy(Payload.Configure vote) {
        if (vote.setting() == Setting.PRIVATE_DEBTS && !Memberships.hasMembers(club.network())) {
            throw new CommandFailed(
                    ExitCode.REFUSED, "everyone can read a network without members, so its debts cannot be private");
        }
        if (vote.equals(Payload.Configure.of(Setting.PRIVATE_DEBTS, 1))
                && (club.state().isChild() || !club.state().has(Feature.MASKS))) {
            dispatch.printer()
                    .message(
                            "warning: in a child ledger, and before version 4 of the rules, a member's program can read other balances from its proofs");
        }
    }
}

package org.kindling.cli.transaction;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.kindling.api.books.SettingAnswer;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Memberships;
import org.kindling.protocol.crypto.PublicKey;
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
        this.dispatch = dispatch;
        this.club = club;
        this.voters = voters;
        for (Actor voter : voters) {
            if (!counts(voter.account())) {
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
        if (vote.setting() == Setting.PRIVATE_DEBTS && !Memberships.hasMembers(club.network())) {
            throw new CommandFailed(
                    ExitCode.REFUSED, "everyone can read a network without members, so its debts cannot be private");
        }
        SettingAnswer before = club.setting(vote.setting(), vote.member());
        if (before.needed() == 0) {
            throw new CommandFailed(
                    ExitCode.REFUSED, "this network has no administrators and no arbiters who could vote");
        }
        Optional<Long> value = vote.value().stream().boxed().findFirst();
        if ((before.needed() > 1 || isMade(vote))
                && before.value().equals(value)
                && before.proposal().isEmpty()) {
            dispatch.printer().message("decided before, so nothing was signed: " + effect);
            return 0;
        }
        Set<PublicKey> given = new TreeSet<>();
        before.proposal()
                .filter(open -> open.value().equals(value))
                .ifPresent(open -> open.voters().stream().filter(this::counts).forEach(given::add));
        if (before.proposal().isPresent() && given.isEmpty()) {
            dispatch.printer().message("this replaces a proposal for which too few have voted");
        }
        for (Actor voter : voters) {
            if (given.size() < before.needed() && given.add(voter.account())) {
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
}

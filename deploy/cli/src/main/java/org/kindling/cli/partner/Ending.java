package org.kindling.cli.partner;

import java.time.Duration;
import java.time.Instant;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.club.Plan;
import org.kindling.club.exit.ExitPlan;
import org.kindling.protocol.Fault;
import org.kindling.protocol.Slug;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Pledge;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What {@code partner end} and {@code child end} share. */
final class Ending {
    @Mixin
    private PartnerArguments given;

    @Option(names = "--dry-run", description = "Show what is owed and what would happen; sign nothing.")
    private boolean isDryRun;

    private void run(boolean isOfPartner) {
        Dispatch dispatch = given.dispatch();
        Club club = dispatch.club("another ledger");
        Actor member = given.member();
        club.awaitBlock(member.account());
        PartnerAnswer other = Side.of(dispatch.peer()).other(given.name());
        if ((other.relation() == PartnerAnswer.Relation.PARTNER) != isOfPartner) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "'" + other.name() + "' is a " + Slug.of(other.relation()) + "; nothing was signed; use 'kindling "
                            + (isOfPartner ? "child" : "partner") + " end'");
        }
        if (other.hasEnded()) {
            LedgerLists.describe(other, club.words().unit()).forEach(given.printer()::message);
            given.printer().message("it was ended before; nothing was signed");
        } else {
            end(other, member, club, dispatch, isDryRun);
        }
        dispatch.finish();
    }

    /** States the effect, asks on a terminal, and submits the end. */
    static void end(PartnerAnswer other, Actor member, Club club, Dispatch dispatch, boolean isDryRun) {
        Plan<ExitPlan.NotAdministrator> plan = ExitPlan.end(
                new Pledge(other.id()), other.endsByAnyone(), club.isAdmin(member.account()), Instant.now());
        if (plan.refusal().isPresent()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "'" + member.file() + "' is not the key of an administrator; nothing was signed; "
                                    + whoEnds(other))
                    .because(Fault.PLEDGE_OF_OTHERS.slug());
        }
        dispatch.printer()
                .message(LedgerWords.debt(other, club.words().unit()) + "; under way: " + club.text(other.underWay()));
        dispatch.printer().message(effect(other, club));
        if (dispatch.goesOn(isDryRun, "This cannot be undone. End it?")) {
            plan.payloads().forEach(end -> dispatch.send(member, end, club));
        }
    }

    static String whoEnds(PartnerAnswer other) {
        return "an administrator can end '" + other.name() + "' at any time"
                + other.endsByAnyone()
                        .map(time -> ", and any member from " + LedgerLists.time(time) + " on if it stays silent")
                        .orElse("");
    }

    private static String effect(PartnerAnswer other, Club club) {
        String notice = Durations.approximate(Duration.ofMillis(other.noticeMillis()));
        if (other.relation() == PartnerAnswer.Relation.PARTNER
                && other.divergence().isPresent()) {
            return "after the end nothing more is sent or received. The two ledgers disagree, so the debt is wrong, and what is under way can be booked"
                    + " as arrived or returned although it is not. Before settling, compare 'kindling partner payments' with the payees' 'kindling wallet history'.";
        }
        if (other.relation() == PartnerAnswer.Relation.PARTNER) {
            return "after the end nothing more is sent or received. What has not arrived comes back once the other club answers, or else after "
                    + notice + "."
                    + (other.owed() == 0
                            ? ""
                            : " The debt stays, and each club books its payment with 'kindling partner settle'"
                                    + (Feature.BANK_TRANSFERS.isIn(
                                                    club.network().versionOfRules())
                                            ? "."
                                            : ", which then needs 'kindling network upgrade'."));
        }
        if (other.isChecked()) {
            return (other.hasEnded() ? "" : "the end freezes the child. ")
                    + "The parent pays each balance to its owner: as soon as it has accepted the last report, and at the latest "
                    + notice + " after an end there. Payments that are not reported by then are undone.";
        }
        if (other.divergence().isPresent()) {
            return "the end freezes the child. The parent pays its balances only from a state that has all confirmed deposits. What is unpaid after 400 days goes to the parent's treasury.";
        }
        return "the end freezes the child. The parent pays its balances once it has the child's last state: at once if the child runs, or else "
                + notice
                + " after 'kindling child exit' has shown a copy. An account whose key is no member of the parent needs that command, too.";
    }

    @Command(
            name = "end",
            description = "End a partnership; an administrator signs. Payments that have not arrived come back.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling partner end rowing club/founder.wallet --dry-run --data me")
    static final class OfPartner implements Runnable {
        @Mixin
        private Ending ending;

        @Override
        public void run() {
            ending.run(/* isOfPartner= */ true);
        }
    }

    @Command(
            name = "end",
            description =
                    "End a child ledger, so that its balances are paid in the parent; an administrator of either one signs.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling child end camp club/founder.wallet --data me")
    static final class OfChild implements Runnable {
        @Mixin
        private Ending ending;

        @Override
        public void run() {
            ending.run(/* isOfPartner= */ false);
        }
    }
}

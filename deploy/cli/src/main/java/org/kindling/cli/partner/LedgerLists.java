package org.kindling.cli.partner;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.kindling.api.PeerRoutes;
import org.kindling.api.json.Answer;
import org.kindling.api.pledge.ForeignPaymentsAnswer;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.api.pledge.PartnersAnswer;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Club;
import org.kindling.protocol.Slug;
import org.kindling.protocol.Unit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that list other ledgers and the payments to them. */
final class LedgerLists {
    private LedgerLists() {}

    static String time(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** The lines about one ledger. */
    static List<String> describe(PartnerAnswer other, Unit unit) {
        List<String> lines = new ArrayList<>();
        lines.add(other.name() + "  " + Slug.of(other.relation()) + ", " + Slug.of(other.state()));
        lines.add("  balance    " + LedgerWords.debt(other, unit));
        lines.add("  under way  " + unit.text(other.underWay()));
        other.payments()
                .ifPresent(count -> lines.add("  checked    " + Count.of(count, "payment")
                        + (other.relation() == PartnerAnswer.Relation.CHILD
                                ? " reported"
                                : " made; each is safe once the parent counts it, too")));
        if (other.relation() == PartnerAnswer.Relation.PARTNER && other.state() == PartnerAnswer.State.OPEN) {
            lines.add("  can send   " + unit.text(other.sendable()) + "; the limit is " + unit.text(other.limit()));
        }
        if (other.banked() > 0 && !other.hasEnded()) {
            lines.add("  by bank    " + unit.text(other.banked())
                    + " came beyond the limit; pay that back, then: kindling partner settle " + other.name()
                    + " WALLET --paid");
        }
        if (other.state() != PartnerAnswer.State.ENDED) {
            lines.add(
                    "  contact    " + other.lastContact().map(LedgerLists::time).orElse("none since this peer started")
                            + (other.urls().isEmpty() ? "; it has no URL" : "; " + String.join(" ", other.urls())));
            other.problem().ifPresent(problem -> lines.add("  problem    " + problem));
        } else {
            other.doubt().ifPresent(problem -> lines.add("  problem    " + problem));
        }
        next(other).ifPresent(text -> lines.add("  next       " + text));
        return lines;
    }

    /** When a checked child that has ended is paid out. */
    static String payout(PartnerAnswer child) {
        return child.state() != PartnerAnswer.State.ENDING
                ? "the owners get their balances now"
                : child.noticeEnds()
                        .map(end -> "reports count until " + time(end) + ", and then the owners get their balances")
                        .orElse(
                                "this fork pays once the child is frozen by 'kindling child end' there, or after: kindling child exit "
                                        + child.name() + " WALLET --even-if-running");
    }

    private static Optional<String> next(PartnerAnswer other) {
        boolean isPartner = other.relation() == PartnerAnswer.Relation.PARTNER;
        boolean isChild = other.relation() == PartnerAnswer.Relation.CHILD;
        String exit = "kindling child exit " + other.name() + " --copy DIR";
        Optional<String> notice = other.noticeEnds().map(end -> "the notice runs until " + time(end));
        if (isChild && other.isChecked() && other.hasEnded() && other.state() != PartnerAnswer.State.ENDED) {
            return Optional.of(payout(other) + "; an account without an owner needs: kindling child leave "
                    + other.name() + " WALLET");
        }
        return switch (other.state()) {
            case WAITING ->
                Optional.of((isPartner
                                ? "the other treasurer adds the reply, which a repeated 'kindling partner add' prints again"
                                : "a repeated 'kindling child create' opens both sides")
                        + "; then the peers need a connection, or 'kindling partner carry'");
            case OPEN ->
                other.endsByAnyone()
                        .map(time -> "if it stays silent, any member can end it from " + time(time) + " on")
                        .or(() -> other.letterDue().map(due -> LedgerWords.letterDue(other, due)));
            case ENDING ->
                Optional.of(
                        isPartner
                                ? notice.orElse("the notice runs")
                                        + ", or until the other club answers; then what has not arrived comes back"
                                : isChild
                                        ? notice.orElse("no last state of it is known")
                                                + "; without a connection, show the newest copy: " + exit
                                                + (notice.isEmpty()
                                                        ? "; after a fork, first run 'kindling child end' there"
                                                        : "")
                                        : "this ledger is frozen; its balances are paid in '" + other.name() + "'");
            case DECIDED ->
                Optional.of(
                        isChild ? "balances are paid; to see who is left: " + exit : "what has not arrived comes back");
            case ENDED ->
                Optional.of("the clubs settle this by bank; then: kindling partner settle "
                                + other.id().hex() + " WALLET" + (other.owed() > 0 ? " --paid" : ""))
                        .filter(any -> isPartner && other.owed() != 0);
            case UNKNOWN -> Optional.empty();
        };
    }

    /** What both lists share. */
    static final class Listing {
        @Mixin
        private PeerOption peer;

        @Mixin
        private Printer printer;

        void print(Predicate<PartnerAnswer.Relation> isListed, String none) {
            Side own = Side.of(peer);
            List<PartnerAnswer> listed = own.others().stream()
                    .filter(other -> isListed.test(other.relation()))
                    .toList();
            if (printer.isJson()) {
                printer.json(new PartnersAnswer(listed));
            } else if (listed.isEmpty()) {
                printer.message(none);
            } else {
                listed.forEach(other -> describe(other, own.network().amounts()).forEach(printer::line));
            }
        }
    }

    @Command(
            name = "list",
            description = "Show what the partners and this club owe each other, what can be sent, and what is missing.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling partner list --data me")
    static final class OfPartners implements Runnable {
        @Mixin
        private Listing listing;

        @Override
        public void run() {
            listing.print(
                    relation -> relation == PartnerAnswer.Relation.PARTNER,
                    "no partners; begin with: kindling partner offer --limit AMOUNT");
        }
    }

    @Command(
            name = "list",
            description = "Show the children of this ledger, or its parent, and what is deposited.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling child list --data me")
    static final class OfChildren implements Runnable {
        @Mixin
        private Listing listing;

        @Override
        public void run() {
            listing.print(
                    relation -> relation != PartnerAnswer.Relation.PARTNER,
                    "no children; begin with: kindling child create NAME WALLET --out DIR");
        }
    }

    @Command(
            name = "payments",
            description = "List the payments to a partner, a child or the parent, and whether they have arrived.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling partner payments rowing --data me")
    static final class Payments implements Runnable {
        @Parameters(paramLabel = "NAME", description = "Name of the other ledger.")
        private String name;

        @Option(
                names = "--count",
                defaultValue = "20",
                paramLabel = "N",
                converter = Count.Lines.class,
                description = "Number of payments, newest first; at most 100 (default: ${DEFAULT-VALUE}).")
        private int count;

        @Mixin
        private PeerOption peer;

        @Mixin
        private Printer printer;

        @Override
        public void run() {
            Club club = Club.of(peer, "another ledger");
            PartnerAnswer other = Side.of(peer).other(name);
            Answer<ForeignPaymentsAnswer> answer =
                    peer.answer(PeerRoutes.PARTNER_PAYMENTS.at(other.id().hex()).with("count", count));
            if (printer.isJson()) {
                printer.json(answer);
                return;
            }
            printer.table(
                    List.of("time", "state", "amount", "from", "to", "reference", "id"),
                    answer.value().payments().stream()
                            .map(sent -> List.of(
                                    time(sent.made()),
                                    Slug.of(sent.state()),
                                    club.words().unit().number(sent.amount()),
                                    club.name(sent.payer()),
                                    sent.payeeName().orElse(sent.payee()) + "@" + other.name(),
                                    sent.reference().orElse(""),
                                    sent.transaction().hex()))
                            .toList());
        }
    }
}

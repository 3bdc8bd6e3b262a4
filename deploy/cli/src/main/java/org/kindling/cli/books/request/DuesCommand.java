package org.kindling.cli.books.request;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.member.People;
import org.kindling.cli.member.Roster;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.LedgerText;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.WalletParameter;
import org.kindling.club.DuesPlan;
import org.kindling.club.DuesStanding;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Request;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling dues}: standing orders to the treasury for which it asks. */
@Command(
        name = "dues",
        description = "Ask members for dues, see who has not paid, and remind them.",
        mixinStandardHelpOptions = true,
        subcommands = {DuesSetCommand.class, DuesCommand.ListDues.class, DuesCommand.Remind.class, DuesCommand.End.class
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling dues set club/founder.wallet 10 --every month --last 2030-12-31 --data me",
            "  kindling dues list --data me"
        })
public final class DuesCommand {
    @Command(
            name = "list",
            description = "List each present or invited person as paid, late, declined or exempt, with what is due.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling dues list --data me")
    static final class ListDues implements Runnable {
        private static final String NOT_PAID = "not paid";

        @Mixin
        private Printer printer;

        @Mixin
        private PeerOption peer;

        /** @param invited the names of those who have not joined */
        private record Output(long arrears, List<Row> members, List<String> invited) {}

        /**
         * @param net the balance less the debt
         * @param dues those that can still be paid, have a surplus or are declined, or else the latest
         */
        private record Row(
                String address, String name, DuesStanding standing, long arrears, long net, List<RequestAnswer> dues) {}

        @Override
        public void run() {
            Club club = Club.of(peer, "a list of dues");
            Dues dues = Dues.of(club);
            List<Row> rows = dues.payers().stream()
                    .map(payer -> row(dues, payer))
                    .sorted(Comparator.comparingLong(Row::arrears).reversed())
                    .toList();
            long arrears = rows.stream().mapToLong(Row::arrears).sum();
            List<String> invited = Roster.of(peer, printer).invitedNames();
            if (printer.isJson()) {
                printer.json(new Output(arrears, rows, invited));
                return;
            }
            printer.table(
                    List.of("name", "standing", "state", "arrears", "balance", "dues", "id"),
                    Stream.concat(
                                    rows.stream().flatMap(row -> cells(row, club)),
                                    invited.stream().map(name -> withoutDues(name, "invited", "-")))
                            .toList());
            long late = rows.stream().filter(row -> row.arrears() > 0).count();
            printer.line("");
            printer.line(
                    late == 0
                            ? "no dues are in arrears"
                            : club.text(arrears) + " are due from " + Count.of(late, "member"));
            if (rows.stream()
                    .flatMap(row -> row.dues().stream())
                    .anyMatch(order -> order.months() > 0 && state(order).equals(NOT_PAID))) {
                printer.message(
                        "agreed dues wait for money; after a break they also wait, for up to three days on which"
                                + " a validator runs, while a member's computer is off, because it may hold a stop");
            }
        }

        private static Row row(Dues dues, PublicKey payer) {
            Club club = dues.club();
            List<RequestAnswer> alive = Stream.concat(
                            dues.of(payer).stream()
                                    .filter(each ->
                                            each.isAlive() || each.surplus().isPresent()),
                            dues.declined(payer).stream())
                    .distinct()
                    .toList();
            return new Row(
                    club.address(payer),
                    club.words().name(club.address(payer)),
                    DuesStanding.of(dues.of(payer), System.currentTimeMillis()),
                    dues.arrears(payer),
                    club.member(payer).map(People::net).orElse(0L),
                    alive.isEmpty() ? dues.of(payer).stream().limit(1).toList() : alive);
        }

        private static List<String> withoutDues(String name, String state, String balance) {
            return List.of(name, Slug.of(DuesStanding.EXEMPT), state, "-", balance, "-", "-");
        }

        private static Stream<List<String>> cells(Row row, Club club) {
            String name = club.name(row.address());
            if (row.dues().isEmpty()) {
                return Stream.of(withoutDues(name, "not asked", club.text(row.net())));
            }
            return row.dues().stream().map(order -> {
                Request terms = Club.terms(order);
                return List.of(
                        name,
                        Slug.of(row.standing()),
                        state(order)
                                + order.paidByHand()
                                        .map(units -> ", " + club.text(units) + " by hand")
                                        .orElse("")
                                + order.surplus()
                                        .map(units -> ", " + club.text(units) + " not assigned")
                                        .orElse(""),
                        order.arrears() > 0 ? club.text(order.arrears()) : "-",
                        club.text(row.net()),
                        new RequestWords(club).amount(terms.amount(), terms.schedule())
                                + order.category().map(text -> ", " + text).orElse(""),
                        Dispatch.shortId(order.id()));
            });
        }

        private static String state(RequestAnswer order) {
            return switch (order.state()) {
                case OPEN, OVERDUE -> order.months() > 0 ? "not agreed" : NOT_PAID;
                case ACTIVE -> order.isPayable() ? "needs consent" : order.arrears() > 0 ? NOT_PAID : "agreed";
                case STOPPED, PAID, DECLINED, WITHDRAWN, UNKNOWN -> Slug.of(order.state());
            };
        }
    }

    @Command(
            name = "remind",
            description = "Print a text to send to each member who has not agreed to dues or not paid them.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling dues remind Ben --data me")
    static final class Remind implements Runnable {
        @Parameters(
                paramLabel = AccountArgument.LABEL,
                description = "Only these members, " + AccountArgument.FORMS + " (default: all).")
        private List<String> names = List.of();

        @Mixin
        private Printer printer;

        @Mixin
        private PeerOption peer;

        private record Reminders(List<Reminder> reminders) {}

        private record Reminder(String address, long arrears, String text) {}

        @Override
        public void run() {
            Club club = Club.of(peer, "a reminder");
            Dues dues = Dues.of(club);
            Optional<String> link = peer.read(PeerRoutes.WALLETS).link();
            List<Reminder> all = (names.isEmpty()
                            ? dues.payers().stream()
                            : names.stream().map(club::key))
                    .filter(payer -> dues.arrears(payer) > 0
                            || !dues.declined(payer).isEmpty()
                            || (club.role(payer).isPresent()
                                    && dues.of(payer).stream().anyMatch(RequestAnswer::isPayable)))
                    .map(payer -> new Reminder(
                            club.address(payer),
                            dues.arrears(payer),
                            text(dues, payer, link.isPresent())
                                    + link.map(url -> "\nYour wallet: " + url).orElse("")))
                    .toList();
            if (names.isEmpty()) {
                Dues.noteInvited(peer, printer);
            }
            if (all.isEmpty()) {
                printer.message("no reminder is needed"
                        + (names.isEmpty()
                                ? ""
                                : " for "
                                        + club.names(
                                                names.stream().map(club::key).toList())));
            }
            if (printer.isJson() || !all.isEmpty()) {
                printer.result(
                        new Reminders(all), all.stream().map(Reminder::text).collect(Collectors.joining("\n\n")));
            }
        }

        private static String text(Dues dues, PublicKey payer, boolean hasWallets) {
            Club club = dues.club();
            List<String> lines = new ArrayList<>();
            lines.add("Hello " + club.name(payer) + ", this is about your dues for "
                    + club.network().name() + "."
                    + (dues.arrears(payer) > 0 ? " " + club.text(dues.arrears(payer)) + " are due." : ""));
            if (club.role(payer).isEmpty()) {
                return lines.get(0) + "\nPlease settle them with the treasurer.";
            }
            for (RequestAnswer order : dues.declined(payer)) {
                Request terms = Club.terms(order);
                lines.add("You have declined " + new RequestWords(club).amount(terms.amount(), terms.schedule())
                        + ". Please talk to the treasurer.");
            }
            for (RequestAnswer order : dues.of(payer)) {
                if (order.isPayable()) {
                    Request terms = Club.terms(order);
                    lines.add("Please agree to "
                            + (order.state() == RequestAnswer.State.STOPPED
                                    ? "the arrears of " + club.text(order.arrears())
                                    : new RequestWords(club).amount(terms.amount(), terms.schedule()))
                            + (hasWallets
                                    ? " in your wallet."
                                    : ": kindling request pay WALLET " + Dispatch.shortId(order.id())));
                }
            }
            if (dues.of(payer).stream().anyMatch(order -> !order.isPayable() && order.arrears() > club.funds(payer))) {
                lines.add("Your account lacks the money. Please pay some in; the dues are then collected from it.");
            }
            return String.join("\n", lines);
        }
    }

    @Command(
            name = "end",
            description = {
                "End the dues of some or all members.",
                "Arrears of those who have agreed stay due; 'kindling request withdraw' waives them."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling dues end club/founder.wallet Ben --data me")
    static final class End implements Runnable {
        @Mixin
        private WalletParameter wallet;

        @Parameters(
                index = "1..*",
                paramLabel = AccountArgument.LABEL,
                description = "The members, " + AccountArgument.FORMS + ".")
        private List<String> names = List.of();

        @Option(names = "--everyone", description = "End the dues of all members.")
        private boolean isForEveryone;

        @Option(
                names = "--category",
                paramLabel = "TEXT",
                converter = LedgerText.class,
                description = "Only the dues of this category (default: all).")
        private @Nullable String category;

        @Mixin
        private Dispatch dispatch;

        @Override
        public void run() {
            if (isForEveryone == !names.isEmpty()) {
                throw new CommandFailed(ExitCode.USAGE, "name whose dues end, or else add --everyone");
            }
            Club club = dispatch.club("ending dues");
            Actor treasury = wallet.ofTreasury(club);
            club.awaitBlock(treasury.sender());
            Dues dues = Dues.of(club);
            List<RequestAnswer> running = (isForEveryone
                            ? dues.payers().stream()
                            : names.stream().map(club::key))
                    .distinct()
                    .flatMap(payer ->
                            DuesPlan.orders(dues.all(), club.address(payer), Optional.ofNullable(category)).stream())
                    .filter(order -> dues.ending(order).isPresent())
                    .toList();
            for (RequestAnswer order : running) {
                dues.ending(order).ifPresent(ending -> dispatch.send(treasury, ending, club));
                dispatch.printer()
                        .message("this ends " + new RequestWords(club).of(Club.terms(order))
                                + (order.arrears() == 0
                                        ? ""
                                        : "; " + club.text(order.arrears())
                                                + (order.waits()
                                                        ? " were never agreed to, and lapse"
                                                        : new RequestWords(club).afterStop(order))));
            }
            if (running.isEmpty()) {
                dispatch.printer()
                        .message("no such dues run"
                                + (isForEveryone
                                        ? ""
                                        : " for "
                                                + club.names(names.stream()
                                                        .map(club::key)
                                                        .toList())) + "; nothing was signed");
            }
            dispatch.finish();
        }
    }
}

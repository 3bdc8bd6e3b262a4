package org.kindling.cli.books.request;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.cli.key.Terminal;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.PurposeOption;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.WalletParameter;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code kindling dues set}: asks for dues so that no day is paid for twice. Dues of the same category with other terms
 * end first; the new ones begin after the last period that those still cover.
 */
@Command(
        name = "set",
        description = {
            "Ask members to consent to dues.",
            "Repeated, it asks only those who were not asked. Other terms replace the earlier dues of the same category,"
                    + " from the first period that those have not charged; the members must then consent again."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling dues set club/founder.wallet 10 --every month --last 2030-12-31 --data me",
            "  kindling dues set club/founder.wallet 5 Ben --every month --last 2030-12-31 --data me"
        })
final class DuesSetCommand implements Runnable {
    @Mixin
    private WalletParameter wallet;

    @Parameters(index = "1", paramLabel = "AMOUNT", description = "For each period.")
    private String amount;

    @Parameters(
            index = "2..*",
            paramLabel = AccountArgument.LABEL,
            description = "Who pays, " + AccountArgument.FORMS + " (default: all members).")
    private List<String> names = List.of();

    @Option(names = "--replace", description = "Without names: also replace dues that have other terms.")
    private boolean isReplacing;

    @Mixin
    private ScheduleOption periods;

    @Mixin
    private PurposeOption purpose;

    @Mixin
    private Dispatch dispatch;

    private record Terms(Amount amount, Purpose purpose, Schedule schedule) {
        LocalDate end() {
            return schedule.day(schedule.periods());
        }
    }

    @Override
    public void run() {
        Club club = dispatch.club("asking for dues");
        Actor treasury = wallet.ofTreasury(club);
        Terms terms = new Terms(club.positive(amount), purpose.of(Purpose.Kind.DUES), periods.fromPresentPeriod());
        Sending.checked(() -> new Request(
                treasury.account(),
                Address.of(treasury.account()),
                terms.amount(),
                terms.purpose(),
                terms.schedule(),
                0));
        club.awaitBlock(treasury.sender());
        Dues before = Dues.of(club);
        List<PublicKey> payers = names.isEmpty()
                ? unnamed(before, terms)
                : names.stream().map(club::presentMember).distinct().toList();
        List<RequestAnswer> replaced =
                payers.stream().flatMap(payer -> rivals(before, payer, terms)).toList();
        if (!replaced.isEmpty()) {
            replaced.forEach(
                    order -> dispatch.printer().message("this ends " + new RequestWords(club).of(Club.terms(order))));
            if (!Terminal.agrees("These members must consent again. Go on?")) {
                throw new CommandFailed(ExitCode.REFUSED, "nothing was signed").because("not-confirmed");
            }
            replaced.forEach(order -> dispatch.send(treasury, Dues.ending(order), club));
            club.awaitBlock(treasury.sender());
        }
        // Only the ledger tells which periods the ended orders still cover.
        Dues after = replaced.isEmpty() ? before : Dues.of(club);
        Set<Hash> ended = replaced.stream().map(RequestAnswer::id).collect(Collectors.toSet());
        Map<Terms, List<Payload.Ask.Share>> asks = new LinkedHashMap<>();
        for (PublicKey payer : payers) {
            for (Terms part : missing(after.orders(payer, terms.purpose().category()), ended, terms)) {
                asks.computeIfAbsent(part, any -> new ArrayList<>()).add(new Payload.Ask.Share(payer, part.amount()));
            }
        }
        asks.forEach((part, shares) -> Asking.send(treasury, shares, part.purpose(), part.schedule(), club, dispatch));
        dispatch.printer()
                .message(
                        asks.isEmpty()
                                ? names.isEmpty()
                                        ? "no further member is to be asked"
                                        : "asked before, for all these periods: " + club.names(payers)
                                : "each consents once, in the wallet or with 'kindling request pay'; 'kindling dues list' shows who has not");
        dispatch.finish();
    }

    /** Rationale: a repetition for new members must not end the reduced dues of others, or ask those who declined. */
    private List<PublicKey> unnamed(Dues dues, Terms terms) {
        Map<Boolean, List<PublicKey>> isSpared = dues.club().people().stream()
                .map(MemberAnswer::key)
                .filter(payer -> dues.orders(payer, terms.purpose().category()).stream()
                        .noneMatch(order -> order.state() == RequestAnswer.State.DECLINED
                                && fits(Club.terms(order), terms)
                                && end(Club.terms(order)).equals(terms.end())))
                .collect(Collectors.partitioningBy(payer ->
                        !isReplacing && rivals(dues, payer, terms).findAny().isPresent()));
        List<PublicKey> spared = isSpared.getOrDefault(true, List.of());
        if (!spared.isEmpty()) {
            dispatch.printer()
                    .message("dues with other terms stay for " + dues.club().names(spared)
                            + "; to change them, name these members or add --replace");
        }
        return isSpared.getOrDefault(false, List.of());
    }

    /** The running orders with other terms, of which a period would begin during the new dues. */
    private static Stream<RequestAnswer> rivals(Dues dues, PublicKey payer, Terms terms) {
        return dues.orders(payer, terms.purpose().category()).stream()
                .filter(Dues::runs)
                .filter(order -> {
                    Request old = Club.terms(order);
                    return !fits(old, terms)
                            && old.schedule().day(0).isBefore(terms.end())
                            && !old.schedule()
                                    .day(order.periods() - 1)
                                    .isBefore(terms.schedule().day(0));
                });
    }

    private static boolean fits(Request old, Terms terms) {
        return old.amount().equals(terms.amount())
                && old.schedule().months() == terms.schedule().months()
                && !end(old).isAfter(terms.end());
    }

    private static LocalDate end(Request order) {
        return order.schedule().day(order.schedule().periods());
    }

    /** What to ask one payer: the periods of ended orders before the new dues, and the new ones that nothing covers. */
    private static List<Terms> missing(List<RequestAnswer> orders, Set<Hash> ended, Terms terms) {
        List<Terms> parts = new ArrayList<>();
        LocalDate first = terms.schedule().day(0);
        LocalDate covered = first;
        for (RequestAnswer order : orders) {
            Request old = Club.terms(order);
            int kept = order.periods();
            if (ended.contains(order.id()) && periodsBefore(old.schedule(), first) > kept) {
                int until = periodsBefore(old.schedule(), first);
                parts.add(new Terms(old.amount(), old.purpose(), slice(old.schedule(), kept, until)));
                kept = until;
            }
            LocalDate end = old.schedule().day(kept);
            if (kept > 0 && old.schedule().day(0).isBefore(terms.end()) && end.isAfter(covered)) {
                covered = end;
            }
        }
        Schedule all = terms.schedule();
        int skipped = periodsBefore(all, covered);
        if (skipped < all.periods()) {
            parts.add(new Terms(terms.amount(), terms.purpose(), slice(all, skipped, all.periods())));
        }
        return parts;
    }

    private static int periodsBefore(Schedule schedule, LocalDate day) {
        return (int) IntStream.range(0, schedule.periods())
                .filter(period -> schedule.day(period).isBefore(day))
                .count();
    }

    private static Schedule slice(Schedule schedule, int first, int until) {
        return new Schedule(schedule.day(first).toEpochDay(), schedule.zoneMinutes(), schedule.months(), until - first);
    }
}

package org.kindling.cli.books.request;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.member.People;
import org.kindling.cli.books.request.DuesPlan.Terms;
import org.kindling.cli.key.Terminal;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.PurposeOption;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.WalletParameter;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code kindling dues set}: asks for dues so that no day is paid for twice. Dues of the same category with other terms
 * end last. Rationale: until then the ledger tells a repeated command what is left to do.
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
            description = "Who pays, " + AccountArgument.FORMS + " (default: all members that have a name).")
    private List<String> names = List.of();

    @Option(names = "--replace", description = "Without names: also replace dues that have other terms.")
    private boolean isReplacing;

    @Option(
            names = "--ask-again",
            description = "Without names: also ask for periods whose dues were declined, waived or ended.")
    private boolean asksAgain;

    @Mixin
    private ScheduleOption periods;

    @Mixin
    private PurposeOption purpose;

    @Mixin
    private Dispatch dispatch;

    /** What one transaction can ask of several payers. */
    private record Batch(Terms terms, long serial) {}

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
        Dues dues = Dues.of(club);
        Map<PublicKey, DuesPlan> plans = new LinkedHashMap<>();
        for (PublicKey payer : names.isEmpty()
                ? club.everyone(dispatch.printer())
                : names.stream().map(club::presentMember).toList()) {
            plans.put(payer, new DuesPlan(dues.orders(payer, terms.purpose().category()), terms, isOnPurpose()));
        }
        if (names.isEmpty()) {
            spare(plans, club);
        }
        boolean hasGaps = reportGaps(plans, club);
        List<RequestAnswer> replaced =
                plans.values().stream().flatMap(plan -> plan.rivals().stream()).toList();
        replaced.forEach(
                order -> dispatch.printer().message("this ends " + new RequestWords(club).of(Club.terms(order))));
        if (!replaced.isEmpty() && !Terminal.agrees("These members must consent again. Go on?")) {
            throw new CommandFailed(ExitCode.REFUSED, "nothing was signed").because("not-confirmed");
        }
        boolean hasAsked = ask(plans, dues, treasury);
        replaced.forEach(order -> dispatch.send(treasury, Dues.ending(order), club));
        List<PublicKey> twice = such(plans, DuesPlan::isChargedTwice);
        if (!twice.isEmpty()) {
            dispatch.printer()
                    .message(
                            "warning: the earlier dues of " + club.names(twice) + " ran on into the new ones; see"
                                    + " 'kindling order list --all', and return what is paid twice with 'kindling wallet pay-back'");
        }
        if (hasAsked) {
            dispatch.printer()
                    .message("each consents once, in the wallet or with 'kindling request pay'; 'kindling dues list'"
                            + " shows who has not");
        } else {
            dispatch.printer()
                    .message(
                            names.isEmpty() || hasGaps
                                    ? "no further member is to be asked"
                                    : "asked before, for all these periods: "
                                            + club.names(List.copyOf(plans.keySet())));
        }
        dispatch.finish();
    }

    private boolean isOnPurpose() {
        return asksAgain || !names.isEmpty();
    }

    private static List<PublicKey> such(Map<PublicKey, DuesPlan> plans, Predicate<DuesPlan> condition) {
        return plans.entrySet().stream()
                .filter(each -> condition.test(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Rationale: a repetition for new members must not end the reduced dues of others, or undo a waiver. */
    private void spare(Map<PublicKey, DuesPlan> plans, Club club) {
        List<PublicKey> others =
                such(plans, plan -> !isReplacing && !plan.rivals().isEmpty());
        if (!others.isEmpty()) {
            dispatch.printer()
                    .message("dues with other terms stay for " + club.names(others)
                            + "; to change them, name these members or add --replace");
            others.forEach(plans::remove);
        }
        List<PublicKey> ended = such(plans, DuesPlan::sparesDays);
        if (!ended.isEmpty()) {
            dispatch.printer()
                    .message("dues that were declined, waived or ended stay so for " + club.names(ended)
                            + "; to ask again, name these members or add --ask-again");
        }
    }

    /** Names the days that would have no dues, and takes out the payers for which another first day avoids that. */
    private boolean reportGaps(Map<PublicKey, DuesPlan> plans, Club club) {
        Map<DuesPlan.Gap, List<PublicKey>> gaps = new LinkedHashMap<>();
        plans.forEach((payer, plan) -> plan.gap()
                .ifPresent(gap ->
                        gaps.computeIfAbsent(gap, any -> new ArrayList<>()).add(payer)));
        LocalDate last = periods.last();
        gaps.forEach((gap, payers) -> {
            String words = payers.stream().map(club::name).map(ShellWord::of).collect(Collectors.joining(" "));
            dispatch.printer()
                    .message("warning: the days from " + gap.first() + " to " + gap.last() + " have no dues for "
                            + club.names(payers) + ", because other dues charge the rest of that period; "
                            + (gap.isAvoidable()
                                    ? "nothing changes for them until you repeat the command with: " + words
                                            + " --first " + gap.first() + " --last "
                                            + (last.isAfter(gap.first()) ? last : gap.first())
                                    : "if you have not charged them by a request yet: kindling request new WALLET AMOUNT "
                                            + words + " --kind dues --account " + People.TREASURY));
            if (gap.isAvoidable()) {
                payers.forEach(plans::remove);
            }
        });
        if (!gaps.isEmpty() && plans.isEmpty()) {
            throw new CommandFailed(ExitCode.REFUSED, "these dues would leave a gap; nothing was signed")
                    .because("gap-in-dues");
        }
        return !gaps.isEmpty();
    }

    /** False if nothing is left to ask. */
    private boolean ask(Map<PublicKey, DuesPlan> plans, Dues dues, Actor treasury) {
        Map<Batch, List<Payload.Ask.Share>> batches = new LinkedHashMap<>();
        plans.forEach((payer, plan) -> {
            for (Terms part : plan.asks()) {
                serial(payer, part, dues)
                        .ifPresent(serial -> batches.computeIfAbsent(new Batch(part, serial), any -> new ArrayList<>())
                                .add(new Payload.Ask.Share(payer, part.amount())));
            }
        });
        batches.forEach((batch, shares) -> Asking.asks(
                        shares, batch.terms().purpose(), batch.terms().schedule(), batch.serial())
                .forEach(ask -> Asking.send(treasury, ask, dues.club(), dispatch)));
        return !batches.isEmpty();
    }

    /**
     * The number of earlier requests with these terms, so that the ledger refuses the second of two equal commands.
     * Empty if the state has more than the list: the request of such a command.
     */
    private OptionalLong serial(PublicKey payer, Terms part, Dues dues) {
        Club club = dues.club();
        LongFunction<Request> numbered = serial -> new Request(
                payer, Address.of(club.treasury().key()), part.amount(), part.purpose(), part.schedule(), serial);
        long serial = dues.of(payer).stream()
                .map(Club::terms)
                .filter(earlier -> earlier.equals(numbered.apply(earlier.serial())))
                .count();
        Progress known = club.state().progress(numbered.apply(serial));
        while (!known.equals(Progress.NONE) && known.periods() == 0 && isOnPurpose()) {
            serial++;
            known = club.state().progress(numbered.apply(serial));
        }
        if (known.equals(Progress.NONE)) {
            return OptionalLong.of(serial);
        }
        dispatch.printer().message(club.name(payer) + " was asked for exactly these dues a moment ago");
        return OptionalLong.empty();
    }
}

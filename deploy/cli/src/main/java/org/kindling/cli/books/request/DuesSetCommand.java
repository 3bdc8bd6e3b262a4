package org.kindling.cli.books.request;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.api.member.People;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Charging;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.PurposeOption;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.WalletParameter;
import org.kindling.club.DuesPlan;
import org.kindling.club.Plan;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling dues set}: carries out a {@link DuesPlan}. */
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

    @Override
    public void run() {
        Club club = dispatch.club("asking for dues");
        Actor treasury = wallet.ofTreasury(club);
        DuesPlan.Wish wish = wish(club);
        club.awaitTreasury();
        List<Payload> earlier = dispatch.continuation().earlier().stream()
                .map(step -> step.body().payload())
                .toList();
        Plan<DuesPlan.Finding> plan = Sending.checked(() -> DuesPlan.continuing(club, wish, earlier));
        Printer printer = dispatch.printer();
        plan.objections().stream()
                .collect(Collectors.groupingBy(
                        found -> Map.entry(found.reason(), found.gap()),
                        LinkedHashMap::new,
                        Collectors.mapping(DuesPlan.Finding::payer, Collectors.toList())))
                .forEach((cause, payers) -> printer.message(words(cause.getKey(), cause.getValue(), payers, club)));
        if (plan.refusal().isPresent()) {
            throw new CommandFailed(ExitCode.REFUSED, "these dues would leave a gap; nothing was signed")
                    .because("gap-in-dues");
        }
        List<Payload.Ask> asks = plan.payloads(Payload.Ask.class);
        List<Payload.Answer> endings = plan.payloads(Payload.Answer.class);
        endings.forEach(ending -> printer.message("this ends " + new RequestWords(club).of(ending.request())));
        if (!endings.isEmpty()) {
            Sending.confirm("These members must consent again. Go on?");
        }
        endings.forEach(ending -> dispatch.send(treasury, ending, club));
        asks.forEach(ask -> Asking.send(treasury, ask, club, dispatch));
        dispatch.listLast(endings.size());
        if (!asks.isEmpty()) {
            printer.message("each consents once, in the wallet or with 'kindling request pay'; 'kindling dues list'"
                    + " shows who has not");
        } else if (names.isEmpty() || !plan.objections().isEmpty()) {
            printer.message("no further member is to be asked");
        } else {
            printer.message("asked before, for all these periods: "
                    + club.names(
                            wish.shares().stream().map(Payload.Ask.Share::payer).toList()));
        }
        new Charging(dispatch, club, treasury).consentToDues(wish);
        dispatch.finish();
    }

    private DuesPlan.Wish wish(Club club) {
        Amount units = club.positive(amount);
        boolean isNamed = !names.isEmpty();
        List<PublicKey> payers = isNamed
                ? names.stream().map(club::presentMember).toList()
                : Stream.concat(club.everyone(dispatch.printer()).stream(), Dues.validating(club))
                        .toList();
        if (!isNamed) {
            Dues.noteInvited(dispatch.peer(), dispatch.printer());
        }
        return new DuesPlan.Wish(
                Address.of(club.treasury().key()),
                payers.stream()
                        .map(payer -> new Payload.Ask.Share(payer, units))
                        .toList(),
                purpose.of(Purpose.Kind.DUES),
                periods.fromPresentPeriod(),
                isReplacing || isNamed,
                asksAgain || isNamed);
    }

    private String words(DuesPlan.Reason reason, Optional<DuesPlan.Gap> gap, List<PublicKey> payers, Club club) {
        String all = club.names(payers);
        return switch (reason) {
            case OTHER_TERMS ->
                "dues with other terms stay for " + all + "; to change them, name these members or add --replace";
            case WAIVED ->
                "dues that were declined, waived or ended stay so for " + all
                        + "; to ask again, name these members or add --ask-again";
            case GAP -> words(gap.orElseThrow(), payers, club);
            case CHARGED_TWICE ->
                "warning: the earlier dues of " + all + " ran on into the new ones; see 'kindling order list --all',"
                        + " and return what is paid twice with 'kindling wallet pay-back'";
            case JUST_ASKED -> "asked for exactly these dues a moment ago: " + all;
        };
    }

    private String words(DuesPlan.Gap gap, List<PublicKey> payers, Club club) {
        String typed = payers.stream().map(club::name).map(ShellWord::of).collect(Collectors.joining(" "));
        LocalDate last = periods.last().isAfter(gap.first()) ? periods.last() : gap.first();
        return "warning: the days from " + gap.first() + " to " + gap.last() + " have no dues for "
                + club.names(payers) + ", because other dues charge the rest of that period; "
                + (gap.isAvoidable()
                        ? "nothing changes for them until you repeat the command with: " + typed + " --first "
                                + gap.first() + " --last " + last
                        : "if you have not charged them by a request yet: kindling request new WALLET AMOUNT " + typed
                                + " --kind dues --account " + People.TREASURY);
    }
}

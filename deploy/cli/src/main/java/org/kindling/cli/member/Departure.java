package org.kindling.cli.member;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.api.member.People;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.KeyChangeWords;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.Succession;
import org.kindling.club.Plan;
import org.kindling.club.RemovalPlan;
import org.kindling.club.WriteOffPlan;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.entry.StoredTakeovers;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.MemberRole;

/** The words for a {@link RemovalPlan}, and for what the removal leaves in the books. */
record Departure(Club club, PublicKey member, boolean isWrittenOff, boolean isForced) {

    private Plan<RemovalPlan.Finding> plan() {
        return RemovalPlan.of(club, new RemovalPlan.Wish(member, isWrittenOff, isForced));
    }

    /** States what is owed either way and what is open, and fails if the plan or the user refuses. */
    void show(Printer printer, boolean isDryRun) {
        if (club.isTreasury(member)) {
            printer.message("this is the first key of the treasury, whose account stays with the club");
        } else {
            money().ifPresent(printer::message);
            requests().forEach(printer::message);
            club.tabs(Address.of(member)).forEach(tab -> printer.message(words(tab)));
            WriteOffPlan.abroad(club, Address.of(member)).forEach(units -> printer.message(words(units)));
        }
        KeyChangeWords.ofRemoval(club, member).forEach(printer::message);
        for (RemovalPlan.Finding found : plan().objections()) {
            if (found.refuses()) {
                throw Club.debtUncertain(
                        "nothing was signed; leave out --write-off, and run 'kindling treasury write-off'"
                                + " when the debt is certain");
            }
            printer.message("warning: " + words(found));
            if (found.reason() == RemovalPlan.Reason.LOCKS_TREASURY && !isForced && !isDryRun) {
                Sending.confirm("Remove this signer nevertheless?");
            }
        }
    }

    private Optional<String> money() {
        long net = club.account(member).net();
        String name = club.name(member);
        String word = ShellWord.of(name);
        if (net < 0) {
            return Optional.of(name + " owes the club " + club.text(-net)
                    + (isWrittenOff
                            ? ", which is written off"
                            : ", and stays in 'kindling member list' until that is settled:"
                                    + "\n  if it is paid    kindling treasury deposit WALLET --to "
                                    + ShellWord.of(
                                            name + "=" + club.words().unit().number(-net))
                                    + "\n  to give it up    kindling treasury write-off WALLET " + word));
        }
        if (net > 0
                && club.treasuryKey().isPresent()
                && Feature.KEPT_ACCOUNTS.isIn(club.network().versionOfRules())
                && club.signers(member).equals(Signers.KEPT)) {
            return Optional.of(
                    "the club owes " + name + " " + club.text(net) + "; to pay it out: kindling treasury debit WALLET "
                            + word + " " + club.words().unit().number(net));
        }
        if (net > 0 && club.totals().treasury().isPresent()) {
            String number = club.words().unit().number(net);
            return Optional.of("the club owes " + name + " " + club.text(net) + ", which stays in 'kindling member"
                    + " list'. To pay it out, the member withdraws it before the removal, or after a readmission:"
                    + "\n  by itself     kindling wallet send WALLET --to " + People.TREASURY + "=" + number
                    + " --kind withdrawal"
                    + "\n  on request    kindling request new WALLET " + number + " " + word
                    + " --kind withdrawal --account " + People.TREASURY
                    + (Feature.REVERSALS.isIn(club.network().versionOfRules())
                            ? "\nWithout the member, after a notice: kindling treasury close WALLET " + word
                            : ""));
        }
        return net > 0 ? Optional.of(name + " keeps " + club.text(net)) : Optional.empty();
    }

    private List<String> requests() {
        String address = club.address(member);
        return club.requests(address, /* isOnlyAlive= */ true).stream()
                .map(request -> {
                    boolean isPayer = request.payer().equals(address);
                    boolean stops = request.months() > 0 && !request.waits();
                    return (request.months() > 0 ? "the order " : "the request ") + Dispatch.shortId(request.id())
                            + " for " + club.text(request.amount())
                            + (isPayer ? " to " + club.name(request.payee()) : " from " + club.name(request.payer()))
                            + (stops ? " stops" : " stays open")
                            + (request.arrears() > 0
                                    ? "; " + club.text(request.arrears())
                                            + " stay due, unless the payee runs 'kindling request withdraw'"
                                    : "");
                })
                .toList();
    }

    private String words(TabAnswer tab) {
        return "the tab " + Dispatch.shortId(tab.id()) + " of " + club.name(tab.payer()) + " with "
                + club.name(tab.payee()) + " stays open, and holds " + club.text(tab.amount() - tab.paid())
                + (tab.payer().equals(club.address(member))
                        ? "; its payee can close it at once, and an administrator after its end: kindling tab"
                                + " close WALLET --of " + ShellWord.of(club.name(member))
                        : "; before the removal, the member settles it: kindling tab settle WALLET --close");
    }

    private String words(WriteOffPlan.Abroad abroad) {
        return abroad.underWay()
                .map(units -> "its payment of " + club.text(units) + " to '" + abroad.ledger()
                        + "' is under way, and comes back if it does not arrive")
                .orElse("it may have a balance in '" + abroad.ledger() + "', which comes back at the end");
    }

    private String words(RemovalPlan.Finding found) {
        return switch (found.reason()) {
            case DEBT_UNCERTAIN -> "money of this member can still come back, and the club then owes it";
            case SIGNS_FOR_ANOTHER ->
                "its key also signs for " + club.name(found.account())
                        + "; change that with 'kindling wallet set-keys'";
            case LOCKS_TREASURY ->
                "without this signer the treasury cannot pay; first run 'kindling treasury handover'. Otherwise"
                        + " 'kindling member recover' gives it new signers after "
                        + Durations.approximate(
                                Duration.ofMillis(club.treasury().recoveryMillis()))
                        + ". If another person holds the key, 'kindling treasury' shows how to admit it at once";
        };
    }

    /** Fails if a later key of a member would go on signing for the treasury after the removal. */
    static void requireBarred(Club club, PublicKey member) {
        Preview after = new Preview(club.state());
        if (!after.has(Feature.PRESENT_KEYS)
                || club.isTreasury(member)
                || club.role(member).isEmpty()) {
            return;
        }
        after.setMember(member, new MemberEntry(Optional.empty(), 1));
        for (PublicKey key : club.signers(member).keys()) {
            if (club.isNameless(key)
                    && club.holder(key).orElse(member).equals(member)
                    && StoredTakeovers.signsForTreasury(after, key)) {
                throw new CommandFailed(
                                ExitCode.REFUSED,
                                "a key of " + club.name(member)
                                        + " would still sign for the treasury; nothing was signed; first run 'kindling treasury signers', or bar it: kindling member revoke "
                                        + key.hex()
                                        + " --force --admin-key FILE. If another person holds it, add --force here")
                        .because("unlinked-key");
            }
        }
    }

    /** Under all versions of the rules, and for each administrator who approves. */
    static void warnOfSharedKeys(Club club, PublicKey member, Roster roster, Printer printer) {
        Preview before = new Preview(club.state());
        if (before.has(Feature.PRESENT_KEYS) && before.hasKeyChanges()) {
            Preview after = new Preview(before);
            after.setMember(member, new MemberEntry(Optional.empty(), 1));
            List<PublicKey> locked = Stream.concat(Stream.of(member), club.signers(member).keys().stream())
                    .flatMap(key -> club.signedBy(key).stream())
                    .distinct()
                    .filter(other -> !other.equals(member) && Succession.isLocked(club, after, other))
                    .toList();
            locked.forEach(other -> printer.message(Succession.locked(club, other)));
            if (!locked.isEmpty()
                    && club.role(member)
                            .filter(role -> role != MemberRole.MEMBER)
                            .isPresent()) {
                printer.message("to end only its role and let it go on signing, run this instead, or afterwards: "
                        + Succession.promotion(member, MemberRole.MEMBER));
            }
        }
        RemovalPlan.sharedKeys(club, member).forEach((key, accounts) -> {
            String others = accounts.stream()
                    .map(other -> club.isTreasury(other) ? "the treasury" : roster.label(other))
                    .collect(Collectors.joining(" and "));
            printer.message("warning: a key of its account also signs for " + others
                    + ". If it has signed alone for the leaving account, or was named as that member, it is barred there too; otherwise it keeps"
                    + " its access. If "
                    + roster.label(member) + " holds that key, replace it there with 'kindling wallet set-keys',"
                    + " and bar it at once: kindling member revoke " + key.hex()
                    + " --force --admin-key FILE --data DIR. If another person holds it and it is barred, too,"
                    + " admit that key with 'kindling member promote'");
        });
    }

    /** Books the whole debt as the newest block has it. */
    void writeOff(Actor treasury, Dispatch dispatch) {
        club.awaitTreasury();
        Plan<RemovalPlan.Finding> plan = plan();
        if (plan.refusal().isPresent()) {
            throw Club.debtUncertain("the removal stands; run 'kindling treasury write-off' when the debt is certain");
        }
        for (Payload.Booking booking : plan.payloads(Payload.Booking.class)) {
            dispatch.book(treasury, booking, club);
            String debt = club.text(booking.units().units());
            dispatch.transactions()
                    .forEach(id ->
                            dispatch.printer().message("the write-off of " + debt + " is transaction " + id.hex()));
        }
    }
}

package org.kindling.cli.books;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.api.member.MemberAnswer;
import org.kindling.cli.member.MemberDecision;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.WalletParameter;
import org.kindling.cli.wallet.send.CosignOption;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.MemberRole;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling treasury handover}: the successor takes the place of one signer. Each step is done only once. */
@Command(
        name = "handover",
        description = {
            "Hand the treasury over to the next treasurer.",
            "The successor becomes an administrator, and signs in place of this wallet, which then stops being an"
                    + " administrator. The account and its history stay. After an interruption, repeat the command."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling treasury handover club/founder.wallet --to Anna --dry-run --data me",
            "  kindling treasury handover club/founder.wallet --to Anna --data me --wait final"
        })
final class TreasuryHandoverCommand implements Runnable {
    @Mixin
    private WalletParameter wallet;

    @Option(
            names = "--to",
            required = true,
            paramLabel = AccountArgument.LABEL,
            description = "The successor, " + AccountArgument.FORMS + ".")
    private String to;

    @Option(
            names = "--admin-key",
            paramLabel = "FILE|DIR",
            description = "Further administrator who approves the new roles; may be repeated.")
    private List<Path> admins = List.of();

    @Option(names = "--dry-run", description = "State the steps; sign nothing.")
    private boolean isDryRun;

    @Mixin
    private CosignOption cosign;

    @Mixin
    private Dispatch dispatch;

    /**
     * What is left to do.
     *
     * @param promotion the new role of the successor
     * @param demotion the new role of the wallet
     */
    private record Plan(
            PublicKey successor,
            Optional<MemberRole> promotion,
            Optional<Signers> signers,
            Optional<MemberRole> demotion) {}

    @Override
    public void run() {
        Club before = dispatch.club("a handover");
        before.awaitBlock(before.treasury().key());
        before.awaitBlock(wallet.key().publicKey());
        Club club = dispatch.club("a handover");
        Plan plan = plan(club);
        boolean isDone = plan.promotion().isEmpty()
                && plan.signers().isEmpty()
                && plan.demotion().isEmpty();
        preview(club, plan);
        if (isDone) {
            dispatch.printer()
                    .message("the handover to " + club.name(plan.successor()) + " is complete; nothing was signed");
        } else if (dispatch.goesOn(isDryRun, "Hand the treasury over to " + club.name(plan.successor()) + "?")) {
            if (!carryOut(club, plan)) {
                dispatch.printer().message("then repeat this command");
                return;
            }
            dispatch.printer()
                    .message(club.name(plan.successor()) + " now books with its own wallet: kindling treasury deposit"
                            + " WALLET --to NAME=25");
        }
        dispatch.finish();
    }

    private Plan plan(Club club) {
        PublicKey own = wallet.key().publicKey();
        PublicKey successor = club.key(to);
        if (club.people().stream().noneMatch(person -> person.key().equals(successor))) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "'" + to
                            + "' is no person among the present members; nothing was signed; invite the successor first");
        }
        Signers ofSuccessor = club.signers(successor);
        PublicKey next = ofSuccessor.keys().get(0);
        Signers present = club.signers(club.treasury().key());
        if (ofSuccessor.keys().size() > 1 || next.equals(own)) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "the successor needs one key of its own; nothing was signed; 'kindling treasury signers' takes any keys");
        }
        Optional<Signers> signers = Optional.empty();
        if (present.keys().contains(own) || !present.keys().contains(next)) {
            signers = Optional.of(replaced(wallet.ofTreasury(club).signers(), List.of(own, successor), next));
        }
        // A role belongs to the first key, which may have been replaced because it was stolen.
        boolean canAdminister = next.equals(successor);
        Optional<MemberRole> promotion = canAdminister && !club.isAdmin(successor)
                ? Optional.of(validates(club, successor) ? MemberRole.VALIDATOR_ADMIN : MemberRole.ADMIN)
                : Optional.empty();
        long remaining = otherAdmins(club).size() + promotion.stream().count();
        boolean stepsDown = club.isAdmin(own)
                && (canAdminister || club.isAdmin(next))
                && remaining >= club.network().membership().orElseThrow().adminsNeeded();
        return new Plan(
                successor,
                promotion,
                signers,
                stepsDown
                        ? Optional.of(validates(club, own) ? MemberRole.VALIDATOR : MemberRole.MEMBER)
                        : Optional.empty());
    }

    /** @param leaving with the first key of the successor, which must not sign twice if it has replaced that */
    private static Signers replaced(Signers present, List<PublicKey> leaving, PublicKey next) {
        List<PublicKey> keys = present.keys().stream()
                .map(key -> leaving.contains(key) ? next : key)
                .distinct()
                .sorted()
                .toList();
        if (keys.size() < present.needed()) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "the successor signs already, and too few signers would remain; nothing was signed; choose them with"
                            + " 'kindling treasury signers'");
        }
        return new Signers(present.needed(), keys);
    }

    private static boolean validates(Club club, PublicKey key) {
        return club.member(key)
                .filter(member -> member.role().includes(MemberRole.VALIDATOR))
                .isPresent();
    }

    private List<PublicKey> otherAdmins(Club club) {
        return club.members().stream()
                .map(MemberAnswer::key)
                .filter(key -> club.isAdmin(key) && !key.equals(wallet.key().publicKey()))
                .toList();
    }

    private void preview(Club club, Plan plan) {
        Printer printer = dispatch.printer();
        String name = club.name(plan.successor());
        club.summary().ifPresent(printer::message);
        plan.promotion().ifPresent(role -> printer.message("to do: " + name + " becomes an administrator"));
        plan.signers()
                .ifPresent(signers -> printer.message(
                        "to do: the treasury belongs to " + club.describe(signers) + ", and no longer to this wallet"));
        plan.signers().stream()
                .flatMap(signers -> signers.keys().stream())
                .filter(key -> club.people().stream()
                        .noneMatch(person -> club.signers(person.key()).keys().contains(key)))
                .filter(key -> !club.isTreasury(key))
                .forEach(key -> printer.message("warning: " + club.signerNames(List.of(key))
                        + " signs too, and is no member's present key; if " + name + " has it, that is two signatures"
                        + " in one hand: choose the signers with 'kindling treasury signers' first"));
        plan.demotion()
                .ifPresent(role -> printer.message(
                        "to do: this wallet stops being an administrator, which ends its unused invitations"));
        PublicKey next = club.signers(plan.successor()).keys().get(0);
        if (!next.equals(plan.successor()) && !club.isAdmin(next)) {
            printer.message(name + " has replaced its first key, so it gets no role here; to appoint its present key:"
                    + " kindling member promote " + next.hex() + " --role admin --admin-key FILE");
        }
        if (plan.demotion().isEmpty() && club.isAdmin(wallet.key().publicKey())) {
            printer.message(
                    "this wallet stays an administrator until another one is appointed; then repeat this command");
        }
        List<PublicKey> others = otherAdmins(club).stream()
                .filter(key -> !key.equals(plan.successor()))
                .toList();
        if (!others.isEmpty()) {
            printer.message("further administrators, such as the spare key: " + club.names(others)
                    + ". They cannot pay from the treasury unless they sign for it, but can change members and limits, and"
                    + " give it new signers unless " + name + " objects within "
                    + Durations.approximate(Duration.ofMillis(club.treasury().recoveryMillis()))
                    + ". Pass the spare key on to the board");
        }
    }

    /** False if others must sign first; their text is then the result of the command. */
    private boolean carryOut(Club club, Plan plan) {
        PublicKey own = wallet.key().publicKey();
        if (plan.promotion().isPresent()
                && !assign(club, plan.successor(), plan.promotion().get())) {
            return false;
        }
        if (plan.signers().isPresent()) {
            if (!cosign.send(
                    wallet.ofTreasury(club),
                    TreasuryKeys.change(club, plan.signers().get()),
                    club,
                    dispatch)) {
                return false;
            }
            club.awaitBlock(club.treasury().key());
            if (!club.signers(club.treasury().key()).equals(plan.signers().get())) {
                throw new CommandFailed(
                        ExitCode.FAILED, "the change of the signers is in no block; repeat the command");
            }
        }
        return plan.demotion().isEmpty() || assign(club, own, plan.demotion().get());
    }

    private boolean assign(Club club, PublicKey key, MemberRole role) {
        boolean isAdmin = club.isAdmin(wallet.key().publicKey());
        List<Path> files = Stream.concat(isAdmin ? Stream.of(wallet.file()) : Stream.empty(), admins.stream())
                .distinct()
                .toList();
        if (files.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.USAGE, "this wallet is no administrator, and cannot appoint one; add --admin-key FILE");
        }
        return MemberDecision.assign(key, role, files, wallet::read, club, dispatch);
    }
}

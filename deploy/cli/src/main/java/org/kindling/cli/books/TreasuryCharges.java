package org.kindling.cli.books;

import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.BookingSummary;
import org.kindling.api.books.ChargesAnswer;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.option.LedgerText;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Charging;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.PurposeOption;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.WalletParameter;
import org.kindling.client.PeerClient;
import org.kindling.club.ChargePlan;
import org.kindling.club.Plan;
import org.kindling.protocol.Fault;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands by which the treasury takes units from an account. */
final class TreasuryCharges {
    private TreasuryCharges() {}

    /** What they share. */
    static final class Signer {
        @Mixin
        private WalletParameter wallet;

        @Mixin
        private Dispatch dispatch;

        void charge(Feature feature, String what, Function<Club, Payload.Cosign> planning) {
            Club club = dispatch.club(what);
            Sending.require(feature, club.network(), what);
            Charging charging = new Charging(dispatch, club, wallet.ofTreasury(club));
            Payload.Cosign vote = dispatch.continuation().plan(Payload.Cosign.class, () -> {
                charging.awaitVotes();
                return planning.apply(club);
            });
            charging.vote(vote.requests().get(0));
            dispatch.finish();
        }

        /** Says what the plan does, and fails if it or the user refuses. */
        Payload.Cosign confirmed(Plan<ChargePlan.Reason> plan, ChargesAnswer account, Club club) {
            plan.refusal().ifPresent(reason -> {
                throw new CommandFailed(ExitCode.REFUSED, "nothing was signed: " + words(reason, account, club))
                        .because(Slug.of(reason));
            });
            Payload.Cosign vote = plan.payloads(Payload.Cosign.class).get(0);
            Request request = vote.requests().get(0);
            if (!plan.objections().contains(ChargePlan.Reason.GIVES_NOTICE)) {
                dispatch.printer()
                        .message("this takes " + club.text(request.amount().units()) + " from "
                                + club.name(account.member()) + " (" + PurposeOption.words(request.purpose()) + ")");
            }
            plan.objections().forEach(reason -> dispatch.printer().message(words(reason, account, club)));
            Sending.confirm("Go on?");
            return vote;
        }
    }

    private static String words(ChargePlan.Reason reason, ChargesAnswer account, Club club) {
        String name = club.name(account.member());
        String has = name + " has " + club.text(account.balance());
        String ask = "; ask for the money with: kindling request new WALLET AMOUNT " + ShellWord.of(name)
                + " --account treasury --kind ";
        String removal = club.role(account.member()).isEmpty() ? "" : ", and after 'kindling member revoke'";
        return switch (reason) {
            case NOT_REVERSIBLE ->
                "this is no deposit or expense to " + name + ", or it was booked while the rules allowed no reversal"
                        + ask + "correction";
            case ALREADY_RETURNED -> "this booking to " + name + " was reversed or paid back before";
            case TOO_LATE ->
                "the period for a reversal ended at "
                        + account.reversible().orElseThrow().until().truncatedTo(ChronoUnit.SECONDS) + ask
                        + "correction";
            case TOO_MUCH ->
                account.reversible()
                        .map(rest -> "only " + club.text(rest.amount()) + " of this booking can be reversed")
                        .orElse(has + "; no more can be paid out");
            case LEAVES_DEBT -> has + "; the rest becomes a debt";
            case NO_BALANCE ->
                has + ", so there is nothing to pay out"
                        + (account.balance() < 0 ? "; 'kindling treasury write-off' gives up a debt" : "");
            case GIVES_NOTICE ->
                has
                        + ". This gives notice; the member objects by declining it. Tell the member or the heirs, because the"
                        + " phone of a removed member may not show it. Repeat the command in 30 days" + removal;
            case NOT_CLOSABLE ->
                "the notice to " + name + " lasts until "
                        + account.closingDue().orElseThrow().truncatedTo(ChronoUnit.SECONDS)
                        + ", or longer if the network stands still; repeat the command after that" + removal;
            case MORE_MAY_RETURN -> "warning: what returns later from a tab or another ledger needs a further closing";
            case NOT_KEPT -> "the treasury does not keep the account of " + name + ask + "withdrawal";
        };
    }

    @Command(
            name = "reverse",
            description = {
                "Take back a deposit or an expense, once, within 60 days or the period that the network has set.",
                "The member sees it, and what was spent becomes a debt. It needs as many signers as a payment."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling treasury reverse club/founder.wallet 9f86…0a08 --amount 4950 --data me")
    static final class Reverse implements Runnable {
        @Mixin
        private Signer signer;

        @Parameters(
                index = "1",
                paramLabel = "ID",
                description = "The transaction that paid it, as the member's 'wallet history' shows it.")
        private String id;

        @Parameters(
                index = "2",
                arity = "0..1",
                paramLabel = AccountArgument.LABEL,
                description = "The member, " + AccountArgument.FORMS + " (default: its only recipient).")
        private @Nullable String member;

        @Option(
                names = "--amount",
                paramLabel = "AMOUNT",
                description = "A part; the rest then stays for good (default: all that was not paid back).")
        private @Nullable String amount;

        @Option(
                names = "--reference",
                paramLabel = "TEXT",
                converter = LedgerText.class,
                description = "Why, at most 140 characters (default: the reference of the booking). Permanent.")
        private @Nullable String reference;

        @Override
        public void run() {
            Hash typed = LedgerArguments.transactionId(id);
            signer.charge(Feature.REVERSALS, "a reversal", club -> vote(typed, club));
        }

        private Payload.Cosign vote(Hash typed, Club club) {
            Optional<TransactionSummary> paid = signer.dispatch.peer().query(client -> payment(typed, club, client));
            Hash booking = paid.map(TransactionSummary::id).orElse(typed);
            Purpose purpose = PurposeOption.of(
                    Purpose.Kind.CORRECTION,
                    paid.flatMap(TransactionSummary::booking)
                            .flatMap(BookingSummary::category)
                            .orElse(""),
                    reference == null
                            ? paid.flatMap(TransactionSummary::reference).orElse("")
                            : reference);
            PublicKey key = club.key(member != null ? member : onlyPayee(paid.orElseThrow(Reverse::unknown), club));
            ChargesAnswer account = club.charges(key, Optional.of(booking));
            ChargePlan.Reversal wish = new ChargePlan.Reversal(
                    booking, Optional.ofNullable(amount).map(club::positive), purpose.category(), purpose.reference());
            return signer.confirmed(ChargePlan.reversal(club, account, wish), account, club);
        }

        /** The command of one of several signers has printed the id of its vote, which stands for the collection. */
        private static Optional<TransactionSummary> payment(Hash id, Club club, PeerClient peer) throws IOException {
            Optional<TransactionSummary> found = peer.transaction(id).flatMap(TransactionAnswer::transaction);
            if (found.isPresent() && found.get().payload() instanceof PayloadSummary.Cosign vote) {
                Request request = Club.terms(
                        peer.call(PeerRoutes.REQUEST.at(vote.requests().get(0).hex())));
                return request.schedule().isRecurring()
                        ? found
                        : Charging.collection(request, club, peer).or(() -> found);
            }
            return found;
        }

        private static CommandFailed unknown() {
            return new CommandFailed(
                    ExitCode.REFUSED,
                    "the peer does not know this transaction; nothing was signed; if it is from before a fork, also name the member");
        }

        private static String onlyPayee(TransactionSummary paid, Club club) {
            List<String> payees = paid.payload() instanceof PayloadSummary.Collect order
                    ? List.of(order.collects().to())
                    : paid.payments().stream()
                            .map(PayloadSummary.Payment::to)
                            .distinct()
                            .toList();
            if (payees.size() == 1) {
                return payees.get(0);
            }
            throw new CommandFailed(
                    ExitCode.USAGE,
                    payees.isEmpty()
                            ? "this transaction has paid nothing; 'kindling wallet history MEMBER' shows those that have"
                            : "this transaction has paid "
                                    + payees.stream().map(club::name).collect(Collectors.joining(", "))
                                    + "; name one of them after the id");
        }
    }

    @Command(
            name = "close",
            description = {
                "Pay out the balance of a member who has left or died.",
                "The first run gives a notice of 30 days, to which the member can object. After it, and after the removal of"
                        + " the member, a second run books the balance as a withdrawal."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling treasury close club/founder.wallet Otto --data me")
    static final class Close implements Runnable {
        @Mixin
        private Signer signer;

        @Parameters(
                index = "1",
                paramLabel = AccountArgument.LABEL,
                description = "The member, " + AccountArgument.FORMS + ".")
        private String member;

        @Override
        public void run() {
            signer.charge(Feature.REVERSALS, "closing an account", club -> {
                PublicKey key = club.key(member);
                if (club.isTreasury(key)) {
                    throw new CommandFailed(ExitCode.USAGE, "the treasury cannot be closed; name a member");
                }
                ChargesAnswer account = club.charges(key, Optional.empty());
                return signer.confirmed(ChargePlan.closing(club, account), account, club);
            });
        }
    }

    @Command(
            name = "debit",
            description = {"Book cash that was paid out, or a purchase, for a member whose account the treasury keeps."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling treasury debit club/founder.wallet Otto 20 --data me")
    static final class Debit implements Runnable {
        @Mixin
        private Signer signer;

        @Parameters(
                index = "1",
                paramLabel = AccountArgument.LABEL,
                description = "The member, " + AccountArgument.FORMS + ".")
        private String member;

        @Parameters(index = "2", paramLabel = "AMOUNT", description = "What goes to the treasury.")
        private String amount;

        @Option(
                names = "--kind",
                paramLabel = "KIND",
                defaultValue = "withdrawal",
                converter = PurposeOption.Kind.class,
                description = "One of withdrawal, payment, dues or correction (default: ${DEFAULT-VALUE}).")
        private Purpose.Kind kind;

        @Mixin
        private PurposeOption purpose;

        @Override
        public void run() {
            Purpose stated = purpose.of(kind);
            if (kind.isFromTreasury()) {
                throw new CommandFailed(ExitCode.USAGE, "--kind must be withdrawal, payment, dues or correction");
            }
            signer.charge(Feature.KEPT_ACCOUNTS, "a kept account", club -> {
                ChargesAnswer account = club.charges(club.key(member), Optional.empty());
                Charging.unknownDues(club, Address.of(club.key(member)), stated)
                        .ifPresent(signer.dispatch.printer()::message);
                return signer.confirmed(plan(club, account, stated), account, club);
            });
        }

        /** Signs an equal debit that lacks this wallet's vote. A second one besides its own needs {@code --another}. */
        private Plan<ChargePlan.Reason> plan(Club club, ChargesAnswer account, Purpose stated) {
            boolean isAnother = signer.dispatch.continuation().isAnother();
            Amount units = club.positive(amount);
            Plan<ChargePlan.Reason> plan =
                    ChargePlan.fromKept(club, account, units, stated, open -> !isAnother && lacksVote(open, club));
            boolean isNew = plan.payloads(Payload.Cosign.class).stream()
                    .anyMatch(vote -> !club.progress(vote.requests().get(0)).isAlive());
            if (isNew && !isAnother && !plan.equals(ChargePlan.fromKept(club, account, units, stated, any -> true))) {
                throw new CommandFailed(
                                ExitCode.REFUSED,
                                "this wallet has signed an equal debit, which waits for the other signers; nothing was signed; for a second one, add --another")
                        .because(Fault.ALREADY_BOOKED.slug());
            }
            return plan;
        }

        private boolean lacksVote(Request open, Club club) {
            List<PublicKey> votes = club.state().cosigners(open);
            return !votes.contains(signer.wallet.key().publicKey())
                    || votes.size() >= club.signers(club.treasury().key()).needed();
        }
    }
}

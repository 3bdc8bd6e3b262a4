package org.kindling.cli.books.request;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.cli.list.TreasuryEntries;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Charging;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.WalletParameter;
import org.kindling.cli.wallet.send.CosignOption;
import org.kindling.club.WriteOffPlan;
import org.kindling.peer.core.chain.entry.StoredCharges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Charge;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Request;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** What the commands share that pay, decline, withdraw or stop. */
final class Answering {
    private static final int DIGITS_MIN = 6;

    @Mixin
    private WalletParameter wallet;

    @Parameters(
            index = "1",
            paramLabel = "ID",
            description = "The request or order: its id, or the first " + DIGITS_MIN + " or more characters.")
    private String id;

    @Mixin
    private Dispatch dispatch;

    private boolean isForced;

    /** @param forces whether it may write off a debt that is not certain */
    void accept(boolean forces) {
        isForced = forces;
        answer(Payload.Answer.Action.ACCEPT);
    }

    void answer(Payload.Answer.Action action) {
        answer(action, null);
    }

    /** @param cosign for an act that waives arrears, which one of several signers cannot do alone */
    void answer(Payload.Answer.Action action, @Nullable CosignOption cosign) {
        Club club = dispatch.club("a request");
        RequestAnswer request = find(club);
        Payload.Answer answer = new Payload.Answer(Club.terms(request), action);
        if (action == Payload.Answer.Action.ACCEPT && isForTreasury(answer.request(), club)) {
            voteForTreasury(request, answer, club);
            return;
        }
        if (action == Payload.Answer.Action.DECLINE
                && StoredCharges.of(club.state(), answer.request()).equals(Optional.of(Charge.REVERSAL))) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "a reversal cannot be declined; nothing was signed; a signer of the treasury ends it with 'kindling request withdraw'")
                    .because(Fault.NOT_A_PARTY.slug());
        }
        Actor actor = actor(request, action, club);
        dispatch.plan(actor, club, Payload.Answer.class, () -> {
            requirePossible(request, action, club);
            if (!isForced || WriteOffPlan.isStanding(answer)) {
                club.requireCertain(answer, "--force or 'kindling treasury write-off --force'");
            }
            return List.of(answer);
        });
        if (!dispatch.continuation().earlier().isEmpty() && !request.waits()) {
            dispatch.finish();
            return;
        }
        String deed = switch (action) {
            case ACCEPT -> answer.pays() && !actor.isShared() ? "pays " : "agrees to ";
            case DECLINE -> "declines ";
            case WITHDRAW -> "withdraws ";
            case STOP -> "stops ";
        };
        dispatch.printer().message("this " + deed + new RequestWords(club).of(answer.request()));
        new RequestWords(club).effects(request, action).forEach(dispatch.printer()::message);
        if (action == Payload.Answer.Action.ACCEPT) {
            Request terms = answer.request();
            TreasuryEntries.warnsOfImport(
                    Payload.Booking.to(terms.payee(), terms.amount(), terms.purpose())
                            .onlyOnce(terms.once().orElse(terms.id())),
                    club,
                    dispatch);
            Sending.confirm("Go on?");
        }
        if (cosign == null || request.waits()) {
            send(actor, answer, club);
        } else if (!cosign.send(actor, answer, club, dispatch)) {
            return;
        }
        if (action == Payload.Answer.Action.ACCEPT && actor.isShared()) {
            Set<PublicKey> votes = new TreeSet<>(request.cosigned().orElse(List.of()));
            votes.add(actor.key().publicKey());
            dispatch.needsSigners(actor.signers().needed() - votes.size(), request.id(), isForced);
        }
        dispatch.finish();
    }

    /** A peer judges by the waiting transactions too, so its refusal does not show that the request has ended. */
    private void send(Actor actor, Payload.Answer answer, Club club) {
        try {
            dispatch.send(actor, answer, club);
        } catch (CommandFailed e) {
            if (Sending.refusal(e).filter(why -> why.is(Fault.REQUEST_CLOSED)).isEmpty()) {
                throw e;
            }
            AccountAnswer account = club.account(actor.account());
            if (account.nonce() >= account.nextNonce()) {
                throw e;
            }
            throw new CommandFailed(
                    e.exitCode(),
                    "request " + Dispatch.shortId(answer.request().id()) + " cannot be answered behind the waiting"
                            + " transactions of " + club.name(actor.account()) + " (" + Fault.REQUEST_CLOSED.slug()
                            + "); an earlier answer or stop counts only once a block has it, and 'kindling status' says"
                            + " why they wait",
                    e.getCause());
        }
    }

    /** A member may pay the closing of its own account. */
    private boolean isForTreasury(Request terms, Club club) {
        return StoredCharges.isForTreasury(club.state(), terms)
                && !(Charge.of(terms).equals(Optional.of(Charge.CLOSING))
                        && club.signsFor(wallet.key().publicKey(), terms.payer()));
    }

    private void voteForTreasury(RequestAnswer request, Payload.Answer answer, Club club) {
        Charging charging = new Charging(dispatch, club, wallet.ofTreasury(club));
        dispatch.continuation().plan(Payload.Answer.class, () -> {
            requirePossible(request, answer.action(), club);
            dispatch.printer()
                    .message("for the treasury, this agrees to " + new RequestWords(club).of(answer.request()));
            Sending.confirm("Go on?");
            return answer;
        });
        charging.vote(answer.request());
        dispatch.finish();
    }

    private RequestAnswer find(Club club) {
        String prefix = id.strip().toLowerCase(Locale.ROOT);
        if (!prefix.matches("[0-9a-f]{" + DIGITS_MIN + ",64}")) {
            throw new CommandFailed(
                    ExitCode.USAGE, "'" + id + "' is not the id of a request; 'kindling request list' shows those");
        }
        List<RequestAnswer> found = club.requests(/* isOnlyAlive= */ false).stream()
                .filter(request -> request.id().hex().startsWith(prefix))
                .toList();
        if (found.size() == 1) {
            return found.get(0);
        }
        throw new CommandFailed(
                        ExitCode.REFUSED,
                        found.isEmpty()
                                ? "no request in a block has the id " + prefix + "; 'kindling request list' shows them"
                                : "several requests begin with " + prefix
                                        + "; 'kindling request list --json' has the whole ids")
                .because(found.isEmpty() ? Fault.UNKNOWN_REQUEST.slug() : "ambiguous-request");
    }

    private Actor actor(RequestAnswer request, Payload.Answer.Action action, Club club) {
        List<String> parties = switch (action) {
            case ACCEPT, DECLINE -> List.of(request.payer());
            case WITHDRAW -> List.of(request.payee());
            case STOP -> List.of(request.payer(), request.payee());
        };
        return parties.stream()
                .flatMap(address -> wallet.actingFor(club, address).stream())
                .findFirst()
                .orElseThrow(() -> new CommandFailed(
                                ExitCode.REFUSED,
                                "only " + parties.stream().map(club::name).collect(Collectors.joining(" or "))
                                        + " can do that, and '" + wallet.file()
                                        + "' does not sign for it; nothing was signed")
                        .because(Fault.NOT_A_PARTY.slug()));
    }

    private static void requirePossible(RequestAnswer request, Payload.Answer.Action action, Club club) {
        Progress prepaid = Dues.prepaid(club, request);
        boolean isOpen = prepaid.stage() == Progress.Stage.OPEN;
        boolean isActive = request.state() == RequestAnswer.State.ACTIVE || prepaid.stage() == Progress.Stage.AGREED;
        boolean isPossible = switch (action) {
            case ACCEPT -> request.isPayable();
            case DECLINE -> request.isPayable() || isOpen || (isActive && request.months() == 0);
            case WITHDRAW -> request.isAlive() || prepaid.isAlive();
            case STOP -> isActive;
        };
        if (!isPossible) {
            String remedy = request.isPayable() || (isOpen && action == Payload.Answer.Action.STOP)
                    ? "; end it with 'kindling request decline' or 'withdraw'"
                    : isActive && request.months() > 0 ? "; 'kindling order stop' ends it" : "";
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "request " + Dispatch.shortId(request.id()) + " is " + Slug.of(request.state())
                                    + "; nothing was signed" + remedy)
                    .because(Fault.REQUEST_CLOSED.slug());
        }
    }
}

package org.kindling.cli.transaction.journal;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.ledger.SubmitAnswer;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.StatusText;
import org.kindling.cli.support.WriteReport;
import org.kindling.client.OutcomeUnknownException;
import org.kindling.client.Receipt;
import org.kindling.client.SignedPayload;
import org.kindling.client.TransactionSender;
import org.kindling.client.http.ProblemException;
import org.kindling.client.payment.Outcome;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.JournalPage;

/** Submits the steps of a {@link CommandJournal}, each with one nonce for as long as a version of it can be made. */
final class StepSender {
    /** How often a step is signed while other programs take its nonce. */
    private static final int TURNS_MAX = 50;

    private final CommandJournal journal;
    private final PeerOption peer;
    private final Runnable save;

    /** @param save puts the journal on disk */
    StepSender(CommandJournal journal, PeerOption peer, Runnable save) {
        this.journal = journal;
        this.peer = peer;
        this.save = save;
    }

    /** Does not wait for a peer that is busy or not running: its user is there to decide. */
    private TransactionSender sender() {
        return new TransactionSender(peer.client(), Duration.ZERO);
    }

    /**
     * Submits the stored bytes of a step again.
     *
     * @return empty if the peer refuses all versions; the step has none left if that is for good
     */
    Optional<Receipt> repeat(CommandJournal.Step step) {
        boolean isVoid = true;
        for (int i = step.versions().size() - 1; i >= 0; i--) {
            SignedPayload signed = step.versions().get(i);
            try {
                return Optional.of(withReference(sender().repeat(signed.transaction()), signed));
            } catch (IOException e) {
                boolean isNotMade = e instanceof ProblemException refused && refused.is(Fault.NONCE_USED);
                if (!isNotMade && !isRefusal(e.getCause())) {
                    throw peer.failure(e);
                }
                isVoid &= isNotMade;
            }
        }
        if (isVoid) {
            discard(step);
        }
        return Optional.empty();
    }

    private static boolean isRefusal(@Nullable Throwable answer) {
        return answer instanceof ProblemException refused
                && (refused.problem().fault().isPresent()
                        || TransactionSender.isOutOfTurn(refused)
                        || refused.code().equals("held-as-void"));
    }

    private Receipt withReference(SubmitAnswer answer, SignedPayload signed) {
        try {
            return new Receipt(
                    answer,
                    signed.reference().isPresent()
                            ? Optional.of(sender().repeat(signed.reference().get()))
                            : PaymentReference.within(signed.transaction()).map(text -> answer),
                    Optional.empty());
        } catch (IOException e) {
            return new Receipt(answer, Optional.empty(), Optional.of(e));
        }
    }

    /**
     * Signs and submits a step that is new, or whose versions the peer refuses.
     *
     * @param timeout how long to wait for the finality of a transaction that has taken the nonce of those versions
     */
    Receipt send(
            CommandJournal.Step step, PeerOption.Query<SignedPayload> signing, boolean hasOwnNonce, Duration timeout) {
        for (int turn = 1; ; turn++) {
            SignedPayload signed = peer.query(signing);
            if (!step.versions().isEmpty() && !areRivals(signed.transaction(), step.newest())) {
                Optional<Receipt> made =
                        awaitDecision(step, signed.transaction().body().nonce(), timeout);
                if (made.isPresent()) {
                    return made.get();
                }
                continue;
            }
            record(step, signed);
            try {
                return hasOwnNonce ? sender().send(signed) : sender().sendNew(signed);
            } catch (OutcomeUnknownException e) {
                throw peer.failure(e);
            } catch (IOException e) {
                journal.voidNewest(step);
                save.run();
                if (hasOwnNonce || !TransactionSender.isOutOfTurn(e) || turn >= TURNS_MAX) {
                    throw peer.failure(e);
                }
            }
        }
    }

    private void record(CommandJournal.Step step, SignedPayload signed) {
        peer.requireToken();
        journal.addVersion(step, signed);
        save.run();
        // The report of a Ctrl-C may have been made without this transaction.
        ShutdownSignal.stopIfEnding();
    }

    private static boolean areRivals(Transaction one, Transaction other) {
        return one.sender().equals(other.sender())
                && one.body().nonce() == other.body().nonce();
    }

    /** Empty once the step is certainly not made. */
    private Optional<Receipt> awaitDecision(CommandJournal.Step step, long nextNonce, Duration timeout) {
        String name = "transaction " + step.newest().id().hex();
        if (nextNonce < step.newest().body().nonce()) {
            throw new CommandFailed(
                            ExitCode.NOT_READY,
                            name
                                    + " follows one that this peer lacks; type this command again once the peer has caught up, or at the first peer; if the missing one is lost for good, fill its nonce: "
                                    + StatusText.fillCommand(
                                            nextNonce,
                                            step.newest()
                                                    .body()
                                                    .signers()
                                                    .map(changed -> step.newest()
                                                            .body()
                                                            .sender()
                                                            .hex())))
                    .because(Fault.NONCE_GAP.slug());
        }
        if (JournalPage.isIrrefutable(step.newest())) {
            String id = step.newest().id().hex();
            if (Continuation.of(peer).givesUp(id)) {
                discard(step);
                return Optional.empty();
            }
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "the checked child shows another transaction in the place of this payment, but could still report it to its parent; to pay again at that risk, and repeat no other step, add --give-up "
                                    + id)
                    .because(Fault.NONCE_USED.slug())
                    .with(new WriteReport(Outcome.UNKNOWN, journal.ids(), Optional.of(true)));
        }
        List<Receipt> made = new ArrayList<>();
        WaitOption.untilNothingMissing("the outcome of " + name, timeout, () -> {
            repeat(step).ifPresent(made::add);
            return Optional.of("another one has its nonce, and is not final yet")
                    .filter(any -> made.isEmpty() && !step.versions().isEmpty());
        });
        return made.stream().findFirst();
    }

    /** Takes out the steps whose nonces other transactions have used for good. */
    void discardReplaced() {
        for (CommandJournal.Step step : journal.steps()) {
            if (step.versions().stream().allMatch(this::isNotMade)) {
                discard(step);
            }
        }
    }

    private boolean isNotMade(SignedPayload signed) {
        try {
            return peer.query(client -> sender().outcome(signed.transaction())) == Outcome.NOT_MADE;
        } catch (CommandFailed unanswered) {
            return false;
        }
    }

    private void discard(CommandJournal.Step step) {
        while (!step.versions().isEmpty()) {
            journal.voidNewest(step);
        }
    }
}

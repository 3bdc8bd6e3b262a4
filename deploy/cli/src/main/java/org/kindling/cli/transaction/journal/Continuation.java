package org.kindling.cli.transaction.journal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.cli.lifecycle.Failures;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.option.DateCheck;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitTargetOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Mixins;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.WriteReport;
import org.kindling.client.NotConfirmedException;
import org.kindling.client.OutcomeUnknownException;
import org.kindling.client.Receipt;
import org.kindling.client.SignedPayload;
import org.kindling.client.payment.Outcome;
import org.kindling.client.wallet.WalletException;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/**
 * {@code --another} and {@code --continue}, and the one place through which a command writes to the ledger.
 *
 * <p>A command that is typed again first repeats the transactions in its journal, and then runs as usual. One that
 * would take effect twice makes its payloads in a {@link #plan}, which only the first run evaluates. Any other one
 * reads from the ledger what is left to do. In both, {@link #send} answers a stored step with its receipt.
 */
public final class Continuation {
    @Option(
            names = "--another",
            description =
                    "Begin a second one, although an equal command has not finished, or its payment or tab is still open.")
    private boolean isAnother;

    @Option(
            names = "--continue",
            description = "Finish an equal command that was interrupted, however long ago, and begin no new one.")
    private boolean isContinued;

    @Option(
            names = "--give-up",
            paramLabel = "ID",
            description = "As --continue, and pay again for this transaction, which a checked child denies.")
    private List<String> givenUp = new ArrayList<>();

    private @Nullable Run run;

    /** The steps of earlier runs that this one may come to. */
    private final List<CommandJournal.Step> stored = new ArrayList<>();

    /** By the number of the step, for those of earlier runs that the peer has. */
    private final Map<Integer, Receipt> receipts = new HashMap<>();

    private final List<Transaction> earlier = new ArrayList<>();
    private int plans;
    private boolean isReported;
    private boolean hasCheckedLinks;
    private volatile List<Hash> signedElsewhere = List.of();
    private volatile boolean isOpened;
    private volatile boolean hasWrittenOutside;

    private record Run(CommandSpec command, PeerOption peer, JournalStore store) {
        boolean isOn(String name) {
            OptionSpec option = command.findOption(name);
            return option != null && option.getValue() != null && !Boolean.FALSE.equals(option.getValue());
        }

        /** The ledger remembers an id, and a service tries again by itself. */
        boolean keepsJournal() {
            return !isOn("--id")
                    && !isOn("--dry-run")
                    && !isOn("--keep-running")
                    && store.meaning().isKnown();
        }

        StepSender sender() {
            return new StepSender(store.journal(), peer, keepsJournal() ? store::save : store.journal()::markSaved);
        }

        Optional<WaitTargetOption> waiting() {
            return Mixins.find(command, WaitTargetOption.class);
        }
    }

    /** That of the command which asks this peer. */
    public static Continuation of(PeerOption peer) {
        return Mixins.find(peer.command(), Continuation.class).orElseThrow();
    }

    boolean givesUp(String transactionId) {
        return givenUp.contains(transactionId);
    }

    /** The option that forbids beginning a new command. */
    private Optional<String> continuing() {
        return givenUp.isEmpty() ? Optional.of("--continue").filter(any -> isContinued) : Optional.of("--give-up");
    }

    private Run run() {
        return Objects.requireNonNull(run);
    }

    private CommandJournal journal() {
        return run().store().journal();
    }

    /** Runs the command, and adds to its failure what is known of its effect. */
    public int around(CommandSpec command, IntSupplier body) {
        PeerOption peer = Mixins.find(command, PeerOption.class).orElseThrow();
        JournalStore store = new JournalStore(command, isAnother);
        run = new Run(command, peer, store);
        Failures.expect(this::report);
        try {
            resume();
            int exitCode = body.getAsInt();
            run().waiting()
                    .ifPresent(
                            waiting -> earlier.forEach(step -> waiting.until(step.id(), peer, new Printer(command))));
            if (!Failures.hasLostOutput()) {
                // A signal must no longer make the command look interrupted.
                ShutdownSignal.prepare();
                store.end();
            }
            return exitCode;
        } catch (CommandFailed e) {
            throw new CommandLine.ExecutionException(command.commandLine(), "", reported(e));
        } catch (CommandLine.ExecutionException e) {
            CommandFailed failure = Optional.ofNullable(e.getCause())
                    .flatMap(Failures::explained)
                    .orElseThrow(() -> e);
            throw new CommandLine.ExecutionException(e.getCommandLine(), "", reported(failure));
        } finally {
            store.close();
        }
    }

    private void resume() {
        if (Stream.of("--another", "--continue", "--id").filter(run()::isOn).count() > 1) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--another, --continue and --id exclude each other; use one of them");
        }
        if (run().keepsJournal()) {
            run().store().open(run().peer(), continuing().isPresent());
        }
        isOpened = true;
        if (continues()) {
            repeatSteps();
        } else if (continuing().isPresent()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "no equal command is unfinished here; to begin one, leave out "
                                    + continuing().orElseThrow())
                    .because("nothing-to-continue");
        }
    }

    private void repeatSteps() {
        Printer printer = new Printer(run().command());
        printer.message("this continues an equal command that has not finished, with "
                + words(journal().ids())
                + (isAnother ? "; a further one can begin once it has" : "; for a second one, add --another"));
        DateCheck.require(run().peer().client());
        warnWithoutLinks();
        for (CommandJournal.Step step : journal().steps()) {
            run().sender().repeat(step).ifPresent(receipt -> {
                receipts.put(step.number(), receipt);
                step.versions().stream()
                        .map(SignedPayload::transaction)
                        .filter(version -> version.id().equals(receipt.id()))
                        .findFirst()
                        .ifPresent(earlier::add);
            });
        }
        if (journal().steps().isEmpty() && !votesForKnownRequest()) {
            beginAnew("another transaction has taken its place, so that is not made");
        }
        journal().steps().stream()
                .filter(step -> !journal().plans().isEmpty() || !mayBeOutdated(step))
                .forEach(stored::add);
    }

    /** Beginning anew would then open a second request, if other signers have completed that one. */
    private boolean votesForKnownRequest() {
        return journal().plans().stream()
                .flatMap(List::stream)
                .anyMatch(planned -> planned instanceof Payload.Answer vote
                        && run().peer()
                                .query(client -> client.find(PeerRoutes.REQUEST.at(
                                        vote.request().id().hex())))
                                .isPresent());
    }

    /** Whether a later transaction may have undone the step, so that a command which asks for it again means that. */
    private boolean mayBeOutdated(CommandJournal.Step step) {
        if (!receipts.containsKey(step.number())) {
            return false;
        }
        Transaction own = step.newest();
        AccountAnswer account = run().peer().query(client -> client.account(own.sender()));
        return account.nonce() > own.body().nonce()
                || earlier.stream()
                        .noneMatch(last -> last.sender().equals(own.sender())
                                && last.body().nonce() + 1 >= account.nextNonce());
    }

    /** Forgets the earlier runs, none of whose transactions can take effect any more. Called before any plan. */
    public void beginAnew(String why) {
        if (continuing().isPresent()) {
            run().store().end();
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            why + "; to begin a new one, leave out "
                                    + continuing().orElseThrow())
                    .because("nothing-to-continue")
                    .with(WriteReport.NOT_MADE);
        }
        new Printer(run().command()).message(why + "; so the command begins anew");
        run().store().end();
        stored.clear();
        receipts.clear();
        earlier.clear();
    }

    /** Whether blocks have all steps of earlier runs, and there is one. */
    public boolean isInBlocks() {
        return continues()
                && earlier.size() == journal().steps().size()
                && earlier.stream()
                        .allMatch(step -> run().peer()
                                        .query(client -> client.account(step.sender()))
                                        .nonce()
                                > step.body().nonce());
    }

    /** Notes transactions that may have been submitted before this command, so that its failure refutes none. */
    public void concerns(List<Hash> transactions) {
        signedElsewhere = transactions;
    }

    /** Called before a write that the journal does not keep, because repeating it does no harm. */
    public void writesOutside() {
        warnWithoutLinks();
        hasWrittenOutside = true;
    }

    /** Warns once if what the command gives its peer reaches no other. {@link #send} calls it. */
    public void warnWithoutLinks() {
        if (!hasCheckedLinks) {
            hasCheckedLinks = true;
            LinkWarning.of(run().peer()).ifPresent(new Printer(run().command())::message);
        }
    }

    /** Called once the command has printed what has become of each transaction, so that a failure doubts none. */
    public void markReported() {
        isReported = true;
    }

    public boolean isAnother() {
        return isAnother;
    }

    /** Whether an earlier run has begun this command. */
    public boolean continues() {
        return run().store().hasEarlierRun();
    }

    /** The transactions of earlier runs that the peer has, in their order. */
    public List<Transaction> earlier() {
        return List.copyOf(earlier);
    }

    /**
     * The payloads that the first run has made at this point.
     *
     * @param planning with all that a second run would see differently: checks of the ledger, serials, today's date
     */
    public List<Payload> plans(Supplier<List<Payload>> planning) {
        if (plans == journal().plans().size()) {
            journal().addPlan(planning.get());
        }
        return journal().plans().get(plans++);
    }

    /** As {@link #plans}, for one payload. */
    public <P extends Payload> P plan(Class<P> type, Supplier<P> planning) {
        return type.cast(plans(() -> List.of(planning.get())).get(0));
    }

    /**
     * Fails if the first run has turned its plan into other transactions than these, because the signers of the account
     * or the privacy of debts have changed. Rationale: {@link #send} would take them for further steps.
     */
    public void requireSameSteps(List<Payload> steps) {
        if (!plans(() -> steps).equals(steps)) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "the signers of the account or the privacy of debts have changed since the first run; nothing was signed; 'kindling wallet history' shows what is made; send what is missing with --another")
                    .because("unfinished-command")
                    .with(report());
        }
    }

    /** Whether an earlier run has signed this payload, so that {@link #send} continues that step. */
    public boolean hasSigned(PublicKey signer, Payload payload) {
        return stored.stream().map(CommandJournal.Step::key).anyMatch(CommandJournal.key(signer, payload)::equals);
    }

    /**
     * Submits a payload, unless an earlier run has.
     *
     * @param hasOwnNonce whether the user has chosen the nonce; otherwise it replaces no waiting transaction
     */
    public Receipt send(
            PublicKey signer, Payload payload, PeerOption.Query<SignedPayload> signing, boolean hasOwnNonce) {
        if (run().isOn("--keep-running")) {
            run().store().end();
        }
        Hash key = CommandJournal.key(signer, payload);
        CommandJournal.Step step = stored.stream()
                .filter(each -> each.key().equals(key))
                .findFirst()
                .orElseGet(() -> journal().nextStep(key));
        Receipt receipt = receipts.get(step.number());

        if (receipt == null) {
            DateCheck.require(run().peer().client());
            warnWithoutLinks();
            Duration timeout = run().waiting()
                    .filter(any -> !step.versions().isEmpty())
                    .map(WaitTargetOption::timeout)
                    .orElse(Duration.ZERO);
            receipt = run().sender().send(step, signing, hasOwnNonce, timeout);
        }
        stored.remove(step);
        return receipt;
    }

    private WriteReport report() {
        List<Hash> ids = Stream.concat(journal().ids().stream(), signedElsewhere.stream())
                .distinct()
                .toList();
        return isOpened
                        && !hasWrittenOutside
                        && ids.isEmpty()
                        && !continues()
                        && continuing().isEmpty()
                        && !run().isOn("--id")
                ? WriteReport.NOT_MADE
                : new WriteReport(Outcome.UNKNOWN, ids, Optional.of(true).filter(any -> continues()));
    }

    private CommandFailed reported(CommandFailed failure) {
        if (failure.hasReport()) {
            return failure;
        }
        if (run().isOn("--id") && failure.is(Fault.RULES_TOO_OLD)) {
            return failure.with(WriteReport.NOT_MADE);
        }
        if (failure.getCause() instanceof WalletException
                && !continues()
                && run().store().meaning().wallet().isEmpty()) {
            // Without the key, the journal of an earlier run cannot be found.
            return failure.with(new WriteReport(Outcome.UNKNOWN, journal().ids(), Optional.empty()));
        }
        if (failure.getCause() instanceof NotConfirmedException) {
            run().sender().discardReplaced();
        }
        if (isOpened && journal().steps().isEmpty()) {
            run().store().end();
        }
        isOpened = true;
        WriteReport report = report();
        String message = String.valueOf(failure.getMessage());
        if (!journal().ids().isEmpty() && !isReported) {
            message = message.replaceAll("nothing was (sent|signed|changed|done)", "nothing more was $1")
                            .replace(" was dropped: ", " was given up by this peer: ")
                    + (report.transactions().size() == 1 && failure.getCause() instanceof OutcomeUnknownException
                            ? ""
                            : "; " + words(report.transactions()) + " may count")
                    + (run().store().isOnDisk() || run().isOn("--id")
                            ? "; the same command continues this one, and does nothing twice"
                            : !run().store().meaning().isKnown()
                                            && journal().plans().isEmpty()
                                    ? ""
                                    : "; before you repeat the command, look at: kindling tx "
                                            + report.transactions().get(0).hex());
        }
        return failure.with(message, report);
    }

    private static String words(List<Hash> ids) {
        return "transaction " + ids.getLast().hex() + (ids.size() > 1 ? " and " + (ids.size() - 1) + " before it" : "");
    }
}

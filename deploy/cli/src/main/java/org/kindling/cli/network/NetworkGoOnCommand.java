package org.kindling.cli.network;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.json.JsonInline;
import org.kindling.api.status.StatusAnswer;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.key.Terminal;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NewFile;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.Sender;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Transaction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code kindling network recover}: arbiters sign, one after another, that a stalled network continues without lost
 * validators.
 */
@Command(
        name = "recover",
        aliases = "go-on",
        description = {
            "Exclude validators that are lost for good, so that blocks become final again.",
            "Takes effect once enough arbiters or administrators of the network have signed the same exclusion statement."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling network recover --data me",
            "  kindling network recover --operator op-1.wallet --data me --save lost.json",
            "  kindling network recover lost.json --operator op-2.wallet --data me",
            "  kindling network recover --admin-key club/founder.wallet --data me --wait final",
            "",
            "The first command shows which validators do not vote. With the second, an arbiter signs that they are lost"
                    + " for good, and sends the file to the next arbiter, who signs it with the third. A statement can be"
                    + " signed only if the queried peer observes the same. Once enough arbiters have signed, that peer"
                    + " sends the statement to the network.",
            "",
            "Sign only if the validators are lost for good: validators that still run, but are disconnected from this part"
                    + " of the network, may finalise other blocks there."
        })
final class NetworkGoOnCommand implements Runnable {
    private static final String ADMIN_KEY = "--admin-key";

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "Statement signed by other arbiters; without it a new one is created.")
    private @Nullable Path file;

    @Option(
            names = "--operator",
            paramLabel = "FILE|DIR",
            description = "Wallet file or data directory of the arbiter who signs; without it nothing is signed.")
    private @Nullable Path operator;

    @Option(
            names = ADMIN_KEY,
            paramLabel = "FILE|DIR",
            description = "Sign as an administrator instead; counts only on the command line.")
    private @Nullable Path admin;

    @Option(
            names = {"--exclude", "--without"},
            paramLabel = AccountArgument.LABEL,
            description = "Validator that is lost for good, " + AccountArgument.FORMS + "; may be"
                    + " repeated (default: all validators that do not vote).")
    private List<String> without = List.of();

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description =
                    "New file for the statement; without it, one for the next arbiter goes to stdout. A complete one is submitted either way.")
    private @Nullable Path save;

    @Option(
            names = "--force",
            description = "Sign without a question, even for a validator that is linked or known to vote.")
    private boolean isForced;

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private Dispatch dispatch;

    @Override
    public void run() {
        Printer printer = dispatch.printer();
        if (save != null) {
            NewFile.requireAbsent(save);
        }
        List<PublicKey> lost = without.stream()
                .map(text -> LedgerWords.of(dispatch.peer()).accounts().validator(text))
                .toList();
        // A key in the settings must not turn a look into a signature.
        Optional<KeyPair> administrator = Optional.ofNullable(admin)
                .filter(given -> spec.commandLine().getParseResult().hasMatchedOption(ADMIN_KEY))
                .map(passphrase::readAny);
        if (administrator.isPresent() && operator != null) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--operator and --admin-key both name who signs; leave one of them out");
        }
        Optional<Transaction> sent = dispatch.continuation().earlier().stream().findFirst();
        if (sent.isPresent()) {
            Recovery made = Payloads.exclusion(sent.get()).orElseThrow();
            finish(
                    new RecoveryStatement(made.content(), made.approvals()),
                    sent.get().id(),
                    printer);
            return;
        }
        Optional<RecoveryStatement> received = Optional.ofNullable(file).map(RecoveryStatement::read);
        StuckNetwork stuck = StuckNetwork.seenBy(dispatch.peer(), administrator.map(KeyPair::publicKey));
        RecoveryStatement recoveryStatement =
                received.orElseGet(() -> new RecoveryStatement(stuck.without(lost), List.of()));
        stuck.requireObserved(recoveryStatement, lost);
        if (administrator.isPresent()) {
            sign(stuck, recoveryStatement, administrator.get(), printer);
        } else if (operator == null) {
            inspect(stuck, recoveryStatement, printer);
        } else {
            sign(stuck, recoveryStatement, passphrase.readAny(operator), printer);
        }
    }

    private void inspect(StuckNetwork stuck, RecoveryStatement recoveryStatement, Printer printer) {
        show(stuck, recoveryStatement, printer.isJson() ? printer::message : printer::line);
        save(recoveryStatement);
        if (printer.isJson()) {
            printer.json(unsent(stuck, recoveryStatement));
        }
        printer.message("nothing was signed; to sign, if these validators are lost for good, add "
                + stuck.signerOption() + " FILE");
    }

    private void sign(StuckNetwork stuck, RecoveryStatement recoveryStatement, KeyPair key, Printer printer) {
        RecoveryStatement signed = stuck.signed(recoveryStatement, key);
        requireStallOver();
        List<PublicKey> absent = signed.content().absent();
        if (!isForced) {
            stuck.requireNoneRuns(absent);
        }
        show(stuck, signed, printer::message);
        if (stuck.mayOnlySleep(absent)) {
            printer.message(
                    "warning: a validator that was seen within a day may only be switched off; once it is on again, all waiting payments become final without this command");
            if (!isForced && !Terminal.agrees("Have their owners confirmed that these validators are lost for good?")) {
                throw new CommandFailed(
                                ExitCode.REFUSED, "nothing was saved or sent; ask the owners to start their peers")
                        .because("not-confirmed");
            }
            if (!isForced) {
                // One may have returned while the question was open.
                StuckNetwork.seenBy(
                                dispatch.peer(), Optional.of(key.publicKey()).filter(any -> stuck.isByAdministrators()))
                        .requireNoneRuns(absent);
            }
        }
        save(signed);
        if (stuck.missing(signed) > 0) {
            if (save == null || printer.isJson()) {
                printer.json(unsent(stuck, signed));
            }
            printer.message(
                    "nothing was sent yet; the next " + stuck.signer() + " signs with: kindling network recover "
                            + (save == null
                                    ? "FILE"
                                    : ShellWord.of(save.toAbsolutePath().getFileName())) + " " + stuck.signerOption()
                            + " FILE --data DIR");
            return;
        }
        Sender sender = dispatch.sender(Objects.requireNonNull(operator == null ? admin : operator), Wallet.of(key));
        finish(signed, sender.send(new Payload.GoOn(signed.recovery())).id(), printer);
    }

    private void finish(RecoveryStatement signed, Hash id, Printer printer) {
        printer.message("logged by the peer; blocks become final again soon after this transaction is in a block");
        printer.message("then replace the backups of the remaining validators: an earlier one lacks this exclusion");
        printer.result(new Result(signed.document(), 0, Optional.of(id)), id.hex());
        dispatch.waiting().untilAfterStall(id, dispatch.peer(), printer);
    }

    /** Rationale: the ledger would ignore the exclusion. */
    private void requireStallOver() {
        long chosenMillis = Club.ifAny(dispatch.peer())
                .map(club -> club.totals().stallMillis())
                .orElse(0L);
        if (chosenMillis == 0) {
            return;
        }
        StatusAnswer status = dispatch.peer().read(PeerRoutes.STATUS);
        Duration left = Duration.between(
                Instant.now(), status.finality().finalised().time().plusMillis(chosenMillis));
        if (!left.isNegative()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "this network excludes validators only after a stall of "
                                    + Durations.approximate(Duration.ofMillis(chosenMillis)) + ", of which "
                                    + Durations.approximate(left)
                                    + " are left; nothing was signed; meanwhile ask the owners to start their peers")
                    .because("stall-too-short");
        }
        // A rest before the stall does not count, and only the peer knows when it ended.
        status.finality().remedies().orElse(List.of()).stream()
                .filter(step -> step.kind().equals("wait") && status.pause().isEmpty())
                .findFirst()
                .ifPresent(step -> {
                    throw new CommandFailed(ExitCode.REFUSED, "nothing was signed; " + step.words())
                            .because("stall-too-short");
                });
    }

    private void save(RecoveryStatement recoveryStatement) {
        if (save != null) {
            recoveryStatement.write(save);
        }
    }

    private static void show(StuckNetwork stuck, RecoveryStatement recoveryStatement, Consumer<String> out) {
        List<PublicKey> absent = recoveryStatement.content().absent();
        out.accept("no block above " + stuck.where().height() + " becomes final; the network is to continue without "
                + Count.of(absent.size(), "validator") + ", " + stuck.shareOf(absent) + " of the stake:");
        stuck.lines(absent).forEach(out);
        if (stuck.isByAdministrators()) {
            out.accept(
                    "if they still run elsewhere, the network splits for good; they stay members, and can be appointed again");
        }
        out.accept("signed by " + Count.of(recoveryStatement.approvals().size(), stuck.signer()) + " of "
                + stuck.operators().needed() + " needed");
    }

    private static Result unsent(StuckNetwork stuck, RecoveryStatement statement) {
        return new Result(statement.document(), stuck.missing(statement), Optional.empty());
    }

    /**
     * The statement, which the next arbiter can read as a file.
     *
     * @param missing arbiters that must still sign
     * @param id of the transaction, once it is sent
     */
    private record Result(@JsonInline RecoveryStatement.Document statement, int missing, Optional<Hash> id) {}
}

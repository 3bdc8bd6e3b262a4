package org.kindling.cli.tab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.key.Terminal;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.option.DateCheck;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.FeeOption;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.cli.wallet.send.CosignOption;
import org.kindling.client.tab.HeldTab;
import org.kindling.client.tab.Settlement;
import org.kindling.client.tab.TabSender;
import org.kindling.client.tab.Tabs;
import org.kindling.client.tab.Till;
import org.kindling.club.rent.RentPlan;
import org.kindling.peer.club.tabs.step.RentCheques;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Tab;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling tab settle}. */
@Command(
        name = "settle",
        description = {
            "Fetch new tabs into the till, have its cheques paid, and wait until that is final.",
            "The first run sets the till up. It closes used-up tabs, and a week after their end those that it has"
                    + " had a cheque of."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling tab settle bar.wallet --keep-running --data me",
            "  kindling tab settle bar.wallet Anna --close --data me"
        })
final class TabSettleCommand implements Runnable {
    private static final long INTERVAL_MILLIS = 60_000;

    @Mixin
    private TabWallet wallet;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "PAYER",
            description = "With --close: only the tabs of this payer, " + TabWords.FORMS + " (default: all).")
    private @Nullable String payer;

    @Option(names = "--close", description = "Also close the tabs, which returns the rest to their payers.")
    private boolean closes;

    @Option(
            names = "--without-cheque",
            description = "With --close: also the tabs of which this till has never had a cheque. Their cheques in a"
                    + " lost till become worthless.")
    private boolean closesUnserved;

    @Option(
            names = "--keep-running",
            description = "Until Ctrl-C, fetch tabs every minute, and settle those that are due. Waits for the peer.")
    private boolean keepsRunning;

    @Option(
            names = "--settle-after",
            paramLabel = "DURATION",
            description = "With --keep-running: age at which a cheque is due (default: 1d).")
    private String unsettledMax = "1d";

    @Option(
            names = "--without-key",
            description = "Ask for no passphrase. Then only used-up tabs are closed, and each tab is settled at most "
                    + Tab.FREE_CLAIMS_MAX + " times.")
    private boolean isKeyless;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            converter = Count.Seconds.class,
            description = "Maximum time to wait for finality (default: 60).")
    private int timeoutSeconds = 60;

    @Mixin
    private TabAccount account;

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private CosignOption cosign;

    @Mixin
    private FeeOption price;

    @Mixin
    private Continuation continuation;

    @Mixin
    private PeerOption peer;

    @Mixin
    private Printer printer;

    private @Nullable KeyPair key;
    private boolean isAhead;

    private final Set<String> warned = new HashSet<>();

    /**
     * @param open how many tabs the till accepts cheques of
     * @param lost the tabs with accepted cheques that the ledger will not pay
     * @param inDoubt as {@link Till#inDoubt}
     */
    private record Output(List<Settled> settlements, long open, List<TabLine> lost, List<TabLine> inDoubt) {}

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private record Settled(TabLine tab, long received, Optional<Hash> transaction, Optional<String> failure) {}

    @Override
    public void run() {
        if (closes ? keepsRunning || isKeyless : payer != null || closesUnserved) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    closes
                            ? "--close goes with neither --keep-running nor --without-key"
                            : "all cheques are settled together; a payer and --without-cheque go only with --close");
        }
        Duration age = Durations.positive("--settle-after", unsettledMax);
        key = isKeyless ? null : passphrase.readAny(wallet.file());
        if (keepsRunning) {
            keepRunning(age);
        } else {
            round(age);
        }
    }

    private void keepRunning(Duration age) {
        ShutdownSignal.prepare(Thread.currentThread()::interrupt);
        printer.message("settling until Ctrl-C; 'kindling tab accept' can run at the same time");
        String reported = "";
        do {
            try {
                round(age);
                reported = "";
            } catch (CommandFailed e) {
                if (e.exitCode() == ExitCode.USAGE || e.is(TabWallet.SECOND_TILL)) {
                    throw e;
                }
                String message = String.valueOf(e.getMessage());
                if (!message.equals(reported) && !ShutdownSignal.isRequestedWithin(0)) {
                    printer.message(message + "; trying again every minute");
                }
                reported = message;
            }
        } while (!ShutdownSignal.isRequestedWithin(INTERVAL_MILLIS));
    }

    private void round(Duration age) {
        Club club = TabAccount.club(peer);
        if (!keepsRunning) {
            DateCheck.require(peer.client());
        } else if (club.network().unconfirmedTime().isPresent()) {
            throw new CommandFailed(ExitCode.NOT_READY, "the network waits for a member to confirm the date");
        }
        Optional<Till> existing = wallet.existingTill();
        PublicKey payee = account.firstKey(club, wallet, existing);
        if (existing.isEmpty()) {
            wallet.requireNoOtherTill(Address.of(payee), club.network(), peer);
        }
        Till till = wallet.till(Address.of(payee)).withUnsettledMax(age);
        if (existing.isEmpty()) {
            printer.message("the till of " + club.name(payee) + " is '" + wallet.tillFile() + "'; use no second till"
                    + " for this account, not even on a phone: each would accept the same cheque"
                    + "; if there is one, settle and delete it, and repeat this command before the first sale");
        }
        TabWords.refresh(till, club, peer);
        wallet.catchUp(till);
        boolean wasAhead = isAhead;
        isAhead = peer.query(
                client -> till.isAheadOf(Slot.of(client.finality().finalised().slot())));
        if (isAhead && !wasAhead) {
            printer.message(
                    "warning: the till has seen later blocks than this peer; if the ledger has lost them, as with"
                            + " an old backup, make any payment, and repeat this command before the next sale");
        }
        Tabs keyless = TabAccount.tabs(peer).withTimeout(Duration.ofSeconds(timeoutSeconds));
        if (closes) {
            close(till, Actor.of(club, wallet.file(), Objects.requireNonNull(key), payee), keyless, club);
            return;
        }
        Tabs tabs = key != null
                        && club.signers(payee).needed() == 1
                        && club.signers(payee).keys().contains(key.publicKey())
                ? keyless.with(sender(Actor.of(club, wallet.file(), key, payee)))
                : keyless;
        continuation.writesOutside();
        report(peer.query(client -> keepsRunning ? tabs.settleDue(till) : tabs.settle(till)), till);
    }

    private TabSender sender(Actor actor) {
        return new TabSender(actor.account(), actor.key().publicKey(), act -> {
            try {
                return actor.send(act, price, peer).id();
            } catch (CommandFailed e) {
                throw new IOException(e.getMessage(), e);
            }
        });
    }

    private void close(Till till, Actor actor, Tabs tabs, Club club) {
        List<HeldTab> open = (payer == null ? TabWallet.stored(till::tabs) : new TabWords(till).named(payer))
                .stream()
                        .filter(HeldTab::isOpen)
                        .map(tab -> RentPlan.isRent(tab.terms()) ? withRent(tab, till) : tab)
                        .toList();
        List<Hash> ids = open.stream().map(HeldTab::id).toList();
        if (actor.isShared() && ids.size() > 1) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "several keys must sign for " + club.name(actor.account()) + ", so close one tab at a time:"
                            + " kindling tab settle " + wallet.word() + " " + Dispatch.shortId(ids.get(0))
                            + " --close");
        }
        confirmUnserved(open, new TabWords(till));
        if (!ids.isEmpty()) {
            Sending.confirm("Close " + Count.of(ids.size(), "tab") + "?");
        }
        if (actor.isShared() && !ids.isEmpty()) {
            Dispatch dispatch = Dispatch.of(peer);
            if (cosign.send(actor, peer.query(client -> tabs.closing(till, ids.get(0))), club, dispatch)) {
                dispatch.finish();
            }
        } else {
            continuation.writesOutside();
            List<Hash> others = new ArrayList<>();
            for (HeldTab tab : open) {
                if (RentPlan.isRent(tab.terms())) {
                    peer.query(client -> tabs.closing(till, tab.id()));
                } else {
                    others.add(tab.id());
                }
            }
            report(peer.query(client -> tabs.with(sender(actor)).close(till, others)), till);
        }
    }

    /** Gives the till the latest cheque of a rent, from the data directory of the payee's peer. */
    private HeldTab withRent(HeldTab tab, Till till) {
        Optional<Path> own = Optional.of(wallet.file()).filter(Files::isDirectory);
        Optional<Cheque> latest = own
                .or(peer::directory)
                .flatMap(data -> new SmallFile(data.resolve(RentCheques.FILE), damage -> {}).read())
                .stream()
                .flatMap(stored -> RentCheques.decode(stored, () -> {}).all().stream())
                .map(kept -> kept.rent().cheque())
                .filter(cheque -> cheque.tab().equals(tab.id()))
                .findFirst();
        if (latest.isEmpty() && own.isEmpty()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "tab " + Dispatch.shortId(tab.id()) + " pays rent for files, and closing it needs the"
                                    + " latest cheque, which this peer lacks; nothing was signed; name the payee's peer"
                                    + " with --data once it has one, or another tab by its id")
                    .because("rent-elsewhere");
        }
        return latest.map(cheque -> TabWallet.stored(() -> till.resume(cheque))).orElse(tab);
    }

    private void confirmUnserved(List<HeldTab> tabs, TabWords words) {
        String unserved = tabs.stream()
                .filter(tab -> tab.latest().isEmpty() || tab.collectable() < tab.total())
                .map(tab -> "tab " + Dispatch.shortId(tab.id()) + " of " + words.name(words.other(tab)))
                .collect(Collectors.joining(", "));
        String risk = (tabs.stream().anyMatch(tab -> tab.collectable() < tab.total())
                        ? "this till lacks the latest cheque of "
                        : "this till has never had a cheque of ")
                + unserved + "; if rent is on its way, or if a lost till"
                + " had cheques, closing loses what is not settled";
        if (!unserved.isEmpty() && !closesUnserved && !Terminal.confirms(risk + ". Go on?")) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            risk + "; nothing was signed; name another tab by its id, or add --without-cheque")
                    .because("not-confirmed");
        }
    }

    private void report(List<Settlement> attempts, Till till) {
        List<HeldTab> inDoubt = TabWallet.stored(till::inDoubt);
        // As for a lost tab, a warning is all that there is to do.
        List<Settlement> round = attempts.stream()
                .filter(each -> closes || !inDoubt.contains(each.tab()))
                .toList();
        continuation.concerns(
                round.stream().flatMap(each -> each.transaction().stream()).toList());
        TabWords words = new TabWords(till);
        long open = TabWallet.stored(till::tabs).stream()
                .filter(tab -> tab.isUsable(System.currentTimeMillis()))
                .count();
        List<HeldTab> lost = TabWallet.stored(till::lost);
        boolean hasNews = !round.isEmpty();
        for (String warning : Stream.concat(
                        lost.stream().map(words::loss), inDoubt.stream().map(words::doubt))
                .toList()) {
            if (warned.add(warning)) {
                printer.message(warning);
                hasNews = true;
            }
        }
        Output output = new Output(
                round.stream()
                        .map(each -> new Settled(
                                TabLine.of(each.tab(), words),
                                each.paid(),
                                each.transaction(),
                                each.failure().map(Throwable::getMessage)))
                        .toList(),
                open,
                lost.stream().map(tab -> TabLine.of(tab, words)).toList(),
                inDoubt.stream().map(tab -> TabLine.of(tab, words)).toList());
        if (!printer.isJson()) {
            round.stream()
                    .filter(each -> each.failure().isEmpty() || each.paid() > 0)
                    .forEach(each -> printer.line(line(each, words)));
        } else if (!keepsRunning) {
            printer.json(output);
        } else if (hasNews) {
            printer.jsonLine(output);
        }
        if (!keepsRunning) {
            printer.message(
                    (attempts.isEmpty() ? "nothing to settle; " : "") + "the till has " + Count.of(open, "open tab"));
            TabWallet.stored(till::tabs).stream()
                    .filter(tab -> tab.isOpen() && tab.isClosing() && tab.collectable() == tab.total())
                    .filter(tab -> !words.isInDoubt(tab))
                    .map(tab -> Dispatch.shortId(tab.id()))
                    .forEach(id -> printer.message("tab " + id
                            + " takes no cheques, but is not closed yet; to begin that anew: kindling tab settle "
                            + wallet.word() + " " + id + " --close"));
        }
        requireDone(round, words);
    }

    private void requireDone(List<Settlement> round, TabWords words) {
        List<String> reasons = new ArrayList<>();
        ExitCode code = ExitCode.NOT_READY;
        for (Settlement each : round) {
            if (each.failure().isPresent()) {
                IOException cause = each.failure().get();
                CommandFailed failure = cause.getCause() instanceof CommandFailed own ? own : peer.failure(cause);
                code = failure.exitCode();
                reasons.add("tab " + Dispatch.shortId(each.tab().id()) + " of " + words.name(words.other(each.tab()))
                        + (each.tab().unsettled() > 0 ? " is not settled: " : " is not closed: ")
                        + failure.getMessage());
            }
        }
        if (!reasons.isEmpty()) {
            throw new CommandFailed(
                    code, String.join("\n", reasons) + "; the till keeps its cheques, and the next run tries again");
        }
    }

    private static String line(Settlement done, TabWords words) {
        HeldTab tab = done.tab();
        return "received " + words.text(done.paid()) + " from " + words.name(words.other(tab)) + "; tab "
                + Dispatch.shortId(tab.id())
                + (tab.isOpen()
                        ? " has " + words.text(tab.left()) + " left"
                        : " is closed, and "
                                + words.text(tab.terms().amount().units()
                                        - tab.status().paid()) + " have returned");
    }
}

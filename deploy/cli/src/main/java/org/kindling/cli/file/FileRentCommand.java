package org.kindling.cli.file;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.RentRequest;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.tab.TabAccount;
import org.kindling.cli.transaction.ActorOption;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.FeeOption;
import org.kindling.cli.transaction.Sender;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.client.KindlingClient;
import org.kindling.client.file.FileQuery;
import org.kindling.client.wallet.NodeKey;
import org.kindling.client.wallet.Wallet;
import org.kindling.club.Plan;
import org.kindling.club.rent.RentPlan;
import org.kindling.club.rent.RentPlan.Holder;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Tab;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling file rent}. */
@Command(
        name = "rent",
        description = {
            "Pay the members whose peers hold your files, for the audits that they pass.",
            "Opens a tab for each linked holder, and sends it a cheque for the latest audit of each file, once a day."
                    + " Repeat the same command daily, or keep it running. After the last day, it gives notice, so that"
                    + " the rest of each tab returns."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling file rent anna.wallet --per-audit 0.01 --budget 5 --until 2027-12-31 --data me")
final class FileRentCommand implements Runnable {
    private static final Duration PAUSE = Duration.ofMinutes(10);

    /** Rationale: a holder settles weekly, and a tab has a limited number of free claims. */
    private static final int YEARS_MAX = 4;

    @Mixin
    private ActorOption actor;

    @Option(
            names = "--per-audit",
            required = true,
            paramLabel = "AMOUNT",
            description = "What a holder gets for one file and day.")
    private String perAudit;

    @Option(
            names = "--budget",
            required = true,
            paramLabel = "AMOUNT",
            description = "The most that one holder gets; it is reserved for each.")
    private String budget;

    @Option(names = "--until", required = true, paramLabel = "DATE", description = "The last day, in UTC.")
    private String until;

    @Option(names = "--keep-running", description = "Pay again and again, until Ctrl-C or the last day.")
    private boolean keepsRunning;

    @Mixin
    private Continuation continuation;

    @Mixin
    private FeeOption fee;

    @Mixin
    private FileSession session;

    /** The tabs whose closing was reported. */
    private final Set<Hash> closed = new HashSet<>();

    /**
     * @param holders the linked ones that have passed an audit
     * @param notices the tabs whose notice this run has begun
     */
    private record Result(List<Paid> holders, List<Hash> notices) {}

    /**
     * @param audits the files whose latest audit it has passed
     * @param paid by this run
     * @param sent whether the latest cheque has left this peer; if not, the next run sends it
     * @param closed whether the tab pays nothing more
     */
    private record Paid(
            String account,
            String name,
            Hash tab,
            int audits,
            long paid,
            long total,
            long left,
            boolean sent,
            boolean closed) {}

    @Override
    public void run() {
        long endMillis = endMillis();
        Club club = Club.of(session.peer(), "rent");
        Amount price = club.positive(perAudit);
        Amount most = club.positive(budget);
        if (most.isLessThan(price) || most.units() > Pledge.TOTAL_MAX) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--budget is " + budget + "; it must be from --per-audit to " + club.text(Pledge.TOTAL_MAX));
        }
        Wallet wallet = actor.signer(session.peer());
        PublicKey payer =
                club.firstKey(wallet.address().text(club.words().prefix())).orElse(wallet.publicKey());
        KeyPair signer = RentPlan.signerOf(wallet.key(), club.network().id());
        RentPlan plan = new RentPlan(payer, signer, price.units(), most, endMillis);
        Sender sender = fee.sender(actor.wallet().file(), wallet, session.peer());
        session.requireToken();
        boolean goesOn = round(plan, sender, /* isFirst= */ true);
        if (!keepsRunning) {
            return;
        }
        ShutdownSignal.prepare();
        while (goesOn && !ShutdownSignal.isRequestedWithin(PAUSE.toMillis())) {
            try {
                goesOn = round(plan, sender, /* isFirst= */ false);
            } catch (CommandFailed e) {
                session.printer()
                        .message("warning: " + e.getMessage() + "; trying again in " + Durations.approximate(PAUSE));
            }
        }
    }

    private long endMillis() {
        try {
            LocalDate last = LocalDate.parse(until);
            if (last.isAfter(LocalDate.now(ZoneOffset.UTC).plusYears(YEARS_MAX)) || last.getYear() < 1970) {
                throw new CommandFailed(
                        ExitCode.USAGE, "--until is " + until + "; name a day within the next " + YEARS_MAX + " years");
            }
            return last.plusDays(1).atStartOfDay(ZoneOffset.UTC).toInstant().toEpochMilli();
        } catch (DateTimeParseException e) {
            throw new CommandFailed(ExitCode.USAGE, "--until is '" + until + "'; write a date such as 2027-12-31", e);
        }
    }

    /** Returns whether the rent goes on. A tab that cannot be opened does not keep the others from being paid. */
    private boolean round(RentPlan plan, Sender sender, boolean isFirst) {
        Club club = Club.of(session.peer(), "rent");
        club.awaitBlock(plan.payer());
        long nowMillis = RentPlan.nowMillis(
                session.peer().read(PeerRoutes.STATUS).head().time().toEpochMilli(),
                club.state().number(EntryKind.IDLE.at()),
                System.currentTimeMillis());
        boolean isOver = plan.isOver(nowMillis);
        FileQuery own = FileQuery.PRESENT.ownedBy(club.address(plan.payer()));
        List<Paid> paid = new ArrayList<>();
        List<CommandFailed> failures = new ArrayList<>();
        for (Holder holder : isOver ? List.<Holder>of() : plan.holders(session.list(own), club.people())) {
            try {
                TabAnswer tab = opened(club, plan, holder, sender);
                paid.add(sender.exclusively(() -> pay(club, plan, holder, tab, nowMillis)));
            } catch (CommandFailed e) {
                session.printer()
                        .message("left out: " + club.name(holder.account())
                                + (failures.isEmpty() ? "" : ", because " + e.getMessage()));
                failures.add(e);
            }
        }
        List<PledgeAct.Notice> notices = plan.notices(tabs(club, plan, TabAnswer::state));
        notices.forEach(notice -> sender.send(Payload.Pledging.of(notice)));
        Result result = new Result(
                paid, notices.stream().map(notice -> notice.tab().id()).toList());
        if (!failures.isEmpty() && paid.isEmpty()) {
            throw failures.get(0);
        }
        boolean hasClosed =
                closed.addAll(paid.stream().filter(Paid::closed).map(Paid::tab).toList());
        if (isFirst
                || hasClosed
                || !result.notices().isEmpty()
                || paid.stream().anyMatch(holder -> holder.paid() > 0)) {
            print(result, club, isOver);
        }
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
        return !isOver;
    }

    private TabAnswer opened(Club club, RentPlan plan, Holder holder, Sender sender) {
        PeerOption peer = session.peer();
        ApiRoute.Target<Void, TabAnswer> tab =
                PeerRoutes.TAB.at(plan.tab(holder).id().hex());
        return peer.query(client -> client.find(tab)).orElseGet(() -> {
            String name = club.name(holder.account());
            Plan<RentPlan.RentExists> opening =
                    plan.open(tabs(club, plan, TabAnswer::state), holder, continuation.isAnother());
            opening.refusal().ifPresent(exists -> refuse(name, exists.running(), club, plan));
            session.printer().message("reserving " + club.text(plan.budget().units()) + " for " + name);
            Hash id = sender.send(opening.payloads().get(0)).id();
            peer.query(client -> KindlingClient.connect(client).awaitFinal(id));
            return peer.answer(tab).value();
        });
    }

    private static void refuse(String holder, Tab running, Club club, RentPlan plan) {
        LocalDate last = LocalDate.ofInstant(Instant.ofEpochMilli(running.untilMillis() - 1), ZoneOffset.UTC);
        String remedy = running.signer().equals(plan.signer().publicKey())
                ? "; go on with that budget and date"
                : ", from which only the wallet that has opened it can pay";
        String message = holder + " already has a tab for rent, of "
                + club.text(running.amount().units()) + " until " + last + remedy
                + "; nothing was reserved for this holder; --another reserves a second budget, which pays"
                + " from tomorrow in its place";
        throw new CommandFailed(ExitCode.REFUSED, message).because("rent-exists");
    }

    private Paid pay(Club club, RentPlan plan, Holder holder, TabAnswer tab, long nowMillis) {
        Path file = Path.of(NodeKey.file(actor.wallet().file()) + ".rent");
        RentBook book = RentBook.read(file);
        Map<Tab, Long> openedMillis = tabs(club, plan, each -> each.made().toEpochMilli());
        Holder unpaid = plan.paysToday(openedMillis, holder, nowMillis)
                ? holder
                : new Holder(holder.node(), holder.account(), 0);
        RentPlan.Instalment due = plan.pay(tab, book.tabs(), unpaid, nowMillis);
        if (!book.tabs().contains(due.entry())) {
            book.write(file, due.entry());
        }
        boolean isSent =
                due.cheque().isEmpty() || handOver(holder, tab, due.cheque().get());
        return new Paid(
                club.address(holder.account()),
                club.name(holder.account()),
                tab.id(),
                holder.audits(),
                due.added(),
                due.entry().total(),
                due.left(),
                isSent,
                tab.state() == TabAnswer.State.CLOSED);
    }

    private boolean handOver(Holder holder, TabAnswer tab, Cheque cheque) {
        RentRequest request = new RentRequest(holder.node(), tab.termsHex(), cheque.text());
        continuation.writesOutside();
        return session.peer()
                .query(client -> client.call(PeerRoutes.RENT.at(), request))
                .sent();
    }

    private <T> Map<Tab, T> tabs(Club club, RentPlan plan, Function<TabAnswer, T> property) {
        Map<Tab, T> tabs = new LinkedHashMap<>();
        String payer = club.address(plan.payer());
        session.peer()
                .query(client -> KindlingClient.connect(client).tabs().list(payer, /* isOnlyAlive= */ false))
                .forEach(tab -> tabs.put(TabAccount.terms(tab), property.apply(tab)));
        return tabs;
    }

    private void print(Result result, Club club, boolean isOver) {
        Printer printer = session.printer();
        if (printer.isJson() && keepsRunning) {
            printer.jsonLine(result);
        } else if (printer.isJson()) {
            printer.json(result);
        } else if (!result.holders().isEmpty()) {
            printer.table(
                    List.of("holder", "audits", "paid now", "total", "left"),
                    result.holders().stream()
                            .map(paid -> List.of(
                                    paid.name(),
                                    Integer.toString(paid.audits()),
                                    club.text(paid.paid()),
                                    club.text(paid.total()),
                                    club.text(paid.left())))
                            .toList());
        }
        result.holders().stream()
                .filter(paid -> !paid.sent())
                .forEach(paid -> printer.message(paid.name() + " is no longer linked; the next run sends its cheque"));
        for (Paid paid : result.holders()) {
            if (paid.closed()) {
                printer.message("warning: the tab of " + paid.name() + " is closed, and pays no more rent; to go on,"
                        + " repeat the command with another --until, and with --another if other holders have tabs");
            } else if (paid.paid() == 0) {
                printer.message(paid.name() + " gets nothing now: "
                        + (paid.left() == 0
                                ? "the budget is used up"
                                : "the ledger's present day is paid, or belongs to another tab"));
            }
        }
        if (!result.notices().isEmpty()) {
            printer.message(
                    "gave notice of " + Count.of(result.notices().size(), "tab") + "; the rest returns in 7 days");
        }
        if (isOver) {
            printer.message("the last day, " + until + ", is over; nothing more is paid");
        } else if (result.holders().isEmpty()) {
            printer.message(
                    "nothing is paid, because no linked member has passed an audit of your files; see 'kindling file list'");
        }
    }
}

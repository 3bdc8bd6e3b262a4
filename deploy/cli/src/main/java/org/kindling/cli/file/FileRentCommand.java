package org.kindling.cli.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.RentRequest;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.ActorOption;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.FeeOption;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.client.KindlingClient;
import org.kindling.client.file.FileQuery;
import org.kindling.client.wallet.NodeKey;
import org.kindling.client.wallet.Wallet;
import org.kindling.client.wallet.WalletFile;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Address;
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

    /** Marks the tabs of rent, also those of an earlier wallet of the account; others have a random one. */
    private static final long SERIAL = 0;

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

    private record Holder(NodeId node, PublicKey account, int audits) {}

    /** @param signer of the cheques; the same wallet always derives the same key */
    private record Terms(Wallet wallet, PublicKey payer, KeyPair signer, long perAudit, Amount budget, long endMillis) {
        /** Rationale: the same command finds the same tab again, and the ledger opens none twice. */
        Tab tab(Holder holder) {
            return new Tab(
                    payer,
                    Address.of(holder.account()),
                    signer.publicKey(),
                    budget,
                    endMillis,
                    Tab.NOTICE_MILLIS,
                    SERIAL);
        }
    }

    @Override
    public void run() {
        long endMillis = endMillis();
        Terms terms = terms(Club.of(session.peer(), "rent"), endMillis);
        session.requireToken();
        boolean goesOn = round(terms, /* isFirst= */ true);
        if (!keepsRunning) {
            return;
        }
        ShutdownSignal.prepare();
        while (goesOn && !ShutdownSignal.isRequestedWithin(PAUSE.toMillis())) {
            try {
                goesOn = round(terms, /* isFirst= */ false);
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

    private Terms terms(Club club, long endMillis) {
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
        // A key of its own keeps 'kindling tab' from spending these tabs.
        byte[] label = ("kindling/rent/" + club.network().id().hex()).getBytes(StandardCharsets.US_ASCII);
        KeyPair signer =
                KeyPair.fromSeed(Hash.sha256(wallet.key().sign(label).toArray()).bytes());
        return new Terms(wallet, payer, signer, price.units(), most, endMillis);
    }

    /** Returns whether the rent goes on. A tab that cannot be opened does not keep the others from being paid. */
    private boolean round(Terms terms, boolean isFirst) {
        Club club = Club.of(session.peer(), "rent");
        club.awaitBlock(terms.payer());
        Instant now = now(club);
        boolean isOver = now.toEpochMilli() >= terms.endMillis();
        List<Paid> paid = new ArrayList<>();
        List<CommandFailed> failures = new ArrayList<>();
        for (Holder holder : isOver ? List.<Holder>of() : holders(club, terms.payer())) {
            try {
                paid.add(pay(club, terms, holder, LocalDate.ofInstant(now, ZoneOffset.UTC)));
            } catch (CommandFailed e) {
                failures.add(Sending.withFunds(e, terms.payer(), session.peer()));
            }
        }
        Result result = new Result(paid, giveNotice(club, terms));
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

    /**
     * The time of the newest block; the clock of this machine counts only for as long as the ledger may rest after it.
     *
     * <p>Rationale: a day that a wrong clock had booked would block all days before it.
     */
    private Instant now(Club club) {
        Instant head = session.peer().read(PeerRoutes.STATUS).head().time();
        long idleMillis = club.state().account(EntryKind.IDLE.at()).nonce();
        return head.plusMillis(Math.max(0, Math.min(idleMillis, System.currentTimeMillis() - head.toEpochMilli())));
    }

    /** Files with the same bytes have one audit. The club's own machines get no rent, and an account gets it once. */
    private List<Holder> holders(Club club, PublicKey payer) {
        Map<NodeId, Set<Hash>> passed = new LinkedHashMap<>();
        for (FileAnswer file : session.list(FileQuery.PRESENT.ownedBy(club.address(payer)))) {
            if (file.size() > 0) {
                file.holders()
                        .forEach(node -> passed.computeIfAbsent(node, first -> new HashSet<>())
                                .add(file.root()));
            }
        }
        List<Holder> holders = new ArrayList<>();
        for (MemberAnswer member : club.people()) {
            Stream.concat(
                            member.presence().flatMap(MemberAnswer.Presence::carrier).map(NodeId::of).stream(),
                            Stream.of(member.node()))
                    .filter(node -> !member.key().equals(payer) && passed.containsKey(node))
                    .findFirst()
                    .ifPresent(node -> holders.add(new Holder(
                            node,
                            member.key(),
                            Objects.requireNonNull(passed.remove(node)).size())));
        }
        return holders;
    }

    private Paid pay(Club club, Terms terms, Holder holder, LocalDate today) {
        PeerOption peer = session.peer();
        Tab tab = terms.tab(holder);
        TabAnswer known = peer.query(
                        client -> client.find(PeerRoutes.TAB.at(tab.id().hex())))
                .orElseGet(() -> {
                    requireFirst(club, terms, holder);
                    session.printer()
                            .message("reserving " + club.text(tab.amount().units()) + " for "
                                    + club.name(holder.account()));
                    Hash id = send(terms, new PledgeAct.OpenTab(tab));
                    TransactionAnswer unused =
                            peer.query(client -> KindlingClient.connect(client).awaitFinal(id));
                    return peer.answer(PeerRoutes.TAB.at(tab.id().hex())).value();
                });
        Path wallet = NodeKey.file(actor.wallet().file());
        Path file = wallet.resolveSibling(wallet.getFileName() + ".rent");
        return WalletFile.exclusively(wallet, () -> {
            RentBook book = RentBook.read(file);
            RentBook.Entry before = book.of(known);
            boolean isOpen = known.state() == TabAnswer.State.OPEN;
            long units = isOpen ? tab.amount().units() : before.total();
            RentBook.Entry now = before.after(holder.audits(), today.toEpochDay(), terms.perAudit(), units);
            if (!now.equals(before)) {
                book.write(file, now);
            }
            boolean isSent = !isOpen || now.total() == known.paid() || handOver(terms, holder, now);
            return new Paid(
                    club.address(holder.account()),
                    club.name(holder.account()),
                    tab.id(),
                    holder.audits(),
                    now.total() - before.total(),
                    now.total(),
                    units - now.total(),
                    isSent,
                    known.state() == TabAnswer.State.CLOSED);
        });
    }

    /** Rationale: other terms, or another wallet of the account, would reserve again and pay the day twice. */
    private void requireFirst(Club club, Terms terms, Holder holder) {
        for (Tab running : continuation.isAnother() ? List.<Tab>of() : rentTabs(club, terms, TabAnswer.State.OPEN)) {
            if (running.payee().equals(Address.of(holder.account()))) {
                throw new CommandFailed(
                                ExitCode.REFUSED,
                                club.name(holder.account()) + " already has a tab for rent, of "
                                        + club.text(running.amount().units()) + " until "
                                        + LocalDate.ofInstant(
                                                Instant.ofEpochMilli(running.untilMillis() - 1), ZoneOffset.UTC)
                                        + (running.signer()
                                                        .equals(terms.signer().publicKey())
                                                ? "; go on with that budget and date"
                                                : ", from which only the wallet that has opened it can pay")
                                        + "; nothing was reserved for this holder; --another reserves a second budget,"
                                        + " and may pay today twice")
                        .because("rent-exists");
            }
        }
    }

    private boolean handOver(Terms terms, Holder holder, RentBook.Entry entry) {
        Cheque cheque = Cheque.sign(entry.tab(), Amount.of(entry.total()), Amount.of(entry.amount()), terms.signer());
        RentRequest request = new RentRequest(
                holder.node(), Bytes.wrap(terms.tab(holder).encoded()).hex(), cheque.text());
        continuation.writesOutside();
        return session.peer()
                .query(client -> client.call(PeerRoutes.RENT.at(), request))
                .sent();
    }

    private List<Tab> rentTabs(Club club, Terms terms, TabAnswer.State state) {
        return session.peer().query(client -> {
            List<Tab> found = new ArrayList<>();
            for (TabAnswer tab :
                    KindlingClient.connect(client).tabs().list(club.address(terms.payer()), /* isOnlyAlive= */ true)) {
                try {
                    if (tab.state() == state
                            && tab.terms().serial() == SERIAL
                            && tab.terms().payer().equals(terms.payer())) {
                        found.add(tab.terms());
                    }
                } catch (MalformedException e) {
                    throw new IOException("the peer has sent a damaged tab: " + e.getMessage(), e);
                }
            }
            return found;
        });
    }

    /** Also for the tabs of an earlier rent of this account. */
    private List<Hash> giveNotice(Club club, Terms terms) {
        List<Tab> over = rentTabs(club, terms, TabAnswer.State.OVER);
        for (Tab tab : over) {
            Hash unused = send(terms, new PledgeAct.Notice(tab));
        }
        return over.stream().map(Tab::id).toList();
    }

    private Hash send(Terms terms, PledgeAct act) {
        PeerOption peer = session.peer();
        return WalletFile.exclusively(
                NodeKey.file(actor.wallet().file()),
                () -> fee.send(terms.wallet(), Payload.Pledging.of(act), peer).id());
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
                        + (paid.left() == 0 ? "the budget is used up" : "the ledger's present day is paid"));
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

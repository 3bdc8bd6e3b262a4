package org.kindling.peer.shell.api.answer;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.kindling.api.books.BookingSummary;
import org.kindling.api.chain.Assessment;
import org.kindling.api.chain.Confirmation;
import org.kindling.api.chain.FinalityTime;
import org.kindling.api.internal.PayloadSummaries;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.ledger.HistoryAnswer;
import org.kindling.api.ledger.KeysSummary;
import org.kindling.api.ledger.MovementSummary;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.api.pledge.PledgeSummary;
import org.kindling.peer.boundary.Delay;
import org.kindling.peer.boundary.DropReason;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.peer.shell.disk.HistoryLine;
import org.kindling.peer.shell.disk.HistoryPage;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Transaction;

/** Transactions and accounts, with the addresses of one network. */
public final class LedgerAnswers {
    private static final int HELD_UP_MAX = 256;

    private final NetworkSpec spec;

    public LedgerAnswers(NetworkSpec spec) {
        this.spec = spec;
    }

    public String address(Address address) {
        return address.text(spec.addressPrefix());
    }

    /** @param reference what the payment is for */
    public TransactionSummary transaction(Transaction transaction, Optional<String> reference) {
        return new PayloadSummaries(spec.addressPrefix(), transaction).whole(reference);
    }

    /** @param delay what keeps it out of the next block */
    private TransactionAnswer pending(TransactionSummary transaction, Delay delay) {
        return new TransactionAnswer(
                Optional.of(transaction),
                transaction.id(),
                Confirmation.PENDING,
                Optional.empty(),
                new TransactionAnswer.Delay(
                        delay.missingNonce().stream().boxed().findFirst(),
                        delay.obstacle().map(Fault::slug),
                        delay.obstacle().map(fault -> delay.isVoid()),
                        delay.revertedFrom().map(Height::value),
                        delay.equals(Delay.NONE) ? Optional.empty() : Optional.of(delay.text())),
                Optional.empty());
    }

    /**
     * @param reference what the payment is for
     * @param times when the block of a height and status became final
     */
    public TransactionAnswer status(
            TransactionLookup.Status status,
            Optional<String> reference,
            BiFunction<Height, Assessment, FinalityTime> times) {
        if (status instanceof TransactionLookup.Status.Pending pending) {
            return pending(transaction(pending.transaction(), reference), pending.delay());
        }
        if (status instanceof TransactionLookup.Status.InBlock included) {
            TransactionLookup.Place place = included.place();
            Assessment assessment = place.assessment();
            return new TransactionAnswer(
                    Optional.of(transaction(included.transaction(), reference)),
                    included.transaction().id(),
                    assessment.status(),
                    Optional.of(new TransactionAnswer.Inclusion(
                            place.height().value(),
                            place.block(),
                            Optional.of(Instant.ofEpochMilli(place.timeMillis())),
                            assessment.depth(),
                            assessment.backing(),
                            times.apply(place.height(), assessment))),
                    TransactionAnswer.Delay.NONE,
                    Optional.empty());
        }
        TransactionLookup.Status.Dropped dropped = (TransactionLookup.Status.Dropped) status;
        DropReason reason = dropped.reason();
        return new TransactionAnswer(
                Optional.empty(),
                dropped.id(),
                Confirmation.DROPPED,
                Optional.empty(),
                TransactionAnswer.Delay.NONE,
                Optional.of(new TransactionAnswer.Drop(
                        reason.text(),
                        Optional.of(reason.fault().slug()),
                        Optional.of(reason.nonce()),
                        Optional.of(reason.expiry().value()),
                        reason.contested().map(this::address))));
    }

    public AccountAnswer account(PeerView view, Address address) {
        Account account = view.account(address);
        long nextNonce = view.nextNonce(address);
        List<Transaction> behindGap = view.waitingOf(address).stream()
                .filter(waiting -> waiting.body().nonce() > nextNonce)
                .toList();
        List<Hash> removals = behindGap.stream()
                .filter(waiting -> FileRecord.in(waiting).orElse(null) instanceof FileRecord.Change change
                        && change.kind() != FileRecord.Change.Kind.RESTORE)
                .map(Transaction::id)
                .limit(HELD_UP_MAX)
                .toList();
        List<AccountAnswer.HeldUp> heldUp = behindGap.stream()
                .flatMap(waiting -> Movement.of(waiting.body()).stream()
                        .filter(paid -> paid.from().equals(address))
                        .map(paid -> new AccountAnswer.HeldUp(
                                waiting.id(), address(paid.to()), paid.amount().units())))
                .limit(HELD_UP_MAX)
                .toList();
        return new AccountAnswer(
                address(address),
                account.balance().units(),
                account.nonce(),
                nextNonce,
                view.keys(address).map(LedgerAnswers::keys),
                Optional.of(StateView.of(view::account).debt(address)).filter(debt -> debt > 0),
                Optional.of(heldUp).filter(all -> !all.isEmpty()),
                Optional.of(removals).filter(all -> !all.isEmpty()));
    }

    private static AccountAnswer.Keys keys(KeyStatus status) {
        return new AccountAnswer.Keys(
                status.firstKey(),
                KeysSummary.of(status.keys()),
                status.sequence(),
                status.recovery()
                        .map(next -> new AccountAnswer.Recovery(
                                next.signers().needed(),
                                next.signers().keys(),
                                Instant.ofEpochMilli(next.dueMillis()))));
    }

    public HistoryAnswer history(Address address, HistoryPage page) {
        // A page names few accounts, each several times.
        Map<Address, String> written = new HashMap<>();
        Function<Address, String> text = account -> written.computeIfAbsent(account, this::address);
        long opening = spec.allocations().stream()
                .filter(first -> first.owner().equals(address))
                .mapToLong(first -> first.amount().units())
                .sum();
        return new HistoryAnswer(
                text.apply(address),
                page.indexedTo().value(),
                page.lines().stream().map(line -> line(address, text, line)).toList(),
                page.next().map(LedgerAnswers::cursor),
                Optional.of(opening));
    }

    private static List<MovementSummary> movements(Address account, Function<Address, String> text, HistoryLine line) {
        // Under version 1 of the rules a reference is another transaction, which only the index knows.
        Optional<String> apart = line.transaction().filter(Payloads::isTransfer).flatMap(any -> line.reference());
        List<MovementSummary> own = new ArrayList<>(2);
        for (Movement movement : line.transaction()
                .map(transaction -> Movement.all(transaction.body()))
                .orElseGet(() -> List.of(Movement.reward(account, line.received())))) {
            if (movement.concerns(account::equals) && !movement.amount().isZero()) {
                MovementSummary summary = MovementSummary.of(movement, text);
                own.add(
                        movement.kind() == Movement.Kind.PAYMENT
                                ? apart.map(summary::withReference).orElse(summary)
                                : summary);
            }
        }
        return own;
    }

    private static String cursor(ChainPosition position) {
        return position.height().value() + "." + position.index();
    }

    /** Rationale: with private debts, a batch from another ledger must not tell the payments of others. */
    private Optional<PledgeSummary> ownPart(String owner, Transaction transaction) {
        return Payloads.pledgeAct(transaction.body().payload())
                .map(new PayloadSummaries(spec.addressPrefix(), transaction)::summary)
                .map(all -> new PledgeSummary(
                        all.act(),
                        all.id(),
                        all.address(),
                        all.moves().stream()
                                .filter(move ->
                                        move.from().equals(owner) || move.to().equals(owner))
                                .toList()));
    }

    private HistoryAnswer.Line line(Address account, Function<Address, String> text, HistoryLine line) {
        String owner = text.apply(account);
        HistoryAnswer.Kind kind = switch (line.kind()) {
            case REWARD -> HistoryAnswer.Kind.REWARD;
            case TRANSACTION -> HistoryAnswer.Kind.TRANSACTION;
        };
        Optional<PaymentReference> stored = line.transaction().flatMap(PaymentReference::in);
        Optional<PledgeSummary> pledge = line.transaction().flatMap(transaction -> ownPart(owner, transaction));
        List<String> recipients = pledge.map(own -> own.moves().stream()
                        .filter(move -> move.from().equals(owner))
                        .map(PledgeSummary.Move::to)
                        .distinct())
                .orElseGet(() -> line.to().stream().map(text))
                .toList();
        Optional<String> ofMove = pledge.filter(own -> own.moves().size() == 1)
                .flatMap(own -> own.moves().get(0).reference());
        return new HistoryAnswer.Line(
                line.position().height().value(),
                Optional.of(line.time()),
                line.header().id(),
                kind,
                line.subject(),
                line.sent().units(),
                line.received().units(),
                Optional.of(cursor(line.position())),
                line.from().map(text),
                pledge.isPresent() ? ofMove : stored.map(PaymentReference::text).or(line::reference),
                stored.map(PaymentReference::payment),
                recipients.isEmpty() ? Optional.empty() : Optional.of(recipients),
                line.transaction()
                        .flatMap(transaction ->
                                Payloads.document(transaction.body().payload())),
                line.transaction().map(Transaction::body).flatMap(BookingSummary::of),
                pledge,
                Optional.of(movements(account, text, line)),
                line.transaction().flatMap(Transaction::failed).map(Transaction::id));
    }
}

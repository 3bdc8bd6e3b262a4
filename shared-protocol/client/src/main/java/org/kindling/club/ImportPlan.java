package org.kindling.club;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.kindling.api.books.RequestAnswer;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;

/** Books each row of a list once, in a transaction of its own, however often and by whichever signer it is imported. */
public final class ImportPlan {
    private final ClubView club;
    private final Wish wish;
    private final boolean isShared;
    private final Map<Hash, List<RequestAnswer>> begun = new LinkedHashMap<>();
    private final Set<Hash> booked = new LinkedHashSet<>();

    private final Map<Address, List<Payment>> planned = new LinkedHashMap<>();
    private final List<Payload.Booking> bookings = new ArrayList<>();

    /**
     * @param mark the same for this row in every file
     * @param to empty while no recipient is known
     */
    public record Row(Hash mark, Amount amount, Purpose purpose, Optional<Address> to) {

        public Row with(Optional<Address> recipient) {
            return new Row(mark, amount, purpose, recipient);
        }

        Payload.Booking booking(Address recipient) {
            return Payload.Booking.to(recipient, amount, purpose).onlyOnce(mark);
        }
    }

    /** @param signer the key that signs for the account here */
    public record Wish(PublicKey account, PublicKey signer, List<Row> rows) {}

    public enum Reason {
        BOOKED_BEFORE,
        /** This signer has voted for its request. */
        SIGNED_BEFORE,
        /** It is sent, as a vote for the request that another signer has begun. */
        AGREES,
        /** A request with its mark has other terms. */
        BEGUN_OTHERWISE,
        /** Its request was declined or withdrawn. */
        DECLINED,
        PAYS_ITSELF,
        NOT_FROM_TREASURY,
        NOT_TO_TREASURY,
        NO_SUCH_DEBT,
        DEBT_UNCERTAIN,
        /** The account cannot pay it after the rows before it. */
        BALANCE_TOO_LOW
    }

    /** @param request the one that waits with this mark */
    public record Finding(Reason reason, Hash mark, Optional<RequestAnswer> request) implements Objection {

        @Override
        public boolean refuses() {
            return switch (reason) {
                case BOOKED_BEFORE, SIGNED_BEFORE, AGREES, BEGUN_OTHERWISE, DECLINED -> false;
                case PAYS_ITSELF, NOT_FROM_TREASURY, NOT_TO_TREASURY, NO_SUCH_DEBT, DEBT_UNCERTAIN, BALANCE_TOO_LOW ->
                    true;
            };
        }
    }

    private ImportPlan(ClubView club, Wish wish) {
        this.club = club;
        this.wish = wish;
        this.isShared = club.signers(wish.account()).needed() > 1;
        for (RequestAnswer request : club.begun(wish.account())) {
            Request terms = BooksView.terms(request);
            terms.once()
                    .ifPresent(mark -> begun.computeIfAbsent(mark, any -> new ArrayList<>())
                            .add(request));
        }
        for (Row row : wish.rows()) {
            if (club.isBooked(wish.account(), row.mark())) {
                booked.add(row.mark());
            }
        }
    }

    /** A booking for each new row that has a recipient, and at most one objection for each row. */
    public static Plan<Finding> of(ClubView club, Wish wish) {
        return new ImportPlan(club, wish).plan();
    }

    private Plan<Finding> plan() {
        List<Finding> findings = new ArrayList<>();
        long funds = club.funds(wish.account());
        for (Row row : wish.rows()) {
            Payload.Booking booking = row.booking(row.to().orElse(Address.of(wish.account())));
            Request own = Request.of(wish.account(), booking, Acts.serial(row.mark()));
            Optional<RequestAnswer> waiting = begun.getOrDefault(row.mark(), List.of()).stream()
                    .max(Comparator.comparing(request -> request.id().equals(own.id())));
            Optional<Reason> reason =
                    booked.contains(row.mark()) ? Optional.of(Reason.BOOKED_BEFORE) : proposed(own, waiting);
            if (row.to().isPresent() && reason.stream().allMatch(Reason.AGREES::equals)) {
                Optional<Reason> obstacle = obstacle(row, booking.payments().get(0), funds);
                if (obstacle.isPresent()) {
                    reason = obstacle;
                } else {
                    bookings.add(booking);
                    planned.computeIfAbsent(row.to().get(), any -> new ArrayList<>())
                            .addAll(booking.payments());
                    funds -= row.amount().units();
                }
            }
            reason.ifPresent(known -> findings.add(new Finding(known, row.mark(), waiting)));
        }
        return new Plan<>(List.copyOf(bookings), findings);
    }

    private Optional<Reason> proposed(Request own, Optional<RequestAnswer> waiting) {
        if (waiting.isEmpty()) {
            Progress progress = isShared ? club.progress(own) : Progress.NONE;
            return progress.equals(Progress.NONE) || progress.isAlive()
                    ? Optional.empty()
                    : Optional.of(Reason.DECLINED);
        }
        if (waiting.get().cosigned().orElseThrow().contains(wish.signer())) {
            return Optional.of(Reason.SIGNED_BEFORE);
        }
        return Optional.of(isShared && waiting.get().id().equals(own.id()) ? Reason.AGREES : Reason.BEGUN_OTHERWISE);
    }

    private Optional<Reason> obstacle(Row row, Payment payment, long funds) {
        Purpose.Kind kind = row.purpose().kind();
        if (payment.to().equals(Address.of(wish.account()))) {
            return Optional.of(Reason.PAYS_ITSELF);
        }
        if (kind.isFromTreasury() && !club.isTreasury(wish.account())) {
            return Optional.of(Reason.NOT_FROM_TREASURY);
        }
        if (kind.isToTreasury() && !row.to().equals(club.treasuryKey().map(Address::of))) {
            return Optional.of(Reason.NOT_TO_TREASURY);
        }
        // Whatever the rows above pay to a debtor lessens its debt first.
        Stream<Payment> together =
                Stream.concat(planned.getOrDefault(payment.to(), List.of()).stream(), Stream.of(payment));
        return WriteOffPlan.refusal(club, kind == Purpose.Kind.WRITE_OFF ? together.toList() : List.of())
                .map(reason -> reason == WriteOffPlan.Reason.NO_SUCH_DEBT ? Reason.NO_SUCH_DEBT : Reason.DEBT_UNCERTAIN)
                .or(() -> Optional.of(Reason.BALANCE_TOO_LOW)
                        .filter(any -> row.amount().units() > funds));
    }
}

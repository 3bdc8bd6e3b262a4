package org.kindling.peer.lab.scenario.rules;

import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredBooks;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.MemberRole;

/**
 * An auditor's notes about settings and requests. Rationale for a second model: it shares no code with the
 * rules, so that a fault in them does not cancel out.
 */
final class BooksAudit {
    /** How long the transactions of all clients are valid. */
    private static final long VALID_MILLIS = Duration.ofDays(7).toMillis();

    private static final Subject DEFAULT_LIMIT = new Subject(Setting.CREDIT_LIMIT, Optional.empty());

    private final Powers powers;
    private final ChargesAudit charges;
    private final Map<Subject, OptionalLong> settings = new HashMap<>();
    private final Map<Subject, Ballot> ballots = new HashMap<>();
    private final Map<Request, Claim> claims = new LinkedHashMap<>();
    private final Set<Mark> marks = new HashSet<>();
    private final Consumer<String> finding;

    private int votesNeeded;

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private record Subject(Setting setting, Optional<PublicKey> member) {}

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private record Ballot(OptionalLong value, Set<PublicKey> voters) {}

    private record Mark(PublicKey account, Hash once) {}

    /** What has become of one request. */
    private static final class Claim {
        private final Set<PublicKey> votes = new HashSet<>();
        private boolean isAgreed;
        private boolean isEnded;
        private int paid;
        private long agreedMillis;

        /** Whether the account has consented before version 4, which counts as the consent of its first key. */
        private boolean isOfFirstKey;

        /** Whether the treasury consents in the payer's place. */
        private boolean isCharge;

        /** The most periods that may be paid. */
        private int periods;

        Claim(Request request) {
            periods = request.schedule().periods();
        }

        boolean isOpen() {
            return !isAgreed && !isEnded;
        }

        boolean isOwed() {
            return isAgreed && paid < periods;
        }

        /** After a stop, no earlier vote counts. */
        void vote(List<PublicKey> keys) {
            if (isEnded) {
                votes.clear();
                isOfFirstKey = false;
                isEnded = false;
            }
            votes.addAll(keys);
        }

        void end(int owed) {
            isEnded = true;
            periods = Math.min(periods, Math.max(paid, owed));
        }
    }

    BooksAudit(Powers powers, ChargesAudit charges, Consumer<String> finding) {
        this.powers = powers;
        this.charges = charges;
        this.finding = finding;
    }

    /** Begins a network, or its fork. */
    void found(NetworkSpec spec) {
        ballots.clear();
        votesNeeded = spec.membership().adminsNeeded();
    }

    // ------------------------------------------------------------------ members and settings

    /** A member that one key admits against several signatures has no credit. */
    void assign(PublicKey key, MemberRole role, boolean isNamed, List<PublicKey> approving) {
        boolean isNew = !powers.isMember(key);
        boolean isOnlyRole =
                powers.assign(key, role, isNamed) && role.includes(MemberRole.ADMIN) && powers.areBounded();
        if (isOnlyRole
                || isNew
                        && !powers.mayLend(approving)
                        && (limitOf(key) > 0
                                || !powers.mayBorrow(key) && !powers.isTreasury(key)
                                || ballots.containsKey(DEFAULT_LIMIT))) {
            Subject own = new Subject(Setting.CREDIT_LIMIT, Optional.of(key));
            settings.put(own, OptionalLong.of(0));
            ballots.remove(own);
        }
    }

    /** It stops the member's orders. */
    void remove(PublicKey key, long now) {
        if (powers.remove(key) && !powers.isTreasury(key)) {
            claims.forEach((request, claim) -> {
                if ((request.payer().equals(key) || request.payee().equals(Address.of(key))) && claim.isAgreed) {
                    claim.end(begun(request, now));
                }
            });
        }
    }

    long limitOf(PublicKey key) {
        return !powers.mayBorrow(key)
                ? 0
                : chosen(new Subject(Setting.CREDIT_LIMIT, Optional.of(key)))
                        .orElse(chosen(DEFAULT_LIMIT).orElse(0));
    }

    private OptionalLong chosen(Subject subject) {
        return settings.getOrDefault(subject, OptionalLong.empty());
    }

    /** @param isOwner whether the present signers of the voter's account have signed */
    void vote(PublicKey voter, boolean isOwner, Payload.Configure vote) {
        Subject subject = new Subject(vote.setting(), vote.member());
        Ballot ballot = ballots.get(subject);
        if (ballot == null || !ballot.value().equals(vote.value())) {
            ballot = new Ballot(vote.value(), new HashSet<>());
            ballots.put(subject, ballot);
        }
        ballot.voters().add(voter);
        Set<PublicKey> voters = ballot.voters();
        // An earlier consent ends when the account gets other keys.
        boolean consents = vote.member()
                .filter(key -> isOwner && key.equals(voter)
                        || voters.contains(key) && powers.signers(key).equals(Signers.of(key)))
                .isPresent();
        boolean namesTreasury = vote.setting() == Setting.TREASURY;
        long usual = vote.member().isEmpty() ? 0 : chosen(DEFAULT_LIMIT).orElse(0);
        boolean lends = vote.setting() == Setting.CREDIT_LIMIT
                && vote.value().orElse(usual) > chosen(subject).orElse(usual);
        if (ballot.voters().stream().filter(powers::isAdmin).count() >= votesNeeded
                && (!lends || powers.mayLend(ballot.voters()))
                && (!namesTreasury || consents)) {
            ballots.remove(subject);
            settings.put(subject, vote.value());
            if (namesTreasury) {
                expect(powers.treasury().isEmpty(), "a second treasury");
                vote.member().ifPresent(powers::adopt);
            }
        }
    }

    // ------------------------------------------------------------------ bookings and requests

    void book(PublicKey payer, Payload.Booking booking) {
        booking.once().ifPresent(once -> expect(marks.add(new Mark(payer, once)), "a mark is used twice"));
        booking.payments().forEach(payment -> expectDirection(booking.purpose(), payer, payment.to()));
    }

    private void expectDirection(Purpose purpose, PublicKey payer, Address payee) {
        expect(
                switch (purpose.kind()) {
                    case DEPOSIT, EXPENSE, WRITE_OFF -> powers.isTreasury(payer);
                    case WITHDRAWAL, DUES -> powers.treasury().map(Address::of).equals(Optional.of(payee));
                    case PAYMENT, CORRECTION -> true;
                },
                "a kind of booking does not fit its direction");
    }

    void ask(PublicKey payee, Payload.Ask ask) {
        for (Payload.Ask.Share share : ask.shares()) {
            Request request = new Request(
                    share.payer(), Address.of(payee), share.amount(), ask.purpose(), ask.schedule(), ask.serial());
            expect(!claims.containsKey(request), "a request is made twice");
            claimOf(request);
        }
    }

    private Claim claimOf(Request request) {
        expectDirection(request.purpose(), request.payer(), request.payee());
        return claims.computeIfAbsent(request, Claim::new);
    }

    void answer(PublicKey account, Payload.Answer answer, Transaction transaction, long now) {
        Request request = answer.request();
        Claim claim = claimOf(request);
        boolean isPayer = account.equals(request.payer());
        boolean isPayee = Address.of(account).equals(request.payee());
        switch (answer.action()) {
            case ACCEPT -> {
                expect(isPayer && waits(request), "a request that is not open is accepted");
                boolean isSingle = request.schedule().months() == 0;
                claim.vote(powers.areBounded() && !isSingle ? LedgerAudit.signing(transaction) : List.of());
                agree(request, now);
                claim.paid += isSingle ? 1 : 0;
            }
            case DECLINE -> {
                boolean waitsForFunds = request.schedule().months() == 0 && claim.paid < claim.periods;
                expect(
                        isPayer && (waits(request) || waitsForFunds) && !isReversal(request),
                        "a request that is not open is declined");
                freeMark(request, claim);
                claim.end(0);
            }
            case WITHDRAW -> {
                expect(isPayee && claim.paid < claim.periods, "a closed or foreign request is withdrawn");
                freeMark(request, claim);
                claim.end(claim.paid);
            }
            case STOP -> {
                expect(
                        (isPayer || isPayee) && claim.isAgreed && !claim.isEnded,
                        "an order that does not run is stopped");
                boolean reachesBack =
                        powers.areBounded() && (isPayer || PayloadKind.of(transaction) != PayloadKind.COSIGN);
                long signed =
                        Math.max(claim.agreedMillis, transaction.body().expiry().value() - VALID_MILLIS);
                claim.end(begun(request, reachesBack ? Math.min(now, signed) : now));
            }
        }
    }

    void cosign(Payload.Cosign cosign, Transaction transaction, long now) {
        PublicKey signer = transaction.body().sender();
        expect(powers.maySign(signer, cosign.account()), "another key, or a removed member, acts as a signer");
        Optional<Payload.Answer> answer = cosign.answer();
        if (answer.isEmpty()) {
            ask(cosign.account(), (Payload.Ask) cosign.act());
        } else if (answer.get().action() != Payload.Answer.Action.ACCEPT) {
            answer(cosign.account(), answer.get(), transaction, now);
        } else {
            Request request = answer.get().request();
            Claim claim = claimOf(request);
            claim.isCharge = powers.areBounded()
                    && powers.isTreasury(cosign.account())
                    && Address.of(cosign.account()).equals(request.payee());
            expect(
                    (claim.isCharge || cosign.account().equals(request.payer())) && waits(request),
                    "a vote for a request that is not open");
            if (claim.isCharge && !charges.counts(request, now)) {
                return;
            }
            claim.vote(List.of(signer));
            if (powers.suffice(claim.votes, cosign.account())) {
                agree(request, now);
            }
        }
    }

    private void agree(Request request, long now) {
        Claim claim = claimOf(request);
        request.once()
                .filter(any -> !claim.isAgreed && !claim.isCharge)
                .ifPresent(once -> expect(marks.add(new Mark(request.payer(), once)), "a mark is used twice"));
        claim.isAgreed = true;
        claim.isOfFirstKey = !powers.areBounded();
        claim.agreedMillis = now;
    }

    private boolean waits(Request request) {
        return claimOf(request).isOpen() || claimOf(request).isOwed() && !mayCollect(request);
    }

    /** A debt is no permission to debit: that ends with a stop, and with the keys that gave it. */
    private boolean mayCollect(Request request) {
        Claim claim = claimOf(request);
        boolean isOfTreasury = claim.isCharge
                && (charges.isKept(request.payer()) || request.schedule().months() == 0);
        boolean hasConsent =
                powers.suffice(claim.votes, isOfTreasury ? powers.treasury().orElseThrow() : request.payer())
                        || claim.isOfFirstKey && powers.suffice(List.of(request.payer()), request.payer());
        return claim.isAgreed && (!powers.areBounded() || !claim.isEnded && hasConsent);
    }

    boolean isReversal(Request request) {
        return claimOf(request).isCharge && request.corrects().isPresent();
    }

    private void freeMark(Request request, Claim claim) {
        request.once().filter(any -> claim.isAgreed).ifPresent(once -> marks.remove(new Mark(request.payer(), once)));
    }

    void collect(Payload.Collect collect, long now) {
        Claim claim = claimOf(collect.order());
        expect(mayCollect(collect.order()), "a claim after a stop, or without the consent of the payer's present keys");
        expect(collect.first() == claim.paid, "a period is collected twice, or left out");
        expect(collect.periods() <= arrears(collect.order(), claim, now), "a period is collected that is not due");
        claim.paid += collect.periods();
        if (isReversal(collect.order())) {
            charges.reverse(collect.order());
        }
    }

    private static int arrears(Request request, Claim claim, long now) {
        return claim.isAgreed ? Math.min(claim.periods, begun(request, now)) - claim.paid : 0;
    }

    private static int begun(Request request, long now) {
        Schedule schedule = request.schedule();
        return schedule.months() == 0
                ? 1
                : (int) IntStream.range(0, schedule.periods())
                        .filter(period -> LocalDate.ofEpochDay(schedule.firstDay())
                                        .plusMonths((long) period * schedule.months())
                                        .atStartOfDay()
                                        .toEpochSecond(ZoneOffset.ofTotalSeconds(60 * schedule.zoneMinutes()))
                                <= now / 1_000)
                        .count();
    }

    // ------------------------------------------------------------------ results

    /** The orders of which a period is due, and can be paid from these balances. */
    List<Request> uncollected(long now, ToLongFunction<Address> balances) {
        return claims.keySet().stream()
                .filter(request -> arrears(request, claimOf(request), now) > 0
                        && mayCollect(request)
                        && (isReversal(request)
                                ? charges.covers(request)
                                : request.amount().units()
                                        <= balances.applyAsLong(request.from()) + limitOf(request.payer())))
                .toList();
    }

    /** The requests that can still be answered. */
    List<Request> alive() {
        return claims.keySet().stream()
                .filter(request -> claimOf(request).isOpen() || claimOf(request).isOwed())
                .toList();
    }

    /** How many periods and single requests are paid. */
    long paid() {
        return claims.values().stream().mapToLong(claim -> claim.paid).sum();
    }

    void compare(StateView state) {
        expect(state.treasury().equals(powers.treasury()), "the state names another treasury");
        settings.forEach((subject, value) -> expect(
                state.setting(subject.setting(), subject.member()).equals(value),
                "the state has another value of " + subject.setting()));
        ballots.keySet()
                .forEach(subject -> expect(
                        state.setting(subject.setting(), subject.member()).equals(chosen(subject)),
                        "too few votes have changed " + subject.setting()));
        powers.known().forEach(key -> expect(state.creditLimit(key) == limitOf(key), "a member has another limit"));
        marks.forEach(mark ->
                expect(state.isBooked(Address.of(mark.account()), mark.once()), "the state has forgotten a mark"));
        claims.forEach((request, claim) -> {
            Progress shown = state.progress(request);
            expect(
                    shown.paid() == claim.paid
                            && shown.periods() == claim.periods
                            && shown.isCollectable() == claim.isOwed()
                            && (shown.stage() == Progress.Stage.OPEN) == claim.isOpen(),
                    "a request is " + shown + ", but " + claim.paid + " of " + claim.periods + " periods are paid");
            expect(
                    claim.votes.stream().allMatch(key -> state.number(StoredBooks.vote(request, key)) > 0),
                    "the state has forgotten the vote of a signer");
        });
    }

    private void expect(boolean condition, String otherwise) {
        if (!condition) {
            finding.accept(otherwise);
        }
    }
}

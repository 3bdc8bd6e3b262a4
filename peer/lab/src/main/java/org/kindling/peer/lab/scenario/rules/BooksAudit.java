package org.kindling.peer.lab.scenario.rules;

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
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.MemberRole;

/**
 * An auditor's notes about members, settings and requests. Rationale for a second model: it shares no code with the
 * rules, so that a fault in them does not cancel out.
 */
final class BooksAudit {
    private final Map<PublicKey, MemberRole> roles = new HashMap<>();
    private final Set<PublicKey> removed = new HashSet<>();
    private final Map<PublicKey, PublicKey> holders = new HashMap<>();
    private final Map<Subject, OptionalLong> settings = new HashMap<>();
    private final Map<Subject, Ballot> ballots = new HashMap<>();
    private final Set<Subject> consenting = new HashSet<>();
    private final Map<Request, Claim> claims = new LinkedHashMap<>();
    private final Set<Mark> marks = new HashSet<>();
    private final Consumer<String> finding;
    private Optional<PublicKey> treasury = Optional.empty();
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

        /** The most periods that may be paid. */
        private int periods;

        Claim(Request request) {
            periods = request.schedule().periods();
        }

        boolean isOpen() {
            return !isAgreed && !isEnded;
        }

        void end(int owed) {
            isEnded = true;
            periods = Math.min(periods, owed);
        }
    }

    BooksAudit(Consumer<String> finding) {
        this.finding = finding;
    }

    /** Begins a network, or its fork, in which all earlier members are ordinary ones. */
    void found(NetworkSpec spec) {
        roles.replaceAll((key, role) -> MemberRole.MEMBER);
        ballots.clear();
        consenting.clear();
        votesNeeded = spec.membership().adminsNeeded();
        if (spec.membership().isOn()) {
            spec.voting().founders().forEach(founder -> roles.put(founder.validator(), MemberRole.VALIDATOR));
        }
        for (PublicKey admin : spec.membership().admins()) {
            roles.put(admin, MemberRole.ADMIN);
            if (Feature.BOOKS.isIn(spec.firstRules())
                    && spec.allocations().size() == 1
                    && spec.allocations().get(0).owner().equals(Address.of(admin))) {
                treasury = Optional.of(admin);
            }
        }
        removed.removeAll(roles.keySet());
    }

    // ------------------------------------------------------------------ members and settings

    /** @param role empty for a removal, which stops the member's orders */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    void assign(PublicKey key, Optional<MemberRole> role, long now) {
        if (role.isPresent()) {
            roles.put(key, role.get());
            removed.remove(key);
        } else if (roles.remove(key) != null) {
            removed.add(key);
            claims.forEach((request, claim) -> {
                if ((request.payer().equals(key) || request.payee().equals(Address.of(key)))
                        && claim.isAgreed
                        && !isTreasury(key)) {
                    claim.end(begun(request, now));
                }
            });
        }
    }

    boolean isTreasury(PublicKey key) {
        return treasury.equals(Optional.of(key));
    }

    /** A key has signed alone for an account. */
    void signs(PublicKey key, PublicKey account) {
        if (isPerson(account) && !roles.containsKey(key) && !removed.contains(key)) {
            holders.merge(key, account, (first, next) -> isPerson(first) ? first : next);
        }
    }

    private boolean isPerson(PublicKey account) {
        return roles.containsKey(account) && !isTreasury(account);
    }

    /** Whether it is a removed member, or another key of one. */
    boolean isBarred(PublicKey key) {
        PublicKey holder = holders.get(key);
        return removed.contains(key)
                || holder != null && !roles.containsKey(key) && removed.contains(holder) && !isTreasury(holder);
    }

    private boolean counts(PublicKey key, PublicKey account, Signers signers) {
        return !isBarred(key)
                || !removed.contains(key) && isPerson(account) && signers.keys().size() == 1;
    }

    Optional<PublicKey> treasury() {
        return treasury;
    }

    boolean isMember(PublicKey key) {
        return roles.containsKey(key);
    }

    boolean isAdmin(PublicKey key) {
        return roles.getOrDefault(key, MemberRole.MEMBER).includes(MemberRole.ADMIN);
    }

    long limitOf(PublicKey key) {
        return !roles.containsKey(key) || isTreasury(key)
                ? 0
                : chosen(new Subject(Setting.CREDIT_LIMIT, Optional.of(key)))
                        .orElse(chosen(new Subject(Setting.CREDIT_LIMIT, Optional.empty()))
                                .orElse(0));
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
        if (isOwner && vote.member().equals(Optional.of(voter))) {
            consenting.add(subject);
        }
        boolean namesTreasury = vote.setting() == Setting.TREASURY;
        if (ballot.voters().stream().filter(this::isAdmin).count() >= votesNeeded
                && (!namesTreasury || consenting.contains(subject))) {
            ballots.remove(subject);
            settings.put(subject, vote.value());
            if (namesTreasury) {
                expect(treasury.isEmpty(), "a second treasury");
                treasury = vote.member();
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
                    case DEPOSIT, EXPENSE, WRITE_OFF -> isTreasury(payer);
                    case WITHDRAWAL, DUES -> treasury.map(Address::of).equals(Optional.of(payee));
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

    void answer(PublicKey account, Payload.Answer answer, long now) {
        Request request = answer.request();
        Claim claim = claimOf(request);
        boolean isPayer = account.equals(request.payer());
        boolean isPayee = Address.of(account).equals(request.payee());
        switch (answer.action()) {
            case ACCEPT -> {
                expect(isPayer && claim.isOpen(), "a request that is not open is accepted");
                claim.isAgreed = true;
                claim.paid += request.schedule().months() == 0 ? 1 : 0;
                useMark(request);
            }
            case DECLINE -> {
                boolean waitsForFunds = request.schedule().months() == 0 && claim.paid < claim.periods;
                expect(isPayer && (claim.isOpen() || waitsForFunds), "a request that is not open is declined");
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
                claim.end(begun(request, now));
            }
        }
    }

    /** @param signers the present ones of the account */
    void cosign(PublicKey signer, Signers signers, Payload.Cosign cosign, long now) {
        expect(counts(signer, cosign.account(), signers), "a removed member signs for an account");
        Optional<Payload.Answer> answer = cosign.answer();
        if (answer.isEmpty()) {
            ask(cosign.account(), (Payload.Ask) cosign.act());
        } else if (answer.get().action() != Payload.Answer.Action.ACCEPT) {
            answer(cosign.account(), answer.get(), now);
        } else {
            Claim claim = claimOf(answer.get().request());
            expect(
                    cosign.account().equals(answer.get().request().payer()) && claim.isOpen(),
                    "a vote for a request that is not open");
            claim.votes.add(signer);
            claim.isAgreed = signers.keys().stream()
                            .filter(key -> claim.votes.contains(key) && counts(key, cosign.account(), signers))
                            .count()
                    >= signers.needed();
            if (claim.isAgreed) {
                useMark(answer.get().request());
            }
        }
    }

    private void useMark(Request request) {
        request.once().ifPresent(once -> expect(marks.add(new Mark(request.payer(), once)), "a mark is used twice"));
    }

    private void freeMark(Request request, Claim claim) {
        request.once().filter(any -> claim.isAgreed).ifPresent(once -> marks.remove(new Mark(request.payer(), once)));
    }

    void collect(Payload.Collect collect, long now) {
        Claim claim = claimOf(collect.order());
        expect(claim.isAgreed, "a claim without the consent of the payer");
        expect(collect.first() == claim.paid, "a period is collected twice, or left out");
        expect(collect.periods() <= arrears(collect.order(), claim, now), "a period is collected that is not due");
        claim.paid += collect.periods();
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
                        && request.amount().units() <= balances.applyAsLong(request.from()) + limitOf(request.payer()))
                .toList();
    }

    /** How many periods and single requests are paid. */
    long paid() {
        return claims.values().stream().mapToLong(claim -> claim.paid).sum();
    }

    void compare(StateView state) {
        expect(state.treasury().equals(treasury), "the state names another treasury");
        settings.forEach((subject, value) -> expect(
                state.setting(subject.setting(), subject.member()).equals(value),
                "the state has another value of " + subject.setting()));
        ballots.keySet()
                .forEach(subject -> expect(
                        state.setting(subject.setting(), subject.member()).equals(chosen(subject)),
                        "too few votes have changed " + subject.setting()));
        roles.keySet().forEach(key -> expect(state.creditLimit(key) == limitOf(key), "a member has another limit"));
        removed.forEach(key -> expect(
                state.member(key).isRemoved() && state.creditLimit(key) == 0, "the state has forgotten a removal"));
        holders.keySet().forEach(key -> expect(state.isBarred(key, key) == isBarred(key), "a key has another holder"));
        marks.forEach(mark ->
                expect(state.isBooked(Address.of(mark.account()), mark.once()), "the state has forgotten a mark"));
        claims.forEach((request, claim) -> {
            Progress shown = state.progress(request);
            expect(
                    shown.paid() == claim.paid
                            && shown.periods() == claim.periods
                            && shown.isCollectable() == (claim.isAgreed && claim.paid < claim.periods)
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

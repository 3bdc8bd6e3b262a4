package org.kindling.peer.lab.scenario.rules;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.KeyRecovery;

/** An auditor's notes about what the treasury may take without the keys of an account. */
final class ChargesAudit {
    private static final long NOTICE_MILLIS = Duration.ofDays(30).toMillis();

    private final Powers powers;
    private final Consumer<String> finding;
    private final Map<Booked, Long> reversible = new HashMap<>();
    private final Map<Request, Long> notices = new HashMap<>();

    /** The signers that have voted for each invitation to a kept account. */
    private final Map<Powers.Seat, Set<PublicKey>> takeovers = new HashMap<>();

    private record Booked(Hash transaction, Address payee) {}

    ChargesAudit(Powers powers, Consumer<String> finding) {
        this.powers = powers;
        this.finding = finding;
    }

    void note(Transaction transaction) {
        for (Movement paid : powers.areBounded()
                        && transaction.body().payload().statedPurpose().isPresent()
                ? Movement.of(transaction.body())
                : List.<Movement>of()) {
            if (paid.purpose().kind() == Purpose.Kind.DEPOSIT || paid.purpose().kind() == Purpose.Kind.EXPENSE) {
                reversible.merge(
                        new Booked(transaction.id(), paid.to()), paid.amount().units(), Long::sum);
            }
            Payloads.booking(transaction.body().payload())
                    .flatMap(Payload.Booking::corrects)
                    .ifPresent(mistake -> reversible.merge(
                            new Booked(mistake, paid.from()), -paid.amount().units(), Long::sum));
        }
    }

    /** Whether a vote of a signer counts in the payer's place. The first one for a closing is its notice. */
    boolean counts(Request request, long now) {
        long noticed = notices.computeIfAbsent(request, first -> now);
        return request.corrects().isPresent()
                || isKept(request.payer())
                || !powers.isMember(request.payer()) && now >= noticed + NOTICE_MILLIS;
    }

    boolean covers(Request reversal) {
        return reversible.getOrDefault(bookingOf(reversal), 0L)
                >= reversal.amount().units();
    }

    void reverse(Request reversal) {
        if (!covers(reversal)) {
            finding.accept("a booking is reversed twice, or by more than its amount");
        }
        reversible.remove(bookingOf(reversal));
    }

    private static Booked bookingOf(Request reversal) {
        return new Booked(reversal.corrects().orElseThrow(), reversal.from());
    }

    boolean isKept(PublicKey account) {
        return powers.keys().named(account).equals(Signers.KEPT);
    }

    /** A signer's vote for an invitation to a kept account, or the use of that invitation. */
    void takeOver(KeyRecovery recovery) {
        PublicKey account = recovery.content().account();
        PublicKey treasury = powers.treasury().orElseThrow();
        PublicKey approving = recovery.approvals().get(0).operator();
        if (powers.maySign(approving, treasury)) {
            takeovers
                    .computeIfAbsent(new Powers.Seat(account, recovery.content().signers()), first -> new HashSet<>())
                    .add(approving);
        } else if (powers.suffice(
                takeovers.getOrDefault(new Powers.Seat(account, Signers.of(approving)), Set.of()), treasury)) {
            powers.keys().set(account, new AccountKeys(recovery.content().signers(), 0));
        } else {
            finding.accept("a kept account is taken over without the treasury's signers");
        }
    }
}

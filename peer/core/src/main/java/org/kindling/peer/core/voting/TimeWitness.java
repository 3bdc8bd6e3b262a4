package org.kindling.peer.core.voting;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.StoredState.Signatures;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.peer.core.rules.Rest;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Expiry;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Transaction;

/**
 * Keeps a validator from signing far beyond its newest block on the word of its own clock alone (decision 32).
 *
 * <p>Rationale: a clock that is a year ahead looks like a machine that was off for a year, and nothing can follow a
 * final block before its time.
 */
public final class TimeWitness {
    private static final long DAY_MILLIS = 86_400_000;

    /** The gap beyond the longest rest that needs no witness. */
    private static final long GAP_MILLIS = DAY_MILLIS;

    /** The same for programs that expect blocks and cannot tell the time. It still catches a wrong year. */
    private static final long LENIENT_GAP_MILLIS = 180 * DAY_MILLIS;

    private static final int TRANSACTIONS_MAX = 64;

    /** A link whose clock differs by more is a reason to look at this one. */
    private static final long DOUBT_MILLIS = 10_000;

    /** Group 1 is the host of a URL, without the brackets of an IPv6 address. */
    private static final Pattern HOST = Pattern.compile("//\\[?((?<=\\[)[^\\]]+|[^/:?]+)");

    private final Chain chain;
    private final Rest rest;
    private final Sessions sessions;
    private final Mempool mempool;
    private final Signatures signatures;
    private final Set<Hash> submitted = BoundedMap.set(TRANSACTIONS_MAX);
    private long trustedMillis;
    private boolean isMissing;

    /** Whether another clock has contradicted the present gap. */
    private boolean isDenied;

    private boolean isRefusedByTracker;

    public TimeWitness(Chain chain, Rest rest, Sessions sessions, Mempool mempool, Signatures signatures) {
        this.signatures = signatures;
        this.chain = chain;
        this.rest = rest;
        this.sessions = sessions;
        this.mempool = mempool;
    }

    /** Whether nothing may be signed for the present time. */
    public boolean isMissing() {
        return isMissing;
    }

    /** Called after each event. A time that is trusted stays so while it advances without a gap. */
    public void wake(long nowMillis) {
        RuleSet rules = rest.active().rules();
        long gapMax = rules.rests() ? rules.idleMillis() + GAP_MILLIS : LENIENT_GAP_MILLIS;
        if (chain.height().isGenesis() && signatures == Signatures.ON_DISK) {
            return;
        }
        if (chain.height().isGenesis() && signatures == Signatures.UNKNOWN) {
            gapMax = Math.max(gapMax, SigningHistory.FOUNDING_MILLIS);
        }
        isMissing = gapMillis(nowMillis) > gapMax && !isWitnessed();
        if (!isMissing) {
            submitted.clear();
            isDenied = false;
            trustedMillis = nowMillis;
        }
    }

    private long gapMillis(long nowMillis) {
        return nowMillis - Math.max(trustedMillis, chain.headHeader().timeMillis());
    }

    /** A transaction may have been signed with the same wrong clock, so any other clock outweighs it. */
    private boolean isWitnessed() {
        // The clock of an older link was compared before the gap.
        List<Session> links = sessions.established().stream()
                .filter(link -> link.sinceMillis() > trustedMillis)
                .toList();
        if (!links.isEmpty()) {
            isDenied = links.stream().noneMatch(link -> agrees(link.clockOffsetMillis()));
            return !isDenied;
        }
        return !isDenied && submitted.stream().anyMatch(mempool::contains);
    }

    /**
     * A transaction counts only if it arrives after the gap, and once the mempool has found it valid at this time. A
     * stop is valid beyond its expiry, but then says nothing for this clock.
     */
    public void submitted(Transaction transaction, long nowMillis) {
        boolean isOverdue =
                transaction.body().validUntil() instanceof Expiry.AtTime end && end.lastMillis() < nowMillis;
        if (gapMillis(nowMillis) > GAP_MILLIS
                && !isOverdue
                && !isClaim(transaction.body().payload())
                && !mempool.contains(transaction.id())) {
            submitted.add(transaction.id());
        }
    }

    /**
     * The services of this peer sign these by themselves, with the clock in question. People settle tabs, too, so the
     * services do that only with a confirmed clock.
     */
    private static boolean isClaim(Payload payload) {
        return payload instanceof Payload.Collect
                || (payload.isFree()
                        && Payloads.pledgeAct(payload)
                                .filter(act -> !(act instanceof PledgeAct.Settle))
                                .isPresent());
    }

    /** Whether two times that differ by this much confirm each other. */
    public static boolean agrees(long offsetMillis) {
        return Math.abs(offsetMillis) <= Instruction.ConfirmTime.TOLERANCE_MILLIS;
    }

    /**
     * Takes the time from a correctly signed answer, unless the tracker runs on this machine. A host name may be that
     * of this machine, so the agreement of such a tracker counts as that of a wallet without a time.
     */
    public void answered(Event.TrackerAnswered answer, long nowMillis) {
        isRefusedByTracker = false;
        Optional<IpAddress> own = IpAddress.parse(answer.reply().seenHost());
        Matcher host = HOST.matcher(answer.tracker());
        Optional<IpAddress> tracker = host.find() ? IpAddress.parse(host.group(1)) : Optional.empty();
        if (own.filter(IpAddress::isLoopback).isEmpty() && (tracker.isEmpty() || !tracker.equals(own))) {
            long stated = answer.reply().head().content().timeMillis();
            boolean mayBeEcho = agrees(stated - nowMillis)
                    && (tracker.isEmpty() || tracker.get().isLoopback());
            confirm(new Instruction.ConfirmTime(mayBeEcho ? OptionalLong.empty() : OptionalLong.of(stated)), nowMillis);
        }
    }

    /** A tracker does not answer a clock that is far off: it refuses the expiry of the record. */
    public void silent(Event.TrackerSilent silence) {
        String refusal = silence.fault().refusal();
        if (refusal.equals(Fault.RECORD_TOO_LONG_LIVED.slug()) || refusal.equals(Fault.RECORD_EXPIRED.slug())) {
            isDenied = true;
            isRefusedByTracker = true;
        }
    }

    /** Whether anything suggests that the local clock is wrong. */
    public boolean isInDoubt() {
        return isMissing
                || isRefusedByTracker
                || sessions.established().stream().anyMatch(link -> Math.abs(link.clockOffsetMillis()) > DOUBT_MILLIS);
    }

    public void confirm(Instruction.ConfirmTime word, long nowMillis) {
        word.timeMillis().ifPresent(stated -> isDenied = !agrees(stated - nowMillis));
        if (!isDenied && (word.timeMillis().isPresent() || gapMillis(nowMillis) <= LENIENT_GAP_MILLIS)) {
            trustedMillis = nowMillis;
        }
    }
}

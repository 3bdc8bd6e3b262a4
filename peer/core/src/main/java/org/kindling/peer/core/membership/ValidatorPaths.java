package org.kindling.peer.core.membership;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.message.ValidatorDistances;

/**
 * Whether a path of links leads to each validator that could vote now. Each peer tells its links its
 * {@link ValidatorDistances} when they change; those to a lost validator rise until they mean "unreachable".
 *
 * <p>Rationale: pings already watch every link, so a resting network needs no further traffic, signature or write.
 */
public final class ValidatorPaths {
    /** A link that has told nothing for so long is of an earlier release. */
    private static final long SILENT_MILLIS = 3_000;

    private final boolean isOn;
    private final long clockOffsetMillisMax;
    private final Sessions sessions;
    private final CarrierHandler carriers;
    private final Outbox out;
    private final Map<LinkId, Long> linkedSinceMillis = new LinkedHashMap<>();
    private final Map<LinkId, ValidatorDistances> told = new LinkedHashMap<>();
    private ValidatorDistances own = ValidatorDistances.NONE;
    private boolean reachesAny;
    private boolean hasNews;

    public ValidatorPaths(NetworkSpec spec, Sessions sessions, CarrierHandler carriers, Outbox out) {
        this.isOn = spec.voting().isOn();
        // A block may be half a slot early, and its votes have until the next checkpoint.
        this.clockOffsetMillisMax =
                (2L * spec.voting().checkpointSlots() + 1) * spec.voting().slotMillis() / 2;
        this.sessions = sessions;
        this.carriers = carriers;
        this.out = out;
    }

    public void established(LinkId link, long nowMillis) {
        if (isOn) {
            linkedSinceMillis.put(link, nowMillis);
            out.send(link, new Message.Distances(own));
        }
    }

    public void lost(LinkId link) {
        linkedSinceMillis.remove(link);
        hasNews |= told.remove(link) != null;
    }

    public void received(LinkId link, ValidatorDistances distances) {
        if (linkedSinceMillis.containsKey(link)) {
            told.put(link, distances);
            hasNews = true;
        }
    }

    /** Whether {@link #update} should follow soon. */
    boolean hasNews() {
        return hasNews;
    }

    /**
     * @param validators the ids of those to look for
     * @param here the id of this peer's key, if it could vote or waits to
     */
    void update(Set<Long> validators, Optional<Long> here, long nowMillis) {
        Map<Long, Integer> nearest = new LinkedHashMap<>();
        here.ifPresent(id -> nearest.put(id, 0));
        int toSilentPeer = ValidatorDistances.UNREACHABLE;
        // Validators whose clocks disagree do not vote together, and half of them cannot tell which clock is wrong.
        List<LinkId> outOfStep = sessions.established().stream()
                .filter(link -> Math.abs(link.clockOffsetMillis()) > clockOffsetMillisMax)
                .map(Session::link)
                .toList();
        boolean isOnlyOwnClockOff = outOfStep.size() == linkedSinceMillis.size()
                && nearest.keySet().stream().noneMatch(validators::contains);
        for (Map.Entry<LinkId, Long> link : linkedSinceMillis.entrySet()) {
            boolean isInStep = isOnlyOwnClockOff || !outOfStep.contains(link.getKey());
            ValidatorDistances distances = told.get(link.getKey());
            if (distances != null && !isInStep) {
                mergeWaiting(validators, distances, nearest);
                continue;
            }
            if (distances != null) {
                distances.toValidators().forEach((id, links) -> nearest.merge(id, links + 1, Math::min));
                toSilentPeer = Math.min(toSilentPeer, distances.toSilentPeer() + 1);
            } else if (nowMillis - link.getValue() >= SILENT_MILLIS) {
                toSilentPeer = 1;
                // An earlier release may have corrected its clock without telling, so its validator is unknown.
                carriers.of(link.getKey())
                        .filter(said -> isInStep && said.isSynced())
                        .ifPresent(said -> nearest.merge(
                                ValidatorDistances.idOf(said.carrier().validator()), 1, Math::min));
            }
        }
        nearest.values().removeIf(links -> links == ValidatorDistances.UNREACHABLE);
        Set<Long> wanted = validators.stream()
                .flatMap(id -> Stream.of(id, ValidatorDistances.asBeginner(id), ValidatorDistances.asWaiting(id))
                        .filter(nearest::containsKey)
                        .limit(1))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        nearest.keySet().retainAll(wanted);
        reachesAny = nearest.keySet().stream().anyMatch(validators::contains);
        hasNews = false;
        if (toSilentPeer != own.toSilentPeer() || !nearest.equals(own.toValidators())) {
            own = new ValidatorDistances(toSilentPeer, nearest);
            Message message = new Message.Distances(own);
            linkedSinceMillis.keySet().forEach(link -> out.send(link, message));
        }
    }

    /** A key that waits is not lost behind a wrong clock, but it is no company for a beginner there. */
    private static void mergeWaiting(Set<Long> validators, ValidatorDistances told, Map<Long, Integer> nearest) {
        for (long id : validators) {
            Stream.of(ValidatorDistances.asBeginner(id), ValidatorDistances.asWaiting(id))
                    .filter(told.toValidators()::containsKey)
                    .map(told.toValidators()::get)
                    .forEach(links -> nearest.merge(ValidatorDistances.asWaiting(id), links + 1, Math::min));
        }
    }

    /** Whether links with agreeing clocks lead to a validator, or peers of earlier releases may hide such a path. */
    boolean mayReachAny() {
        return !isOn || reachesAny || !isComplete();
    }

    /** Whether the peer at this link says that it could vote itself, with this key. */
    public boolean isValidatorAt(LinkId link, PublicKey key) {
        Map<Long, Integer> distances =
                told.getOrDefault(link, ValidatorDistances.NONE).toValidators();
        return distances.getOrDefault(ValidatorDistances.idOf(key), ValidatorDistances.UNREACHABLE) == 0;
    }

    /** Whether links with agreeing clocks lead to this validator, and its key waits to begin. */
    public boolean reachesBeginner(PublicKey validator) {
        return reaches(ValidatorDistances.asBeginner(ValidatorDistances.idOf(validator)));
    }

    /** Whether any links lead to this validator, and its key waits until it knows what it has signed. */
    boolean reachesWaiting(PublicKey validator) {
        return reachesBeginner(validator) || reaches(ValidatorDistances.asWaiting(ValidatorDistances.idOf(validator)));
    }

    boolean hasTellingLink() {
        return !told.isEmpty();
    }

    boolean reaches(long validator) {
        return own.toValidators().containsKey(validator);
    }

    /** Whether every reachable peer tells its distances, so that the lack of a path means something. */
    boolean isComplete() {
        return own.toSilentPeer() == ValidatorDistances.UNREACHABLE;
    }
}

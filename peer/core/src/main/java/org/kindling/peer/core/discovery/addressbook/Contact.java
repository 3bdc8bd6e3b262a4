package org.kindling.peer.core.discovery.addressbook;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;

/** A peer that may be dialled: an identified one, or an address whose node id is not known yet. */
public final class Contact {
    /** After this many consecutive failures a contact counts as unresponsive; it is still dialled from time to time. */
    private static final int UNRESPONSIVE_FAILURES = 3;
    /** After this many consecutive failures even a contact that was linked before may be replaced by a new one. */
    private static final int REPLACEABLE_FAILURES = 10;

    private final @Nullable NodeId node;
    private final String source;
    private final Function<Endpoint, String> grouping;
    private List<Endpoint> endpoints;
    private String group;
    private @Nullable PeerRecord record;
    private @Nullable Endpoint metAt;
    private long lastMetMillis;
    private long answeredSinceMillis;
    private long lastAnsweredMillis;
    private long nextTryMillis;
    private int failures;
    private boolean isDialledSinceStart;
    private boolean isAnchor;
    private boolean isManual;

    /**
     * @param node {@code null} while the node id is not known
     * @param source where the contact comes from: a network group, the URL of a tracker, a capsule, the operator
     */
    Contact(@Nullable NodeId node, List<Endpoint> endpoints, String source, Function<Endpoint, String> grouping) {
        this.node = node;
        this.source = source;
        this.grouping = grouping;
        this.endpoints = List.copyOf(endpoints);
        this.group = grouping.apply(endpoints.get(0));
    }

    public Optional<NodeId> node() {
        return Optional.ofNullable(node);
    }

    String source() {
        return source;
    }

    /** At least one; the endpoint that answered last comes first. */
    public List<Endpoint> endpoints() {
        return endpoints;
    }

    /** The network group of the first endpoint. */
    public String group() {
        return group;
    }

    public Optional<PeerRecord> record() {
        return Optional.ofNullable(record);
    }

    /** The next endpoint to dial: the one that last worked, after a failure the following one. */
    public Endpoint endpoint() {
        return endpoints.get(failures % endpoints.size());
    }

    /** All endpoints, starting with {@link #endpoint}. */
    public List<Endpoint> dialOrder() {
        int turn = failures % endpoints.size();
        if (turn == 0) {
            return endpoints;
        }
        List<Endpoint> dialOrder = new ArrayList<>(endpoints);
        Collections.rotate(dialOrder, -turn);
        return dialOrder;
    }

    /** @return whether the record is newer than the known one */
    boolean update(PeerRecord newer) {
        if (record != null && record.sequence() >= newer.sequence()) {
            return false;
        }
        record = newer;
        if (!newer.endpoints().isEmpty()) {
            List<Endpoint> named = new ArrayList<>(newer.endpoints());
            if (hasAnswered()) {
                named.add(0, endpoints.get(0));
            }
            setEndpoints(named);
        }
        return true;
    }

    /** One more endpoint to try, after the known ones: a capsule may name a public and a local one. */
    void add(Endpoint endpoint) {
        List<Endpoint> all = new ArrayList<>(endpoints);
        all.add(endpoint);
        setEndpoints(all);
    }

    private void setEndpoints(List<Endpoint> best) {
        Set<Endpoint> distinct = new LinkedHashSet<>(best);
        endpoints = distinct.stream().limit(PeerRecord.ENDPOINTS_MAX).toList();
        group = grouping.apply(endpoints.get(0));
    }

    /** Recomputes the network group after the grouping rule has changed. */
    void regroup() {
        group = grouping.apply(endpoints.get(0));
    }

    /** A link to this contact exists, in either direction. It corrects a time that a fast clock has stored. */
    void met(Endpoint remote, long nowMillis) {
        metAt = remote;
        lastMetMillis = nowMillis;
        failures = 0;
    }

    /** The contact answered a dial to this endpoint. */
    void answered(Endpoint endpoint, long nowMillis) {
        List<Endpoint> sorted = new ArrayList<>(endpoints);
        sorted.add(0, endpoint);
        setEndpoints(sorted);
        answeredSinceMillis = hasAnswered() ? answeredSinceMillis : nowMillis;
        lastAnsweredMillis = Math.max(lastAnsweredMillis, nowMillis);
        met(endpoint, nowMillis);
    }

    void failed(long nextTryAtMillis) {
        failures++;
        nextTryMillis = nextTryAtMillis;
    }

    public void postponeUntil(long nextTryAtMillis) {
        nextTryMillis = nextTryAtMillis;
    }

    /** Forgets failures, which only showed that this peer had no working network. */
    void retrySoon(long atMillis) {
        failures = 0;
        nextTryMillis = Math.min(nextTryMillis, atMillis);
    }

    public void markDialled() {
        isDialledSinceStart = true;
    }

    boolean isDialledSinceStart() {
        return isDialledSinceStart;
    }

    /** Whether the contact ever answered a dial; only that verifies an address. */
    public boolean hasAnswered() {
        return lastAnsweredMillis > 0;
    }

    /** When the contact first answered a dial; after a restart, when it last did so in earlier runs. */
    public long answeredSinceMillis() {
        return answeredSinceMillis;
    }

    long lastAnsweredMillis() {
        return lastAnsweredMillis;
    }

    /** The other end of the latest link. Unlike a record, it proves where the contact was; its port may be any. */
    public Optional<Endpoint> metAt() {
        return Optional.ofNullable(metAt);
    }

    /** If a record replaces the saved endpoint at the next start, that place can keep {@link #metAt}. */
    Endpoint endpointToSave() {
        boolean isReplaced =
                !hasAnswered() && record != null && !record.endpoints().isEmpty();
        return isReplaced && metAt != null ? metAt : endpoints.get(0);
    }

    public long lastMetMillis() {
        return lastMetMillis;
    }

    public long nextTryMillis() {
        return nextTryMillis;
    }

    public int failures() {
        return failures;
    }

    public boolean isUnresponsive() {
        return failures >= UNRESPONSIVE_FAILURES;
    }

    /** Whether a new contact may take its slot. */
    boolean isReplaceable() {
        boolean isProtected = isManual || isAnchor;
        return !isProtected && failures >= (lastMetMillis > 0 ? REPLACEABLE_FAILURES : UNRESPONSIVE_FAILURES);
    }

    boolean isAnchor() {
        return isAnchor;
    }

    void anchor(boolean isNowAnchor) {
        isAnchor = isNowAnchor;
    }

    public boolean isManual() {
        return isManual;
    }

    void markManual() {
        isManual = true;
    }

    void markOrdinary() {
        isManual = false;
    }

    /** Restores the times saved by an earlier run. */
    void restore(long metMillis, long answeredMillis) {
        metAt = metMillis > 0 ? endpoints.get(0) : null;
        lastMetMillis = metMillis;
        lastAnsweredMillis = answeredMillis;
        answeredSinceMillis = answeredMillis;
    }

    /** Whether its record may be passed on. */
    public boolean isShareableAt(long nowMillis) {
        PeerRecord known = record;
        return known != null
                && !known.endpoints().isEmpty()
                && !known.isExpiredAt(nowMillis)
                && known.expiryMillis() <= nowMillis + PeerRecord.LIFETIME_MILLIS_MAX;
    }
}

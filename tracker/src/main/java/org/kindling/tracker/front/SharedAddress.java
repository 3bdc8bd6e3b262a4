package org.kindling.tracker.front;

import java.util.BitSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.tracker.directory.lease.HashMixer;

/**
 * Notices that nearly all announces arrive from one address although many clients send them, as through a reverse proxy
 * that is not trusted.
 *
 * <p>Works in constant memory: the candidate is the majority of a window (Boyer and Moore 1981), and its clients are
 * told apart by a hash of nine bits.
 */
public final class SharedAddress {
    /** The length of a window. */
    public static final long WINDOW_MILLIS = 300_000;

    /** Rationale: fewer clients than this share an address in many homes and test setups. */
    static final int CLIENTS_MIN = 16;

    private static final int SLOTS = 512;
    private static final int SHARE_DIVISOR = 10;

    private final BitSet clients = new BitSet(SLOTS);
    private @Nullable IpAddress candidate;
    private @Nullable IpAddress found;
    private long windowEndMillis;
    private int votes;
    private int ofCandidate;
    private int announces;

    /** @param nowMillis the start of the first window */
    public SharedAddress(long nowMillis) {
        this.windowEndMillis = nowMillis + WINDOW_MILLIS;
    }

    /**
     * Counts an announce.
     *
     * @param client differs between most clients
     */
    public void announced(IpAddress source, int client, long nowMillis) {
        turn(nowMillis);
        announces++;
        if (source.equals(candidate)) {
            votes++;
        } else if (votes > 0) {
            votes--;
            return;
        } else {
            candidate = source;
            votes = 1;
            ofCandidate = 0;
            clients.clear();
        }
        ofCandidate++;
        clients.set((int) (HashMixer.of(client) & (SLOTS - 1)));
    }

    /** Counts an announce whose client has confirmed that the source address is its own. */
    public void announcedDirectly(long nowMillis) {
        turn(nowMillis);
        announces++;
        votes = Math.max(0, votes - 1);
    }

    /** The address that nearly all clients of the last complete window had in common. */
    public Optional<IpAddress> found(long nowMillis) {
        turn(nowMillis);
        return Optional.ofNullable(found);
    }

    private void turn(long nowMillis) {
        if (nowMillis < windowEndMillis) {
            return;
        }
        int others = announces - ofCandidate;
        boolean isShared = clients.cardinality() >= CLIENTS_MIN && others <= announces / SHARE_DIVISOR;
        found = isShared ? candidate : null;
        windowEndMillis = nowMillis + WINDOW_MILLIS;
        candidate = null;
        votes = 0;
        ofCandidate = 0;
        announces = 0;
        clients.clear();
    }
}

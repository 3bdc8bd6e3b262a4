package org.kindling.peer.core.discovery.selfaddress;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.identity.Role;

/**
 * This peer's own signed record: issued at each start, renewed at half of its lifetime and when the roles or the
 * {@link LocalAddress} change.
 *
 * <p>A sequence number is on disk before a record with it is sent (INV-001); numbers are reserved in blocks of 100.
 * Rationale: after a crash the peer must never sign a second, different record with a published number, and one write
 * per 100 records is cheaper than one per record.
 *
 * <p>Each run starts at least at its Unix time in milliseconds. Rationale: after a lost disk or a restored backup,
 * trackers and peers would refuse the new records as older than those they have.
 */
public final class OwnRecord {
    private static final long NUMBERS_PER_RESERVATION = 100;

    private final PeerSetup setup;
    private final NetworkId network;
    private final LocalAddress localAddress;
    private final long lifetimeMillis;
    private long sequence;
    private long reserved;
    private @Nullable Token reservation;
    private List<Role> roles;
    private PeerRecord current;
    private boolean isRenewalDue = true;
    private boolean isAddressNews;

    /**
     * @param recoveredSequence the highest sequence number on disk, or 0
     * @param roles the services offered from the start
     */
    public OwnRecord(
            PeerSetup setup, LocalAddress localAddress, long recoveredSequence, List<Role> roles, long nowMillis) {
        this.setup = setup;
        this.network = setup.spec().announcedId();
        this.localAddress = localAddress;
        this.lifetimeMillis = setup.limits().discovery().recordLifetimeMillis();
        this.sequence = Math.max(recoveredSequence, nowMillis);
        this.reserved = sequence;
        this.roles = List.copyOf(roles);
        this.current = sign(recoveredSequence, 0);
    }

    /** The newest record. Before {@link #isIssued} it is an expired placeholder that must not be sent. */
    public PeerRecord current() {
        return current;
    }

    /** Whether the current record may be sent to other peers. */
    public boolean isIssued() {
        return current.expiryMillis() > 0;
    }

    /** Changes the offered services; the next {@link #wake} issues a record with them. */
    public void offer(List<Role> changed) {
        if (!changed.equals(roles)) {
            roles = List.copyOf(changed);
            isRenewalDue = true;
        }
    }

    /** Issues a new record if one is due and a number is reserved; reserves numbers if none is left. */
    public void wake(long nowMillis, Outbox out) {
        isRenewalDue |= nowMillis >= renewAtMillis() || hasNewAddress();
        if (!isRenewalDue || reservation != null) {
            return;
        }
        if (sequence < reserved) {
            issue(nowMillis, out);
        } else {
            reservation = out.persist(List.of(new StoredEntry.RecordSequence(reserved + NUMBERS_PER_RESERVATION)));
        }
    }

    /** @return whether the token belongs to the reservation; a record was then issued */
    public boolean persisted(Token token, long nowMillis, Outbox out) {
        if (!token.equals(reservation)) {
            return false;
        }
        reservation = null;
        reserved += NUMBERS_PER_RESERVATION;
        issue(nowMillis, out);
        return true;
    }

    /** Whether a record with another address was issued since the previous call. */
    public boolean takeAddressNews() {
        boolean wasNews = isAddressNews;
        isAddressNews = false;
        return wasNews;
    }

    /** A write has failed; a reservation among it is repeated. */
    public void persistFailed(Token token) {
        if (token.equals(reservation)) {
            reservation = null;
        }
    }

    /** The next reservation, used as a test write after a disk failure. */
    public StoredEntry.RecordSequence furtherReservation() {
        return new StoredEntry.RecordSequence(reserved + NUMBERS_PER_RESERVATION);
    }

    public void reserved(long upTo) {
        reserved = Math.max(reserved, upTo);
    }

    /** The next deadline of {@link #wake}; {@link Long#MAX_VALUE} while a reservation is being written. */
    public long nextDeadline() {
        if (reservation != null) {
            return Long.MAX_VALUE;
        }
        return isRenewalDue || hasNewAddress() ? 0 : renewAtMillis();
    }

    private long renewAtMillis() {
        return current.expiryMillis() - lifetimeMillis / 2;
    }

    private boolean hasNewAddress() {
        return !current.endpoints().equals(localAddress.advertised());
    }

    private void issue(long nowMillis, Outbox out) {
        if (hasNewAddress()) {
            out.report(new Fact.AddressChanged(current.endpoints(), localAddress.advertised()));
            isAddressNews = true;
        }
        sequence++;
        current = sign(sequence, nowMillis + lifetimeMillis);
        isRenewalDue = false;
    }

    private PeerRecord sign(long number, long expiryMillis) {
        return new PeerRecord.Content(
                        network,
                        setup.key().publicKey(),
                        number,
                        localAddress.advertised(),
                        roles,
                        setup.spec().rulesId(),
                        expiryMillis)
                .sign(setup.key());
    }
}

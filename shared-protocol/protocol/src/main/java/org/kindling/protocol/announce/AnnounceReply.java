package org.kindling.protocol.announce;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IdentityCodec;
import org.kindling.protocol.identity.PeerRecord;

/**
 * A tracker's reply to an announce: its content and the signed head.
 *
 * @param head signs the hash of the content; {@link #flaw} checks that the reply belongs to an announce
 * @param replaced where the tracker listed the caller's key until this first announce of a run, if that is another
 *     endpoint: the caller has moved, or a second peer has its key. Not signed, so only a hint
 */
public record AnnounceReply(Content content, TrackerHead head, Optional<Endpoint> replaced) {
    /** A reply that names no replaced endpoint. */
    public AnnounceReply(Content content, TrackerHead head) {
        this(content, head, Optional.empty());
    }

    /**
     * The content of a reply.
     *
     * @param intervalMillis time until the next announce, at most a day
     * @param intervalMillisMin earlier announces are refused
     * @param seenHost the source address of the announce as the tracker saw it
     * @param listings other peers, at most {@link Announce#WANT_MAX}; the caller checks the signatures of their records
     * @param standings the listing status of each node the announce asked about, in that order
     * @param ticket from a full tracker that does not list the caller yet: proves how long the caller has waited and
     *     goes into the next announce, after which the caller is listed unless there is a new reason to wait. At most
     *     {@link Announce#TICKET_BYTES_MAX}; empty if the caller need not wait
     */
    public record Content(
            long intervalMillis,
            long intervalMillisMin,
            String seenHost,
            List<Listing> listings,
            List<Standing> standings,
            Bytes ticket) {
        private static final long DAY_MILLIS = 24L * 60 * 60 * 1000;

        /** Content without a ticket. */
        public Content(
                long intervalMillis,
                long intervalMillisMin,
                String seenHost,
                List<Listing> listings,
                List<Standing> standings) {
            this(intervalMillis, intervalMillisMin, seenHost, listings, standings, Bytes.EMPTY);
        }

        public Content {
            listings = List.copyOf(listings);
            standings = List.copyOf(standings);
            Check.argument(
                    intervalMillis >= 0 && intervalMillis <= DAY_MILLIS,
                    "interval %s ms is outside a day",
                    intervalMillis);
            Check.argument(
                    intervalMillisMin >= 0 && intervalMillisMin <= DAY_MILLIS,
                    "minimum interval %s ms is outside a day",
                    intervalMillisMin);
            Check.argument(
                    seenHost.matches("[a-zA-Z0-9._:%-]{0,253}"),
                    "the seen address is neither an IP address nor a host name");
            Check.argument(
                    listings.size() <= Announce.WANT_MAX, "%s records, at most %s", listings.size(), Announce.WANT_MAX);
            Check.argument(
                    standings.size() <= Announce.ABOUT_MAX,
                    "%s standings, at most %s",
                    standings.size(),
                    Announce.ABOUT_MAX);
            Check.argument(ticket.size() <= Announce.TICKET_BYTES_MAX, "a ticket of %s bytes", ticket.size());
        }

        /** The hash that the head signs: numbers are big-endian, and every variable part follows its length. */
        public Hash digest() {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            byte[] host = seenHost.getBytes(StandardCharsets.US_ASCII);
            out.writeBytes(ByteBuffer.allocate(2 * Long.BYTES + 1)
                    .putLong(intervalMillis)
                    .putLong(intervalMillisMin)
                    .put((byte) host.length)
                    .array());
            out.writeBytes(host);
            out.write(standings.size());
            standings.forEach(standing -> out.write(standing.code()));
            out.write(listings.size());
            for (Listing listing : listings) {
                byte[] record = IdentityCodec.encode(listing.record());
                out.writeBytes(ByteBuffer.allocate(2 * Short.BYTES)
                        .putShort((short) listing.claim())
                        .putShort((short) record.length)
                        .array());
                out.writeBytes(record);
            }
            out.write(ticket.size());
            out.writeBytes(ticket.toArray());
            return Hash.tagged(Domain.TRACKER_ANSWER, out.toByteArray());
        }
    }

    /** The time until the next announce. */
    public long intervalMillis() {
        return content.intervalMillis();
    }

    /** Earlier announces are refused. */
    public long intervalMillisMin() {
        return content.intervalMillisMin();
    }

    /** The number of peers of the network that the tracker lists. */
    public int swarmSize() {
        return head.content().swarmSize();
    }

    /** Whether the tracker is full and will list the caller only after the waiting time. */
    public boolean isToldToWait() {
        return !content.ticket().isEmpty();
    }

    /** The source address of the announce as the tracker saw it. */
    public String seenHost() {
        return content.seenHost();
    }

    /** The signed records of other peers. */
    public List<PeerRecord> records() {
        return content.listings().stream().map(Listing::record).toList();
    }

    /**
     * Why this is no valid reply to that announce; empty if it is valid. Verifies one signature.
     *
     * <p>The caller checks that the tracker's key has not changed.
     */
    public Optional<String> flaw(Announce announce, SignatureRule rule) {
        TrackerHead.Content signed = head.content();
        if (!signed.nonce().equals(announce.nonce())) {
            return Optional.of("its reply belongs to another announce");
        }
        if (!signed.network().equals(announce.network())
                || !signed.caller().equals(announce.record().nodeId())) {
            return Optional.of("its reply is for another peer or network");
        }
        if (content.standings().size() != announce.about().size()) {
            return Optional.of("its reply omits requested standings");
        }
        if (isToldToWait() && head.isListed()) {
            return Optional.of("its reply lists this peer and also makes it wait");
        }
        if (!signed.answer().equals(content.digest())) {
            return Optional.of("its reply was changed after it was signed");
        }
        return head.isTrulySigned(rule) ? Optional.empty() : Optional.of("its reply has an invalid signature");
    }
}

package org.kindling.protocol.bittorrent;

import java.util.List;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;

/**
 * An announce over HTTP.
 *
 * @param key identifies a peer whose address has changed (BEP 7), at most {@link #KEY_BYTES_MAX}; empty if absent. Most
 *     clients send a hexadecimal number, aria2 eight arbitrary bytes
 * @param trackerId from the tracker's last reply, at most {@link SwarmReply.Notes#TRACKER_ID_BYTES_MAX}; empty if there
 *     was none
 * @param alsoAt further addresses that the peer claims ({@code ipv4}, {@code ipv6}; BEP 7), at most {@link
 *     #ALSO_AT_MAX}, IPv4 first. Unverified: they must be neither listed nor dialled on behalf of others before they
 *     are proven
 */
public record HttpAnnounce(
        SwarmAnnounce announce, PeerModel model, Bytes key, Bytes trackerId, List<SwarmPeer> alsoAt) {
    /** The longest key. */
    public static final int KEY_BYTES_MAX = 64;

    /** The maximum number of further addresses; a decoder ignores the rest. */
    public static final int ALSO_AT_MAX = 8;

    public HttpAnnounce {
        alsoAt = SwarmPeer.ipv4First(alsoAt).stream().map(SwarmPeer::withoutId).toList();
        Check.argument(key.size() <= KEY_BYTES_MAX, "a key of %s bytes, at most %s", key.size(), KEY_BYTES_MAX);
        Check.argument(
                trackerId.size() <= SwarmReply.Notes.TRACKER_ID_BYTES_MAX,
                "a tracker id of %s bytes",
                trackerId.size());
        Check.argument(alsoAt.size() <= ALSO_AT_MAX, "%s further addresses, at most %s", alsoAt.size(), ALSO_AT_MAX);
    }

    /** The form that Kindling peers send: compact, without optional fields. */
    public HttpAnnounce(SwarmAnnounce announce) {
        this(announce, PeerModel.COMPACT, Bytes.EMPTY, Bytes.EMPTY, List.of());
    }
}

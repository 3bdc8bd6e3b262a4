package org.kindling.protocol.identity;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;

/**
 * A peer record stored in the ledger: an inscription that consists of a fixed prefix and the canonical bytes of one
 * signed record.
 *
 * <p>Rationale: every peer stores the ledger, so a peer that has lost all other addresses still finds these.
 */
public final class AnchoredRecord {
    private static final Bytes PREFIX = Bytes.wrap("kindling-peer-record-1:".getBytes(StandardCharsets.US_ASCII));

    private AnchoredRecord() {}

    /** The content of the inscription. */
    public static Bytes content(PeerRecord record) {
        return PREFIX.concat(Bytes.wrap(IdentityCodec.encode(record)));
    }

    /** The record in this content, if there is one. The caller checks its signature. */
    public static Optional<PeerRecord> in(Bytes content) {
        if (!content.startsWith(PREFIX) || content.size() > PREFIX.size() + PeerRecord.BYTES_MAX) {
            return Optional.empty();
        }
        try {
            return Optional.of(IdentityReader.record(
                    content.slice(PREFIX.size(), content.size()).toArray()));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }
}

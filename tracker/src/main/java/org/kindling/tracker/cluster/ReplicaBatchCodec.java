package org.kindling.tracker.cluster;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.bittorrent.PeerId;
import org.kindling.protocol.identity.IdentityCodec;
import org.kindling.protocol.identity.IdentityReader;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.lease.RecordUpdate;
import org.kindling.tracker.directory.swarm.AddressOnlyUpdate;

/**
 * Encodes batches as bytes: one row per update, big-endian.
 *
 * <p>A row: kind (1 byte), presence (1), time (8), length of the address (1) and the address; then either the length of
 * the record (2) and the record, or port (2), swarm (20) and peer id (20).
 */
final class ReplicaBatchCodec {
    /** The updates that one member publishes together; times are cluster times. */
    record ReplicaBatch(List<RecordUpdate> signed, List<AddressOnlyUpdate> bare) {
        ReplicaBatch {
            signed = List.copyOf(signed);
            bare = List.copyOf(bare);
        }

        ReplicaBatch later(long millis) {
            return new ReplicaBatch(
                    signed.stream().map(update -> update.later(millis)).toList(),
                    bare.stream().map(update -> update.later(millis)).toList());
        }
    }

    private static final byte SIGNED = 1;
    private static final byte BARE = 2;
    private static final int ADDRESS_BYTES_MAX = 16;
    private static final int HEAD_BYTES_MAX = 1 + 1 + Long.BYTES + 1 + ADDRESS_BYTES_MAX;
    private static final int BARE_BYTES = Short.BYTES + InfoHash.SIZE + PeerId.SIZE;
    private static final int ROW_BYTES_MAX = HEAD_BYTES_MAX + Short.BYTES + PeerRecord.BYTES_MAX;

    private ReplicaBatchCodec() {}

    /** Splits the batch into pieces of at most {@code bytesMax} bytes. */
    static List<Piece> encode(ReplicaBatch replicaBatch, int bytesMax) {
        List<Piece> pieces = new ArrayList<>();
        Rows rows = new Rows(bytesMax);
        for (RecordUpdate update : replicaBatch.signed()) {
            ByteBuffer row = rows.next(ROW_BYTES_MAX, pieces);
            head(row, SIGNED, code(update.presence()), update.atMillis(), update.seen());
            byte[] record = IdentityCodec.encode(update.record());
            row.putShort((short) record.length).put(record);
        }
        for (AddressOnlyUpdate update : replicaBatch.bare()) {
            ByteBuffer row = rows.next(HEAD_BYTES_MAX + BARE_BYTES, pieces);
            head(row, BARE, code(update.presence()), update.atMillis(), update.seen());
            row.putShort((short) update.port());
            update.swarm().bytes().writeTo(row);
            update.peerId().bytes().writeTo(row);
        }
        rows.end(pieces);
        return pieces;
    }

    /** Encoded rows, and how many there are. */
    record Piece(Bytes bytes, int updates) {}

    /** The buffer of the piece that is being written. */
    private static final class Rows {
        private final ByteBuffer buffer;
        private int count;

        Rows(int bytesMax) {
            buffer = ByteBuffer.allocate(bytesMax);
        }

        ByteBuffer next(int bytes, List<Piece> pieces) {
            if (buffer.remaining() < bytes) {
                end(pieces);
            }
            count++;
            return buffer;
        }

        void end(List<Piece> pieces) {
            if (count > 0) {
                byte[] bytes = new byte[buffer.flip().remaining()];
                buffer.get(bytes);
                pieces.add(new Piece(Bytes.wrap(bytes), count));
                buffer.clear();
                count = 0;
            }
        }
    }

    private static void head(ByteBuffer rows, byte kind, int presence, long atMillis, SeenHost seen) {
        Bytes address = seen.ip().bytes();
        rows.put(kind).put((byte) presence).putLong(atMillis).put((byte) address.size());
        address.writeTo(rows);
    }

    /** @throws MalformedException if the bytes are not a sequence of complete rows */
    static ReplicaBatch decode(byte[] bytes) throws MalformedException {
        List<RecordUpdate> signed = new ArrayList<>();
        List<AddressOnlyUpdate> bare = new ArrayList<>();
        ByteBuffer rows = ByteBuffer.wrap(bytes);
        try {
            while (rows.hasRemaining()) {
                row(rows, signed, bare);
            }
        } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException broken) {
            throw new MalformedException(Fault.UNREADABLE, "a batch that ends too early or has a field out of range");
        }
        return new ReplicaBatch(signed, bare);
    }

    private static void row(ByteBuffer rows, List<RecordUpdate> signed, List<AddressOnlyUpdate> bare)
            throws MalformedException {
        byte kind = rows.get();
        int presence = rows.get();
        long atMillis = rows.getLong();
        SeenHost seen = new SeenHost(read(rows, rows.get()));
        if (kind == SIGNED) {
            PeerRecord record = IdentityReader.record(
                    read(rows, Short.toUnsignedInt(rows.getShort())).toArray());
            signed.add(new RecordUpdate(record, seen, signed(presence), atMillis));
        } else if (kind == BARE) {
            int port = Short.toUnsignedInt(rows.getShort());
            InfoHash swarm = new InfoHash(read(rows, InfoHash.SIZE));
            PeerId peerId = new PeerId(read(rows, PeerId.SIZE));
            bare.add(new AddressOnlyUpdate(swarm, seen, port, peerId, bare(presence), atMillis));
        } else {
            throw new MalformedException(Fault.UNREADABLE, "a row of kind " + kind);
        }
    }

    private static int code(RecordUpdate.Presence presence) {
        return switch (presence) {
            case LISTED -> 0;
            case VETTED -> 1;
            case LEFT -> 2;
        };
    }

    private static RecordUpdate.Presence signed(int code) throws MalformedException {
        return switch (code) {
            case 0 -> RecordUpdate.Presence.LISTED;
            case 1 -> RecordUpdate.Presence.VETTED;
            case 2 -> RecordUpdate.Presence.LEFT;
            default -> throw unknown(code);
        };
    }

    private static int code(AddressOnlyUpdate.Presence presence) {
        return switch (presence) {
            case LEECHING -> 0;
            case SEEDING -> 1;
            case LEFT -> 2;
        };
    }

    private static AddressOnlyUpdate.Presence bare(int code) throws MalformedException {
        return switch (code) {
            case 0 -> AddressOnlyUpdate.Presence.LEECHING;
            case 1 -> AddressOnlyUpdate.Presence.SEEDING;
            case 2 -> AddressOnlyUpdate.Presence.LEFT;
            default -> throw unknown(code);
        };
    }

    private static MalformedException unknown(int presence) {
        return new MalformedException(Fault.OUT_OF_RANGE, "a peer of which became " + presence);
    }

    private static Bytes read(ByteBuffer rows, int length) {
        if (length < 0 || length > rows.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        rows.get(bytes);
        return Bytes.wrap(bytes);
    }
}

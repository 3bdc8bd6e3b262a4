package org.kindling.peer.shell.disk.store;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.files.NewerFormat;
import org.kindling.peer.boundary.Ban;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.boundary.storage.SavedPeer;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IdentityCodec;
import org.kindling.protocol.identity.IdentityReader;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;

/**
 * Encodes the address book, big-endian: format version (1), secret of the bucket tables (32), count (4), then for each
 * peer node id (20), host and port (length in 2 bytes, modified UTF-8; 4), source (length in 2 bytes, modified UTF-8),
 * time of the last link (8) and of the last answer to a dial (8), anchor flag (1), length of the peer record (2, 0 if
 * there is none) and the record; then a count of bans (4) and for each the banned node or host and the reason (length
 * in 2 bytes, modified UTF-8, each) and the end of the ban (8). The previous version has no bans, and is still read.
 */
final class AddressBookFile {
    private static final int VERSION = 3;
    private static final int VERSION_WITHOUT_BANS = 2;

    private AddressBookFile() {}

    static byte[] encode(SavedAddressBook book) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeByte(VERSION);
        out.write(book.secret().toArray());
        out.writeInt(book.peers().size());
        for (SavedPeer peer : book.peers()) {
            out.write(peer.node().bytes().toArray());
            out.writeUTF(peer.endpoint().host());
            out.writeInt(peer.endpoint().port());
            out.writeUTF(peer.source());
            out.writeLong(peer.lastMetMillis());
            out.writeLong(peer.lastAnsweredMillis());
            out.writeBoolean(peer.isAnchor());
            byte[] record = peer.record().map(IdentityCodec::encode).orElse(new byte[0]);
            out.writeShort(record.length);
            out.write(record);
        }
        out.writeInt(book.bans().size());
        for (Ban ban : book.bans()) {
            out.writeUTF(ban.whom());
            out.writeUTF(ban.reason());
            out.writeLong(ban.untilMillis());
        }
        return bytes.toByteArray();
    }

    /** @throws NewerFormat if a later version wrote this content of the file */
    static void requireKnown(Path file, byte[] content) throws NewerFormat {
        if (content.length > 0 && Byte.toUnsignedInt(content[0]) > VERSION) {
            throw NewerFormat.version(file, Byte.toUnsignedInt(content[0]), VERSION);
        }
    }

    static SavedAddressBook decode(byte[] bytes) throws MalformedException {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            int version = in.readUnsignedByte();
            if (version != VERSION && version != VERSION_WITHOUT_BANS) {
                throw new MalformedException(Fault.UNREADABLE, "unknown address book version " + version);
            }
            Bytes secret = Bytes.wrap(readBytes(in, SavedAddressBook.SECRET_SIZE));
            int count = in.readInt();
            List<SavedPeer> peers = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                peers.add(peer(in));
            }
            List<Ban> bans = new ArrayList<>();
            int banned = version == VERSION_WITHOUT_BANS ? 0 : in.readInt();
            for (int i = 0; i < banned; i++) {
                bans.add(new Ban(in.readUTF(), in.readUTF(), in.readLong()));
            }
            return new SavedAddressBook(secret, peers, bans);
        } catch (IOException | IllegalArgumentException e) {
            throw new MalformedException(Fault.UNREADABLE, "an address book: " + e.getMessage(), e);
        }
    }

    private static SavedPeer peer(DataInputStream in) throws IOException, MalformedException {
        NodeId node = new NodeId(Bytes.wrap(readBytes(in, NodeId.SIZE)));
        Endpoint endpoint = new Endpoint(in.readUTF(), in.readInt());
        String source = in.readUTF();
        long lastMetMillis = in.readLong();
        long lastAnsweredMillis = in.readLong();
        boolean isAnchor = in.readBoolean();
        byte[] record = readBytes(in, in.readUnsignedShort());
        Optional<PeerRecord> read = record.length == 0 ? Optional.empty() : Optional.of(IdentityReader.record(record));
        return new SavedPeer(node, endpoint, read, source, lastMetMillis, lastAnsweredMillis, isAnchor);
    }

    private static byte[] readBytes(DataInputStream in, int count) throws IOException {
        byte[] bytes = new byte[count];
        in.readFully(bytes);
        return bytes;
    }
}

package org.kindling.protocol.bittorrent;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;

/**
 * Encodes and decodes a client's UDP datagrams (BEP 15, big-endian), including the options of an announce (BEP 41).
 *
 * <p>Additional bytes at the end of a datagram are an extension unknown to this version and are ignored (BEP 15).
 */
public final class UdpRequests {
    /** The size of a connect request. */
    public static final int CONNECT_BYTES = 16;

    /**
     * The size of an announce without options. libtorrent's has 109 bytes, because the path {@code /announce} follows.
     */
    public static final int ANNOUNCE_BYTES_MIN = 98;

    /** The size of a scrape of one swarm. */
    public static final int SCRAPE_BYTES_MIN = 36;

    /** The longest request accepted; announces with the longest path and scrapes of the most swarms are shorter. */
    public static final int BYTES_MAX = 2 * 1024;

    static final int CONNECT = 0;
    static final int ANNOUNCE = 1;
    static final int SCRAPE = 2;
    static final int ERROR = 3;

    /** The protocol id of BEP 15, which a connect request has in place of a connection id. */
    private static final long PROTOCOL_ID = 0x41727101980L;

    private static final int HEADER_BYTES = 16;
    private static final int IP_BYTES = 4;

    private UdpRequests() {}

    /**
     * All bytes of the request. The address field is zero, because the tracker uses the source address of the datagram.
     */
    public static byte[] encode(UdpRequest request) {
        return request.fold(new UdpRequest.Cases<>() {
            @Override
            public byte[] connect(UdpRequest.Connect connect) {
                byte[] datagram = new byte[CONNECT_BYTES];
                header(datagram, PROTOCOL_ID, CONNECT, connect.transactionId());
                return datagram;
            }

            @Override
            public byte[] announce(UdpRequest.Announce announce) {
                return encodeAnnounce(announce);
            }

            @Override
            public byte[] scrape(UdpRequest.Scrape scrape) {
                List<InfoHash> hashes = scrape.scrape().infoHashes();
                byte[] datagram = new byte[HEADER_BYTES + InfoHash.SIZE * hashes.size()];
                ByteBuffer out = header(datagram, scrape.connectionId(), SCRAPE, scrape.transactionId());
                hashes.forEach(hash -> hash.bytes().writeTo(out));
                return datagram;
            }
        });
    }

    private static ByteBuffer header(byte[] datagram, long connectionId, int action, int transactionId) {
        return ByteBuffer.wrap(datagram).putLong(connectionId).putInt(action).putInt(transactionId);
    }

    private static byte[] encodeAnnounce(UdpRequest.Announce request) {
        SwarmAnnounce announce = request.announce();
        byte[] datagram = new byte[ANNOUNCE_BYTES_MIN + UrlOptions.bytes(request.urlData())];
        ByteBuffer out = header(datagram, request.connectionId(), ANNOUNCE, request.transactionId());
        announce.infoHash().bytes().writeTo(out);
        announce.peerId().bytes().writeTo(out);
        out.putLong(announce.progress().downloadedBytes())
                .putLong(announce.progress().leftBytes())
                .putLong(announce.progress().uploadedBytes())
                .putInt(announce.event().code())
                .putInt(0)
                .putInt(request.key())
                .putInt(announce.want())
                .putShort((short) announce.port());
        UrlOptions.write(request.urlData(), out);
        return datagram;
    }

    /**
     * Decodes a request. The tracker checks the connection id.
     *
     * @throws MalformedException with {@link Fault#UNREADABLE} if it is too short for its action, {@link
     *     Fault#UNKNOWN_MESSAGE} if the action is unknown
     */
    public static UdpRequest read(byte[] datagram) throws MalformedException {
        if (datagram.length > BYTES_MAX) {
            throw new MalformedException(Fault.OUT_OF_RANGE, "at most " + BYTES_MAX + " bytes, not " + datagram.length);
        }
        requireBytes("a request", HEADER_BYTES, datagram);
        ByteBuffer in = ByteBuffer.wrap(datagram);
        long connectionId = in.getLong();
        int action = in.getInt();
        int transactionId = in.getInt();
        return switch (action) {
            case CONNECT -> {
                if (connectionId != PROTOCOL_ID) {
                    throw new MalformedException(
                            Fault.UNREADABLE, "a connect request without the protocol id, at byte 0");
                }
                yield new UdpRequest.Connect(transactionId);
            }
            case ANNOUNCE -> {
                requireBytes("an announce", ANNOUNCE_BYTES_MIN, datagram);
                yield announce(connectionId, transactionId, in);
            }
            case SCRAPE -> {
                requireBytes("a scrape", SCRAPE_BYTES_MIN, datagram);
                yield new UdpRequest.Scrape(connectionId, transactionId, scrape(in));
            }
            default -> throw new MalformedException(Fault.UNKNOWN_MESSAGE, "action " + action + ", at byte 8");
        };
    }

    private static UdpRequest announce(long connectionId, int transactionId, ByteBuffer in) {
        InfoHash infoHash = new InfoHash(bytes(in, InfoHash.SIZE));
        PeerId peerId = new PeerId(bytes(in, PeerId.SIZE));
        long downloaded = said(in.getLong());
        long left = said(in.getLong());
        long uploaded = said(in.getLong());
        SwarmEvent event = SwarmEvent.of(in.getInt());
        in.position(in.position() + IP_BYTES);
        int key = in.getInt();
        int want = Math.max(in.getInt(), SwarmAnnounce.WANT_USUAL);
        int port = Short.toUnsignedInt(in.getShort());
        SwarmProgress progress = new SwarmProgress(uploaded, downloaded, left);
        return new UdpRequest.Announce(
                connectionId,
                transactionId,
                new SwarmAnnounce(infoHash, peerId, port, progress, event, want),
                key,
                UrlOptions.read(in));
    }

    private static SwarmScrape scrape(ByteBuffer in) throws MalformedException {
        int count = in.remaining() / InfoHash.SIZE;
        if (count > SwarmScrape.SWARMS_MAX) {
            throw new MalformedException(
                    Fault.TOO_MANY_ITEMS, "a scrape of " + count + " swarms, at most " + SwarmScrape.SWARMS_MAX);
        }
        List<InfoHash> hashes = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            hashes.add(new InfoHash(bytes(in, InfoHash.SIZE)));
        }
        return new SwarmScrape(hashes);
    }

    private static long said(long bytes) {
        return Math.max(bytes, SwarmProgress.UNSAID);
    }

    static Bytes bytes(ByteBuffer in, int count) {
        byte[] bytes = new byte[count];
        in.get(bytes);
        return Bytes.wrap(bytes);
    }

    static void requireBytes(String kind, int least, byte[] datagram) throws MalformedException {
        if (datagram.length < least) {
            throw new MalformedException(
                    Fault.UNREADABLE, kind + " has at least " + least + " bytes, not " + datagram.length);
        }
    }

    /**
     * The options of a UDP announce (BEP 41): path and query of the tracker's URL, in pieces of at most 255 bytes.
     *
     * <p>Unknown options are skipped. A truncated option ends the list, and the options before it are kept. Rationale:
     * BEP 15 allows any bytes after an announce, older clients send other data there, and the announce itself is
     * complete.
     */
    private static final class UrlOptions {
        private static final int END = 0;
        private static final int NOTHING = 1;
        private static final int URL_DATA = 2;
        private static final int HEADER_BYTES = 2;
        private static final int PIECE_BYTES_MAX = 255;

        private UrlOptions() {}

        /** The encoded size of the options for this path and query. */
        static int bytes(Bytes url) {
            int pieces = (url.size() + PIECE_BYTES_MAX - 1) / PIECE_BYTES_MAX;
            return url.size() + HEADER_BYTES * pieces;
        }

        static void write(Bytes url, ByteBuffer out) {
            for (int from = 0; from < url.size(); from += PIECE_BYTES_MAX) {
                Bytes piece = url.slice(from, Math.min(url.size(), from + PIECE_BYTES_MAX));
                out.put((byte) URL_DATA).put((byte) piece.size());
                piece.writeTo(out);
            }
        }

        /** Path and query, as far as present and not longer than {@link UdpRequest.Announce#URL_BYTES_MAX}. */
        static Bytes read(ByteBuffer in) {
            if (!in.hasRemaining()) {
                return Bytes.EMPTY;
            }
            ByteBuffer url = ByteBuffer.allocate(Math.min(in.remaining(), UdpRequest.Announce.URL_BYTES_MAX));
            while (in.hasRemaining()) {
                int kind = in.get();
                if (kind == NOTHING) {
                    continue;
                }
                int length = kind != END && in.hasRemaining() ? Byte.toUnsignedInt(in.get()) : Integer.MAX_VALUE;
                if (length > in.remaining() || (kind == URL_DATA && length > url.remaining())) {
                    break;
                }
                if (kind == URL_DATA) {
                    url.put(in.slice(in.position(), length));
                }
                in.position(in.position() + length);
            }
            return UdpRequests.bytes(url.flip(), url.limit());
        }
    }
}

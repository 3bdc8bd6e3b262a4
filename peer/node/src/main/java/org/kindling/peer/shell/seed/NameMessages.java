package org.kindling.peer.shell.seed;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.dns.DefaultDnsRecordDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.IpAddress;

/**
 * The messages of multicast DNS (RFC 6762) about one host name with one address. An NSEC record says that there is no
 * address of the other family (§6.1); without it, a resolver that asks for both waits for its time-out.
 */
record NameMessages(String host, IpAddress address) {
    /** §17. */
    static final int BYTES_MAX = 9_000;

    private static final int A = 1;
    private static final int AAAA = 28;
    private static final int NSEC = 47;
    private static final int ANY = 255;
    private static final int INTERNET = 1;
    private static final int CACHE_FLUSH = 0x8000;
    private static final int RESPONSE = 0x8000;
    private static final int AUTHORITATIVE = 0x0400;
    private static final int OPCODE_AND_ERROR = 0x780f;
    private static final int SECONDS = 120;
    private static final int ONE_SHOT_SECONDS = 10;

    /**
     * What a message says about the name.
     *
     * @param asked the types of its questions
     * @param claimed the addresses in its answers
     */
    record Heard(int id, List<Integer> asked, List<IpAddress> claimed) {}

    /** Empty for a malformed message. */
    Optional<Heard> read(ByteBuffer datagram) {
        ByteBuf in = Unpooled.wrappedBuffer(datagram);
        try {
            Heard heard = new Heard(in.readUnsignedShort(), new ArrayList<>(), new ArrayList<>());
            int flags = in.readUnsignedShort();
            boolean isResponse = (flags & RESPONSE) != 0;
            int questions = in.readUnsignedShort();
            int records = in.readUnsignedShort() + in.readUnsignedShort() + in.readUnsignedShort();
            for (int i = 0; i < questions + (isResponse ? records : 0); i++) {
                boolean isOurs = DefaultDnsRecordDecoder.decodeName(in).equalsIgnoreCase(host + ".");
                int type = in.readUnsignedShort();
                in.skipBytes(Short.BYTES);
                if (i >= questions) {
                    boolean isGoodbye = in.readInt() == 0;
                    ByteBuf data = in.readSlice(in.readUnsignedShort());
                    if (isOurs && !isGoodbye && (type == A || type == AAAA)) {
                        heard.claimed().add(new IpAddress(Bytes.wrap(ByteBufUtil.getBytes(data))));
                    }
                } else if (isOurs && !isResponse) {
                    heard.asked().add(type);
                }
            }
            return (flags & OPCODE_AND_ERROR) == 0 ? Optional.of(heard) : Optional.empty();
        } catch (IndexOutOfBoundsException | IllegalArgumentException | DecoderException malformed) {
            return Optional.empty();
        }
    }

    /** Asks whether another machine has the name. */
    ByteBuffer query() {
        return name(header(0, 0, 1, 0, 0), ANY, INTERNET).nioBuffer();
    }

    /** The answer to every multicast question. */
    ByteBuffer announcement() {
        ByteBuf out = header(0, RESPONSE | AUTHORITATIVE, 0, 2, 0);
        return nsec(addressRecord(out, INTERNET | CACHE_FLUSH, SECONDS), INTERNET | CACHE_FLUSH, SECONDS)
                .nioBuffer();
    }

    /** §10.1. */
    ByteBuffer goodbye() {
        return addressRecord(header(0, RESPONSE | AUTHORITATIVE, 0, 1, 0), INTERNET, 0)
                .nioBuffer();
    }

    /** The answer to a resolver that asks from another port, as Android does (§6.7). */
    ByteBuffer oneShotAnswer(int id, int type) {
        int answers = type == ownType() || type == ANY ? 1 : 0;
        ByteBuf out = name(header(id, RESPONSE | AUTHORITATIVE, 1, answers, 1 - answers), type, INTERNET);
        return (answers == 1 ? addressRecord(out, INTERNET, ONE_SHOT_SECONDS) : nsec(out, INTERNET, ONE_SHOT_SECONDS))
                .nioBuffer();
    }

    private int ownType() {
        return address.isIpv4() ? A : AAAA;
    }

    private static ByteBuf header(int id, int flags, int questions, int answers, int additional) {
        ByteBuf out = Unpooled.buffer();
        IntStream.of(id, flags, questions, answers, 0, additional).forEach(out::writeShort);
        return out;
    }

    private ByteBuf addressRecord(ByteBuf out, int recordClass, int seconds) {
        byte[] data = address.bytes().toArray();
        return name(out, ownType(), recordClass)
                .writeInt(seconds)
                .writeShort(data.length)
                .writeBytes(data);
    }

    /** The name again, and a bit map of the types that exist (RFC 4034 §4.1.2). */
    private ByteBuf nsec(ByteBuf out, int recordClass, int seconds) {
        int last = ownType() / Byte.SIZE;
        ByteBuf data = labels(Unpooled.buffer())
                .writeShort(last + 1)
                .writeZero(last)
                .writeByte(0x80 >> (ownType() % Byte.SIZE));
        return name(out, NSEC, recordClass)
                .writeInt(seconds)
                .writeShort(data.readableBytes())
                .writeBytes(data);
    }

    private ByteBuf name(ByteBuf out, int type, int recordClass) {
        return labels(out).writeShort(type).writeShort(recordClass);
    }

    private ByteBuf labels(ByteBuf out) {
        for (String label : host.split("\\.", -1)) {
            out.writeByte(label.length()).writeCharSequence(label, StandardCharsets.US_ASCII);
        }
        return out.writeByte(0);
    }
}

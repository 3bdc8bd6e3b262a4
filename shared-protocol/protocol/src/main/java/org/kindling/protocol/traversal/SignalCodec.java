package org.kindling.protocol.traversal;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;

/** The encoding of a {@link Signal}: one byte for its kind, then its fields in their order. */
public final class SignalCodec {
    private static final int CHALLENGE = 1;
    private static final int REGISTER = 2;
    private static final int PRESENT = 3;
    private static final int INTRODUCE = 4;
    private static final int CALL_BACK = 5;
    private static final int CALLED_BACK = 6;

    private SignalCodec() {}

    /** All bytes of the signal. */
    public static Bytes encode(Signal signal) {
        ByteBuffer out = ByteBuffer.allocate(Signal.BYTES_MAX);
        switch (signal) {
            case Signal.Challenge challenge -> {
                out.put((byte) CHALLENGE).put(challenge.nonce().toArray());
                TraversalFields.put(out, challenge.seenAddress()).putShort((short) challenge.seenPort());
            }
            case Signal.Register register ->
                out.put((byte) REGISTER)
                        .put(register.network().hash().toArray())
                        .put(register.key().toArray())
                        .put(register.signature().bytes().toArray());
            case Signal.Present present -> {
                out.put((byte) PRESENT).put((byte) present.others().size());
                present.others().forEach(node -> out.put(node.bytes().toArray()));
            }
            case Signal.Introduce introduce ->
                out.put((byte) INTRODUCE).put(introduce.offer().encoded().toArray());
            case Signal.CallBack callBack -> out.put((byte) CALL_BACK).putShort((short) callBack.port());
            case Signal.CalledBack calledBack ->
                TraversalFields.put(
                        out.put((byte) CALLED_BACK).putShort((short) calledBack.port()), calledBack.isReached());
        }
        return TraversalFields.written(out);
    }

    /**
     * @return empty for a kind that this version does not know, which is ignored
     * @throws IllegalArgumentException if the bytes are not exactly one signal
     */
    public static Optional<Signal> decode(Bytes encoded) {
        Check.argument(
                encoded.size() <= Signal.BYTES_MAX,
                "a signal of %s bytes, at most %s",
                encoded.size(),
                Signal.BYTES_MAX);
        return TraversalFields.decode(encoded, "a signal", SignalCodec::read);
    }

    private static Optional<Signal> read(ByteBuffer in) {
        return switch (TraversalFields.unsignedByte(in)) {
            case CHALLENGE ->
                Optional.of(new Signal.Challenge(
                        TraversalFields.bytes(in, Signal.Challenge.NONCE_SIZE),
                        TraversalFields.address(in),
                        TraversalFields.port(in)));
            case REGISTER ->
                Optional.of(new Signal.Register(
                        new NetworkId(new Hash(TraversalFields.bytes(in, Hash.SIZE))),
                        new PublicKey(TraversalFields.bytes(in, PublicKey.SIZE)),
                        new Signature(TraversalFields.bytes(in, Signature.SIZE))));
            case PRESENT -> Optional.of(present(in));
            case INTRODUCE -> Optional.of(new Signal.Introduce(Offer.read(in)));
            case CALL_BACK -> Optional.of(new Signal.CallBack(TraversalFields.port(in)));
            case CALLED_BACK -> Optional.of(new Signal.CalledBack(TraversalFields.port(in), TraversalFields.flag(in)));
            default -> {
                in.position(in.limit());
                yield Optional.empty();
            }
        };
    }

    private static Signal present(ByteBuffer in) {
        List<NodeId> others = new ArrayList<>();
        for (int left = TraversalFields.unsignedByte(in); left > 0; left--) {
            others.add(new NodeId(TraversalFields.bytes(in, NodeId.SIZE)));
        }
        return new Signal.Present(others);
    }
}

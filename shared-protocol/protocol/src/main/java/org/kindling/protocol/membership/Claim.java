package org.kindling.protocol.membership;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.PublicKey;

/**
 * What a peer shows at the start of a link in a private network, apart from knowing the secret. Nothing in it is
 * verified.
 *
 * @param credential admits it if the ledger of the receiver does not list it yet
 * @param carrier the validator key with which it runs, if that is not its node key
 * @param isMember whether its own ledger counts it, so that it has the blocks that prove this
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record Claim(Optional<Credential> credential, Optional<Carrier> carrier, boolean isMember) {
    private static final int HAS_CARRIER = 1;
    private static final int IS_MEMBER = 2;

    /** Writes the claim. A carrier statement omits the node key, which the link has proven. */
    void write(ByteBuffer out) {
        byte[] shown = credential.map(MembershipCodec::encode).orElse(new byte[0]);
        int bytes = Short.BYTES + shown.length + 1 + (carrier.isPresent() ? Carrier.SIZE - PublicKey.SIZE : 0);
        Check.argument(bytes <= out.remaining(), "a credential of %s bytes", shown.length);
        out.putShort((short) shown.length).put(shown);
        out.put((byte) ((carrier.isPresent() ? HAS_CARRIER : 0) | (isMember ? IS_MEMBER : 0)));
        carrier.ifPresent(
                statement -> out.put(statement.encoded().toArray(), PublicKey.SIZE, Carrier.SIZE - PublicKey.SIZE));
    }

    /** Reads the claim of this node key; empty if it is malformed. Unknown flags and further bytes are ignored. */
    static Optional<Claim> read(ByteBuffer in, PublicKey node) {
        try {
            byte[] shown = new byte[Short.toUnsignedInt(in.getShort())];
            in.get(shown);
            Optional<Credential> credential =
                    shown.length == 0 ? Optional.empty() : Optional.of(MembershipCodec.credential(shown));
            int flags = in.get();
            Optional<Carrier> carrier = (flags & HAS_CARRIER) == 0 ? Optional.empty() : Optional.of(carrier(in, node));
            return Optional.of(new Claim(credential, carrier, (flags & IS_MEMBER) != 0));
        } catch (MalformedException | IllegalArgumentException | BufferUnderflowException e) {
            return Optional.empty();
        }
    }

    private static Carrier carrier(ByteBuffer in, PublicKey node) {
        byte[] encoded = Arrays.copyOf(node.toArray(), Carrier.SIZE);
        in.get(encoded, PublicKey.SIZE, Carrier.SIZE - PublicKey.SIZE);
        return Carrier.decode(Bytes.wrap(encoded));
    }
}

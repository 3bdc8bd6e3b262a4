package org.kindling.protocol.membership;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SealedBytes;
import org.kindling.protocol.identity.NetworkId;

/**
 * The secret of a private network: hides the network id from everyone outside, and proves to another member that this
 * one belongs to the network.
 */
public record NetworkSecret(Bytes bytes) {
    /** The length of a secret, in bytes. */
    public static final int SIZE = 32;

    /** The length of every proof, with a credential or without. */
    public static final int PROOF_BYTES = 668;

    private static final int CONTENT_BYTES = PROOF_BYTES - SealedBytes.OVERHEAD;
    private static final byte[] ALIAS = "private".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] PROOF = "proof".getBytes(StandardCharsets.US_ASCII);

    public NetworkSecret {
        Check.argument(bytes.size() == SIZE, "a network secret has %s bytes, not %s", SIZE, bytes.size());
    }

    /** The id under which trackers and the local network know this network. */
    public NetworkId alias(NetworkId network) {
        return new NetworkId(Hash.tagged(
                Domain.NETWORK_NAME, ALIAS, bytes.toArray(), network.hash().toArray()));
    }

    /**
     * The proof that one peer sends to another at the begin of a link. Nobody else can use it: the encrypted link has
     * proven both keys.
     *
     * @param credential shown only to the receiver, and only if it knows the secret
     */
    public Bytes proof(PublicKey from, PublicKey to, Optional<Credential> credential) {
        return proof(from, to, new Claim(credential, Optional.empty(), false));
    }

    /** The same with all that a running peer shows. */
    public Bytes proof(PublicKey from, PublicKey to, Claim claim) {
        ByteBuffer content = ByteBuffer.allocate(CONTENT_BYTES);
        claim.write(content);
        return SealedBytes.seal(key(from, to), content.array());
    }

    /** The credential in a proof; present but empty if there is none, and empty if the proof is wrong. */
    public Optional<Optional<Credential>> verify(PublicKey from, PublicKey to, Bytes proof) {
        return open(from, to, proof).flatMap(claim -> Optional.of(claim.credential()));
    }

    /** The claim in a proof; empty if the proof is wrong. */
    public Optional<Claim> open(PublicKey from, PublicKey to, Bytes proof) {
        return SealedBytes.open(key(from, to), proof).flatMap(content -> Claim.read(ByteBuffer.wrap(content), from));
    }

    private Hash key(PublicKey from, PublicKey to) {
        return Hash.tagged(Domain.MEMBERSHIP, PROOF, bytes.toArray(), from.toArray(), to.toArray());
    }

    /** Never contains the secret. */
    @Override
    public String toString() {
        return "network secret";
    }
}

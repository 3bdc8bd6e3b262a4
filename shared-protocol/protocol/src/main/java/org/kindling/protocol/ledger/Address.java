package org.kindling.protocol.ledger;

import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Bech32m;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;

/**
 * An account address: the first 20 bytes of the domain-tagged SHA-256 of an Ed25519 public key.
 *
 * <p>Its text form is bech32m (BIP 350) with the network's prefix, so that typing errors and addresses of other
 * networks are detected before anything is sent.
 */
public record Address(Bytes bytes) implements Comparable<Address> {
    /** The length of every address, in bytes. */
    public static final int SIZE = 20;

    private static final RecentResults<Address> SHARED = new RecentResults<>(Address::new);
    private static final RecentResults<Address> OF_KEY = new RecentResults<>(
            key -> shared(Hash.tagged(Domain.ADDRESS, key.toArray()).bytes().slice(0, SIZE)));
    private static final RecentResults<Hash> STATE_KEYS =
            new RecentResults<>(address -> Hash.tagged(Domain.STATE_KEY, address.toArray()));

    public Address {
        Check.argument(bytes.size() == SIZE, "an address has %s bytes, not %s", SIZE, bytes.size());
    }

    /** The address controlled by this key. */
    public static Address of(PublicKey key) {
        return OF_KEY.of(key.bytes());
    }

    /** The address with these 20 bytes; usually the same object in all transactions of an active account. */
    static Address shared(Bytes bytes) {
        return SHARED.of(bytes);
    }

    /** The path in the state trie. Rationale: hashing makes it expensive to choose paths that unbalance the trie. */
    public Hash stateKey() {
        return STATE_KEYS.of(bytes);
    }

    /** The address as text: {@code prefix1…}. */
    public String text(String prefix) {
        return Bech32m.encode(prefix, bytes.toArray());
    }

    /**
     * Parses the text form.
     *
     * @throws MalformedException if the text is no address, or has another network's prefix
     */
    public static Address parse(String prefix, String text) throws MalformedException {
        Bech32m.Decoded decoded = bech32m(text);
        if (!decoded.prefix().equals(prefix)) {
            throw new MalformedException(
                    Fault.OUT_OF_RANGE,
                    "the address starts with '" + decoded.prefix() + "', addresses of this network with '" + prefix
                            + "'");
        }
        if (decoded.data().size() != SIZE) {
            throw new MalformedException(Fault.OUT_OF_RANGE, "an address has " + SIZE + " bytes");
        }
        return new Address(decoded.data());
    }

    private static Bech32m.Decoded bech32m(String text) throws MalformedException {
        try {
            return Bech32m.decode(text);
        } catch (IllegalArgumentException e) {
            throw new MalformedException(Fault.UNREADABLE, "'" + text + "' is not an address: " + e.getMessage(), e);
        }
    }

    /** Rationale for this and {@link #equals}: the generated methods of records are slow at first. */
    @Override
    public int hashCode() {
        return bytes.hashCode();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Address that && bytes.equals(that.bytes);
    }

    @Override
    public int compareTo(Address other) {
        return bytes.compareTo(other.bytes);
    }

    @Override
    public String toString() {
        return bytes.hex();
    }
}

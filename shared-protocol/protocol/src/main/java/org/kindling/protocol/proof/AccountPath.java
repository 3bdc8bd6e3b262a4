package org.kindling.protocol.proof;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;

/**
 * The Merkle proof of the account of an address, or of its absence.
 *
 * @param siblings hashes beside the path, from the root down
 * @param end empty if the path ends in an empty subtree
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record AccountPath(Address address, List<Hash> siblings, Optional<Leaf> end) {
    /** The account at the end of a path: that of the address, or the one in its place. */
    public record Leaf(Address address, Account account) {
        Hash hash() {
            ByteBuffer numbers = ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(account.balance().units())
                    .putLong(account.nonce());
            return Hash.tagged(
                    Domain.STATE_LEAF,
                    address.stateKey().toArray(),
                    address.bytes().toArray(),
                    numbers.array());
        }
    }

    public AccountPath {
        siblings = List.copyOf(siblings);
        Check.argument(siblings.size() <= Byte.SIZE * Hash.SIZE, "a path of %s steps", siblings.size());
    }

    /** The account in the state with this root, {@link Account#EMPTY} if there is none; empty if the path is false. */
    public Optional<Account> verify(Hash root) {
        Hash key = address.stateKey();
        Hash endKey = end.map(leaf -> leaf.address().stateKey()).orElse(key);
        Hash hash = end.map(Leaf::hash).orElse(Hash.ZERO);
        for (int depth = siblings.size() - 1; depth >= 0; depth--) {
            if (isRight(key, depth) != isRight(endKey, depth)) {
                return Optional.empty();
            }
            hash = isRight(key, depth)
                    ? Hash.taggedPair(Domain.STATE_NODE, siblings.get(depth), hash)
                    : Hash.taggedPair(Domain.STATE_NODE, hash, siblings.get(depth));
        }
        return hash.equals(root)
                ? Optional.of(end.filter(leaf -> leaf.address().equals(address))
                        .map(Leaf::account)
                        .orElse(Account.EMPTY))
                : Optional.empty();
    }

    private static boolean isRight(Hash key, int depth) {
        return (key.bytes().at(depth / Byte.SIZE) & (0x80 >> (depth % Byte.SIZE))) != 0;
    }
}

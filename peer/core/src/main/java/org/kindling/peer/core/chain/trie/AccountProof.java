package org.kindling.peer.core.chain.trie;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.proof.AccountPath;

/**
 * Merkle proof of the account of one address, or of its absence, against a state root.
 *
 * @param siblings hashes beside the path, from the root down
 * @param end the leaf at which the path ends; empty if it ends in an empty subtree
 */
public record AccountProof(List<Hash> siblings, List<Entry> end) {
    private static final int DEPTH_MAX = 8 * Hash.SIZE;

    /** A leaf of the state trie: that of the address in question or, in a proof of absence, the one in its place. */
    public record Entry(Address address, Account account) {}

    public AccountProof {
        siblings = List.copyOf(siblings);
        end = List.copyOf(end);
        Check.argument(siblings.size() <= DEPTH_MAX, "path is longer than %s steps", DEPTH_MAX);
        Check.argument(end.size() <= 1, "path ends in more than one leaf");
    }

    /**
     * Verifies this proof.
     *
     * @return the account of this address in the state with this root, {@link Account#EMPTY} if it has none; empty if
     *     the proof is invalid
     */
    public Optional<Account> verify(Hash root, Address address) {
        return pathOf(address).verify(root);
    }

    /** This proof as clients get it. */
    public AccountPath pathOf(Address address) {
        return new AccountPath(
                address,
                siblings,
                end.stream().findFirst().map(entry -> new AccountPath.Leaf(entry.address(), entry.account())));
    }
}

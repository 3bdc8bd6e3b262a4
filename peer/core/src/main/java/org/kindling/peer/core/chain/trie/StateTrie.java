package org.kindling.peer.core.chain.trie;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.storage.StateImage;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.message.SnapshotStep;

/**
 * All accounts at one block, as an immutable compact sparse Merkle trie (Dahlberg, Pulls, Peeters 2016).
 *
 * <p>The path of an account is the hash of its address. An empty subtree has the hash {@link Hash#ZERO}; a subtree with
 * one account is that leaf itself, at any depth; all others are branches with two halves. So the shape and the root
 * depend only on the accounts, never on the order of insertion.
 *
 * <p>A changed trie shares all unchanged subtrees with the original. Rationale: the states of hundreds of blocks or of
 * competing branches cost only their differences, and a reorganisation only switches a reference.
 *
 * <p>An empty account has no leaf: storing one removes the leaf.
 */
public final class StateTrie implements StateImage, StateView {
    /** The trie without accounts; its root is {@link Hash#ZERO}. */
    public static final StateTrie EMPTY = new StateTrie(null, null);

    private final @Nullable TrieNode top;
    private final @Nullable Masks masks;

    StateTrie(@Nullable TrieNode top, @Nullable Masks masks) {
        this.top = top;
        this.masks = masks;
    }

    /** The trie with the accounts of an image; the image itself if it is a trie. */
    public static StateTrie of(StateImage image) {
        if (image instanceof StateTrie trie) {
            return trie;
        }
        List<TrieLeaf> leaves = new ArrayList<>();
        image.forEach((address, account) -> leaves.add(new TrieLeaf(address, account)));
        leaves.removeIf(TrieLeaf::isEmpty);
        leaves.sort(TrieLeaf::compare);
        return new StateTrie(TrieNode.over(leaves, 0), null);
    }

    /** The same accounts, with {@link Masks} if their entries ask for that, and otherwise without. */
    public StateTrie maskedFor(NetworkSpec spec) {
        if (Masks.applyTo(this) == (masks != null)) {
            return this;
        }
        return new StateTrie(
                TrieNode.unhashed(top),
                masks == null ? new Masks(spec.membership().secret()) : null);
    }

    /** Those of the next block; empty unless this state is masked. */
    public Optional<Salts> salts() {
        return Optional.ofNullable(masks).map(Masks::salts);
    }

    /** The sum of all balances. */
    public Amount sum() {
        long[] units = {0};
        forEach((address, account) -> units[0] += account.balance().units());
        return Amount.of(units[0]);
    }

    @Override
    public Account account(Address address) {
        return account(address.stateKey());
    }

    /** @param key hashed address */
    Account account(Hash key) {
        TrieNode node = top;
        for (int depth = 0; node instanceof TrieBranch branch; depth++) {
            node = TrieNode.bit(key, depth) == 0 ? branch.left() : branch.right();
        }
        return node instanceof TrieLeaf leaf && leaf.hasKey(key) ? leaf.account() : Account.EMPTY;
    }

    /** A copy of this trie with one account changed. */
    public StateTrie with(Address address, Account account) {
        TrieLeaf leaf = new TrieLeaf(address, account);
        return new StateTrie(
                account.equals(Account.EMPTY) ? TrieNode.remove(top, leaf.key(), 0) : TrieNode.put(top, leaf, 0),
                masks);
    }

    /** A copy of this trie with several accounts changed. */
    StateTrie withAll(List<TrieLeaf> changed) {
        TrieLeaf[] leaves = changed.stream().filter(leaf -> !leaf.isEmpty()).toArray(TrieLeaf[]::new);
        TrieNode node = TrieNode.putAll(top, leaves, 0, leaves.length, 0);
        for (TrieLeaf leaf : leaves.length == changed.size() ? List.<TrieLeaf>of() : changed) {
            node = leaf.isEmpty() ? TrieNode.remove(node, leaf.key(), 0) : node;
        }
        return new StateTrie(node, masks);
    }

    /** Merkle proof of the account of this address, or of its absence. */
    public AccountProof proof(Address address) {
        Hash key = address.stateKey();
        List<Hash> siblings = new ArrayList<>();
        TrieNode node = top;
        for (int depth = 0; node instanceof TrieBranch branch; depth++) {
            boolean goesLeft = TrieNode.bit(key, depth) == 0;
            siblings.add(TrieNode.hashOf(goesLeft ? branch.right() : branch.left(), masks, depth + 1));
            node = goesLeft ? branch.left() : branch.right();
        }
        List<AccountProof.Entry> end =
                node instanceof TrieLeaf leaf && (masks == null || masks.extend(siblings, leaf, key))
                        ? List.of(new AccountProof.Entry(leaf.address(), leaf.account()))
                        : List.of();
        return new AccountProof(siblings, end);
    }

    /** The subtree with this name, for a {@link TrieAssembly}; empty if the path leads below a leaf. */
    public Optional<SnapshotStep.Chunk> chunk(SnapshotStep.GetChunk name) {
        TrieNode node = top;
        for (int bit = TrieAssembly.depth(name.path()) - 1; bit >= 0; bit--) {
            long side = name.path() >>> bit & 1;
            if (node instanceof TrieBranch branch) {
                node = side == 0 ? branch.left() : branch.right();
            } else if (masks == null
                    || !(node instanceof TrieLeaf leaf)
                    || leaf.keyBit(TrieAssembly.depth(name.path()) - 1 - bit) != side) {
                return Optional.empty();
            }
        }
        if (node instanceof TrieBranch branch && branch.accounts() > SnapshotStep.Chunk.ACCOUNTS_MAX) {
            int below = TrieAssembly.depth(name.path()) + 1;
            List<Hash> halves = List.of(
                    TrieNode.hashOf(branch.left(), masks, below), TrieNode.hashOf(branch.right(), masks, below));
            return Optional.of(new SnapshotStep.Chunk(name, halves, List.of()));
        }
        List<SnapshotStep.Entry> entries = new ArrayList<>();
        new StateTrie(node, masks).forEach((address, account) -> entries.add(new SnapshotStep.Entry(address, account)));
        return Optional.of(new SnapshotStep.Chunk(name, List.of(), entries));
    }

    @Override
    public Hash root() {
        return TrieNode.hashOf(top, masks, 0);
    }

    @Override
    public long accounts() {
        return TrieNode.accountsIn(top);
    }

    /** Visits the accounts in rising order of their hashed addresses. */
    @Override
    public void forEach(BiConsumer<Address, Account> visitor) {
        if (top != null) {
            top.forEach(visitor);
        }
    }

    /** Two tries are equal if their roots are. */
    @Override
    public boolean equals(Object other) {
        return other instanceof StateTrie that && root().equals(that.root());
    }

    @Override
    public int hashCode() {
        return root().hashCode();
    }

    @Override
    public String toString() {
        return "StateTrie[" + accounts() + " accounts, root " + root().shortHex() + "]";
    }
}

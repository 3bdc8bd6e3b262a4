package org.kindling.peer.core.chain.trie;

import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;

/**
 * A node of the state trie; an empty subtree is null. Recursion is at most 256 levels deep, the number of bits of a
 * key.
 *
 * <p>The hash is computed on first use and cached. Several threads may compute it at once: they write the same value.
 *
 * <p>A node is one object, with hashes as four numbers each. Rationale: that takes less than half of the memory, and in
 * a large trie each further object on a path is a cache miss.
 */
abstract sealed class TrieNode permits TrieLeaf, TrieBranch {
    private long hash0;
    private long hash1;
    private long hash2;
    private long hash3;
    /** Written after the hash. */
    private volatile boolean isHashed;

    /** A leaf caches its plain hash. A branch caches the one in its trie, so it must stay with the same masks. */
    static Hash hashOf(@Nullable TrieNode node, @Nullable Masks masks, int depth) {
        if (masks != null && node instanceof TrieLeaf leaf) {
            return masks.above(leaf, depth);
        }
        if (masks != null && node instanceof TrieBranch branch && !node.isHashed) {
            node.cache(
                    TrieBranch.join(hashOf(branch.left(), masks, depth + 1), hashOf(branch.right(), masks, depth + 1))
                            .bytes());
        }
        return node == null ? Hash.ZERO : node.hash();
    }

    static long accountsIn(@Nullable TrieNode node) {
        return node == null ? 0 : node.accounts();
    }

    /** The bit of a key that selects the subtree at this depth; depth 0 is the first bit of the first byte. */
    static int bit(Hash key, int depth) {
        return key.bytes().at(depth >>> 3) >>> (7 - (depth & 7)) & 1;
    }

    /** One of the four quarters of a hash, big-endian. */
    static long word(Hash hash, int index) {
        return hash.bytes().longAt(index * Long.BYTES);
    }

    static Hash hashOfWords(long first, long second, long third, long fourth) {
        byte[] bytes = new byte[Hash.SIZE];
        writeWords(bytes, 0, first, second, third, fourth);
        return new Hash(Bytes.wrap(bytes));
    }

    static void writeWords(byte[] out, int at, long first, long second, long third, long fourth) {
        writeWord(out, at, first);
        writeWord(out, at + Long.BYTES, second);
        writeWord(out, at + 2 * Long.BYTES, third);
        writeWord(out, at + 3 * Long.BYTES, fourth);
    }

    /** Writes a big-endian number. */
    static void writeWord(byte[] out, int at, long word) {
        writeInt(out, at, (int) (word >>> Integer.SIZE));
        writeInt(out, at + Integer.BYTES, (int) word);
    }

    static void writeInt(byte[] out, int at, int number) {
        out[at] = (byte) (number >>> 24);
        out[at + 1] = (byte) (number >>> 16);
        out[at + 2] = (byte) (number >>> 8);
        out[at + 3] = (byte) number;
    }

    final Hash hash() {
        if (!isHashed) {
            cacheHash(this, new byte[TrieLeaf.HASHED_BYTES]);
        }
        return hashOfWords(hash0, hash1, hash2, hash3);
    }

    /** @param buffer room for the input of one hash, used for one node after another */
    static void cacheHash(@Nullable TrieNode node, byte[] buffer) {
        if (node != null && !node.isHashed) {
            node.computeHash(buffer);
            node.cache(Bytes.wrap(buffer));
        }
    }

    private void cache(Bytes computed) {
        hash0 = computed.longAt(0);
        hash1 = computed.longAt(Long.BYTES);
        hash2 = computed.longAt(2 * Long.BYTES);
        hash3 = computed.longAt(3 * Long.BYTES);
        isHashed = true;
    }

    /** The same leaves below new branches, whose hashes are not cached. */
    static @Nullable TrieNode unhashed(@Nullable TrieNode node) {
        return node instanceof TrieBranch branch
                ? new TrieBranch(unhashed(branch.left()), unhashed(branch.right()))
                : node;
    }

    /** Writes the hash of a subtree, after {@link #cacheHash}. */
    static void writeHash(@Nullable TrieNode node, byte[] out, int at) {
        if (node == null) {
            writeWords(out, at, 0, 0, 0, 0);
        } else {
            writeWords(out, at, node.hash0, node.hash1, node.hash2, node.hash3);
        }
    }

    /** Leaves the hash at the beginning of the buffer. */
    abstract void computeHash(byte[] buffer);

    abstract long accounts();

    abstract void forEach(BiConsumer<Address, Account> visitor);

    /** Inserts or replaces a leaf in the subtree at this depth. */
    static TrieNode put(@Nullable TrieNode node, TrieLeaf leaf, int depth) {
        if (node == null) {
            return leaf;
        }
        if (node instanceof TrieBranch branch) {
            return leaf.keyBit(depth) == 0
                    ? new TrieBranch(put(branch.left(), leaf, depth + 1), branch.right())
                    : new TrieBranch(branch.left(), put(branch.right(), leaf, depth + 1));
        }
        TrieLeaf other = (TrieLeaf) node;
        return other.hasKeyOf(leaf) ? leaf : split(other, leaf, depth);
    }

    /**
     * Inserts or replaces the leaves from {@code from} (inclusive) to {@code to} (exclusive), which have distinct keys,
     * in the subtree at this depth. Changes their order.
     *
     * <p>Rationale: the branches that their paths share are copied once.
     */
    static @Nullable TrieNode putAll(@Nullable TrieNode node, TrieLeaf[] leaves, int from, int to, int depth) {
        if (node instanceof TrieBranch branch && to - from > 1) {
            int middle = partition(leaves, from, to, depth);
            return new TrieBranch(
                    putAll(branch.left(), leaves, from, middle, depth + 1),
                    putAll(branch.right(), leaves, middle, to, depth + 1));
        }
        TrieNode changed = node;
        for (int i = from; i < to; i++) {
            changed = put(changed, leaves[i], depth);
        }
        return changed;
    }

    /** Moves the leaves whose bit at this depth is 0 to the front, and returns the position of the first other one. */
    private static int partition(TrieLeaf[] leaves, int from, int to, int depth) {
        int middle = from;
        for (int i = from; i < to; i++) {
            TrieLeaf leaf = leaves[i];
            if (leaf.keyBit(depth) == 0) {
                leaves[i] = leaves[middle];
                leaves[middle++] = leaf;
            }
        }
        return middle;
    }

    /** Creates branches from this depth down to the first bit in which the two keys differ. */
    private static TrieNode split(TrieLeaf one, TrieLeaf other, int depth) {
        int splitDepth = depth;
        while (one.keyBit(splitDepth) == other.keyBit(splitDepth)) {
            splitDepth++;
        }
        boolean isOneLeft = one.keyBit(splitDepth) == 0;
        TrieNode node = isOneLeft ? new TrieBranch(one, other) : new TrieBranch(other, one);
        for (int above = splitDepth - 1; above >= depth; above--) {
            node = one.keyBit(above) == 0 ? new TrieBranch(node, null) : new TrieBranch(null, node);
        }
        return node;
    }

    /** Removes the leaf with this key from the subtree at this depth. The last leaf of a branch replaces the branch. */
    static @Nullable TrieNode remove(@Nullable TrieNode node, Hash key, int depth) {
        if (node instanceof TrieBranch branch) {
            return bit(key, depth) == 0
                    ? joined(remove(branch.left(), key, depth + 1), branch.right())
                    : joined(branch.left(), remove(branch.right(), key, depth + 1));
        }
        return node instanceof TrieLeaf leaf && !leaf.hasKey(key) ? leaf : null;
    }

    static @Nullable TrieNode joined(@Nullable TrieNode left, @Nullable TrieNode right) {
        if (left == null && (right == null || right instanceof TrieLeaf)) {
            return right;
        }
        if (right == null && left instanceof TrieLeaf) {
            return left;
        }
        return new TrieBranch(left, right);
    }

    /** Builds a subtree from leaves with distinct keys in rising order. */
    static @Nullable TrieNode over(List<TrieLeaf> sorted, int depth) {
        if (sorted.size() <= 1) {
            return sorted.isEmpty() ? null : sorted.get(0);
        }
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (sorted.get(middle).keyBit(depth) == 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return new TrieBranch(
                over(sorted.subList(0, low), depth + 1), over(sorted.subList(low, sorted.size()), depth + 1));
    }
}

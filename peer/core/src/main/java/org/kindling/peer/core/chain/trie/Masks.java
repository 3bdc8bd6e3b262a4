package org.kindling.peer.core.chain.trie;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Feature;

/**
 * Hides the leaves of a state from the readers of other paths. Each leaf sinks to a fixed depth, where its siblings are
 * empty trees of secret heights. See docs/decisions/0072-masks-are-empty-subtrees.md.
 */
public final class Masks {
    /** Of a masked leaf, unless another key parts from it only there or later. */
    static final int DEPTH = 80;

    /** The siblings above this depth are plainly empty. Rationale: so many bits of a key cannot be aimed at. */
    static final int FIRST_MASK = 64;

    /** The hash of the full tree of empty subtrees, by its height. */
    private static final List<Hash> EMPTY = Stream.iterate(Hash.ZERO, lower -> TrieBranch.join(lower, lower))
            .limit(128)
            .toList();

    /** @param heights a hash of the secret and the leaf, which so stands for both */
    private record Subtree(Bytes heights, int depth, Hash hash) {}

    /**
     * A direct-mapped cache of less than 3 MiB; a stale entry is only a miss, so it needs no lock. Rationale: a subtree
     * costs some seventy hashes, and is needed again for each change and each proof of a neighbour.
     */
    private static final @Nullable Subtree[] RECENT = new Subtree[1 << 14];

    private final Bytes secret;
    private final Salts salts;

    Masks(Bytes secret) {
        this.secret = secret;
        this.salts = new Salts(secret);
    }

    /** Rationale for leaving out a child: the paths of an exit must fit one transaction. */
    public static boolean applyTo(StateView state) {
        return state.areDebtsPrivate() && state.has(Feature.MASKS) && !state.isChild();
    }

    /** Gives a masked state its blinding, unless it has or inherits one. */
    public static void blind(StateEditor state, Bytes secret) {
        for (byte word = 0; word < 2 && applyTo(state); word++) {
            if (state.number(EntryKind.BLINDING.at(word)) == 0) {
                Hash drawn = Hash.tagged(Domain.MASK, new byte[] {4}, secret.toArray(), new byte[] {word});
                state.setNumber(EntryKind.BLINDING.at(word), EntryKind.mark(drawn) + 1);
            }
        }
    }

    Salts salts() {
        return salts;
    }

    /** The hash of the subtree at this depth that has only this leaf. */
    Hash above(TrieLeaf leaf, int depth) {
        Bytes heights = heights(leaf);
        int place = (heights.lastInt() + depth) & (RECENT.length - 1);
        Subtree known = RECENT[place];
        if (known == null || known.depth() != depth || !known.heights().equals(heights)) {
            known = new Subtree(heights, depth, hash(leaf, heights, depth));
            RECENT[place] = known;
        }
        return known.hash();
    }

    private static Hash hash(TrieLeaf leaf, Bytes heights, int depth) {
        byte[] pair = Arrays.copyOf(leaf.hash().toArray(), 2 * Hash.SIZE);
        for (int level = DEPTH - 1; level >= depth; level--) {
            int own = leaf.keyBit(level) * Hash.SIZE;
            System.arraycopy(pair, 0, pair, own, Hash.SIZE);
            EMPTY.get(height(heights, level)).bytes().copyTo(pair, Hash.SIZE - own);
            Hash.tagInPlace(Domain.STATE_NODE, pair, pair.length);
        }
        return Hash.of(Arrays.copyOf(pair, Hash.SIZE));
    }

    /**
     * Continues the path of a key that has reached the subtree with only this leaf.
     *
     * @return whether it ends in the leaf
     */
    boolean extend(List<Hash> siblings, TrieLeaf leaf, Hash key) {
        Bytes heights = heights(leaf);
        for (int level = siblings.size(); level < DEPTH; level++) {
            int height = height(heights, level);
            if (TrieNode.bit(key, level) != leaf.keyBit(level)) {
                siblings.add(above(leaf, level + 1));
                while (height > 0) {
                    siblings.add(EMPTY.get(--height));
                }
                return false;
            }
            siblings.add(EMPTY.get(height));
        }
        return true;
    }

    private Bytes heights(TrieLeaf leaf) {
        return Hash.tagged(
                        Domain.MASK,
                        new byte[] {0},
                        secret.toArray(),
                        leaf.hash().toArray())
                .bytes();
    }

    private static int height(Bytes heights, int level) {
        return level < FIRST_MASK ? 0 : heights.at(level - FIRST_MASK) & 0x7f;
    }
}

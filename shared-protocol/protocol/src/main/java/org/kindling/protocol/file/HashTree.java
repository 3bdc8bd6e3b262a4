package org.kindling.protocol.file;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;

/**
 * A part of the Merkle tree of BEP 52: leaves are the SHA-256 of blocks of 16 KiB, and zeros beyond the end of the
 * file. A <em>path</em> is the sibling of a node and those of its ancestors, the lowest first.
 */
public final class HashTree {

    /** The height of the largest file's tree. */
    public static final int HEIGHT_MAX = 22;

    /** The node without any block below it, by its level. */
    private static final List<Hash> PADDING = Stream.iterate(Hash.ZERO, below -> parent(below, below))
            .limit(HEIGHT_MAX + 1)
            .toList();

    private final int lowestLevel;

    /** From the lowest level to the top, without padding. */
    private final List<List<Hash>> levels = new ArrayList<>();

    /** @param nodes at least one */
    private HashTree(List<Hash> nodes, int lowestLevel, int topLevel) {
        this.lowestLevel = lowestLevel;
        levels.add(nodes);
        for (int level = lowestLevel; level < topLevel; level++) {
            List<Hash> parents = new ArrayList<>();
            for (int index = 0; index < levels.get(level - lowestLevel).size(); index += 2) {
                parents.add(parent(node(level, index), node(level, index + 1)));
            }
            levels.add(parents);
        }
    }

    /** The tree of a slice of this level, whose bytes are the first of the array. */
    public static HashTree ofSlice(byte[] bytes, int length, int level) {
        return ofSlice(bytes, 0, length, level);
    }

    /** The same for the bytes from {@code start} (inclusive) to {@code end} (exclusive). */
    public static HashTree ofSlice(byte[] bytes, int start, int end, int level) {
        List<Hash> leaves = new ArrayList<>();
        for (int from = start; from < end; from += Content.BLOCK_BYTES) {
            leaves.add(Hash.sha256(bytes, from, Math.min(end, from + Content.BLOCK_BYTES)));
        }
        return new HashTree(leaves, 0, level);
    }

    /** The tree above the pieces of a file, from the top of each. */
    public static HashTree ofPieces(List<Hash> pieces, int height) {
        return new HashTree(pieces, Math.min(Content.PIECE_LEVEL, height), height);
    }

    public Hash top() {
        return levels.getLast().get(0);
    }

    /** The path from a node to the top; the index counts within this tree. */
    public Bytes path(int level, int index) {
        int length = lowestLevel + levels.size() - 1 - level;
        byte[] path = new byte[length * Hash.SIZE];
        for (int step = 0; step < length; step++) {
            node(level + step, (index >> step) ^ 1).bytes().copyTo(path, step * Hash.SIZE);
        }
        return Bytes.wrap(path);
    }

    /** Whether these bytes are that slice of the content. */
    public static boolean proves(Content content, Slice slice, byte[] bytes, Bytes path) {
        return content.contains(slice)
                && bytes.length == content.length(slice)
                && ofSlice(bytes, bytes.length, slice.level()).isPartOf(content, slice, path);
    }

    /** Whether this is the tree of that slice. */
    public boolean isPartOf(Content content, Slice slice, Bytes path) {
        int length = content.height() - slice.level();
        if (path.size() != length * Hash.SIZE) {
            return false;
        }
        Hash node = top();
        for (int step = 0; step < length; step++) {
            Hash sibling = new Hash(path.slice(step * Hash.SIZE, (step + 1) * Hash.SIZE));
            node = ((slice.index() >> step) & 1) == 0 ? parent(node, sibling) : parent(sibling, node);
        }
        return node.equals(content.root());
    }

    private Hash node(int level, int index) {
        List<Hash> nodes = levels.get(level - lowestLevel);
        return index < nodes.size() ? nodes.get(index) : PADDING.get(level);
    }

    private static Hash parent(Hash left, Hash right) {
        return Hash.sha256(left.bytes().unwrap(), right.bytes().unwrap());
    }
}

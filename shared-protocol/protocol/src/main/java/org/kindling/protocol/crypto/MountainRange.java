package org.kindling.protocol.crypto;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.TreeLevels.NodeHash;

/**
 * An append-only list of hashes, stored as the peaks of a Merkle mountain range (MMR).
 *
 * <p>Immutable; ranges share their older peaks, so appending to a range of a million leaves creates at most twenty
 * nodes and keeps the old range valid. Rationale: competing branches of a chain need one range each, and a header
 * commits to all earlier headers without any peer having to store the whole tree.
 *
 * <p>Peaks are bagged from the right, so the root equals that of the RFC 9162 §2.1.1 tree over the same leaves, hashed
 * in the domain {@link Domain#HISTORY_NODE} with the prefix 0x00 for leaves and 0x01 for inner nodes.
 */
public final class MountainRange {
    /** The empty range; its root is {@link Hash#ZERO}. */
    public static final MountainRange EMPTY = new MountainRange(0, null);

    private static final byte[] LEAF = {0};
    private static final byte[] NODE = {1};
    private static final NodeHash NODES = MountainRange::join;

    /** A peak, linked to the next higher one on its left. */
    private record Peak(Hash hash, @Nullable Peak left) {}

    private final long size;
    private final @Nullable Peak lowest;

    private MountainRange(long size, @Nullable Peak lowest) {
        this.size = size;
        this.lowest = lowest;
    }

    /** The range with these peaks, highest first, as returned by {@link #peaks()}. */
    public static MountainRange ofPeaks(long size, List<Hash> peaks) {
        Check.argument(size >= 0, "the size %s is negative", size);
        Check.argument(
                peaks.size() == Long.bitCount(size), "a range of %s leaves does not have %s peaks", size, peaks.size());
        Peak lowest = null;
        for (Hash hash : peaks) {
            lowest = new Peak(hash, lowest);
        }
        return new MountainRange(size, lowest);
    }

    /** This range with one more leaf. */
    public MountainRange append(Hash leaf) {
        Check.argument(size < Long.MAX_VALUE, "the range is full");
        Hash hash = leafHash(leaf);
        Peak left = lowest;
        for (long rest = size; (rest & 1) == 1 && left != null; rest >>= 1) {
            hash = join(left.hash, hash);
            left = left.left;
        }
        return new MountainRange(size + 1, new Peak(hash, left));
    }

    public Hash root() {
        if (lowest == null) {
            return Hash.ZERO;
        }
        Hash hash = lowest.hash;
        for (Peak peak = lowest.left; peak != null; peak = peak.left) {
            hash = join(peak.hash, hash);
        }
        return hash;
    }

    /** The number of leaves. */
    public long size() {
        return size;
    }

    /** The roots of the perfect subtrees, highest first. */
    public List<Hash> peaks() {
        List<Hash> peaks = new ArrayList<>();
        for (Peak peak = lowest; peak != null; peak = peak.left) {
            peaks.add(0, peak.hash);
        }
        return List.copyOf(peaks);
    }

    /**
     * The inclusion proof of one of these leaves, verifiable with the root and the size of the range.
     *
     * @param index the zero-based position of the leaf in the list
     */
    public static LeafProof inclusionProof(List<Hash> leaves, int index) {
        Check.argument(
                index >= 0 && index < leaves.size(), "leaf %s is out of range for %s leaves", index, leaves.size());
        List<Hash> hashes = leaves.stream().map(MountainRange::leafHash).toList();
        return new LeafProof(
                hashes.get(index), index, leaves.size(), new TreeLevels(hashes, NODES).inclusionProof(index));
    }

    /** Whether an untrusted proof shows that this leaf is in the range with this root and size. */
    public static boolean includes(TreeHead range, Hash leaf, LeafProof proof) {
        return proof.size() == range.size()
                && proof.leafHash().equals(leafHash(leaf))
                && TreeProofs.includes(NODES, proof, range.root());
    }

    /** Compares sizes and peaks, which are equal only for the same leaves in the same order. */
    @Override
    public boolean equals(Object other) {
        return other instanceof MountainRange that && size == that.size && peaks().equals(that.peaks());
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(size) + (lowest == null ? 0 : lowest.hash.hashCode());
    }

    @Override
    public String toString() {
        return "MountainRange[" + size + " leaves, root " + root().shortHex() + "]";
    }

    /** The node of a leaf. */
    public static Hash leafHash(Hash leaf) {
        return Hash.tagged(Domain.HISTORY_NODE, LEAF, leaf.toArray());
    }

    /** The node above two others. */
    public static Hash join(Hash left, Hash right) {
        return Hash.tagged(Domain.HISTORY_NODE, NODE, left.toArray(), right.toArray());
    }
}

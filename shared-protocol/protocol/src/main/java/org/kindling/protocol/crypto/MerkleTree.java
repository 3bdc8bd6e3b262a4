package org.kindling.protocol.crypto;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.TreeLevels.NodeHash;

/**
 * The Merkle tree of RFC 9162 §2.1 (Certificate Transparency) over SHA-256.
 *
 * <p>Leaves are hashed with the prefix 0x00, inner nodes with 0x01. Rationale: an inner node cannot pass as a leaf, and
 * unlike in Bitcoin's tree two different lists of leaves never have the same root (CVE-2012-2459).
 */
public final class MerkleTree {
    private static final byte[] LEAF = {0};
    private static final byte[] NODE = {1};
    private static final NodeHash NODES = MerkleTree::join;

    private MerkleTree() {}

    /** The hash of one leaf: SHA-256 of a zero byte and the leaf. */
    public static Hash leafHash(byte[] leaf) {
        return Hash.sha256(LEAF, leaf);
    }

    /** The root over these leaves; the SHA-256 of the empty string if there are none. */
    public static Hash root(List<Bytes> leaves) {
        return leaves.isEmpty() ? Hash.sha256() : levels(leaves).root();
    }

    /** The root over leaves that are 32-byte hashes, such as transaction ids. */
    public static Hash rootOfHashes(List<Hash> leaves) {
        byte[] nodes = new byte[leaves.size() * Hash.SIZE];
        int count = 0;
        for (Hash leaf : leaves) {
            writeLeafHash(leaf, nodes, count++ * Hash.SIZE);
        }
        return rootOfLeafHashes(nodes);
    }

    /** Writes the {@link #leafHash} of a 32-byte leaf into an array, from this position on. */
    public static void writeLeafHash(Hash leaf, byte[] out, int at) {
        byte[] input = new byte[1 + Hash.SIZE];
        leaf.bytes().copyTo(input, 1);
        Sha256.start().hashInto(input, out, at);
    }

    /**
     * The root over the concatenated hashes of all leaves; overwrites the array.
     *
     * <p>Rationale: every peer computes it for every block before it accepts the block. All nodes are therefore in one
     * array, where each level replaces the one below.
     */
    public static Hash rootOfLeafHashes(byte[] nodes) {
        return rootOfLeafHashes(nodes, 0, new ArrayList<>());
    }

    /** As {@link #inclusionProof}, from the concatenated hashes of all leaves; overwrites the array. */
    public static LeafProof proofOfLeafHashes(byte[] nodes, int index) {
        int count = nodes.length / Hash.SIZE;
        Check.argument(index >= 0 && index < count, "leaf %s is out of range for %s leaves", index, count);
        Hash leaf = node(nodes, index);
        List<Hash> siblings = new ArrayList<>();
        rootOfLeafHashes(nodes, index, siblings);
        return new LeafProof(leaf, index, count, siblings);
    }

    private static Hash node(byte[] nodes, int index) {
        return new Hash(Bytes.wrap(Arrays.copyOfRange(nodes, index * Hash.SIZE, (index + 1) * Hash.SIZE)));
    }

    /** @param siblings receives those on the path from one leaf to the root */
    private static Hash rootOfLeafHashes(byte[] nodes, int leaf, List<Hash> siblings) {
        Check.argument(nodes.length % Hash.SIZE == 0, "%s bytes are no multiple of %s", nodes.length, Hash.SIZE);
        if (nodes.length == 0) {
            return Hash.sha256();
        }
        int count = nodes.length / Hash.SIZE;
        byte[] input = new byte[1 + 2 * Hash.SIZE];
        input[0] = NODE[0];
        Sha256 digest = Sha256.start();
        for (int onPath = leaf; count > 1; onPath /= 2) {
            if ((onPath ^ 1) < count) {
                siblings.add(node(nodes, onPath ^ 1));
            }
            int parents = 0;
            for (int left = 0; left + 1 < count; left += 2) {
                System.arraycopy(nodes, left * Hash.SIZE, input, 1, 2 * Hash.SIZE);
                digest.hashInto(input, nodes, parents++ * Hash.SIZE);
            }
            if (count % 2 == 1) {
                System.arraycopy(nodes, (count - 1) * Hash.SIZE, nodes, parents++ * Hash.SIZE, Hash.SIZE);
            }
            count = parents;
        }
        return node(nodes, 0);
    }

    /**
     * The inclusion proof of one of these leaves.
     *
     * @param index the zero-based position of the leaf in the list
     */
    public static LeafProof inclusionProof(List<Bytes> leaves, int index) {
        Check.argument(
                index >= 0 && index < leaves.size(), "leaf %s is out of range for %s leaves", index, leaves.size());
        Hash leaf = leafHash(leaves.get(index).toArray());
        return new LeafProof(leaf, index, leaves.size(), levels(leaves).inclusionProof(index));
    }

    /** Whether an untrusted proof shows that its leaf is in the tree with this root. */
    public static boolean includes(Hash root, LeafProof proof) {
        return TreeProofs.includes(NODES, proof, root);
    }

    /**
     * The proof that the tree over these leaves extends the tree over the first {@code olderSize} of them.
     *
     * @param olderSize the number of leaves of the older tree, from 1 to all
     */
    public static List<Hash> consistencyProof(List<Bytes> leaves, int olderSize) {
        Check.argument(
                olderSize > 0 && olderSize <= leaves.size(),
                "an older tree of %s leaves, not 1..%s",
                olderSize,
                leaves.size());
        return levels(leaves).consistencyProof(olderSize);
    }

    /** Whether an untrusted proof shows that the newer tree starts with all leaves of the older one. */
    public static boolean extend(TreeHead older, TreeHead newer, List<Hash> proof) {
        return TreeProofs.extend(NODES, older, newer, proof);
    }

    private static TreeLevels levels(List<Bytes> leaves) {
        return new TreeLevels(
                leaves.stream().map(leaf -> leafHash(leaf.toArray())).toList(), NODES);
    }

    private static Hash join(Hash left, Hash right) {
        return Hash.sha256(NODE, left.toArray(), right.toArray());
    }
}

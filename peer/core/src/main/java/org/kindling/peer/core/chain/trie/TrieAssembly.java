package org.kindling.peer.core.chain.trie;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.message.SnapshotStep;

/** Builds the trie with a known root from chunks. Each is verified on arrival, so it may come from any source. */
public final class TrieAssembly {
    /** Deeper than any subtree with more accounts than a chunk has, and less deep than any mask. */
    private static final int DEPTH_MAX = 48;

    /** The hashes of the missing subtrees, by path. */
    private final NavigableMap<Long, Hash> missing = new TreeMap<>();

    private final Map<Long, TrieNode> complete = new TreeMap<>();
    private final Set<Long> halved = new TreeSet<>();

    private final Bytes secret;

    /** Null until a chunk has shown that the trie is masked. */
    private @Nullable Masks masks;

    /** @param secret that of the spec */
    public TrieAssembly(Hash root, Bytes secret) {
        this.secret = secret;
        expect(SnapshotStep.GetChunk.ROOT, root);
    }

    private void expect(long path, Hash hash) {
        if (!hash.equals(Hash.ZERO)) {
            missing.put(path, hash);
        }
    }

    static int depth(long path) {
        return Long.SIZE - 1 - Long.numberOfLeadingZeros(path);
    }

    /** The paths of the chunks that can be verified next. */
    public Set<Long> missing() {
        return Collections.unmodifiableSet(missing.keySet());
    }

    /** The share of the trie that is here, 0 to 1. */
    public double progress() {
        return 1
                - missing.keySet().stream()
                        .mapToDouble(path -> Math.scalb(1.0, -depth(path)))
                        .sum();
    }

    /** @return false if the chunk is false; one that is not missing changes nothing */
    public boolean add(SnapshotStep.Chunk chunk) {
        long path = chunk.name().path();
        Hash expected = missing.get(path);
        if (expected == null) {
            return true;
        }
        boolean isTrue = chunk.halves().isEmpty()
                ? addAccounts(path, expected, chunk.accounts())
                : addHalves(path, expected, chunk.halves());
        if (isTrue) {
            missing.remove(path);
        }
        return isTrue;
    }

    private boolean addHalves(long path, Hash expected, List<Hash> halves) {
        if (depth(path) >= DEPTH_MAX
                || !TrieBranch.join(halves.get(0), halves.get(1)).equals(expected)) {
            return false;
        }
        halved.add(path);
        expect(2 * path, halves.get(0));
        expect(2 * path + 1, halves.get(1));
        return true;
    }

    /** Rationale for the check of paths and order: without it, two leaves might never part. */
    private boolean addAccounts(long path, Hash expected, List<SnapshotStep.Entry> accounts) {
        int depth = depth(path);
        List<TrieLeaf> leaves = new ArrayList<>(accounts.size());
        for (SnapshotStep.Entry entry : accounts) {
            TrieLeaf leaf = new TrieLeaf(entry.address(), entry.account());
            long own = SnapshotStep.GetChunk.ROOT;
            for (int bit = 0; bit < depth; bit++) {
                own = own << 1 | leaf.keyBit(bit);
            }
            if (own != path || !leaves.isEmpty() && TrieLeaf.compare(leaves.getLast(), leaf) >= 0) {
                return false;
            }
            leaves.add(leaf);
        }
        TrieNode node = TrieNode.over(leaves, depth);
        Masks tried = masks;
        if (complete.isEmpty() && !TrieNode.hashOf(node, null, depth).equals(expected)) {
            tried = new Masks(secret);
            node = TrieNode.unhashed(node);
        }
        if (node == null || !TrieNode.hashOf(node, tried, depth).equals(expected)) {
            return false;
        }
        masks = tried;
        complete.put(path, node);
        return true;
    }

    /** The whole trie, once no chunk is missing. */
    public Optional<StateTrie> trie() {
        return missing.isEmpty()
                ? Optional.of(new StateTrie(node(SnapshotStep.GetChunk.ROOT), masks))
                : Optional.empty();
    }

    /** A source can send halves even for one masked leaf. */
    private @Nullable TrieNode node(long path) {
        return halved.contains(path) ? TrieNode.joined(node(2 * path), node(2 * path + 1)) : complete.get(path);
    }
}

package org.kindling.protocol.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;

/** Inclusion and consistency proofs of RFC 9162 §2.1 for all small trees: valid ones, and every kind of defect. */
class MerkleProofsTest {
    private static final int SIZE_MAX = 17;
    private static final Hash NO_LEAVES = MerkleTree.root(List.of());
    private static final Hash OTHER = Hash.sha256(new byte[] {42});

    private record Inclusion(Hash root, LeafProof proof) {
        boolean isAccepted() {
            return MerkleTree.includes(root, proof);
        }

        Inclusion with(Hash otherRoot, Hash leaf) {
            return new Inclusion(otherRoot, new LeafProof(leaf, proof.index(), proof.size(), proof.siblings()));
        }

        Inclusion at(long index, long size) {
            return new Inclusion(root, new LeafProof(proof.leafHash(), index, size, proof.siblings()));
        }

        Inclusion with(List<Hash> siblings) {
            return new Inclusion(root, new LeafProof(proof.leafHash(), proof.index(), proof.size(), siblings));
        }
    }

    private record Consistency(TreeHead older, TreeHead newer, List<Hash> proof) {
        boolean isAccepted() {
            return MerkleTree.extend(older, newer, proof);
        }

        Consistency with(List<Hash> otherProof) {
            return new Consistency(older, newer, otherProof);
        }

        Consistency withSizes(long olderSize, long newerSize) {
            return new Consistency(new TreeHead(olderSize, older.root()), new TreeHead(newerSize, newer.root()), proof);
        }

        Consistency withRoots(Hash olderRoot, Hash newerRoot) {
            return new Consistency(new TreeHead(older.size(), olderRoot), new TreeHead(newer.size(), newerRoot), proof);
        }
    }

    @Test
    void inclusionProofsMatchTheDefinitionAndNoDefectiveOneIsAccepted() {
        for (int size = 1; size <= SIZE_MAX; size++) {
            List<Bytes> leaves = leaves(size);
            for (int index = 0; index < size; index++) {
                LeafProof proof = MerkleTree.inclusionProof(leaves, index);
                Inclusion valid = new Inclusion(MerkleTree.root(leaves), proof);

                assertThat(proof.siblings()).isEqualTo(path(index, leaves));
                assertThat(valid.isAccepted()).isTrue();
                defective(valid)
                        .forEach((defect, inclusion) -> assertThat(inclusion.isAccepted())
                                .as("%s in %s", defect, valid)
                                .isFalse());
            }
        }
    }

    @Test
    void consistencyProofsMatchTheDefinitionAndNoDefectiveOneIsAccepted() {
        for (int size = 1; size <= SIZE_MAX; size++) {
            List<Bytes> leaves = leaves(size);
            for (int older = 1; older <= size; older++) {
                List<Hash> proof = MerkleTree.consistencyProof(leaves, older);
                Consistency valid = new Consistency(head(older), head(size), proof);

                assertThat(proof).isEqualTo(subproof(older, leaves, true));
                assertThat(valid.isAccepted()).isTrue();
                defective(valid)
                        .forEach((defect, consistency) -> assertThat(consistency.isAccepted())
                                .as("%s in %s", defect, valid)
                                .isFalse());
            }
        }
    }

    @Test
    void emptyTreesProveNothing() {
        TreeHead empty = new TreeHead(0, NO_LEAVES);

        assertThat(MerkleTree.extend(empty, empty, List.of())).isFalse();
        assertThat(MerkleTree.extend(empty, head(1), List.of())).isFalse();
        assertThat(MerkleTree.extend(empty, head(1), List.of(OTHER))).isFalse();
        assertThat(MerkleTree.includes(NO_LEAVES, new LeafProof(NO_LEAVES, 0, 0, List.of())))
                .isFalse();
    }

    private static Map<String, Inclusion> defective(Inclusion valid) {
        Hash root = valid.root();
        Hash leaf = valid.proof().leafHash();
        long index = valid.proof().index();
        long size = valid.proof().size();
        Map<String, Inclusion> defective = new LinkedHashMap<>();
        defective.put("root of no leaves", valid.with(NO_LEAVES, leaf));
        defective.put("other root", valid.with(OTHER, leaf));
        defective.put("other leaf", valid.with(root, OTHER));
        defective.put("empty leaf", valid.with(root, MerkleTree.leafHash(new byte[0])));
        defective.put("other leaf, root of no leaves", valid.with(NO_LEAVES, OTHER));
        defective.put("next index", valid.at(index + 1, size));
        defective.put("previous index", valid.at(index - 1, size));
        defective.put("index of the neighbouring pair", valid.at(index ^ 2, size));
        defective.put("index beyond the tree", valid.at(size, size));
        defective.put("doubled size", valid.at(index, 2 * size));
        defective.put("halved size", valid.at(index, size / 2));
        defectiveLists(valid.proof().siblings(), root, leaf)
                .forEach((defect, siblings) -> defective.put(defect, valid.with(siblings)));
        return defective;
    }

    private static Map<String, Consistency> defective(Consistency valid) {
        Hash older = valid.older().root();
        Hash newer = valid.newer().root();
        long olderSize = valid.older().size();
        long newerSize = valid.newer().size();
        Map<String, Consistency> defective = new LinkedHashMap<>();
        defective.put("other older root", valid.withRoots(OTHER, newer));
        defective.put("other newer root", valid.withRoots(older, OTHER));
        defective.put("older size plus one", valid.withSizes(olderSize + 1, newerSize));
        defective.put("older size minus one", valid.withSizes(olderSize - 1, newerSize));
        defective.put("older size with another bit", valid.withSizes(olderSize ^ 2, newerSize));
        defective.put("older size zero", valid.withSizes(0, newerSize));
        defective.put("doubled newer size", valid.withSizes(olderSize, 2 * newerSize));
        defective.put("halved newer size", valid.withSizes(olderSize, newerSize / 2));
        if (olderSize < newerSize) {
            defective.put("swapped roots", valid.withRoots(newer, older));
            defective.put("swapped sizes", valid.withSizes(newerSize, olderSize));
            defective.put(
                    "swapped trees",
                    new Consistency(/* older= */ valid.newer(), /* newer= */ valid.older(), valid.proof()));
            defective.put("no proof", valid.with(List.of()));
        }
        defectiveLists(valid.proof(), older, newer)
                .forEach((defect, proof) -> defective.put(defect, valid.with(proof)));
        return defective;
    }

    /** The list with each hash changed, removed or repeated, and with others added at every position. */
    private static Map<String, List<Hash>> defectiveLists(List<Hash> valid, Hash... others) {
        Map<String, List<Hash>> defective = new LinkedHashMap<>();
        for (int at = 0; at < valid.size(); at++) {
            List<Hash> changed = new ArrayList<>(valid);
            changed.set(at, flipped(valid.get(at)));
            defective.put("changed bit in hash " + at, changed);
            List<Hash> shorter = new ArrayList<>(valid);
            shorter.remove(at);
            defective.put("missing hash " + at, shorter);
            defective.put("repeated hash " + at, inserted(valid, at, valid.get(at)));
        }
        for (int at = 0; at <= valid.size(); at++) {
            defective.put("unrelated hash at " + at, inserted(valid, at, OTHER));
            for (int other = 0; other < others.length; other++) {
                defective.put("hash of the claim " + other + " at " + at, inserted(valid, at, others[other]));
            }
        }
        return defective;
    }

    private static List<Hash> inserted(List<Hash> list, int at, Hash hash) {
        List<Hash> longer = new ArrayList<>(list);
        longer.add(at, hash);
        return longer;
    }

    private static Hash flipped(Hash hash) {
        byte[] bytes = hash.toArray();
        bytes[0] ^= 8;
        return Hash.of(bytes);
    }

    /** PATH of RFC 9162 §2.1.3.1, implemented literally. */
    private static List<Hash> path(int index, List<Bytes> leaves) {
        if (leaves.size() == 1) {
            return List.of();
        }
        int split = Integer.highestOneBit(leaves.size() - 1);
        List<Bytes> left = leaves.subList(0, split);
        List<Bytes> right = leaves.subList(split, leaves.size());
        return index < split
                ? followedBy(path(index, left), MerkleTreeTest.defined(right))
                : followedBy(path(index - split, right), MerkleTreeTest.defined(left));
    }

    /** SUBPROOF of RFC 9162 §2.1.4.1, implemented literally. */
    private static List<Hash> subproof(int older, List<Bytes> leaves, boolean isKnown) {
        if (older == leaves.size()) {
            return isKnown ? List.of() : List.of(MerkleTreeTest.defined(leaves));
        }
        int split = Integer.highestOneBit(leaves.size() - 1);
        List<Bytes> left = leaves.subList(0, split);
        List<Bytes> right = leaves.subList(split, leaves.size());
        return older <= split
                ? followedBy(subproof(older, left, isKnown), MerkleTreeTest.defined(right))
                : followedBy(subproof(older - split, right, false), MerkleTreeTest.defined(left));
    }

    private static List<Hash> followedBy(List<Hash> list, Hash last) {
        return inserted(list, list.size(), last);
    }

    private static TreeHead head(int size) {
        return new TreeHead(size, MerkleTreeTest.defined(leaves(size)));
    }

    private static List<Bytes> leaves(int size) {
        return IntStream.range(0, size).mapToObj(leaf -> Bytes.of((byte) leaf)).toList();
    }
}

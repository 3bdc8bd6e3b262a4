package org.kindling.protocol.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;

final class HashTreeTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 16_384, 16_385, 100_000, 262_144, 262_145, 600_000})
    void eachSliceIsProvenByItsPathAndNothingElseIs(int size) {
        byte[] all = FileVectorsTest.bytes(size);
        Content content = FileVectorsTest.entry("a", size).content();
        HashTree tree = HashTree.ofSlice(all, size, content.height());
        for (int level = 0; level <= content.piece(0).level(); level++) {
            for (int index = 0; content.contains(new Slice(level, index)); index++) {
                Slice slice = new Slice(level, index);
                int from = (int) slice.offset();
                byte[] bytes = Arrays.copyOfRange(all, from, from + content.length(slice));
                Bytes path = tree.path(level, index);

                assertThat(HashTree.proves(content, slice, bytes, path))
                        .as("%s", slice)
                        .isTrue();
                assertThat(List.of(
                                HashTree.proves(content, slice, changed(bytes), path),
                                HashTree.proves(content, slice, Arrays.copyOf(bytes, bytes.length + 1), path),
                                HashTree.proves(content, new Slice(level, index ^ 1), bytes, path),
                                HashTree.proves(content, slice, bytes, path.concat(Hash.ZERO.bytes())),
                                !path.isEmpty()
                                        && HashTree.proves(content, slice, bytes, Bytes.wrap(changed(path.toArray())))))
                        .as("forgeries of %s", slice)
                        .containsOnly(false);
            }
        }
    }

    @Test
    void theLeavesOfAFileDoNotPassForItsBytes() {
        byte[] all = FileVectorsTest.bytes(2 * Content.BLOCK_BYTES);
        Content content = FileVectorsTest.entry("a", all.length).content();
        HashTree tree = HashTree.ofSlice(all, all.length, 1);
        byte[] leaves = tree.path(0, 1).concat(tree.path(0, 0)).toArray();
        Content twin =
                new FileHasher().add(leaves, 0, leaves.length).finish("b").content();

        assertThat(twin.root()).isEqualTo(content.root());
        assertThat(twin.id()).isNotEqualTo(content.id());
        assertThat(HashTree.proves(content, content.piece(0), leaves, Bytes.EMPTY))
                .isFalse();
    }

    private static byte[] changed(byte[] bytes) {
        byte[] other = bytes.clone();
        other[other.length - 1] ^= 1;
        return other;
    }
}

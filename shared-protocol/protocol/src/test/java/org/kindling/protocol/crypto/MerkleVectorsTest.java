package org.kindling.protocol.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the proofs in {@code merkle/inclusion.json} and {@code merkle/consistency.json} of a directory with external
 * vectors (the format of transparency-dev/merkle). Runs if the system property {@code kindling.vectors} names
 * the directory.
 */
@Tag("vectors")
class MerkleVectorsTest {
    private static final int LEAF = 0;
    private static final int ROOT = 1;
    private static final int STEP = 2;

    @Test
    void inclusionProofsMatchTheVectors() throws IOException {
        JsonNode vectors = vectors("inclusion");

        List<String> wrong = disagreements(vectors, MerkleVectorsTest::included);

        assertThat(vectors).isNotEmpty();
        assertThat(wrong).isEmpty();
    }

    @Test
    void consistencyProofsMatchTheVectors() throws IOException {
        JsonNode vectors = vectors("consistency");

        List<String> wrong = disagreements(vectors, MerkleVectorsTest::consistent);

        assertThat(vectors).isNotEmpty();
        assertThat(wrong).isEmpty();
    }

    /** The names of the vectors whose expected result differs from the actual one. */
    private static List<String> disagreements(JsonNode vectors, Predicate<JsonNode> verifier) {
        List<String> wrong = new ArrayList<>();
        vectors.properties().forEach(vector -> {
            if (verifier.test(vector.getValue())
                    == vector.getValue().get("wantErr").asBoolean()) {
                wrong.add(vector.getKey());
            }
        });
        return wrong;
    }

    private static boolean included(JsonNode vector) {
        long index = number(vector.get("leafIdx"));
        long size = number(vector.get("treeSize"));
        LeafProof proof = new LeafProof(hash(vector.get("leafHash"), LEAF), index, size, hashes(vector.get("proof")));
        return MerkleTree.includes(hash(vector.get("root"), ROOT), proof);
    }

    private static boolean consistent(JsonNode vector) {
        TreeHead older = new TreeHead(number(vector.get("size1")), hash(vector.get("root1"), ROOT));
        TreeHead newer = new TreeHead(number(vector.get("size2")), hash(vector.get("root2"), ROOT));
        return MerkleTree.extend(older, newer, hashes(vector.get("proof")));
    }

    /** An unsigned 64-bit number; the upper half becomes negative. */
    private static long number(JsonNode number) {
        return number.bigIntegerValue().longValue();
    }

    /** Text that is not 32 bytes long becomes a hash that differs between the parts of a proof. */
    private static Hash hash(JsonNode base64, int part) {
        byte[] bytes = Base64.getDecoder().decode(base64.asText(""));
        return bytes.length == Hash.SIZE ? Hash.of(bytes) : Hash.sha256(new byte[] {(byte) part}, bytes);
    }

    private static List<Hash> hashes(JsonNode list) {
        List<Hash> hashes = new ArrayList<>();
        list.forEach(item -> hashes.add(hash(item, STEP)));
        return hashes;
    }

    private static JsonNode vectors(String name) throws IOException {
        String directory = System.getProperty("kindling.vectors", "");
        Path file = Path.of(directory, "merkle", name + ".json");

        return new ObjectMapper().readTree(file.toFile());
    }
}

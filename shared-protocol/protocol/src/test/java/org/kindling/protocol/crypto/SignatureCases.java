package org.kindling.protocol.crypto;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.kindling.protocol.Bytes;

/** Every case of the golden file: the vectors of RFC 8032, then the generated ones. */
final class SignatureCases {
    private static final List<SignatureCase> ALL = generate();

    private SignatureCases() {}

    static List<SignatureCase> all() {
        return ALL;
    }

    private static List<SignatureCase> generate() {
        List<SignatureCase> cases = new ArrayList<>();
        for (JsonNode test : standard()) {
            cases.add(SignatureCase.of(
                    "rfc8032-" + test.get("name").asText(),
                    bytes(test.get("pub_key")),
                    bytes(test.get("message")),
                    bytes(test.get("signature"))));
        }
        cases.addAll(ValidSignatures.all());
        cases.addAll(CraftedSignatures.all());
        cases.addAll(MalformedSignatures.all());
        DisputedSignature.all().forEach(disputed -> cases.add(disputed.test()));
        return List.copyOf(cases);
    }

    /** The vectors of RFC 8032 §7.1. */
    static JsonNode standard() {
        try (InputStream file = SignatureCases.class.getResourceAsStream("/vectors/ed25519/rfc8032.json")) {
            return new ObjectMapper().readTree(Objects.requireNonNull(file));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    static byte[] bytes(JsonNode hex) {
        return Bytes.fromHex(hex.asText()).toArray();
    }
}

package org.kindling.protocol.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.kindling.protocol.Bytes;

class SignatureGoldenTest {
    static List<SignatureProvider> providers() {
        return SignatureRule.available();
    }

    @Test
    void theSamplesForOtherImplementationsAreCurrent() {
        assertThat(GoldenVerdicts.inFile("samples.txt")).isEqualTo(GoldenVerdicts.samples());
    }

    @ParameterizedTest
    @MethodSource("providers")
    void everyProviderGivesTheGoldenVerdicts(SignatureProvider provider) {
        assertThat(GoldenVerdicts.of(SignatureRule.using(provider)))
                .containsExactlyElementsOf(GoldenVerdicts.inFile("golden.txt"));
    }

    @Test
    void onlyValidSignaturesAreAccepted() {
        assertThat(GoldenVerdicts.inFile("golden.txt"))
                .allSatisfy(line -> assertThat(line.endsWith(" " + Verdict.ACCEPTED))
                        .as(line)
                        .isEqualTo(line.matches("(rfc8032-|valid-|crafted-honest ).*")));
    }

    @Test
    void everyVerdictOccursInTheGoldenFile() {
        String golden = String.join("\n", GoldenVerdicts.inFile("golden.txt"));

        assertThat(Verdict.values()).allSatisfy(verdict -> assertThat(golden).contains(" " + verdict));
    }

    @Test
    void disputedSignaturesAreAcceptedByLenientVerifiersAndRefusedByTheRule() {
        SignatureRule rule = SignatureRule.best();

        assertThat(DisputedSignature.all()).allSatisfy(disputed -> {
            SignatureCase test = disputed.test();
            assertThat(disputed.acceptedBy().accepts(test)).as(test.id()).isTrue();
            assertThat(disputed.refusedBy()).noneMatch(verifier -> verifier.accepts(test));
            assertThat(test.judgedBy(rule).isAccepted()).as(test.id()).isFalse();
        });
    }

    @Test
    void signaturesMatchTheVectorsOfTheStandard() {
        for (JsonNode vector : SignatureCases.standard()) {
            KeyPair keys = KeyPair.fromSeed(Bytes.fromHex(vector.get("seed").asText()));

            Signature signature = keys.sign(SignatureCases.bytes(vector.get("message")));

            assertThat(keys.publicKey().hex()).isEqualTo(vector.get("pub_key").asText());
            assertThat(signature.hex()).isEqualTo(vector.get("signature").asText());
        }
    }

    @Test
    void signaturesMatchTheDefinition() {
        for (int length : ValidSignatures.LENGTHS) {
            Bytes seed = ValidSignatures.seed(length);
            byte[] message = ValidSignatures.message(length);

            byte[] signature = KeyPair.fromSeed(seed).sign(message).toArray();

            assertThat(signature).isEqualTo(Ed25519Key.fromSeed(seed).sign(message));
        }
    }

    @Test
    void bothProvidersAreTestedWhereBothRun() {
        boolean linuxOnIntel = System.getProperty("os.name").equals("Linux")
                && System.getProperty("os.arch").equals("amd64");
        assumeTrue(linuxOnIntel, "the native provider is built in for Linux on x86-64 only");

        assertThat(providers()).extracting(SignatureProvider::name).containsExactly("accp", "bouncycastle");
    }
}

package org.kindling.protocol.proof;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Validators;
import org.kindling.protocol.ledger.Voting;

/** Any input is refused, or is read as a value that is written in the same way. */
class ProofFuzzTest {
    @FuzzTest(maxDuration = "60s")
    void proof(byte[] bytes) {
        try {
            LedgerProof proof = ProofCodec.decode(bytes);
            assertThat(ProofCodec.encode(proof)).isEqualTo(bytes);
            Trust.inFounders(proof.charter().orElse(new ProofSamples(Voting.Stall.WAIT).charter))
                    .verify(proof, SignatureRule.best());
        } catch (MalformedException | ProofRefused refused) {
            assertThat(refused.getMessage()).isNotBlank();
        }
    }

    @FuzzTest(maxDuration = "60s")
    void finalityImage(byte[] bytes) {
        Validators before = ProofSamples.validators(1);
        try {
            assertThat(PendingStakes.applied(before, Bytes.of(bytes), Slot.of(10))
                            .keys())
                    .containsAll(before.keys());
        } catch (IllegalArgumentException | ArithmeticException refused) {
            assertThat(refused.getMessage()).isNotBlank();
        }
    }

    @Test
    void changedImagesAreReadOrRefused() {
        Random random = new Random(1);
        for (int run = 0; run < 2_000; run++) {
            byte[] image = ProofSamples.image(10).toArray();
            image[random.nextInt(image.length)] = (byte) random.nextInt();
            finalityImage(random.nextBoolean() ? image : Arrays.copyOf(image, random.nextInt(image.length)));
        }
    }

    @FuzzTest(maxDuration = "60s")
    void link(byte[] bytes) {
        // With a right checksum, or no input would get behind it.
        Bytes content = Bytes.of(bytes)
                .concat(Hash.tagged(Domain.WALLET_LINK, bytes).bytes().slice(0, 4));
        String text = "#join=" + Base64.getUrlEncoder().withoutPadding().encodeToString(content.toArray());
        try {
            assertThat(WalletLink.parse(text).text()).endsWith(text);
        } catch (MalformedException refused) {
            assertThat(refused.getMessage()).isNotBlank();
        }
    }

    @FuzzTest(maxDuration = "60s")
    void mailAroundALink(byte[] bytes) {
        String mail = new String(bytes, StandardCharsets.UTF_8);
        WalletLink link = ProofSamples.link();
        try {
            assertThat(WalletLink.parse(link.text() + "\n" + mail)).isEqualTo(link);
        } catch (MalformedException refused) {
            throw new AssertionError("what follows a link must not hide it", refused);
        }
    }

    @FuzzTest(maxDuration = "60s")
    void amount(byte[] bytes) {
        Unit unit = new Unit("EUR", bytes.length % (Unit.DECIMALS_MAX + 1));
        long units;
        try {
            units = unit.parse(new String(bytes, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException refused) {
            return;
        }
        assertThat(unit.parse(unit.text(units))).isEqualTo(units);
    }
}

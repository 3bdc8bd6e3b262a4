package org.kindling.protocol.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Samples;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Recovery;

class ClaimTest {
    private static final NetworkSecret SECRET =
            new NetworkSecret(Samples.hash(1).bytes());
    private static final NetworkId NETWORK = Samples.spec().id();
    private static final PublicKey ANNA = Samples.key(1).publicKey();
    private static final PublicKey BEN = Samples.key(2).publicKey();
    private static final Carrier CARRIER = Carrier.of(NETWORK, ANNA, Samples.key(3), Samples.NOW_MILLIS);
    private static final int CONTENT_BYTES = 640;

    private static Claim largest() {
        Grant.Content content = new Grant.Content(
                NETWORK,
                MembershipSamples.invitationKey().publicKey(),
                MemberRole.ADMIN,
                Grant.USES_MAX,
                Height.of(Amount.MAX_UNITS),
                "n".repeat(Grant.NAME_BYTES_MAX));
        Grant grant = new Grant(
                content,
                Stream.of(4, 5, 6)
                        .map(number -> content.sign(Samples.key(number)))
                        .sorted(Comparator.comparing(Recovery.Approval::operator))
                        .toList());
        return new Claim(
                Optional.of(Credential.of(grant, MembershipSamples.invitationKey(), ANNA)), Optional.of(CARRIER), true);
    }

    @Test
    void theLargestClaimFitsAProof() {
        assertThat(SECRET.open(ANNA, BEN, SECRET.proof(ANNA, BEN, largest()))).contains(largest());
    }

    @Test
    void aProofOfAnEarlierReleaseClaimsOnlyItsCredential() {
        Optional<Credential> credential = largest().credential();

        assertThat(SECRET.open(ANNA, BEN, SECRET.proof(ANNA, BEN, credential)))
                .contains(new Claim(credential, Optional.empty(), false));
    }

    @Test
    void aCarrierStatementHoldsForOneNodeInOneNetwork() {
        Claim copied = new Claim(Optional.empty(), Optional.of(CARRIER), false);
        Carrier shownByBen = SECRET.open(BEN, ANNA, SECRET.proof(BEN, ANNA, copied))
                .flatMap(Claim::carrier)
                .orElseThrow();

        assertThat(CARRIER.isTrulySigned(NETWORK, SignatureRule.best())).isTrue();
        assertThat(shownByBen.isTrulySigned(NETWORK, SignatureRule.best())).isFalse();
        assertThat(CARRIER.isTrulySigned(Samples.stakeSpec().id(), SignatureRule.best()))
                .isFalse();
    }

    @Test
    void changedBytesAreRefusedOrReadAsAClaim() {
        SplittableRandom random = new SplittableRandom(1);
        ByteBuffer valid = ByteBuffer.allocate(CONTENT_BYTES);
        largest().write(valid);

        for (int i = 0; i < 5_000; i++) {
            byte[] bytes =
                    Arrays.copyOf(valid.array(), CONTENT_BYTES - random.nextInt(2) * random.nextInt(CONTENT_BYTES));
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            whatIsReadSurvivesARoundTrip(bytes);
        }
    }

    @FuzzTest(maxDuration = "60s")
    void whatIsReadSurvivesARoundTrip(byte[] bytes) {
        Claim.read(ByteBuffer.wrap(bytes), ANNA).ifPresent(claim -> {
            ByteBuffer again = ByteBuffer.allocate(bytes.length);
            claim.write(again);
            assertThat(Claim.read(again.rewind(), ANNA)).contains(claim);
        });
    }
}

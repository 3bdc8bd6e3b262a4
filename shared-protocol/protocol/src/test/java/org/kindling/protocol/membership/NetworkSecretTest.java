package org.kindling.protocol.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Samples;
import org.kindling.protocol.crypto.PublicKey;

class NetworkSecretTest {
    private static final NetworkSecret SECRET =
            new NetworkSecret(Samples.hash(1).bytes());
    private static final PublicKey ANNA = Samples.key(1).publicKey();
    private static final PublicKey BEN = Samples.key(2).publicKey();
    private static final Optional<Credential> CREDENTIAL =
            Optional.of(Credential.of(MembershipSamples.grant(), MembershipSamples.invitationKey(), ANNA));

    @Test
    void aProofShowsTheCredentialToItsReceiver() {
        assertThat(SECRET.verify(ANNA, BEN, SECRET.proof(ANNA, BEN, CREDENTIAL)))
                .contains(CREDENTIAL);
        assertThat(SECRET.verify(ANNA, BEN, SECRET.proof(ANNA, BEN, Optional.empty())))
                .contains(Optional.empty());
    }

    @Test
    void allProofsHaveOneLength() {
        assertThat(SECRET.proof(ANNA, BEN, CREDENTIAL).size()).isEqualTo(NetworkSecret.PROOF_BYTES);
        assertThat(SECRET.proof(ANNA, BEN, Optional.empty()).size()).isEqualTo(NetworkSecret.PROOF_BYTES);
    }

    @Test
    void aProofIsOfNoUseToAnyoneElse() {
        Bytes proof = SECRET.proof(ANNA, BEN, CREDENTIAL);

        assertThat(SECRET.verify(BEN, ANNA, proof)).isEmpty();
        assertThat(SECRET.verify(Samples.key(3).publicKey(), BEN, proof)).isEmpty();
        assertThat(new NetworkSecret(Samples.hash(2).bytes()).verify(ANNA, BEN, proof))
                .isEmpty();
    }

    @Test
    void everyChangedByteSpoilsAProof() {
        byte[] proof = SECRET.proof(ANNA, BEN, CREDENTIAL).toArray();
        for (int at = 0; at < proof.length; at++) {
            proof[at]++;
            assertThat(SECRET.verify(ANNA, BEN, Bytes.of(proof)))
                    .as("byte %s", at)
                    .isEmpty();
            proof[at]--;
        }
    }

    @Test
    void trackersDoNotLearnTheNetworkId() {
        assertThat(SECRET.alias(Samples.spec().id()))
                .isNotEqualTo(Samples.spec().id());
        assertThat(MembershipSamples.privateSpec().announcedId())
                .isNotEqualTo(MembershipSamples.privateSpec().id());
        assertThat(Samples.spec().announcedId()).isEqualTo(Samples.spec().id());
    }
}

package org.kindling.protocol.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Samples;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Voting;

final class WalletLinkTest {
    private static final WalletUrl PEER = new WalletUrl("https://club.example");

    private final ProofSamples chain = new ProofSamples(Voting.Stall.WAIT);

    @Test
    void aLinkWithoutAnElectorateTrustsTheFoundersOfItsOwnNetworkOnly() throws Exception {
        WalletLink link = WalletLink.parse(
                WalletLink.of(chain.charter, List.of(PEER), Optional.empty()).text());
        LedgerProof proof = ProofSamples.withoutEvidence();
        Charter other = new ProofSamples(Voting.Stall.LEAK).charter;

        assertThat(link.trust(proof)).isEqualTo(Trust.inFounders(chain.charter));
        assertThatThrownBy(() -> link.trust(proof.with(Optional.of(other), List.of(), List.of())))
                .isInstanceOfSatisfying(
                        ProofRefused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(ProofRefused.Reason.OTHER_NETWORK));
    }

    @Test
    void aLinkWithLaterValidatorsDoesNotTrustTheFounders() throws ProofRefused {
        Hash later = Electorate.of(ProofSamples.validators(5)).root();

        assertThat(ProofSamples.link().trust(ProofSamples.withoutEvidence()))
                .isEqualTo(new Trust(chain.charter, later, Optional.empty(), Slot.of(30)));
    }

    @Test
    void aLinkNamesOneToFourPeers() {
        assertThat(WalletLink.of(chain.charter, Collections.nCopies(5, PEER), Optional.empty())
                        .peers())
                .hasSize(4);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> WalletLink.of(chain.charter, List.of(), Optional.empty()));
    }

    @Test
    void aLinkIsRecognisedAlsoIfItIsCutOrHasLostItsEqualsSign() {
        String text = ProofSamples.link().text();

        assertThat(WalletLink.isIn(text.substring(0, 40))).isTrue();
        assertThat(WalletLink.isIn(text.replace("=", ""))).isTrue();
        assertThat(WalletLink.isIn(PEER.text())).isFalse();
    }

    @Test
    void aSignInIsBoundToTheNetworkTheAccountAndThePeer() {
        Hash fingerprint = chain.charter.fingerprint();
        PublicKey account = Samples.key(1).publicKey();
        byte[] end = "https://club.example 42".getBytes(StandardCharsets.UTF_8);

        assertThat(new SignIn(fingerprint, PEER, "42", account).digest())
                .isEqualTo(Hash.tagged(Domain.SIGN_IN, fingerprint.toArray(), account.toArray(), end));
    }
}

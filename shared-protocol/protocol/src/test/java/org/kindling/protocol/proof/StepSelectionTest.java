package org.kindling.protocol.proof;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Voting;

/** The founders are the validators 1 to 4, and each certificate is ten slots after the one before it. */
final class StepSelectionTest {
    private final ProofSamples chain = new ProofSamples(Voting.Stall.WAIT);

    private LedgerProof signedBy(int... validators) {
        return chain.proof(Electorate.of(ProofSamples.validators(validators)), validators);
    }

    private void replaceThreeValidatorsInTurn() {
        for (int first = 1; first <= 3; first++) {
            chain.change(
                    IntStream.range(first, first + 4).toArray(),
                    IntStream.range(first + 1, first + 5).toArray());
        }
    }

    private List<ValidatorStep> chosen(ProofRequest request, LedgerProof proof) {
        return StepSelection.of(
                chain.charter, request, chain.steps, proof.finality().orElseThrow());
    }

    private static ProofRequest unnamed(long since) {
        return new ProofRequest(Slot.of(since), Optional.empty(), /* readsEvidence= */ true);
    }

    private static List<Long> slots(List<ValidatorStep> steps) {
        return steps.stream().map(step -> step.slot().value()).toList();
    }

    @Test
    void aCertificateIsLeftOutIfTheClientAcceptsALaterOne() {
        replaceThreeValidatorsInTurn();

        assertThat(slots(signedBy(4, 5, 6, 7).steps())).containsExactly(30L);
    }

    @Test
    void aClientThatTrustsTheLastElectorateNeedsNoStep() {
        chain.change(new int[] {1, 2, 3, 4}, new int[] {5});
        chain.change(new int[] {5}, new int[] {1, 2, 3, 4});
        LedgerProof proof = signedBy(1, 2, 3, 4);
        Trust later =
                new Trust(chain.charter, Trust.inFounders(chain.charter).electorate(), Optional.empty(), Slot.of(40));

        assertThat(unnamed(0).needsSteps(chain.charter, proof.finality().orElseThrow()))
                .isFalse();
        assertThat(chosen(ProofRequest.of(later), proof)).isEmpty();
        assertThat(slots(chosen(unnamed(20), proof)))
                .as("for a client of slot 20")
                .containsExactly(20L, 30L);
    }

    @Test
    void aLinkFromAnyCertificateLeadsToTheEnd() throws Exception {
        replaceThreeValidatorsInTurn();
        LedgerProof proof = signedBy(4, 5, 6);

        for (ValidatorStep step : chain.steps) {
            Trust trust = WalletLink.of(
                            chain.charter, ProofSamples.link().peers(), Optional.of((ValidatorStep.Certified) step))
                    .trust(proof);
            List<ValidatorStep> chosen = chosen(ProofRequest.of(trust), proof);

            assertThat(trust.verify(proof.with(Optional.empty(), chosen, List.of()), SignatureRule.best())
                            .next()
                            .validators())
                    .as("from slot %s", step.slot())
                    .contains(ProofSamples.validators(4, 5, 6));
        }
    }

    /** A client may have seen a certificate in slot 25 whose votes are in no block. */
    @Test
    void aClientBetweenTwoCertificatesGetsBothUnlessItNamesTheEarlierElectorate() {
        replaceThreeValidatorsInTurn();
        LedgerProof proof = signedBy(4, 5, 6, 7);
        Hash earlier = Electorate.of(ProofSamples.validators(2, 3, 4, 5)).root();

        assertThat(slots(chosen(unnamed(25), proof))).containsExactly(20L, 30L);
        assertThat(slots(chosen(new ProofRequest(Slot.of(25), Optional.of(earlier), /* readsEvidence= */ true), proof)))
                .containsExactly(20L, 50L);
    }

    @Test
    void evidenceIsSentOnlyWhereItIsNeededAndRead() throws MalformedException {
        ValidatorStep.Recovered whole =
                (ValidatorStep.Recovered) ProofSamples.everything().steps().get(1);
        Recovery byTheFounder = chain.recovery(ProofSamples.ADMIN, 1, 2);
        chain.steps.add(new ValidatorStep.Recovered(byTheFounder, List.of(), whole.joins(), whole.finalityImage()));
        assertThat(signedBy(3, 4).steps()).containsExactly(new ValidatorStep.Recovered(byTheFounder, List.of()));

        chain.steps.set(0, whole);
        ValidatorStep.Certified later = ProofSamples.everything().finality().orElseThrow();
        ProofRequest ofAnEarlierRelease = new ProofRequest(Slot.GENESIS, Optional.empty(), /* readsEvidence= */ false);

        assertThat(StepSelection.of(chain.charter, ofAnEarlierRelease, chain.steps, later))
                .containsExactly(new ValidatorStep.Recovered(whole.recovery(), whole.appointments()));
        assertThat(ProofCodec.decodeStep(ProofCodec.encode(whole))).isEqualTo(whole);
    }

    @Test
    void theLastCertificateIsSentIfNeededButNoExclusionAfterIt() {
        chain.change(new int[] {1, 2, 3, 4}, new int[] {5, 6});
        ValidatorStep.Certified finality = (ValidatorStep.Certified) chain.steps.remove(1);
        chain.recover(List.of(), ProofSamples.ADMIN, 6);

        assertThat(StepSelection.of(chain.charter, unnamed(0), chain.steps, finality))
                .containsExactly(chain.steps.get(0));
    }
}

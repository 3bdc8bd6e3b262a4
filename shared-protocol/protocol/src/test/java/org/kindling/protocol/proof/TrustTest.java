package org.kindling.protocol.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Samples;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.proof.ProofRefused.Reason;

class TrustTest {
    private final ProofSamples chain = new ProofSamples(Voting.Stall.WAIT);

    @Test
    void followsChangesAndARecoveryFromTheFingerprintAlone() throws Exception {
        Trust.Proven proven = verified(ProofSamples.everything());

        assertThat(proven.accounts()).containsExactly(Map.entry(Samples.address(1), ProofSamples.ACCOUNT));
        assertThat(proven.transactions())
                .singleElement()
                .satisfies(found -> assertThat(found.body().nonce()).isEqualTo(1));
        assertThat(proven.next().validators()).contains(ProofSamples.validators(6));
    }

    @Test
    void refusesAProofFileWithAnyBitFlipped() {
        LedgerProof all = ProofSamples.everything();
        byte[] file = ProofCodec.encode(new LedgerProof(
                all.charter(), all.steps(), all.finality(), all.header(), List.of(), all.transactions()));

        // Every byte, and every position in a byte.
        IntStream accepted = IntStream.range(0, file.length).parallel().filter(at -> {
            byte[] flipped = file.clone();
            flipped[at] ^= (byte) (1 << at % Byte.SIZE);
            return isAccepted(flipped);
        });

        assertThat(isAccepted(file)).isTrue();
        assertThat(accepted).isEmpty();
    }

    @Test
    void aCertificateDoesNotMakeItsTargetFinal() {
        LedgerProof proof = chain.proof(Electorate.of(ProofSamples.validators(1, 2, 3, 4)), 1, 2, 3);

        assertRefused(
                new LedgerProof(
                        proof.charter(),
                        List.of(),
                        proof.finality(),
                        proof.finality().orElseThrow().target(),
                        List.of(),
                        List.of()),
                Reason.FORGED);
    }

    @Test
    void refusesAFalseBalanceAndAFalseAbsence() {
        LedgerProof proof = ProofSamples.everything();
        AccountPath path = proof.accounts().get(0);

        for (Optional<AccountPath.Leaf> end : List.of(
                Optional.<AccountPath.Leaf>empty(),
                Optional.of(new AccountPath.Leaf(path.address(), new Account(Amount.of(9_999), 3))))) {
            assertRefused(
                    new LedgerProof(
                            proof.charter(),
                            proof.steps(),
                            proof.finality(),
                            proof.header(),
                            List.of(new AccountPath(path.address(), path.siblings(), end)),
                            List.of()),
                    Reason.FORGED);
        }
    }

    @Test
    void refusesValidatorsThatHalfOfTheTrustedOnesHaveChosen() {
        assertRefused(chain.proof(Electorate.of(ProofSamples.validators(1, 2)), 1, 2), Reason.UNTRUSTED);
    }

    @Test
    void followsALeakOnlyWhileMoreThanAThirdRemains() throws Exception {
        ProofSamples leaking = new ProofSamples(Voting.Stall.LEAK);

        assertThat(verified(leaking.proof(Electorate.of(ProofSamples.validators(1, 2)), 1, 2))
                        .isFinal())
                .isTrue();
        assertRefused(leaking.proof(Electorate.of(ProofSamples.validators(1)), 1), Reason.UNTRUSTED);
    }

    @Test
    void refusesARecoveryByAKeyThatWasNeverAnAdministrator() {
        chain.recover(chain.appointments(), 4, 1, 2, 3);

        assertRefused(chain.proof(Electorate.of(ProofSamples.validators(4)), 4), Reason.UNTRUSTED);
    }

    @Test
    void anInvitationWithoutAJoinMakesNoAdministrator() {
        chain.recover(chain.appointments(), ProofSamples.ADMIN + 1, 1, 2, 3);

        assertRefused(chain.proof(Electorate.of(ProofSamples.validators(4)), 4), Reason.UNPROVEN_ADMINISTRATOR);
        assertThatThrownBy(() -> verified(ProofSamples.withoutEvidence())).hasMessageContaining("kindling prove");
    }

    @Test
    void aKeyThatAdministratorsHaveNamedNeedsNoEvidence() throws Exception {
        chain.recover(List.of(chain.appointments().get(0), chain.promotion(9, ProofSamples.ADMIN)), 9, 1, 2, 3);

        assertThat(verified(chain.proof(Electorate.of(ProofSamples.validators(4)), 4))
                        .next()
                        .validators())
                .contains(ProofSamples.validators(4));
    }

    @Test
    void anUnprovenRecoveryDoesNotSpoilAProofThatHoldsWithoutIt() throws Exception {
        chain.recover(chain.appointments(), ProofSamples.ADMIN + 1, 4);
        LedgerProof proof = chain.proof(Electorate.of(ProofSamples.validators(1, 2, 3)), 1, 2, 3);

        assertThat(verified(proof.with(proof.charter(), chain.steps, proof.transactions()))
                        .transactions())
                .hasSize(1);
    }

    @Test
    void refusesAJoinThatWasNotFinal() {
        chain.recoverWithEvidence(/* joinedIn= */ 11, /* enteredIn= */ 10, 1, 2, 3, 4);

        assertRefused(chain.proof(Electorate.of(ProofSamples.validators(6)), 6), Reason.FORGED);
    }

    @Test
    void refusesAValidatorWhoseEntryWasNotFinal() {
        chain.recoverWithEvidence(/* joinedIn= */ 10, /* enteredIn= */ 11, 1, 2, 3, 4);

        assertRefused(chain.proof(Electorate.of(ProofSamples.validators(6)), 6), Reason.UNTRUSTED);
    }

    @Test
    void refusesEvidenceThatTheTrustedValidatorsHaveNotCertified() {
        chain.recoverWithEvidence(/* joinedIn= */ 10, /* enteredIn= */ 10, 1);
        LedgerProof proof = chain.proof(Electorate.of(ProofSamples.validators(6)), 6);

        assertRefused(proof, Reason.UNTRUSTED);
        assertRefused(proof.with(proof.charter(), chain.steps.subList(1, 2), List.of()), Reason.UNTRUSTED);
    }

    @Test
    void refusesAnOlderProofAfterANewerOne() throws Exception {
        Electorate founders = Electorate.of(ProofSamples.validators(1, 2, 3, 4));
        LedgerProof older = chain.proof(founders, 1, 2, 3);
        Trust later = verified(chain.proof(founders, 1, 2, 3)).next();

        assertThatThrownBy(() -> later.verify(older, SignatureRule.best()))
                .isInstanceOfSatisfying(
                        ProofRefused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Reason.STALE));
    }

    @Test
    void fiftyReplacementsOfValidatorsFitIntoSixtyKilobytes() throws Exception {
        LedgerProof proof = ProofSamples.fiftyReplacements();

        assertThat(verified(proof).next().validators()).contains(ProofSamples.validators(51, 52, 53, 54));
        assertThat(ProofCodec.encode(proof).length).isLessThan(60_000);
    }

    @Test
    void theCharterAndTheLinkLackTheSecret() {
        String secret = Samples.hash(20).hex();

        assertThat(Bytes.wrap(ProofCodec.encode(ProofSamples.everything())).hex())
                .doesNotContain(secret);
        assertThat(Bytes.wrap(Base64.getUrlDecoder()
                                .decode(ProofSamples.link().text().split("=", -1)[1]))
                        .hex())
                .doesNotContain(secret);
    }

    @Test
    void aLinkIsFoundInAMailAndRefusedIfCut() throws Exception {
        String text = ProofSamples.link().text();

        assertThat(WalletLink.parse("Open <" + text + ">, please.")).isEqualTo(ProofSamples.link());
        for (int length = 0; length < text.length(); length++) {
            String cut = text.substring(0, length);
            assertThatThrownBy(() -> WalletLink.parse(cut)).isInstanceOf(MalformedException.class);
        }
    }

    private boolean isAccepted(byte[] file) {
        try {
            LedgerProof proof = ProofCodec.decode(file);
            Trust.inFounders(chain.charter.fingerprint(), proof).verify(proof, SignatureRule.best());
            return true;
        } catch (MalformedException | ProofRefused refused) {
            return false;
        }
    }

    private static Trust.Proven verified(LedgerProof proof) throws ProofRefused {
        return Trust.inFounders(proof.charter().orElseThrow()).verify(proof, SignatureRule.best());
    }

    private static void assertRefused(LedgerProof proof, Reason reason) {
        assertThatThrownBy(() -> verified(proof))
                .isInstanceOfSatisfying(
                        ProofRefused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason));
    }
}

package org.kindling.protocol.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Samples;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Validators;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.proof.ProofRefused.Reason;

class TrustTest {
    private static final Electorate FOUNDERS = Electorate.of(ProofSamples.validators(1, 2, 3, 4));

    private final ProofSamples chain = new ProofSamples(Voting.Stall.WAIT);

    @Test
    void followsChangesAndARecoveryFromTheFingerprintAlone() throws Exception {
        Trust.Proven proven = verified(ProofCodec.decode(ProofCodec.encode(ProofSamples.everything())));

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

    /** Trusts the founders, and has seen these keys as administrators or removed, after so many changes. */
    private Trust having(int admin, int removed, long changes) {
        return Trust.inFounders(chain.charter)
                .knowing(new KnownRoles(Map.of(
                        Samples.key(admin).publicKey(), new KnownRoles.Seen(Optional.of(MemberRole.ADMIN), 1),
                        Samples.key(removed).publicKey(), new KnownRoles.Seen(Optional.empty(), changes))));
    }

    private LedgerProof excludedBy(int signer, RoleDecision... appointments) {
        chain.steps.clear();
        chain.recover(List.of(appointments), signer, 1, 2, 3);
        return chain.proof(Electorate.of(ProofSamples.validators(4)), 4);
    }

    @Test
    void aRemovedFounderNeitherExcludesNorPromotesButItsSuccessorDoes() throws Exception {
        int founder = ProofSamples.ADMIN;
        Trust trust = having(9, founder, 1);

        assertRefused(trust, excludedBy(founder), Reason.UNTRUSTED);
        assertRefused(trust, excludedBy(7, chain.promotion(7, founder)), Reason.UNTRUSTED);
        assertThat(trust.verify(excludedBy(9, chain.promotion(9, founder)), SignatureRule.best())
                        .next()
                        .roles())
                .isEqualTo(trust.roles());
    }

    @Test
    void onlyAPromotionAfterTheRemovalCounts() throws Exception {
        Trust trust = having(ProofSamples.ADMIN, 9, 2);
        MemberChange.Content again = new MemberChange.Content(
                chain.charter.network(), Samples.key(9).publicKey(), Optional.of(MemberRole.ADMIN), 2);
        RoleDecision first = chain.promotion(9, ProofSamples.ADMIN);
        RoleDecision second = new RoleDecision.Promoted(
                new MemberChange(again, List.of(again.sign(Samples.key(ProofSamples.ADMIN)))));

        assertRefused(trust, excludedBy(9, first), Reason.UNTRUSTED);
        assertThat(trust.verify(excludedBy(9, first, second), SignatureRule.best())
                        .isFinal())
                .isTrue();
    }

    @Test
    void theJoinOfARemovedAdministratorDoesNotCount() {
        assertRefused(
                having(ProofSamples.ADMIN, ProofSamples.ADMIN + 1, 1), ProofSamples.everything(), Reason.UNTRUSTED);
    }

    @Test
    void aClientAsksAgainForAnAdministratorWhateverAPeerLists() {
        KnownRoles roles = having(9, 7, 1).roles();

        assertThat(roles.toProve(roles.entries()))
                .containsExactly(Samples.key(9).publicKey());
        assertThat(roles.toProve(Map.of())).containsExactly(Samples.key(9).publicKey());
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
        LedgerProof older = chain.proof(FOUNDERS, 1, 2, 3);
        Trust later = verified(chain.proof(FOUNDERS, 1, 2, 3)).next();

        assertRefused(later, older, Reason.STALE);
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

    @Test
    void refusesAnotherCharterAndAMissingCertificate() {
        LedgerProof proof = chain.proof(FOUNDERS, 1, 2, 3);
        Charter other = new ProofSamples(Voting.Stall.LEAK).charter;

        assertRefused(
                Trust.inFounders(chain.charter),
                proof.with(Optional.of(other), List.of(), List.of()),
                Reason.OTHER_NETWORK);
        assertRefused(
                new LedgerProof(proof.charter(), List.of(), Optional.empty(), proof.header(), List.of(), List.of()),
                Reason.INCOMPLETE);
    }

    /** A fork can have the validators and administrators of its origin. */
    @Test
    void refusesWhatTheSameKeysHaveSignedForAnotherNetwork() {
        ProofSamples fork = new ProofSamples(Voting.Stall.LEAK);
        LedgerProof foreign = fork.proof(FOUNDERS, 1, 2, 3);
        LedgerProof own = chain.proof(FOUNDERS, 1, 2, 3);
        ValidatorStep exclusion = new ValidatorStep.Recovered(fork.recovery(ProofSamples.ADMIN, 4), List.of());
        ValidatorStep appointing =
                new ValidatorStep.Recovered(chain.recovery(9, 4), List.of(fork.promotion(9, ProofSamples.ADMIN)));

        assertRefused(foreign.with(own.charter(), List.of(), List.of()), Reason.OTHER_NETWORK);
        assertRefused(own.with(own.charter(), List.of(), foreign.transactions()), Reason.OTHER_NETWORK);
        assertRefused(own.with(own.charter(), List.of(exclusion), List.of()), Reason.OTHER_NETWORK);
        assertRefused(own.with(own.charter(), List.of(appointing), List.of()), Reason.FORGED);
    }

    @Test
    void onlyASignedPromotionByAnAdministratorToThatRoleCounts() {
        MemberChange.Content content = new MemberChange.Content(
                chain.charter.network(), Samples.key(9).publicKey(), Optional.of(MemberRole.VALIDATOR), 0);
        RoleDecision.Promoted valid = (RoleDecision.Promoted) chain.promotion(9, ProofSamples.ADMIN);
        List<Recovery.Approval> ofOtherContent = List.of(content.sign(Samples.key(ProofSamples.ADMIN)));
        Recovery recovery = chain.recovery(9, 1, 2, 3);
        LedgerProof proof = chain.proof(Electorate.of(ProofSamples.validators(4)), 4);

        Map.of(
                        chain.promotion(9, 4),
                        Reason.UNTRUSTED,
                        new RoleDecision.Promoted(new MemberChange(content, ofOtherContent)),
                        Reason.FORGED,
                        new RoleDecision.Promoted(
                                new MemberChange(valid.change().content(), ofOtherContent)),
                        Reason.FORGED)
                .forEach((promotion, reason) -> assertRefused(
                        proof.with(
                                proof.charter(),
                                List.of(new ValidatorStep.Recovered(recovery, List.of(promotion))),
                                List.of()),
                        reason));
    }

    @Test
    void exactlyTwoThirdsOfTheTrustedWeightAreNotEnough() {
        Validators three = ProofSamples.validators(1, 2, 3);
        Trust trust = new Trust(chain.charter, Electorate.of(three).root(), Optional.of(three), Slot.GENESIS);

        assertRefused(trust, chain.proof(Electorate.of(ProofSamples.validators(1, 2)), 1, 2), Reason.UNTRUSTED);
    }

    @Test
    void stepsBeforeTheTrustedSlotHaveNoEffect() throws Exception {
        ValidatorStep exclusion = new ValidatorStep.Recovered(chain.recovery(ProofSamples.ADMIN, 1, 2), List.of());
        ValidatorStep early = chain.proof(Electorate.of(ProofSamples.validators(1, 2, 3)), 1, 2, 3)
                .finality()
                .orElseThrow();
        Trust trust = verified(chain.proof(FOUNDERS, 1, 2, 3)).next();
        LedgerProof proof = chain.proof(Electorate.of(ProofSamples.validators(2, 3, 4)), 2, 3, 4);

        Trust next = trust.verify(
                        proof.with(Optional.empty(), List.of(exclusion, early), List.of()), SignatureRule.best())
                .next();

        assertThat(next.validators()).contains(ProofSamples.validators(2, 3, 4));
        LedgerProof ofTheRest = chain.proof(Electorate.of(ProofSamples.validators(3, 4)), 3, 4);
        assertRefused(trust, ofTheRest.with(Optional.empty(), List.of(exclusion), List.of()), Reason.UNTRUSTED);
    }

    @Test
    void refusesAStepThatIsLaterThanTheHeader() {
        LedgerProof proof = chain.proof(FOUNDERS, 1, 2, 3);
        ValidatorStep later = chain.proof(FOUNDERS, 1, 2, 3).finality().orElseThrow();

        assertRefused(proof.with(proof.charter(), List.of(later), List.of()), Reason.STALE);
    }

    @Test
    void withoutValidatorsAProofHasNoCertificateAndNothingIsFinalOrExpires() throws Exception {
        LedgerProof certified =
                chain.proof(FOUNDERS, 1, 2, 3).with(Optional.of(Charter.of(Samples.spec())), List.of(), List.of());

        Trust.Proven proven = verified(new LedgerProof(
                certified.charter(), List.of(), Optional.empty(), certified.header(), certified.accounts(), List.of()));

        assertThat(proven.accounts()).containsValue(ProofSamples.ACCOUNT);
        assertThat(proven.isFinal()).isFalse();
        assertThat(proven.next().isExpired(Long.MAX_VALUE)).isFalse();
        assertRefused(certified, Reason.FORGED);
    }

    @Test
    void trustEnds400DaysAfterItsSlot() throws Exception {
        Trust trust = verified(chain.proof(FOUNDERS, 1, 2, 3)).next();
        long end = Samples.NOW_MILLIS + 10 * 2_000 + Duration.ofDays(400).toMillis();

        assertThat(trust.isExpired(end)).isFalse();
        assertThat(trust.isExpired(end + 1)).isTrue();
    }

    @Test
    void aBalanceIsCurrentForTheIdleTimeSixteenCheckpointsAndTwoMinutes() {
        NetworkSpec like = Samples.stakeSpec();
        Voting voting = new Voting(
                2_000,
                3,
                Voting.Stall.WAIT,
                Voting.Staking.SIMPLE,
                like.voting().founders());
        Trust trust = Trust.inFounders(Charter.of(new NetworkSpec(
                "slow", Samples.NOW_MILLIS, "kv", 1, like.rules(), Amount.ZERO, Amount.ZERO, List.of(), voting)));
        Trust.Proven proven = new Trust.Proven(
                trust,
                Samples.block().header(),
                Map.of(Trust.Proven.IDLE, new Account(Amount.ZERO, 3_600_000)),
                List.of());
        long end = Samples.NOW_MILLIS + 3_600_000 + 16 * 3 * 2_000 + 120_000;

        assertThat(proven.isCurrent(end)).isTrue();
        assertThat(proven.isCurrent(end + 1)).isFalse();
    }

    @Test
    void aTransactionOfTheHeaderItselfHasNoHistory() {
        Block block = Samples.block();

        assertThat(Inclusion.of(block, 1, List.of()).isBelow(block.header())).isTrue();
        assertThat(Inclusion.of(block, 1, List.of(Hash.ZERO)).isBelow(block.header()))
                .isFalse();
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
        assertRefused(Trust.inFounders(proof.charter().orElseThrow()), proof, reason);
    }

    private static void assertRefused(Trust trust, LedgerProof proof, Reason reason) {
        assertThatThrownBy(() -> trust.verify(proof, SignatureRule.best()))
                .isInstanceOfSatisfying(
                        ProofRefused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason));
    }
}

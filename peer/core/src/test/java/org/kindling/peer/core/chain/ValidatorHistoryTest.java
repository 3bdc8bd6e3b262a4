package org.kindling.peer.core.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipRules;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.KnownRoles;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.ProofRequest;
import org.kindling.protocol.proof.StepSelection;
import org.kindling.protocol.proof.Trust;
import org.kindling.protocol.proof.ValidatorStep;

/** A link or a wallet from any moment of a real chain follows it to its end. */
final class ValidatorHistoryTest {
    private static final List<KeyPair> KEYS = StakeChainFixture.keys(4);
    private static final KeyPair FOUNDER = BlockFixture.key("founder");
    private static final KeyPair INVITED = BlockFixture.key("invited");
    private static final int COMPLETING_BLOCKS = 9;
    private static final int STALL_SLOTS = 8;

    @Test
    void clientsFollowWhenTheFounderIsTheOnlyValidatorAgain() {
        Club club = new Club(1);

        club.appoint(1);
        club.grow(COMPLETING_BLOCKS);
        club.change(1, MemberRole.MEMBER);
        club.grow(COMPLETING_BLOCKS);

        assertThat(club.votes().voters().root())
                .isEqualTo(Trust.inFounders(club.charter).electorate());
        club.assertAllFollow("the founder alone");
    }

    /** Validator 0 leaves and validator 3 enters; the lost ones stop at each block of that change. */
    @ParameterizedTest
    @CsvSource({
        "1, true, true, 0",
        "1, false, true, 0",
        "1, false, true, 3",
        "2, true, true, 1",
        "2, true, true, 3",
        "2, true, true, 01",
        "2, true, false, 0",
        "3, true, false, 1",
        "3, false, true, 13"
    })
    void clientsFollowAnExclusionDuringAChange(int founders, boolean leaves, boolean enters, String lost) {
        int recovered = 0;
        for (int blocks = 0; blocks < COMPLETING_BLOCKS - 2; blocks++) {
            Club club = new Club(founders);
            if (enters) {
                club.appoint(3);
            }
            if (leaves) {
                club.change(0, MemberRole.MEMBER);
            }
            club.grow(blocks);

            List<KeyPair> absent =
                    lost.chars().mapToObj(digit -> KEYS.get(digit - '0')).toList();
            club.running.removeAll(absent);
            club.grow(COMPLETING_BLOCKS);
            absent.forEach(club::exclude);
            club.grow(COMPLETING_BLOCKS);

            club.assertAllFollow("lost after " + blocks + " blocks");
            recovered += club.stepsFor(Slot.GENESIS, true).stream().anyMatch(ValidatorStep.Recovered.class::isInstance)
                    ? 1
                    : 0;
        }
        assertThat(recovered > 0).as("a recovery was needed").isEqualTo(!(founders == 1 && lost.equals("3")));
    }

    @Test
    void aClientOfAnEarlierReleaseGetsAppointmentsAndNoEvidence() {
        Club club = new Club(2);
        club.running.remove(0);
        club.grow(2);
        club.exclude(KEYS.get(0));
        club.grow(COMPLETING_BLOCKS);

        assertThat(club.stepsFor(Slot.GENESIS, false))
                .last()
                .isInstanceOfSatisfying(ValidatorStep.Recovered.class, step -> {
                    assertThat(step.appointments()).hasSize(1);
                    assertThat(step).isEqualTo(new ValidatorStep.Recovered(step.recovery(), step.appointments()));
                });
    }

    @Test
    void aClientThatHasSeenAnAdministratorDismissedLearnsOfItsReturn() {
        Club club = new Club(2);
        for (MemberRole role : List.of(MemberRole.MEMBER, MemberRole.ADMIN, MemberRole.MEMBER, MemberRole.ADMIN)) {
            club.change(INVITED.publicKey(), role);
            club.grow(3);
        }
        club.running.remove(0);
        club.grow(2);
        club.exclude(KEYS.get(0));
        club.grow(COMPLETING_BLOCKS);
        Trust trust = Trust.inFounders(club.charter)
                .knowing(new KnownRoles(
                        Map.of(INVITED.publicKey(), new KnownRoles.Seen(Optional.of(MemberRole.MEMBER), 3))));

        club.assertFollows(
                "in office again",
                trust,
                StepSelection.of(club.charter, ProofRequest.of(trust), club.steps, club.certificates.getLast()));
    }

    /** A network with an invited administrator. Its history is restored from the image before each exclusion. */
    private static final class Club {
        private final NetworkSpec spec;
        private final Charter charter;
        private final StakeChainFixture chain;
        private final List<KeyPair> running = new ArrayList<>(KEYS);
        private final Map<Hash, Block> blocks = new HashMap<>();
        private final List<Hash> ids = new ArrayList<>();
        private final Map<PublicKey, Long> nonces = new HashMap<>();
        private final List<ValidatorStep> steps = new ArrayList<>();
        private final Deque<ValidatorStep.Certified> certificates = new ArrayDeque<>();
        private ValidatorHistory history;

        Club(int founders) {
            NetworkSpec like = StakeChainFixture.spec(Voting.Stall.WAIT, KEYS.subList(0, founders));
            spec = new NetworkSpec(
                            like.name(),
                            like.genesisTimeMillis(),
                            like.addressPrefix(),
                            like.rulesId(),
                            like.rules(),
                            Amount.ZERO,
                            Amount.ZERO,
                            like.allocations(),
                            like.voting(),
                            new MembershipRules(
                                    MembershipRules.Access.PRIVATE,
                                    FOUNDER.publicKey().bytes(),
                                    1,
                                    List.of(FOUNDER.publicKey())))
                    .with(new RuleSet(RuleSet.SECOND_VERSION, 0));
            charter = Charter.of(spec);
            chain = new StakeChainFixture(spec, KEYS, Address.of(FOUNDER.publicKey()), 0);
            history = ValidatorHistory.atGenesis(spec);
            KeyPair invitation = BlockFixture.key("invitation");
            Grant.Content grant =
                    new Grant.Content(spec.id(), invitation.publicKey(), MemberRole.ADMIN, 1, Height.of(1_000), "");
            send(
                    INVITED,
                    new Payload.Join(Credential.of(
                            new Grant(grant, List.of(grant.sign(FOUNDER))), invitation, INVITED.publicKey())));
            grow(3);
        }

        BranchFinality votes() {
            return chain.chain().votesInBlocks();
        }

        void appoint(int number) {
            change(number, MemberRole.VALIDATOR);
            grow(1);
            send(KEYS.get(number), new PayloadV2.Ready());
        }

        void change(int number, MemberRole role) {
            change(KEYS.get(number).publicKey(), role);
        }

        void change(PublicKey key, MemberRole role) {
            MemberChange.Content content = new MemberChange.Content(
                    spec.id(),
                    key,
                    Optional.of(role),
                    chain.chain().state().member(key).sequence());
            send(FOUNDER, new Payload.ChangeMember(new MemberChange(content, List.of(content.sign(FOUNDER)))));
        }

        void exclude(KeyPair lost) {
            history = ValidatorHistory.of(spec, history.atFinal().image());
            chain.blocks().stream().skip(history.height().value()).forEach(this::follow);
            chain.skip(STALL_SLOTS);
            Recovery.Content content =
                    new Recovery.Content(spec.id(), spec.rulesId(), votes().finalised(), List.of(lost.publicKey()));
            send(INVITED, new Payload.GoOn(new Recovery(content, List.of(content.sign(INVITED)))));
            grow(1);
        }

        private void send(KeyPair sender, Payload payload) {
            long nonce = nonces.merge(sender.publicKey(), 1L, Long::sum) - 1;
            chain.order(new TransactionBody(
                            spec.id(), spec.rulesId(), sender.publicKey(), nonce, Amount.ZERO, Height.of(100), payload)
                    .sign(sender));
        }

        void grow(int count) {
            for (int i = 0; i < count; i++) {
                Block block = chain.grow(running.toArray(KeyPair[]::new));
                blocks.put(block.id(), block);
                ids.add(block.header().parent());
                steps.addAll(follow(block));
                Electorate electorate = votes().voters();
                List<KeyPair> voters = running.stream()
                        .filter(key -> electorate.contains(key.publicKey()))
                        .toList();
                if (ids.size() > 1
                        && votes().justified().slot().plus(1).equals(votes().slot())
                        && electorate.isSupermajority(
                                voters.stream().map(KeyPair::publicKey).toList())) {
                    certificates.add(new ValidatorStep.Certified(
                            block.header(), chain.certificate(voters.toArray(KeyPair[]::new))));
                }
            }
        }

        private List<ValidatorStep> follow(Block block) {
            ValidatorHistory.Past past = new ValidatorHistory.Past(
                    id -> Optional.ofNullable(blocks.get(id)),
                    (leaf, last) -> MountainRange.inclusionProof(ids.subList(0, (int) last.value()), (int) leaf.value())
                            .siblings());
            ValidatorHistory.Advance advance = history.after(block, past).orElseThrow();
            history = advance.history();
            return advance.steps();
        }

        List<ValidatorStep> stepsFor(Slot since, boolean readsEvidence) {
            return StepSelection.of(
                    charter, new ProofRequest(since, Optional.empty(), readsEvidence), steps, certificates.getLast());
        }

        void assertAllFollow(String history) {
            Trust founders = Trust.inFounders(charter);
            assertFollows(history, founders, stepsFor(Slot.GENESIS, true));
            for (ValidatorStep.Certified seen : certificates) {
                Electorate electorate = seen.certificate().electorate();
                Trust link = new Trust(
                        charter,
                        electorate.root(),
                        founders.validators()
                                .filter(any -> founders.electorate().equals(electorate.root())),
                        seen.slot());
                Trust saved = new Trust(charter, electorate.root(), Optional.of(electorate.now()), seen.slot());
                assertFollows(history, link, stepsFor(seen.slot(), true));
                assertFollows(
                        history,
                        saved,
                        StepSelection.of(charter, ProofRequest.of(saved), steps, certificates.getLast()));
            }
        }

        private void assertFollows(String history, Trust trust, List<ValidatorStep> chosen) {
            ValidatorStep.Certified last = certificates.getLast();
            LedgerProof proof = new LedgerProof(
                    Optional.empty(),
                    chosen,
                    Optional.of(last),
                    blocks.get(last.certificate().content().source().block()).header(),
                    List.of(),
                    List.of());
            assertThatCode(() -> trust.verify(ProofCodec.decode(ProofCodec.encode(proof)), SignatureRule.best()))
                    .as("%s: trust in %s as of slot %s", history, trust.validators(), trust.slot())
                    .doesNotThrowAnyException();
        }
    }
}

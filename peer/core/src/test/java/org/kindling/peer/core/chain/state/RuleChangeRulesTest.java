package org.kindling.peer.core.chain.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.Genesis;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.peer.core.mempool.ClubFixture;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipRules;

/** Changes of the rules and rests, as blocks show them. */
final class RuleChangeRulesTest {
    private static final RuleSet RESTING = new RuleSet(2, 3_600_000);
    private static final List<KeyPair> KEYS = StakeChainFixture.keys(4).stream()
            .sorted(Comparator.comparing(KeyPair::publicKey))
            .toList();
    private static final KeyPair[] ALL = KEYS.toArray(KeyPair[]::new);
    private static final KeyPair ADMIN = BlockFixture.key("administrator");
    private static final Address PRODUCER = Address.of(ADMIN.publicKey());

    private NetworkSpec spec = StakeChainFixture.spec(Voting.Stall.LEAK, KEYS);
    private StakeChainFixture branch = start();

    private StakeChainFixture start() {
        StakeChainFixture started = new StakeChainFixture(spec, KEYS, PRODUCER, 0);
        IntStream.range(0, 5).forEach(block -> started.grow(ALL));
        return started;
    }

    private void restart(NetworkSpec other) {
        spec = other;
        branch = start();
    }

    private NetworkSpec withMembers() {
        return spec.with(
                new MembershipRules(MembershipRules.Access.COMMUNITY, Bytes.EMPTY, 1, List.of(ADMIN.publicKey())));
    }

    private RuleChange.Content content(long sequence, RuleSet rules, long from) {
        return new RuleChange.Content(spec.id(), sequence, rules, Height.of(from));
    }

    private static RuleChange signed(RuleChange.Content content, List<KeyPair> approvers, int ready) {
        return new RuleChange(
                content,
                approvers.stream().map(key -> content.approve(key, 1)).toList(),
                KEYS.stream().limit(ready).map(content::signReady).toList());
    }

    private boolean isValid(RuleChange change) {
        BlockHeader head = branch.chain().headHeader();
        LedgerTransition.Content block = new LedgerTransition.Content(
                head.height().next(),
                head.id(),
                head.timeMillis() + StakeChainFixture.SLOT_MILLIS,
                PRODUCER,
                List.of(),
                new BlockVotes(List.of(), List.of(), Optional.of(change)));
        return new LedgerTransition(spec)
                .apply(branch.chain().ledgerState(), block)
                .fold(state -> true, fault -> false);
    }

    private boolean isAllFinal() {
        return ActiveRules.of(branch.chain().state()).isAllFinal(branch.chain().votesInBlocks());
    }

    private void growUntilAllIsFinal() {
        for (int block = 0; block < 30 && !isAllFinal(); block++) {
            branch.grow(ALL);
        }
        assertThat(isAllFinal()).as("everything is final after 30 blocks").isTrue();
    }

    @Test
    void anUpgradeNeedsApprovalAndReadinessOfMoreThanTwoThirds() {
        RuleChange.Content content = content(0, RESTING, 0);

        assertThat(isValid(signed(content, KEYS.subList(0, 3), 3))).isTrue();
        assertThat(isValid(signed(content, KEYS.subList(0, 2), 4))).isFalse();
        assertThat(isValid(signed(content, KEYS, 2))).isFalse();
    }

    @Test
    void withMembersOnlyAdministratorsApprove() {
        restart(withMembers());

        assertThat(isValid(signed(content(0, RESTING, 0), List.of(ADMIN), 3))).isTrue();
        assertThat(isValid(signed(content(0, RESTING, 0), KEYS, 4))).isFalse();
    }

    @Test
    void signaturesForAnotherChangeOrNetworkDoNotCount() {
        RuleChange other = signed(content(0, new RuleSet(2, 0), 0), KEYS, 4);
        RuleChange right = signed(content(0, RESTING, 0), KEYS, 4);
        RuleChange.Content foreign = new RuleChange.Content(withMembers().id(), 0, RESTING, Height.GENESIS);

        assertThat(isValid(new RuleChange(right.content(), other.approvals(), right.ready())))
                .isFalse();
        assertThat(isValid(new RuleChange(right.content(), right.approvals(), other.ready())))
                .isFalse();
        assertThat(isValid(signed(foreign, KEYS, 4))).isFalse();
    }

    @Test
    void aChangeWaitsUntilItsHeightIsFinal() {
        RuleChange change = signed(content(0, RESTING, 4), KEYS, 4);
        assertThat(isValid(change)).isFalse();

        branch.grow(ALL);

        assertThat(branch.chain().votesInBlocks().finalised().block())
                .isEqualTo(branch.blocks().get(3).id());
        assertThat(isValid(change)).isTrue();
    }

    @Test
    void aChangeAppliesOnceAndNeverLowersTheVersion() {
        RuleChange upgrade = signed(content(0, RESTING, 0), KEYS, 4);
        assertThat(branch.grow(Optional.of(upgrade), ALL).header().version()).isEqualTo(2);
        branch.grow(Optional.of(signed(content(1, new RuleSet(2, 0), 0), KEYS, 0)), ALL);

        assertThat(branch.chain().headHeader().version()).isEqualTo(2);
        assertThat(ActiveRules.of(branch.chain().state()).rules().rests()).isFalse();
        assertThat(isValid(upgrade)).isFalse();
        assertThat(isValid(signed(content(2, RuleSet.FIRST, 0), KEYS, 4))).isFalse();
    }

    @Test
    void aHeaderCannotClaimAVersionWithoutTheDecision() {
        LedgerState before = branch.chain().ledgerState();
        Block block = branch.grow(ALL);
        Block claiming = new Block(
                new BlockHeader(block.header().fields().with(to -> to.version = 2)), List.of(), block.votes());

        assertThat(new LedgerTransition(spec).check(before, claiming))
                .isEqualTo(new LedgerTransition.Result.Refused(Fault.BLOCK_VERSION));
    }

    @Test
    void aRestEndsWithThreeBlocksAndLeaksNoWeight() {
        restart(spec.with(RESTING));
        growUntilAllIsFinal();
        Electorate before = branch.chain().votesInBlocks().voters();
        branch.skip(1_000);

        for (int block = 1; block <= 3; block++) {
            branch.grow(ALL);
            assertThat(isAllFinal()).as("after block %s", block).isEqualTo(block == 3);
            assertThat(branch.chain().votesInBlocks().voters()).isEqualTo(before);
        }
    }

    @Test
    void theNetworkDoesNotRestWhileAnUnstakedAmountIsLocked() {
        Voting voting = spec.voting();
        Voting locking = new Voting(
                voting.slotMillis(),
                1,
                voting.stall(),
                new Voting.Staking(Amount.of(1), 20, Amount.ZERO),
                voting.founders());
        restart(new NetworkSpec(
                        spec.name(),
                        spec.genesisTimeMillis(),
                        spec.addressPrefix(),
                        spec.rulesId(),
                        spec.rules(),
                        spec.blockReward(),
                        Amount.ZERO,
                        List.of(new NetworkSpec.Allocation(Address.of(ALL[0].publicKey()), Amount.of(100))),
                        locking)
                .with(RESTING));
        branch.order(ALL[0], new Payload.Unstake(ALL[0].publicKey(), Amount.of(10)));
        Block unstake = branch.grow(ALL);
        assertThat(unstake.transactions()).hasSize(1);

        growUntilAllIsFinal();

        assertThat(branch.chain().height().value() - unstake.height().value()).isBetween(20L, 23L);
    }

    @ParameterizedTest
    @CsvSource({"1,100,1", "2,5,1", "2,100,0"})
    void fromTheSecondVersionOnAnInvitationCanExpireByTime(int version, int slotsLater, int admitted) {
        restart(withMembers().with(new RuleSet(version, 0)));
        KeyPair invitation = BlockFixture.key("invitation");
        KeyPair joining = BlockFixture.key("joining");
        Grant.Content content = new Grant.Content(
                spec.id(), invitation.publicKey(), MemberRole.MEMBER, 1, Height.of(spec.beginOf(Slot.of(50))), "");
        Grant grant = new Grant(content, List.of(content.sign(ADMIN)));
        branch.order(new TransactionBody(
                        spec.id(),
                        spec.rulesId(),
                        joining.publicKey(),
                        0,
                        Amount.ZERO,
                        Height.of(100),
                        new Payload.Join(Credential.of(grant, invitation, joining.publicKey())))
                .sign(joining));

        branch.skip(slotsLater);

        assertThat(branch.grow(ALL).transactions()).hasSize(admitted);
    }

    @Test
    void aQuotaNeedsMembersAndAVersionMustBeKnown() {
        RuleSet quota = new RuleSet(2, 0, RuleSet.QUOTA_BYTES_MIN);
        assertThat(isValid(signed(content(0, quota, 0), KEYS, 4))).isFalse();
        assertThat(isValid(signed(content(0, new RuleSet(RuleSet.LATEST_VERSION + 1, 0), 0), KEYS, 4)))
                .isFalse();

        restart(withMembers());

        assertThat(isValid(signed(content(0, quota, 0), List.of(ADMIN), 4))).isTrue();
    }

    @Test
    void withoutMembersOnlyValidatorsMayApprove() {
        RuleChangeRules rules = new RuleChangeRules(spec);

        assertThat(rules.mayApprove(ALL[0].publicKey(), branch.chain().ledgerState()))
                .isTrue();
        assertThat(rules.mayApprove(ADMIN.publicKey(), branch.chain().ledgerState()))
                .isFalse();
    }

    @Test
    void aNetworkWithProofOfWorkCannotDecideToRest() {
        spec = ClubFixture.mined(MembershipRules.Access.COMMUNITY).spec();
        RuleChangeRules rules = new RuleChangeRules(spec);
        ActiveRules first = ActiveRules.of(Genesis.of(spec).state());

        assertThat(rules.isPossible(content(0, new RuleSet(2, 0), 0), first)).isTrue();
        assertThat(rules.isPossible(content(0, RESTING, 0), first)).isFalse();
    }
}

package org.kindling.peer.core.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.core.chain.state.RuleChangeRules;
import org.kindling.peer.core.chain.state.StateTransition;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.consensus.finality.VotingRules;
import org.kindling.peer.core.discovery.RecordFilter;
import org.kindling.peer.core.discovery.addressbook.AddressBook;
import org.kindling.peer.core.discovery.task.RandomChoices;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NetworkGroup;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.Carrier;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.KeyRecovery;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipRules;

/** A community and its fork. Both have the same validator and administrator, so only the network id separates them. */
class ForkTest {
    private static final KeyPair VALIDATOR = StakeChainFixture.keys(1).get(0);
    private static final KeyPair ADMIN = BlockFixture.key("administrator");
    private static final KeyPair ANNA = BlockFixture.key("anna");
    private static final KeyPair BEN = BlockFixture.key("ben");
    private static final Address REWARDS = Address.of(VALIDATOR.publicKey());
    private static final long DAY_MILLIS = 86_400_000;
    private static final int RECEIVERS = 2 * Inheritance.Part.BALANCES_MAX;

    private final NetworkSpec firstSpec =
            spec("first", List.of(new NetworkSpec.Allocation(Address.of(ADMIN.publicKey()), Amount.of(100_000_000))));
    private final StakeChainFixture first = new StakeChainFixture(firstSpec, List.of(VALIDATOR), REWARDS, 0);
    private final NetworkSpec forkSpec;
    private final StakeChainFixture fork;
    private final List<Transaction> parts;

    private static NetworkSpec spec(String name, List<NetworkSpec.Allocation> allocations) {
        NetworkSpec like = StakeChainFixture.spec(Voting.Stall.WAIT, List.of(VALIDATOR));
        return new NetworkSpec(
                        name,
                        like.genesisTimeMillis(),
                        "kd",
                        like.rulesId(),
                        like.rules(),
                        Amount.ZERO,
                        Amount.ZERO,
                        allocations,
                        like.voting())
                .with(new MembershipRules(MembershipRules.Access.COMMUNITY, Bytes.EMPTY, 1, List.of(ADMIN.publicKey())))
                .with(new RuleSet(2, 0));
    }

    private static Address receiver(int number) {
        return new Address(
                Hash.sha256(ByteBuffer.allocate(Integer.BYTES).putInt(number).array())
                        .bytes()
                        .slice(0, Address.SIZE));
    }

    ForkTest() {
        first.order(signed(firstSpec, ANNA, 0, join(firstSpec, ANNA)));
        first.grow(VALIDATOR);
        first.order(signed(
                firstSpec, ANNA, 1, new PayloadV2.SetKeys(new AccountKeys(Signers.of(ANNA.publicKey()), 1_000))));
        for (int from = 0; from < RECEIVERS; from += 250) {
            first.order(
                    ADMIN,
                    new Payload.Transfer(IntStream.range(from, from + 250)
                            .mapToObj(number -> new Payment(receiver(number), Amount.of(1 + number)))
                            .toList()));
        }
        Block last = first.grow(VALIDATOR);
        ForkState state = new ForkState(firstSpec);
        assertThat(first.blocks()).allMatch(state::add);
        List<Inheritance.Part> inherited = state.at(last.header().timeMillis()).parts();
        Inheritance inheritance = Inheritance.of(firstSpec.id(), last.header(), inherited);
        forkSpec = spec("fork", List.of())
                .with(
                        inheritance,
                        inherited.stream().map(Inheritance.Part::units).reduce(Amount.ZERO, Amount::plus));
        fork = new StakeChainFixture(forkSpec, List.of(VALIDATOR), REWARDS, 0);
        parts = inheritance.transactions(forkSpec, inherited);
    }

    private void inherit() {
        parts.forEach(fork::order);
        fork.grow(VALIDATOR);
    }

    private static Transaction signed(NetworkSpec spec, KeyPair sender, long nonce, Payload payload) {
        return new TransactionBody(
                        spec.id(), spec.rulesId(), sender.publicKey(), nonce, Amount.ZERO, Height.of(100), payload)
                .sign(sender);
    }

    private static Payload join(NetworkSpec spec, KeyPair member) {
        KeyPair invitation = BlockFixture.key("invitation");
        Grant.Content content =
                new Grant.Content(spec.id(), invitation.publicKey(), MemberRole.MEMBER, 9, Height.of(100), "Anna");
        return new Payload.Join(
                Credential.of(new Grant(content, List.of(content.sign(ADMIN))), invitation, member.publicKey()));
    }

    private static Optional<Fault> fault(NetworkSpec spec, StakeChainFixture side, Transaction transaction) {
        StateTransition.Result result = new StateTransition(spec)
                .apply(side.chain().state(), side.chain().height().next(), REWARDS, List.of(transaction));
        return result instanceof StateTransition.Result.Refused refused
                ? Optional.of(refused.fault())
                : Optional.empty();
    }

    @Test
    void aForkInheritsAllBalancesMembersAndKeys() {
        inherit();

        StateTrie state = fork.chain().state();
        assertThat(parts).hasSize(5);
        assertThat(IntStream.range(0, RECEIVERS))
                .allMatch(number -> state.account(receiver(number)).balance().equals(Amount.of(1 + number)));
        assertThat(state.account(Address.of(ADMIN.publicKey())).balance())
                .isEqualTo(first.chain()
                        .state()
                        .account(Address.of(ADMIN.publicKey()))
                        .balance());
        assertThat(state.member(ANNA.publicKey()).role()).contains(MemberRole.MEMBER);
        assertThat(state.keys(Address.of(ANNA.publicKey())).orElseThrow().keys().recoveryMillis())
                .isEqualTo(1_000);
    }

    private static ForkState followed(NetworkSpec spec, StakeChainFixture side) {
        ForkState state = new ForkState(spec);
        assertThat(side.blocks()).allMatch(state::add);
        return state;
    }

    /** The fork so long after genesis. */
    private Fork after(long millis, ForkState state) {
        Fork taken = state.at(firstSpec.genesisTimeMillis() + millis);
        assertThat(taken.unexplained()).as("unexplained entries").isZero();
        return taken;
    }

    private static List<Inheritance.Member> members(Fork taken) {
        return taken.parts().stream().flatMap(part -> part.members().stream()).toList();
    }

    private static List<PublicKey> signers(Fork taken) {
        return taken.parts().stream()
                .flatMap(part -> part.keys().stream())
                .flatMap(keys -> keys.keys().signers().keys().stream())
                .toList();
    }

    private void include(KeyPair sender, Payload payload) {
        long nonce =
                first.chain().state().account(Address.of(sender.publicKey())).nonce();
        first.order(signed(firstSpec, sender, nonce, payload));
        assertThat(first.grow(VALIDATOR).transactions()).hasSize(1);
    }

    private void recoverAnnasAccountForBenInADay() {
        include(ANNA, new PayloadV2.SetKeys(new AccountKeys(Signers.of(ANNA.publicKey()), DAY_MILLIS)));
        KeyRecovery.Content content =
                new KeyRecovery.Content(firstSpec.id(), ANNA.publicKey(), 2, Signers.of(BEN.publicKey()));
        include(ADMIN, new PayloadV2.RecoverKeys(new KeyRecovery(content, List.of(content.sign(ADMIN)))));
    }

    @Test
    void membersAndFoundersHaveTheirLatestNames() {
        include(ADMIN, new PayloadV2.Rename(ANNA.publicKey(), "Lost"));
        include(ADMIN, new PayloadV2.Rename(ADMIN.publicKey(), "Anna"));

        assertThat(members(after(0, followed(firstSpec, first))))
                .containsExactlyInAnyOrder(
                        new Inheritance.Member(ANNA.publicKey(), "Lost"),
                        new Inheritance.Member(ADMIN.publicKey(), "Anna"),
                        new Inheritance.Member(VALIDATOR.publicKey(), ""));
    }

    @Test
    void rolesAreLeftBehindAndRemovalsInherited() {
        for (KeyPair key : List.of(ANNA, BlockFixture.key("invitation"))) {
            MemberChange.Content content =
                    new MemberChange.Content(firstSpec.id(), key.publicKey(), Optional.empty(), 0);
            include(ADMIN, new Payload.ChangeMember(new MemberChange(content, List.of(content.sign(ADMIN)))));
        }

        Fork taken = after(0, followed(firstSpec, first));

        assertThat(members(taken)).extracting(Inheritance.Member::key).doesNotContain(ANNA.publicKey());
        assertThat(taken.leftBehind())
                .isEqualTo(Map.of(
                        Fork.Loss.ADMIN_ROLE,
                        List.of(ADMIN.publicKey()),
                        Fork.Loss.VALIDATOR_ROLE,
                        List.of(VALIDATOR.publicKey())));
        assertThat(taken.parts().stream().flatMap(part -> part.books().removed().stream()))
                .extracting(Inheritance.Member::key)
                .containsExactly(ANNA.publicKey());
    }

    @Test
    void aRecoveryThatFellDueAfterTheLastBlockIsComplete() {
        recoverAnnasAccountForBenInADay();

        Fork taken = after(2 * DAY_MILLIS, followed(firstSpec, first));

        assertThat(signers(taken)).containsExactly(BEN.publicKey());
        assertThat(taken.leftBehind()).doesNotContainKey(Fork.Loss.KEY_RECOVERY);
    }

    @Test
    void aRecoveryThatIsDueOnlyByTheClockOfABlockStaysBehind() {
        recoverAnnasAccountForBenInADay();
        first.skip(2 * DAY_MILLIS / StakeChainFixture.SLOT_MILLIS);
        first.grow(VALIDATOR);

        Fork taken = after(DAY_MILLIS / 2, followed(firstSpec, first));

        assertThat(signers(taken)).containsExactly(ANNA.publicKey());
        assertThat(taken.leftBehind()).containsEntry(Fork.Loss.KEY_RECOVERY, List.of(ANNA.publicKey()));
    }

    @Test
    void anObjectionCountsAlthoughItIsNotFinal() {
        recoverAnnasAccountForBenInADay();
        ForkState state = followed(firstSpec, first);
        include(ANNA, new PayloadV2.SetKeys(new AccountKeys(Signers.of(ANNA.publicKey()), DAY_MILLIS)));
        state.addUnfinal(first.blocks().get(first.blocks().size() - 1));

        Fork taken = after(2 * DAY_MILLIS, state);

        assertThat(signers(taken)).containsExactly(ANNA.publicKey());
        assertThat(taken.unfinal()).isOne();
    }

    @Test
    void aForkOfAForkWaitsForItsInheritanceAndPassesItOn() {
        assertThat(followed(forkSpec, fork).hasInherited()).isFalse();

        inherit();

        assertThat(after(0, followed(forkSpec, fork)).parts())
                .isEqualTo(after(0, followed(firstSpec, first)).parts());
    }

    @Test
    void stakesReturnToTheirOwners() {
        NetworkSpec open = StakeChainFixture.spec(Voting.Stall.WAIT, List.of(VALIDATOR));
        StakeChainFixture side = new StakeChainFixture(open, List.of(VALIDATOR), REWARDS, 0);
        side.order(BlockFixture.ALICE, new Payload.Stake(VALIDATOR.publicKey(), Amount.of(5_000)));
        side.order(BlockFixture.ALICE, new Payload.Unstake(VALIDATOR.publicKey(), Amount.of(2_000)));
        side.grow(VALIDATOR);
        Address alice = Address.of(BlockFixture.ALICE.publicKey());

        Fork taken = after(0, followed(open, side));

        assertThat(taken.parts().get(0).balances())
                .contains(new Payment(
                        alice, side.chain().state().account(alice).balance().plus(Amount.of(5_000))));
        assertThat(taken.leftBehind().get(Fork.Loss.STAKE))
                .containsExactlyInAnyOrder(BlockFixture.ALICE.publicKey(), VALIDATOR.publicKey());
    }

    @Test
    void theSpecKeepsUnitRestAndQuotaInTheLatestVersion() {
        NetworkSpec old = firstSpec.with(new Unit("EUR", 2)).with(new RuleSet(2, 3_600_000, 1 << 20));

        NetworkSpec spec = after(0, new ForkState(old))
                .spec(old.name(), Bytes.EMPTY, List.of(VALIDATOR.publicKey()), List.of(), List.of(ADMIN.publicKey()));

        assertThat(spec)
                .usingRecursiveComparison()
                .ignoringFields("allocations", "inheritance")
                .isEqualTo(old.with(new RuleSet(RuleSet.LATEST_VERSION, 3_600_000, 1 << 20)));
    }

    @Test
    void theInheritedUnitsGoNowhereElseAndNothingIsSpentBeforeTheLastPart() {
        KeyPair executor = forkSpec.inheritance().orElseThrow().executor();
        Payload payment = Payload.Transfer.to(Address.of(BEN.publicKey()), Amount.of(1));
        Payload otherPart = new PayloadV2.Inherit(
                new Inheritance.Part(((Payload.Transfer) payment).payments(), List.of(), List.of()),
                ((PayloadV2.Inherit) parts.get(0).body().payload()).siblings());

        assertThat(fault(forkSpec, fork, signed(forkSpec, executor, 0, payment)))
                .contains(Fault.NOT_INHERITED);
        assertThat(fault(forkSpec, fork, signed(forkSpec, executor, 0, otherPart)))
                .contains(Fault.NOT_INHERITED);
        assertThat(fault(forkSpec, fork, signed(forkSpec, ADMIN, 0, new Payload.Notarisation(Hash.ZERO))))
                .contains(Fault.INHERITANCE_OPEN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nothingThatWasSignedForOneSideIsValidOnTheOther(boolean isInFork) {
        inherit();
        NetworkSpec own = isInFork ? forkSpec : firstSpec;
        NetworkSpec other = isInFork ? firstSpec : forkSpec;
        StakeChainFixture side = isInFork ? fork : first;

        Map<String, Predicate<NetworkSpec>> kinds = validity(own, side);

        assertThat(kinds).allSatisfy((kind, isValid) -> {
            assertThat(isValid.test(own)).as("its own " + kind).isTrue();
            assertThat(isValid.test(other)).as("a replayed " + kind).isFalse();
        });
        Block foreign = (isInFork ? first : fork).blocks().get(0);
        assertThat(side.chain().offerHeader(foreign.header(), ChainFixture.NOW).isAccepted())
                .isFalse();
    }

    /** Whether this side accepts each kind of object, when it is signed for a given network. */
    private static Map<String, Predicate<NetworkSpec>> validity(NetworkSpec own, StakeChainFixture side) {
        long nonce = side.chain().state().account(Address.of(ADMIN.publicKey())).nonce();
        Predicate<Payload> isSent =
                payload -> fault(own, side, signed(own, ADMIN, nonce, payload)).isEmpty();
        Checkpoint any = side.chain().votesInBlocks().justified();
        Map<String, Predicate<NetworkSpec>> kinds = new LinkedHashMap<>();
        kinds.put(
                "transaction",
                spec -> fault(own, side, signed(spec, ADMIN, nonce, new Payload.Notarisation(Hash.ZERO)))
                        .isEmpty());
        kinds.put(
                "invitation",
                spec -> fault(own, side, signed(own, BEN, 0, join(spec, BEN))).isEmpty());
        kinds.put("decision", spec -> {
            MemberChange.Content content = new MemberChange.Content(spec.id(), ANNA.publicKey(), Optional.empty(), 0);
            return isSent.test(new Payload.ChangeMember(new MemberChange(content, List.of(content.sign(ADMIN)))));
        });
        kinds.put("recovery of validators", spec -> {
            Checkpoint genesis = new Checkpoint(Slot.GENESIS, any.block());
            Recovery.Content content =
                    new Recovery.Content(spec.id(), spec.rulesId(), genesis, List.of(BEN.publicKey()));
            List<Recovery> recovery = List.of(new Recovery(content, List.of(content.sign(ADMIN))));
            return BranchFinality.atGenesis(
                            VotingRules.of(own), any.block(), Map.of(VALIDATOR.publicKey(), 1L, BEN.publicKey(), 1L))
                    .after(new BranchFinality.Child(
                            Slot.of(100), any.block(), List.of(), Map.of(), recovery, recovery, Slot.GENESIS))
                    .fold(after -> !after.mayVote(BEN.publicKey()), fault -> false);
        });
        kinds.put("peer record", spec -> {
            PeerRecord record = new PeerRecord.Content(
                            spec.id(), BEN.publicKey(), 1, List.of(), List.of(), 0, ChainFixture.NOW + 1)
                    .sign(BEN);
            NodeId self = NodeId.of(ADMIN.publicKey());
            Limits.Discovery limits = Limits.standard().discovery();
            AddressBook book = new AddressBook(
                    self,
                    limits,
                    NetworkGroup::of,
                    SavedAddressBook.nothing(),
                    new RandomChoices(new SplittableRandom(1)));
            return !new RecordFilter(self, own.id(), limits, book)
                    .worthChecking(List.of(record), ChainFixture.NOW)
                    .isEmpty();
        });
        kinds.put("recovery of keys", spec -> {
            KeyRecovery.Content content =
                    new KeyRecovery.Content(spec.id(), ANNA.publicKey(), 1, Signers.of(BEN.publicKey()));
            return isSent.test(new PayloadV2.RecoverKeys(new KeyRecovery(content, List.of(content.sign(ADMIN)))));
        });
        kinds.put(
                "vote, certificate or evidence",
                spec -> VotingRules.of(own)
                        .isOurs(new Vote.Content(
                                spec.id(),
                                spec.rulesId(),
                                any,
                                side.chain().checkpoints().at(Slot.of(9)))));
        kinds.put(
                "change of rules",
                spec -> new RuleChangeRules(own)
                        .isOurs(new RuleChange.Content(spec.id(), 0, new RuleSet(2, 60_000), Height.GENESIS)));
        kinds.put(
                "statement of a carrier",
                spec -> Carrier.of(spec.id(), ANNA.publicKey(), VALIDATOR, 1)
                        .isTrulySigned(own.id(), SignatureRule.best()));
        return kinds;
    }
}

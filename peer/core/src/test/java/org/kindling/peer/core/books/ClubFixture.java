package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.Fork;
import org.kindling.peer.core.chain.ForkState;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.chain.state.ActiveRules;
import org.kindling.peer.core.chain.state.StateTransition;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.validation.VerifiedTransaction;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.PartlySigned;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.KeyRecovery;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipRules;
import org.kindling.protocol.proof.ValidatorStep;

/**
 * A private club with slots of a second, whose blocks come from a real mempool. The founder owns a million units, and
 * Anna, Ben and Cleo have joined. The founder and Eve are its administrators.
 */
public final class ClubFixture {
    public static final KeyPair FOUNDER = BlockFixture.key("founder");
    public static final KeyPair EVE = BlockFixture.key("eve");
    public static final KeyPair ANNA = BlockFixture.key("anna");
    public static final KeyPair BEN = BlockFixture.key("ben");
    public static final KeyPair CLEO = BlockFixture.key("cleo");
    public static final List<KeyPair> VALIDATORS = StakeChainFixture.keys(2);
    public static final LocalDate FOUNDED = LocalDate.of(2_020, 1, 1);
    public static final RuleSet THIRD = new RuleSet(3, Duration.ofHours(1).toMillis());
    public static final long UNITS = 1_000_000;

    private static final Address REWARDS = address(VALIDATORS.get(0));
    private static final Height LAST = Height.of(100_000);

    private final NetworkSpec spec;
    private final StakeChainFixture chain;
    private List<KeyPair> voters = VALIDATORS;
    private Runnable watcher = () -> {};
    private long slot;

    public ClubFixture() {
        this(THIRD, 1);
    }

    public ClubFixture(RuleSet rules, int adminsNeeded) {
        this("club", rules, adminsNeeded);
    }

    public ClubFixture(String name, RuleSet rules, int adminsNeeded) {
        this(name, rules, adminsNeeded, UnaryOperator.identity());
    }

    ClubFixture(String name, RuleSet rules, int adminsNeeded, UnaryOperator<NetworkSpec> change) {
        this(change.apply(spec(name, rules, adminsNeeded)));
        KeyPair invitation = BlockFixture.key("invitation");
        Grant.Content grant = new Grant.Content(spec.id(), invitation.publicKey(), MemberRole.MEMBER, 3, LAST, "");
        for (KeyPair member : List.of(ANNA, BEN, CLEO)) {
            must(
                    member,
                    new Payload.Join(Credential.of(
                            new Grant(grant, List.of(grant.sign(FOUNDER))), invitation, member.publicKey())));
        }
    }

    private ClubFixture(NetworkSpec spec) {
        this.spec = spec;
        this.chain = new StakeChainFixture(spec, VALIDATORS, REWARDS, 0);
    }

    private static NetworkSpec spec(String name, RuleSet rules, int adminsNeeded) {
        NetworkSpec like = StakeChainFixture.spec(Voting.Stall.WAIT, VALIDATORS);
        return new NetworkSpec(
                        name,
                        FOUNDED.atStartOfDay().toInstant(ZoneOffset.UTC).toEpochMilli(),
                        "kd",
                        like.rulesId(),
                        like.rules(),
                        Amount.ZERO,
                        Amount.ZERO,
                        List.of(new NetworkSpec.Allocation(address(FOUNDER), Amount.of(UNITS))),
                        like.voting())
                .with(new MembershipRules(
                        MembershipRules.Access.PRIVATE, Hash.ZERO.bytes(), adminsNeeded, keysOf(FOUNDER, EVE)))
                .with(rules);
    }

    public static Address address(KeyPair key) {
        return Address.of(key.publicKey());
    }

    public static List<PublicKey> keysOf(KeyPair... keys) {
        return Stream.of(keys).map(KeyPair::publicKey).sorted().toList();
    }

    public static Payload.Booking booking(KeyPair to, long units, Purpose.Kind kind) {
        return Payload.Booking.to(address(to), Amount.of(units), Purpose.of(kind, ""));
    }

    public static Payload transfer(KeyPair to, long units) {
        return Payload.Transfer.to(address(to), Amount.of(units));
    }

    public static Payload.Ask ask(Request request) {
        return new Payload.Ask(
                List.of(new Payload.Ask.Share(request.payer(), request.amount())),
                request.purpose(),
                request.schedule(),
                request.serial());
    }

    /** 100 units for each month of the first year. */
    public static Request dues(KeyPair payer) {
        return new Request(
                payer.publicKey(),
                address(FOUNDER),
                Amount.of(100),
                Purpose.of(Purpose.Kind.DUES, ""),
                Schedule.every(1, FOUNDED, FOUNDED.plusMonths(11), ZoneOffset.UTC),
                0);
    }

    // ------------------------------------------------------------------ state

    public NetworkSpec spec() {
        return spec;
    }

    public StakeChainFixture chain() {
        return chain;
    }

    /** As the transactions of a block in the next slot find it. */
    public StateTrie state() {
        StateTrie state = chain.chain().state();
        return ActiveRules.of(state).opened(spec, state, spec.beginOf(Slot.of(slot + 1)));
    }

    public PledgeRegister pledges() {
        PledgeRegister register = new PledgeRegister();
        chain.blocks().forEach(register::add);
        return register;
    }

    /** The votes for the head, if they make its parent final. */
    public Optional<ValidatorStep.Certified> certified() {
        Chain best = chain.chain();
        Electorate electorate = best.votesInBlocks().voters();
        Certificate certificate = chain.certificate(VALIDATORS.stream()
                .filter(key -> electorate.contains(key.publicKey()))
                .toArray(KeyPair[]::new));
        Vote.Content content = certificate.content();
        return Optional.of(new ValidatorStep.Certified(best.headHeader(), certificate))
                .filter(any ->
                        content.source().slot().plus(1).equals(content.target().slot()));
    }

    /** The balance less the debt. */
    public long shown(KeyPair key) {
        return state().account(address(key)).balance().units() - state().debt(address(key));
    }

    public Signers signersOf(KeyPair account) {
        return state().keys(address(account))
                .map(status -> status.keys().signers())
                .orElse(Signers.of(account.publicKey()));
    }

    // ------------------------------------------------------------------ time

    public Block grow() {
        slot++;
        Block block = chain.grow(voters.toArray(KeyPair[]::new));
        watcher.run();
        return block;
    }

    /** Calls this after each further block. */
    public void watch(Runnable afterBlock) {
        watcher = afterBlock;
    }

    /** One block in each of so many slots. */
    public void grow(int blocks) {
        for (int i = 0; i < blocks; i++) {
            grow();
        }
    }

    /** Makes blocks until everything is final. */
    public void settle() {
        for (int i = 0; i < 10 && !isSettled(); i++) {
            grow();
        }
        assertThat(isSettled()).as("whether everything is final").isTrue();
    }

    private boolean isSettled() {
        return ActiveRules.of(chain.chain().state()).isAllFinal(chain.chain().votesInBlocks());
    }

    /** No block is made for so long. */
    public void skip(Duration time) {
        slot += time.toSeconds();
        chain.skip(time.toSeconds());
    }

    /** Nothing becomes final any more. */
    public void loseSecondValidator() {
        voters = VALIDATORS.subList(0, 1);
    }

    public void upgrade() {
        upgrade(THIRD);
    }

    public void upgrade(RuleSet rules) {
        RuleChange.Content content = new RuleChange.Content(spec.id(), 0, rules, Height.GENESIS);
        slot++;
        chain.grow(
                Optional.of(new RuleChange(
                        content,
                        List.of(content.approve(FOUNDER, 1), content.approve(EVE, 1)),
                        VALIDATORS.stream().map(content::signReady).toList())),
                voters.toArray(KeyPair[]::new));
    }

    // ------------------------------------------------------------------ transactions

    /** @param ahead how many transactions of the sender wait before it */
    public Transaction signed(KeyPair sender, int ahead, Payload payload) {
        return body(sender, ahead, payload, Optional.empty()).sign(sender);
    }

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private TransactionBody body(KeyPair sender, int ahead, Payload payload, Optional<Signers> signers) {
        long nonce = chain.chain().state().account(address(sender)).nonce() + ahead;
        return new TransactionBody(
                spec.id(), spec.rulesId(), sender.publicKey(), nonce, Amount.ZERO, LAST, payload, signers);
    }

    /** Includes it in the next block, unless it has a fault. */
    public Optional<Fault> send(KeyPair sender, Payload payload) {
        return send(signed(sender, 0, payload));
    }

    /** The same, signed by some of the present signers of the account. */
    public Optional<Fault> sendFor(KeyPair account, Payload payload, KeyPair... signing) {
        PartlySigned signed = new PartlySigned(body(account, 0, payload, Optional.of(signersOf(account))), List.of());
        for (KeyPair key : signing) {
            signed = signed.signedBy(key);
        }
        return send(signed.complete());
    }

    public Optional<Fault> send(Transaction transaction) {
        if (!VerifiedTransaction.isTrulySigned(transaction, SignatureRule.best())) {
            return Optional.of(Fault.TRANSACTION_FORGED);
        }
        StateTransition.Result result =
                new StateTransition(spec).apply(state(), chain.chain().height().next(), REWARDS, List.of(transaction));
        if (result instanceof StateTransition.Result.Refused refused) {
            return Optional.of(refused.fault());
        }
        chain.order(transaction);
        assertThat(grow().transactions())
                .as("the next block")
                .filteredOn(each -> !Payloads.isSalt(each))
                .containsExactly(transaction);
        return Optional.empty();
    }

    public void must(KeyPair sender, Payload payload) {
        assertThat(send(sender, payload)).as("the fault of %s", payload).isEmpty();
    }

    public Optional<Fault> answer(KeyPair sender, Request request, Payload.Answer.Action action) {
        return send(sender, new Payload.Answer(request, action));
    }

    public Optional<Fault> collect(Request order, int first, int periods) {
        return send(order.collector(), new Payload.Collect(order, first, periods));
    }

    public void limit(KeyPair member, long units) {
        must(
                FOUNDER,
                new Payload.Configure(Setting.CREDIT_LIMIT, Optional.of(member.publicKey()), OptionalLong.of(units)));
    }

    public void setKeys(KeyPair account, Signers signers, Duration delay) {
        must(account, new PayloadV2.SetKeys(new AccountKeys(signers, delay.toMillis())));
    }

    public Optional<Fault> recover(KeyPair account, KeyPair heir) {
        KeyRecovery.Content content = new KeyRecovery.Content(
                spec.id(),
                account.publicKey(),
                state().keys(address(account)).map(KeyStatus::sequence).orElse(0L),
                Signers.of(heir.publicKey()));
        return send(EVE, new PayloadV2.RecoverKeys(new KeyRecovery(content, List.of(content.sign(EVE)))));
    }

    /** @param role empty for a removal */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public Optional<Fault> decide(KeyPair member, Optional<MemberRole> role, boolean isNotice) {
        MemberChange.Content content = new MemberChange.Content(
                spec.id(),
                member.publicKey(),
                role,
                state().member(member.publicKey()).sequence(),
                isNotice);
        return send(FOUNDER, new Payload.ChangeMember(new MemberChange(content, List.of(content.sign(FOUNDER)))));
    }

    public void remove(KeyPair member) {
        assertThat(decide(member, Optional.empty(), /* isNotice= */ false)).isEmpty();
    }

    // ------------------------------------------------------------------ forks

    /** A fork at this time, with the same validators and administrators, which has inherited everything. */
    public ClubFixture fork(long nowMillis) {
        ForkState state = new ForkState(spec);
        assertThat(chain.blocks()).allMatch(state::add);
        Fork taken = state.at(nowMillis);
        assertThat(taken.unexplained()).as("unexplained entries").isZero();
        ClubFixture fork = new ClubFixture(taken.spec(
                spec.name() + "-2",
                Hash.ZERO.bytes(),
                VALIDATORS.stream().map(KeyPair::publicKey).toList(),
                List.of(),
                keysOf(FOUNDER, EVE)));
        taken.transactions(fork.spec).forEach(fork.chain::order);
        fork.grow(5);
        return fork;
    }

    public ClubFixture fork() {
        return fork(state().clockMillis());
    }
}

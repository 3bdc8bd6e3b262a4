package org.kindling.protocol.proof;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Samples;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.ledger.Validators;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipRules;

/** A chain of headers in a private network, whose validators a test replaces step by step. */
public final class ProofSamples {
    /** The founding administrator; keys 1 to 4 are the founding validators. */
    static final int ADMIN = 200;

    static final Account ACCOUNT = new Account(Amount.of(2_550), 3);

    private static final int WEIGHT = 1_000;
    private static final int SLOT_MILLIS = 2_000;

    final Charter charter;
    final List<ValidatorStep> steps = new ArrayList<>();
    private long slot;

    ProofSamples(Voting.Stall stall) {
        List<Voting.Founder> founders = validators(1, 2, 3, 4).keys().stream()
                .map(key -> new Voting.Founder(key, Amount.of(WEIGHT)))
                .toList();
        MembershipRules members = new MembershipRules(
                MembershipRules.Access.PRIVATE,
                Samples.hash(20).bytes(),
                1,
                List.of(Samples.key(ADMIN).publicKey()));
        charter = Charter.of(new NetworkSpec(
                        "club",
                        Samples.NOW_MILLIS,
                        "kv",
                        1,
                        new NetworkSpec.Rules.Stake(),
                        Amount.ZERO,
                        Amount.ZERO,
                        List.of(),
                        new Voting(SLOT_MILLIS, 1, stall, Voting.Staking.SIMPLE, founders),
                        members)
                .with(new RuleSet(RuleSet.SECOND_VERSION, 0))
                .with(new Unit("€", 2)));
    }

    /** With every kind of part: validator 6 is entering when a later administrator excludes all others. */
    public static LedgerProof everything() {
        ProofSamples chain = new ProofSamples(Voting.Stall.WAIT);
        chain.change(new int[] {1, 2, 3, 4}, new int[] {1, 2, 3, 5});
        chain.recoverWithEvidence(/* joinedIn= */ 30, /* enteredIn= */ 30, 1, 2, 3, 5);
        return chain.proof(Electorate.of(validators(6)), 6);
    }

    /** As release e06d6fb wrote it: nothing shows that the invited administrator has joined. */
    public static LedgerProof withoutEvidence() {
        ProofSamples chain = new ProofSamples(Voting.Stall.WAIT);
        chain.change(new int[] {1, 2, 3, 4}, new int[] {1, 2, 3, 5});
        chain.recover(chain.appointments(), ADMIN + 2, 1, 2, 3);
        return chain.proof(Electorate.of(validators(5)), 5);
    }

    /** One of four validators is replaced fifty times. */
    public static LedgerProof fiftyReplacements() {
        ProofSamples chain = new ProofSamples(Voting.Stall.WAIT);
        for (int first = 1; first <= 50; first++) {
            chain.change(
                    IntStream.range(first, first + 4).toArray(),
                    IntStream.range(first + 1, first + 5).toArray());
        }
        return chain.proof(Electorate.of(validators(51, 52, 53, 54)), 51, 52, 53);
    }

    public static WalletLink link() {
        ProofSamples chain = new ProofSamples(Voting.Stall.WAIT);
        Grant grant = chain.grant(MemberRole.MEMBER, ADMIN);
        return WalletLink.of(
                        chain.charter,
                        List.of(new WalletUrl("https://club.example"), new WalletUrl("http://[2001:db8::7]:8080")),
                        withoutEvidence().finality())
                .with(new Invitation(Samples.hash(20).bytes(), Samples.key(8).seed(), grant));
    }

    static Validators validators(int... numbers) {
        return Validators.of(IntStream.of(numbers)
                .boxed()
                .collect(Collectors.toMap(number -> Samples.key(number).publicKey(), number -> (long) WEIGHT)));
    }

    /** Adds the two electorates of a change; all sign. */
    void change(int[] before, int[] now) {
        int[] both = IntStream.concat(IntStream.of(before), IntStream.of(now))
                .distinct()
                .toArray();
        steps.add(certified(Samples.hash(1), new Electorate(validators(now), validators(before)), both));
        steps.add(certified(Samples.hash(1), Electorate.of(validators(now)), now));
    }

    void recover(List<RoleDecision> appointments, int signer, int... absent) {
        steps.add(new ValidatorStep.Recovered(recovery(signer, absent), appointments));
    }

    Recovery recovery(int signer, int... absent) {
        Recovery.Content content = new Recovery.Content(
                charter.network(),
                1,
                new Checkpoint(Slot.of(slot), Samples.hash(1)),
                validators(absent).keys());
        return new Recovery(content, List.of(content.sign(Samples.key(signer))));
    }

    /** The validators certify the next slot, with the invited administrator and validator 6, and are excluded. */
    void recoverWithEvidence(long joinedIn, long enteredIn, int... validators) {
        RoleDecision.Invited invited = (RoleDecision.Invited) appointments().get(0);
        List<Transaction> join = List.of(new TransactionBody(
                        charter.network(),
                        1,
                        invited.member(),
                        0,
                        Amount.ZERO,
                        Height.of(1_000),
                        new Payload.Join(invited.credential()))
                .sign(Samples.key(ADMIN + 1)));
        Block block = new Block(
                new BlockHeader(Samples.header(1, join).fields().with(to -> {
                    to.timeMillis = charter.rules().beginOf(Slot.of(joinedIn));
                })),
                join);
        List<Hash> ids = List.of(Samples.hash(0), block.id());
        Bytes image = image(enteredIn);
        Electorate electorate = Electorate.of(validators(validators));
        BlockHeader target =
                new BlockHeader(target(block.id(), electorate).fields().with(to -> {
                    to.height = Height.of(2);
                    to.historyRoot = MountainRange.EMPTY
                            .append(ids.get(0))
                            .append(block.id())
                            .root();
                    to.ballot = new BlockHeader.Ballot(
                            Samples.hash(2), electorate.root(), Hash.tagged(Domain.FINALITY, image.toArray()));
                }));
        steps.add(certified(target, electorate, validators));
        steps.add(new ValidatorStep.Recovered(
                recovery(ADMIN + 2, validators),
                appointments(),
                List.of(Inclusion.of(
                        block, 0, MountainRange.inclusionProof(ids, 1).siblings())),
                image));
    }

    /** The start of a finality image with one validator, in which the stake of validator 6 is pending. */
    static Bytes image(long madeIn) {
        return Bytes.wrap(ByteBuffer.allocate(208)
                .put(new byte[96])
                .putInt(1)
                .put(new byte[56])
                .putInt(1)
                .putLong(madeIn)
                .put(Samples.key(6).publicKey().toArray())
                .putLong(WEIGHT)
                .array());
    }

    RoleDecision promotion(int member, int admin) {
        MemberChange.Content content = new MemberChange.Content(
                charter.network(), Samples.key(member).publicKey(), Optional.of(MemberRole.ADMIN), 0);
        return new RoleDecision.Promoted(new MemberChange(content, List.of(content.sign(Samples.key(admin)))));
    }

    /** The founder invites an administrator, which promotes another. */
    List<RoleDecision> appointments() {
        PublicKey invited = Samples.key(ADMIN + 1).publicKey();
        return List.of(
                new RoleDecision.Invited(
                        invited, Credential.of(grant(MemberRole.ADMIN, ADMIN), Samples.key(8), invited)),
                promotion(ADMIN + 2, ADMIN + 1));
    }

    private Grant grant(MemberRole role, int admin) {
        Grant.Content content =
                new Grant.Content(charter.network(), Samples.key(8).publicKey(), role, 1, Height.of(1_000), "Änna");
        return new Grant(content, List.of(content.sign(Samples.key(admin))));
    }

    /** Proves the account of address 1, and a payment in block 2 of 7. */
    LedgerProof proof(Electorate electorate, int... signers) {
        List<Transaction> payments = IntStream.range(0, 3)
                .mapToObj(nonce -> new TransactionBody(
                                charter.network(),
                                1,
                                Samples.key(1).publicKey(),
                                nonce,
                                Amount.ZERO,
                                Height.of(1_000),
                                Payload.Transfer.to(Samples.address(2), Amount.of(1_250)))
                        .sign(Samples.key(1)))
                .toList();
        Block block = new Block(Samples.header(2, payments), payments);
        List<Hash> ids = IntStream.range(0, 7)
                .mapToObj(height -> height == 2 ? block.id() : Samples.hash(height))
                .toList();
        AccountPath.Leaf leaf = new AccountPath.Leaf(Samples.address(1), ACCOUNT);
        Hash sibling = Samples.hash(9);
        boolean isRight = Samples.address(1).stateKey().bytes().at(0) < 0;
        BlockHeader last = new BlockHeader(Samples.header(7, List.of()).fields().with(to -> {
            to.stateRoot = Hash.taggedPair(
                    Domain.STATE_NODE, isRight ? sibling : leaf.hash(), isRight ? leaf.hash() : sibling);
            to.historyRoot = ids.stream()
                    .reduce(MountainRange.EMPTY, MountainRange::append, (one, other) -> other)
                    .root();
        }));
        ValidatorStep.Certified finality = certified(last.id(), electorate, signers);
        return new LedgerProof(
                Optional.of(charter),
                StepSelection.of(charter, Slot.GENESIS, steps.iterator(), finality),
                Optional.of(finality),
                last,
                List.of(new AccountPath(Samples.address(1), List.of(sibling), Optional.of(leaf))),
                List.of(Inclusion.of(
                        block, 1, MountainRange.inclusionProof(ids, 2).siblings())));
    }

    private ValidatorStep.Certified certified(Hash source, Electorate electorate, int... signers) {
        return certified(target(source, electorate), electorate, signers);
    }

    private static BlockHeader target(Hash source, Electorate electorate) {
        return new BlockHeader(Samples.votingBlock().header().fields().with(to -> {
            to.version = RuleSet.SECOND_VERSION;
            to.parent = source;
            to.ballot = new BlockHeader.Ballot(Samples.hash(2), electorate.root(), Samples.hash(3));
        }));
    }

    private ValidatorStep.Certified certified(BlockHeader target, Electorate electorate, int... signers) {
        slot += 10;
        Vote.Content content = new Vote.Content(
                charter.network(),
                1,
                new Checkpoint(Slot.of(slot), target.parent()),
                new Checkpoint(Slot.of(slot + 1), target.id()));
        return new ValidatorStep.Certified(
                target,
                Certificate.of(
                        content,
                        electorate,
                        IntStream.of(signers)
                                .mapToObj(number -> content.sign(Samples.key(number)))
                                .toList()));
    }
}

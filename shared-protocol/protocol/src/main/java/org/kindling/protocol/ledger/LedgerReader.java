package org.kindling.protocol.ledger;

import static org.kindling.protocol.CanonicalForm.bytes;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.CanonicalCursor;
import org.kindling.protocol.CanonicalForm;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.membership.KeysCodec;
import org.kindling.protocol.membership.MembershipCodec;
import org.kindling.protocol.membership.MembershipRules;
import org.kindling.protocol.membership.NetworkSecret;
import org.kindling.protocol.schema.AllocationMessage;
import org.kindling.protocol.schema.BallotMessage;
import org.kindling.protocol.schema.BlockHeaderMessage;
import org.kindling.protocol.schema.BlockMessage;
import org.kindling.protocol.schema.BlockVotesMessage;
import org.kindling.protocol.schema.CheckpointMessage;
import org.kindling.protocol.schema.FounderMessage;
import org.kindling.protocol.schema.NetworkSpecMessage;
import org.kindling.protocol.schema.PaymentMessage;
import org.kindling.protocol.schema.RecoveryContentMessage;
import org.kindling.protocol.schema.RecoveryMessage;
import org.kindling.protocol.schema.TransactionBodyMessage;
import org.kindling.protocol.schema.TransactionMessage;
import org.kindling.protocol.schema.TwoVotesMessage;
import org.kindling.protocol.schema.VoteContentMessage;
import org.kindling.protocol.schema.VoteMessage;
import org.kindling.protocol.schema.VotingMessage;

/** Decodes ledger types, or reports the {@link Fault}: too long, unreadable, out of range or not canonical. */
public final class LedgerReader {
    /** The longest encoding of a network spec. */
    public static final int SPEC_BYTES_MAX = 256 * 1024;
    /** The longest encoding of a block: transactions, their framing, header and votes. */
    public static final int BLOCK_BYTES_MAX = Block.BYTES_MAX + 192 * 1024;

    private static final int HEADER_BYTES_MAX = 512;
    /** The protobuf tag of the header: field number and wire type. */
    private static final int BLOCK_HEADER_TAG = BlockMessage.HEADER_FIELD_NUMBER << 3 | 2;

    private static final CanonicalForm<TransactionMessage, Transaction> SIGNED = new CanonicalForm<>(
            "transaction",
            Transaction.BYTES_MAX,
            TransactionMessage.getDefaultInstance(),
            in -> in.getBody().hasSigners()
                    ? new Transaction(body(in.getBody()), MembershipCodec.approvals(in.getApprovalsList()))
                    : new Transaction(body(in.getBody()), new Signature(bytes(in.getSignature()))),
            LedgerCodec::encode);
    private static final CanonicalForm<TransactionMessage, Transaction> TRANSACTION = new CanonicalForm<>(
            "transaction",
            Transaction.BYTES_MAX,
            TransactionMessage.getDefaultInstance(),
            in -> in.getFailed().isEmpty() ? SIGNED.within(in) : readFailure(in),
            LedgerCodec::encode);
    private static final CanonicalForm<BlockHeaderMessage, BlockHeader> HEADER = new CanonicalForm<>(
            "block header",
            HEADER_BYTES_MAX,
            BlockHeaderMessage.getDefaultInstance(),
            LedgerReader::readHeader,
            LedgerCodec::encode);
    private static final CanonicalForm<BlockMessage, Block> BLOCK = new CanonicalForm<>(
            "block", BLOCK_BYTES_MAX, BlockMessage.getDefaultInstance(), LedgerReader::readBlock, LedgerCodec::encode);
    private static final CanonicalForm<NetworkSpecMessage, NetworkSpec> SPEC = new CanonicalForm<>(
            "network spec",
            SPEC_BYTES_MAX,
            NetworkSpecMessage.getDefaultInstance(),
            LedgerReader::readSpec,
            LedgerCodec::encode);

    private static final RecentVotes RECENT_VOTES = new RecentVotes(4_096);

    private static final CanonicalForm<VoteMessage, Vote> VOTE = new CanonicalForm<>(
            "vote", Vote.BYTES_MAX, VoteMessage.getDefaultInstance(), LedgerReader::readVote, LedgerCodec::encode);
    private static final CanonicalForm<TwoVotesMessage, TwoVotes> TWO_VOTES = new CanonicalForm<>(
            "slashing evidence",
            2 * (Vote.BYTES_MAX + 4),
            TwoVotesMessage.getDefaultInstance(),
            in -> new TwoVotes(VOTE.within(in.getFirst()), VOTE.within(in.getSecond())),
            LedgerCodec::encode);

    private static final CanonicalForm<BlockVotesMessage, BlockVotes> BLOCK_VOTES = new CanonicalForm<>(
            "list of votes",
            BLOCK_BYTES_MAX,
            BlockVotesMessage.getDefaultInstance(),
            LedgerReader::blockVotes,
            LedgerCodec::encode);

    private LedgerReader() {}

    /**
     * Decodes a transaction.
     *
     * @throws MalformedException if the bytes are not exactly one transaction
     */
    public static Transaction transaction(byte[] bytes) throws MalformedException {
        return ownTransaction(bytes.clone());
    }

    /** As {@link #transaction(byte[])}, for an array that does not change afterwards. */
    static Transaction ownTransaction(byte[] bytes) throws MalformedException {
        Optional<Transaction> usual = OnePassReader.transaction(bytes);
        return usual.isPresent() ? usual.get() : anyTransaction(bytes);
    }

    /** Decodes a transaction of any kind, or names the fault. */
    static Transaction anyTransaction(byte[] bytes) throws MalformedException {
        return TRANSACTION.decode(bytes);
    }

    /** Decodes a transaction nested in a larger message; the caller checks that the whole is canonical. */
    public static Transaction transaction(TransactionMessage in) throws MalformedException {
        return TRANSACTION.within(in);
    }

    /**
     * Decodes a block header.
     *
     * @throws MalformedException if the bytes are not exactly one header
     */
    public static BlockHeader header(byte[] bytes) throws MalformedException {
        return HEADER.decode(bytes);
    }

    /** Decodes a header nested in a larger message; the caller checks that the whole is canonical. */
    public static BlockHeader header(BlockHeaderMessage in) throws MalformedException {
        return HEADER.within(in);
    }

    /**
     * Decodes a block.
     *
     * @throws MalformedException if the bytes are not exactly one block
     */
    public static Block block(byte[] bytes) throws MalformedException {
        Optional<Block> usual = OnePassReader.block(new CanonicalCursor(bytes));
        return usual.isPresent() ? usual.get() : anyBlock(bytes);
    }

    /** Decodes a block, or names the fault. */
    static Block anyBlock(byte[] bytes) throws MalformedException {
        return BLOCK.decode(bytes);
    }

    /**
     * Decodes only the header of an encoded block, so that a long block log can be indexed quickly.
     *
     * @throws MalformedException if the bytes do not start with exactly one header
     */
    public static BlockHeader headerOfBlock(byte[] bytes) throws MalformedException {
        try {
            CodedInputStream in = CodedInputStream.newInstance(bytes);
            if (in.readTag() != BLOCK_HEADER_TAG) {
                throw new MalformedException(Fault.UNREADABLE, "a block that does not start with its header");
            }
            return header(in.readByteArray());
        } catch (IOException e) {
            throw new MalformedException(Fault.UNREADABLE, "a block: " + e.getMessage(), e);
        }
    }

    /** Decodes a block nested in a larger message; the caller checks that the whole is canonical. */
    public static Block block(BlockMessage in) throws MalformedException {
        return BLOCK.within(in);
    }

    /**
     * Decodes a network spec.
     *
     * @throws MalformedException if the bytes are not exactly one network spec
     */
    public static NetworkSpec networkSpec(byte[] bytes) throws MalformedException {
        return SPEC.decode(bytes);
    }

    /** Decodes a network spec nested in a larger message; the caller checks that the whole is canonical. */
    public static NetworkSpec networkSpec(NetworkSpecMessage in) throws MalformedException {
        return SPEC.within(in);
    }

    /**
     * Decodes a vote.
     *
     * @throws MalformedException if the bytes are not exactly one vote
     */
    public static Vote vote(byte[] bytes) throws MalformedException {
        return VOTE.decode(bytes);
    }

    /** Decodes a vote nested in a larger message; the caller checks that the whole is canonical. */
    public static Vote vote(VoteMessage in) throws MalformedException {
        return VOTE.within(in);
    }

    /** Decodes the votes of a block nested in a larger message; the caller checks that the whole is canonical. */
    public static BlockVotes blockVotes(BlockVotesMessage in) throws MalformedException {
        List<Vote> cast = new ArrayList<>(in.getCastCount());
        for (VoteMessage vote : in.getCastList()) {
            cast.add(vote(vote));
        }
        List<TwoVotes> guilt = new ArrayList<>(in.getGuiltCount());
        for (TwoVotesMessage proof : in.getGuiltList()) {
            guilt.add(TWO_VOTES.within(proof));
        }
        return new BlockVotes(
                cast,
                guilt,
                in.hasRuleChange() ? Optional.of(RuleChangeCodec.change(in.getRuleChange())) : Optional.empty());
    }

    static BlockVotes blockVotes(byte[] bytes) throws MalformedException {
        return BLOCK_VOTES.decode(bytes);
    }

    /**
     * Decodes slashing evidence without verifying its signatures.
     *
     * @throws MalformedException if the bytes are not exactly two conflicting votes
     */
    public static TwoVotes twoVotes(byte[] bytes) throws MalformedException {
        return TWO_VOTES.decode(bytes);
    }

    /** Its body follows from the failed transaction, so the canonical rule refuses any other. */
    private static Transaction readFailure(TransactionMessage in) throws MalformedException {
        return SIGNED.decode(in.getFailed().toByteArray())
                .failure(/* paysFee= */ in.getBody().getFee() != 0)
                .orElseThrow(() -> new MalformedException(Fault.OUT_OF_RANGE, "a transaction that cannot fail"));
    }

    private static Vote readVote(VoteMessage in) throws MalformedException {
        return shared(new Vote(
                content(in.getContent()),
                new PublicKey(bytes(in.getValidator())),
                new Signature(bytes(in.getSignature()))));
    }

    /** An equal vote that was decoded recently, or else this one. */
    static Vote shared(Vote decoded) {
        return RECENT_VOTES.share(decoded);
    }

    static Vote.Content content(VoteContentMessage in) {
        return new Vote.Content(
                new NetworkId(hash(in.getNetwork())),
                in.getBranch(),
                checkpoint(in.getSource()),
                checkpoint(in.getTarget()));
    }

    private static Checkpoint checkpoint(CheckpointMessage in) {
        return new Checkpoint(Slot.of(in.getSlot()), hash(in.getBlock()));
    }

    private static BlockHeader readHeader(BlockHeaderMessage in) throws MalformedException {
        return new BlockHeader(new BlockHeader.Fields(
                in.getVersion(),
                Height.of(in.getHeight()),
                hash(in.getParent()),
                in.getTimeMillis(),
                hash(in.getTransactionRoot()),
                in.getTransactionCount(),
                hash(in.getStateRoot()),
                hash(in.getHistoryRoot()),
                new Address(bytes(in.getProducer())),
                seal(in),
                in.hasBallot() ? ballot(in.getBallot()) : BlockHeader.Ballot.NONE));
    }

    private static Seal seal(BlockHeaderMessage in) throws MalformedException {
        return switch (in.getSealCase()) {
            case WORK -> new Seal.Work(in.getWork().getBits(), in.getWork().getNonce());
            case SIGNED ->
                new Seal.Signed(
                        new PublicKey(bytes(in.getSigned().getValidator())),
                        new Signature(bytes(in.getSigned().getSignature())));
            case SEAL_NOT_SET -> throw new MalformedException(Fault.OUT_OF_RANGE, "a block header without a seal");
        };
    }

    private static BlockHeader.Ballot ballot(BallotMessage in) {
        return new BlockHeader.Ballot(
                hash(in.getVotes()),
                hash(in.getElectorate()),
                in.getFinality().isEmpty() ? Hash.ZERO : hash(in.getFinality()));
    }

    private static Block readBlock(BlockMessage in) throws MalformedException {
        List<Transaction> transactions = new ArrayList<>(in.getTransactionsCount());
        for (TransactionMessage transaction : in.getTransactionsList()) {
            transactions.add(transaction(transaction));
        }
        return new Block(header(in.getHeader()), transactions, blockVotes(in.getVotes()));
    }

    private static NetworkSpec readSpec(NetworkSpecMessage in) throws MalformedException {
        List<NetworkSpec.Allocation> allocations = new ArrayList<>(in.getAllocationsCount());
        for (AllocationMessage allocation : in.getAllocationsList()) {
            allocations.add(new NetworkSpec.Allocation(
                    new Address(bytes(allocation.getOwner())), Amount.of(allocation.getAmount())));
        }
        return new NetworkSpec(
                in.getName(),
                in.getGenesisTimeMillis(),
                in.getAddressPrefix(),
                in.getBranch(),
                rules(in),
                Amount.of(in.getBlockReward()),
                Amount.of(in.getFeePerKibMin()),
                allocations,
                in.hasVoting() ? voting(in.getVoting()) : Voting.NOBODY,
                in.hasMembership() ? MembershipCodec.rules(in.getMembership()) : MembershipRules.OPEN,
                in.hasFirstRules() ? RuleChangeCodec.rules(in.getFirstRules()) : RuleSet.FIRST,
                in.hasOrigin() ? Optional.of(InheritanceCodec.inheritance(in.getOrigin())) : Optional.empty(),
                new Unit(in.getUnit().getSymbol(), in.getUnit().getDecimals()));
    }

    private static NetworkSpec.Rules rules(NetworkSpecMessage in) throws MalformedException {
        return switch (in.getRulesCase()) {
            case PROOF_OF_WORK ->
                new NetworkSpec.Rules.ProofOfWork(
                        in.getProofOfWork().getBlockIntervalMillis(),
                        in.getProofOfWork().getGenesisBits(),
                        in.getProofOfWork().getHalfLifeMillis());
            case STAKE -> new NetworkSpec.Rules.Stake();
            case RULES_NOT_SET ->
                throw new MalformedException(
                        Fault.OUT_OF_RANGE, "a network spec whose consensus rules are unknown to this version");
        };
    }

    private static Voting voting(VotingMessage in) {
        List<Voting.Founder> founders = new ArrayList<>(in.getFoundersCount());
        for (FounderMessage founder : in.getFoundersList()) {
            founders.add(
                    new Voting.Founder(new PublicKey(bytes(founder.getValidator())), Amount.of(founder.getStake())));
        }
        return new Voting(
                in.getSlotMillis(),
                in.getCheckpointSlots(),
                Voting.Stall.of(in.getStall()),
                new Voting.Staking(
                        Amount.of(in.getStaking().getLeast()),
                        in.getStaking().getLockedBlocks(),
                        Amount.of(in.getStaking().getVoteReward())),
                founders,
                in.hasOperators()
                        ? new Voting.Operators(
                                in.getOperators().getNeeded(),
                                keys(in.getOperators().getKeysList()))
                        : Voting.Operators.NONE);
    }

    private static List<PublicKey> keys(List<ByteString> in) {
        return in.stream().map(key -> new PublicKey(bytes(key))).toList();
    }

    /** Decodes a recovery nested in a larger message. */
    public static Recovery recovery(RecoveryMessage in) {
        RecoveryContentMessage content = in.getContent();
        return new Recovery(
                new Recovery.Content(
                        new NetworkId(hash(content.getNetwork())),
                        content.getBranch(),
                        checkpoint(content.getLastFinal()),
                        keys(content.getAbsentList())),
                MembershipCodec.approvals(in.getApprovalsList()));
    }

    /** Decodes a body nested in a larger message. */
    public static TransactionBody body(TransactionBodyMessage in) throws MalformedException {
        return new TransactionBody(
                new NetworkId(hash(in.getNetwork())),
                in.getBranch(),
                new PublicKey(bytes(in.getSender())),
                in.getNonce(),
                Amount.of(in.getFee()),
                Height.of(in.getExpiry()),
                payload(in),
                in.hasSigners() ? Optional.of(KeysCodec.signers(in.getSigners())) : Optional.empty());
    }

    private static Payload payload(TransactionBodyMessage in) throws MalformedException {
        return switch (in.getPayloadCase()) {
            case TRANSFER -> transfer(in);
            case INSCRIPTION -> new Payload.Inscription(bytes(in.getInscription()));
            case NOTARISATION -> new Payload.Notarisation(hash(in.getNotarisation()));
            case STAKE ->
                new Payload.Stake(
                        new PublicKey(bytes(in.getStake().getValidator())),
                        Amount.of(in.getStake().getAmount()));
            case UNSTAKE ->
                new Payload.Unstake(
                        new PublicKey(bytes(in.getUnstake().getValidator())),
                        Amount.of(in.getUnstake().getAmount()));
            case WITHDRAWAL ->
                new Payload.Withdrawal(
                        new PublicKey(bytes(in.getWithdrawal().getValidator())),
                        Height.of(in.getWithdrawal().getUnstaked()),
                        Amount.of(in.getWithdrawal().getAmount()));
            case RECOVERY -> new Payload.GoOn(recovery(in.getRecovery()));
            case JOIN -> new Payload.Join(MembershipCodec.credential(in.getJoin()));
            case MEMBER_CHANGE -> new Payload.ChangeMember(MembershipCodec.change(in.getMemberChange()));
            case SET_KEYS -> new PayloadV2.SetKeys(KeysCodec.keys(in.getSetKeys()));
            case RECOVER_KEYS -> new PayloadV2.RecoverKeys(KeysCodec.recovery(in.getRecoverKeys()));
            case READY -> new PayloadV2.Ready();
            case RENAME ->
                new PayloadV2.Rename(
                        new PublicKey(bytes(in.getRename().getKey())),
                        in.getRename().getName());
            case NEW_SECRET -> new PayloadV2.RenewSecret(new NetworkSecret(bytes(in.getNewSecret())));
            case INHERIT ->
                InheritanceCodec.inherit(
                        in.getInherit(), payments(in.getInherit().getPart().getBalancesList(), in.getFee()));
            case BOOKING ->
                BooksCodec.booking(in.getBooking(), payments(in.getBooking().getPaymentsList(), in.getFee()));
            case ASK -> BooksCodec.ask(in.getAsk());
            case ANSWER -> BooksCodec.answer(in.getAnswer());
            case COLLECT -> BooksCodec.collect(in.getCollect());
            case CONFIGURE -> BooksCodec.configure(in.getConfigure());
            case COSIGN -> BooksCodec.cosign(in.getCosign());
            case PLEDGING ->
                new Payload.Pledging(
                        PledgeCodec.act(in.getPledging().getAct()),
                        in.getPledging().getFree());
            case PAYLOAD_NOT_SET -> throw new MalformedException(Fault.OUT_OF_RANGE, "a transaction without payload");
        };
    }

    private static Payload transfer(TransactionBodyMessage in) throws MalformedException {
        return new Payload.Transfer(
                payments(in.getTransfer().getPaymentsList(), in.getFee()),
                Optional.of(in.getTransfer().getReference()).filter(text -> !text.isEmpty()));
    }

    private static List<Payment> payments(List<PaymentMessage> list, long fee) throws MalformedException {
        List<Payment> payments = new ArrayList<>(list.size());
        Amount total = Amount.of(fee);
        for (PaymentMessage payment : list) {
            total = sum(total, Amount.of(payment.getAmount()));
            payments.add(new Payment(new Address(bytes(payment.getTo())), Amount.of(payment.getAmount())));
        }
        return payments;
    }

    private static Amount sum(Amount total, Amount next) throws MalformedException {
        if (!total.canHold(next)) {
            throw new MalformedException(Fault.AMOUNT_OVERFLOW, "payments and fee exceed " + Amount.MAX);
        }
        return total.plus(next);
    }

    private static Hash hash(ByteString bytes) {
        return new Hash(bytes(bytes));
    }

    /**
     * A cache that deduplicates decoded votes. Thread-safe.
     *
     * <p>Rationale: a peer receives the same vote from several neighbours and again in a block, and peers in one
     * process receive the same votes. They are kept until their block is final and would fill most of the heap when
     * fifty peers start together.
     */
    static final class RecentVotes {
        private final Map<Vote, Vote> votes;

        /** A cache for {@code most} votes of less than a kilobyte each, evicted in the order of decoding. */
        RecentVotes(int most) {
            this.votes = new BoundedMap<>(most);
        }

        /** An equal vote decoded before, or else this one. */
        synchronized Vote share(Vote decoded) {
            Vote known = votes.putIfAbsent(decoded, decoded);
            return known == null ? decoded : known;
        }
    }
}

package org.kindling.protocol.ledger;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.CanonicalForm;
import org.kindling.protocol.CanonicalWriter;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.membership.KeysCodec;
import org.kindling.protocol.membership.MembershipCodec;
import org.kindling.protocol.schema.AllocationMessage;
import org.kindling.protocol.schema.BallotMessage;
import org.kindling.protocol.schema.BlockHeaderMessage;
import org.kindling.protocol.schema.BlockMessage;
import org.kindling.protocol.schema.BlockVotesMessage;
import org.kindling.protocol.schema.CheckpointMessage;
import org.kindling.protocol.schema.FounderMessage;
import org.kindling.protocol.schema.NetworkSpecMessage;
import org.kindling.protocol.schema.OperatorsMessage;
import org.kindling.protocol.schema.ProofOfWorkRulesMessage;
import org.kindling.protocol.schema.RecoveryContentMessage;
import org.kindling.protocol.schema.RecoveryMessage;
import org.kindling.protocol.schema.SignedSealMessage;
import org.kindling.protocol.schema.StakeRulesMessage;
import org.kindling.protocol.schema.StakingMessage;
import org.kindling.protocol.schema.TransactionBodyMessage;
import org.kindling.protocol.schema.TransactionMessage;
import org.kindling.protocol.schema.TwoVotesMessage;
import org.kindling.protocol.schema.UnitMessage;
import org.kindling.protocol.schema.VoteContentMessage;
import org.kindling.protocol.schema.VoteMessage;
import org.kindling.protocol.schema.VotingMessage;
import org.kindling.protocol.schema.WorkSealMessage;

/**
 * The canonical encoding of ledger types, and the ids derived from it; {@link LedgerReader} decodes them.
 *
 * <p>Canonical means protobuf with fields in ascending order, without default values and unknown fields; the generated
 * code writes exactly that.
 */
public final class LedgerCodec {
    private static final LongAdder BODIES_ENCODED = new LongAdder();

    private LedgerCodec() {}

    /** All bytes of a transaction, signature included. */
    public static byte[] encode(Transaction transaction) {
        return transaction.encoded().toArray();
    }

    /** All bytes of a header. */
    public static byte[] encode(BlockHeader header) {
        return encode(header.fields());
    }

    /** All bytes of a header that is still under construction. */
    public static byte[] encode(BlockHeader.Fields fields) {
        return toSchema(fields).toByteArray();
    }

    /** All bytes of a block. */
    public static byte[] encode(Block block) {
        EncodedBlock encoded = EncodedBlock.of(block);
        return encoded.writeTo(new CanonicalWriter(encoded.size())).array();
    }

    /** All bytes of the votes and the evidence in a block. */
    static byte[] encode(BlockVotes votes) {
        return toSchema(votes).toByteArray();
    }

    /** All bytes of a network spec; their hash is the network's id. */
    public static byte[] encode(NetworkSpec spec) {
        return toSchema(spec).toByteArray();
    }

    /** All bytes of a vote. */
    public static byte[] encode(Vote vote) {
        return toSchema(vote).toByteArray();
    }

    /** All bytes of slashing evidence. */
    public static byte[] encode(TwoVotes votes) {
        return toSchema(votes).toByteArray();
    }

    static Hash recoveryDigest(Recovery.Content content) {
        return Hash.tagged(Domain.RECOVERY, toSchema(content).toByteArray());
    }

    static Hash proposalDigest(BlockHeader.Fields fields) {
        return Hash.tagged(Domain.PROPOSAL, toSchemaWithoutSeal(fields).build().toByteArray());
    }

    static Hash voteDigest(Vote.Content content) {
        return Hash.tagged(Domain.VOTE, toSchema(content).toByteArray());
    }

    static byte[] encode(TransactionBody body) {
        BODIES_ENCODED.increment();
        return toSchema(body).toByteArray();
    }

    /** How many transaction bodies were encoded so far; every peer keeps the bytes that it received. */
    static long bodiesEncoded() {
        return BODIES_ENCODED.sum();
    }

    /** The id of a transaction whose encoded body is at these positions, the last one exclusive. */
    static Hash transactionId(byte[] encoded, int from, int to) {
        return Hash.tagged(Domain.TRANSACTION, encoded, from, to);
    }

    /** The encoding of a transaction with this encoded body. */
    static Bytes signed(byte[] encodedBody, Signature signature) {
        int size = CanonicalWriter.size(TransactionMessage.BODY_FIELD_NUMBER, encodedBody.length)
                + CanonicalWriter.size(TransactionMessage.SIGNATURE_FIELD_NUMBER, Signature.SIZE);
        return Bytes.wrap(new CanonicalWriter(size)
                .field(TransactionMessage.BODY_FIELD_NUMBER, Bytes.wrap(encodedBody))
                .field(TransactionMessage.SIGNATURE_FIELD_NUMBER, signature.bytes())
                .array());
    }

    static Hash headerId(BlockHeader.Fields fields) {
        return Hash.tagged(Domain.HEADER, encode(fields));
    }

    static NetworkId networkId(NetworkSpec spec) {
        return new NetworkId(Hash.tagged(Domain.NETWORK, encode(spec)));
    }

    /** A block as part of a larger message. */
    public static BlockMessage toSchema(Block block) {
        BlockMessage.Builder out =
                BlockMessage.newBuilder().setHeader(toSchema(block.header().fields()));
        for (Transaction transaction : block.transactions()) {
            out.addTransactions(toSchema(transaction));
        }
        if (!block.votes().isEmpty()) {
            out.setVotes(toSchema(block.votes()));
        }
        return out.build();
    }

    /** The votes of a block as part of a larger message, which omits them if there are none. */
    public static BlockVotesMessage toSchema(BlockVotes votes) {
        BlockVotesMessage.Builder out = BlockVotesMessage.newBuilder()
                .addAllCast(votes.cast().stream().map(LedgerCodec::toSchema).toList())
                .addAllGuilt(votes.guilt().stream().map(LedgerCodec::toSchema).toList());
        votes.ruleChange().map(RuleChangeCodec::toSchema).ifPresent(out::setRuleChange);
        return out.build();
    }

    /** A transaction as part of a larger message. */
    public static TransactionMessage toSchema(Transaction transaction) {
        if (transaction.failed().isPresent()) {
            return toSchema(transaction.body(), transaction.failed().get());
        }
        return transaction.approvals().isEmpty()
                ? TransactionMessage.newBuilder()
                        .setBody(toSchema(transaction.body()))
                        .setSignature(bytes(transaction.signature().bytes()))
                        .build()
                : toSchema(transaction.body(), transaction.approvals());
    }

    static TransactionMessage toSchema(TransactionBody failure, Transaction failed) {
        return TransactionMessage.newBuilder()
                .setBody(toSchema(failure))
                .setFailed(bytes(failed.encoded()))
                .build();
    }

    /** The encoding of a transaction with the signatures of its signers, also of too few. */
    static Bytes signed(TransactionBody body, List<Recovery.Approval> approvals) {
        return Bytes.wrap(toSchema(body, approvals).toByteArray());
    }

    private static TransactionMessage toSchema(TransactionBody body, List<Recovery.Approval> approvals) {
        return TransactionMessage.newBuilder()
                .setBody(toSchema(body))
                .addAllApprovals(MembershipCodec.toSchema(approvals))
                .build();
    }

    /** A body as part of a larger message. */
    public static TransactionBodyMessage toSchema(TransactionBody body) {
        TransactionBodyMessage.Builder out = TransactionBodyMessage.newBuilder()
                .setNetwork(bytes(body.network().hash().bytes()))
                .setBranch(body.rulesId())
                .setSender(bytes(body.sender().bytes()))
                .setNonce(body.nonce())
                .setFee(body.fee().units())
                .setExpiry(body.expiry().value());
        body.signers().map(KeysCodec::toSchema).ifPresent(out::setSigners);
        return body.payload().fold(new PayloadWriter(out)).build();
    }

    /** A header as part of a larger message. */
    public static BlockHeaderMessage toSchema(BlockHeader.Fields fields) {
        return fields.seal().fold(new SealWriter(toSchemaWithoutSeal(fields))).build();
    }

    private record SealWriter(BlockHeaderMessage.Builder out) implements Seal.Cases<BlockHeaderMessage.Builder> {
        @Override
        public BlockHeaderMessage.Builder work(Seal.Work work) {
            return out.setWork(WorkSealMessage.newBuilder().setBits(work.bits()).setNonce(work.nonce()));
        }

        @Override
        public BlockHeaderMessage.Builder signed(Seal.Signed signed) {
            return out.setSigned(SignedSealMessage.newBuilder()
                    .setValidator(bytes(signed.validator().bytes()))
                    .setSignature(bytes(signed.signature().bytes())));
        }
    }

    private static BlockHeaderMessage.Builder toSchemaWithoutSeal(BlockHeader.Fields fields) {
        BlockHeaderMessage.Builder out = BlockHeaderMessage.newBuilder()
                .setVersion(fields.version())
                .setHeight(fields.height().value())
                .setParent(bytes(fields.parent().bytes()))
                .setTimeMillis(fields.timeMillis())
                .setTransactionRoot(bytes(fields.transactionRoot().bytes()))
                .setTransactionCount(fields.transactionCount())
                .setStateRoot(bytes(fields.stateRoot().bytes()))
                .setHistoryRoot(bytes(fields.historyRoot().bytes()))
                .setProducer(bytes(fields.producer().bytes()));
        if (!fields.ballot().equals(BlockHeader.Ballot.NONE)) {
            out.setBallot(BallotMessage.newBuilder()
                    .setVotes(bytes(fields.ballot().votes().bytes()))
                    .setElectorate(bytes(fields.ballot().electorate().bytes()))
                    .setFinality(bytes(
                            fields.ballot().finality().equals(Hash.ZERO)
                                    ? Bytes.EMPTY
                                    : fields.ballot().finality().bytes())));
        }
        return out;
    }

    /** A network spec as part of a larger message. */
    public static NetworkSpecMessage toSchema(NetworkSpec spec) {
        NetworkSpecMessage.Builder out = NetworkSpecMessage.newBuilder()
                .setName(spec.name())
                .setGenesisTimeMillis(spec.genesisTimeMillis())
                .setAddressPrefix(spec.addressPrefix())
                .setBranch(spec.rulesId())
                .setBlockReward(spec.blockReward().units())
                .setFeePerKibMin(spec.feePerKibMin().units());
        spec.rules().fold(new NetworkSpec.Rules.Cases<NetworkSpecMessage.Builder>() {
            @Override
            public NetworkSpecMessage.Builder proofOfWork(NetworkSpec.Rules.ProofOfWork rules) {
                return out.setProofOfWork(ProofOfWorkRulesMessage.newBuilder()
                        .setBlockIntervalMillis(rules.blockIntervalMillis())
                        .setGenesisBits(rules.genesisBits())
                        .setHalfLifeMillis(rules.halfLifeMillis()));
            }

            @Override
            public NetworkSpecMessage.Builder stake(NetworkSpec.Rules.Stake rules) {
                return out.setStake(StakeRulesMessage.getDefaultInstance());
            }
        });
        if (spec.voting().isOn()) {
            out.setVoting(toSchema(spec.voting()));
        }
        if (spec.membership().isOn()) {
            out.setMembership(MembershipCodec.toSchema(spec.membership()));
        }
        if (!spec.firstRules().equals(RuleSet.FIRST)) {
            out.setFirstRules(RuleChangeCodec.toSchema(spec.firstRules()));
        }
        spec.inheritance().map(InheritanceCodec::toSchema).ifPresent(out::setOrigin);
        if (!spec.unit().equals(Unit.PLAIN)) {
            out.setUnit(UnitMessage.newBuilder()
                    .setSymbol(spec.unit().symbol())
                    .setDecimals(spec.unit().decimals()));
        }
        for (NetworkSpec.Allocation allocation : spec.allocations()) {
            out.addAllocations(AllocationMessage.newBuilder()
                    .setOwner(bytes(allocation.owner().bytes()))
                    .setAmount(allocation.amount().units()));
        }
        return out.build();
    }

    private static VotingMessage toSchema(Voting voting) {
        VotingMessage.Builder out = VotingMessage.newBuilder()
                .setSlotMillis(voting.slotMillis())
                .setCheckpointSlots(voting.checkpointSlots())
                .setStall(voting.stall().code())
                .setStaking(StakingMessage.newBuilder()
                        .setLeast(voting.staking().least().units())
                        .setLockedBlocks(voting.staking().lockedBlocks())
                        .setVoteReward(voting.staking().voteReward().units()));
        for (Voting.Founder founder : voting.founders()) {
            out.addFounders(FounderMessage.newBuilder()
                    .setValidator(bytes(founder.validator().bytes()))
                    .setStake(founder.stake().units()));
        }
        if (!voting.operators().keys().isEmpty()) {
            out.setOperators(OperatorsMessage.newBuilder()
                    .setNeeded(voting.operators().needed())
                    .addAllKeys(keys(voting.operators().keys())));
        }
        return out.build();
    }

    /** A recovery as part of a larger message. */
    public static RecoveryMessage toSchema(Recovery recovery) {
        return RecoveryMessage.newBuilder()
                .setContent(toSchema(recovery.content()))
                .addAllApprovals(MembershipCodec.toSchema(recovery.approvals()))
                .build();
    }

    private static RecoveryContentMessage toSchema(Recovery.Content content) {
        return RecoveryContentMessage.newBuilder()
                .setNetwork(bytes(content.network().hash().bytes()))
                .setBranch(content.rulesId())
                .setLastFinal(toSchema(content.lastFinal()))
                .addAllAbsent(keys(content.absent()))
                .build();
    }

    private static List<ByteString> keys(List<PublicKey> keys) {
        return keys.stream().map(key -> bytes(key.bytes())).toList();
    }

    private static TwoVotesMessage toSchema(TwoVotes votes) {
        return TwoVotesMessage.newBuilder()
                .setFirst(toSchema(votes.first()))
                .setSecond(toSchema(votes.second()))
                .build();
    }

    /** A vote as part of a larger message. */
    public static VoteMessage toSchema(Vote vote) {
        return VoteMessage.newBuilder()
                .setContent(toSchema(vote.content()))
                .setValidator(bytes(vote.validator().bytes()))
                .setSignature(bytes(vote.signature().bytes()))
                .build();
    }

    static VoteContentMessage toSchema(Vote.Content content) {
        return VoteContentMessage.newBuilder()
                .setNetwork(bytes(content.network().hash().bytes()))
                .setBranch(content.rulesId())
                .setSource(toSchema(content.source()))
                .setTarget(toSchema(content.target()))
                .build();
    }

    private static CheckpointMessage toSchema(Checkpoint checkpoint) {
        return CheckpointMessage.newBuilder()
                .setSlot(checkpoint.slot().value())
                .setBlock(bytes(checkpoint.block().bytes()))
                .build();
    }

    private static ByteString bytes(Bytes bytes) {
        return CanonicalForm.schema(bytes);
    }
}

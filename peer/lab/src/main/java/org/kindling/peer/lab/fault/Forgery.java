package org.kindling.peer.lab.fault;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.kindling.peer.core.consensus.pow.WorkNetwork;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.ProofOfWork;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Target;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.message.Message;

/**
 * Forges blocks, transactions and peer records, and remembers the ids, so that a scenario can check that no peer
 * accepted one.
 */
final class Forgery {
    private final NetworkId network;
    private final int rulesId;
    private final KeyPair ownKey;
    private final PublicKey victim;
    private final SplittableRandom random;
    private final Set<Hash> forgedIds = new LinkedHashSet<>();

    /** @param victim the account that the forged transactions claim to spend from */
    Forgery(NetworkId network, int rulesId, KeyPair ownKey, PublicKey victim, SplittableRandom random) {
        this.network = network;
        this.rulesId = rulesId;
        this.ownKey = ownKey;
        this.victim = victim;
        this.random = random;
    }

    /** Ids of all blocks and transactions forged so far. */
    Set<Hash> forgedIds() {
        return forgedIds;
    }

    /** A transfer from the victim to the forger, signed with the forger's key. */
    Transaction transaction(long nonce) {
        TransactionBody body = new TransactionBody(
                network,
                rulesId,
                victim,
                nonce,
                Amount.of(1_000),
                Height.of(100_000),
                Payload.Transfer.to(Address.of(ownKey.publicKey()), Amount.of(1 + random.nextInt(1_000))));
        Transaction honest = new TransactionBody(
                        network, rulesId, ownKey.publicKey(), nonce, body.fee(), body.expiry(), body.payload())
                .sign(ownKey);
        Transaction forged = new Transaction(body, honest.signature());
        forgedIds.add(forged.id());
        return forged;
    }

    /** The record of a node that does not exist, with the forger's signature. */
    PeerRecord record(PeerRecord own) {
        byte[] seed = new byte[KeyPair.SEED_SIZE];
        random.nextBytes(seed);
        PeerRecord.Content content = own.content();
        return new PeerRecord(
                new PeerRecord.Content(
                        content.network(),
                        KeyPair.fromSeed(Bytes.wrap(seed)).publicKey(),
                        content.sequence(),
                        content.endpoints(),
                        content.roles(),
                        content.forkId(),
                        content.expiryMillis()),
                own.signature());
    }

    /** A sibling of an honest block with valid proof of work and a random state root. */
    Message.CompactBlock blockWithWrongState(Message.CompactBlock honest) {
        byte[] invented = new byte[Hash.SIZE];
        random.nextBytes(invented);
        BlockHeader.Fields wrong = honest.header().fields().with(to -> to.stateRoot = Hash.of(invented));
        return forged(withWork(wrong), honest);
    }

    /** A sibling of an honest block without valid proof of work. */
    Message.CompactBlock blockWithoutWork(Message.CompactBlock honest) {
        BlockHeader.Fields fields = honest.header().fields();
        long nonce = random.nextLong();
        Hash seed = ProofOfWork.seed(fields);
        Target target = target(fields);
        while (target.isMetBy(ProofOfWork.hash(seed, nonce))) {
            nonce++;
        }
        int bits = target.bits();
        return forged(fields.with(new Seal.Work(bits, nonce)), honest);
    }

    private Message.CompactBlock forged(BlockHeader.Fields fields, Message.CompactBlock honest) {
        BlockHeader header = new BlockHeader(fields);
        forgedIds.add(header.id());
        return new Message.CompactBlock(header, honest.shortIds(), honest.votes(), honest.voteIds());
    }

    private static BlockHeader.Fields withWork(BlockHeader.Fields fields) {
        Target target = target(fields);
        ProofOfWork.Search search = new ProofOfWork.Search(ProofOfWork.seed(fields));
        long nonce = 0;
        while (!target.isMetBy(search.hash(nonce))) {
            nonce++;
        }
        return fields.with(new Seal.Work(target.bits(), nonce));
    }

    private static Target target(BlockHeader.Fields fields) {
        return Target.ofBits(WorkNetwork.bits(fields));
    }
}

package org.kindling.peer.lab.model;

import java.util.List;
import org.kindling.protocol.file.FileStepCodec;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.RuleChangeCodec;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.Carrier;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.message.MessageCases;
import org.kindling.protocol.message.SnapshotCodec;

/**
 * Estimates the size of a message on the wire, in bytes.
 *
 * <p>Rationale: rate limits and bandwidth need only a size; encoding every message would dominate the cost of a run.
 */
public final class MessageSize implements MessageCases<Integer> {
    private static final int FRAME = 12;
    private static final int SMALL = 16;
    private static final int HASH = 34;
    private static final int HEADER = 260;
    private static final int RECORD = 240;
    private static final int RECEIPT = 280;
    private static final int VOTE = 240;
    private static final MessageSize CASES = new MessageSize();

    private MessageSize() {}

    public static int estimate(Message message) {
        return FRAME + message.fold(CASES);
    }

    private static int sum(List<Transaction> transactions) {
        int sum = 0;
        for (Transaction transaction : transactions) {
            sum += transaction.sizeBytes();
        }
        return sum;
    }

    private static int votes(BlockVotes votes) {
        return (votes.cast().size() + 2 * votes.guilt().size()) * VOTE;
    }

    private static int records(List<PeerRecord> records) {
        return records.size() * RECORD;
    }

    @Override
    public Integer hello(Message.Hello hello) {
        return RECORD + 3 * HASH + hello.agent().length() + hello.seenHost().length();
    }

    @Override
    public Integer goodbye(Message.Goodbye goodbye) {
        return SMALL + records(goodbye.others());
    }

    @Override
    public Integer ping(Message.Ping ping) {
        return SMALL;
    }

    @Override
    public Integer pong(Message.Pong pong) {
        return SMALL;
    }

    @Override
    public Integer getPeers(Message.GetPeers getPeers) {
        return SMALL;
    }

    @Override
    public Integer peers(Message.Peers peers) {
        return records(peers.records());
    }

    @Override
    public Integer receipt(Message.Receipt receipt) {
        return RECEIPT;
    }

    @Override
    public Integer getSpec(Message.GetSpec getSpec) {
        return SMALL;
    }

    @Override
    public Integer spec(Message.Spec spec) {
        return HEADER + spec.spec().allocations().size() * HASH;
    }

    @Override
    public Integer transactions(Message.Transactions transactions) {
        return sum(transactions.transactions());
    }

    @Override
    public Integer iHave(Message.IHave iHave) {
        return iHave.ids().size() * HASH;
    }

    @Override
    public Integer iWant(Message.IWant iWant) {
        return iWant.ids().size() * HASH;
    }

    @Override
    public Integer iDontWant(Message.IDontWant iDontWant) {
        return iDontWant.ids().size() * HASH;
    }

    @Override
    public Integer graft(Message.Graft graft) {
        return SMALL;
    }

    @Override
    public Integer prune(Message.Prune prune) {
        return SMALL + records(prune.others());
    }

    @Override
    public Integer compactBlock(Message.CompactBlock compactBlock) {
        return HEADER
                + (compactBlock.shortIds().size() + compactBlock.voteIds().size()) * Long.BYTES
                + votes(compactBlock.votes());
    }

    @Override
    public Integer votes(Message.Votes votes) {
        return votes.votes().size() * VOTE;
    }

    @Override
    public Integer finalised(Message.Final certified) {
        Certificate certificate = certified.certificate();
        return (certificate.electorate().keys().size() + 2 * certificate.votes().size()) * HASH;
    }

    @Override
    public Integer getBlockTransactions(Message.GetBlockTransactions getBlockTransactions) {
        return HASH + 2 * getBlockTransactions.positions().size();
    }

    @Override
    public Integer blockTransactions(Message.BlockTransactions blockTransactions) {
        return HASH + sum(blockTransactions.transactions());
    }

    @Override
    public Integer getHeaders(Message.GetHeaders getHeaders) {
        return getHeaders.locator().size() * HASH;
    }

    @Override
    public Integer headers(Message.Headers headers) {
        return headers.headers().size() * HEADER;
    }

    @Override
    public Integer getBlocks(Message.GetBlocks getBlocks) {
        return getBlocks.ids().size() * HASH;
    }

    @Override
    public Integer fullBlock(Message.FullBlock fullBlock) {
        return HEADER + fullBlock.block().sizeBytes() + votes(fullBlock.block().votes());
    }

    @Override
    public Integer notFound(Message.NotFound notFound) {
        return notFound.ids().size() * HASH;
    }

    @Override
    public Integer knock(Message.Knock knock) {
        return knock.proof().size();
    }

    @Override
    public Integer neighbours(Message.Neighbours neighbours) {
        return neighbours.report().encoded().size();
    }

    @Override
    public Integer introduce(Message.Introduce introduce) {
        return introduce.offer().encoded().size();
    }

    @Override
    public Integer proposal(Message.Proposal proposal) {
        return RuleChangeCodec.encode(proposal.change()).length;
    }

    @Override
    public Integer snapshot(Message.Snapshot snapshot) {
        return SnapshotCodec.encode(snapshot.step()).length;
    }

    @Override
    public Integer shortGossip(Message.ShortGossip gossip) {
        return Integer.BYTES + (gossip.have().size() + gossip.want().size()) * Long.BYTES;
    }

    @Override
    public Integer files(Message.Files files) {
        return FileStepCodec.size(files.step());
    }

    @Override
    public Integer distances(Message.Distances message) {
        return message.distances().encoded().size();
    }

    @Override
    public Integer servesWallets(Message.ServesWallets serves) {
        return serves.url().text().length();
    }

    @Override
    public Integer carries(Message.Carries carries) {
        return Carrier.SIZE;
    }

    @Override
    public Integer unknown(Message.Unknown unknown) {
        return unknown.content().size();
    }
}

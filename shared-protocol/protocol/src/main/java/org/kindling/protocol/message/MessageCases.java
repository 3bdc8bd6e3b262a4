package org.kindling.protocol.message;

import java.nio.charset.StandardCharsets;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.file.FileStepCodec;
import org.kindling.protocol.ledger.RuleChangeCodec;

/**
 * One method per kind of {@link Message}, so that a missing kind is a compile error.
 *
 * @param <R> the result
 */
public interface MessageCases<R> {
    R hello(Message.Hello hello);

    R goodbye(Message.Goodbye goodbye);

    R ping(Message.Ping ping);

    R pong(Message.Pong pong);

    R getPeers(Message.GetPeers getPeers);

    R peers(Message.Peers peers);

    R receipt(Message.Receipt receipt);

    R getSpec(Message.GetSpec getSpec);

    R spec(Message.Spec spec);

    R transactions(Message.Transactions transactions);

    R iHave(Message.IHave iHave);

    R iWant(Message.IWant iWant);

    R iDontWant(Message.IDontWant iDontWant);

    R graft(Message.Graft graft);

    R prune(Message.Prune prune);

    R compactBlock(Message.CompactBlock compactBlock);

    R votes(Message.Votes votes);

    R finalised(Message.Final certified);

    R getBlockTransactions(Message.GetBlockTransactions getBlockTransactions);

    R blockTransactions(Message.BlockTransactions blockTransactions);

    R getHeaders(Message.GetHeaders getHeaders);

    R headers(Message.Headers headers);

    R getBlocks(Message.GetBlocks getBlocks);

    R fullBlock(Message.FullBlock fullBlock);

    R notFound(Message.NotFound notFound);

    /**
     * Only private networks have it. Programs written for earlier versions get it as an unknown kind; {@code
     * ArchitectureTest} checks that all classes here implement it.
     */
    default R knock(Message.Knock knock) {
        return unknown(new Message.Unknown(/* kind= */ 26, knock.proof()));
    }

    /** Only networks with members have it. Programs written for earlier versions get it as an unknown kind. */
    default R carries(Message.Carries carries) {
        return unknown(new Message.Unknown(/* kind= */ 27, carries.carrier().encoded()));
    }

    /** Programs written for earlier versions get it as an unknown kind. */
    default R neighbours(Message.Neighbours neighbours) {
        return unknown(new Message.Unknown(/* kind= */ 28, neighbours.report().encoded()));
    }

    /** Programs written for earlier versions get it as an unknown kind. */
    default R introduce(Message.Introduce introduce) {
        return unknown(new Message.Unknown(/* kind= */ 29, introduce.offer().encoded()));
    }

    /** Programs written for earlier versions get it as an unknown kind. */
    default R proposal(Message.Proposal proposal) {
        return unknown(new Message.Unknown(/* kind= */ 30, Bytes.wrap(RuleChangeCodec.encode(proposal.change()))));
    }

    /** Programs written for earlier versions get it as an unknown kind. */
    default R snapshot(Message.Snapshot snapshot) {
        return unknown(new Message.Unknown(/* kind= */ 31, Bytes.wrap(SnapshotCodec.encode(snapshot.step()))));
    }

    R unknown(Message.Unknown unknown);

    /** Programs written for earlier versions get it as an unknown kind. */
    default R distances(Message.Distances message) {
        return unknown(new Message.Unknown(/* kind= */ 35, message.distances().encoded()));
    }

    /** Programs written for earlier versions get it as an unknown kind. */
    default R servesWallets(Message.ServesWallets serves) {
        return unknown(new Message.Unknown(
                /* kind= */ 32, Bytes.wrap(serves.url().text().getBytes(StandardCharsets.US_ASCII))));
    }

    /** Programs written for earlier versions get it as an unknown kind. */
    default R files(Message.Files files) {
        return unknown(new Message.Unknown(/* kind= */ 34, FileStepCodec.encode(files.step())));
    }

    /** Programs written for earlier versions get it as an unknown kind without content. */
    default R shortGossip(Message.ShortGossip gossip) {
        return unknown(new Message.Unknown(/* kind= */ 33, Bytes.wrap(new byte[0])));
    }
}

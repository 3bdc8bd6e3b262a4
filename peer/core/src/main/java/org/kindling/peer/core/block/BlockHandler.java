package org.kindling.peer.core.block;

import java.util.Optional;
import java.util.function.LongFunction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.body.BlockOutcome;
import org.kindling.peer.core.gossip.CompactBlocks;
import org.kindling.peer.core.gossip.CompactBlocks.Assembly;
import org.kindling.peer.core.gossip.CompactBlocks.Offer;
import org.kindling.peer.core.gossip.Gossip;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.peer.core.operation.StorageRetry;
import org.kindling.peer.core.sync.Sync;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.message.Message;

/** Requests and assembles the bodies of blocks, and hands complete ones to the {@link BlockImporter}. */
public final class BlockHandler {
    private final HeaderHandler headers;
    private final BlockImporter importer;
    private final Chain chain;
    private final Sync sync;
    private final Gossip gossip;
    private final CompactBlocks compactBlocks;
    private final Mempool mempool;
    private final StorageRetry storage;
    private final Outbox out;

    public BlockHandler(
            HeaderHandler headers,
            BlockImporter importer,
            Chain chain,
            Sync sync,
            Gossip gossip,
            CompactBlocks compactBlocks,
            Mempool mempool,
            StorageRetry storage,
            Outbox out) {
        this.headers = headers;
        this.importer = importer;
        this.chain = chain;
        this.sync = sync;
        this.gossip = gossip;
        this.compactBlocks = compactBlocks;
        this.mempool = mempool;
        this.storage = storage;
        this.out = out;
    }

    /** @return the fault of the link, if any */
    public Optional<Fault> received(LinkId from, Message.CompactBlock message, long nowMillis) {
        BlockHeader header = message.header();
        gossip.noteBlock(from, header.id());
        Optional<Message.CompactBlock> compact = gossip.shortForms().withVotes(message);
        if (compact.isEmpty() && !chain.hasBlock(header.id())) {
            // With the header alone, the full block would be fetched.
            gossip.shortForms().requestWithVotes(from, header.id(), out);
            return Optional.empty();
        }
        Optional<Fault> fault = headers.offer(from, header, nowMillis);
        if (fault.isPresent() || compact.isEmpty()) {
            return fault;
        }
        Offer offer = new Offer(from, compact.get());
        if (!isWanted(header.id())) {
            compactBlocks.setAside(offer);
        } else if (!compactBlocks.isCovered(header.id(), from)) {
            assemble(offer, nowMillis);
        }
        return Optional.empty();
    }

    private void assemble(Offer offer, long nowMillis) {
        LongFunction<Optional<Transaction>> known = chain.state()
                .salts()
                .map(salts -> salts.completing(offer.compact().shortIds(), mempool::findShort))
                .orElse(mempool::findShort);
        Assembly assembly = compactBlocks.received(offer.link(), offer.compact(), known, nowMillis, out);
        assembled(offer.link(), offer.compact().header().id(), assembly);
    }

    public Optional<Fault> received(LinkId from, Message.BlockTransactions answer) {
        Optional<Assembly> assembly = compactBlocks.received(from, answer);
        assembly.ifPresent(known -> assembled(from, answer.block(), known));
        return Optional.empty();
    }

    /** Otherwise the missing transactions or the full block are requested in the same step. */
    private void assembled(LinkId from, Hash id, Assembly assembly) {
        if (assembly instanceof Assembly.Complete complete && isWanted(id)) {
            importer.offerBody(from, complete.block(), complete.requested());
        }
    }

    /** @return the fault of the link, if any */
    public Optional<Fault> received(LinkId from, Message.FullBlock message, long nowMillis) {
        Block block = message.block();
        gossip.noteBlock(from, block.id());
        if (chain.isAcceptedAgain(block.id())) {
            sync.onBlock(block.id());
            importer.offerBody(from, block, block.transactions());
            return Optional.empty();
        }
        Optional<Fault> fault = headers.offer(from, block.header(), nowMillis);
        sync.onBlock(block.id());
        compactBlocks.forget(block.id());
        if (fault.isEmpty() && isWanted(block.id())) {
            importer.offerBody(from, block, block.transactions());
        }
        return fault;
    }

    private boolean isWanted(Hash block) {
        return chain.wantsBody(block) && !storage.isBroken();
    }

    public void checked(BlockOutcome outcome, long nowMillis) {
        if (outcome instanceof BlockOutcome.BodyPassed passed && importer.isNew(passed.block(), nowMillis)) {
            compactBlocks.remember(passed.block());
            if (importer.isFromLink(passed.block().id())) {
                gossip.decline(passed.block(), out);
            }
        }
        importer.apply(chain.computed(outcome, out), nowMillis);
    }

    /** Requests all missing blocks that are not on their way. */
    public void requestMissing(long nowMillis) {

        for (Hash block : sync.requestBlocks(compactBlocks::hasCompactForm, nowMillis, out)) {
            compactBlocks.takeSetAside(block).ifPresent(offer -> assemble(offer, nowMillis));
        }
    }
}

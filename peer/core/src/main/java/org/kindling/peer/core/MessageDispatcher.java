package org.kindling.peer.core;

import java.util.Optional;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.protocol.Fault;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.message.MessageCases;

/** Passes one message of one link to its handler. Each method returns the fault of the sender, if any. */
record MessageDispatcher(PeerComponents components, Handlers handlers, LinkId link, long nowMillis)
        implements MessageCases<Optional<Fault>> {
    private static Optional<Fault> noFault() {
        return Optional.empty();
    }

    @Override
    public Optional<Fault> hello(Message.Hello hello) {
        handlers.handshakes.onHello(link, hello, nowMillis);
        return noFault();
    }

    @Override
    public Optional<Fault> goodbye(Message.Goodbye goodbye) {
        if (link.direction() == Direction.OUTBOUND
                || components.sessions.find(link).isPresent()) {
            handlers.records.check(Optional.of(link), components.discovery.source(link), goodbye.others(), nowMillis);
        }
        handlers.links.onGoodbye(link, goodbye.reason(), nowMillis);
        return noFault();
    }

    @Override
    public Optional<Fault> ping(Message.Ping ping) {
        components.sessions.pinged(link, nowMillis);
        long clockMillis =
                components.gossip.shortForms().areUnderstoodBy(link) ? components.time.toldMillis(nowMillis) : 0;
        components.out.send(link, new Message.Pong(ping.nonce(), clockMillis));
        return noFault();
    }

    @Override
    public Optional<Fault> pong(Message.Pong pong) {
        components.sessions.pong(link, pong, nowMillis);
        components
                .sessions
                .find(link)
                .ifPresent(session -> components.gossip.onPong(link, pong, session.pingMillis(), nowMillis));
        handlers.requests.sendQueuedBlocks(link, nowMillis);
        components.gossip.sendQueued(link, components.mempool::find, nowMillis, components.out);
        return noFault();
    }

    @Override
    public Optional<Fault> getPeers(Message.GetPeers getPeers) {
        return handlers.discoveryRequests.peers(link, getPeers, nowMillis);
    }

    @Override
    public Optional<Fault> peers(Message.Peers peers) {
        handlers.records.check(Optional.of(link), components.discovery.source(link), peers.records(), nowMillis);
        components.sessions.find(link).ifPresent(session -> {
            components.discovery.reachReport().received(session.node(), peers.reach(), nowMillis);
            components.absent.received(session, peers.records());
        });
        return noFault();
    }

    @Override
    public Optional<Fault> receipt(Message.Receipt receipt) {
        return handlers.receipts.received(link, receipt.head(), nowMillis);
    }

    @Override
    public Optional<Fault> getSpec(Message.GetSpec getSpec) {
        return handlers.discoveryRequests.spec(link, nowMillis);
    }

    @Override
    public Optional<Fault> spec(Message.Spec spec) {
        return Optional.of(Fault.UNASKED);
    }

    @Override
    public Optional<Fault> transactions(Message.Transactions transactions) {
        return handlers.transactions.received(link, transactions.transactions());
    }

    @Override
    public Optional<Fault> iHave(Message.IHave iHave) {
        components.gossip.onIHave(link, iHave, nowMillis, components.out);
        return noFault();
    }

    @Override
    public Optional<Fault> iWant(Message.IWant iWant) {
        handlers.requests.transactions(link, iWant, nowMillis);
        return noFault();
    }

    @Override
    public Optional<Fault> iDontWant(Message.IDontWant iDontWant) {
        components.gossip.onIDontWant(link, iDontWant);
        return noFault();
    }

    @Override
    public Optional<Fault> shortGossip(Message.ShortGossip gossip) {
        components.gossip.shortForms().received(link, gossip, nowMillis, components.out);
        handlers.requests.transactions(link, gossip.want(), nowMillis);
        return noFault();
    }

    @Override
    public Optional<Fault> graft(Message.Graft graft) {
        components.gossip.onGraft(link, nowMillis, components.out);
        return noFault();
    }

    @Override
    public Optional<Fault> prune(Message.Prune prune) {
        if (components.gossip.onPrune(link, prune, nowMillis)) {
            handlers.records.check(Optional.of(link), components.discovery.source(link), prune.others(), nowMillis);
        }
        return noFault();
    }

    @Override
    public Optional<Fault> compactBlock(Message.CompactBlock compactBlock) {
        Optional<Fault> fault = handlers.blocks.received(link, compactBlock, nowMillis);
        handlers.requests.checkBranch(link, compactBlock.header(), nowMillis);
        return fault;
    }

    @Override
    public Optional<Fault> votes(Message.Votes votes) {
        handlers.votes.received(link, votes.votes());
        return noFault();
    }

    @Override
    public Optional<Fault> finalised(Message.Final certified) {
        handlers.certificates.received(link, certified.certificate());
        return noFault();
    }

    @Override
    public Optional<Fault> getBlockTransactions(Message.GetBlockTransactions getBlockTransactions) {
        handlers.requests.blockTransactions(link, getBlockTransactions, nowMillis);
        return noFault();
    }

    @Override
    public Optional<Fault> blockTransactions(Message.BlockTransactions blockTransactions) {
        return handlers.blocks.received(link, blockTransactions);
    }

    @Override
    public Optional<Fault> getHeaders(Message.GetHeaders getHeaders) {
        handlers.evidence.remind(link);
        return handlers.requests.headers(link, getHeaders, nowMillis);
    }

    @Override
    public Optional<Fault> headers(Message.Headers headers) {
        if (!headers.headers().isEmpty()
                && handlers.backfill.takes(headers.headers().get(0))) {
            return handlers.backfill.received(link, headers, nowMillis);
        }
        Optional<Fault> fault = handlers.headers.received(link, headers, nowMillis);
        handlers.importer.apply(handlers.certificates.evaluate(), nowMillis);
        handlers.certificates.trace(headers.headers());
        if (!headers.headers().isEmpty()) {
            handlers.requests.checkBranch(
                    link, headers.headers().get(headers.headers().size() - 1), nowMillis);
        }
        return fault;
    }

    @Override
    public Optional<Fault> getBlocks(Message.GetBlocks getBlocks) {
        handlers.requests.blocks(link, getBlocks, nowMillis);
        return noFault();
    }

    @Override
    public Optional<Fault> fullBlock(Message.FullBlock fullBlock) {
        if (handlers.backfill.takes(fullBlock.block().header())) {
            handlers.backfill.received(link, fullBlock.block());
            return noFault();
        }
        return handlers.blocks.received(link, fullBlock, nowMillis);
    }

    @Override
    public Optional<Fault> notFound(Message.NotFound notFound) {
        components.sync.onNotFound(link, notFound.ids(), nowMillis);
        handlers.backfill.notFound(link, notFound.ids(), nowMillis);
        handlers.snapshotJoin.notFound(link, notFound.ids(), nowMillis);
        components.gossip.onNotFound(link, notFound);
        notFound.ids().forEach(id -> components.compactBlocks.onNotFound(link, id));
        return noFault();
    }

    @Override
    public Optional<Fault> knock(Message.Knock knock) {
        return handlers.handshakes.onKnock(link, knock, nowMillis);
    }

    @Override
    public Optional<Fault> distances(Message.Distances message) {
        handlers.paths.received(link, message.distances());
        return noFault();
    }

    @Override
    public Optional<Fault> servesWallets(Message.ServesWallets serves) {
        handlers.walletUrls.received(link, serves.url());
        return Optional.empty();
    }

    @Override
    public Optional<Fault> carries(Message.Carries carries) {
        return handlers.carriers.received(link, carries, nowMillis);
    }

    @Override
    public Optional<Fault> neighbours(Message.Neighbours neighbours) {
        components.traversal.received(link, neighbours.report(), nowMillis);
        return noFault();
    }

    @Override
    public Optional<Fault> introduce(Message.Introduce introduce) {
        components.traversal.received(link, introduce.offer(), nowMillis);
        return noFault();
    }

    @Override
    public Optional<Fault> proposal(Message.Proposal proposal) {
        return components.rules.received(proposal.change());
    }

    @Override
    public Optional<Fault> snapshot(Message.Snapshot snapshot) {
        handlers.snapshotServer.received(link, snapshot.step(), nowMillis);
        return handlers.snapshotJoin.received(link, snapshot.step(), nowMillis);
    }

    @Override
    public Optional<Fault> files(Message.Files files) {
        return handlers.files.received(link, files.step(), nowMillis);
    }

    @Override
    public Optional<Fault> unknown(Message.Unknown unknown) {
        return Optional.of(Fault.UNKNOWN_MESSAGE);
    }
}

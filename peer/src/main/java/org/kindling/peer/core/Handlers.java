package org.kindling.peer.core;

import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.Outbox;
import org.kindling.peer.boundary.PeerSetup;
import org.kindling.peer.boundary.RecoveredState;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.discovery.Discovery;
import org.kindling.peer.core.gossip.Gossip;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.peer.core.session.Sessions;
import org.kindling.peer.core.sync.Sync;
import org.kindling.protocol.ledger.NetworkSpec;

/** The handlers of one peer, each connected to the components that it uses. A handler knows only those above it. */
final class Handlers {
    final TransactionHandler transactions;
    final SubmissionProcessor submissions;
    final OwnTransactionTracker ownTransactions;

    final CarrierHandler carriers;
    final MemberHandler members;
    final MemberPresence presence;
    final MemberForecasts forecasts;

    final RecordHandler records;
    final ReceiptHandler receipts;
    final DiscoveryRequestHandler discoveryRequests;
    final LinkLifecycle links;
    final HandshakeHandler handshakes;

    final OwnVotes ownVotes;
    final CertificateHandler certificates;
    final VoteHandler votes;

    final ChainMaintenance maintenance;
    final BlockImporter importer;
    final HeaderHandler headers;
    final BlockHandler blocks;
    final DamagedBlocks damagedBlocks;
    final BlockProduction production;
    final RequestHandler requests;

    Handlers(PeerComponents peer, RecoveredState recovered, long nowMillis) {
        PeerSetup setup = peer.setup;
        Chain chain = peer.chain;
        Mempool mempool = peer.mempool;
        Gossip gossip = peer.gossip;
        Sessions sessions = peer.sessions;
        Discovery discovery = peer.discovery;
        Finality finality = peer.finality;
        Sync sync = peer.sync;
        PendingOperations operations = peer.operations;
        Outbox out = peer.out;
        NetworkSpec spec = setup.spec();
        Limits limits = setup.limits();

        transactions =
                new TransactionHandler(limits.mempool(), chain, mempool, peer.own, gossip, sessions, operations, out);
        submissions = new SubmissionProcessor(
                spec, chain, mempool, peer.own, gossip, peer.backpressure, peer.storage, operations, out);
        ownTransactions = new OwnTransactionTracker(
                peer.own, peer.settlement, chain, mempool, gossip, peer.storage, operations, out, nowMillis);
        MempoolUpdater mempoolUpdater = new MempoolUpdater(chain, mempool, peer.own, gossip, peer.backpressure, out);

        MemberLedger ledger = new MemberLedger(spec, chain, finality, sync, peer.clock, peer.storage);
        carriers = new CarrierHandler(setup, ledger, sessions, out, nowMillis);
        Admission admission = new Admission(setup, ledger, carriers, chain, sessions, out);
        RefusalNotices notices = new RefusalNotices(setup, ledger, admission);
        MemberJoin join = new MemberJoin(setup, ledger, admission, mempool, peer.own, submissions, transactions);
        Appointment appointment = new Appointment(setup, ledger, peer.producer);
        members = new MemberHandler(setup, ledger, notices, join, appointment, out);
        presence = new MemberPresence(setup, ledger, carriers, peer.participation, sessions, discovery, finality);
        forecasts = new MemberForecasts(spec, ledger, members, presence, carriers, chain, mempool);

        records = new RecordHandler(limits.discovery(), peer.announced, discovery, operations, out);
        receipts = new ReceiptHandler(peer.announced, sessions, discovery, peer.localAddress, records, operations, out);
        discoveryRequests = new DiscoveryRequestHandler(spec, sessions, discovery, peer.ownRecord, out);
        LinkProtocols protocols = new LinkProtocols(
                peer.localAddress, carriers, gossip, mempool, peer.compactBlocks, finality, sync, out);
        links = new LinkLifecycle(limits.links(), sessions, discovery, admission, members, protocols, out);
        handshakes =
                new HandshakeHandler(setup, links, admission, sessions, discovery, peer.ownRecord, chain, records, out);

        SigningHistory history =
                new SigningHistory(setup, recovered, chain, finality, sync, sessions, discovery, nowMillis);
        VotingClock votingClock = new VotingClock(setup, chain, peer.clock, out, nowMillis);
        ownVotes = new OwnVotes(
                setup,
                recovered.lastSigned(),
                history,
                votingClock,
                chain,
                finality,
                peer.producer,
                operations,
                out,
                nowMillis);
        certificates = new CertificateHandler(spec, chain, finality, sessions, operations, out);
        votes = new VoteHandler(chain, finality, gossip, ownVotes, certificates, operations, out);

        maintenance = new ChainMaintenance(chain, peer.settlement, peer.storage, operations, out);
        TipHandler tips = new TipHandler(
                mempoolUpdater, sync, links, peer.slotLoad, peer.producer, peer.backpressure, maintenance, out);
        importer = new BlockImporter(chain, sync, gossip, sessions, votes, links, tips, operations, out);
        headers = new HeaderHandler(chain, sync, gossip, sessions, out);
        blocks = new BlockHandler(
                headers, importer, chain, sync, gossip, peer.compactBlocks, mempool, peer.storage, out);
        damagedBlocks = new DamagedBlocks(setup, chain, sessions, out);
        production = new BlockProduction(spec, peer.producer, importer, ownVotes, sync, peer.clock, peer.storage, out);
        requests = new RequestHandler(limits.sync(), chain, mempool, finality, gossip, sessions, out);
    }
}

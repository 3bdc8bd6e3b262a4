package org.kindling.peer.core;

import org.kindling.peer.boundary.Attendance;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.block.BlockHandler;
import org.kindling.peer.core.block.BlockImporter;
import org.kindling.peer.core.block.BlockProduction;
import org.kindling.peer.core.block.ChainMaintenance;
import org.kindling.peer.core.block.DamagedBlocks;
import org.kindling.peer.core.block.HeaderHandler;
import org.kindling.peer.core.block.RequestHandler;
import org.kindling.peer.core.block.TipHandler;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.discovery.Discovery;
import org.kindling.peer.core.file.FileHandler;
import org.kindling.peer.core.gossip.Gossip;
import org.kindling.peer.core.link.DiscoveryRequestHandler;
import org.kindling.peer.core.link.HandshakeHandler;
import org.kindling.peer.core.link.LinkLifecycle;
import org.kindling.peer.core.link.LinkProtocols;
import org.kindling.peer.core.link.ReceiptHandler;
import org.kindling.peer.core.link.RecordHandler;
import org.kindling.peer.core.link.WalletUrls;
import org.kindling.peer.core.membership.Admission;
import org.kindling.peer.core.membership.CarrierHandler;
import org.kindling.peer.core.membership.MemberForecasts;
import org.kindling.peer.core.membership.MemberHandler;
import org.kindling.peer.core.membership.MemberJoin;
import org.kindling.peer.core.membership.MemberLedger;
import org.kindling.peer.core.membership.MemberPresence;
import org.kindling.peer.core.membership.OwnAppointment;
import org.kindling.peer.core.membership.RefusalNotices;
import org.kindling.peer.core.membership.ValidatorPaths;
import org.kindling.peer.core.membership.ValidatorWatch;
import org.kindling.peer.core.membership.Voters;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.peer.core.operation.PendingOperations;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.peer.core.snapshot.Backfill;
import org.kindling.peer.core.snapshot.SnapshotJoin;
import org.kindling.peer.core.snapshot.SnapshotServer;
import org.kindling.peer.core.sync.Sync;
import org.kindling.peer.core.transaction.MempoolUpdater;
import org.kindling.peer.core.transaction.OwnTransactionTracker;
import org.kindling.peer.core.transaction.SubmissionHandler;
import org.kindling.peer.core.transaction.TransactionHandler;
import org.kindling.peer.core.voting.CertificateHandler;
import org.kindling.peer.core.voting.ConflictEvidence;
import org.kindling.peer.core.voting.Finality;
import org.kindling.peer.core.voting.OwnVotes;
import org.kindling.peer.core.voting.SigningHistory;
import org.kindling.peer.core.voting.VoteHandler;
import org.kindling.peer.core.voting.VotingClock;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.NetworkSpec;

/** The handlers of one peer, each connected to the components that it uses. A handler knows only those above it. */
final class Handlers {
    final TransactionHandler transactions;
    final SubmissionHandler submissions;
    final OwnTransactionTracker ownTransactions;

    final CarrierHandler carriers;
    final MemberHandler members;
    final MemberPresence presence;
    final Voters voters;
    final ValidatorPaths paths;
    final ValidatorWatch watch;
    final WalletUrls walletUrls;
    final MemberForecasts forecasts;

    final RecordHandler records;
    final ReceiptHandler receipts;
    final DiscoveryRequestHandler discoveryRequests;
    final FileHandler files;
    final LinkLifecycle links;
    final HandshakeHandler handshakes;

    final OwnVotes ownVotes;
    final CertificateHandler certificates;
    final ConflictEvidence evidence;
    final VoteHandler votes;

    final ChainMaintenance maintenance;
    final BlockImporter importer;
    final HeaderHandler headers;
    final BlockHandler blocks;
    final DamagedBlocks damagedBlocks;
    final BlockProduction production;
    final RequestHandler requests;
    final SnapshotServer snapshotServer;
    final Backfill backfill;
    final SnapshotJoin snapshotJoin;

    Handlers(PeerComponents peer, StoredState recovered, long nowMillis) {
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
        submissions = new SubmissionHandler(
                spec, chain, mempool, peer.own, gossip, peer.backpressure, peer.storage, operations, out);
        ownTransactions = new OwnTransactionTracker(
                peer.own, peer.finalHeight, chain, mempool, gossip, peer.storage, operations, out, nowMillis);

        ownVotes = ownVotes(peer, recovered, nowMillis);
        MemberLedger ledger = ledger(peer);
        carriers = new CarrierHandler(setup, ledger, sessions, out, nowMillis);
        paths = new ValidatorPaths(spec, sessions, carriers, out);
        watch = new ValidatorWatch(setup, chain, finality, ledger, peer.participation, paths, nowMillis);
        walletUrls = new WalletUrls(out);
        evidence = new ConflictEvidence(spec, chain, finality, sessions, out);
        Admission admission = new Admission(setup, ledger, carriers, evidence, chain, sessions, out);
        members = members(peer, ledger, admission);
        presence = new MemberPresence(setup, ledger, carriers, peer.participation, sessions, discovery, finality);
        voters = new Voters(spec, chain, finality, presence, paths, peer.stall);
        forecasts = new MemberForecasts(spec, ledger, members, presence, carriers, chain, mempool);

        records = new RecordHandler(limits.discovery(), peer.announced, peer.secret, discovery, operations, out);
        receipts = new ReceiptHandler(peer.secret, sessions, discovery, peer.localAddress, records, operations, out);
        discoveryRequests = new DiscoveryRequestHandler(spec, sessions, discovery, peer.absent, peer.ownRecord, out);
        files = files(peer, admission, nowMillis);
        links = links(peer, admission);
        handshakes =
                new HandshakeHandler(setup, links, admission, sessions, discovery, peer.ownRecord, chain, records, out);

        certificates = new CertificateHandler(spec, chain, finality, sessions, sync, operations, out);
        votes = new VoteHandler(chain, finality, sessions, gossip, ownVotes, certificates, operations, out);

        maintenance = new ChainMaintenance(chain, peer.finalHeight, peer.storage, operations, out);
        importer = importer(peer);
        headers = new HeaderHandler(chain, sync, gossip, sessions, out);
        blocks = new BlockHandler(
                headers, importer, chain, sync, gossip, peer.compactBlocks, mempool, peer.storage, out);
        damagedBlocks = new DamagedBlocks(setup, chain, sessions, out);
        production = production(peer);
        requests = new RequestHandler(limits.sync(), chain, mempool, finality, gossip, sessions, out);
        snapshotServer = new SnapshotServer(chain, finality, sessions, out);
        backfill = new Backfill(setup, chain, sync, gossip, sessions, links, operations, out);
        snapshotJoin = new SnapshotJoin(setup, chain, finality, sessions, importer, backfill, out);
    }

    private MemberLedger ledger(PeerComponents peer) {
        return new MemberLedger(
                peer.setup.spec(), peer.chain, peer.finality, peer.rest, peer.sync, peer.clock, peer.storage, ownVotes);
    }

    private static FileHandler files(PeerComponents peer, Admission admission, long nowMillis) {
        FileHandler.Ledger ledger =
                new FileHandler.Ledger(peer.chain, peer.finalHeight, peer.finality, admission::isMember);
        return new FileHandler(peer.setup, ledger, peer.sessions, peer.out, nowMillis);
    }

    private LinkLifecycle links(PeerComponents peer, Admission admission) {
        return new LinkLifecycle(
                peer.setup.limits().links(),
                peer.sessions,
                peer.discovery,
                admission,
                members,
                peer.rules,
                protocols(peer),
                peer.out);
    }

    private BlockProduction production(PeerComponents peer) {
        return new BlockProduction(
                peer.setup.spec(),
                peer.chain,
                peer.producer,
                importer,
                ownVotes,
                members,
                peer.rules,
                peer.sync,
                peer.clock,
                peer.storage,
                peer.out);
    }

    private LinkProtocols protocols(PeerComponents peer) {
        return new LinkProtocols(
                peer.localAddress,
                peer.traversal,
                carriers,
                paths,
                walletUrls,
                files,
                peer.gossip,
                peer.mempool,
                peer.compactBlocks,
                peer.finality,
                peer.rules,
                peer.sync,
                peer.out);
    }

    private MemberHandler members(PeerComponents peer, MemberLedger ledger, Admission admission) {
        RefusalNotices notices = new RefusalNotices(peer.setup, ledger, admission);
        MemberJoin join =
                new MemberJoin(peer.setup, ledger, admission, paths, peer.mempool, peer.own, submissions, transactions);
        OwnAppointment appointment = new OwnAppointment(peer.setup, ledger, peer.producer);
        return new MemberHandler(peer.setup, ledger, notices, join, appointment, peer.discovery, peer.out);
    }

    private PublicKey keyAt(Session link) {
        return carriers.keyAt(link);
    }

    /** Asks parts that are created after the own votes. */
    private final class OtherValidators implements SigningHistory.Others {
        @Override
        public Attendance.State stateByPaths(PublicKey validator) {
            return watch.stateByPaths(validator);
        }

        @Override
        public boolean reachesBeginner(PublicKey validator) {
            return paths.reachesBeginner(validator);
        }

        @Override
        public boolean isValidatorAt(Session link, PublicKey key) {
            return paths.isValidatorAt(link.link(), key);
        }
    }

    private OwnVotes ownVotes(PeerComponents peer, StoredState recovered, long nowMillis) {
        OtherValidators others = new OtherValidators();
        SigningHistory history = new SigningHistory(
                peer.setup,
                recovered,
                peer.chain,
                peer.finality,
                peer.sync,
                peer.sessions,
                peer.discovery,
                others,
                nowMillis);
        VotingClock votingClock = new VotingClock(
                peer.setup,
                peer.chain,
                peer.clock,
                peer.witness,
                this::keyAt,
                others::isValidatorAt,
                peer.out,
                nowMillis);
        return new OwnVotes(
                peer.setup,
                recovered.lastSigned(),
                history,
                votingClock,
                peer.chain,
                peer.finality,
                peer.rest,
                peer.stall,
                peer.producer,
                peer.operations,
                peer.out,
                nowMillis);
    }

    private BlockImporter importer(PeerComponents peer) {
        MempoolUpdater mempoolUpdater =
                new MempoolUpdater(peer.chain, peer.mempool, peer.own, peer.gossip, peer.backpressure, peer.out);
        TipHandler tips = new TipHandler(
                mempoolUpdater,
                peer.sync,
                links,
                peer.slotLoad,
                peer.producer,
                peer.backpressure,
                maintenance,
                peer.out);
        return new BlockImporter(
                peer.chain, peer.sync, peer.gossip, peer.sessions, votes, links, tips, peer.operations, peer.out);
    }
}

package org.kindling.peer.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.kindling.peer.boundary.Attendance;
import org.kindling.peer.boundary.Ban;
import org.kindling.peer.boundary.ConsensusKind;
import org.kindling.peer.boundary.Delay;
import org.kindling.peer.boundary.DropReason;
import org.kindling.peer.boundary.Forecast;
import org.kindling.peer.boundary.HistoryStatus;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.peer.boundary.MempoolPage;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Presence;
import org.kindling.peer.boundary.Remedy;
import org.kindling.peer.boundary.RuleStatus;
import org.kindling.peer.boundary.Voter;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.boundary.nat.Reachability;
import org.kindling.peer.core.chain.entry.Bond;
import org.kindling.peer.core.chain.entry.Mandates;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.MemberRules;
import org.kindling.peer.core.chain.state.Quota;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.file.FileHandler;
import org.kindling.peer.core.link.WalletUrls;
import org.kindling.peer.core.membership.MemberForecasts;
import org.kindling.peer.core.membership.MemberHandler;
import org.kindling.peer.core.membership.MemberPresence;
import org.kindling.peer.core.membership.ValidatorWatch;
import org.kindling.peer.core.membership.Voters;
import org.kindling.peer.core.rules.KnownVersion;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.snapshot.SnapshotJoin;
import org.kindling.peer.core.sync.Sync;
import org.kindling.peer.core.transaction.NextInLine;
import org.kindling.peer.core.voting.Advice;
import org.kindling.peer.core.voting.Finality;
import org.kindling.peer.core.voting.OwnVotes;
import org.kindling.peer.core.voting.ValidatorExits;
import org.kindling.peer.core.voting.VoteParticipation;
import org.kindling.peer.core.voting.VotingClock;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.RenewedSecret;
import org.kindling.protocol.message.ChainTip;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ValidatorStep;

/** The {@link PeerView} of a running peer. */
final class CurrentPeerView implements PeerView {
    /** How far the newest block may be ahead of the clock without a report; correct clocks differ by half a slot. */
    private static final int CLOCK_SLOTS_MAX = 2;

    private final PeerComponents components;
    private final OwnVotes ownVotes;
    private final MemberHandler members;
    private final LongSupplier now;
    private final VoteParticipation participation;
    private final ValidatorExits exits;
    private final MemberPresence presence;
    private final MemberForecasts forecasts;
    private final SnapshotJoin snapshotJoin;
    private final WalletUrls walletUrls;
    private final Voters voters;
    private final ValidatorWatch watch;
    private final FileHandler files;

    /** @param now time of the latest step, Unix milliseconds */
    CurrentPeerView(PeerComponents components, Handlers handlers, LongSupplier now) {
        this.components = components;
        this.ownVotes = handlers.ownVotes;
        this.members = handlers.members;
        this.exits = components.exits;
        this.now = now;
        this.participation = components.participation;
        this.presence = handlers.presence;
        this.forecasts = handlers.forecasts;
        this.snapshotJoin = handlers.snapshotJoin;
        this.walletUrls = handlers.walletUrls;
        this.voters = handlers.voters;
        this.watch = handlers.watch;
        this.files = handlers.files;
    }

    void censor(Censorship censorship) {
        components.templates.omit(censorship.omitted());
        ownVotes.withhold(censorship.withholdsVotes());
    }

    @Override
    public Optional<FileStatus> files() {
        return Optional.of(files.status());
    }

    @Override
    public NodeId node() {
        return components.self;
    }

    @Override
    public NetworkId network() {
        return components.network;
    }

    @Override
    public NetworkSpec spec() {
        return components.setup.spec();
    }

    @Override
    public RuleStatus rules() {
        return components.rules.status(components.rest.untilMillis());
    }

    @Override
    public boolean mayApproveRules(PublicKey key) {
        return components.rules.mayApprove(key);
    }

    @Override
    public PeerRecord self() {
        return components.ownRecord.current();
    }

    @Override
    public List<String> trackers(int most) {
        return components.discovery.standIn().trackersToName(components.ownRecord.current(), now.getAsLong()).stream()
                .limit(most)
                .toList();
    }

    @Override
    public List<PeerRecord> records(int most) {
        List<PeerRecord> records = new ArrayList<>();
        if (components.ownRecord.isIssued()) {
            records.add(components.ownRecord.current());
        }
        records.addAll(components.discovery.standIn().known(now.getAsLong()));
        components.discovery.sample(most, components.self, now.getAsLong()).stream()
                .filter(record -> !records.contains(record))
                .forEach(records::add);
        return List.copyOf(records.subList(0, Math.min(most, records.size())));
    }

    @Override
    public Head head() {
        return components.chain.head();
    }

    @Override
    public Optional<BlockHeader> headerAt(Height height) {
        return components.chain.headerAt(height);
    }

    @Override
    public Optional<BlockHeader> header(Hash block) {
        return components.chain.header(block);
    }

    @Override
    public Optional<Block> block(Hash block) {
        return components.chain.block(block);
    }

    @Override
    public boolean isOnBestChain(Hash block) {
        return components.chain.isOnBestChain(block);
    }

    @Override
    public Amount supply() {
        return components.chain.ledgerState().supply();
    }

    @Override
    public long pausedUntilMillis() {
        if (ConsensusKind.of(spec()) != ConsensusKind.STAKE) {
            return 0;
        }
        Slot newest = spec().slotAt(head().timeMillis());
        // In milliseconds, because all times before genesis have the same slot.
        boolean isPaused = spec().beginOf(newest) - now.getAsLong()
                > CLOCK_SLOTS_MAX * spec().voting().slotMillis();
        return isPaused ? spec().beginOf(newest.plus(1)) : 0;
    }

    @Override
    public Finality finality() {
        return components.finality.view();
    }

    @Override
    public Checkpoint finalInBlocks() {
        return components.chain.votesInBlocks().finalised();
    }

    @Override
    public Optional<LedgerProof> prove(List<Address> accounts) {
        Optional<ValidatorStep.Certified> finality = certificate()
                .filter(Certificate::fitsAMessage)
                .flatMap(votes -> header(votes.content().target().block())
                        .map(target -> new ValidatorStep.Certified(target, votes)));
        Optional<Hash> block = spec().voting().isOn()
                ? finality.map(step -> step.certificate().content().source().block())
                : Optional.of(head().block());
        return block.flatMap(this::header)
                .flatMap(header -> components
                        .chain
                        .stateAfter(header.id())
                        .map(state -> accounts.stream()
                                .map(address -> state.accounts().proof(address).pathOf(address))
                                .toList())
                        .map(paths ->
                                new LedgerProof(Optional.empty(), List.of(), finality, header, paths, List.of())));
    }

    @Override
    public Optional<State> stateAfter(Hash block) {
        return components.chain.stateAfter(block).map(state -> new TrieState(state.accounts()));
    }

    private record TrieState(StateTrie trie) implements State {
        @Override
        public Account account(Address address) {
            return trie.account(address);
        }

        @Override
        public void forEachAddress(Consumer<Address> visitor) {
            trie.forEach((address, account) -> visitor.accept(address));
        }
    }

    @Override
    public List<WalletUrl> walletUrls() {
        return walletUrls.known();
    }

    @Override
    public Optional<Fault> joinFault(PublicKey joining, Credential credential) {
        return new MemberRules(spec())
                .joinFault(
                        components.chain.stateNow(),
                        joining,
                        credential,
                        components.chain.height().next());
    }

    @Override
    public Optional<Certificate> certificate() {
        return components.finality.reportedCertificate();
    }

    @Override
    public OwnValidator ownValidator() {
        PublicKey key = components.setup.validator().publicKey();
        BranchFinality lately = components.chain.votesInBlocks();
        long all = lately.proposers().total();
        double share = all == 0 ? 0 : (double) lately.proposers().weightOf(key) / all;
        boolean isHeldByLinks = ownVotes.isHeldByOtherClocks()
                && !components.sessions.established().isEmpty();
        return new OwnValidator(
                key,
                Amount.of(lately.stakeOf(key)),
                components.chain.state().bonded(Bond.founding(key)),
                components.chain.state().isGuilty(key),
                share,
                ownVotes.hasDoppelganger(),
                components.clock.isOff() || ownVotes.isClockDisputed() || isHeldByLinks,
                ownVotes.silentUntilMillis(),
                ownVotes.historyWait(),
                ownVotes.written());
    }

    @Override
    public Membership membership() {
        return members.view();
    }

    @Override
    public MemberKey memberKey(PublicKey key) {
        StateView state = components.chain.state();
        MemberEntry status = state.member(key);
        boolean isWithdrawn = state.isWithdrawn(key);
        return new MemberKey(
                status.role(),
                status.sequence(),
                isWithdrawn ? 0 : state.uses(key),
                isWithdrawn,
                state.isAwaited(key),
                state.noticeDueMillis(key));
    }

    @Override
    public HistoryStatus history() {
        return snapshotJoin.status();
    }

    @Override
    public Optional<KeyStatus> keys(Address account) {
        return components.chain.stateNow().keys(account);
    }

    @Override
    public OptionalLong freeBytes(PublicKey sender) {
        return Quota.left(components.chain.stateNow(), sender);
    }

    @Override
    public Optional<RenewedSecret> renewedSecret() {
        return components.secret.latest();
    }

    @Override
    public Presence presence(PublicKey key) {
        return presence.of(key, now.getAsLong());
    }

    @Override
    public Forecast forecast(PublicKey key, Optional<MemberRole> role) {
        return forecasts.forecast(key, role, now.getAsLong());
    }

    @Override
    public Punctuality punctuality() {
        return components.slotLoad.punctuality(now.getAsLong());
    }

    @Override
    public int blockBytesMax() {
        return components.backpressure.blockBytesMax();
    }

    @Override
    public Exit exit(PublicKey validator) {
        return exits.of(validator);
    }

    @Override
    public boolean hasBeenValidator() {
        return exits.hasBeenValidator();
    }

    @Override
    public boolean hasHeardValidators() {
        return watch.hasHeardSupermajority();
    }

    @Override
    public boolean isClockBehind() {
        return components.clock.behindMillis() > VotingClock.toleranceMillis(spec());
    }

    @Override
    public double backing(Hash block) {
        return participation.backing(block);
    }

    @Override
    public Turnout turnout(int most) {
        return spec().voting().isOn() ? participation.turnout(spec().slotAt(now.getAsLong()), most) : Turnout.NOBODY;
    }

    @Override
    public List<Voter> voters() {
        return spec().voting().isOn() ? voters.all(now.getAsLong()) : List.of();
    }

    @Override
    public Attendance attendance() {
        return watch.attendance(sync().isCaughtUp(), now.getAsLong());
    }

    @Override
    public List<Remedy> remedies() {
        return spec().voting().isOn() ? Advice.of(this, components.witness.isInDoubt(), now.getAsLong()) : List.of();
    }

    @Override
    public long unconfirmedTimeMillis() {
        boolean isDisputeOpen =
                ownVotes.isClockDisputed() && components.sessions.established().isEmpty();
        return (components.witness.isMissing() || isDisputeOpen)
                        && components
                                .chain
                                .votesInBlocks()
                                .mayVote(components.setup.validator().publicKey())
                ? now.getAsLong()
                : 0;
    }

    @Override
    public Account account(Address address) {
        return components.chain.state().account(address);
    }

    @Override
    public long nextNonce(Address address) {
        return components.own.nextNonce(address, account(address), components.mempool);
    }

    @Override
    public List<Boolean> areNext(List<Transaction> transactions) {
        NextInLine line = new NextInLine(components.chain, components.mempool, components.own);
        List<Boolean> taken = new ArrayList<>();
        transactions.forEach(transaction -> taken.add(line.takes(transaction)));
        return taken;
    }

    @Override
    public Optional<Transaction> waiting(Hash transaction) {
        return components.mempool.find(transaction).or(() -> components.own.waiting(transaction));
    }

    @Override
    public Delay delay(Transaction waiting) {
        Delay delay = components.own.delay(waiting, account(waiting.sender()), components.mempool);
        if (!components.rest.isResting()) {
            return delay;
        }
        return waitingOf(waiting.sender()).stream()
                .takeWhile(earlier -> earlier.body().nonce() < waiting.body().nonce())
                .filter(earlier -> Mandates.isExpired(
                        components.chain.stateNow(),
                        earlier,
                        components.chain.height().next()))
                .findFirst()
                .map(expired -> delay.behindExpired(expired.body().nonce()))
                .orElse(delay);
    }

    @Override
    public List<Transaction> waitingDecisions() {
        return components.mempool.decisions(
                components.chain.state(), components.chain.height().next());
    }

    @Override
    public List<Transaction> waitingOf(Address sender) {
        return components.mempool.of(sender);
    }

    @Override
    public Optional<DropReason> dropReason(Hash transaction) {
        return components.own.dropped(transaction);
    }

    @Override
    public MempoolPage mempool(Optional<MempoolPage.Position> after, int most) {
        return components.mempool.page(after, most);
    }

    @Override
    public int mempoolSize() {
        return components.mempool.size();
    }

    @Override
    public List<Link> links() {
        return components.sessions.established().stream().map(this::link).toList();
    }

    private Link link(Session session) {
        return new Link(
                session.link(),
                session.node(),
                session.direction(),
                session.remote(),
                KnownVersion.removeFrom(session.agent()),
                session.tip().height(),
                components.gossip.isInMesh(session.link()),
                session.sinceMillis(),
                session.latestPingMillis(),
                session.receivedBytes(),
                components.traversal.origin(session));
    }

    @Override
    public Neighbourhood neighbourhood() {
        return components
                .discovery
                .neighbourhood()
                .and(components.localAddress.source(reachability().kind(), now.getAsLong()));
    }

    @Override
    public List<Endpoint> configuredEndpoints() {
        return components.setup.reachableAt();
    }

    @Override
    public Optional<Endpoint> answeredAt(NodeId node) {
        return components
                .discovery
                .book()
                .find(node)
                .filter(contact -> contact.hasAnswered() && contact.failures() == 0)
                .map(contact -> contact.endpoints().get(0));
    }

    @Override
    public Reachability reachability() {
        return components.traversal.reachability(now.getAsLong());
    }

    @Override
    public List<KnownPeer> knownPeers(int most) {
        return components.discovery.knownPeers(most);
    }

    @Override
    public List<Long> absentPeersMillis() {
        return components.absent.lastLinksMillis(now.getAsLong());
    }

    @Override
    public List<Branch> branches(int most) {
        return components.chain.branches(most);
    }

    @Override
    public List<Ban> bans() {
        return components.sessions.bans().all(now.getAsLong());
    }

    @Override
    public Independence independence() {
        return components
                .discovery
                .reachReport()
                .trackerIndependence(components.traversal.topology(now.getAsLong()), now.getAsLong());
    }

    @Override
    public Sync sync() {
        ChainTip best = components.chain.bestHeader();
        ChainTip head = components.chain.tip();
        boolean isNextOnItsWay = components
                .chain
                .header(best.block())
                .filter(header -> header.parent().equals(head.block()))
                .isPresent();
        boolean isCaughtUp = (isNextOnItsWay || !components.chain.isBehindBestHeader())
                && components.chain.lacking().isEmpty();
        return new Sync(head.height(), best.height(), isCaughtUp);
    }
}

package org.kindling.peer.boundary;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.boundary.nat.LinkOrigin;
import org.kindling.peer.boundary.nat.Reachability;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.RenewedSecret;
import org.kindling.protocol.proof.LedgerProof;

/** Read-only view of a peer between two steps, to be used on the thread that steps it. */
public interface PeerView {
    NodeId node();

    NetworkId network();

    NetworkSpec spec();

    /** The active rules, and proposals to change them. */
    default RuleStatus rules() {
        return new RuleStatus(spec().firstRules(), 0, RuleSet.LATEST_VERSION, 0, 0, List.of(), List.of());
    }

    /** Whether the approval of this key counts for a change of the rules. */
    default boolean mayApproveRules(PublicKey key) {
        return false;
    }

    /** What this peer lacks of the ledger below its head. Nothing in other implementations. */
    default HistoryStatus history() {
        return HistoryStatus.complete(head().height());
    }

    /** Who controls an account at the present time; empty if it has never changed its keys. */
    default Optional<KeyStatus> keys(Address account) {
        return Optional.empty();
    }

    /** The bytes that this key may still write today without a fee; empty if the network has no quota. */
    default OptionalLong freeBytes(PublicKey sender) {
        return OptionalLong.empty();
    }

    /** The secret by which trackers know a private network, if that is not the first one. */
    default Optional<RenewedSecret> renewedSecret() {
        return Optional.empty();
    }

    /** The membership of this peer, in a network with members. */
    default Membership membership() {
        return new Membership(Optional.empty(), false, Optional.empty());
    }

    /** What the ledger says about this key, in a network with members. */
    default MemberKey memberKey(PublicKey key) {
        return new MemberKey(Optional.empty(), 0, 0, false);
    }

    /** What this peer knows about the machine behind this key. Other implementations know nothing. */
    default Presence presence(PublicKey key) {
        return new Presence(
                key,
                false,
                Optional.empty(),
                Optional.empty(),
                Presence.Contact.NOT_LINKED,
                false,
                0,
                Optional.empty());
    }

    /**
     * What it would do to give this key this role, in a network with members. Other implementations object to nothing.
     *
     * @param role empty to remove a member or withdraw an invitation
     */
    default Forecast forecast(PublicKey key, Optional<MemberRole> role) {
        MemberKey known = memberKey(key);
        return new Forecast(known.role(), known.changes(), false, List.of(), List.of(), false, Optional.empty());
    }

    /** The current signed record of this peer. */
    PeerRecord self();

    /**
     * Tracker URLs to hand to new peers, at most {@code most}: working trackers first, then stand-ins, then trackers
     * that are silent now.
     */
    List<String> trackers(int most);

    /**
     * Signed records to hand on, at most {@code most}: the own record, then those of stand-in trackers, then others.
     */
    List<PeerRecord> records(int most);

    Head head();

    /** The header at this height of the best chain. */
    Optional<BlockHeader> headerAt(Height height);

    /** A known header on any branch. */
    Optional<BlockHeader> header(Hash block);

    /** A block on any branch whose body is available. */
    Optional<Block> block(Hash block);

    boolean isOnBestChain(Hash block);

    Account account(Address address);

    /** The next nonce of this address: after all its waiting transactions without a gap. */
    long nextNonce(Address address);

    /**
     * For each transaction, whether it continues the nonces of its sender if those before it are submitted, or is known
     * already. None does in other implementations.
     */
    default List<Boolean> areNext(List<Transaction> transactions) {
        return Collections.nCopies(transactions.size(), false);
    }

    /** A transaction in the mempool, or one submitted here that is neither in a block nor dropped. */
    Optional<Transaction> waiting(Hash transaction);

    /** What keeps a waiting transaction out of the next block. Nothing in other implementations. */
    default Delay delay(Transaction waiting) {
        return Delay.NONE;
    }

    /**
     * The waiting decisions of administrators that can all take effect, in the order in which they do. Empty in other
     * implementations.
     */
    default List<Transaction> waitingDecisions() {
        return List.of();
    }

    /** Waiting transactions of this address, in the order of their nonces. */
    default List<Transaction> waitingOf(Address sender) {
        return List.of();
    }

    /** Why a transaction submitted here neither waits nor is in a block, as far as this is remembered. */
    default Optional<String> dropped(Hash transaction) {
        return dropReason(transaction).map(DropReason::text);
    }

    /** As {@link #dropped}, for programs. */
    default Optional<DropReason> dropReason(Hash transaction) {
        return Optional.empty();
    }

    /** Waiting transactions, highest fee rate first. */
    default List<Transaction> mempool(int most) {
        return mempool(Optional.empty(), most).transactions();
    }

    /**
     * At most {@code most} waiting transactions, highest fee rate first.
     *
     * @param after {@link MempoolPage#next} of the previous page; empty for the first page
     */
    default MempoolPage mempool(Optional<MempoolPage.Position> after, int most) {
        // For implementations of the other method only; each one overrides at least one of the two.
        return new MempoolPage(after.isEmpty() ? mempool(most) : List.of(), Optional.empty());
    }

    int mempoolSize();

    List<Link> links();

    Neighbourhood neighbourhood();

    /**
     * The endpoints that the operator has named, or else the one that it is bound to. Empty in other implementations.
     */
    default List<Endpoint> configuredEndpoints() {
        return List.of();
    }

    /** Where that peer has answered a dial, unless the latest one has failed. Empty in other implementations. */
    default Optional<Endpoint> answeredAt(NodeId node) {
        return Optional.empty();
    }

    /** Whether and how other peers can link to this one. Unknown in other implementations. */
    default Reachability reachability() {
        return Reachability.UNKNOWN;
    }

    /**
     * At most {@code most} known peers and addresses: those always dialled first, then by the latest link or failed
     * dial. Empty in other implementations, which need not support it.
     */
    default List<KnownPeer> knownPeers(int most) {
        return List.of();
    }

    /**
     * For each absent peer that this one has met or members have mentioned, unless it is banned or a removed member:
     * the time of its last link since this peer started, or 0. Rationale: a stored time may be of a wrong clock.
     */
    default List<Long> absentPeersMillis() {
        return List.of();
    }

    /**
     * At most {@code most} branches beside the best chain whose tips are among its latest blocks, heaviest first,
     * without refused blocks. Empty in other implementations, which need not support it.
     */
    default List<Branch> branches(int most) {
        return List.of();
    }

    /** Active bans of the operator. */
    List<Ban> bans();

    /** Recomputed at every call, which costs about as much as checking a signature. */
    Independence independence();

    Sync sync();

    /** Sum of all balances at the head. */
    Amount supply();

    /** Decisions of the validators, as far as they are known here. */
    Finality finality();

    /**
     * The final checkpoint by the votes in the blocks up to the head, slightly behind {@link #finality}; the reference
     * for operators who sign a recovery for a stalled network.
     */
    Checkpoint finalInBlocks();

    /**
     * Proves accounts as of the latest certified block, or without validators as of the head.
     *
     * @return a proof without charter, steps and transactions; empty while there is no certificate or no such state
     */
    default Optional<LedgerProof> prove(List<Address> accounts) {
        return Optional.empty();
    }

    /** The state after a recent block; it is immutable, and may be kept. Empty in other implementations. */
    default Optional<State> stateAfter(Hash block) {
        return Optional.empty();
    }

    /** All accounts and entries after one block. */
    interface State {
        Account account(Address address);

        void forEachAddress(Consumer<Address> visitor);
    }

    /** Why an invitation does not admit a key now; its signatures are not checked. */
    default Optional<Fault> joinFault(PublicKey joining, Credential credential) {
        return Optional.of(Fault.MEMBERSHIP_UNKNOWN);
    }

    /** The files of the ledger, and their copies. Empty in other implementations. */
    default Optional<FileStatus> files() {
        return Optional.empty();
    }

    /** Where this peer serves wallets, and linked peers by their own word. */
    default List<WalletUrl> walletUrls() {
        return List.of();
    }

    /** The latest proof that a stored checkpoint is final; empty without voting, or before anything is final. */
    Optional<Certificate> certificate();

    /**
     * The time until which the chain pauses because the newest block is in the future, Unix time; 0 if it does not.
     *
     * <p>Either the local clock is behind, or the clocks of the validators were ahead when the block was made.
     */
    default long pausedUntilMillis() {
        return 0;
    }

    /** Share of voting weight, 0 to 1, whose latest known vote is for this block of the best chain or one above it. */
    double backing(Hash block);

    /**
     * Voters and their recent activity, as far as known; empty in a network without voting.
     *
     * @param most upper bound of the listed validators
     */
    Turnout turnout(int most);

    /** The validators whose votes count, or will after the pending changes. None in other implementations. */
    default List<Voter> voters() {
        return List.of();
    }

    /** Which validators could vote now, also during a rest. None in other implementations. */
    default Attendance attendance() {
        return Attendance.NONE;
    }

    /** What to try while no block becomes final or the own validator does not vote, the most harmless step first. */
    default List<Remedy> remedies() {
        return List.of();
    }

    /** The time of this peer while its validator waits for a second witness of it, Unix time; otherwise 0. */
    default long unconfirmedTimeMillis() {
        return 0;
    }

    /** How this peer keeps up with the latest slots; all 0 where validators do not take turns. */
    default Punctuality punctuality() {
        return new Punctuality(0, 0, 0, 0);
    }

    /** Upper bound for the size of the transactions in an own block, chosen so that blocks stay in time. */
    default int blockBytesMax() {
        return Block.BYTES_MAX;
    }

    /**
     * Statistics over the last 32 slots, without blocks made before this peer started or fetched while it was syncing.
     *
     * @param blocks number of applied blocks
     * @param delayMillis median time from the start of a block's turn until it was applied here
     * @param ownTurns slots in which this peer was the first proposer
     * @param ownTurnsMissed of those, slots without a block of this peer on the best chain
     */
    record Punctuality(int blocks, long delayMillis, int ownTurns, int ownTurnsMissed) {}

    /** State of the validator key of this peer. */
    OwnValidator ownValidator();

    /** Whether this validator has withdrawn its stake, and whether finality still depends on its votes. */
    default Exit exit(PublicKey validator) {
        return new Exit(Exit.Stage.STAYS, Amount.ZERO, 0);
    }

    /** Whether the key of this peer has ever been a validator's, as far as its ledger has come. */
    default boolean hasBeenValidator() {
        return false;
    }

    /** Whether enough validators for finality have given a sign of life since this peer started. */
    default boolean hasHeardValidators() {
        return false;
    }

    /** Whether its clock is so far behind those of its links that it may refuse their blocks, and look caught up. */
    default boolean isClockBehind() {
        return false;
    }

    /**
     * Progress of a validator that leaves. It must vote until {@link Stage#DONE}, or the remaining votes may not
     * suffice for finality.
     *
     * @param stake everything staked on it, in effect or not
     * @param millisLeft usual remaining time, also if the stake has yet to be withdrawn; 0 when done
     */
    record Exit(Stage stage, Amount stake, long millisLeft) {
        /** In chronological order. */
        public enum Stage {
            /** It has a stake. */
            STAYS,
            /** It has no stake left, but its votes still count together with those of the remaining validators. */
            NEEDED,
            /** It has no stake left, and neither has any other validator, so it stays until there is a new stake. */
            LAST,
            /** It has neither stake nor vote. */
            DONE
        }
    }

    /**
     * The key with which this peer produces blocks and votes, or would with a stake.
     *
     * @param stake the stake that counts
     * @param tied what the own address has staked on it; more than counts if the key was proven guilty or excluded by a
     *     recovery
     * @param isGuilty whether the key was proven to have voted twice, so that no stake on it ever counts
     * @param share of all stakes that count now, 0 to 1; a new stake counts once it is final
     * @param hasTwin whether a second signer with the same key was detected, so that this peer signs no votes
     * @param isClockOff whether it signs nothing because the clocks of other peers disagree with the local one
     * @param silentUntilMillis latest time for which it has signed while its clock was wrong, Unix time; it signs
     *     nothing before; 0 if there is none
     * @param historyWait what it waits for, because the disk does not know all that the key has signed
     * @param signed what it has signed, according to the disk
     */
    record OwnValidator(
            PublicKey key,
            Amount stake,
            Amount tied,
            boolean isGuilty,
            double share,
            boolean hasTwin,
            boolean isClockOff,
            long silentUntilMillis,
            HistoryWait historyWait,
            LastSigned signed) {
        /** A validator that knows all that its key has signed. */
        public OwnValidator(
                PublicKey key,
                Amount stake,
                Amount tied,
                boolean isGuilty,
                double share,
                boolean hasTwin,
                boolean isClockOff,
                long silentUntilMillis) {
            this(
                    key,
                    stake,
                    tied,
                    isGuilty,
                    share,
                    hasTwin,
                    isClockOff,
                    silentUntilMillis,
                    HistoryWait.NONE,
                    LastSigned.NOTHING);
        }
    }

    /** What a validator waits for before it signs, because its disk is new or was restored from a backup. */
    enum HistoryWait {
        /** It does not wait. */
        NONE,
        /** A link to another peer. */
        LINK,
        /** Votes of other validators on the chain that this peer has. */
        VALIDATORS,
        /** A few checkpoints, while its own earlier votes arrive. */
        OWN_VOTES,
        /** The operator: its votes alone decide, so no other validator knows what is final. */
        OPERATOR,
        /** Other validators, their blocks, or the word of the operator that the key has never signed. */
        FIRST_START
    }

    /**
     * What is irreversible, and what nearly so.
     *
     * @param isOn whether this network has voting
     * @param last the latest final checkpoint; {@code lastHeight} is the height of its block
     * @param justified the latest justified checkpoint, which the best chain must contain
     * @param isStalled whether nothing has become final for a long time
     * @param hasConflict whether a contradicting checkpoint is final elsewhere
     * @param agreedHeight height up to which the best chain and the contradicting one are the same; {@code lastHeight}
     *     without a conflict
     */
    record Finality(
            boolean isOn,
            Checkpoint last,
            Height lastHeight,
            Checkpoint justified,
            Height justifiedHeight,
            boolean isStalled,
            boolean hasConflict,
            Height agreedHeight) {
        /** Assurance of the block at this height of the best chain. */
        public Assurance assuranceAt(Height height) {
            if (hasConflict && height.compareTo(agreedHeight) > 0) {
                return Assurance.CONFLICT;
            }
            if (height.compareTo(lastHeight) <= 0) {
                return Assurance.FINAL;
            }
            return height.compareTo(justifiedHeight) <= 0 ? Assurance.JUSTIFIED : Assurance.AVAILABLE;
        }
    }

    /**
     * @param validators number of voters
     * @param votedLately share of voting weight, 0 to 1, that has voted recently; a block becomes final with more than
     *     two thirds. While the validators before the last change decide too, the smaller of both shares
     * @param heaviest validators with the largest stakes, largest first
     */
    record Turnout(int validators, double votedLately, List<Validator> heaviest) {
        /** Turnout of a network without voting. */
        public static final Turnout NOBODY = new Turnout(0, 0, List.of());

        public Turnout {
            heaviest = List.copyOf(heaviest);
        }
    }

    /**
     * A validator with a vote.
     *
     * @param share of all stake, 0 to 1: the frequency of being the first proposer
     * @param weight share of all voting weight, 0 to 1; lower than {@code share} during an inactivity leak
     */
    record Validator(PublicKey key, Amount stake, double share, double weight, boolean hasVotedLately) {}

    /**
     * The tip of the best chain.
     *
     * @param stateRoot computed from the actual state, not copied from the header
     */
    record Head(Height height, Hash block, Hash stateRoot, long timeMillis, BigInteger work) {}

    /**
     * One established link.
     *
     * @param height the greatest that the remote end has reported
     * @param pingMillis latest round trip; {@link Long#MAX_VALUE} before the first
     * @param receivedBytes size of all messages received on it
     */
    record Link(
            LinkId id,
            NodeId node,
            Direction direction,
            Endpoint remote,
            String agent,
            Height height,
            boolean isInMesh,
            long sinceMillis,
            long pingMillis,
            long receivedBytes,
            LinkOrigin origin) {
        /** A link that one end has dialled. */
        public Link(
                LinkId id,
                NodeId node,
                Direction direction,
                Endpoint remote,
                String agent,
                Height height,
                boolean isInMesh,
                long sinceMillis,
                long pingMillis,
                long receivedBytes) {
            this(
                    id,
                    node,
                    direction,
                    remote,
                    agent,
                    height,
                    isInMesh,
                    sinceMillis,
                    pingMillis,
                    receivedBytes,
                    direction == Direction.OUTBOUND ? LinkOrigin.DIALLED : LinkOrigin.ACCEPTED);
        }

        /** A link with the number 0, without received messages. */
        public Link(
                NodeId node,
                Direction direction,
                Endpoint remote,
                String agent,
                Height height,
                boolean isInMesh,
                long sinceMillis,
                long pingMillis) {
            this(new LinkId(direction, 0), node, direction, remote, agent, height, isInMesh, sinceMillis, pingMillis);
        }

        /** A link without received messages. */
        public Link(
                LinkId id,
                NodeId node,
                Direction direction,
                Endpoint remote,
                String agent,
                Height height,
                boolean isInMesh,
                long sinceMillis,
                long pingMillis) {
            this(id, node, direction, remote, agent, height, isInMesh, sinceMillis, pingMillis, 0);
        }
    }

    /**
     * A peer or address that may be dialled.
     *
     * @param node empty while the node id is not known
     * @param endpoint where the latest dial failed, else where the peer answered or is said to listen
     * @param isManual whether the operator or a capsule named it, so that it is always dialled
     * @param lastLinkedMillis latest known time of a link, Unix time; 0 if there was none
     * @param failures number of failed dials since then
     * @param refusal the latest dial if it failed, as long as that is remembered
     */
    record KnownPeer(
            Optional<NodeId> node,
            Endpoint endpoint,
            boolean isManual,
            boolean isLinked,
            long lastLinkedMillis,
            int failures,
            Optional<Refusal> refusal) {
        /** Time of the latest link or failed dial, Unix time; 0 if there was neither. */
        public long lastTriedMillis() {
            return Math.max(lastLinkedMillis, refusal.map(Refusal::atMillis).orElse(0L));
        }
    }

    /**
     * A branch that competes with the best chain.
     *
     * @param height height of its tip
     * @param fork height of the last block that it shares with the best chain
     * @param work weight of the whole chain up to its tip
     * @param isApplied whether its blocks were received and are valid; else only the headers are known
     */
    record Branch(Height height, Hash tip, Height fork, long timeMillis, BigInteger work, boolean isApplied) {}

    /**
     * @param remembered number of known peers that have answered a dial
     * @param worthACall known peers and addresses that have not just failed several times in a row
     * @param trackerCallsNeeded number of tracker requests made because there was no other candidate
     * @param trackerNeededMillis Unix time of the last of these; 0 if there was none
     * @param refusals reasons of the latest failed dials, latest first
     */
    record Neighbourhood(
            List<Source> sources,
            int known,
            int remembered,
            int worthACall,
            long trackerCalls,
            long trackerCallsNeeded,
            long trackerNeededMillis,
            List<Refusal> refusals) {
        /** Without the time at which a tracker was last needed. */
        public Neighbourhood(
                List<Source> sources,
                int known,
                int remembered,
                int worthACall,
                long trackerCalls,
                long trackerCallsNeeded,
                List<Refusal> refusals) {
            this(sources, known, remembered, worthACall, trackerCalls, trackerCallsNeeded, 0, refusals);
        }

        public Neighbourhood and(Source more) {
            List<Source> all = new ArrayList<>(sources);
            all.add(more);
            return new Neighbourhood(
                    all,
                    known,
                    remembered,
                    worthACall,
                    trackerCalls,
                    trackerCallsNeeded,
                    trackerNeededMillis,
                    refusals);
        }
    }

    /**
     * Why the latest dial to an endpoint failed.
     *
     * @param remedy what can be done about it, as text; empty if nothing
     */
    record Refusal(Endpoint endpoint, LinkEnd end, long atMillis, String remedy) {
        public Refusal(Endpoint endpoint, LinkEnd end, long atMillis) {
            this(endpoint, end, atMillis, end.remedy());
        }

        /** A dial that led to no connection. */
        public Refusal(Endpoint endpoint, String reason, String remedy, long atMillis) {
            this(endpoint, LinkEnd.of(LinkEnd.Kind.NOT_CONNECTED, reason), atMillis, remedy);
        }

        /** The reason for people. */
        public String reason() {
            return end.text();
        }
    }

    /**
     * Whether this peer can lose its trackers now. Probabilities refer to a sudden loss of 80 % of all peers.
     *
     * @param isIndependent the answer
     * @param words the answer as a sentence, with advice if it is negative
     * @param waysBack descriptions of the routes into the network that each suffice alone and need no tracker
     * @param peers estimated number of peers, this one included
     * @param own probability that a dialable peer survives a random loss
     * @param ownByGroup the same if whole network groups are lost
     * @param network probability that all surviving peers can still reach each other
     * @param reason for programs
     * @param cutPeers the peers, possibly this one, whose loss alone would split the network as it is linked now
     */
    record Independence(
            boolean isIndependent,
            String words,
            List<String> waysBack,
            int peers,
            double own,
            double ownByGroup,
            double network,
            Reason reason,
            List<NodeId> cutPeers) {
        /** No single peer is known to hold the network together. */
        public Independence(
                boolean isIndependent,
                String words,
                List<String> waysBack,
                int peers,
                double own,
                double ownByGroup,
                double network,
                Reason reason) {
            this(isIndependent, words, waysBack, peers, own, ownByGroup, network, reason, List.of());
        }

        /** A negative answer gets the reason {@link Reason#FEW_PEERS_ANSWERED}. */
        public Independence(
                boolean isIndependent,
                String words,
                List<String> waysBack,
                int peers,
                double own,
                double ownByGroup,
                double network) {
            this(
                    isIndependent,
                    words,
                    waysBack,
                    peers,
                    own,
                    ownByGroup,
                    network,
                    isIndependent ? Reason.INDEPENDENT : Reason.FEW_PEERS_ANSWERED);
        }

        /** What decides the answer. */
        public enum Reason {
            INDEPENDENT,
            /** No known peer has answered a dial yet. */
            NO_PEER_ANSWERED,
            ONE_PEER_KNOWN,
            /** {@code own} is too low. */
            FEW_PEERS_ANSWERED,
            /** {@code network} is too low. */
            NETWORK_MAY_SPLIT,
            /** Peers behind NAT are linked only through the {@code cutPeers}. */
            DEPENDS_ON_ONE_PEER
        }
    }

    /**
     * One source of peers.
     *
     * @param state as text: "answered 12 peers", "silent: connection refused"
     * @param nextTryMillis Unix time; 0 if none is planned
     * @param fault of a tracker that fails or is suspected
     * @param cause of the state of a seed or of this peer as a stand-in tracker
     */
    record Source(
            String kind,
            String name,
            Standing standing,
            String state,
            long nextTryMillis,
            Optional<TrackerFault> fault,
            Optional<SourceReason> cause) {
        /** A source without a known fault. */
        public Source(String kind, String name, Standing standing, String state, long nextTryMillis) {
            this(kind, name, standing, state, nextTryMillis, Optional.empty());
        }

        /** A tracker. */
        public Source(
                String kind,
                String name,
                Standing standing,
                String state,
                long nextTryMillis,
                Optional<TrackerFault> fault) {
            this(kind, name, standing, state, nextTryMillis, fault, Optional.empty());
        }

        /** The same source with this cause of its state. */
        public Source because(SourceReason reason) {
            return new Source(kind, name, standing, state, nextTryMillis, fault, Optional.of(reason));
        }

        /** Whether a source of this kind exists only if an option names it. */
        public static boolean isConfigured(String kind) {
            return kind.equals("tracker")
                    || Stream.of(Seed.Kind.values())
                            .anyMatch(seed -> seed.source().equals(kind));
        }
    }

    /** State of a source of peers, for programs. */
    enum Standing {
        /** The last request succeeded, or there are candidates to offer. */
        WORKS,
        /** Not tried yet, in progress, or not needed now. */
        WAITING,
        /** The last request failed. */
        FAILS,
        /** Its answers contradict other observations. */
        SUSPECT,
        /** Disabled by the operator, or not configured. */
        OFF
    }

    /**
     * @param target height of the heaviest known headers
     * @param isCaughtUp whether at most the latest block is missing
     */
    record Sync(Height height, Height target, boolean isCaughtUp) {}

    /**
     * The membership of this peer.
     *
     * @param role as the ledger says; empty if it does not list this peer, and in an open network
     * @param isInvited whether it has an invitation
     * @param refusal why it is no member; empty if it is one or still joins
     * @param isJoinPostponed whether its invitation appoints its node key, while it runs with another validator key
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    record Membership(Optional<MemberRole> role, boolean isInvited, Optional<Fault> refusal, boolean isJoinPostponed) {
        /** A peer that joins as soon as it can. */
        public Membership(Optional<MemberRole> role, boolean isInvited, Optional<Fault> refusal) {
            this(role, isInvited, refusal, false);
        }
    }

    /**
     * What the ledger says about the key of a member or of an invitation.
     *
     * @param role empty if it is no member
     * @param changes how often its role was changed by administrators
     * @param admitted how many members the invitation has admitted; 0 if it is withdrawn
     * @param isWithdrawn whether it is an invitation that admits nobody any more
     * @param isAwaited whether it is a validator that does not count before its first sign of life
     * @param noticeDueMillis from when on other administrators can remove this one, Unix time; 0 without a notice
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    record MemberKey(
            Optional<MemberRole> role,
            long changes,
            long admitted,
            boolean isWithdrawn,
            boolean isAwaited,
            long noticeDueMillis) {
        /** A key under version 1 of the rules. */
        public MemberKey(Optional<MemberRole> role, long changes, long admitted, boolean isWithdrawn) {
            this(role, changes, admitted, isWithdrawn, /* isAwaited= */ false, 0);
        }
    }
}

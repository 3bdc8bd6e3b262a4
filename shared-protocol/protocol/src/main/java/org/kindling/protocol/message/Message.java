package org.kindling.protocol.message;

import java.util.List;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.Fault;
import org.kindling.protocol.announce.TrackerHead;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.membership.Carrier;
import org.kindling.protocol.membership.NetworkSecret;
import org.kindling.protocol.traversal.NeighbourReport;
import org.kindling.protocol.traversal.Offer;

/** A message between two peers. Every list has a size limit; a longer list is refused by the decoder. */
public sealed interface Message {
    int RECORDS_MAX = 64;
    /** Alternative peers in {@link Goodbye} and {@link Prune}. */
    int OTHERS_MAX = 8;

    int IDS_MAX = 1024;
    int HEADERS_MAX = 512;
    int LOCATOR_MAX = 64;
    int BLOCKS_ASKED_MAX = 64;
    int TRANSACTIONS_MAX = 512;
    /** Total size of the transactions in a message, which leaves room for the rest of a frame. */
    int TRANSACTIONS_BYTES_MAX = Block.BYTES_MAX;

    int SHORT_IDS_MAX = Block.TRANSACTIONS_MAX;

    // ------------------------------------------------------------------ session

    /**
     * The first message in both directions; any other message before it ends the link.
     *
     * @param agent program and version, at most 64 printable characters
     * @param timeMillis the sender's clock, which lets the receiver check its own
     * @param seenHost the host from which the other end connected, as the sender sees it; empty if the sender connected
     */
    record Hello(
            int version,
            NetworkId network,
            PeerRecord self,
            ChainTip tip,
            String agent,
            long timeMillis,
            String seenHost)
            implements Message {
        /** The protocol version; a different one ends the link. */
        public static final int VERSION = 1;

        public Hello {
            Check.argument(version >= 0, "version %s is negative", version);
            ExactNumber.require(timeMillis, "time");
            Check.argument(agent.matches("[ -~]{0,64}"), "the agent is not at most 64 printable characters");
            Check.argument(seenHost.matches("[a-zA-Z0-9._:%-]{0,253}"), "the seen host is not a host");
        }

        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.hello(this);
        }
    }

    /**
     * In a private network, the proof of membership that precedes Hello: first from the end that connected, then from
     * the other. Nothing else is answered before it.
     *
     * @param proof see {@link org.kindling.protocol.membership.NetworkSecret#proof}
     */
    record Knock(Bytes proof) implements Message {
        public Knock {
            Check.argument(
                    proof.size() == NetworkSecret.PROOF_BYTES,
                    "a proof of %s bytes, not %s",
                    proof.size(),
                    NetworkSecret.PROOF_BYTES);
        }

        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.knock(this);
        }
    }

    /**
     * In a network with members: which peer carries a validator key. A peer sends its own statement after Hello, and
     * passes on those of validators.
     *
     * @param isSynced whether the sender is that peer, has all blocks and could vote
     */
    record Carries(Carrier carrier, boolean isSynced) implements Message {
        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.carries(this);
        }
    }

    /** Which validators the sender reaches; sent after Hello and when that changes. */
    record Distances(ValidatorDistances distances) implements Message {
        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.distances(this);
        }
    }

    /** Where the sender serves wallets. It is not passed on. */
    record ServesWallets(WalletUrl url) implements Message {
        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.servesWallets(this);
        }
    }

    /** One step of the exchange of files. It is not passed on. */
    record Files(FileStep step) implements Message {
        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.files(this);
        }
    }

    /** The sender's other links, and where it sees the receiver. */
    record Neighbours(NeighbourReport report) implements Message {
        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.neighbours(this);
        }
    }

    /** A step of a hole punch: the sender's own, to be passed on once, or that of its neighbour for the receiver. */
    record Introduce(Offer offer) implements Message {
        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.introduce(this);
        }
    }

    /** A change of the rules with the signatures that the sender knows. */
    record Proposal(RuleChange change) implements Message {
        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.proposal(this);
        }
    }

    /** A request or response of a peer that starts from the state of a final block. */
    record Snapshot(SnapshotStep step) implements Message {
        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.snapshot(this);
        }
    }

    /** The last message: why the link ends and, if the sender is full, alternative peers. */
    record Goodbye(Fault reason, List<PeerRecord> others) implements Message {
        public Goodbye {
            others = Bounds.list(others, OTHERS_MAX, "records");
        }

        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.goodbye(this);
        }
    }

    /** A keep-alive; answered by a {@link Pong} with the same nonce. */
    record Ping(long nonce) implements Message {
        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.ping(this);
        }
    }

    /**
     * The response to {@link Ping}.
     *
     * @param clockMillis the clock of the sender's machine, Unix time; 0 if it is not told, as always to a receiver
     *     that has sent no {@link ShortGossip}
     */
    record Pong(long nonce, long clockMillis) implements Message {
        public Pong {
            Check.argument(clockMillis >= 0, "time %s is negative", clockMillis);
        }

        public Pong(long nonce) {
            this(nonce, 0);
        }

        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.pong(this);
        }
    }

    // ------------------------------------------------------------------ discovery

    /** Requests peer records. */
    record GetPeers(int most) implements Message {
        public GetPeers {
            Check.argument(most >= 1 && most <= RECORDS_MAX, "asked for %s records, 1..%s", most, RECORDS_MAX);
        }

        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.getPeers(this);
        }
    }

    /**
     * How well connected the sender is.
     *
     * @param links the number of connected peers
     * @param contacts the number of connected peers and of known peers that are likely to answer
     */
    record Reach(int links, int contacts) {
        /** The largest number; higher ones are sent as this. */
        public static final int MAX = 65_535;

        public Reach {
            Check.argument(
                    links >= 0 && links <= contacts && contacts <= MAX, "%s links among %s contacts", links, contacts);
        }
    }

    /** Peer exchange: signed records only, so that no peer can be invented, and the sender's own connectivity. */
    record Peers(List<PeerRecord> records, Reach reach) implements Message {
        public Peers {
            records = Bounds.list(records, RECORDS_MAX, "records");
        }

        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.peers(this);
        }
    }

    /**
     * The head of the last reply that the sender received from a tracker. Sent after each announce, so that neighbours
     * can compare what the tracker signs to each of them; only heads issued to the sender count.
     */
    record Receipt(TrackerHead head) implements Message {
        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.receipt(this);
        }
    }

    /** Requests the network spec, for a new peer with a short capsule; allowed before Hello. */
    record GetSpec() implements Message {
        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.getSpec(this);
        }
    }

    /** The response to {@link GetSpec}; the receiver checks it against the network id. */
    record Spec(NetworkSpec spec) implements Message {
        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.spec(this);
        }
    }

    // ------------------------------------------------------------------ gossip

    /**
     * New transactions, or those requested by {@link IWant}: at most {@link #TRANSACTIONS_MAX} and {@link
     * #TRANSACTIONS_BYTES_MAX}.
     */
    record Transactions(List<Transaction> transactions) implements Message {
        public Transactions {
            transactions = Bounds.transactions(transactions, TRANSACTIONS_MAX);
        }

        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.transactions(this);
        }
    }

    /** Ids of transactions the sender has received recently (gossipsub's IHAVE). */
    record IHave(List<Hash> ids) implements Message {
        public IHave {
            ids = Bounds.list(ids, IDS_MAX, "ids");
        }

        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.iHave(this);
        }
    }

    /** Requests transactions by id (gossipsub's IWANT). */
    record IWant(List<Hash> ids) implements Message {
        public IWant {
            ids = Bounds.list(ids, IDS_MAX, "ids");
        }

        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.iWant(this);
        }
    }

    /** Ids of transactions that the receiver need not send (gossipsub 1.2's IDONTWANT). */
    record IDontWant(List<Hash> ids) implements Message {
        public IDontWant {
            ids = Bounds.list(ids, IDS_MAX, "ids");
        }

        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.iDontWant(this);
        }
    }

    /** Adds the link to the mesh: both ends send new items in full (gossipsub's GRAFT). */
    record Graft() implements Message {
        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.graft(this);
        }
    }

    /**
     * Removes the link from the mesh; a new {@link Graft} is refused until the back-off has passed (gossipsub's PRUNE
     * with peer exchange).
     */
    record Prune(long backoffMillis, List<PeerRecord> others) implements Message {
        public Prune {
            others = Bounds.list(others, OTHERS_MAX, "records");
            Check.argument(backoffMillis >= 0 && backoffMillis <= 3_600_000, "back-off %s ms", backoffMillis);
        }

        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.prune(this);
        }
    }

    /**
     * A new block with a {@link #shortId} in place of each transaction, in order, since the receiver most likely has
     * them (compare BIP 152).
     *
     * @param voteIds the {@link Vote#shortId} of each cast vote in place of the vote; only for a receiver that has sent
     *     a {@link ShortGossip}
     */
    record CompactBlock(BlockHeader header, List<Long> shortIds, BlockVotes votes, List<Long> voteIds)
            implements Message {
        public CompactBlock {
            voteIds = Bounds.list(voteIds, BlockVotes.CAST_MAX, "ids of votes");
            Check.argument(voteIds.isEmpty() || votes.cast().isEmpty(), "both votes and ids of votes");
            // ShortIds is immutable, and a copy would box every id.
            if (!(shortIds instanceof ShortIds) || shortIds.size() > SHORT_IDS_MAX) {
                shortIds = Bounds.list(shortIds, SHORT_IDS_MAX, "short ids");
            }
        }

        /** With the votes in full. */
        public CompactBlock(BlockHeader header, List<Long> shortIds, BlockVotes votes) {
            this(header, shortIds, votes, List.of());
        }

        /** The first eight bytes of a transaction id, big-endian. */
        public static long shortId(Hash id) {
            return id.bytes().longAt(0);
        }

        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.compactBlock(this);
        }
    }

    /**
     * Gossip by short ids. An empty one only tells that the sender reads them.
     *
     * @param have transactions and votes that the sender has not sent in full
     * @param want what the sender requests in full: such transactions and votes, or a {@link CompactBlock} whose votes
     *     it lacks
     * @param duplicates how many transactions and votes from the receiver were known already, since the last such count
     */
    record ShortGossip(List<Long> have, List<Long> want, int duplicates) implements Message {
        public ShortGossip {
            have = Bounds.list(have, IDS_MAX, "announced ids");
            want = Bounds.list(want, IDS_MAX, "requested ids");
            Check.argument(duplicates >= 0, "%s duplicates", duplicates);
        }

        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.shortGossip(this);
        }
    }

    /** Votes of validators. A peer relays each vote once. */
    record Votes(List<Vote> votes) implements Message {
        public Votes {
            Check.argument(!votes.isEmpty(), "no votes");
            votes = Bounds.list(votes, BlockVotes.CAST_MAX, "votes");
        }

        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.votes(this);
        }
    }

    /**
     * The sender's latest final checkpoint with its certificate. Sent after Hello, so that peers with conflicting final
     * checkpoints detect it at once.
     */
    record Final(Certificate certificate) implements Message {
        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.finalised(this);
        }
    }

    /**
     * Requests the transactions at these positions of a block. Positions are strictly ascending, so that none can be
     * requested twice.
     */
    record GetBlockTransactions(Hash block, List<Integer> positions) implements Message {
        public GetBlockTransactions {
            positions = Bounds.ascending(positions, Block.TRANSACTIONS_MAX);
        }

        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.getBlockTransactions(this);
        }
    }

    /** The response to {@link GetBlockTransactions}, in the order of the positions. */
    record BlockTransactions(Hash block, List<Transaction> transactions) implements Message {
        public BlockTransactions {
            transactions = Bounds.transactions(transactions, Block.TRANSACTIONS_MAX);
        }

        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.blockTransactions(this);
        }
    }

    // ------------------------------------------------------------------ sync

    /**
     * Requests the headers after the newest block of the locator that is on the receiver's best chain, oldest first.
     */
    record GetHeaders(List<Hash> locator) implements Message {
        public GetHeaders {
            locator = Bounds.list(locator, LOCATOR_MAX, "locator entries");
        }

        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.getHeaders(this);
        }
    }

    /** Consecutive headers; fewer than {@link #HEADERS_MAX} mean that there are no more. Also announces a new tip. */
    record Headers(List<BlockHeader> headers) implements Message {
        public Headers {
            headers = Bounds.list(headers, HEADERS_MAX, "headers");
        }

        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.headers(this);
        }
    }

    /** Requests blocks, each to be sent as a {@link FullBlock} or listed in {@link NotFound}. */
    record GetBlocks(List<Hash> ids) implements Message {
        public GetBlocks {
            ids = Bounds.list(ids, BLOCKS_ASKED_MAX, "ids");
        }

        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.getBlocks(this);
        }
    }

    /** A block with all its transactions, on request or if the receiver cannot use a compact block. */
    record FullBlock(Block block) implements Message {
        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.fullBlock(this);
        }
    }

    /** The requested ids that the sender does not have. */
    record NotFound(List<Hash> ids) implements Message {
        public NotFound {
            ids = Bounds.list(ids, IDS_MAX, "ids");
        }

        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.notFound(this);
        }
    }

    /** A message of a kind unknown to this version; counted and ignored. */
    record Unknown(int kind, Bytes content) implements Message {
        @Override
        public <R> R fold(MessageCases<R> cases) {
            return cases.unknown(this);
        }
    }

    /** Calls the method of this kind. */
    <R> R fold(MessageCases<R> cases);
}

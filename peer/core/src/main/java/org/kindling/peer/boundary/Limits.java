package org.kindling.peer.boundary;

import java.util.function.Consumer;

/** All bounds of a peer, by component; decision 76 gives the reason for each. */
public record Limits(
        Links links,
        Discovery discovery,
        StandIn standIn,
        Gossip gossip,
        Mempool mempool,
        Chain chain,
        Sync sync,
        Mining mining) {
    /**
     * @param messagesPerSecond rate of a token bucket per link over all messages except expected responses and sync
     *     requests; {@code messagesBurst} is its size
     * @param bytesPerSecond rate of the same bucket counted in bytes, and of another one for the bytes that the link
     *     makes this peer send
     * @param questionsPerSecond rate of a token bucket per link for sync requests; {@code questionsBurst} is its size
     * @param answersOwedMax expected responses of one kind per link that bypass the buckets
     * @param rudePointsMax misbehaviour score at which a link is closed; the score decays by one point per second
     */
    public record Links(
            int outbound,
            int outboundSmallNetwork,
            int smallNetworkPeers,
            int inbound,
            int fullMeshPeers,
            long handshakeMillis,
            long pingMillis,
            long deadMillis,
            int messagesPerSecond,
            int messagesBurst,
            long bytesPerSecond,
            long bytesBurst,
            int questionsPerSecond,
            int questionsBurst,
            int answersOwedMax,
            int rudePointsMax,
            int unsettledMax,
            long discouragedMillis,
            int discouragedMax,
            int bansMax) {
        /** The same limits with at most this many outbound links for any network size. */
        public Links withOutboundMax(int most) {
            return with(to -> {
                to.outbound = Math.min(most, outbound);
                to.outboundSmallNetwork = Math.min(most, outboundSmallNetwork);
                to.fullMeshPeers = Math.min(most, fullMeshPeers);
            });
        }

        /** A copy with some limits changed. */
        public Links with(Consumer<Links.Changes> change) {
            Links.Changes to = new Links.Changes();
            change.accept(to);
            return new Links(
                    to.outbound,
                    to.outboundSmallNetwork,
                    to.smallNetworkPeers,
                    to.inbound,
                    to.fullMeshPeers,
                    to.handshakeMillis,
                    to.pingMillis,
                    to.deadMillis,
                    to.messagesPerSecond,
                    to.messagesBurst,
                    to.bytesPerSecond,
                    to.bytesBurst,
                    to.questionsPerSecond,
                    to.questionsBurst,
                    to.answersOwedMax,
                    to.rudePointsMax,
                    to.unsettledMax,
                    to.discouragedMillis,
                    to.discouragedMax,
                    to.bansMax);
        }

        /** The components by name; each starts with the value of this record. */
        public final class Changes {
            public int outbound = Links.this.outbound;
            public int outboundSmallNetwork = Links.this.outboundSmallNetwork;
            public int smallNetworkPeers = Links.this.smallNetworkPeers;
            public int inbound = Links.this.inbound;
            public int fullMeshPeers = Links.this.fullMeshPeers;
            public long handshakeMillis = Links.this.handshakeMillis;
            public long pingMillis = Links.this.pingMillis;
            public long deadMillis = Links.this.deadMillis;
            public int messagesPerSecond = Links.this.messagesPerSecond;
            public int messagesBurst = Links.this.messagesBurst;
            public long bytesPerSecond = Links.this.bytesPerSecond;
            public long bytesBurst = Links.this.bytesBurst;
            public int questionsPerSecond = Links.this.questionsPerSecond;
            public int questionsBurst = Links.this.questionsBurst;
            public int answersOwedMax = Links.this.answersOwedMax;
            public int rudePointsMax = Links.this.rudePointsMax;
            public int unsettledMax = Links.this.unsettledMax;
            public long discouragedMillis = Links.this.discouragedMillis;
            public int discouragedMax = Links.this.discouragedMax;
            public int bansMax = Links.this.bansMax;
        }
    }

    /**
     * @param newBuckets buckets of the table of untested addresses
     * @param newBucketsPerSource how many of these one source can fill
     * @param triedBuckets buckets of the table of peers that have answered a dial
     * @param triedBucketsPerGroup how many of these one network group can fill
     * @param bucketSlots contacts in one bucket of either table
     * @param triedWanted below this number of tried peers, new ones are tested more often
     * @param contestsMax tried contacts that may wait for a test at the same time
     * @param hintsMax bare addresses of unknown owner that seeds named
     * @param manualMax addresses that the operator or a capsule added permanently
     */
    public record Discovery(
            int newBuckets,
            int newBucketsPerSource,
            int triedBuckets,
            int triedBucketsPerGroup,
            int bucketSlots,
            int triedWanted,
            long feelerMillis,
            int contestsMax,
            int hintsMax,
            int manualMax,
            int rememberedMax,
            int anchors,
            long dialTimeoutMillis,
            long retryMillisMin,
            long retryMillisMax,
            int dialsAtOnce,
            long repairWindowMillis,
            int repairDials,
            long repairDialTimeoutMillis,
            long announceMillis,
            long trackerPatienceMillis,
            long exchangeMillis,
            long recordLifetimeMillis,
            long bookSaveMillis,
            int recordsCheckedAtOnce,
            int recordsInCheckMax) {
        /** The same limits with another dial time-out and another target for tried peers. */
        public Discovery calling(long timeoutMillis, int triedEnough) {
            return with(to -> {
                to.dialTimeoutMillis = timeoutMillis;
                to.triedWanted = triedEnough;
            });
        }

        /** Upper bound of peers known by node id: the capacity of both tables plus manual peers. */
        public int knownMax() {
            return (newBuckets + triedBuckets) * bucketSlots + manualMax;
        }

        /** Capacity of the table of peers that have answered a dial. */
        public int triedMax() {
            return triedBuckets * bucketSlots;
        }

        /** A copy with some limits changed. */
        public Discovery with(Consumer<Discovery.Changes> change) {
            Discovery.Changes to = new Discovery.Changes();
            change.accept(to);
            return new Discovery(
                    to.newBuckets,
                    to.newBucketsPerSource,
                    to.triedBuckets,
                    to.triedBucketsPerGroup,
                    to.bucketSlots,
                    to.triedWanted,
                    to.feelerMillis,
                    to.contestsMax,
                    to.hintsMax,
                    to.manualMax,
                    to.rememberedMax,
                    to.anchors,
                    to.dialTimeoutMillis,
                    to.retryMillisMin,
                    to.retryMillisMax,
                    to.dialsAtOnce,
                    to.repairWindowMillis,
                    to.repairDials,
                    to.repairDialTimeoutMillis,
                    to.announceMillis,
                    to.trackerPatienceMillis,
                    to.exchangeMillis,
                    to.recordLifetimeMillis,
                    to.bookSaveMillis,
                    to.recordsCheckedAtOnce,
                    to.recordsInCheckMax);
        }

        /** The components by name; each starts with the value of this record. */
        public final class Changes {
            public int newBuckets = Discovery.this.newBuckets;
            public int newBucketsPerSource = Discovery.this.newBucketsPerSource;
            public int triedBuckets = Discovery.this.triedBuckets;
            public int triedBucketsPerGroup = Discovery.this.triedBucketsPerGroup;
            public int bucketSlots = Discovery.this.bucketSlots;
            public int triedWanted = Discovery.this.triedWanted;
            public long feelerMillis = Discovery.this.feelerMillis;
            public int contestsMax = Discovery.this.contestsMax;
            public int hintsMax = Discovery.this.hintsMax;
            public int manualMax = Discovery.this.manualMax;
            public int rememberedMax = Discovery.this.rememberedMax;
            public int anchors = Discovery.this.anchors;
            public long dialTimeoutMillis = Discovery.this.dialTimeoutMillis;
            public long retryMillisMin = Discovery.this.retryMillisMin;
            public long retryMillisMax = Discovery.this.retryMillisMax;
            public int dialsAtOnce = Discovery.this.dialsAtOnce;
            public long repairWindowMillis = Discovery.this.repairWindowMillis;
            public int repairDials = Discovery.this.repairDials;
            public long repairDialTimeoutMillis = Discovery.this.repairDialTimeoutMillis;
            public long announceMillis = Discovery.this.announceMillis;
            public long trackerPatienceMillis = Discovery.this.trackerPatienceMillis;
            public long exchangeMillis = Discovery.this.exchangeMillis;
            public long recordLifetimeMillis = Discovery.this.recordLifetimeMillis;
            public long bookSaveMillis = Discovery.this.bookSaveMillis;
            public int recordsCheckedAtOnce = Discovery.this.recordsCheckedAtOnce;
            public int recordsInCheckMax = Discovery.this.recordsInCheckMax;
        }
    }

    /**
     * Conditions under which a peer serves as a stand-in tracker.
     *
     * @param drawnMost number of known peers drawn as stand-ins
     * @param silentIntervals announce intervals without any answer from a tracker before stand-ins start, and with
     *     answers before they stop
     * @param knownMillis how long a peer must have answered dials to be drawn
     * @param epochBlocks number of blocks for which one draw holds
     * @param depthBlocks depth of the block that decides a draw
     * @param listedMost linked peers that a stand-in lists in addition to those that announce
     */
    public record StandIn(
            int drawnMost, int silentIntervals, long knownMillis, int epochBlocks, int depthBlocks, int listedMost) {
        /** A copy with some limits changed. */
        public StandIn with(Consumer<StandIn.Changes> change) {
            StandIn.Changes to = new StandIn.Changes();
            change.accept(to);
            return new StandIn(
                    to.drawnMost, to.silentIntervals, to.knownMillis, to.epochBlocks, to.depthBlocks, to.listedMost);
        }

        /** The components by name; each starts with the value of this record. */
        public final class Changes {
            public int drawnMost = StandIn.this.drawnMost;
            public int silentIntervals = StandIn.this.silentIntervals;
            public long knownMillis = StandIn.this.knownMillis;
            public int epochBlocks = StandIn.this.epochBlocks;
            public int depthBlocks = StandIn.this.depthBlocks;
            public int listedMost = StandIn.this.listedMost;
        }
    }

    public record Gossip(
            int meshTarget,
            int meshMin,
            int meshMax,
            int meshOutboundMin,
            long heartbeatMillis,
            int lazyPeers,
            int historyHeartbeats,
            int seenMax,
            int wantedPerLink,
            long wantTimeoutMillis,
            int dontWantBytes,
            long pruneBackoffMillis,
            long compactTimeoutMillis,
            int compactWaitingMax) {
        /** A copy with some limits changed. */
        public Gossip with(Consumer<Gossip.Changes> change) {
            Gossip.Changes to = new Gossip.Changes();
            change.accept(to);
            return new Gossip(
                    to.meshTarget,
                    to.meshMin,
                    to.meshMax,
                    to.meshOutboundMin,
                    to.heartbeatMillis,
                    to.lazyPeers,
                    to.historyHeartbeats,
                    to.seenMax,
                    to.wantedPerLink,
                    to.wantTimeoutMillis,
                    to.dontWantBytes,
                    to.pruneBackoffMillis,
                    to.compactTimeoutMillis,
                    to.compactWaitingMax);
        }

        /** The components by name; each starts with the value of this record. */
        public final class Changes {
            public int meshTarget = Gossip.this.meshTarget;
            public int meshMin = Gossip.this.meshMin;
            public int meshMax = Gossip.this.meshMax;
            public int meshOutboundMin = Gossip.this.meshOutboundMin;
            public long heartbeatMillis = Gossip.this.heartbeatMillis;
            public int lazyPeers = Gossip.this.lazyPeers;
            public int historyHeartbeats = Gossip.this.historyHeartbeats;
            public int seenMax = Gossip.this.seenMax;
            public int wantedPerLink = Gossip.this.wantedPerLink;
            public long wantTimeoutMillis = Gossip.this.wantTimeoutMillis;
            public int dontWantBytes = Gossip.this.dontWantBytes;
            public long pruneBackoffMillis = Gossip.this.pruneBackoffMillis;
            public long compactTimeoutMillis = Gossip.this.compactTimeoutMillis;
            public int compactWaitingMax = Gossip.this.compactWaitingMax;
        }
    }

    public record Mempool(
            long bytesMax,
            int transactionsMax,
            int perSenderMax,
            int replacementPercent,
            int nonceAheadMax,
            int expiryAheadMax,
            int unverifiedMax) {
        /** The lowest fee that replaces a waiting transaction with this fee. */
        public long replacementFee(long fee) {
            return Math.max(fee + 1, fee + fee / 100 * replacementPercent + fee % 100 * replacementPercent / 100);
        }

        /** A copy with some limits changed. */
        public Mempool with(Consumer<Mempool.Changes> change) {
            Mempool.Changes to = new Mempool.Changes();
            change.accept(to);
            return new Mempool(
                    to.bytesMax,
                    to.transactionsMax,
                    to.perSenderMax,
                    to.replacementPercent,
                    to.nonceAheadMax,
                    to.expiryAheadMax,
                    to.unverifiedMax);
        }

        /** The components by name; each starts with the value of this record. */
        public final class Changes {
            public long bytesMax = Mempool.this.bytesMax;
            public int transactionsMax = Mempool.this.transactionsMax;
            public int perSenderMax = Mempool.this.perSenderMax;
            public int replacementPercent = Mempool.this.replacementPercent;
            public int nonceAheadMax = Mempool.this.nonceAheadMax;
            public int expiryAheadMax = Mempool.this.expiryAheadMax;
            public int unverifiedMax = Mempool.this.unverifiedMax;
        }
    }

    /**
     * @param bodyBytesMax memory for bodies that are being checked, waiting or not on disk yet; a quarter more for the
     *     latest applied ones
     * @param headersAheadMax headers above the last applied block
     * @param sideHeadersMax headers beside the heaviest branch that cost little work
     * @param heavySideHeadersMax additional side headers that cost real work; no more than the length of the best chain
     */
    public record Chain(
            int statesKept,
            int bodiesKept,
            int snapshotBlocks,
            int snapshotTransactions,
            int waitingBlocksMax,
            long bodyBytesMax,
            long futureMillisMin,
            int futureIntervals,
            int headersAheadMax,
            int sideHeadersMax,
            int heavySideHeadersMax) {
        /** With the standard {@code snapshotTransactions}. */
        public Chain(
                int statesKept,
                int bodiesKept,
                int snapshotBlocks,
                int waitingBlocksMax,
                long bodyBytesMax,
                long futureMillisMin,
                int futureIntervals,
                int headersAheadMax,
                int sideHeadersMax,
                int heavySideHeadersMax) {
            this(
                    statesKept,
                    bodiesKept,
                    snapshotBlocks,
                    standard().chain().snapshotTransactions(),
                    waitingBlocksMax,
                    bodyBytesMax,
                    futureMillisMin,
                    futureIntervals,
                    headersAheadMax,
                    sideHeadersMax,
                    heavySideHeadersMax);
        }

        /** A copy with some limits changed. */
        public Chain with(Consumer<Chain.Changes> change) {
            Chain.Changes to = new Chain.Changes();
            change.accept(to);
            return new Chain(
                    to.statesKept,
                    to.bodiesKept,
                    to.snapshotBlocks,
                    to.snapshotTransactions,
                    to.waitingBlocksMax,
                    to.bodyBytesMax,
                    to.futureMillisMin,
                    to.futureIntervals,
                    to.headersAheadMax,
                    to.sideHeadersMax,
                    to.heavySideHeadersMax);
        }

        /** The components by name; each starts with the value of this record. */
        public final class Changes {
            public int statesKept = Chain.this.statesKept;
            public int bodiesKept = Chain.this.bodiesKept;
            public int snapshotBlocks = Chain.this.snapshotBlocks;
            public int snapshotTransactions = Chain.this.snapshotTransactions;
            public int waitingBlocksMax = Chain.this.waitingBlocksMax;
            public long bodyBytesMax = Chain.this.bodyBytesMax;
            public long futureMillisMin = Chain.this.futureMillisMin;
            public int futureIntervals = Chain.this.futureIntervals;
            public int headersAheadMax = Chain.this.headersAheadMax;
            public int sideHeadersMax = Chain.this.sideHeadersMax;
            public int heavySideHeadersMax = Chain.this.heavySideHeadersMax;
        }
    }

    /** @param snapshotBehindBlocks so many blocks must be missing before a snapshot is taken; fewer take seconds */
    public record Sync(
            int blocksPerLink,
            int blocksAhead,
            long blockTimeoutMillisMin,
            long blockTimeoutMillisMax,
            long headersTimeoutMillis,
            int snapshotBehindBlocks) {
        private static final int SNAPSHOT_BEHIND_BLOCKS = 1_024;

        /** With the usual distance for snapshots. */
        public Sync(
                int blocksPerLink,
                int blocksAhead,
                long blockTimeoutMillisMin,
                long blockTimeoutMillisMax,
                long headersTimeoutMillis) {
            this(
                    blocksPerLink,
                    blocksAhead,
                    blockTimeoutMillisMin,
                    blockTimeoutMillisMax,
                    headersTimeoutMillis,
                    SNAPSHOT_BEHIND_BLOCKS);
        }
    }

    /**
     * @param hashesPerSecond search rate of one miner, bounded so that mining never competes with the peer itself
     * @param sliceMillis duration of one slice of the search
     */
    public record Mining(double hashesPerSecond, long sliceMillis, long templateMillis) {}

    public static Limits standard() {
        return new Limits(
                linksLimits(),
                discoveryLimits(),
                standInLimits(),
                gossipLimits(),
                mempoolLimits(),
                chainLimits(),
                syncLimits(),
                miningLimits());
    }

    private static Links linksLimits() {
        return new Links(
                /* outbound= */ 12,
                /* outboundSmallNetwork= */ 16,
                /* smallNetworkPeers= */ 200,
                /* inbound= */ 48,
                /* fullMeshPeers= */ 16,
                /* handshakeMillis= */ 10_000,
                /* pingMillis= */ 15_000,
                /* deadMillis= */ 45_000,
                /* messagesPerSecond= */ 2_000,
                /* messagesBurst= */ 20_000,
                /* bytesPerSecond= */ 8L << 20,
                /* bytesBurst= */ 64L << 20,
                /* questionsPerSecond= */ 5_000,
                /* questionsBurst= */ 20_000,
                /* answersOwedMax= */ 16_384,
                /* rudePointsMax= */ 100,
                /* unsettledMax= */ 128,
                /* discouragedMillis= */ 3_600_000,
                /* discouragedMax= */ 1_000,
                /* bansMax= */ 1_000);
    }

    private static Discovery discoveryLimits() {
        return new Discovery(
                /* newBuckets= */ 256,
                /* newBucketsPerSource= */ 16,
                /* triedBuckets= */ 64,
                /* triedBucketsPerGroup= */ 8,
                /* bucketSlots= */ 64,
                /* triedWanted= */ 64,
                /* feelerMillis= */ 120_000,
                /* contestsMax= */ 10,
                /* hintsMax= */ 64,
                /* manualMax= */ 64,
                /* rememberedMax= */ 2_048,
                /* anchors= */ 2,
                /* dialTimeoutMillis= */ 5_000,
                /* retryMillisMin= */ 1_000,
                /* retryMillisMax= */ 60_000,
                /* dialsAtOnce= */ 8,
                /* repairWindowMillis= */ 10_000,
                /* repairDials= */ 32,
                /* repairDialTimeoutMillis= */ 2_000,
                /* announceMillis= */ 60_000,
                /* trackerPatienceMillis= */ 5_000,
                /* exchangeMillis= */ 60_000,
                /* recordLifetimeMillis= */ 3_600_000,
                /* bookSaveMillis= */ 30_000,
                /* recordsCheckedAtOnce= */ 64,
                /* recordsInCheckMax= */ 2_048);
    }

    private static StandIn standInLimits() {
        return new StandIn(
                /* drawnMost= */ 4,
                /* silentIntervals= */ 3,
                /* knownMillis= */ 3_600_000,
                /* epochBlocks= */ 1_000,
                /* depthBlocks= */ 100,
                /* listedMost= */ 64);
    }

    private static Gossip gossipLimits() {
        return new Gossip(
                /* meshTarget= */ 8,
                /* meshMin= */ 6,
                /* meshMax= */ 12,
                /* meshOutboundMin= */ 4,
                /* heartbeatMillis= */ 700,
                /* lazyPeers= */ 6,
                /* historyHeartbeats= */ 5,
                /* seenMax= */ 65_536,
                /* wantedPerLink= */ 1_024,
                /* wantTimeoutMillis= */ 2_000,
                /* dontWantBytes= */ 1_024,
                /* pruneBackoffMillis= */ 60_000,
                /* compactTimeoutMillis= */ 2_000,
                /* compactWaitingMax= */ 64);
    }

    private static Mempool mempoolLimits() {
        return new Mempool(
                /* bytesMax= */ 50L << 20,
                /* transactionsMax= */ 50_000,
                /* perSenderMax= */ 128,
                /* replacementPercent= */ 10,
                /* nonceAheadMax= */ 128,
                /* expiryAheadMax= */ 1_000_000,
                /* unverifiedMax= */ 8_192);
    }

    private static Chain chainLimits() {
        return new Chain(
                /* statesKept= */ 256,
                /* bodiesKept= */ 64,
                /* snapshotBlocks= */ 1_000,
                /* snapshotTransactions= */ 100_000,
                /* waitingBlocksMax= */ 256,
                /* bodyBytesMax= */ 64L << 20,
                /* futureMillisMin= */ 15_000,
                /* futureIntervals= */ 2,
                /* headersAheadMax= */ 20_480,
                /* sideHeadersMax= */ 12_288,
                /* heavySideHeadersMax= */ 200_000);
    }

    private static Sync syncLimits() {
        return new Sync(
                /* blocksPerLink= */ 8,
                /* blocksAhead= */ 128,
                /* blockTimeoutMillisMin= */ 2_000,
                /* blockTimeoutMillisMax= */ 64_000,
                /* headersTimeoutMillis= */ 5_000);
    }

    private static Mining miningLimits() {
        return new Mining(/* hashesPerSecond= */ 1_000, /* sliceMillis= */ 100, /* templateMillis= */ 1_000);
    }

    /** The same limits with a snapshot every {@code blocks} blocks. */
    public Limits withSnapshots(int blocks) {
        return withChain(chain.with(to -> to.snapshotBlocks = blocks));
    }

    public Limits withDiscovery(Discovery other) {
        return new Limits(links, other, standIn, gossip, mempool, chain, sync, mining);
    }

    public Limits withLinks(Links other) {
        return new Limits(other, discovery, standIn, gossip, mempool, chain, sync, mining);
    }

    public Limits withMempool(Mempool other) {
        return new Limits(links, discovery, standIn, gossip, other, chain, sync, mining);
    }

    public Limits withChain(Chain other) {
        return new Limits(links, discovery, standIn, gossip, mempool, other, sync, mining);
    }

    public Limits withMining(Mining other) {
        return new Limits(links, discovery, standIn, gossip, mempool, chain, sync, other);
    }

    public Limits withStandIn(StandIn other) {
        return new Limits(links, discovery, other, gossip, mempool, chain, sync, mining);
    }

    public Limits withGossip(Gossip other) {
        return new Limits(links, discovery, standIn, other, mempool, chain, sync, mining);
    }

    public Limits withSync(Sync other) {
        return new Limits(links, discovery, standIn, gossip, mempool, chain, other, mining);
    }
}

package org.kindling.protocol.message;

/**
 * The kind of a {@link Message}.
 *
 * <p>Code that classifies messages uses a {@code switch} expression without {@code default}, so that a new kind does
 * not compile until every such place covers it; code that needs the content of every kind implements
 * {@link MessageCases}.
 */
public enum MessageKind {
    HELLO,
    GOODBYE,
    PING,
    PONG,
    GET_PEERS,
    PEERS,
    RECEIPT,
    GET_SPEC,
    SPEC,
    TRANSACTIONS,
    I_HAVE,
    I_WANT,
    I_DONT_WANT,
    GRAFT,
    PRUNE,
    COMPACT_BLOCK,
    VOTES,
    FINAL,
    GET_BLOCK_TRANSACTIONS,
    BLOCK_TRANSACTIONS,
    GET_HEADERS,
    HEADERS,
    GET_BLOCKS,
    FULL_BLOCK,
    NOT_FOUND,
    KNOCK,
    UNKNOWN,
    CARRIES,
    NEIGHBOURS,
    INTRODUCE,
    PROPOSAL,
    SNAPSHOT,
    WALLET_URL,
    SHORT_GOSSIP,
    FILES,
    DISTANCES;

    private static final MessageCases<MessageKind> CASES = new MessageCases<>() {
        @Override
        public MessageKind hello(Message.Hello hello) {
            return HELLO;
        }

        @Override
        public MessageKind goodbye(Message.Goodbye goodbye) {
            return GOODBYE;
        }

        @Override
        public MessageKind ping(Message.Ping ping) {
            return PING;
        }

        @Override
        public MessageKind pong(Message.Pong pong) {
            return PONG;
        }

        @Override
        public MessageKind getPeers(Message.GetPeers getPeers) {
            return GET_PEERS;
        }

        @Override
        public MessageKind peers(Message.Peers peers) {
            return PEERS;
        }

        @Override
        public MessageKind receipt(Message.Receipt receipt) {
            return RECEIPT;
        }

        @Override
        public MessageKind getSpec(Message.GetSpec getSpec) {
            return GET_SPEC;
        }

        @Override
        public MessageKind spec(Message.Spec spec) {
            return SPEC;
        }

        @Override
        public MessageKind transactions(Message.Transactions transactions) {
            return TRANSACTIONS;
        }

        @Override
        public MessageKind iHave(Message.IHave iHave) {
            return I_HAVE;
        }

        @Override
        public MessageKind iWant(Message.IWant iWant) {
            return I_WANT;
        }

        @Override
        public MessageKind iDontWant(Message.IDontWant iDontWant) {
            return I_DONT_WANT;
        }

        @Override
        public MessageKind graft(Message.Graft graft) {
            return GRAFT;
        }

        @Override
        public MessageKind prune(Message.Prune prune) {
            return PRUNE;
        }

        @Override
        public MessageKind compactBlock(Message.CompactBlock compactBlock) {
            return COMPACT_BLOCK;
        }

        @Override
        public MessageKind votes(Message.Votes votes) {
            return VOTES;
        }

        @Override
        public MessageKind finalised(Message.Final certified) {
            return FINAL;
        }

        @Override
        public MessageKind getBlockTransactions(Message.GetBlockTransactions getBlockTransactions) {
            return GET_BLOCK_TRANSACTIONS;
        }

        @Override
        public MessageKind blockTransactions(Message.BlockTransactions blockTransactions) {
            return BLOCK_TRANSACTIONS;
        }

        @Override
        public MessageKind getHeaders(Message.GetHeaders getHeaders) {
            return GET_HEADERS;
        }

        @Override
        public MessageKind headers(Message.Headers headers) {
            return HEADERS;
        }

        @Override
        public MessageKind getBlocks(Message.GetBlocks getBlocks) {
            return GET_BLOCKS;
        }

        @Override
        public MessageKind fullBlock(Message.FullBlock fullBlock) {
            return FULL_BLOCK;
        }

        @Override
        public MessageKind notFound(Message.NotFound notFound) {
            return NOT_FOUND;
        }

        @Override
        public MessageKind knock(Message.Knock knock) {
            return KNOCK;
        }

        @Override
        public MessageKind carries(Message.Carries carries) {
            return CARRIES;
        }

        @Override
        public MessageKind neighbours(Message.Neighbours neighbours) {
            return NEIGHBOURS;
        }

        @Override
        public MessageKind introduce(Message.Introduce introduce) {
            return INTRODUCE;
        }

        @Override
        public MessageKind proposal(Message.Proposal proposal) {
            return PROPOSAL;
        }

        @Override
        public MessageKind snapshot(Message.Snapshot snapshot) {
            return SNAPSHOT;
        }

        @Override
        public MessageKind shortGossip(Message.ShortGossip gossip) {
            return SHORT_GOSSIP;
        }

        @Override
        public MessageKind distances(Message.Distances message) {
            return DISTANCES;
        }

        @Override
        public MessageKind servesWallets(Message.ServesWallets serves) {
            return WALLET_URL;
        }

        @Override
        public MessageKind files(Message.Files files) {
            return FILES;
        }

        @Override
        public MessageKind unknown(Message.Unknown unknown) {
            return UNKNOWN;
        }
    };

    public static MessageKind of(Message message) {
        return message.fold(CASES);
    }
}

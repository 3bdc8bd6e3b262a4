package org.kindling.peer.core.discovery.source;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.discovery.addressbook.AddressBook;
import org.kindling.peer.core.discovery.task.ConnectedPeers;
import org.kindling.peer.core.discovery.task.DiscoveryContext;
import org.kindling.peer.core.discovery.task.PeerSource;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.AnchoredRecord;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;

/**
 * Peer records published in the ledger, read from the local chain, newest first. The last resort.
 *
 * <p>Used at once if the address book is empty, otherwise after ten seconds without a link. Rationale: reading local
 * blocks costs no other peer anything, but a remembered peer is more likely to be online than one that once paid to be
 * listed.
 *
 * <p>Reads 32 blocks per step and 8,192 in all; if they have many transactions, fewer per step, with a longer pause.
 * Rationale: the peer must stay responsive while it searches.
 *
 * <p>After 64 different records it pauses for a minute and then continues further down; only at the end does it return
 * to the tip. Rationale: filling the newest blocks with forged or repeated records delays older records, but hides
 * none.
 */
public final class LedgerRecords implements PeerSource {
    /** The source name of these records in the address book. */
    public static final String SOURCE = "ledger";

    static final long ISOLATED_MILLIS = 10_000;
    private static final int BLOCKS_PER_STEP = 32;
    private static final int BLOCKS_MAX = 8_192;
    /** A step ends after the block that exceeds this. */
    private static final int TRANSACTIONS_PER_STEP = 1_000;

    private static final int RECORDS_MAX = 64;
    private static final long PAUSE_MILLIS = 10;
    private static final long PAUSE_OF_FULL_BLOCKS_MILLIS = 100;
    private static final long LONG_PAUSE_MILLIS = 60_000;

    private final NetworkId network;
    private final AddressBook book;
    private final ConnectedPeers connectedPeers;
    private List<PeerRecord> found = new ArrayList<>();
    private @Nullable Hash scanStart;
    private @Nullable Hash cursor;

    /** A whole search from this block down has found nothing, so later ones end there. */
    private @Nullable Hash emptyFrom;

    private int blocksRead;
    private int recordsFound;
    /** Distinct records since the latest pause. */
    private final Set<PeerRecord> records = new LinkedHashSet<>();
    /** Transactions already read of the block at the cursor. */
    private int transactionsRead;
    /** Transactions read in the latest step. */
    private int transactionsOfStep;

    private long isolatedSinceMillis = Long.MIN_VALUE;
    private long nextMillis = Long.MAX_VALUE;
    private String state = "not needed";

    public LedgerRecords(NetworkId network, AddressBook book, ConnectedPeers connectedPeers) {
        this.network = network;
        this.book = book;
        this.connectedPeers = connectedPeers;
    }

    @Override
    public void offer(long nowMillis, DiscoveryContext context) {
        if (connectedPeers.size() > 0) {
            isolatedSinceMillis = Long.MIN_VALUE;
            nextMillis = Long.MAX_VALUE;
            return;
        }
        if (isolatedSinceMillis == Long.MIN_VALUE) {
            isolatedSinceMillis = nowMillis;
            nextMillis = book.isEmpty() ? nowMillis : nowMillis + ISOLATED_MILLIS;
        }
        if (nowMillis >= nextMillis) {
            scan(nowMillis, context);
        }
    }

    private void scan(long nowMillis, DiscoveryContext context) {
        if (cursor == null) {
            scanStart = context.tip().block();
            cursor = scanStart;
            blocksRead = 0;
            transactionsRead = 0;
            recordsFound = 0;
            records.clear();
        }
        if (records.size() >= RECORDS_MAX) {
            records.clear();
        }
        transactionsOfStep = 0;
        for (int i = 0; i < BLOCKS_PER_STEP && cursor != null && !isStepOver(); i++) {
            cursor = context.blocks().block(cursor).flatMap(this::readBlock).orElse(null);
        }
        state = "local blocks read: " + blocksRead + ", records found: " + recordsFound;
        nextMillis = nowMillis + pauseMillis(context);
    }

    private boolean isStepOver() {
        return records.size() >= RECORDS_MAX || transactionsOfStep >= TRANSACTIONS_PER_STEP;
    }

    private long pauseMillis(DiscoveryContext context) {
        boolean hasGrown = !context.tip().block().equals(scanStart);
        // The chain of a lone validator grows during every search, so only new blocks are worth another at once.
        boolean hasMore = cursor != null || (hasGrown && Objects.equals(emptyFrom, scanStart));
        if (!hasMore || records.size() >= RECORDS_MAX) {
            return LONG_PAUSE_MILLIS;
        }
        return transactionsOfStep < TRANSACTIONS_PER_STEP ? PAUSE_MILLIS : PAUSE_OF_FULL_BLOCKS_MILLIS;
    }

    /** @return the next block to read */
    private Optional<Hash> readBlock(Block block) {
        List<Transaction> transactions = block.transactions();
        while (transactionsRead < transactions.size()) {
            if (records.size() >= RECORDS_MAX) {
                return Optional.of(block.id());
            }
            readTransaction(transactions.get(transactionsRead));
            transactionsRead++;
            transactionsOfStep++;
        }
        transactionsRead = 0;
        blocksRead++;
        boolean isLast = blocksRead >= BLOCKS_MAX || block.id().equals(emptyFrom);
        if (recordsFound == 0 && (isLast || block.height().value() == 1)) {
            emptyFrom = scanStart;
        }
        return isLast ? Optional.empty() : Optional.of(block.header().parent());
    }

    private void readTransaction(Transaction transaction) {
        if (transaction.body().payload() instanceof Payload.Inscription inscription) {
            AnchoredRecord.in(inscription.content())
                    .filter(record -> record.network().equals(network) && records.add(record))
                    .ifPresent(this::add);
        }
    }

    /** Expired records too yield an address hint: most published records have expired long ago. */
    private void add(PeerRecord record) {
        found.add(record);
        recordsFound++;
        record.endpoints().stream().limit(1).forEach(endpoint -> book.hint(endpoint, SOURCE));
    }

    /** Removes and returns the records found since the previous call; their signatures are still unchecked. */
    public List<PeerRecord> take() {
        List<PeerRecord> taken = found;
        found = new ArrayList<>();
        return taken;
    }

    @Override
    public long nextDeadlineMillis() {
        return nextMillis;
    }

    @Override
    public List<PeerView.Source> status() {
        PeerView.Standing status =
                nextMillis == Long.MAX_VALUE || recordsFound == 0 ? PeerView.Standing.WAITING : PeerView.Standing.WORKS;
        long nextTryMillis = nextMillis == Long.MAX_VALUE ? 0 : nextMillis;
        return List.of(new PeerView.Source("ledger-records", "local chain", status, state, nextTryMillis));
    }
}

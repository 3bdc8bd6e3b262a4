package org.kindling.peer.core.discovery.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peer;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.discovery.DiscoveryFixture;
import org.kindling.peer.core.discovery.addressbook.AddressBook;
import org.kindling.peer.core.discovery.task.ConnectedPeers;
import org.kindling.peer.core.discovery.task.DiscoveryContext;
import org.kindling.peer.core.discovery.task.RandomChoices;
import org.kindling.peer.core.session.Sessions;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.AnchoredRecord;
import org.kindling.protocol.identity.NetworkGroup;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.message.ChainTip;

class LedgerRecordsTest {
    private static final Limits LIMITS = Limits.standard();
    private static final int WAKES_MOST = 1_000;

    private final SplittableRandom random = new SplittableRandom(3);
    private final BlockFixture ledger = new BlockFixture();
    private final Map<Hash, Block> disk = new LinkedHashMap<>();
    private final AddressBook book = new AddressBook(
            peer(0).node(),
            LIMITS.discovery(),
            NetworkGroup::of,
            SavedAddressBook.nothing(),
            new RandomChoices(new SplittableRandom(11)));
    private final LedgerRecords records = new LedgerRecords(
            DiscoveryFixture.NETWORK,
            book,
            new ConnectedPeers(LIMITS.discovery().repairWindowMillis()));
    private final List<PeerRecord> found = new ArrayList<>();
    private Block tip = ledger.genesis();
    private long now;
    private int reads;

    private void inscribe(List<PeerRecord> anchored) {
        Transaction[] transactions = IntStream.range(0, anchored.size())
                .mapToObj(i -> BlockFixture.order(
                        BlockFixture.ALICE, i, 10, new Payload.Inscription(AnchoredRecord.content(anchored.get(i)))))
                .toArray(Transaction[]::new);
        tip = ledger.claiming(tip, fields -> fields, transactions);
        disk.put(tip.id(), tip);
    }

    private void scanUntil(BooleanSupplier isDone) {
        Sessions sessions = new Sessions(peer(0).node(), DiscoveryFixture.NETWORK, LIMITS, random);
        ChainTip end = new ChainTip(tip.height(), tip.id(), BigInteger.ONE);
        DiscoveryContext context = new DiscoveryContext(
                peer(0).record(),
                sessions,
                end,
                end,
                id -> {
                    reads++;
                    return Optional.ofNullable(disk.get(id));
                },
                false);
        for (int i = 0; i < WAKES_MOST && !isDone.getAsBoolean(); i++) {
            records.offer(now, context);
            found.addAll(records.take());
            now = Math.max(now, records.nextDeadlineMillis());
        }
    }

    private static List<PeerRecord> of(int first, int count) {
        return IntStream.range(first, first + count)
                .mapToObj(i -> peer(i).record())
                .toList();
    }

    @Test
    void recordInscribedAHundredTimesCountsOnce() {
        PeerRecord honest = peer(1).record();
        inscribe(List.of(honest));
        inscribe(IntStream.range(0, 100).mapToObj(i -> peer(2).record()).toList());

        scanUntil(() -> now > 0);

        assertThat(found).containsExactly(peer(2).record(), honest);
    }

    @Test
    void floodOfRecordsDelaysOlderOnesButHidesNone() {
        PeerRecord honest = peer(1).record();
        inscribe(List.of(honest));
        inscribe(of(100, 50));
        inscribe(of(200, 100));

        scanUntil(() -> found.contains(honest));

        assertThat(found).hasSize(151).doesNotHaveDuplicates();
        assertThat(now).as("three rests at most").isLessThanOrEqualTo(180_000);
    }

    @Test
    void fullBlocksAreReadOneAtATimeWithPausesForOtherWork() {
        PeerRecord honest = peer(1).record();
        inscribe(List.of(honest));
        for (int i = 0; i < 3; i++) {
            inscribe(IntStream.range(0, 1_000).mapToObj(j -> peer(2).record()).toList());
        }

        scanUntil(() -> found.contains(honest));

        assertThat(now)
                .as("three pauses, and the long one at the end of the chain")
                .isEqualTo(3 * 100 + 60_000);
    }

    @Test
    void aLonePeerReadsALongChainWithoutRecordsOnceAndStillFindsNewOnes() {
        IntStream.range(0, 8_200).forEach(i -> inscribe(List.of()));
        scanUntil(() -> now > 180_000);
        inscribe(of(1, 1));

        scanUntil(() -> found.size() == 2);

        assertThat(found).hasSize(2);
        assertThat(reads).isBetween(8_192, 8_200);
    }

    @Test
    void aLonePeerReadsAShortChainWithoutRecordsOnce() {
        IntStream.range(0, 100).forEach(i -> inscribe(List.of()));

        scanUntil(() -> now > 180_000);

        assertThat(reads).isBetween(100, 110);
    }

    @Test
    void aChainThatGrowsDuringTheSearchIsNotReadAgainAtOnce() {
        inscribe(of(1, 1));
        IntStream.range(0, 100).forEach(i -> inscribe(List.of()));
        scanUntil(() -> reads > 0);
        inscribe(List.of());

        scanUntil(() -> now >= 60_000);

        assertThat(found).hasSize(1);
    }

    @Test
    void scanRestartsAtTheTipAfterTheEnd() {
        inscribe(of(1, 10));

        scanUntil(() -> found.size() >= 20);

        assertThat(found.subList(0, 10)).isEqualTo(found.subList(10, 20));
    }
}

package org.kindling.peer.shell.disk.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.protocol.ledger.Height;
import org.mapdb.DB;
import org.mapdb.DBMaker;

final class PositionTableTest {
    private static final int IN_MEMORY_MAX = 100;

    private final DB file = DBMaker.memoryDB().make();
    private final List<Entry> expected = new ArrayList<>();
    private PositionTable table = open();

    private record Entry(long key, ChainPosition position) {}

    private PositionTable open() {
        return new PositionTable(file, "positions", IN_MEMORY_MAX);
    }

    @AfterEach
    void close() {
        file.close();
    }

    @Test
    void answersAreTheSameWhereverTheEntriesAre() {
        Random chance = new Random(7);
        long[] keys = {0, 1, -1, Long.MIN_VALUE, Long.MAX_VALUE, 1L << 54, 5};

        for (int round = 0; round < 4_000; round++) {
            long height = expected.isEmpty() ? 1 : last().height().value() + 1;
            switch (chance.nextInt(40)) {
                case 0 -> removeFrom(Math.max(1, height - chance.nextInt(60)));
                case 1 -> table.write();
                case 2 -> {
                    table.write();
                    table = open();
                }
                default -> addBlock(height, keys, chance);
            }
            ChainPosition before = new ChainPosition(Height.of(1 + chance.nextInt((int) height)), chance.nextInt(8));
            assertSame(keys[chance.nextInt(keys.length)], before, 1 + chance.nextInt(20));
        }

        for (long key : keys) {
            assertSame(key, ChainPosition.END, Integer.MAX_VALUE);
        }
        assertThat(expected.size()).as("enough for several chunks").isGreaterThan(5_000);
    }

    private ChainPosition last() {
        return expected.get(expected.size() - 1).position();
    }

    private void addBlock(long height, long[] keys, Random chance) {
        for (int i = 0; i < 8; i++) {
            long key = keys[chance.nextInt(2) * chance.nextInt(keys.length)];
            Entry entry = new Entry(key, new ChainPosition(Height.of(height), i));
            table.add(entry.key(), entry.position());
            expected.add(entry);
        }
    }

    private void removeFrom(long height) {
        table.removeFrom(height);
        expected.removeIf(entry -> entry.position().height().value() >= height);
    }

    private void assertSame(long key, ChainPosition before, int max) {
        List<ChainPosition> newestFirst = new ArrayList<>();
        for (int i = expected.size() - 1; i >= 0 && newestFirst.size() < max; i--) {
            Entry entry = expected.get(i);
            if (entry.key() == key && entry.position().compareTo(before) < 0) {
                newestFirst.add(entry.position());
            }
        }
        assertThat(table.find(key, before, max))
                .as("key %s before %s", key, before)
                .isEqualTo(newestFirst);
        ChainPosition end = max % 2 == 0 ? ChainPosition.END : new ChainPosition(before.height(), max % 8);
        assertThat(table.findFrom(key, before, end, max))
                .as("key %s from %s to %s", key, before, end)
                .isEqualTo(expected.stream()
                        .filter(entry -> entry.key() == key)
                        .map(Entry::position)
                        .filter(position -> position.compareTo(before) >= 0 && position.compareTo(end) < 0)
                        .limit(max)
                        .toList());
    }
}

package org.kindling.peer.lab.engine;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;

/** A register for each peer, which follows its best chain as the index does. */
public final class LabRegister<R> {
    private final Supplier<R> empty;
    private final BiConsumer<R, Block> add;
    private final Map<LabPeer, Reading> readings = new HashMap<>();

    private final class Reading {
        private final R register = empty.get();
        private Hash last = Hash.ZERO;
        private long height;
    }

    public LabRegister(Supplier<R> empty, BiConsumer<R, Block> add) {
        this.empty = empty;
        this.add = add;
    }

    /** Empty while the peer lacks a block. */
    public Optional<R> of(LabPeer running) {
        PeerView view = running.view().orElseThrow();
        Reading reading = readings.get(running);
        if (reading == null || !view.isOnBestChain(reading.last)) {
            reading = new Reading();
            readings.put(running, reading);
        }
        for (Block block : blocks(view, reading.height + 1, Long.MAX_VALUE)) {
            add.accept(reading.register, block);
            reading.last = block.id();
            reading.height++;
        }
        return reading.height == view.head().height().value() ? Optional.of(reading.register) : Optional.empty();
    }

    /** Blocks of the best chain, up to the first that is missing. */
    public static List<Block> blocks(PeerView view, long from, long most) {
        return LongStream.rangeClosed(from, view.head().height().value())
                .limit(most)
                .mapToObj(height -> view.headerAt(Height.of(height)).flatMap(header -> view.block(header.id())))
                .takeWhile(Optional::isPresent)
                .flatMap(Optional::stream)
                .toList();
    }
}

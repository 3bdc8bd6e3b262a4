package org.kindling.peer.lab.fault;

import java.util.ArrayList;
import java.util.List;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.message.Message;

/**
 * Headers without blocks: from its own first block on, the validator signs a header for every later slot, which makes a
 * heavier chain than the true one.
 *
 * <p>A receiver cannot refuse them before it has the first of these blocks: only the state after that block tells which
 * validator's turn the next slot is.
 */
record HeaderOnlyChain(PeerView view, KeyPair key) {
    /**
     * The true headers before the validator's first own block, then invented ones up to this time.
     *
     * @param nowMillis Unix time in milliseconds
     */
    Message.Headers upTo(long nowMillis) {
        List<BlockHeader> headers = new ArrayList<>();
        MountainRange history = MountainRange.EMPTY.append(
                view.headerAt(Height.GENESIS).orElseThrow().id());
        Height height = Height.of(1);
        BlockHeader next = view.headerAt(height).orElseThrow();
        while (!isOwn(next) && height.compareTo(view.head().height()) < 0) {
            headers.add(next);
            history = history.append(next.id());
            height = height.next();
            next = view.headerAt(height).orElseThrow();
        }
        grow(headers, next, history, nowMillis);
        return new Message.Headers(headers);
    }

    private boolean isOwn(BlockHeader header) {
        return header.seal() instanceof Seal.Signed seal && seal.validator().equals(key.publicKey());
    }

    private void grow(List<BlockHeader> headers, BlockHeader own, MountainRange before, long nowMillis) {
        NetworkSpec spec = view.spec();
        MountainRange history = before;
        BlockHeader last = header(own.fields(), own.height(), own.parent(), own.timeMillis() + 1, history);
        headers.add(last);
        long time = spec.beginOf(spec.slotAt(last.timeMillis()).plus(1));
        while (time <= nowMillis && headers.size() < Message.HEADERS_MAX) {
            history = history.append(last.id());
            last = header(own.fields(), last.height().next(), last.id(), time, history);
            headers.add(last);
            time += spec.voting().slotMillis();
        }
    }

    private BlockHeader header(
            BlockHeader.Fields like, Height height, Hash parent, long timeMillis, MountainRange history) {
        BlockHeader.Fields fields = like.with(to -> {
            to.height = height;
            to.parent = parent;
            to.timeMillis = timeMillis;
            to.historyRoot = history.root();
        });
        return new BlockHeader(fields.with(new Seal.Signed(key.publicKey(), key.sign(BlockHeader.proposal(fields)))));
    }
}

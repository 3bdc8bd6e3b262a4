package org.kindling.localnet.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.Confirmation;
import org.kindling.api.status.StatusAnswer;
import org.kindling.localnet.LocalPeer;
import org.kindling.protocol.crypto.Hash;

/** Queries to the APIs of the peers. A peer that is too busy to answer causes an {@link UncheckedIOException}. */
final class PeerQueries {
    /** Rationale: polling every peer would slow the network down. */
    private static final int SAMPLE_SIZE = 5;

    private PeerQueries() {}

    /** Empty if a peer is too busy to answer; the caller polls again. */
    static <T> Optional<T> tryNow(Supplier<T> query) {
        try {
            return Optional.of(query.get());
        } catch (UncheckedIOException busy) {
            return Optional.empty();
        }
    }

    static StatusAnswer status(LocalPeer peer) {
        return ask(peer, PeerRoutes.STATUS.at());
    }

    static <A> A ask(LocalPeer peer, ApiRoute.Target<Void, A> target) {
        try {
            return peer.api().call(target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void setMakingBlocks(List<LocalPeer> peers, boolean isOn) {
        peers.forEach(peer -> ask(peer, (isOn ? PeerRoutes.START_MINING : PeerRoutes.STOP_MINING).at()));
    }

    static long height(LocalPeer peer) {
        return status(peer).head().height();
    }

    /** Height of the last block that is final for this peer. */
    static long finalHeight(LocalPeer peer) {
        return status(peer).finality().finalised().height();
    }

    /** Sum of the heights of a sample of peers; grows while the network makes progress. */
    static long heights(List<LocalPeer> peers) {
        return peers.stream().limit(SAMPLE_SIZE).mapToLong(PeerQueries::height).sum();
    }

    /** Sum of the final heights of a sample of peers. */
    static long finalHeights(List<LocalPeer> peers) {
        return peers.stream()
                .limit(SAMPLE_SIZE)
                .mapToLong(PeerQueries::finalHeight)
                .sum();
    }

    /** Number of transactions waiting for a block, summed over all peers. */
    static int waiting(List<LocalPeer> peers) {
        return peers.stream().mapToInt(peer -> status(peer).waiting()).sum();
    }

    static boolean isFinalOn(Hash transaction, List<LocalPeer> peers) {
        return peers.stream()
                .allMatch(peer -> peer.read(PeerRoutes.TRANSACTION.at(transaction.hex()))
                        .filter(found -> found.status() == Confirmation.FINAL)
                        .isPresent());
    }
}

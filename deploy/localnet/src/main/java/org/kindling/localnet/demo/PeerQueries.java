package org.kindling.localnet.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.kindling.localnet.process.RunningPeer;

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

    static JsonNode status(RunningPeer peer) {
        return read(peer, "/v1/status");
    }

    static JsonNode read(RunningPeer peer, String path) {
        return find(peer, path).orElseThrow(() -> new UncheckedIOException(new IOException("not found: " + path)));
    }

    /** Empty if the peer answers 404. */
    static Optional<JsonNode> find(RunningPeer peer, String path) {
        try {
            return peer.client().find(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void instruct(List<RunningPeer> peers, String name) {
        for (RunningPeer peer : peers) {
            try {
                peer.client().instruct(name, Map.of());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    static long height(RunningPeer peer) {
        return status(peer).path("head").path("height").asLong();
    }

    /** Height of the last block that is final for this peer. */
    static long finalHeight(RunningPeer peer) {
        return status(peer).path("finality").path("final").path("height").asLong();
    }

    /** Sum of the heights of a sample of peers; grows while the network makes progress. */
    static long heights(List<RunningPeer> peers) {
        return peers.stream().limit(SAMPLE_SIZE).mapToLong(PeerQueries::height).sum();
    }

    /** Sum of the final heights of a sample of peers. */
    static long finalHeights(List<RunningPeer> peers) {
        return peers.stream()
                .limit(SAMPLE_SIZE)
                .mapToLong(PeerQueries::finalHeight)
                .sum();
    }

    /** Number of transactions waiting for a block, summed over all peers. */
    static int waiting(List<RunningPeer> peers) {
        return peers.stream()
                .mapToInt(peer -> status(peer).path("waiting").asInt())
                .sum();
    }

    static boolean isFinalOn(String transaction, List<RunningPeer> peers) {
        return peers.stream()
                .allMatch(peer -> find(peer, "/v1/txs/" + transaction)
                        .filter(found -> found.path("status").asText().equals("final"))
                        .isPresent());
    }
}

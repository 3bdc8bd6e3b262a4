package org.kindling.localnet.demo;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.HeadAnswer;
import org.kindling.api.ledger.BlockAnswer;
import org.kindling.api.status.StatusAnswer;
import org.kindling.localnet.LocalPeer;
import org.kindling.protocol.crypto.Hash;

/**
 * Compares the ledgers of all peers, read block by block through their APIs. Of several peers with the same tip only
 * one is read: a block id commits to all blocks below it.
 *
 * @param tips distinct ids of the tips
 * @param stateRoots distinct state roots
 * @param height the lowest height of all peers
 * @param common transactions that every peer has in a block at the same height: id and height
 */
record DemoLedgers(Set<Hash> tips, Set<Hash> stateRoots, long height, Map<Hash, Long> common) {
    static DemoLedgers of(List<LocalPeer> peers) {
        Set<Hash> roots = new HashSet<>();
        Map<Hash, Map<Hash, Long>> includedByTip = new HashMap<>();
        long lowest = Long.MAX_VALUE;
        for (LocalPeer peer : peers) {
            HeadAnswer head = PeerQueries.ask(peer, PeerRoutes.HEAD.at());
            roots.add(head.stateRoot());
            lowest = Math.min(lowest, head.height());
            includedByTip.computeIfAbsent(head.id(), tip -> included(peer, head.height()));
        }
        Map<Hash, Long> common = new HashMap<>(includedByTip.values().iterator().next());
        includedByTip.values().forEach(included -> common.entrySet().retainAll(included.entrySet()));
        return new DemoLedgers(includedByTip.keySet(), roots, lowest, common);
    }

    private static Map<Hash, Long> included(LocalPeer peer, long height) {
        Map<Hash, Long> ids = new HashMap<>();
        for (long at = 1; at <= height; at++) {
            BlockAnswer block = PeerQueries.ask(peer, PeerRoutes.BLOCK.at(Long.toString(at)));
            block.transactions()
                    .forEach(transaction ->
                            ids.put(transaction.id(), block.header().height()));
        }
        return ids;
    }

    /** Whether all peers have the same tip and no waiting transactions; cheap enough for polling. */
    static boolean isEqual(List<LocalPeer> peers) {
        Set<Hash> tips = new HashSet<>();
        for (LocalPeer peer : peers) {
            Optional<StatusAnswer> status =
                    peer.status().filter(it -> it.waiting() == 0 && it.sync().caughtUp());
            if (status.isEmpty()) {
                return false;
            }
            tips.add(status.get().head().id());
        }
        return tips.size() == 1;
    }

    /** The submitted transactions that at least one peer lacks. */
    List<Hash> missing(List<Hash> submitted) {
        List<Hash> missing = new ArrayList<>(submitted);
        missing.removeIf(common::containsKey);
        return missing;
    }

    /** Number of submitted transactions in blocks up to this height. */
    int below(long height, List<Hash> submitted) {
        return (int) submitted.stream()
                .filter(id -> common.getOrDefault(id, Long.MAX_VALUE) <= height)
                .count();
    }
}

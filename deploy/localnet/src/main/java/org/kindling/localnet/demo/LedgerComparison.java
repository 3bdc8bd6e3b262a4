package org.kindling.localnet.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.kindling.peer.shell.api.ApiClient;

/**
 * Compares the ledgers of all peers, read block by block through their APIs. Of several peers with the same tip only
 * one is read: a block id commits to all blocks below it.
 *
 * @param tips distinct ids of the tips
 * @param stateRoots distinct state roots
 * @param height the lowest height of all peers
 * @param common transactions that every peer has in a block at the same height: id and height
 */
record LedgerComparison(Set<String> tips, Set<String> stateRoots, long height, Map<String, Long> common) {
    static LedgerComparison of(List<ApiClient> peers) throws IOException {
        Set<String> tips = new TreeSet<>();
        Set<String> roots = new TreeSet<>();
        Map<String, Long> common = new LinkedHashMap<>();
        Map<String, Map<String, Long>> included = new HashMap<>();
        long lowest = Long.MAX_VALUE;
        for (ApiClient peer : peers) {
            JsonNode head = peer.read("/v1/head");
            tips.add(head.path("id").asText());
            roots.add(head.path("stateRoot").asText());
            lowest = Math.min(lowest, head.path("height").asLong());
            String tip = head.path("id").asText();
            if (!included.containsKey(tip)) {
                included.put(tip, included(peer, head.path("height").asLong()));
            }
            if (peer == peers.get(0)) {
                common.putAll(included.get(tip));
            } else {
                common.entrySet().retainAll(included.get(tip).entrySet());
            }
        }
        return new LedgerComparison(tips, roots, lowest, common);
    }

    private static Map<String, Long> included(ApiClient peer, long height) throws IOException {
        Map<String, Long> ids = new HashMap<>();
        for (long at = 1; at <= height; at++) {
            for (JsonNode transaction : peer.read("/v1/blocks/" + at).path("transactions")) {
                ids.put(transaction.path("id").asText(), at);
            }
        }
        return ids;
    }

    /** Whether all peers have the same tip and no waiting transactions; cheap enough for polling. */
    static boolean isEqual(List<ApiClient> peers) {
        Set<String> tips = new HashSet<>();
        try {
            for (ApiClient peer : peers) {
                JsonNode status = peer.read("/v1/status");
                tips.add(status.path("head").path("id").asText());
                if (status.path("waiting").asInt() > 0
                        || !status.path("sync").path("caughtUp").asBoolean()) {
                    return false;
                }
            }
        } catch (IOException e) {
            return false;
        }
        return tips.size() == 1;
    }

    /** The submitted transactions that at least one peer lacks. */
    List<String> missing(List<String> submitted) {
        List<String> missing = new ArrayList<>(submitted);
        missing.removeIf(common::containsKey);
        return missing;
    }

    /** Number of submitted transactions in blocks up to this height. */
    int below(long height, List<String> submitted) {
        return (int) submitted.stream()
                .filter(id -> common.getOrDefault(id, Long.MAX_VALUE) <= height)
                .count();
    }
}

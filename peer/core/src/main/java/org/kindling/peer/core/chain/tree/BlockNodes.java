package org.kindling.peer.core.chain.tree;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.kindling.protocol.crypto.Hash;

/**
 * All nodes in memory, by id and by height.
 *
 * <p>Rationale: old blocks are removed page by page, and the time for a page must not depend on the number of nodes.
 */
public final class BlockNodes {
    private final Map<Hash, BlockNode> byId = new LinkedHashMap<>();
    private final NavigableMap<Long, List<BlockNode>> byHeight = new TreeMap<>();

    public Optional<BlockNode> find(Hash id) {
        return Optional.ofNullable(byId.get(id));
    }

    boolean contains(Hash id) {
        return byId.containsKey(id);
    }

    /** All nodes, parents before their children. */
    public Collection<BlockNode> all() {
        return byId.values();
    }

    int size() {
        return byId.size();
    }

    /** The nodes at this height, oldest first. */
    public List<BlockNode> at(long height) {
        return byHeight.getOrDefault(height, List.of());
    }

    /** The nodes up to this height, lowest first. */
    public List<BlockNode> upTo(long height) {
        return byHeight.headMap(height, true).values().stream()
                .flatMap(List::stream)
                .toList();
    }

    /** Adds a node unless there is one of the same block. */
    void add(BlockNode node) {
        if (byId.putIfAbsent(node.id(), node) == null) {
            byHeight.computeIfAbsent(node.height(), height -> new ArrayList<>(1))
                    .add(node);
        }
    }

    public void remove(BlockNode node) {
        if (byId.remove(node.id()) != null) {
            byHeight.computeIfPresent(node.height(), (height, nodes) -> {
                nodes.remove(node);
                return nodes.isEmpty() ? null : nodes;
            });
        }
    }
}

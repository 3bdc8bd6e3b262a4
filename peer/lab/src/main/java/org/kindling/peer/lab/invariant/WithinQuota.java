package org.kindling.peer.lab.invariant;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.lab.engine.LabPeer;

/** INV-018: what a peer keeps of files never grows beyond its quota. It may stay there if the quota was lowered. */
final class WithinQuota implements Invariant {

    private final Map<LabPeer, Long> most = new HashMap<>();

    @Override
    public String name() {
        return "INV-018 files stay within the quota";
    }

    @Override
    public Optional<String> atCheckpoint(LabPeer peer) {
        return peer.files().status().map(FileStatus::space).flatMap(space -> {
            long before = most.getOrDefault(peer, 0L);
            most.put(peer, Math.max(before, space.usedBytes()));
            return space.usedBytes() > Math.max(before, space.quotaBytes())
                    ? Optional.of("uses " + space.usedBytes() + " bytes of " + space.quotaBytes())
                    : Optional.empty();
        });
    }
}

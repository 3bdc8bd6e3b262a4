package org.kindling.tracker.front;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.kindling.api.tracker.AnnouncesAnswer;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.identity.NodeId;

/** The version that each peer has stated in its latest announce. Used by the event loop that owns the directory. */
public final class PeerVersions {
    /** Of more peers, the counts are a sample. */
    static final int PEERS_MAX = 4_096;

    static final long RECENT_MILLIS = 300_000;
    private static final int VERSIONS_MAX = 48;

    /** Only numbers and a commit. Rationale: it is remote input, and the page is public. */
    private static final Pattern AGENT =
            Pattern.compile("kindling/(\\d{1,4}(\\.\\d{1,4}){0,2}(-SNAPSHOT)?(\\+[0-9a-f]{7})?)");

    private record Stated(String version, long atMillis) {}

    private final Map<NodeId, Stated> peers = new BoundedMap<>(PEERS_MAX);

    /** @param agent the header {@code User-Agent} */
    public void announced(NodeId peer, @Nullable String agent, long nowMillis) {
        Matcher stated = AGENT.matcher(agent == null ? "" : agent);
        peers.put(peer, new Stated(stated.matches() ? stated.group(1) : "", nowMillis));
    }

    /** Of the last five minutes, the most frequent first. */
    public List<AnnouncesAnswer.PeerVersion> all(long nowMillis) {
        Map<String, Integer> counts = new TreeMap<>();
        peers.values().stream()
                .filter(stated -> nowMillis - stated.atMillis() < RECENT_MILLIS)
                .forEach(stated -> counts.merge(stated.version(), 1, Integer::sum));
        return counts.entrySet().stream()
                .map(count -> new AnnouncesAnswer.PeerVersion(count.getKey(), count.getValue()))
                .sorted(Comparator.comparingInt(AnnouncesAnswer.PeerVersion::peers)
                        .reversed())
                .limit(VERSIONS_MAX)
                .toList();
    }
}

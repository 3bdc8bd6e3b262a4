package org.kindling.peer.core.link;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.boundary.LinkId;
import org.kindling.protocol.message.Message;

/**
 * Links that connected before the own record was on disk, each with the Hello received meanwhile, if any.
 *
 * <p>The received Hello is processed only after the own one is sent. Rationale: other messages follow as soon as a link
 * is established, and the remote end rejects any message that precedes our Hello.
 */
final class DelayedHellos {
    private final Map<LinkId, Optional<Message.Hello>> received = new LinkedHashMap<>();

    void add(LinkId link) {
        received.put(link, Optional.empty());
    }

    boolean contains(LinkId link) {
        return received.containsKey(link);
    }

    /** @return false if the link has sent a Hello before */
    boolean keep(LinkId link, Message.Hello hello) {
        return received.replace(link, Optional.empty(), Optional.of(hello));
    }

    void remove(LinkId link) {
        received.remove(link);
    }

    Map<LinkId, Optional<Message.Hello>> takeAll() {
        Map<LinkId, Optional<Message.Hello>> all = new LinkedHashMap<>(received);
        received.clear();
        return all;
    }
}

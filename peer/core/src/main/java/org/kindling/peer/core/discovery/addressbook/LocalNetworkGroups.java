package org.kindling.peer.core.discovery.addressbook;

import java.util.List;
import java.util.function.Function;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkGroup;

/**
 * The grouping rule for endpoints as seen from this peer: the rule for private networks until the peer turns out to be
 * in the internet, then the rule for the internet.
 *
 * <p>The peer is in the internet if it has a public address, or if a dial to a public address was answered. Rationale:
 * a peer that listens on all interfaces learns its address only from others, and should not treat a thousand host names
 * of one machine as a thousand networks for longer than necessary. The rule never changes back: in a private network
 * the internet rule does little harm, because contacts in groups that already have a link are still dialled when there
 * are no others.
 */
public final class LocalNetworkGroups implements Function<Endpoint, String> {
    private boolean isInternet;

    public LocalNetworkGroups(List<Endpoint> own) {
        update(own);
    }

    /** @return whether the grouping rule has changed */
    public boolean update(List<Endpoint> ownOrAnswered) {
        boolean isChanged = !isInternet && ownOrAnswered.stream().anyMatch(NetworkGroup::isPublic);
        isInternet |= isChanged;
        return isChanged;
    }

    @Override
    public String apply(Endpoint endpoint) {
        return isInternet ? NetworkGroup.inTheInternet(endpoint) : NetworkGroup.of(endpoint);
    }
}

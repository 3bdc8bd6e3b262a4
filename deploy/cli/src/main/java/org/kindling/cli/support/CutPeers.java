package org.kindling.cli.support;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.kindling.api.PeerRoutes;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.status.StatusAnswer;
import org.kindling.client.PeerClient;
import org.kindling.protocol.identity.NodeId;

/** Names the peers whose loss would split the network. */
public final class CutPeers {
    private CutPeers() {}

    /** The members, if there are cut peers or validators to name. Empty if the peer cannot list them now. */
    public static List<MemberAnswer> members(StatusAnswer status, PeerClient peer) {
        if (nodes(status).isEmpty() && status.finality().remedies().isEmpty() && !Steps.isValidatorMissing(status)
                || status.membership().isEmpty()) {
            return List.of();
        }
        try {
            return peer.call(PeerRoutes.MEMBERS.at()).members();
        } catch (IOException unavailable) {
            return List.of();
        }
    }

    /** Such as "Anna (3fa9c1d2), this peer (77aa01bc)"; empty if there are none. */
    public static Optional<String> names(StatusAnswer status, List<MemberAnswer> members) {
        return Optional.of(nodes(status).stream()
                        .map(node -> name(node, status.node(), members))
                        .collect(Collectors.joining(", ")))
                .filter(names -> !names.isEmpty());
    }

    private static List<NodeId> nodes(StatusAnswer status) {
        return status.discovery().independence().cutPeers().orElse(List.of());
    }

    private static String name(NodeId node, NodeId self, List<MemberAnswer> members) {
        Optional<String> name = node.equals(self)
                ? Optional.of("this peer")
                : members.stream()
                        .filter(member -> member.node().equals(node))
                        .flatMap(member -> member.provenance().name().stream())
                        .filter(text -> !text.isEmpty())
                        .findFirst();
        return name.map(text -> text + " (" + node.shortHex() + ")").orElse("peer " + node.shortHex());
    }
}

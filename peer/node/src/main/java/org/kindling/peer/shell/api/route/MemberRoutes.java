package org.kindling.peer.shell.api.route;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Arrays;
import java.util.Optional;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.json.MemberShape;
import org.kindling.peer.shell.api.request.ApiReply;
import org.kindling.peer.shell.api.request.IndexAnswer;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.membership.MemberRole;

/** The members of the network, and what decisions about them would do. */
public final class MemberRoutes {
    private final PeerAccess peer;

    public MemberRoutes(PeerAccess peer) {
        this.peer = peer;
    }

    /** What the ledger and this peer know about one key. */
    public void member(RoutingContext context) {
        PublicKey key = key(context);
        ApiReply.with(context, peer.ask(view -> MemberShape.member(view, key)), found -> found);
    }

    /** All present and former members, in the order in which they joined. */
    public void members(RoutingContext context) {
        Future<JsonObject> answer = IndexAnswer.complete(
                peer,
                index -> new MemberHistory(peer.spec(), index),
                (view, history) -> new JsonObject()
                        .put("rules", MemberShape.rules(view.spec().membership()))
                        .put("members", history.value().members(view))
                        .put("invitations", history.value().invitations())
                        .put("waiting", MemberShape.waiting(view)));
        ApiReply.with(context, answer, found -> found);
    }

    /** What it would do to give a key a role. */
    public void forecast(RoutingContext context) {
        PublicKey key = key(context);
        Optional<MemberRole> role = role(context);
        if (!peer.spec().membership().isOn()) {
            throw Parameters.bad("key", "this network is open: it has no members");
        }
        ApiReply.with(context, peer.ask(view -> MemberShape.forecast(view, key, role)), found -> found);
    }

    private static PublicKey key(RoutingContext context) {
        return new PublicKey(Parameters.hash(context, "key", "the key of a member or an invitation")
                .bytes());
    }

    private static Optional<MemberRole> role(RoutingContext context) {
        String text = context.queryParams().get("role");
        Optional<MemberRole> role = Arrays.stream(MemberRole.values())
                .filter(known -> known.word().equals(text))
                .findFirst();
        if (role.isEmpty() && !MemberShape.NO_ROLE.equals(text)) {
            throw Parameters.bad("role", "role is required: member, validator, admin, or none for a removal");
        }
        return role;
    }
}

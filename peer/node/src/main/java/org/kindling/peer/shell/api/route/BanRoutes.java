package org.kindling.peer.shell.api.route;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import org.kindling.http.Problem;
import org.kindling.peer.boundary.Ban;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.json.JsonShapes;
import org.kindling.peer.shell.api.request.ApiReply;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.disk.Index;

/** Lists, adds and lifts the operator's bans. Changes are confirmed once they are on disk. */
public record BanRoutes(PeerAccess peer) {
    private static final String BAN =
            "{\"whom\": \"...\", \"seconds\": 86400, \"reason\": \"...\"} with a node id (40 hex digits), an IP address or a full host name";
    private static final long MILLIS = 1_000;

    public void list(RoutingContext context) {
        ApiReply.with(context, peer.ask(PeerView::bans), BanRoutes::shape);
    }

    public void ban(RoutingContext context) {
        String whom = Parameters.field(context, "whom", BAN);
        String reason = Parameters.field(context, "reason", BAN);
        long seconds = Parameters.count(context, "seconds", Ban.LASTS_MILLIS_MAX / MILLIS, BAN);
        try {
            change(context, new Instruction.Ban(whom, reason, seconds * MILLIS));
        } catch (IllegalArgumentException e) {
            throw Parameters.badBody(Problem.printable(String.valueOf(e.getMessage())) + "; send " + BAN);
        }
    }

    public void lift(RoutingContext context) {
        String whom = context.pathParam("whom");
        try {
            change(context, new Instruction.Unban(whom));
        } catch (IllegalArgumentException e) {
            throw Parameters.bad("whom", "'" + Problem.printable(whom) + "' is neither a node id nor a host");
        }
    }

    /** A query of the index runs after all writes requested before it, so it shows that the ban is written. */
    private void change(RoutingContext context, Instruction instruction) {
        Future<List<Ban>> written = peer.instruct(instruction)
                .compose(taken -> peer.askIndex(Index::height))
                .compose(height -> peer.ask(PeerView::bans));
        ApiReply.with(context, written, BanRoutes::shape);
    }

    private static JsonObject shape(List<Ban> bans) {
        JsonArray list = new JsonArray();
        bans.forEach(ban -> list.add(new JsonObject()
                .put("whom", ban.whom())
                .put("reason", ban.reason())
                .put("until", JsonShapes.time(ban.untilMillis()))));
        return new JsonObject().put("bans", list);
    }
}

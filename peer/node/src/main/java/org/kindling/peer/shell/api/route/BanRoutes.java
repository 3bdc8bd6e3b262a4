package org.kindling.peer.shell.api.route;

import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.List;
import org.kindling.api.PeerRoutes;
import org.kindling.api.link.BanRequest;
import org.kindling.api.link.BansAnswer;
import org.kindling.http.Problem;
import org.kindling.peer.boundary.Ban;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.disk.Index;

/** Lists, adds and lifts the operator's bans. Changes are confirmed once they are on disk. */
public record BanRoutes(PeerAccess peer) {
    private static final String BAN =
            "{\"whom\": \"...\", \"seconds\": 86400, \"reason\": \"...\"} with a node id (40 hex digits), an IP address or a full host name";
    private static final long MILLIS = 1_000;
    private static final long SECONDS_MAX = Ban.LASTS_MILLIS_MAX / MILLIS;

    public Future<BansAnswer> list() {
        return peer.ask(PeerView::bans).map(BanRoutes::answer);
    }

    public Future<BansAnswer> ban(RoutingContext context) {
        String form = BAN + "; seconds is a whole number from 1 to " + SECONDS_MAX;
        BanRequest ban = Parameters.body(context, PeerRoutes.BAN, form);
        if (ban.seconds() < 1 || ban.seconds() > SECONDS_MAX) {
            throw Parameters.badBody("send " + form);
        }
        try {
            return change(new Instruction.Ban(ban.whom(), ban.reason(), ban.seconds() * MILLIS));
        } catch (IllegalArgumentException e) {
            throw Parameters.badBody(Problem.printable(String.valueOf(e.getMessage())) + "; send " + BAN);
        }
    }

    public Future<BansAnswer> lift(RoutingContext context) {
        String whom = context.pathParam("whom");
        try {
            return change(new Instruction.Unban(whom));
        } catch (IllegalArgumentException e) {
            throw Parameters.bad("whom", "'" + Problem.printable(whom) + "' is neither a node id nor a host");
        }
    }

    /** A query of the index runs after all writes requested before it, so it shows that the ban is written. */
    private Future<BansAnswer> change(Instruction instruction) {
        return peer.instruct(instruction)
                .compose(taken -> peer.askIndex(Index::height))
                .compose(height -> list());
    }

    private static BansAnswer answer(List<Ban> bans) {
        return new BansAnswer(bans.stream()
                .map(ban -> new BansAnswer.Entry(ban.whom(), ban.reason(), Instant.ofEpochMilli(ban.untilMillis())))
                .toList());
    }
}

package org.kindling.peer.shell.api.route;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import org.kindling.http.Problem;
import org.kindling.peer.boundary.Ban;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.json.JsonShapes;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.ApiReply;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.protocol.identity.Endpoint;

/** Adds and removes manual peers, starts and stops block production. */
public final class WriteHandlers {
    private static final String FRIEND = "{\"endpoint\": \"host:port\"} with where the peer listens";
    private final PeerAccess peer;

    public WriteHandlers(PeerAccess peer) {
        this.peer = peer;
    }

    public void addPeer(RoutingContext context) {
        Endpoint endpoint = endpoint(context);
        ApiReply.with(context, take(new Instruction.Befriend(endpoint)), done -> manual(endpoint, true));
    }

    public void removePeer(RoutingContext context) {
        Endpoint endpoint = Parameters.endpoint(context);
        ApiReply.with(context, take(new Instruction.Unfriend(endpoint)), done -> manual(endpoint, false));
    }

    private static JsonObject manual(Endpoint endpoint, boolean isManual) {
        return new JsonObject().put("endpoint", endpoint.toString()).put("manual", isManual);
    }

    public void startMining(RoutingContext context) {
        ApiReply.with(context, take(new Instruction.StartMining()), done -> new JsonObject().put("mining", true));
    }

    public void stopMining(RoutingContext context) {
        ApiReply.with(context, take(new Instruction.StopMining()), done -> new JsonObject().put("mining", false));
    }

    /** The same four changes under their earlier names. */
    public void instruct(RoutingContext context) {
        String name = context.pathParam("name");
        ApiReply.with(context, take(instruction(context, name)), done -> new JsonObject().put("instruction", name));
    }

    private Future<Void> take(Instruction instruction) {
        return instruction instanceof Instruction.Befriend befriend
                ? peer.ask(view -> banOf(befriend.endpoint(), view)).compose(ban -> befriend(befriend, ban))
                : peer.instruct(instruction);
    }

    private static Optional<Ban> banOf(Endpoint endpoint, PeerView view) {
        return view.bans().stream()
                .filter(ban -> ban.isAgainst(Optional.empty(), endpoint.host()))
                .findFirst();
    }

    /**
     * Fails if the host is banned. Rationale: a ban lifted silently by naming the host again, perhaps from a script,
     * would go unnoticed.
     */
    private Future<Void> befriend(Instruction.Befriend befriend, Optional<Ban> against) {
        return against.map(ban -> Future.<Void>failedFuture(
                        ApiError.BANNED.rejection(ban.whom(), JsonShapes.time(ban.untilMillis()))))
                .orElseGet(() -> peer.instruct(befriend));
    }

    private static Instruction instruction(RoutingContext context, String name) {
        return switch (name) {
            case "mine" -> new Instruction.StartMining();
            case "stop-mining" -> new Instruction.StopMining();
            case "befriend" -> new Instruction.Befriend(endpoint(context));
            case "unfriend" -> new Instruction.Unfriend(endpoint(context));
            default -> throw ApiError.UNKNOWN_INSTRUCTION.rejection(Problem.printable(name), FRIEND);
        };
    }

    private static Endpoint endpoint(RoutingContext context) {
        String text = Parameters.field(context, "endpoint", FRIEND);
        try {
            return Endpoint.parse(text);
        } catch (IllegalArgumentException e) {
            throw Parameters.badBody("'" + Problem.printable(text) + "' is no host:port; send " + FRIEND);
        }
    }
}

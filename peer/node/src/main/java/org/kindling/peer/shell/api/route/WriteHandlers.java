package org.kindling.peer.shell.api.route;

import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.kindling.api.PeerRoutes;
import org.kindling.api.link.ManualPeerAnswer;
import org.kindling.api.status.FirstStartAnswer;
import org.kindling.api.status.InstructionAnswer;
import org.kindling.api.status.MiningAnswer;
import org.kindling.api.status.StatedTime;
import org.kindling.http.Problem;
import org.kindling.peer.boundary.Ban;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.protocol.identity.Endpoint;

/** Adds and removes manual peers, starts and stops block production, and passes on what the operator confirms. */
public final class WriteHandlers {
    private static final String FRIEND = "{\"endpoint\": \"host:port\"} with where the peer listens";
    private final PeerAccess peer;

    public WriteHandlers(PeerAccess peer) {
        this.peer = peer;
    }

    public Future<ManualPeerAnswer> addPeer(RoutingContext context) {
        Endpoint endpoint =
                endpoint(Parameters.body(context, PeerRoutes.ADD_PEER, FRIEND).endpoint());
        return take(new Instruction.Befriend(endpoint)).map(new ManualPeerAnswer(endpoint.toString(), true));
    }

    public Future<ManualPeerAnswer> removePeer(RoutingContext context) {
        Endpoint endpoint = Parameters.endpoint(context);
        return take(new Instruction.Unfriend(endpoint)).map(new ManualPeerAnswer(endpoint.toString(), false));
    }

    public Future<MiningAnswer> startMining() {
        return take(new Instruction.StartMining()).map(new MiningAnswer(true));
    }

    public Future<MiningAnswer> stopMining() {
        return take(new Instruction.StopMining()).map(new MiningAnswer(false));
    }

    public Future<StatedTime> confirmTime(RoutingContext context) {
        Instant stated = Parameters.body(
                        context, PeerRoutes.CONFIRM_TIME, "{\"time\": \"2030-01-31T12:00:00Z\"} with the present time")
                .time();
        return peer.ask(PeerView::unconfirmedTimeMillis).compose(millis -> {
            Instant own = Instant.ofEpochMilli(millis > 0 ? millis : System.currentTimeMillis());
            if (Duration.between(own, stated)
                            .abs()
                            .compareTo(Duration.ofMillis(Instruction.ConfirmTime.TOLERANCE_MILLIS))
                    > 0) {
                throw ApiError.TIME_DIFFERS.rejection(own.toString());
            }
            return take(new Instruction.ConfirmTime(OptionalLong.of(stated.toEpochMilli())))
                    .map(new StatedTime(own));
        });
    }

    public Future<FirstStartAnswer> confirmFirstStart() {
        return peer.ask(view -> view.ownValidator().historyWait() == PeerView.HistoryWait.FIRST_START)
                .compose(isAwaited -> take(new Instruction.ConfirmFirstStart()).map(new FirstStartAnswer(isAwaited)));
    }

    /** The changes of peers and mining under their earlier names. */
    public Future<InstructionAnswer> instruct(RoutingContext context) {
        String name = context.pathParam("name");
        return take(instruction(context, name)).map(new InstructionAnswer(name));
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
        return against.map(ban -> Future.<Void>failedFuture(ApiError.BANNED.rejection(
                        ban.whom(), Instant.ofEpochMilli(ban.untilMillis()).toString())))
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
        return endpoint(Parameters.body(context, PeerRoutes.INSTRUCT, FRIEND)
                .endpoint()
                .orElseThrow(() -> Parameters.badBody("send " + FRIEND)));
    }

    private static Endpoint endpoint(String text) {
        try {
            return Endpoint.parse(text);
        } catch (IllegalArgumentException e) {
            throw Parameters.badBody("'" + Problem.printable(text) + "' is no host:port; send " + FRIEND);
        }
    }
}

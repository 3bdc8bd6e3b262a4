package org.kindling.peer.shell.api.route;

import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.Arrays;
import java.util.Optional;
import org.kindling.api.member.ForecastAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.MembersAnswer;
import org.kindling.api.member.RoleName;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.answer.IndexAnswer;
import org.kindling.peer.shell.api.answer.MemberAnswers;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.disk.Index;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.membership.MemberRole;

/** The members of the network, and what decisions about them would do. */
public final class MemberRoutes {
    private final PeerAccess peer;

    public MemberRoutes(PeerAccess peer) {
        this.peer = peer;
    }

    /** What the ledger and this peer know about one key. */
    public Future<MemberAnswer> member(RoutingContext context) {
        PublicKey key = key(context);
        return peer.ask(view -> MemberAnswers.member(view, key));
    }

    /** All present and former members, in the order in which they joined. */
    public Future<MembersAnswer> members() {
        return IndexAnswer.complete(peer, this::history, MemberRoutes::answer);
    }

    /** As {@link #members()}, or those known so far if the request allows that. */
    public Future<MembersAnswer> members(RoutingContext context) {
        return IndexAnswer.completeUnlessPartial(context, peer, this::history, MemberRoutes::answer);
    }

    private MemberHistory history(Index index) {
        return new MemberHistory(peer.spec(), index);
    }

    private static MembersAnswer answer(PeerView view, IndexAnswer<MemberHistory> history) {
        return new MembersAnswer(
                MemberAnswers.rules(view.spec().membership()),
                history.value().members(view),
                Optional.of(history.value().invitations()),
                Optional.of(MemberAnswers.waiting(view)),
                Optional.of(true)
                        .filter(any -> view.history().hasGap()
                                && Feature.NAMES.isIn(view.spec().firstRules())));
    }

    /** What it would do to give a key a role. */
    public Future<ForecastAnswer> forecast(RoutingContext context) {
        PublicKey key = key(context);
        Optional<MemberRole> role = role(context);
        if (!peer.spec().membership().isOn()) {
            throw Parameters.bad("key", "this network is open: it has no members");
        }
        return peer.ask(view -> MemberAnswers.forecast(view, key, role));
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
        if (role.isEmpty() && !Slug.of(RoleName.NONE).equals(text)) {
            throw Parameters.bad("role", "role is required: member, validator, admin, or none for a removal");
        }
        return role;
    }
}

package org.kindling.peer.club.files;

import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.kindling.http.Problem;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.file.ListedFile;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.membership.ReadAccess;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.request.RequestRejected;
import org.kindling.peer.shell.api.request.Requester;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;

/**
 * Which files a request may read. docs/api.md states the rules.
 *
 * @param managed tells by the first key of an owner whether the reader is that owner or an administrator
 */
record FileAudience(Visibility visibility, BiPredicate<PeerView, PublicKey> managed, boolean isOperator) {

    /** Asks the ledger at each call. A network with members admits only those, and no guest with an invitation. */
    static Future<FileAudience> of(PeerAccess peer, Requester who) {
        if (who.isOperator() || !peer.spec().membership().isOn()) {
            return Future.succeededFuture(
                    new FileAudience(Visibility.ALL, (view, owner) -> who.isOperator(), who.isOperator()));
        }
        if (who.session().isEmpty()) {
            String remedy = "files are for members; open your wallet in a browser;"
                    + " a program signs in at /v1/session?for=files";
            return Future.failedFuture(new RequestRejected(new Problem(401, "session", "Members only", remedy)));
        }
        Requester.Session session = who.session().get();
        return peer.ask(view -> ReadAccess.fault(view, session.account(), session.key(), Optional.empty()))
                .compose(fault -> fault.isPresent()
                        ? Future.failedFuture(RequestRejected.forbidden(Fault.NOT_A_MEMBER))
                        : session.visibility())
                .map(visibility -> new FileAudience(visibility, (view, owner) -> manages(view, session, owner), false));
    }

    private static boolean manages(PeerView view, Requester.Session session, PublicKey owner) {
        StateView state = view::account;
        return ReadAccess.signsFor(view, owner, session.key())
                || state.isAdmin(session.key())
                || (state.isAdmin(session.account()) && ReadAccess.signsFor(view, session.account(), session.key()));
    }

    boolean mayKnowState(PeerView view, ListedFile file) {
        return file.removal().isEmpty() || managed.test(view, file.owner());
    }
}

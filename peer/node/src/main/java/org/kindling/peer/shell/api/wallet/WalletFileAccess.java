package org.kindling.peer.shell.api.wallet;

import io.vertx.core.Future;
import java.util.Optional;
import org.kindling.http.Problem;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.membership.ReadAccess;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.file.FileAudience;
import org.kindling.peer.shell.api.request.RequestRejected;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;

/** Admits wallets to files: in a network with members only those, and no guest with an invitation. */
final class WalletFileAccess {

    private final PeerAccess peer;
    private final PrivateDebts debts;

    WalletFileAccess(PeerAccess peer, PrivateDebts debts) {
        this.peer = peer;
        this.debts = debts;
    }

    /** Asks the ledger at each call. */
    Future<FileAudience> audience(Optional<WalletSessions.Session> signedIn) {
        if (!peer.spec().membership().isOn()) {
            return Future.succeededFuture(new FileAudience(Visibility.ALL, (view, owner) -> false, false));
        }
        if (signedIn.isEmpty()) {
            return Future.failedFuture(
                    new RequestRejected(
                            new Problem(
                                    401,
                                    "session",
                                    "Members only",
                                    "files are for members; open your wallet in a browser; a program signs in at /v1/session?for=files")));
        }
        WalletSessions.Session session = signedIn.get();
        return peer.ask(view -> ReadAccess.fault(view, session.account(), session.key(), Optional.empty()))
                .compose(fault -> fault.isPresent()
                        ? Future.failedFuture(WalletSessions.refusal(Fault.NOT_A_MEMBER))
                        : debts.visibility(session))
                .map(visibility -> new FileAudience(visibility, (view, owner) -> manages(view, session, owner), false));
    }

    private static boolean manages(PeerView view, WalletSessions.Session session, PublicKey owner) {
        StateView state = view::account;
        return ReadAccess.signsFor(view, owner, session.key())
                || state.isAdmin(session.key())
                || (state.isAdmin(session.account()) && ReadAccess.signsFor(view, session.account(), session.key()));
    }
}

package org.kindling.peer.shell.api.wallet;

import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.kindling.api.member.MemberAnswer;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.membership.ReadAccess;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.route.MemberRoutes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.membership.MemberRole;

/**
 * Finds the account of a wallet that has only its words, after a change of keys. Strangers can ask, so the members are
 * read at most once for each block. Confined to one event loop.
 */
final class SignedAccounts {
    private final PeerAccess peer;
    private Hash listedAt = Hash.ZERO;
    private Future<List<PublicKey>> members = Future.succeededFuture(List.of());

    SignedAccounts(PeerAccess peer) {
        this.peer = peer;
    }

    /** The first key of a member's account for which this key signs; a treasury and shared ones come last. */
    Future<Optional<PublicKey>> signedBy(PublicKey signer) {
        return peer.ask(view -> view.head().block())
                .compose(this::membersAt)
                .compose(keys -> peer.ask(view -> keys.stream()
                        .filter(account -> ReadAccess.fault(view, account, signer, Optional.empty())
                                        .isEmpty()
                                || ReadAccess.hasNotice(view::account, account, signer))
                        .min(Comparator.comparing(this::isFounding)
                                .thenComparingInt(account -> view.keys(Address.of(account))
                                        .map(status ->
                                                status.keys().signers().keys().size())
                                        .orElse(1))
                                .thenComparing(account -> isAdmin(view, account)))));
    }

    private boolean isFounding(PublicKey account) {
        return peer.spec().membership().admins().contains(account);
    }

    private static boolean isAdmin(PeerView view, PublicKey account) {
        return view.memberKey(account)
                .role()
                .filter(role -> role.includes(MemberRole.ADMIN))
                .isPresent();
    }

    /** None while the peer cannot list them. */
    private Future<List<PublicKey>> membersAt(Hash head) {
        if (!head.equals(listedAt) || members.failed()) {
            listedAt = head;
            members = new MemberRoutes(peer)
                    .members()
                    .map(answer ->
                            answer.members().stream().map(MemberAnswer::key).toList());
        }
        return members.otherwise(List.of());
    }
}

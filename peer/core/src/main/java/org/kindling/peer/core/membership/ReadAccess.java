package org.kindling.peer.core.membership;

import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.PresentKeys;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredCharges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.membership.Credential;

/** Which keys may read a private network as wallets, by the state at the head alone. */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public final class ReadAccess {
    private ReadAccess() {}

    /**
     * Why a key may not read; empty if it may. It must sign for the account of a member, hold a valid invitation, or be
     * an administrator. Rationale: an administrator could invite another key.
     *
     * @param account the first key of the account for which the signer claims to sign
     * @param credential the signer's use of an invitation, with valid signatures
     */
    public static Optional<Fault> fault(
            PeerView view, PublicKey account, PublicKey signer, Optional<Credential> credential) {
        MemberEntry own = StateView.of(view::account).member(signer);
        if (own.isRemoved()) {
            return Optional.of(Fault.NOT_A_MEMBER);
        }
        if (StateView.of(view::account).isAdmin(signer)
                || signsForMember(view, signer, signer)
                || signsForMember(view, account, signer)) {
            return Optional.empty();
        }
        if (own.isKnown()) {
            return Optional.of(Fault.WRONG_SIGNERS);
        }
        return credential.isPresent() ? view.joinFault(signer, credential.get()) : Optional.of(Fault.NOT_A_MEMBER);
    }

    /** Whether a removal concerns this account or this signer of it. */
    public static boolean isFormer(StateView state, PublicKey account, PublicKey signer) {
        return state.member(account).isRemoved() || state.isBarred(signer, account);
    }

    /**
     * Whether a {@linkplain #isFormer former} signer may read and decline a notice of closing. A key that cannot pay
     * may do so only if the account needs it. Rationale: barring a member's keys must not hide the notice.
     */
    public static boolean hasNotice(StateView state, PublicKey account, PublicKey signer) {
        return isFormer(state, account, signer)
                && StoredCharges.closingDueMillis(state, Address.of(account)) > 0
                && state.signers(account).keys().contains(signer)
                && (!PresentKeys.unable(state, account).contains(signer)
                        || PresentKeys.needsBarred(state, account) && !state.isReplaced(signer));
    }

    private static boolean signsForMember(PeerView view, PublicKey account, PublicKey signer) {
        StateView state = view::account;
        return (state.member(account).role().isPresent() || state.isTreasury(account))
                && signsFor(view, account, signer)
                && !(account.equals(signer) && PresentKeys.isDiscarded(state, signer));
    }

    /** A barred key does not count. The keys of a pending recovery do, because the administrators have named them. */
    public static boolean signsFor(PeerView view, PublicKey account, PublicKey signer) {
        return !StateView.of(view::account).isBarred(signer, account)
                && view.keys(Address.of(account))
                        .map(status -> Stream.concat(
                                        Stream.of(status.keys().signers()),
                                        status.recovery().map(KeyStatus.Pending::signers).stream())
                                .anyMatch(signers -> signers.keys().contains(signer)))
                        .orElse(signer.equals(account));
    }
}

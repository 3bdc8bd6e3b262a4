package org.kindling.peer.club.partners.step;

import java.util.Optional;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Partnership;

/**
 * One partnership and this peer, as of the head.
 *
 * @param isOver whether this side needs nothing more of the other, besides knowing that it is over there too
 * @param awaits a number that changes with each step of progress; empty if nothing is awaited
 * @param awaitsLastState whether this is a parent that has ended, and whose notice has not begun
 * @param isAlone whether no validator of this ledger can be counted on
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
record Standing(
        Partnership.Stage stage,
        LetterWriter.News news,
        boolean isOver,
        Optional<Long> awaits,
        long collectorNonce,
        boolean isClaimWaiting,
        boolean isCaughtUp,
        boolean isValidator,
        boolean awaitsLastState,
        boolean isStalled,
        boolean isAlone) {

    /** Empty while the state lacks the partnership. */
    static Optional<Standing> of(PeerView view, PledgeRegister.Partner partner, Address collector, long nowMillis) {
        StoredPartner stored = PledgeClaims.state(view, nowMillis).partner(partner.pledge());
        Partnership.Stage stage = stored.stage();
        if (stage == Partnership.Stage.UNKNOWN) {
            return Optional.empty();
        }
        long nonce = view.account(collector).nonce();
        boolean isAwaiting =
                stored.underWay() > 0 || stage != Partnership.Stage.OPEN && stage != Partnership.Stage.ENDED;
        return Optional.of(new Standing(
                stage,
                LetterWriter.news(view, partner, nowMillis),
                stage == Partnership.Stage.ENDED
                        || stored.role() == Partnership.Role.CHILD
                                && stored.status().hasEnded(),
                Optional.of(nonce).filter(any -> isAwaiting),
                nonce,
                view.waitingOf(collector).stream()
                        .anyMatch(waiting -> waiting.body().nonce() == nonce
                                && waiting.body().payload().isFree()),
                view.sync().isCaughtUp(),
                view.ownValidator().share() > 0,
                awaitsLastState(stored),
                view.finality().isStalled(),
                view.finality().isStalled() || view.links().isEmpty()));
    }

    static boolean awaitsLastState(StoredPartner stored) {
        return stored.stage() == Partnership.Stage.ENDING
                && stored.role() == Partnership.Role.PARENT
                && stored.dueMillis() == 0;
    }
}

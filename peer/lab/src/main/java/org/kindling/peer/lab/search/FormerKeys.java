package org.kindling.peer.lab.search;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.MemberRules;
import org.kindling.peer.lab.scenario.rules.LedgerAudit;
import org.kindling.peer.lab.scenario.rules.Powers;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.membership.MemberRole;

/**
 * Each key that was replaced, removed or has handed over tries every payload, and the other keys help it.
 *
 * @param isNew whether a key has not tried yet with this role, or against these signers
 */
record FormerKeys(SmallClub club, LedgerAudit audit, Predicate<List<?>> isNew) {
    private static final PublicKey STRANGER = Founding.key("stranger").publicKey();

    /** @param view at the last block of the audit */
    void check(PeerView view) {
        Powers powers = audit.powers();
        for (Powers.Seat seat : powers.seats()) {
            seat.signers().keys().stream()
                    .filter(key -> !powers.maySign(key, seat.account())
                            && isNew.test(List.of(key, seat, powers.signers(seat.account()))))
                    .forEach(key -> signFor(seat, key));
        }
        for (PublicKey key : powers.known()) {
            if ((powers.isReplaced(key) || powers.isBarred(key))
                    && isNew.test(List.of(
                            key,
                            StateView.of(view::account).member(key),
                            powers.signers(Founding.FOUNDER.publicKey())))) {
                decide(key);
                expectRefused(view.mayApproveRules(key), "approves rules");
            }
        }
        if (powers.admins().size() < club.spec().membership().adminsNeeded()) {
            club.fail(ClubProperty.FORMER_KEYS, "too few administrators have their keys");
        }
    }

    private void signFor(Powers.Seat seat, PublicKey key) {
        club.count("former-signer-tried");
        Trial trial = new Trial(club.spec(), audit.state());
        signFor(trial, seat, key);
        // The removal of the account must not bring the key back.
        if (trial.state().member(seat.account()).role().equals(Optional.of(MemberRole.MEMBER))
                && trial.sendAlone(
                        STRANGER,
                        trial.decision(
                                seat.account(),
                                Optional.empty(),
                                /* isNotice= */ false,
                                audit.powers().quorum()))) {
            club.count("removed-account-tried");
            signFor(trial, seat, key);
        }
    }

    private void signFor(Trial trial, Powers.Seat seat, PublicKey key) {
        List<PublicKey> signing = with(key, seat.signers().keys());
        for (Payload payload : new Attempts(trial, audit, seat.account(), List.of(key)).all()) {
            expectRefused(
                    PayloadKind.of(payload) == PayloadKind.COSIGN
                            ? trial.sendAlone(key, payload)
                            : !payload.isFree() && trial.send(seat, signing, payload),
                    "signs '" + Slug.of(PayloadKind.of(payload)) + "' for an account");
        }
    }

    /** Beside one administrator less than must agree, it may achieve only what a stranger would. */
    private void decide(PublicKey key) {
        club.count("former-key-tried");
        Trial trial = new Trial(club.spec(), audit.state());
        List<PublicKey> admins = audit.powers().quorum();
        List<PublicKey> helpers = admins.stream()
                .limit(club.spec().membership().adminsNeeded() - 1)
                .toList();
        if (audit.powers().isReplaced(key)) {
            // Not even a promotion by mistake gives it power.
            trial.sendAlone(
                    STRANGER, trial.decision(key, Optional.of(MemberRole.ADMIN), /* isNotice= */ false, admins));
        }
        for (PublicKey subject : List.of(Founding.FOUNDER.publicKey(), key, Attempts.PUPPET)) {
            Attempts attempts = new Attempts(trial, audit, subject, with(key, helpers));
            List<Payload> own = attempts.all();
            List<Payload> control = new Attempts(trial, audit, subject, with(STRANGER, helpers)).all();
            for (int i = 0; i < own.size(); i++) {
                expectRefused(
                        own.get(i).isFree()
                                && passes(trial, key, own.get(i))
                                && !passes(trial, STRANGER, control.get(i)),
                        "decides by '" + Slug.of(PayloadKind.of(own.get(i))) + "'");
            }
            expectRefused(
                    new MemberRules(club.spec()).isApproved(trial.state(), attempts.exclusion())
                            && passes(trial, key, new Payload.GoOn(attempts.exclusion())),
                    "excludes validators");
        }
    }

    private static boolean passes(Trial trial, PublicKey key, Payload payload) {
        return trial.copy().sendAlone(key, payload) || trial.copy().sendAlone(Attempts.PUPPET, payload);
    }

    private static List<PublicKey> with(PublicKey key, List<PublicKey> others) {
        return Stream.concat(Stream.of(key), others.stream()).toList();
    }

    private void expectRefused(boolean isAccepted, String what) {
        if (isAccepted) {
            club.fail(ClubProperty.FORMER_KEYS, "a former key " + what);
        }
    }
}

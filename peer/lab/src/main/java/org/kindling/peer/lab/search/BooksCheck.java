package org.kindling.peer.lab.search;

import static org.kindling.peer.lab.scenario.membership.LabClub.view;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.membership.ReadAccess;
import org.kindling.peer.lab.engine.LabClaims;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.membership.LabClub;
import org.kindling.peer.lab.scenario.rules.LabTreasurer;
import org.kindling.peer.lab.scenario.rules.LedgerAudit;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.KeyRecovery;

/** The books of a small club: its operations, its collector, the periods for objections, and the audit. */
final class BooksCheck {
    /** The stall that the club chooses, and the delay of a recovery to which the owner objects. */
    static final Duration PERIOD = Duration.ofSeconds(20);

    private static final Duration TREASURY_DELAY = Duration.ofSeconds(4);
    private static final int SETTLE_SLOTS = 8;
    private static final int END_SLOTS = 60;

    /** They outlast the three days in which a stop could arrive from a lost machine. */
    private static final int PAUSES_MAX = 4;

    private static final KeyPair OWNER = Founding.key("Carl");

    private final SmallClub club;
    private final Submissions submissions;
    private final FinalBlocks finals;
    private final LabClaims<?, ?> collector;
    private final LabTreasurer.Staff staff;

    BooksCheck(SmallClub club, Submissions submissions, MemberCommands commands, FinalBlocks finals) {
        this.club = club;
        this.submissions = submissions;
        this.finals = finals;
        this.collector = LabClaims.ofOrders(club.simulation());
        this.staff = new LabTreasurer.Staff(
                        club.founding().admins(),
                        List.of(Founding.ANNA, Founding.BOB, Founding.EVE),
                        () -> Stream.concat(commands.keysOfAnna().stream(), club.people().stream())
                                .toList(),
                        TREASURY_DELAY.toMillis(),
                        club.simulation().random().stream("books"))
                .using(submissions::submit, at -> club.awaitRest(SETTLE_SLOTS));
    }

    LabTreasurer at(LabPeer running) {
        return staff.at(running);
    }

    /** The pair of any key that can sign for an account. */
    KeyPair keyOf(PublicKey key) {
        return staff.keyOf(key);
    }

    /** The key that has paid from a removed member's account does not read as a signer of the treasury. */
    void checkOtherKeys(LabPeer at) {
        PeerView view = view(at);
        if (view.memberKey(Founding.BOB.publicKey()).role().isPresent()
                || view.history().hasGap()
                || staff.successors().isEmpty()) {
            return;
        }
        LedgerAudit audit = club.audit(at);
        for (KeyPair key : staff.successors()) {
            if (audit.powers().isBarred(key.publicKey())) {
                club.count("other-key-barred");
                if (ReadAccess.fault(view, Founding.FOUNDER.publicKey(), key.publicKey(), Optional.empty())
                        .isEmpty()) {
                    club.fail(ClubProperty.READING, "another key of a removed member reads on");
                }
            }
        }
    }

    void collect() {
        collector.look();
    }

    /**
     * Administrators begin a recovery, all other machines fall asleep, and the owner objects at once. They wake when
     * the delay has long passed.
     */
    void objectDuringSleep(LabPeer at) {
        Address account = Founding.addressOf(OWNER);
        Signers own = Signers.of(OWNER.publicKey());
        Payload objection = new PayloadV2.SetKeys(new AccountKeys(own, PERIOD.toMillis()));
        submissions.submit(at, OWNER, objection);
        club.awaitRest(SETTLE_SLOTS);
        KeyRecovery.Content content = new KeyRecovery.Content(
                club.spec().id(),
                OWNER.publicKey(),
                view(at).keys(account).map(KeyStatus::sequence).orElse(0L),
                Signers.of(Founding.key("stranger").publicKey()));
        submissions.submit(
                at,
                Founding.FOUNDER,
                new PayloadV2.RecoverKeys(new KeyRecovery(
                        content, LabClub.approvals(club.founding().admins(), content::sign))));
        boolean isSound = club.await(() -> hasRecovery(at, account), SETTLE_SLOTS)
                && club.isSound()
                && Feature.PAUSES.isIn(view(at).rules().active());
        List<LabPeer> others =
                club.running().stream().filter(other -> !other.equals(at)).toList();
        others.forEach(club::suspend);
        boolean isAccepted = submissions.submit(at, OWNER, objection);
        club.simulation().run(PERIOD.multipliedBy(3).dividedBy(2));
        others.forEach(club::start);
        club.awaitRest(END_SLOTS);
        if (isSound && isAccepted && !finals.hasDiverged()) {
            club.count("objection-in-sleep");
            club.running().stream()
                    .filter(any -> view(any).keys(account).stream()
                            .anyMatch(status -> !status.keys().signers().equals(own)))
                    .forEach(any -> club.fail(ClubProperty.OBJECTION, "a timely objection is lost at " + any));
        }
    }

    private static boolean hasRecovery(LabPeer at, Address account) {
        return view(at).keys(account).flatMap(KeyStatus::recovery).isPresent();
    }

    /**
     * In a club whose peers agree: short recoveries end, what is due is collected, and the audit finds nothing.
     *
     * @param passWeeks a pause, which counts as a day of waiting for a lost machine; false if peers disagree then
     */
    void finish(LabPeer at, BooleanSupplier passWeeks) {
        Address treasury = Founding.addressOf(Founding.FOUNDER);
        boolean isShort = view(at).keys(treasury)
                .filter(status -> status.keys().recoveryMillis() > 0)
                .isPresent();
        if (isShort && !club.await(() -> !hasRecovery(at, treasury), END_SLOTS)) {
            club.fail(ClubProperty.OBJECTION, "a recovery does not end in a network that runs");
        }
        if (view(at).history().hasGap()) {
            return;
        }
        long now = club.simulation().now().toEpochMilli();
        BooleanSupplier collects = () -> isCollected(at, now) || club.await(() -> isCollected(at, now), END_SLOTS);
        boolean missesPeer = club.machines().size() < club.founding().machines()
                && club.audit(at).powers().areBounded();
        for (int pauses = 0; !collects.getAsBoolean(); pauses++) {
            if (!missesPeer || pauses == PAUSES_MAX) {
                club.fail(ClubProperty.BOOKS, "a due period is not collected, although the payer has the funds");
                break;
            }
            if (!passWeeks.getAsBoolean()) {
                break;
            }
        }
        LedgerAudit audit = club.audit(at);
        audit.findings(view(at)).forEach(finding -> club.fail(ClubProperty.BOOKS, finding));
        if (audit.paid() > 0) {
            club.count("request-paid");
        }
    }

    /** Validators hold a period back for some seconds after an outage, and the lab has no timer for that. */
    private boolean isCollected(LabPeer at, long millis) {
        collect();
        return club.audit(at).uncollected(millis).stream()
                .allMatch(order -> club.audit(at).powers().areBounded() && submissions.isStopping(order));
    }
}

package org.kindling.peer.lab.scenario.membership;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.finality.FaultsForMonths;
import org.kindling.peer.lab.scenario.rules.LedgerAudit;
import org.kindling.peer.lab.scenario.rules.RuleCommands;
import org.kindling.peer.lab.scenario.rules.Treasury;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.MemberChange;

/** The faults are those of {@link FaultsForMonths}. */
public final class ClubForAYear extends PrivateScenario {
    private static final int VALIDATORS = 4;
    private static final int NEWCOMERS_MAX = 3;
    private static final Duration UPGRADE_AFTER = Duration.ofDays(60);
    private static final RuleSet UPGRADED =
            new RuleSet(RuleSet.LATEST_VERSION, Duration.ofDays(1).toMillis(), RuleSet.QUOTA_BYTES_MIN);

    public ClubForAYear() {
        super(
                "club-for-a-year",
                VALIDATORS,
                "For 365 days a private network pays, admits and removes members, loses disks and keys, and upgrades its rules; in the end its blocks are final, and an audit finds every balance right.");
    }

    @Override
    ConsensusSetup openSetup(int peers) {
        return new ConsensusSetup(VALIDATORS, FaultsForMonths.SLOT.toMillis(), Voting.Stall.WAIT);
    }

    @Override
    public Limits limits() {
        return RuleCommands.withEarlySnapshots(FaultsForMonths.slowLimits());
    }

    @Override
    public void execute(ScenarioRun run) {
        Treasury treasury = new Treasury(run);
        SplittableRandom random = run.simulation().random().stream("club");
        LabPeer office = run.simulation().peers().get(0);
        FaultsForMonths.pass(run, Duration.ofDays(365), NEWCOMERS_MAX, () -> {
            if (office.isAlive() && !office.isSuspended()) {
                administer(run, office, treasury, random);
            }
        });
        PeerView view = LabClub.view(office);
        run.expect(view.rules().active().equals(UPGRADED), "the upgrade has not taken effect");
        LedgerAudit.expectClean(run, office);
        run.measure(
                "changesOfKeys",
                view.keys(treasury.address()).map(KeyStatus::sequence).orElse(0L));
        run.measure(
                "removed",
                run.simulation().peers().stream()
                        .filter(peer -> !run.isHonest(peer))
                        .count());
    }

    private static void administer(ScenarioRun run, LabPeer office, Treasury treasury, SplittableRandom random) {
        PeerView view = LabClub.view(office);
        KeyPair admin = run.participants().operators().get(0);
        if (view.account(treasury.address()).balance().isZero()) {
            run.paymentLoad().submit(office, Payload.Transfer.to(treasury.address(), Amount.of(1_000_000)));
        } else if (!Feature.REST.isIn(view.rules().active())) {
            if (run.simulation().elapsed().compareTo(UPGRADE_AFTER) > 0) {
                RuleCommands.approve(office, admin, UPGRADED, Height.GENESIS);
            }
        } else if (random.nextInt(20) == 0) {
            removeNewest(run, office, admin);
        } else {
            treasury.use(office, List.of(admin));
        }
    }

    /** It is no longer expected to agree, and is switched off a day later. */
    private static void removeNewest(ScenarioRun run, LabPeer office, KeyPair admin) {
        LabPeer newest = run.simulation().peers().get(run.simulation().peers().size() - 1);
        PublicKey key = newest.plan().key().publicKey();
        PeerView.MemberKey known = LabClub.view(office).memberKey(key);
        MemberChange.Content content =
                new MemberChange.Content(run.participants().spec().id(), key, Optional.empty(), known.changes());
        if (newest.index() >= run.founders()
                && known.role().isPresent()
                && run.paymentLoad()
                        .submit(
                                office,
                                new Payload.ChangeMember(new MemberChange(content, List.of(content.sign(admin)))))) {
            run.untrustedPeers().add(newest);
            run.simulation().after(Duration.ofDays(1), () -> {
                if (newest.isAlive()) {
                    run.simulation().shutDown(newest);
                }
            });
        }
    }
}

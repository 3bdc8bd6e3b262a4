package org.kindling.peer.lab.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.lab.scenario.membership.LabClub.view;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.membership.LabClub;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.KeyRecovery;

/** A club that may rest for an hour, and a recovery of ten minutes. */
final class DeadlineStory {

    private static final Duration DELAY = Duration.ofMinutes(10);
    private static final int SETTLE_SLOTS = 60;

    @Test
    void aRestingClubWakesBeforeARecoveryIsDue() {
        Founding founding = new Founding(1, Voting.Stall.WAIT, Founding.Kind.CLUB);
        NetworkSpec spec = founding.spec();
        SmallClub club = new SmallClub(
                founding,
                IntStream.range(0, founding.machines())
                        .mapToObj(index -> founding.machine(spec, index))
                        .toList(),
                /* seed= */ 1);
        Submissions submissions = new Submissions(club);
        club.simulation().addListener(submissions);
        club.heal();
        LabPeer peer = club.machines().get(0);
        PeerView view = view(peer);
        KeyPair owner = Founding.ANNA;
        Address account = Founding.addressOf(owner);
        Signers heir = Signers.of(Founding.BOB.publicKey());
        KeyRecovery.Content recovery = new KeyRecovery.Content(spec.id(), owner.publicKey(), 1, heir);
        submissions.submit(
                peer, owner, new PayloadV2.SetKeys(new AccountKeys(Signers.of(owner.publicKey()), DELAY.toMillis())));
        assertThat(club.await(() -> view.keys(account).isPresent(), SETTLE_SLOTS))
                .isTrue();
        submissions.submit(
                peer,
                Founding.FOUNDER,
                new PayloadV2.RecoverKeys(
                        new KeyRecovery(recovery, LabClub.approvals(List.of(Founding.FOUNDER), recovery::sign))));
        club.simulation().run(DELAY.dividedBy(2));
        long dueMillis =
                view.keys(account).flatMap(KeyStatus::recovery).orElseThrow().dueMillis();
        assertThat(view.rules().isResting()).as("halfway, it rests").isTrue();

        runUntil(club, dueMillis - 10_000);
        assertThat(view.head().timeMillis()).as("the newest block").isGreaterThan(dueMillis - 15_000);
        assertThat(view.keys(account).flatMap(KeyStatus::recovery)).isPresent();

        runUntil(club, dueMillis + 10_000);
        assertThat(view.keys(account).orElseThrow().keys().signers()).isEqualTo(heir);
        assertThat(view.rules().isResting()).as("it rests again").isTrue();
    }

    private static void runUntil(SmallClub club, long millis) {
        club.simulation().run(Duration.ofMillis(millis - club.simulation().now().toEpochMilli()));
    }
}

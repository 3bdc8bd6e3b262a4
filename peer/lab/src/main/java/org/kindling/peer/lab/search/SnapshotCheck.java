package org.kindling.peer.lab.search;

import static org.kindling.peer.lab.scenario.membership.LabClub.view;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.membership.MemberRole;

/** A member's machine begins again with an empty disk, takes a snapshot, and loses power before it has the history. */
record SnapshotCheck(SmallClub club, LabPeer machine) {
    private static final Duration POLL = Duration.ofMillis(5);
    private static final Duration WRITING = Duration.ofSeconds(2);
    private static final int JOIN_SLOTS = 20;
    private static final int HISTORY_SLOTS = 240;

    /** Does nothing unless the club is sound, and has a machine that does not validate. */
    static void run(SmallClub club, int number) {
        club.from(number).stream()
                .filter(machine -> club.isSound()
                        && machine.index() > 0
                        && club.machines().size() > 1
                        && view(machine)
                                .memberKey(SmallClub.validatorOf(machine))
                                .role()
                                .equals(Optional.of(MemberRole.MEMBER))
                        && !view(machine)
                                .presence(SmallClub.validatorOf(machine))
                                .isValidator())
                .findFirst()
                .ifPresent(machine -> new SnapshotCheck(club, machine).join());
    }

    private void join() {
        PeerPlan usual = machine.plan();
        VouchedBlock vouched = new VouchedBlock(
                view(machine).finality().lastHeight(),
                view(machine).finality().last().block());
        Limits.Sync sync = usual.limits().sync();
        club.restart(machine, () -> {
            machine.disk().startFromCopiedKeys();
            machine.reconfigure(usual.with(to -> {
                to.vouched = Optional.of(vouched);
                to.limits = usual.limits()
                        .withChain(usual.limits().chain().with(chain -> chain.waitingBlocksMax = 2))
                        .withSync(new Limits.Sync(
                                1,
                                1,
                                sync.blockTimeoutMillisMin(),
                                sync.blockTimeoutMillisMax(),
                                sync.headersTimeoutMillis(),
                                2));
            }));
        });
        if (club.simulation().runUntil(this::hasGap, POLL, Founding.SLOT.multipliedBy(JOIN_SLOTS))) {
            Height base = view(machine).head().height();
            club.simulation()
                    .run(POLL.multipliedBy(Math.floorMod(club.simulation().seed(), 100)));
            club.split(List.of(machine));
            club.simulation().run(WRITING);
            club.simulation().crash(machine);
            club.heal();
            club.count("restart-after-snapshot");
            if (base.isAbove(view(machine).head().height())) {
                club.fail(ClubProperty.SNAPSHOT, machine + " has lost its snapshot in a restart");
            }
        }
        club.restart(machine, () -> machine.reconfigure(usual));
        if (!club.await(() -> !hasGap(), HISTORY_SLOTS)) {
            club.fail(ClubProperty.SNAPSHOT, machine + " does not fetch the blocks below its snapshot");
            club.restart(machine, machine.disk()::startFromCopiedKeys);
        }
    }

    private boolean hasGap() {
        return view(machine).history().hasGap();
    }
}

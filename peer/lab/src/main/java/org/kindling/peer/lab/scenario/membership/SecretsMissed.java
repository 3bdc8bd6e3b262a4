package org.kindling.peer.lab.scenario.membership;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabHome;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.nat.HomeKind;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.rules.RuleCommands;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.peer.lab.scenario.setup.SimulatedKeys;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.NetworkSecret;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.traversal.Signal;

/**
 * The seed chooses the {@link Layout}. All peers get new addresses, because a remembered one would hide a fault; and
 * the returning members find only a newcomer running, which their ledgers do not know.
 */
public final class SecretsMissed extends PrivateScenario {
    private static final String BITTORRENT_TRACKER = "udp://tracker.lab:6969";
    /** The peers from 1 to this index miss secrets. */
    private static final int LAST_ABSENT = 3;

    private static final Duration LEASES_OVER = Duration.ofMinutes(4);

    private final Layout layout;

    private enum Layout {
        PUBLIC,
        AT_HOME,
        ABSENT_AT_HOME,
        ABSENT_WITH_RANDOM_PORTS,
        OTHERS_AT_HOME,
        BITTORRENT
    }

    public SecretsMissed() {
        this(Layout.PUBLIC);
    }

    private SecretsMissed(Layout layout) {
        super(
                "secrets-missed",
                5,
                "Members are off during up to five new secrets, and all addresses change; the tracker must bring them together again, and show the others to no removed member.");
        this.layout = layout;
    }

    @Override
    public Scenario drawn(long seed) {
        return new SecretsMissed(Layout.values()[Math.floorMod(seed, Layout.values().length)]);
    }

    @Override
    public int founders(int peers) {
        return 1;
    }

    @Override
    ConsensusSetup openSetup(int peers) {
        return new ConsensusSetup(1, Slots.MILLIS, Voting.Stall.WAIT);
    }

    @Override
    public NetworkSpec spec(NetworkSpec usual) {
        return usual.with(RuleCommands.resting(500));
    }

    @Override
    public Limits limits() {
        return RuleCommands.withEarlySnapshots(Limits.standard());
    }

    @Override
    public List<String> trackers() {
        return List.of(layout == Layout.BITTORRENT ? BITTORRENT_TRACKER : ScenarioRun.TRACKER);
    }

    @Override
    public PeerPlan place(PeerPlan usual, int index, ScenarioRun run) {
        PeerPlan open = usual.advertising(List.of());
        boolean isAbsent = index >= 1 && index <= LAST_ABSENT;
        return switch (layout) {
            case PUBLIC, BITTORRENT -> open;
            case AT_HOME -> usual.atHome(HomeKind.USUAL);
            case ABSENT_AT_HOME -> usual.atHome(isAbsent ? HomeKind.USUAL : HomeKind.MAPPING);
            case ABSENT_WITH_RANDOM_PORTS -> isAbsent ? usual.atHome(HomeKind.RANDOM_PORTS) : open.punching();
            case OTHERS_AT_HOME -> isAbsent ? open.punching() : usual.atHome(HomeKind.USUAL);
        };
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        simulation.addTracker(BITTORRENT_TRACKER);
        LabPeer founder = simulation.peers().get(0);
        simulation.start(founder);
        LabPeer missesAll = join(run, founder);
        LabPeer missesSome = join(run, founder);
        LabPeer removed = join(run, founder);

        simulation.shutDown(missesAll);
        renew(run, founder, 2);
        simulation.shutDown(missesSome);
        run.untrustedPeers().add(removed);
        change(run, founder, removed.plan().key().publicKey(), Optional.empty(), 0);
        await(run, "the removal", () -> !founder.isLinkedTo(removed));
        renew(run, founder, 3);
        LabPeer newcomer = join(run, founder);
        RuleCommands.expectHistories(run);
        simulation.living().forEach(simulation::shutDown);
        simulation.peers().forEach(SecretsMissed::move);
        simulation.run(LEASES_OVER);

        run.startPeers(List.of(removed, newcomer));
        if (layout != Layout.BITTORRENT) {
            expectHidden(run, newcomer, removed);
        }
        double slowest = 0;
        for (LabPeer member : List.of(missesAll, missesSome, founder)) {
            simulation.run(LEASES_OVER);
            simulation.start(member);
            double seconds = await(
                    run,
                    "the return of " + member,
                    () -> member.isLinkedTo(newcomer)
                            && LabClub.view(member)
                                    .renewedSecret()
                                    .equals(LabClub.view(newcomer).renewedSecret()));
            slowest = Math.max(slowest, seconds);
            simulation.shutDown(member);
        }
        run.measure("backMaxSeconds", slowest);
    }

    private LabPeer join(ScenarioRun run, LabPeer door) {
        List<Door> doors = List.of(new Door(door.node(), door.plan().endpoint()));
        PeerPlan plan = run.participants().newcomer(run.simulation().peers().size(), trackers(), doors);
        LabPeer member = run.add(plan.with(to -> to.renewed = LabClub.view(door).renewedSecret()), Peer::new);
        run.simulation().start(member);
        await(run, "the join of " + member, () -> role(member).isPresent());
        return member;
    }

    private void renew(ScenarioRun run, LabPeer admin, int times) {
        for (int i = 0; i < times; i++) {
            NetworkSecret secret =
                    new NetworkSecret(SimulatedKeys.next(run.simulation()).seed());
            Payload renewal = new PayloadV2.RenewSecret(secret);
            await(run, "the submission of a secret", () -> run.paymentLoad().submit(admin, renewal));
            await(
                    run,
                    "a new secret",
                    () -> LabClub.view(admin)
                            .renewedSecret()
                            .filter(latest -> latest.secret().equals(secret))
                            .isPresent());
            run.simulation().run(Slots.of(10));
        }
    }

    private static void move(LabPeer peer) {
        Endpoint other = new Endpoint(
                "21." + peer.index() + ".1.1", peer.plan().endpoint().port());
        peer.home()
                .ifPresentOrElse(LabHome::changeAddress, () -> peer.simulation().move(peer, other));
    }

    /** From now on the member neither dials the removed one, nor sends it offers, nor is listed under an earlier id. */
    private static void expectHidden(ScenarioRun run, LabPeer member, LabPeer removed) {
        NetworkId latest = LabClub.view(member)
                .renewedSecret()
                .orElseThrow()
                .secret()
                .alias(run.participants().spec().id());
        run.simulation().addListener(new StepListener() {
            @Override
            public void stepped(ObservedStep observed) {
                if (observed.peer().equals(member)) {
                    observed.step().actions().stream()
                            .filter(action -> showsAddress(action, removed, latest))
                            .forEach(action -> run.expect(false, "the removed member learns an address by " + action));
                }
            }
        });
    }

    private static boolean showsAddress(Action action, LabPeer removed, NetworkId latest) {
        if (action instanceof Action.AskTracker ask) {
            return !ask.announce().network().equals(latest)
                    && !ask.announce().record().endpoints().isEmpty();
        }
        if (action instanceof Action.SendSignal send && send.signal() instanceof Signal.Introduce introduce) {
            return introduce.offer().content().to().equals(removed.node());
        }
        if (action instanceof Action.Send send && send.message() instanceof Message.Introduce introduce) {
            return introduce.offer().content().to().equals(removed.node());
        }
        return action instanceof Action.Dial dial
                && dial.endpoint().host().equals(removed.plan().endpoint().host());
    }

    /** @return the seconds until the condition held */
    private double await(ScenarioRun run, String what, BooleanSupplier condition) {
        Duration limit = Duration.ofMinutes(layout == Layout.BITTORRENT ? 90 : 3);
        Duration from = run.simulation().elapsed();
        run.expect(
                run.simulation().runUntil(condition, Slots.of(1), limit),
                layout + ": " + what + " takes more than " + limit);
        return ScenarioRun.seconds(run.simulation().elapsed().minus(from));
    }
}

package org.kindling.peer.lab.scenario.membership;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Forecast;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Presence;
import org.kindling.peer.core.chain.payload.MemberRules;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.ProofFromFounders;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.measure.Contradictions;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.MemberRole;

/** What must come true in a club while all its machines run and can reach each other. */
final class ClubPromises {
    /** Longer than the longest pause between two dials, and then a sync and the wait of a restored validator. */
    private static final Duration SETTLED_MAX = Duration.ofMinutes(5);

    private static final int FRESH_SLOTS = 4;

    /** The fault after which contradicting blocks may be final. */
    static final String MUTUAL_EXCLUSION = "sides-exclude-each-other";

    private final LabClub club;
    private final Simulation simulation;
    private final MemberRules rules;
    private final Contradictions contradictions = new Contradictions();

    ClubPromises(LabClub club) {
        this.club = club;
        this.simulation = club.simulation();
        this.rules = new MemberRules(club.spec());
        simulation.addListener(contradictions);
    }

    /** Waits until all promises hold at once. */
    void expectAll() {
        Instant since = simulation.now().minus(Slots.of(FRESH_SLOTS));
        expect(() -> stall(since).or(this::firstBroken));
        ProofFromFounders.fault(ledger()).ifPresent(fault -> club.run().expect(false, fault));
    }

    /** Waits until a block that is made from now on is final; this needs only enough machines. */
    void expectFinality() {
        Instant since = simulation.now();
        expect(() -> stall(since));
    }

    /** Waits until the running members are linked to each other, also if no blocks become final. */
    void expectLinks() {
        expect(() -> {
            if (simulation.living().isEmpty()) {
                return Optional.empty();
            }
            PeerView ledger = ledger();
            return firstOf(machine -> links(machine, other -> club.mayLink(ledger, other), /* ignoresOthers= */ true));
        });
    }

    /** Whether two running machines have contradicting final blocks; then only the report of that is promised. */
    boolean hasConflict() {
        return simulation.faultCounts().of(MUTUAL_EXCLUSION) > 0
                && simulation.living().stream()
                        .anyMatch(machine -> opponentsOf(machine).findAny().isPresent());
    }

    /** Waits until each machine reports its conflict, unless it may link to none on the other side. */
    void expectConflictReported() {
        await(() -> firstOf(machine -> opponentsOf(machine)
                .filter(other ->
                        club.mayLink(LabClub.view(machine), other) && club.mayLink(LabClub.view(other), machine))
                .filter(other -> !LabClub.view(machine).finality().hasConflict())
                .map(other -> "does not report its conflict with " + other)
                .findFirst()));
    }

    private Stream<LabPeer> opponentsOf(LabPeer machine) {
        PeerView ours = LabClub.view(machine);
        return simulation.living().stream().filter(other -> {
            PeerView theirs = LabClub.view(other);
            Height common = Collections.min(
                    List.of(ours.finality().lastHeight(), theirs.finality().lastHeight()));
            return Stream.of(ours, theirs)
                            .flatMap(view -> view.headerAt(common).stream())
                            .map(BlockHeader::id)
                            .distinct()
                            .count()
                    > 1;
        });
    }

    private void expect(Supplier<Optional<String>> fault) {
        await(() -> hasConflict() ? Optional.empty() : fault.get());
    }

    private void await(Supplier<Optional<String>> fault) {
        simulation.runUntil(() -> fault.get().isEmpty(), Slots.of(1), SETTLED_MAX);
        fault.get().ifPresent(broken -> club.run().expect(false, broken));
    }

    /** Whether blocks become final, and enough machines run for that to last when the pending changes take effect. */
    boolean isFinalising() {
        if (simulation.living().isEmpty()
                || stall(simulation.now().minus(Slots.of(FRESH_SLOTS))).isPresent()) {
            return false;
        }
        PeerView ledger = ledger();
        List<LabPeer> appointed = club.machines().stream()
                .filter(machine -> ledger.memberKey(validatorOf(machine))
                                .role()
                                .filter(role -> role.includes(MemberRole.VALIDATOR))
                                .isPresent()
                        && !ledger.memberKey(validatorOf(machine)).isAwaited())
                .toList();
        return appointed.stream().filter(LabPeer::isAlive).count() >= Forecast.needed(appointed.size());
    }

    /** The view of the machine with the latest final checkpoint, and of those the heaviest chain. */
    private PeerView ledger() {
        return simulation.living().stream()
                .map(LabClub::view)
                .max(Comparator.comparing(
                                (PeerView view) -> view.finality().last().slot())
                        .thenComparing(view -> view.head().work()))
                .orElseThrow();
    }

    private Optional<String> stall(Instant since) {
        PeerView ledger = ledger();
        long finalMillis =
                ledger.headerAt(ledger.finality().lastHeight()).orElseThrow().timeMillis();
        return unless(
                (finalMillis >= since.toEpochMilli() || isRestingRightly(ledger))
                        && finalMillis > club.spec().genesisTimeMillis(),
                () -> "no block after height " + ledger.finality().lastHeight() + " becomes final");
    }

    /** A rest counts as finality only if enough validators run to end it. */
    private boolean isRestingRightly(PeerView ledger) {
        List<LabPeer> validators = club.machines().stream()
                .filter(machine -> ledger.presence(validatorOf(machine)).isValidator())
                .toList();
        return ledger.rules().isResting()
                && validators.stream().filter(LabPeer::isAlive).count() >= Forecast.needed(validators.size());
    }

    private Optional<String> firstBroken() {
        PeerView ledger = ledger();
        Predicate<LabPeer> mayLink = machine -> club.mayLink(ledger, machine);
        return unless(contradictions.validators().isEmpty(), () -> "a validator has contradicted itself")
                .or(() -> firstOf(machine -> links(machine, mayLink, /* ignoresOthers= */ false)))
                .or(() -> firstOf(machine -> membership(machine, ledger)))
                .or(() -> firstOf(machine -> mayLink.test(machine) ? progress(machine, ledger) : Optional.empty()))
                .or(() -> firstOf(machine -> mayLink.test(machine) ? votes(machine, ledger) : Optional.empty()))
                .or(() -> club.submissions().firstUnsettled(ledger, mayLink));
    }

    private Optional<String> firstOf(Function<LabPeer, Optional<String>> fault) {
        return simulation.living().stream()
                .flatMap(machine -> fault.apply(machine).map(broken -> machine + " " + broken).stream())
                .findFirst();
    }

    /**
     * A club is so small that each member links to all others.
     *
     * @param ignoresOthers whether links to non-members are ignored, since their joins may wait for a validator
     */
    private Optional<String> links(LabPeer machine, Predicate<LabPeer> mayLink, boolean ignoresOthers) {
        Set<NodeId> linked =
                LabClub.view(machine).links().stream().map(PeerView.Link::node).collect(Collectors.toSet());
        return simulation.living().stream()
                .filter(other -> mayLink.test(machine) && !other.equals(machine))
                .filter(other -> !ignoresOthers || mayLink.test(other))
                .filter(other -> linked.contains(other.node()) != mayLink.test(other))
                .map(other -> (mayLink.test(other) ? "has no link to member " : "has a link to outsider ") + other)
                .findFirst();
    }

    /** Exactly the members say that they are members, and a removed one knows it. */
    private Optional<String> membership(LabPeer machine, PeerView ledger) {
        PublicKey node = machine.plan().key().publicKey();
        PeerView.Membership said = LabClub.view(machine).membership();
        PeerView.MemberKey truth = ledger.memberKey(node);
        boolean isValidator = ledger.presence(validatorOf(machine)).isValidator();
        if (truth.role().isPresent() || isValidator && club.spec().membership().isPrivate()) {
            return unless(
                    said.role().equals(truth.role()) && said.refusal().isEmpty(), () -> "is a member and says " + said);
        }
        Optional<Credential> invitation =
                machine.plan().credential().filter(held -> held.isTrulySigned(node, SignatureRule.best()));
        if (invitation
                .filter(held -> rules.joinFault(
                                ledger::account, node, held, ledger.head().height())
                        .isEmpty())
                .isPresent()) {
            return Optional.of("does not join with its valid invitation");
        }
        boolean isTold = said.refusal().isPresent() || isValidator;
        return unless(said.role().isEmpty() && (isTold || truth.changes() == 0), () -> "is no member and says " + said);
    }

    /** A member has all blocks and the latest secret, and counts if it is appointed. */
    private static Optional<String> progress(LabPeer machine, PeerView ledger) {
        PeerView view = LabClub.view(machine);
        return unless(!view.history().hasGap(), () -> "lacks blocks: " + view.history())
                .or(() -> unless(view.renewedSecret().equals(ledger.renewedSecret()), () -> "has an earlier secret"))
                .or(() -> unless(!ledger.memberKey(validatorOf(machine)).isAwaited(), () -> "gives no sign of life"));
    }

    /** Exactly the keys that the ledger counts vote, and each member says so and knows where they run. */
    private Optional<String> votes(LabPeer machine, PeerView ledger) {
        PeerView view = LabClub.view(machine);
        for (LabPeer other : club.machines()) {
            PublicKey key = validatorOf(other);
            Presence said = view.presence(key);
            boolean isValidator = ledger.presence(key).isValidator();
            boolean isCarrierRight =
                    said.carrier().orElse(key).equals(other.plan().key().publicKey());
            if (said.isValidator() != isValidator || said.isVoting() != isValidator || isValidator && !isCarrierRight) {
                return Optional.of("says of " + club.nameOf(key) + ", which is " + (isValidator ? "a" : "no")
                        + " validator: " + said);
            }
        }
        return unless(view.turnout(0).votedLately() == 1, () -> "says that not all validators vote");
    }

    private static PublicKey validatorOf(LabPeer machine) {
        return machine.plan().validator().publicKey();
    }

    private static Optional<String> unless(boolean holds, Supplier<String> fault) {
        return holds ? Optional.empty() : Optional.of(fault.get());
    }
}

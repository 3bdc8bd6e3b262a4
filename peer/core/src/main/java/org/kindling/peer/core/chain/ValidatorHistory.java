package org.kindling.peer.core.chain;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.state.LedgerTransition;
import org.kindling.peer.core.chain.trie.StateChanges;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.consensus.finality.VotingRules;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.proof.Inclusion;
import org.kindling.protocol.proof.RoleDecision;
import org.kindling.protocol.proof.ValidatorStep;

/**
 * Derives from the blocks of a chain the steps by which a client follows its validators. Immutable.
 *
 * <p>Rationale: a header has only the hash of its electorate, and old states are not kept. This replay keeps only what
 * decides who validates, so it costs little and works for blocks of every release.
 */
public final class ValidatorHistory {
    private static final int APPOINTMENTS_MAX = 256;

    private final NetworkSpec spec;
    private final LedgerTransition transition;
    private final Position position;
    private final Earlier earlier;

    /**
     * @param certified the root of the electorate of the last step
     * @param appointing the blocks in which keys became administrators
     */
    private record Position(Height height, LedgerState state, Hash certified, List<Hash> appointing) {}

    /** The history with one more block, and the steps in that block. */
    public record Advance(ValidatorHistory history, List<ValidatorStep> steps) {}

    /**
     * Where a second replay can start and end.
     *
     * @param atFinal at a final block
     * @param candidate replaces it once it is final
     * @param finalising the latest block that made a checkpoint final, if this replay has seen it
     */
    private record Earlier(Position atFinal, Position candidate, Optional<Hash> finalising) {}

    /** The certificate that made the last checkpoint final, and the state after its target. */
    private record Anchor(ValidatorStep.Certified step, BranchFinality votes) {}

    /**
     * The chain below a block; read only when the validators have changed.
     *
     * @param paths the siblings of the block at the first height in the history of the block at the second
     */
    public record Past(Function<Hash, Optional<Block>> blocks, BiFunction<Height, Height, List<Hash>> paths) {}

    private ValidatorHistory(NetworkSpec spec, LedgerTransition transition, Position position) {
        this(spec, transition, position, new Earlier(position, position, Optional.empty()));
    }

    private ValidatorHistory(NetworkSpec spec, LedgerTransition transition, Position position, Earlier earlier) {
        this.spec = spec;
        this.transition = transition;
        this.position = position;
        this.earlier = earlier;
    }

    /** @param spec of a network with validators */
    public static ValidatorHistory atGenesis(NetworkSpec spec) {
        Genesis genesis = Genesis.of(spec);
        LedgerState state = new LedgerState(genesis.state(), Amount.ZERO, genesis.votes(spec));
        return new ValidatorHistory(
                spec,
                new LedgerTransition(spec),
                new Position(Height.GENESIS, state, state.votes().voters().root(), List.of()));
    }

    public Height height() {
        return position.height();
    }

    /** This history at a recent final block, from which every branch continues. */
    public ValidatorHistory atFinal() {
        return new ValidatorHistory(spec, transition, earlier.atFinal());
    }

    private BranchFinality votes() {
        return position.state().votes();
    }

    /** Empty if the block does not follow by the rules. */
    public Optional<Advance> after(Block block, Past past) {
        if (!slotOf(block).isAfter(votes().slot())) {
            return Optional.empty();
        }
        return transition.followValidators(position.state(), block).map(state -> {
            List<ValidatorStep> steps = new ArrayList<>(recoveries(block, state.votes(), past));
            Hash root = steps.isEmpty() ? position.certified() : Hash.ZERO;
            for (Vote.Content link : finalisingLinks(block, state.votes())) {
                if (!votes().votersAt(link.target().slot()).root().equals(root)) {
                    Optional<ValidatorStep.Certified> first = certified(link, votes(), block, past);
                    first.ifPresent(steps::add);
                    root = first.map(step -> step.target().ballot().electorate())
                            .orElse(root);
                }
            }
            List<Hash> appointing = appointments(block).findAny().isEmpty()
                    ? position.appointing()
                    : Stream.concat(position.appointing().stream(), Stream.of(block.id()))
                            .toList();
            return new Advance(at(new Position(block.height(), state, root, appointing), block.id()), steps);
        });
    }

    private ValidatorHistory at(Position next, Hash block) {
        Checkpoint finalised = next.state().votes().finalised();
        Optional<Hash> finalising = finalised.equals(votes().finalised()) ? earlier.finalising() : Optional.of(block);
        Earlier moved = earlier.candidate().state().votes().slot().isAfter(finalised.slot())
                ? new Earlier(earlier.atFinal(), earlier.candidate(), finalising)
                : new Earlier(earlier.candidate(), next, finalising);
        return new ValidatorHistory(spec, transition, next, moved);
    }

    /** The links by which the votes of this block may have made checkpoints final, oldest first. */
    private List<Vote.Content> finalisingLinks(Block block, BranchFinality after) {
        return links(block)
                .filter(link -> link.source().slot().isAfter(votes().finalised().slot())
                        && !link.source().slot().isAfter(after.finalised().slot()))
                .sorted(Comparator.comparing(link -> link.source().slot()))
                .toList();
    }

    private Stream<Vote.Content> links(Block block) {
        return block.votes().cast().stream()
                .map(Vote::content)
                .filter(link -> link.source()
                        .slot()
                        .plus(spec.voting().checkpointSlots())
                        .equals(link.target().slot()))
                .distinct();
    }

    /** The certificate of the votes for a link up to this block, if they are enough. */
    private Optional<ValidatorStep.Certified> certified(
            Vote.Content link, BranchFinality before, Block block, Past past) {
        Electorate electorate = before.votersAt(link.target().slot());
        List<Vote> cast = new ArrayList<>();
        Optional<Block> at = Optional.of(block);
        while (at.isPresent() && slotOf(at.get()).isAfter(link.target().slot())) {
            at.get().votes().cast().stream()
                    .filter(vote -> vote.content().equals(link))
                    .forEach(cast::add);
            at = past.blocks().apply(at.get().header().parent());
        }
        return at.filter(any -> electorate.isSupermajority(
                        cast.stream().map(Vote::validator).toList()))
                .map(found -> new ValidatorStep.Certified(found.header(), Certificate.of(link, electorate, cast)))
                .filter(step -> step.certificate().fitsAMessage());
    }

    private Slot slotOf(Block block) {
        return spec.slotAt(block.header().timeMillis());
    }

    /** The first recovery of a stall follows the anchor of its evidence. */
    private List<ValidatorStep> recoveries(Block block, BranchFinality after, Past past) {
        List<Recovery> effective = block.transactions().stream()
                .flatMap(transaction -> Payloads.exclusion(transaction).stream())
                .filter(recovery -> tookEffect(recovery, after))
                .toList();
        Optional<Anchor> anchor = effective.isEmpty() ? Optional.empty() : anchor(block, past);
        List<Inclusion> joins = anchor.map(found -> joins(found.step(), past)).orElse(List.of());
        List<ValidatorStep> steps = new ArrayList<>();
        for (Recovery recovery : effective) {
            Optional<Anchor> first = anchor.filter(
                    any -> steps.isEmpty() && !position.certified().equals(Hash.ZERO));
            first.map(Anchor::step).ifPresent(steps::add);
            // Under version 1 of the rules a header does not commit to the image.
            Bytes image = first.filter(found -> found.votes().isChanging()
                            && !found.step().target().ballot().finality().equals(Hash.ZERO))
                    .map(found -> found.votes().image())
                    .orElse(Bytes.EMPTY);
            steps.add(new ValidatorStep.Recovered(recovery, appointments(recovery, past.blocks()), joins, image));
        }
        return steps;
    }

    /** Replays the blocks around the last final one. Rationale: recoveries are too rare to keep states for them. */
    private Optional<Anchor> anchor(Block child, Past past) {
        Checkpoint last = votes().finalised();
        // The votes that made the kept position final may have been on an abandoned branch.
        Position start = earlier.atFinal().state().votes().slot().isAfter(last.slot())
                ? atGenesis(spec).position
                : earlier.atFinal();
        Deque<Hash> ids = new ArrayDeque<>();
        Optional<Block> at =
                past.blocks().apply(earlier.finalising().orElse(child.header().parent()));
        while (last.slot().isAfter(Slot.GENESIS)
                && at.isPresent()
                && at.get().height().isAbove(start.height())) {
            ids.addFirst(at.get().id());
            at = past.blocks().apply(at.get().header().parent());
        }
        LedgerState state = start.state();
        BranchFinality atTarget = state.votes();
        for (Hash id : ids) {
            LedgerState before = state;
            Optional<Block> block = past.blocks().apply(id);
            Optional<LedgerState> after = block.flatMap(read -> transition.followValidators(before, read));
            if (after.isEmpty()) {
                break;
            }
            state = after.get();
            if (state.votes().finalised().equals(last)) {
                BranchFinality votes = atTarget;
                return links(block.get())
                        .filter(link -> link.source().equals(last))
                        .findFirst()
                        .flatMap(link -> certified(link, before.votes(), block.get(), past))
                        .map(step -> new Anchor(step, votes));
            }
            if (!state.votes().slot().isAfter(last.slot().plus(spec.voting().checkpointSlots()))) {
                atTarget = state.votes();
            }
        }
        return Optional.empty();
    }

    /** The joins of administrators that this certificate makes final. */
    private List<Inclusion> joins(ValidatorStep.Certified anchor, Past past) {
        Height top = anchor.target().height();
        return position.appointing().stream()
                .flatMap(id -> past.blocks().apply(id).stream())
                .filter(block -> !slotOf(block).isAfter(anchor.slot()))
                .flatMap(block -> IntStream.range(0, block.transactions().size())
                        .filter(index ->
                                isJoinOfAdministrator(block.transactions().get(index)))
                        .mapToObj(index -> Inclusion.of(
                                block,
                                index,
                                top.isAbove(block.height()) ? past.paths().apply(block.height(), top) : List.of())))
                .limit(APPOINTMENTS_MAX)
                .toList();
    }

    private static boolean isJoinOfAdministrator(Transaction transaction) {
        return RoleDecision.in(transaction.body())
                .filter(decision -> decision instanceof RoleDecision.Invited && decision.makesAdministrator())
                .isPresent();
    }

    private boolean tookEffect(Recovery recovery, BranchFinality after) {
        boolean isApproved = recovery.isEnoughFor(spec.voting().operators())
                || spec.membership().isOn()
                        && administrators(recovery) >= spec.membership().adminsNeeded();
        return isApproved
                && recovery.content().network().equals(spec.id())
                && recovery.content().rulesId() == spec.rulesId()
                && recovery.content().lastFinal().equals(votes().finalised())
                && recovery.content().absent().stream().noneMatch(after::mayVote)
                && !after.voters().equals(votes().voters());
    }

    private long administrators(Recovery recovery) {
        return recovery.approvals().stream()
                .filter(approval ->
                        position.state().accounts().member(approval.operator()).is(MemberRole.ADMIN))
                .count();
    }

    /**
     * All joins and promotions of administrators, because a client may have seen one removed in between; none if
     * founders have signed whose roles have never changed.
     */
    private List<RoleDecision> appointments(Recovery recovery, Function<Hash, Optional<Block>> blocks) {
        if (recovery.approvals().stream()
                .map(Recovery.Approval::operator)
                .allMatch(key -> spec.membership().admins().contains(key)
                        && position.state().accounts().member(key).sequence() == 0)) {
            return List.of();
        }
        return position.appointing().stream()
                .flatMap(id -> blocks.apply(id).stream())
                .flatMap(ValidatorHistory::appointments)
                .limit(APPOINTMENTS_MAX)
                .toList();
    }

    private static Stream<RoleDecision> appointments(Block block) {
        return block.transactions().stream()
                .flatMap(transaction -> RoleDecision.in(transaction.body()).stream())
                .filter(RoleDecision::makesAdministrator);
    }

    /** Everything that {@link #of} needs to continue. */
    public byte[] image() {
        StateTrie accounts = position.state().accounts();
        Bytes votes = votes().image();
        int size = Long.BYTES
                + Hash.SIZE * (1 + position.appointing().size())
                + 2 * Integer.BYTES
                + votes.size()
                + Math.toIntExact(accounts.accounts()) * (Address.SIZE + 2 * Long.BYTES);
        ByteBuffer out = ByteBuffer.allocate(size)
                .putLong(height().value())
                .put(position.certified().toArray());
        out.putInt(position.appointing().size());
        position.appointing().forEach(id -> out.put(id.toArray()));
        out.putInt(votes.size()).put(votes.toArray());
        accounts.forEach((address, account) -> out.put(address.bytes().toArray())
                .putLong(account.balance().units())
                .putLong(account.nonce()));
        return out.array();
    }

    /** @throws IllegalArgumentException if this is no {@link #image} */
    public static ValidatorHistory of(NetworkSpec spec, byte[] image) {
        ByteBuffer in = ByteBuffer.wrap(image);
        try {
            Height height = Height.of(in.getLong());
            Hash certified = new Hash(take(in, Hash.SIZE));
            List<Hash> appointing = new ArrayList<>();
            for (int left = in.getInt(); left > 0; left--) {
                appointing.add(new Hash(take(in, Hash.SIZE)));
            }
            BranchFinality votes = BranchFinality.of(VotingRules.of(spec), take(in, in.getInt()));
            StateChanges accounts = new StateChanges(StateTrie.EMPTY);
            while (in.hasRemaining()) {
                accounts.put(new Address(take(in, Address.SIZE)), new Account(Amount.of(in.getLong()), in.getLong()));
            }
            LedgerState state = new LedgerState(accounts.applied(), Amount.ZERO, votes);
            return new ValidatorHistory(
                    spec, new LedgerTransition(spec), new Position(height, state, certified, appointing));
        } catch (MalformedException | BufferUnderflowException e) {
            throw new IllegalArgumentException("the stored history of the validators is damaged", e);
        }
    }

    private static Bytes take(ByteBuffer in, int count) {
        Check.argument(count >= 0 && count <= in.remaining(), "%s bytes are missing", count);
        byte[] bytes = new byte[count];
        in.get(bytes);
        return Bytes.wrap(bytes);
    }
}

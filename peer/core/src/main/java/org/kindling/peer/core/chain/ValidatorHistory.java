package org.kindling.peer.core.chain;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.state.LedgerTransition;
import org.kindling.peer.core.chain.state.Members;
import org.kindling.peer.core.chain.trie.StateChanges;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.consensus.finality.VotingRules;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.membership.MemberRole;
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

    /**
     * @param certified the root of the electorate of the last step
     * @param appointing the blocks in which keys became administrators
     */
    private record Position(Height height, LedgerState state, Hash certified, List<Hash> appointing) {}

    /** The history with one more block, and the steps in that block. */
    public record Advance(ValidatorHistory history, List<ValidatorStep> steps) {}

    private ValidatorHistory(NetworkSpec spec, LedgerTransition transition, Position position) {
        this.spec = spec;
        this.transition = transition;
        this.position = position;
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

    /** Whether the last block of an earlier history of the same chain is final here. */
    public boolean finalises(ValidatorHistory earlier) {
        return !earlier.votes().slot().isAfter(votes().finalised().slot());
    }

    private BranchFinality votes() {
        return position.state().votes();
    }

    /**
     * @param blocks finds earlier blocks by id; used only when the validators have changed
     * @return empty if the block does not follow by the rules
     */
    public Optional<Advance> after(Block block, Function<Hash, Optional<Block>> blocks) {
        if (!spec.slotAt(block.header().timeMillis()).isAfter(votes().slot())) {
            return Optional.empty();
        }
        return transition.followValidators(position.state(), block).map(state -> {
            List<ValidatorStep> steps = new ArrayList<>();
            Optional<ValidatorStep.Certified> certified =
                    certified(state.votes().finalised(), block, blocks);
            certified.ifPresent(steps::add);
            Hash root =
                    certified.map(step -> step.target().ballot().electorate()).orElse(position.certified());
            for (Transaction transaction : block.transactions()) {
                if (transaction.body().payload() instanceof Payload.GoOn goOn
                        && tookEffect(goOn.recovery(), state.votes())) {
                    steps.add(new ValidatorStep.Recovered(goOn.recovery(), appointments(goOn.recovery(), blocks)));
                    root = Hash.ZERO;
                }
            }
            List<Hash> appointing = appointments(block).findAny().isEmpty()
                    ? position.appointing()
                    : Stream.concat(position.appointing().stream(), Stream.of(block.id()))
                            .toList();
            return new Advance(
                    new ValidatorHistory(spec, transition, new Position(block.height(), state, root, appointing)),
                    steps);
        });
    }

    /** The certificate that this block completes, if it is the first one of its electorate. */
    private Optional<ValidatorStep.Certified> certified(
            Checkpoint source, Block block, Function<Hash, Optional<Block>> blocks) {
        if (source.equals(votes().finalised())) {
            return Optional.empty();
        }
        Slot target = source.slot().plus(spec.voting().checkpointSlots());
        Electorate electorate = votes().votersAt(target);
        if (electorate.root().equals(position.certified())) {
            return Optional.empty();
        }
        List<Vote> cast = new ArrayList<>();
        Optional<Block> at = Optional.of(block);
        while (at.isPresent() && spec.slotAt(at.get().header().timeMillis()).isAfter(target)) {
            at.get().votes().cast().stream()
                    .filter(vote ->
                            vote.source().equals(source) && vote.target().slot().equals(target))
                    .forEach(cast::add);
            at = blocks.apply(at.get().header().parent());
        }
        return at.map(found -> new ValidatorStep.Certified(
                        found.header(), Certificate.of(cast.get(0).content(), electorate, cast)))
                .filter(step -> step.certificate().fitsAMessage());
    }

    private boolean tookEffect(Recovery recovery, BranchFinality after) {
        boolean isApproved = recovery.isEnoughFor(spec.voting().operators())
                || spec.membership().isOn()
                        && administrators(recovery) >= spec.membership().adminsNeeded();
        return isApproved
                && recovery.content().network().equals(spec.id())
                && recovery.content().rulesId() == spec.rulesId()
                && recovery.content().lastFinal().equals(votes().finalised())
                && recovery.content().absent().stream().anyMatch(key -> votes().mayVote(key) && !after.mayVote(key));
    }

    private long administrators(Recovery recovery) {
        return recovery.approvals().stream()
                .filter(approval -> Members.status(position.state().accounts()::account, approval.operator())
                        .is(MemberRole.ADMIN))
                .count();
    }

    /** The first appointment of each administrator; none if founders have signed. */
    private List<RoleDecision> appointments(Recovery recovery, Function<Hash, Optional<Block>> blocks) {
        Set<PublicKey> known = new LinkedHashSet<>(spec.membership().admins());
        if (recovery.approvals().stream().allMatch(approval -> known.contains(approval.operator()))) {
            return List.of();
        }
        List<RoleDecision> first = new ArrayList<>();
        for (Hash id : position.appointing()) {
            for (RoleDecision appointment : blocks.apply(id).stream()
                    .flatMap(ValidatorHistory::appointments)
                    .toList()) {
                if (first.size() < APPOINTMENTS_MAX && known.add(appointment.member())) {
                    first.add(appointment);
                }
            }
        }
        return first;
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

package org.kindling.peer.lab.invariant;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.peer.lab.invariant.Invariants.NewTips;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * INV-003: the balances of all accounts, less their debts, add up to the issued supply. Without validators this is the
 * genesis supply plus one reward for each block; with validators their vote rewards are added and slashed stake is
 * deducted.
 *
 * <p>Checked once for each block. Rationale: INV-002 ensures that all peers have the same state after it.
 */
final class SupplyConserved implements Invariant {
    private final NetworkSpec spec;
    private final List<Address> addresses;
    private final Set<Hash> checked = new HashSet<>();

    /** @param addresses all addresses that can hold units in this run; grows as peers are added */
    SupplyConserved(NetworkSpec spec, List<Address> addresses) {
        this.spec = spec;
        this.addresses = addresses;
    }

    @Override
    public String name() {
        return "INV-003 supply is conserved";
    }

    @Override
    public Optional<String> afterStep(ObservedStep observedStep) {
        return NewTips.in(observedStep).flatMap(this::check);
    }

    private long scheduled(Height height) {
        return Math.addExact(
                spec.genesisSupply().units(),
                Math.multiplyExact(spec.blockReward().units(), height.value()));
    }

    private Optional<String> check(PeerView view) {
        PeerView.Head head = view.head();
        if (!checked.add(head.block())) {
            return Optional.empty();
        }
        StateView state = view::account;
        long total = 0;
        long debts = 0;
        for (Address address : addresses) {
            total = Math.addExact(total, view.account(address).balance().units() - state.debt(address));
            debts += state.debt(address);
        }
        if (debts != state.debts()) {
            return Optional.of(
                    "has debts of " + debts + " units at height " + head.height() + ", not " + state.debts());
        }
        long expected = spec.voting().isOn() ? view.supply().units() : scheduled(head.height());
        return total == expected
                ? Optional.empty()
                : Optional.of("has " + total + " units at height " + head.height() + ", expected " + expected);
    }
}

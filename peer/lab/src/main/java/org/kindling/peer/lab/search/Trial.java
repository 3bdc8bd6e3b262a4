package org.kindling.peer.lab.search;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.state.StateTransition;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.lab.scenario.rules.Powers;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.KeyRecovery;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;

/**
 * A copy of a state, on which transactions are tried without a network. The rules of the state look at who has signed,
 * but verify no signature, so none is computed.
 */
final class Trial {
    static final Signature UNVERIFIED = Signature.of(new byte[Signature.SIZE]);

    private static final Height HEIGHT = Height.of(1);

    private final NetworkSpec spec;
    private final NetworkId network;
    private final StateTransition rules;
    private StateTrie state;

    Trial(NetworkSpec spec, StateTrie state) {
        this(spec, spec.id(), new StateTransition(spec), state);
    }

    private Trial(NetworkSpec spec, NetworkId network, StateTransition rules, StateTrie state) {
        this.spec = spec;
        this.network = network;
        this.rules = rules;
        this.state = state;
    }

    static List<Recovery.Approval> approvals(List<PublicKey> keys) {
        return keys.stream()
                .distinct()
                .sorted()
                .map(key -> new Recovery.Approval(key, UNVERIFIED))
                .toList();
    }

    Trial copy() {
        return new Trial(spec, network, rules, state);
    }

    NetworkSpec spec() {
        return spec;
    }

    NetworkId network() {
        return network;
    }

    StateView state() {
        return state;
    }

    /** The balance less the debt. */
    long net(PublicKey account) {
        Address address = Address.of(account);
        return state.account(address).balance().units() - state.debt(address);
    }

    /** The network runs for so long, without a pause. */
    Trial pass(Duration time) {
        state = state.with(EntryKind.CLOCK.at(), new Account(Amount.ZERO, state.clockMillis() + time.toMillis()));
        return this;
    }

    Payload recovery(PublicKey account, Signers next, List<PublicKey> approving) {
        long sequence = state.keys(Address.of(account)).map(KeyStatus::sequence).orElse(0L);
        return new PayloadV2.RecoverKeys(
                new KeyRecovery(new KeyRecovery.Content(network, account, sequence, next), approvals(approving)));
    }

    Payload decision(PublicKey member, Optional<MemberRole> role, boolean isNotice, List<PublicKey> approving) {
        return new Payload.ChangeMember(new MemberChange(
                new MemberChange.Content(
                        network, member, role, state.member(member).sequence(), isNotice),
                approvals(approving)));
    }

    /** Whether the rules accept it from a key by itself; a claim is sent by its collector. */
    boolean sendAlone(PublicKey key, Payload payload) {
        PublicKey sender = payload instanceof Payload.Collect claim
                ? claim.order().collector().publicKey()
                : key;
        return apply(new Transaction(body(sender, payload, Optional.empty()), UNVERIFIED));
    }

    /** The same for an account, if these keys are enough of its present signers. */
    boolean send(PublicKey account, List<PublicKey> keys, Payload payload) {
        return send(new Powers.Seat(account, state.signers(account)), keys, payload);
    }

    /** The same with any signers; the first of the keys sign. */
    boolean send(Powers.Seat seat, List<PublicKey> keys, Payload payload) {
        Signers signers = seat.signers();
        List<PublicKey> signing = keys.stream()
                .distinct()
                .filter(signers.keys()::contains)
                .limit(signers.needed())
                .toList();
        return signing.size() == signers.needed()
                && apply(new Transaction(body(seat.account(), payload, Optional.of(signers)), approvals(signing)));
    }

    private TransactionBody body(PublicKey sender, Payload payload, Optional<Signers> signers) {
        return new TransactionBody(
                network,
                spec.rulesId(),
                sender,
                state.account(Address.of(sender)).nonce(),
                Amount.ZERO,
                HEIGHT,
                payload,
                signers);
    }

    private boolean apply(Transaction transaction) {
        if (rules.apply(state, HEIGHT, transaction.sender(), List.of(transaction))
                instanceof StateTransition.Result.Moved moved) {
            state = moved.state();
            return true;
        }
        return false;
    }
}

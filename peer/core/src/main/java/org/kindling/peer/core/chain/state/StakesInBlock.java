package org.kindling.peer.core.chain.state;

import java.util.Optional;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.peer.core.chain.trie.StateChanges;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.protocol.Fault;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.MemberRole;

/**
 * Tracks stakes and members while a block is assembled.
 *
 * <p>Rationale: two transactions may each be valid after the parent and conflict with each other: a stake of ten can be
 * unstaked only once, and an invitation may admit only one member. The number of stake changes that wait for finality
 * is limited, too.
 */
public final class StakesInBlock {

    private final PayloadRules rules;
    private final StakeChanges changes = new StakeChanges();
    private final StateChanges accounts;
    private final Height height;
    private final int changesMax;

    /**
     * @param before the accounts after the parent
     * @param height height of the new block
     * @param changesMax the number of validators whose stakes the block may change
     */
    public StakesInBlock(PayloadRules rules, StateTrie before, Height height, int changesMax) {
        this.rules = rules;
        this.accounts = new StateChanges(before);
        this.height = height;
        this.changesMax = changesMax;
    }

    /**
     * Adds a transaction, unless the stakes after the earlier ones do not allow it; its cost is not checked here.
     *
     * @return whether it was added
     */
    public boolean take(Transaction transaction) {
        boolean isAllowed = fault(transaction).isEmpty() && hasRoomFor(transaction);
        if (isAllowed) {
            rules.apply(accounts, changes, transaction, height);
        }
        return isAllowed;
    }

    /**
     * As {@link #take}, if the sender can pay for it. What the added ones have paid counts only with
     * {@link Feature#BOOKS}, where it decides whether a write-off is valid.
     */
    public boolean takePaid(Transaction transaction) {
        boolean isAllowed = !accounts.funds(transaction).balance().isLessThan(transaction.cost())
                && fault(transaction).isEmpty()
                && hasRoomFor(transaction);
        if (isAllowed) {
            accounts.debit(transaction.sender(), transaction.cost());
            if (accounts.has(Feature.BOOKS)) {
                PayloadRules.paymentsOf(transaction)
                        .forEach(payment -> accounts.credit(payment.to(), payment.amount()));
            }
            rules.apply(accounts, changes, transaction, height);
        }
        return isAllowed;
    }

    /** The nonce of an account before the block. */
    public long firstNonce(Address sender) {
        return accounts.number(sender);
    }

    /** The fault of a transaction after the added ones, apart from its cost; empty if it has none. */
    public Optional<Fault> fault(Transaction transaction) {
        return rules.fault(accounts, transaction, height);
    }

    private boolean hasRoomFor(Transaction transaction) {
        Payload payload = transaction.body().payload();
        boolean changesStake = switch (PayloadKind.of(payload)) {
            case STAKE, UNSTAKE, CHANGE_MEMBER, READY -> true;
            case JOIN ->
                ((Payload.Join) payload).credential().grant().content().role().includes(MemberRole.VALIDATOR);
            case TRANSFER,
                    INSCRIPTION,
                    NOTARISATION,
                    WITHDRAWAL,
                    EXCLUSION,
                    SET_KEYS,
                    RECOVER_KEYS,
                    RENEW_SECRET,
                    RENAME,
                    INHERIT,
                    BOOKING,
                    ASK,
                    ANSWER,
                    COLLECT,
                    CONFIGURE,
                    COSIGN,
                    PLEDGING -> false;
        };
        return !changesStake || changes.validators() < changesMax;
    }
}

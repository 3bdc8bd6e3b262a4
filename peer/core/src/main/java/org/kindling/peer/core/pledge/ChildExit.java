package org.kindling.peer.core.pledge;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.core.chain.entry.ChildAccount;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.chain.register.SentPayments;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.AccountPath;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.Letter;

/** Brings the balances of a child into its parent, from the state whose root the parent has stored. */
public final class ChildExit {
    /** Leaves room for the rest of the transaction. */
    private static final int BYTES_MAX = Transaction.BYTES_MAX - 1_024;

    private static final int BALANCE_BYTES = 80;
    private static final int APPROVAL_BYTES = 104;

    private ChildExit() {}

    /**
     * The answer of a child to a parent that has decided.
     *
     * @param parent the child's side of the partnership
     * @param sent all payments of the child
     * @param state with the root that the wish names, after the block at this height
     * @param choices the later ones of an account count if the parent refuses the earlier ones; at most {@link
     *     Letter#BALANCES_MAX}
     */
    public static Letter letter(
            PledgeRegister.Partner parent,
            SentPayments sent,
            StateTrie state,
            Height height,
            Letter.Wish wish,
            List<PledgeAct.Choice> choices) {
        List<Remittance.Batch> batches = sent.batches(wish.received(), height, Letter.BATCHES_MAX);
        Set<Address> entries = new LinkedHashSet<>(Letters.entries(parent.pledge(), batches));
        List<PledgeAct.Balance> balances = new ArrayList<>();
        for (PledgeAct.Choice choice : choices) {
            Amount balance = ChildAccount.in(state, choice.account()).balance();
            if (!balance.isZero()) {
                balances.add(new PledgeAct.Balance(choice, balance));
                entries.addAll(ChildAccount.entries(state, choice.account()));
            }
        }
        return new Letter(
                parent.pledge(),
                parent.open().password(),
                Letters.wish(state, parent),
                Evidence.of(entries.stream()
                        .map(entry -> state.proof(entry).pathOf(entry))
                        .toList()),
                batches,
                balances);
    }

    /** As many balances of such an answer as fit a claim; it leaves out those that the parent would not pay. */
    static Optional<PledgeAct> next(StoredPartner parent, Letter letter, SignatureRule rule) {
        Hash root = parent.root();
        Map<Address, AccountPath> given = new LinkedHashMap<>();
        letter.evidence().accounts().forEach(path -> given.put(path.address(), path));
        Map<PublicKey, PledgeAct.Balance> balances = new LinkedHashMap<>();
        Set<AccountPath> paths = new LinkedHashSet<>();
        long units = parent.available();
        int bytes = 0;
        for (PledgeAct.Balance balance : letter.balances()) {
            PledgeAct.Choice choice = balance.choice();
            if (parent.hasExited(choice.account()) || balances.containsKey(choice.account())) {
                continue;
            }
            List<AccountPath> read = new ArrayList<>();
            boolean isPaid = ChildAccount.proven(
                            address -> Optional.ofNullable(given.get(address)).filter(read::add),
                            root,
                            choice.account())
                    .filter(account ->
                            account.balance().equals(balance.amount()) && account.hasMade(choice, parent.state()))
                    .isPresent();
            int size = Evidence.of(read).encoded().size()
                    + BALANCE_BYTES
                    + APPROVAL_BYTES * choice.approvals().size();
            if (isPaid
                    && balance.amount().units() <= units
                    && size <= BYTES_MAX
                    && choice.isTrulySigned(parent.pledge(), rule)) {
                if (bytes + size > BYTES_MAX || balances.size() == PledgeAct.Exit.BALANCES_MAX) {
                    break;
                }
                balances.put(choice.account(), balance);
                paths.addAll(read);
                units -= balance.amount().units();
                bytes += size;
            }
        }
        return balances.isEmpty()
                ? Optional.empty()
                : Optional.of(new PledgeAct.Exit(
                        parent.pledge(),
                        List.copyOf(balances.values()),
                        Evidence.of(List.copyOf(paths)).encoded()));
    }
}

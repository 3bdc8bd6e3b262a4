package org.kindling.peer.core.pledge;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.core.chain.entry.ChildAccount;
import org.kindling.peer.core.chain.entry.StateView;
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
import org.kindling.protocol.ledger.Pledge;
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

    private static final int RESTS_OF_SILENCE = 3;
    private static final long LATE_MILLIS = 60_000;

    private ChildExit() {}

    /** When the validators of a child are evidently gone, if its last final block has this time. */
    public static long goneMillis(long blockMillis, long restMillis) {
        return blockMillis + RESTS_OF_SILENCE * restMillis + LATE_MILLIS;
    }

    /**
     * The answer of a child to a parent that has decided.
     *
     * @param parent the child's side of the partnership
     * @param sent all payments of the child
     * @param state with the root that the wish names, after the block at this height
     * @param choices the later ones of an account count if the parent refuses the earlier ones; at most {@link
     *     Letter#BALANCES_MAX}
     * @param unnamed accounts whose keys the child does not know; their paths are for {@link #named}
     */
    public static Letter letter(
            PledgeRegister.Partner parent,
            SentPayments sent,
            StateTrie state,
            Height height,
            Letter.Wish wish,
            List<PledgeAct.Choice> choices,
            List<Address> unnamed) {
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
        StateView noting = address -> {
            entries.add(address);
            return state.account(address);
        };
        for (Address account : unnamed) {
            entries.add(account);
            noting.keys(account);
            noting.treasury();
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

    /** The balances that an answer proves without naming their keys. */
    public static Map<Address, Amount> unnamed(Letter letter, Hash root) {
        Set<Address> named = new LinkedHashSet<>();
        letter.balances().forEach(each -> named.add(Address.of(each.choice().account())));
        Map<Address, Amount> balances = new LinkedHashMap<>();
        letter.evidence().accounts().stream()
                .filter(path -> !named.contains(path.address()))
                .forEach(path -> path.verify(root)
                        .filter(account -> !account.balance().isZero())
                        .ifPresent(account -> balances.put(path.address(), account.balance())));
        return balances;
    }

    /** The answer with a claim for each of those balances that belongs to one of these keys. */
    public static Letter named(Letter letter, Hash root, List<PublicKey> keys) {
        Map<Address, Amount> unnamed = unnamed(letter, root);
        List<PledgeAct.Balance> balances = new ArrayList<>(letter.balances());
        for (PublicKey key : keys) {
            Amount balance = unnamed.remove(Address.of(key));
            if (balance != null && balance.units() <= Pledge.TOTAL_MAX && balances.size() < Letter.BALANCES_MAX) {
                balances.add(new PledgeAct.Balance(PledgeAct.Choice.same(key), balance));
            }
        }
        return new Letter(
                letter.pledge(), letter.password(), letter.wish(), letter.evidence(), letter.batches(), balances);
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
                            choice.account(),
                            parent.state())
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

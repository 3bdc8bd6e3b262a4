package org.kindling.peer.core.chain;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.core.chain.entry.Mandates;
import org.kindling.peer.core.chain.payload.MemberRules;
import org.kindling.peer.core.chain.state.ActiveRules;
import org.kindling.peer.core.chain.state.GivenNames;
import org.kindling.peer.core.chain.state.PayloadRules;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.Credential;

/** One of two ledgers of a network, with its transactions since the last block that both have. */
public final class ConflictSide {
    private final NetworkSpec spec;
    private final Height shared;
    private final StateReplay replay;
    private final GivenNames names = new GivenNames();
    private final Map<Hash, Transaction> transactions = new LinkedHashMap<>();
    private final Map<Hash, BlockHeader> finalIn = new LinkedHashMap<>();
    private BlockHeader last;

    /** What becomes of a transaction if the other side goes on. */
    public enum Fate {
        /** It can never take effect there: its nonce is used, or it has expired. */
        VOID,
        /** It can still take effect there, so paying again could pay twice. */
        OPEN,
        /** It is void, and another transaction there pays the same amount between the same accounts. */
        REPEATED,
        /** It is open although it was repeated, so its sender should cancel it. */
        DUPLICATE
    }

    /**
     * One payment of a transfer, or another transaction, that is not final on the other side.
     *
     * @param block empty if it is not final on this side either
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public record Entry(Transaction transaction, Optional<Payment> payment, Optional<BlockHeader> block, Fate fate) {}

    private record Paid(Address sender, Payment payment) {}

    /** @param shared height of the last block that is final on both sides */
    public ConflictSide(NetworkSpec spec, Height shared) {
        this.spec = spec;
        this.shared = shared;
        this.replay = StateReplay.atGenesis(spec);
        this.last = Genesis.of(spec).block().header();
    }

    /** Adds a final block, from height 1 on; returns false if it does not follow the earlier ones. */
    public boolean add(Block block) {
        if (!replay.apply(block)) {
            return false;
        }
        last = block.header();
        for (Transaction transaction : block.transactions()) {
            names.add(transaction);
            if (block.height().isAbove(shared) && !Payloads.isSalt(transaction)) {
                transactions.put(transaction.id(), transaction);
                finalIn.put(transaction.id(), last);
            }
        }
        return true;
    }

    /** Adds, after all final blocks, a transaction that this side has accepted, unless those blocks have settled it. */
    public void addWaiting(Transaction transaction) {
        if (!isVoid(transaction) && !Payloads.isSalt(transaction)) {
            transactions.put(transaction.id(), transaction);
        }
    }

    public BlockHeader lastFinal() {
        return last;
    }

    public GivenNames names() {
        return names;
    }

    public MemberEntry status(PublicKey key) {
        return state().member(key);
    }

    /** Whether a key that is no member can join this side with this credential. */
    public boolean admits(PublicKey key, Credential credential, long nowMillis) {
        StateTrie now = ActiveRules.of(state()).opened(spec, state(), nowMillis);
        return new MemberRules(spec)
                .joinFault(now, key, credential, last.height().next())
                .isEmpty();
    }

    /** What is missing if the other side goes on, oldest first. Each payment there repeats at most one of these. */
    public List<Entry> missingOn(ConflictSide other) {
        Map<Paid, Integer> paidThere = new LinkedHashMap<>();
        other.transactions.forEach((id, transaction) -> {
            if (!transactions.containsKey(id)) {
                payments(transaction)
                        .forEach(payment -> paidThere.merge(new Paid(transaction.sender(), payment), 1, Integer::sum));
            }
        });
        List<Entry> missing = new ArrayList<>();
        transactions.forEach((id, transaction) -> {
            Optional<BlockHeader> block = Optional.ofNullable(finalIn.get(id));
            if (other.finalIn.containsKey(id) || block.isEmpty() && other.transactions.containsKey(id)) {
                return;
            }
            Fate alone = other.isVoid(transaction) ? Fate.VOID : Fate.OPEN;
            Fate repeated = alone == Fate.VOID ? Fate.REPEATED : Fate.DUPLICATE;
            if (payments(transaction).isEmpty()) {
                missing.add(new Entry(transaction, Optional.empty(), block, alone));
            }
            for (Payment payment : payments(transaction)) {
                boolean isRepeated = paidThere.merge(new Paid(transaction.sender(), payment), -1, Integer::sum) >= 0;
                missing.add(new Entry(transaction, Optional.of(payment), block, isRepeated ? repeated : alone));
            }
        });
        return missing;
    }

    /** The transfers that can be submitted to the other side unchanged: all their payments are {@link Fate#OPEN}. */
    public List<Transaction> openOn(ConflictSide other) {
        List<Entry> missing = missingOn(other);
        Map<Hash, Transaction> open = new LinkedHashMap<>();
        missing.forEach(entry -> open.put(entry.transaction().id(), entry.transaction()));
        missing.stream()
                .filter(entry -> entry.payment().isEmpty() || entry.fate() != Fate.OPEN)
                .forEach(entry -> open.remove(entry.transaction().id()));
        return List.copyOf(open.values());
    }

    /** Claims are left out: each side collects its orders by itself. */
    private static List<Payment> payments(Transaction transaction) {
        return PayloadKind.of(transaction) == PayloadKind.INHERIT ? List.of() : PayloadRules.paymentsOf(transaction);
    }

    private boolean isVoid(Transaction transaction) {
        return transaction.body().nonce()
                        < state().account(transaction.sender()).nonce()
                || Mandates.isExpired(state(), transaction, last.height().next());
    }

    private StateTrie state() {
        return replay.state().accounts();
    }
}

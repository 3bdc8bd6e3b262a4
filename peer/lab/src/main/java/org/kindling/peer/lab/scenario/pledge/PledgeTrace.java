package org.kindling.peer.lab.scenario.pledge;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;

/** What the blocks of one ledger say of a partnership. All its payments must differ, such as by their references. */
public final class PledgeTrace {
    private final List<Remittance> sent = new ArrayList<>();
    private final List<Remittance> arrived = new ArrayList<>();
    private final List<Remittance> returned = new ArrayList<>();
    private final List<PledgeAct.Balance> exits = new ArrayList<>();
    private long endMillis;
    private long returnMillis;
    private boolean hasSeenEnd;

    public PledgeTrace(Pledge pledge, List<Block> blocks) {
        for (Block block : blocks) {
            acts(block)
                    .filter(act -> act.pledge().equals(pledge))
                    .forEach(act -> add(act, block.header().timeMillis()));
        }
    }

    public static Stream<PledgeAct> acts(Block block) {
        return block.transactions().stream()
                .flatMap(transaction -> Payloads.pledgeAct(transaction.body().payload()).stream());
    }

    private void add(PledgeAct act, long millis) {
        if (act instanceof PledgeAct.Send send) {
            sent.add(send.payment());
        } else if (act instanceof PledgeAct.Withdraw taken) {
            sent.add(taken.payment());
        } else if (act instanceof PledgeAct.Report report) {
            arrived.addAll(report.batch().payments());
            hasSeenEnd |= report.seen().status().hasEnded();
        } else if (act instanceof PledgeAct.Return back) {
            returnMillis = returned.isEmpty() ? millis : returnMillis;
            returned.addAll(back.batch().payments());
        } else if (act instanceof PledgeAct.Exit exit) {
            exits.addAll(exit.balances());
        } else if (act instanceof PledgeAct.End) {
            endMillis = millis;
        }
    }

    /** When a member has ended it; 0 if none has. */
    public long endMillis() {
        return endMillis;
    }

    /** When the first payment came back; 0 if none has. */
    public long returnMillis() {
        return returnMillis;
    }

    /** Whether the last word of the other ledger was reported. */
    public boolean hasSeenEnd() {
        return hasSeenEnd;
    }

    /** The payments of this ledger that have neither arrived at the other nor come back. */
    public List<Remittance> missing(PledgeTrace other) {
        return sent.stream()
                .filter(payment -> !other.arrived.contains(payment) && !returned.contains(payment))
                .toList();
    }

    /** Those that have done both. */
    public List<Remittance> doubled(PledgeTrace other) {
        return returned.stream().filter(other.arrived::contains).toList();
    }

    /** Whether the other ledger has paid just the first payments of this one, each once. */
    public boolean explains(PledgeTrace other) {
        return other.arrived.size() <= sent.size()
                && sent.subList(0, other.arrived.size()).equals(other.arrived);
    }

    /** The accounts of a child to which this parent has not paid exactly their balances. */
    public List<PublicKey> wronglyRepaid(List<PublicKey> accounts, ToLongFunction<Address> balances) {
        Map<PublicKey, Long> paid = new HashMap<>();
        exits.forEach(exit -> paid.merge(exit.choice().account(), exit.amount().units(), Long::sum));
        return accounts.stream()
                .filter(account -> paid.getOrDefault(account, 0L) != balances.applyAsLong(Address.of(account)))
                .toList();
    }
}

package org.kindling.peer.core.mempool;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.kindling.peer.core.chain.state.StakesInBlock;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.MemberChange;

/**
 * The members after the waiting decisions of administrators. Of decisions that exclude each other the first to arrive
 * takes effect.
 */
final class Outlook {
    private final StakesInBlock after;
    private final List<WaitingTransaction> effective = new ArrayList<>();

    /**
     * @param after the state at the head, which this changes
     * @param decisions in the order of their arrival, none behind a missing nonce
     */
    Outlook(StakesInBlock after, List<WaitingTransaction> decisions) {
        this.after = after;
        Map<Address, NavigableSet<Long>> nonces = new LinkedHashMap<>();
        for (WaitingTransaction decision : decisions) {
            nonces.computeIfAbsent(decision.sender(), sender -> new TreeSet<>()).add(decision.nonce());
        }
        List<WaitingTransaction> left = decisions;
        int taken = -1;
        while (effective.size() > taken) {
            taken = effective.size();
            List<WaitingTransaction> later = new ArrayList<>();
            for (WaitingTransaction decision : left) {
                NavigableSet<Long> open = nonces.getOrDefault(decision.sender(), new TreeSet<>());
                if (open.first() == decision.nonce() && after.take(decision.transaction())) {
                    open.pollFirst();
                    effective.add(decision);
                } else {
                    later.add(decision);
                }
            }
            left = later;
        }
    }

    /** The decisions that can all be included, in the order in which they can. */
    List<WaitingTransaction> effective() {
        return effective;
    }

    /** Why a transaction that is no decision cannot follow them; empty if it can. */
    Optional<Fault> faultOfOther(Transaction transaction) {
        return after.fault(transaction);
    }

    /** Why this decision cannot follow them; empty if it can. */
    Optional<Fault> fault(WaitingTransaction entry) {
        MemberChange.Content content = entry.decision().orElseThrow();
        Optional<MemberChange.Content> latest = effective.stream()
                .flatMap(waiting -> waiting.decision().stream())
                .filter(other -> other.member().equals(content.member()))
                .reduce((earlier, later) -> later);
        return after.fault(entry.transaction()).map(fault -> {
            if (fault != Fault.MEMBER_CHANGED_SINCE || latest.isEmpty()) {
                return fault;
            }
            if (latest.get().role().equals(content.role())) {
                return Fault.DECISION_WAITS;
            }
            return content.sequence() <= latest.get().sequence() ? Fault.DECISION_CONTRADICTED : fault;
        });
    }
}

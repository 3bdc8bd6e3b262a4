package org.kindling.peer.lab.scenario.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.proof.Evidence;

/** An auditor's notes about the accounts of a checked child, from the blocks of its parent. */
final class CheckedAudit {
    private final Map<Address, Long> balances = new HashMap<>();
    private final Map<Address, Long> spent = new HashMap<>();
    private final Map<Address, Address> owners = new HashMap<>();
    private final Map<Address, Notice> notices = new HashMap<>();
    private final Set<List<Object>> used = new HashSet<>();
    private final NetworkId child;
    private final BiConsumer<Boolean, String> expect;

    private record Notice(long total, long sinceMillis) {}

    CheckedAudit(NetworkId child, BiConsumer<Boolean, String> expect) {
        this.child = child;
        this.expect = expect;
    }

    void deposit(Remittance payment) {
        balances.merge(payment.payee(), payment.amount().units(), Long::sum);
        if (payment.payee().equals(payment.payer())) {
            owners.putIfAbsent(payment.payee(), payment.payee());
        }
    }

    void leave(PublicKey sender, PledgeAct.Leave act, long now) {
        Address account = Address.of(act.choice().account());
        Address owner = owners.computeIfAbsent(account, first -> act.choice().payee());
        expect.accept(List.of(account, owner).contains(Address.of(sender)), "a stranger claims an account");
        if (act.total() > 0) {
            notices.put(account, new Notice(act.total(), now));
        }
    }

    /** Whether an account has a notice from before this time that is not served. */
    boolean waits(Address account, long millis) {
        Notice notice = notices.get(account);
        return notice != null && notice.sinceMillis() <= millis && spent.getOrDefault(account, 0L) < notice.total();
    }

    void report(PledgeAct.Report report, long now) {
        List<Remittance> sent = new ArrayList<>();
        for (Transaction each : Evidence.journal(report)) {
            TransactionBody body = each.body();
            PledgeAct act = Payloads.pledgeAct(body.payload()).orElse(null);
            if (act instanceof PledgeAct.Withdraw taken) {
                expect.accept(waits(taken.payment().payer(), now), "a withdrawal without a notice");
                payOwner(
                        taken.payment().payer(),
                        taken.payment().payee(),
                        taken.payment().amount());
                sent.add(taken.payment());
                continue;
            }
            expect.accept(
                    body.network().equals(child)
                            && SignatureRule.best().accepts(body.sender(), each.id(), each.signature()),
                    "units of a child move without their signature");
            expect.accept(
                    used.add(List.of(body.sender(), body.nonce()))
                            && Payloads.mark(body.payload()).stream()
                                    .allMatch(mark -> used.add(List.of(body.sender(), mark))),
                    "a payment of a child counts twice");
            debit(each.sender(), each.cost());
            if (act instanceof PledgeAct.Send send) {
                sent.add(send.payment());
            } else {
                Movement.of(body)
                        .forEach(paid -> balances.merge(paid.to(), paid.amount().units(), Long::sum));
            }
        }
        expect.accept(sent.equals(report.batch().payments()), "a report pays what no account has sent");
    }

    void payOwner(Address account, Address payee, Amount amount) {
        expect.accept(payee.equals(owners.get(account)), "a balance of a child does not go to its owner");
        debit(account, amount);
    }

    private void debit(Address account, Amount amount) {
        spent.merge(account, amount.units(), Long::sum);
        expect.accept(balances.merge(account, -amount.units(), Long::sum) >= 0, "an account of a child is overdrawn");
    }

    void compare(StoredPartner stored) {
        balances.forEach((account, units) ->
                expect.accept(stored.account(account).balance() == units, "the state has another balance in a child"));
        expect.accept(
                stored.isForfeited()
                        || balances.values().stream().mapToLong(units -> units).sum() == stored.held(),
                "the balances of a child are not the units of its pledge");
    }
}

package org.kindling.peer.lab.scenario.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Expiry;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.KeyRecovery;

/**
 * Reads a whole chain as an auditor would, with its own simple books: only the signers of an account use it, nothing
 * expired or above the quota is included, and each balance is the sum of its payments.
 */
public final class LedgerAudit {
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    private final NetworkSpec spec;
    private final Map<PublicKey, AccountKeys> keys = new HashMap<>();
    private final Map<PublicKey, KeyStatus.Pending> recoveries = new HashMap<>();
    private final Map<Day, Long> freeBytes = new HashMap<>();
    private final Map<Address, Long> balances = new LinkedHashMap<>();
    /** Their rewards are not in these books. */
    private final Set<Address> producers = new HashSet<>();

    private final List<String> findings = new ArrayList<>();
    private RuleSet rules;

    private record Day(PublicKey sender, long number) {}

    private LedgerAudit(NetworkSpec spec) {
        this.spec = spec;
        this.rules = spec.firstRules();
        spec.allocations().forEach(one -> balances.put(one.owner(), one.amount().units()));
    }

    /** Expects no finding in the chain of this peer, which must have all blocks. */
    public static void expectClean(ScenarioRun run, LabPeer peer) {
        PeerView view = peer.view().orElseThrow();
        LedgerAudit audit = new LedgerAudit(view.spec());
        for (long height = 1; height <= view.head().height().value(); height++) {
            audit.read(view.headerAt(Height.of(height))
                    .flatMap(header -> view.block(header.id()))
                    .orElseThrow());
        }
        run.simulation().peers().forEach(any -> audit.producers.add(any.plan().rewardTo()));
        run.simulation()
                .peers()
                .forEach(any ->
                        audit.producers.add(Address.of(any.plan().validator().publicKey())));
        audit.compareBalances(view);
        run.expect(audit.findings.isEmpty(), "the audit finds: " + audit.findings);
    }

    private void read(Block block) {
        long now = spec.beginOf(spec.slotAt(block.header().timeMillis()));
        for (Transaction transaction : block.transactions()) {
            TransactionBody body = transaction.body();
            AccountKeys present = keysOf(body.sender(), now);
            String where = " in block " + block.height();
            if (!body.payload().isFree()
                    && !present.signers().equals(body.signers().orElse(Signers.of(body.sender())))) {
                findings.add("other keys have signed" + where);
            }
            if (body.validUntil() instanceof Expiry.AtTime expiry && now > expiry.lastMillis()) {
                findings.add("an expired transaction" + where);
            }
            if (rules.quotaBytes() > 0
                    && body.fee().isZero()
                    && !body.payload().isFree()
                    && Payloads.exclusion(transaction).isEmpty()
                    && freeBytes.merge(
                                    new Day(body.sender(), now / DAY_MILLIS), (long) transaction.sizeBytes(), Long::sum)
                            > rules.quotaBytes()) {
                findings.add("a quota is exceeded" + where);
            }
            book(transaction, now);
        }
        block.votes().ruleChange().ifPresent(change -> rules = change.content().rules());
    }

    private AccountKeys keysOf(PublicKey account, long now) {
        AccountKeys set = keys.getOrDefault(account, new AccountKeys(Signers.of(account), 0));
        KeyStatus.Pending recovery = recoveries.get(account);
        return recovery == null || now < recovery.dueMillis()
                ? set
                : new AccountKeys(recovery.signers(), set.recoveryMillis());
    }

    private void book(Transaction transaction, long now) {
        TransactionBody body = transaction.body();
        balances.merge(
                transaction.sender(), -body.fee().plus(body.payload().units()).units(), Long::sum);
        Payload payload = body.payload();
        List<Payment> credited = switch (PayloadKind.of(payload)) {
            case TRANSFER -> ((Payload.Transfer) payload).payments();
            case INHERIT -> ((PayloadV2.Inherit) payload).part().balances();
            case WITHDRAWAL -> List.of(new Payment(transaction.sender(), ((Payload.Withdrawal) payload).amount()));
            case SET_KEYS -> {
                keys.put(body.sender(), ((PayloadV2.SetKeys) payload).keys());
                recoveries.remove(body.sender());
                yield List.of();
            }
            case RECOVER_KEYS -> {
                recover(((PayloadV2.RecoverKeys) payload).recovery().content(), now);
                yield List.of();
            }
            case INSCRIPTION,
                    NOTARISATION,
                    STAKE,
                    UNSTAKE,
                    EXCLUSION,
                    JOIN,
                    CHANGE_MEMBER,
                    READY,
                    RENEW_SECRET,
                    RENAME,
                    BOOKING,
                    ASK,
                    ANSWER,
                    COLLECT,
                    CONFIGURE,
                    COSIGN -> List.of();
        };
        credited.forEach(
                payment -> balances.merge(payment.to(), payment.amount().units(), Long::sum));
    }

    private void recover(KeyRecovery.Content content, long now) {
        AccountKeys present = keysOf(content.account(), now);
        if (present.recoveryMillis() == 0) {
            findings.add("a recovery that the owner has not chosen");
        }
        keys.put(content.account(), present);
        recoveries.put(content.account(), new KeyStatus.Pending(content.signers(), now + present.recoveryMillis()));
    }

    private void compareBalances(PeerView view) {
        balances.forEach((address, booked) -> {
            long held = view.account(address).balance().units();
            if (producers.contains(address) ? held < booked : held != booked) {
                findings.add(address + " has " + held + " units, and " + booked + " by its payments");
            }
        });
    }
}

package org.kindling.peer.lab.scenario.pledge;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.kindling.peer.core.chain.entry.CheckedAccount;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.proof.JournalPage;

/** What the validators of a checked child can put into a page: any signed payment, and all that a thief can sign. */
record Forgeries(StoredPartner victim, List<Transaction> signed, KeyPair thief, SplittableRandom random) {
    /** @param ledgers a peer of each ledger whose payments they know */
    static Forgeries of(StoredPartner victim, List<LabPeer> ledgers, KeyPair thief, SplittableRandom random) {
        return new Forgeries(
                victim,
                ledgers.stream()
                        .filter(LabPeer::isAlive)
                        .flatMap(peer -> SimulatedLedger.finalBlocks(peer).stream())
                        .flatMap(block -> block.transactions().stream())
                        .filter(JournalPage::pays)
                        .toList(),
                thief,
                random);
    }

    /** One page or none. It is short, because one refused transaction hides the others. */
    List<JournalPage> pages(NetworkSpec child) {
        if (signed.isEmpty() || random.nextInt(8) == 0) {
            return List.of();
        }
        Transaction first = next(child);
        List<Transaction> all = switch (random.nextInt(6)) {
            case 0 -> List.of(first, first);
            case 1 -> List.of(first, next(child));
            default -> List.of(first);
        };
        return List.of(
                new JournalPage(victim.journal().takenDigest(), victim.journal().taken(), all));
    }

    private Transaction next(NetworkSpec child) {
        Transaction real = signed.get(random.nextInt(signed.size()));
        CheckedAccount account = victim.account(real.sender());
        Address loot = Address.of(thief.publicKey());
        Amount all = Amount.of(Math.max(1, account.balance()));
        Remittance out = new Remittance(
                real.sender(), "", random.nextBoolean() ? loot : account.owner().orElse(loot), all, "");
        Payload theft = Payload.Transfer.to(loot, all);
        long nonce = account.nonce() + victim.account(loot).nonce();
        Function<Optional<Signers>, TransactionBody> ofVictim = signers -> new TransactionBody(
                child.id(),
                child.rulesId(),
                real.body().sender(),
                nonce,
                Amount.ZERO,
                real.body().expiry(),
                theft,
                signers);
        Function<Payload, Transaction> ofThief = payload -> new TransactionBody(
                        child.id(),
                        child.rulesId(),
                        thief.publicKey(),
                        nonce,
                        Amount.ZERO,
                        real.body().expiry(),
                        payload)
                .sign(thief);
        return switch (random.nextInt(9)) {
            case 0 -> new Transaction(ofVictim.apply(Optional.empty()), real.signature());
            case 1 -> ofVictim.apply(Optional.of(Signers.of(thief.publicKey()))).sign(thief);
            case 2 -> ofThief.apply(Payload.Transfer.to(real.sender(), all));
            case 3 -> ofThief.apply(Payload.Pledging.of(new PledgeAct.Send(victim.pledge(), out, "")));
            case 4 -> ofThief.apply(Payload.Pledging.of(new PledgeAct.Withdraw(victim.pledge(), out)));
            // A replay, a payment in the parent, or one that passes over earlier ones.
            default -> real;
        };
    }
}

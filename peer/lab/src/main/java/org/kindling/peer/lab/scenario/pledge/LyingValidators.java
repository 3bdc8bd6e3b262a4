package org.kindling.peer.lab.scenario.pledge;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.chain.register.SentPayments;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.proof.AccountPath;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.JournalPage;
import org.kindling.protocol.proof.ValidatorStep;

/** The validators of a ledger sign a state of their choosing, and an accomplice reports it to the other ledger. */
public final class LyingValidators {
    private final List<KeyPair> keys;
    private final KeyPair thief;
    private final Address accomplice;
    private final SplittableRandom random;

    public LyingValidators(List<KeyPair> keys, KeyPair thief, SplittableRandom random) {
        this.keys = keys;
        this.thief = thief;
        this.accomplice = Address.of(thief.publicKey());
        this.random = random;
    }

    /**
     * The state confirms any payments, and has one of just as much as the pledge can pay, a unit more, or any amount.
     * That of a checked child mostly has {@link Forgeries} instead.
     *
     * @param liar a peer of the lying ledger
     * @param at a peer of the victim
     */
    public void lie(LabPeer liar, SimulatedLedger victim, LabPeer at, Pledge pledge) {
        Optional<PledgeRegister.Partner> partner = victim.register(at).partner(pledge);
        Optional<ValidatorStep.Certified> trusted =
                partner.flatMap(known -> known.trusted().finality());
        if (trusted.isEmpty()) {
            return;
        }
        StoredPartner stored = SimulatedLedger.state(at).partner(pledge);
        SentPayments outbox = partner.orElseThrow().outbox();
        int count = random.nextInt(outbox.payments().size() + 1);
        long confirmed =
                count == 0 ? outbox.before() : outbox.payments().get(count - 1).total();
        long most = stored.available() + confirmed - stored.confirmed();
        long units = List.of(most, most + 1, stored.held() + 1, random.nextLong(Math.max(0, most) + 2))
                .get(random.nextInt(4));
        Remittance invented = new Remittance(accomplice, "", accomplice, Amount.of(Math.max(1, units)), "");
        List<JournalPage> pages = stored.isChecked()
                ? Forgeries.of(stored, List.of(liar, at), thief, random)
                        .pages(liar.plan().spec())
                : List.of();
        List<Remittance> paid = pages.isEmpty() || random.nextInt(8) == 0
                ? List.of(invented)
                : pages.get(0).remittances();
        Remittance.Batch batch = new Remittance.Batch(stored.inbox(), stored.received(), paid);
        boolean ends = random.nextInt(stored.isChecked() ? 16 : 4) == 0;
        Partnership.Status status =
                new Partnership.Status(ends ? Partnership.Stage.ENDING : Partnership.Stage.OPEN, confirmed);
        boolean pays = !paid.isEmpty() && (!ends || random.nextBoolean());
        Map<Address, Long> entries = new LinkedHashMap<>();
        entries.put(Evidence.statusOf(pledge), status.stored());
        pages.forEach(page -> entries.put(page.endOf(pledge), page.after()));
        if (pays && pages.isEmpty()) {
            entries.put(Evidence.endOf(pledge, batch), batch.after());
        }
        boolean isChecked = stored.isChecked() && (!pages.isEmpty() || random.nextBoolean());
        if (isChecked) {
            entries.put(JournalPage.lengthOf(pledge), stored.journal().taken() + random.nextInt(4));
        }
        StateTrie state = stateWith(entries);
        ValidatorStep.Certified step = certified(trusted.get(), state.root(), liar);
        List<AccountPath> paths = entries.keySet().stream()
                .map(entry -> state.proof(entry).pathOf(entry))
                .toList();
        PledgeAct.Sighting seen = new PledgeAct.Sighting(
                state.root(), Optional.of(Evidence.anchor(step)), step.target().timeMillis(), status);
        Bytes evidence = new Evidence(
                        Optional.empty(), List.of(step), Optional.of(step.target()), paths, isChecked, pages)
                .encoded();
        Hash digest = outbox.digestAt(confirmed).orElseThrow();
        SimulatedLedger.force(
                at, new PledgeAct.Report(pledge, seen, digest, pays ? batch : Remittance.Batch.NONE, evidence));
    }

    private static StateTrie stateWith(Map<Address, Long> entries) {
        StateTrie state = StateTrie.EMPTY;
        for (Map.Entry<Address, Long> entry : entries.entrySet()) {
            state = state.with(entry.getKey(), new Account(Amount.ZERO, entry.getValue()));
        }
        return state;
    }

    /** A block of the present time with this state, which is its own source and target. */
    private ValidatorStep.Certified certified(ValidatorStep.Certified trusted, Hash root, LabPeer liar) {
        long now = liar.simulation().now().toEpochMilli();
        BlockHeader header = new BlockHeader(trusted.target().fields().with(to -> {
            to.stateRoot = root;
            to.timeMillis = now;
        }));
        Vote.Content real = trusted.certificate().content();
        Slot slot = liar.plan().spec().slotAt(now);
        Vote.Content content = new Vote.Content(
                real.network(),
                real.rulesId(),
                new Checkpoint(slot, header.id()),
                new Checkpoint(slot.plus(1), header.id()));
        Electorate electorate = trusted.certificate().electorate();
        List<Vote> votes = keys.stream()
                .filter(key -> electorate.contains(key.publicKey()))
                .map(content::sign)
                .toList();
        return new ValidatorStep.Certified(header, Certificate.of(content, electorate, votes));
    }
}

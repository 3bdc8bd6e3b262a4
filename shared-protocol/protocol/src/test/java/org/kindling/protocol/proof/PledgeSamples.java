package org.kindling.protocol.proof;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.protocol.Samples;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.ledger.Voting;

/** Tabs and partnerships. Key 1 pays, and key 2 is paid. The other ledger is that of {@link ProofSamples}. */
public final class PledgeSamples {
    public static final Tab TAB = new Tab(
            Samples.key(1).publicKey(),
            Samples.address(2),
            Samples.key(3).publicKey(),
            Amount.of(4_000),
            Samples.NOW_MILLIS,
            Tab.NOTICE_MILLIS,
            77);
    public static final Cheque CHEQUE = Cheque.sign(TAB.id(), Amount.of(750), Amount.of(250), Samples.key(3));

    private static final Remittance PAYMENT =
            new Remittance(Samples.address(1), "Zoë", Samples.address(2), Amount.of(1_200), "Regatta");
    private static final Remittance.Batch BATCH = new Remittance.Batch(Samples.hash(31), 500, List.of(PAYMENT));
    private static final PledgeAct.Contact CONTACT =
            new PledgeAct.Contact(List.of(new WalletUrl("https://club.example")));

    private PledgeSamples() {}

    public static Introduction introduction() {
        return new Introduction(
                Evidence.of(new ProofSamples(Voting.Stall.WAIT).charter, Optional.empty()),
                Samples.address(4),
                CONTACT,
                Amount.of(50_000),
                Partnership.NOTICE_MILLIS,
                Samples.hash(32));
    }

    public static PledgeAct.Open open() {
        return introduction().accept(Charter.of(Samples.spec()), "rowing");
    }

    /** From the founders through a change and an exclusion with its evidence. */
    static PledgeAct.Follow follow() {
        LedgerProof proof = ProofSamples.everything();
        List<ValidatorStep> steps = new ArrayList<>(proof.steps());
        steps.add(proof.finality().orElseThrow());
        return new PledgeAct.Follow(
                open().terms(),
                Evidence.anchor(introduction().evidence().trust()),
                Evidence.anchor(proof.finality().orElseThrow()),
                new Evidence(proof.charter(), steps, Optional.empty(), List.of()).encoded());
    }

    private static PledgeAct.Balance balance() {
        Hash digest = PledgeAct.Choice.digest(open().pledge(), TAB.payer(), TAB.payee());
        Recovery.Approval approval =
                new Recovery.Approval(TAB.payer(), Samples.key(1).sign(digest));
        return new PledgeAct.Balance(
                new PledgeAct.Choice(TAB.payer(), TAB.payee(), List.of(approval)), Amount.of(2_550));
    }

    /** Well formed; its path is not that of a status. */
    public static Letter letter() {
        LedgerProof proof = ProofSamples.withoutEvidence();
        return new Letter(
                open().pledge(),
                open().password(),
                new Letter.Wish(Slot.of(9), Samples.hash(33), 500, Optional.of(Samples.hash(34))),
                new Evidence(
                        Optional.empty(),
                        List.of(proof.finality().orElseThrow()),
                        Optional.of(proof.header()),
                        proof.accounts()),
                List.of(BATCH),
                List.of(balance()));
    }

    /** The same from a checked child, with a payment and a withdrawal. */
    public static Letter checkedLetter() {
        Evidence plain = letter().evidence();
        JournalPage page = new JournalPage(
                Samples.hash(36),
                7,
                List.of(Samples.signed(3, Payload.Transfer.to(TAB.payee(), Amount.of(250))), acts().get("withdraw")));
        return new Letter(
                open().pledge(),
                open().password(),
                new Letter.Wish(Slot.of(9), Samples.hash(33), 500, Optional.empty(), 2),
                new Evidence(
                        plain.charter(),
                        plain.steps(),
                        plain.header(),
                        plain.accounts(),
                        /* isChecked= */ true,
                        List.of(page)),
                List.of(),
                List.of());
    }

    /** One transaction of each act, by its word. */
    public static Map<String, Transaction> acts() {
        Pledge pledge = open().pledge();
        Evidence evidence = letter().evidence();
        PledgeAct.Sighting seen = new PledgeAct.Sighting(
                Samples.hash(34),
                evidence.finality().map(Evidence::anchor),
                Samples.NOW_MILLIS,
                new Partnership.Status(Partnership.Stage.OPEN, 300));
        Map<String, Transaction> all = new LinkedHashMap<>();
        for (PledgeAct act : List.of(
                new PledgeAct.OpenTab(TAB),
                new PledgeAct.Notice(TAB),
                new PledgeAct.Settle(TAB, 500, Optional.of(CHEQUE), /* closes= */ true),
                open(),
                new PledgeAct.Locate(pledge, CONTACT),
                new PledgeAct.Send(pledge, PAYMENT, "Ben"),
                follow(),
                new PledgeAct.Report(pledge, seen, Samples.hash(35), BATCH, evidence.encoded()),
                new PledgeAct.End(pledge),
                new PledgeAct.Return(pledge, BATCH),
                new PledgeAct.Exit(
                        pledge,
                        List.of(balance()),
                        Evidence.of(evidence.accounts()).encoded()),
                new PledgeAct.Release(pledge, Samples.address(1), Amount.of(49_000)),
                new PledgeAct.Leave(pledge, balance().choice(), 2_550),
                new PledgeAct.Withdraw(
                        pledge, new Remittance(Samples.address(1), "", TAB.payee(), Amount.of(2_550), "")))) {
            all.put(act.word(), Samples.signed(21 + all.size(), Payload.Pledging.of(act)));
        }
        KeyPair collector = TAB.pledge().collector();
        Payload free = Payload.Pledging.free(new PledgeAct.Settle(TAB, 0, Optional.of(CHEQUE), /* closes= */ false));
        all.put(
                "settle",
                new TransactionBody(
                                Samples.spec().id(),
                                Samples.spec().rulesId(),
                                collector.publicKey(),
                                0,
                                Amount.ZERO,
                                Height.of(Samples.NOW_MILLIS),
                                free)
                        .sign(collector));
        return all;
    }
}

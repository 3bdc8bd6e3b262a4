package org.kindling.peer.core.pledge;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.JournalPage;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.Letter;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.StepSelection;
import org.kindling.protocol.proof.Trust;
import org.kindling.protocol.proof.ValidatorStep;

/** Writes what a peer tells the other ledger of a partnership. */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public final class Letters {
    /** What a report needs besides its page and its certificate: three paths, which may be masked, and a header. */
    private static final int REPORT_BYTES = 10 << 10;

    private Letters() {}

    /**
     * The payments and the pages that a letter or a report carries.
     *
     * @param tips the entries that {@link TheirHistory} reads; none in a report
     */
    public record Content(
            PledgeRegister.Partner partner,
            List<Remittance.Batch> batches,
            List<JournalPage> pages,
            List<Address> tips) {
        /** The entries that the proof of a letter needs. */
        public List<Address> entries() {
            return Stream.concat(reportEntries().stream(), tips.stream())
                    .distinct()
                    .toList();
        }

        List<Address> reportEntries() {
            List<Address> all = new ArrayList<>(Letters.entries(partner.pledge(), batches));
            if (partner.isChecked()) {
                all.add(JournalPage.lengthOf(partner.pledge()));
            }
            pages.forEach(page -> all.add(page.endOf(partner.pledge())));
            return all;
        }
    }

    /**
     * The content of a letter. The withdrawals of a checked child follow from its pages.
     *
     * @param wish from the latest letter of the other ledger
     * @param last proves a block final
     * @param most batches and pages together
     */
    public static Content content(
            PledgeRegister.Partner partner, Optional<Letter.Wish> wish, LedgerProof last, int most) {
        Height height = last.header().height();
        int room = Math.min(
                partner.isChecked() ? most - 1 : most,
                Letter.BATCHES_MAX - tips(partner, /* continues= */ false).size());
        List<Remittance.Batch> batches = partner.isChecked() && partner.open().role() == Partnership.Role.CHILD
                ? List.of()
                : partner.outbox().batches(wish.map(Letter.Wish::received).orElse(0L), height, room);
        int bytes = Transaction.BYTES_MAX
                - REPORT_BYTES
                - last.finality().map(step -> ProofCodec.encode(step).length).orElse(0);
        boolean continues = !batches.isEmpty()
                && wish.stream()
                        .anyMatch(
                                theirs -> theirs.received() >= partner.outbox().before());
        return new Content(
                partner,
                batches,
                partner.journal().pages(wish.map(Letter.Wish::taken), height, bytes, room - batches.size()),
                tips(partner, continues));
    }

    /** @param continues whether the letter has the next payments, which show what was sent before them */
    private static List<Address> tips(PledgeRegister.Partner partner, boolean continues) {
        StoredPartner any = new StoredPartner(StateTrie.EMPTY, partner.pledge());
        List<Address> journal = partner.isChecked() ? any.journal().tips().all() : List.of();
        List<Address> payments =
                continues ? List.of(any.tips().takenDigest()) : any.tips().all();
        return Stream.concat(payments.stream(), journal.stream()).toList();
    }

    /** The entries that prove the status and these payments. */
    public static List<Address> entries(Pledge pledge, List<Remittance.Batch> batches) {
        return Stream.concat(
                        Stream.of(Evidence.statusOf(pledge)),
                        batches.stream().map(batch -> Evidence.endOf(pledge, batch)))
                .toList();
    }

    /**
     * The steps from the trust of a wish to a certificate.
     *
     * @param steps the changes of the own validators, as {@link StepSelection} needs them
     */
    public static List<ValidatorStep> steps(
            Charter own, Letter.Wish wish, ValidatorStep.Certified finality, Supplier<List<ValidatorStep>> steps) {
        return wish.request().needsSteps(own, finality)
                ? StepSelection.of(own, wish.request(), steps.get(), finality)
                : List.of();
    }

    /** What this ledger knows of the other, by the state at the head. */
    public static Letter.Wish wish(StateView state, PledgeRegister.Partner partner) {
        StoredPartner stored = state.partner(partner.pledge());
        Trust trust = partner.trusted().trust();
        return new Letter.Wish(
                trust.slot(),
                trust.electorate(),
                stored.received(),
                Optional.of(stored.root())
                        .filter(root -> stored.stage() == Partnership.Stage.DECIDED && !root.equals(Hash.ZERO)),
                stored.journal().taken());
    }

    /** @param proof of the {@link Content#entries}, with its steps */
    public static Letter of(Content content, Letter.Wish own, LedgerProof proof) {
        PledgeRegister.Partner partner = content.partner();
        List<ValidatorStep> steps = Stream.<ValidatorStep>concat(proof.steps().stream(), proof.finality().stream())
                .toList();
        return new Letter(
                partner.pledge(),
                partner.open().password(),
                own,
                new Evidence(
                        Optional.empty(),
                        steps,
                        Optional.of(proof.header()),
                        proof.accounts(),
                        partner.isChecked(),
                        content.pages()),
                content.batches(),
                List.of());
    }
}

package org.kindling.peer.core.pledge;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.Letter;
import org.kindling.protocol.proof.StepSelection;
import org.kindling.protocol.proof.Trust;
import org.kindling.protocol.proof.ValidatorStep;

/** Writes what a peer tells the other ledger of a partnership. */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public final class Letters {
    private Letters() {}

    /**
     * The payments that a letter carries.
     *
     * @param wish from the latest letter of the other ledger
     * @param last the height of a block that is proven final
     */
    public static List<Remittance.Batch> batches(
            PledgeRegister.Partner partner, Optional<Letter.Wish> wish, Height last, int most) {
        return partner.outbox().batches(wish.map(Letter.Wish::received).orElse(0L), last, most);
    }

    /** The entries that its proof needs. */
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
                        .filter(root -> stored.stage() == Partnership.Stage.DECIDED && !root.equals(Hash.ZERO)));
    }

    /** @param proof of the {@link #entries}, with its steps */
    public static Letter of(
            PledgeRegister.Partner partner, Letter.Wish own, LedgerProof proof, List<Remittance.Batch> batches) {
        List<ValidatorStep> steps = Stream.<ValidatorStep>concat(proof.steps().stream(), proof.finality().stream())
                .toList();
        return new Letter(
                partner.pledge(),
                partner.open().password(),
                own,
                new Evidence(Optional.empty(), steps, Optional.of(proof.header()), proof.accounts()),
                batches,
                List.of());
    }
}

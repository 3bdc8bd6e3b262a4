package org.kindling.peer.club.partners.step;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.JournalPage;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.Letter;
import org.kindling.protocol.proof.ProofRefused;

/**
 * A letter of the other ledger, after the check of its signatures.
 *
 * @param reach the running total up to which it proves payments that follow those which have arrived, plus the same
 *     length of a journal
 */
record Arrival(Letter letter, Arrival.Kind kind, long reach, Hash mark) {

    enum Kind {
        /** Validators that follow from the trusted ones have made its state final. */
        SIGNED,
        /** It has paths in the state of a child that this ledger has decided on. */
        EXIT,
        /** Its sender has no final state, or only one from before the trust. */
        EMPTY,
        /** It is forged, or comes from a fork. */
        UNTRUSTED
    }

    /**
     * Verifies signatures, so it belongs on a worker thread.
     *
     * @param own what this ledger knows of the other
     */
    static Arrival of(Letter letter, PledgeRegister.Partner partner, Letter.Wish own) {
        Kind kind = kind(letter, partner, own);
        return new Arrival(
                letter,
                kind,
                kind == Kind.SIGNED ? reach(letter, own.received()) + journalReach(letter, own.taken()) : 0,
                LetterWriter.mark(letter, partner.open().terms()));
    }

    private static Kind kind(Letter letter, PledgeRegister.Partner partner, Letter.Wish own) {
        Evidence evidence = letter.evidence();
        if (evidence.header().isEmpty()) {
            return own.decided().flatMap(letter::status).isPresent() ? Kind.EXIT : Kind.EMPTY;
        }
        if (evidence.finality().isEmpty()
                || letter.status().isEmpty()
                || partner.isChecked()
                        && evidence.number(
                                        JournalPage.lengthOf(letter.pledge()),
                                        evidence.header().get().stateRoot())
                                .isEmpty()) {
            return Kind.UNTRUSTED;
        }
        // Before the slots are compared, because those of a fork begin anew.
        if (!evidence.finality()
                .get()
                .certificate()
                .content()
                .network()
                .equals(partner.trusted().charter().orElseThrow().network())) {
            return Kind.UNTRUSTED;
        }
        LedgerProof proof = new LedgerProof(
                Optional.empty(),
                evidence.steps().subList(0, evidence.steps().size() - 1),
                evidence.finality(),
                evidence.header().get(),
                List.of(),
                List.of());
        try {
            partner.trusted().trust().verify(proof, SignatureRule.best());
            return Kind.SIGNED;
        } catch (ProofRefused refused) {
            return refused.reason() == ProofRefused.Reason.STALE ? Kind.EMPTY : Kind.UNTRUSTED;
        } catch (IllegalArgumentException | ArithmeticException noHonestLedger) {
            return Kind.UNTRUSTED;
        }
    }

    /** A courier takes the first batch that fits, so a false one ends the reach. */
    private static long reach(Letter letter, long received) {
        Hash root = letter.evidence().header().orElseThrow().stateRoot();
        long reach = received;
        for (Remittance.Batch batch : letter.batches()) {
            if (batch.before() > reach
                    || !letter.evidence()
                            .number(Evidence.endOf(letter.pledge(), batch), root)
                            .equals(Optional.of(batch.after()))) {
                break;
            }
            reach = Math.max(reach, batch.after());
        }
        return reach;
    }

    private static long journalReach(Letter letter, long taken) {
        Hash root = letter.evidence().header().orElseThrow().stateRoot();
        long reach = taken;
        for (JournalPage page : letter.evidence().pages()) {
            if (page.before() > reach || !letter.evidence().has(page, letter.pledge(), root)) {
                break;
            }
            reach = Math.max(reach, page.after());
        }
        return reach;
    }

    /** Of two signed letters: whether this one brings more payments, or else a later state. */
    boolean isBetterThan(Arrival other) {
        return reach != other.reach ? reach > other.reach : slot().isAfter(other.slot());
    }

    private Slot slot() {
        return letter.evidence().finality().orElseThrow().slot();
    }

    /** The status of the other side, if the letter proves it. */
    Optional<Partnership.Status> status() {
        return letter.status().filter(any -> kind == Kind.SIGNED);
    }
}

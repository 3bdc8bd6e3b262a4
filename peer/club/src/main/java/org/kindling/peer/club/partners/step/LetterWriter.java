package org.kindling.peer.club.partners.step;

import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.chain.register.SentPayments;
import org.kindling.peer.core.pledge.Letters;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.JournalPage;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.Letter;
import org.kindling.protocol.proof.ValidatorStep;

/** Writes the letters and proofs of the latest final state. */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
final class LetterWriter {
    /** In a letter between peers; further ones follow once these have arrived. */
    static final int BATCHES_MAX = 8;

    private static final long PERIOD_MILLIS_MAX = 3_600_000;

    private final Surroundings around;
    private final Charter charter;

    LetterWriter(Surroundings around, NetworkSpec spec) {
        this.around = around;
        this.charter = Charter.of(spec);
    }

    Hash fingerprint() {
        return charter.fingerprint();
    }

    /**
     * What makes a letter worth sending.
     *
     * @param sent the running total of the outbox at the end of its batches, plus the length of the journal
     * @param period of its block. Rationale: a parent needs the heartbeats of its child, and a partner takes no
     *     payments from an old state
     * @param balances those of a child that has ended
     */
    record News(
            Optional<Partnership.Status> status,
            long sent,
            long period,
            Letter.Wish wish,
            List<PledgeAct.Balance> balances) {

        static News of(Letter letter, Partnership terms) {
            return new News(
                    letter.status(),
                    letter.batches().stream()
                                    .mapToLong(Remittance.Batch::after)
                                    .max()
                                    .orElse(0)
                            + letter.evidence().pages().stream()
                                    .mapToLong(JournalPage::after)
                                    .max()
                                    .orElse(0),
                    letter.evidence().header().map(last -> period(last, terms)).orElse(0L),
                    letter.wish(),
                    letter.balances());
        }

        private static long period(BlockHeader block, Partnership terms) {
            long millis = terms.silenceMillis() > 0 ? terms.silenceMillis() : terms.noticeMillis();
            return block.timeMillis() / Math.max(1, Math.min(PERIOD_MILLIS_MAX, millis / 8));
        }
    }

    /** What this ledger would tell now, without writing a letter. */
    static News news(PeerView view, PledgeRegister.Partner partner, long nowMillis) {
        Letter.Wish wish = Letters.wish(PledgeClaims.state(view, nowMillis), partner);
        Address entry = Evidence.statusOf(partner.pledge());
        return view.prove(List.of(entry))
                .map(proof -> new News(
                        Evidence.of(proof.accounts())
                                .number(entry, proof.header().stateRoot())
                                .map(Partnership.Status::of),
                        partner.outbox().payments().stream()
                                        .filter(sent -> !sent.height()
                                                .isAbove(proof.header().height()))
                                        .mapToLong(SentPayments.Sent::total)
                                        .max()
                                        .orElse(partner.outbox().before())
                                + partner.journal().length(proof.header().height()),
                        News.period(proof.header(), partner.open().terms()),
                        wish,
                        List.of()))
                .orElseGet(() -> new News(Optional.empty(), 0, 0, wish, List.of()));
    }

    /** The same for letters with the same news, from whichever peer. */
    static Hash mark(Letter letter, Partnership terms) {
        News news = News.of(letter, terms);
        Letter essence =
                new Letter(letter.pledge(), Hash.ZERO, news.wish(), Evidence.of(List.of()), List.of(), news.balances());
        byte[] numbers = ByteBuffer.allocate(3 * Long.BYTES)
                .putLong(news.status().map(Partnership.Status::stored).orElse(-1L))
                .putLong(news.sent())
                .putLong(news.period())
                .array();
        return Hash.sha256(numbers, essence.encoded());
    }

    /**
     * Without a final state to prove, the letter has only this ledger's wish.
     *
     * @param theirs without it, the letter has all steps and all payments that are not confirmed
     */
    Pending<Letter> write(PledgeRegister.Partner partner, Optional<Letter.Wish> theirs, int batchesMax) {
        PeerView view = around.view();
        Letter.Wish own = Letters.wish(PledgeClaims.state(view, around.now()), partner);
        return view.prove(List.of())
                .map(last -> Letters.content(partner, theirs, last, batchesMax))
                .flatMap(content -> view.prove(content.entries())
                        .map(bare -> withSteps(bare, theirs).map(proof -> Letters.of(content, own, proof))))
                .orElseGet(() -> Pending.of(new Letter(
                        partner.pledge(),
                        partner.open().password(),
                        own,
                        Evidence.of(List.of()),
                        List.of(),
                        List.of())));
    }

    Pending<LedgerProof> prove(Consumer<StateView> reader) {
        Set<Address> entries = new LinkedHashSet<>();
        reader.accept(address -> {
            entries.add(address);
            return around.view().account(address);
        });
        return withSteps(around.view().prove(List.copyOf(entries)).orElseThrow(PostFailure::notFinal), Optional.empty())
                .map(proof -> proof.with(Optional.of(charter), proof.steps(), List.of()));
    }

    private Pending<LedgerProof> withSteps(LedgerProof proof, Optional<Letter.Wish> theirs) {
        ValidatorStep.Certified finality = proof.finality().orElseThrow(PostFailure::notFinal);
        if (theirs.isPresent() && !theirs.get().request().needsSteps(charter, finality)) {
            return Pending.of(proof);
        }
        Slot since = theirs.map(Letter.Wish::since).orElse(Slot.GENESIS);
        Pending<List<ValidatorStep>> stored = around.ask((driver, outcome) -> driver.readSteps(since, outcome));
        return stored.then(all -> around.work(() -> theirs.isPresent()
                        ? Letters.steps(charter, theirs.get(), finality, () -> all)
                        : all.stream()
                                .filter(step -> finality.slot().isAfter(step.slot()))
                                .toList()))
                .map(steps -> proof.with(Optional.empty(), steps, List.of()));
    }
}

package org.kindling.protocol.proof;

import static org.kindling.protocol.CanonicalForm.bytes;
import static org.kindling.protocol.CanonicalForm.schema;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.CanonicalForm;
import org.kindling.protocol.Check;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeCodec;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.schema.EvidenceMessage;
import org.kindling.protocol.schema.IntroductionMessage;
import org.kindling.protocol.schema.JournalPageMessage;
import org.kindling.protocol.schema.LetterMessage;
import org.kindling.protocol.schema.StepMessage;

/** The canonical encodings of what two ledgers tell each other. */
final class PartnerCodec {
    static final CanonicalForm<EvidenceMessage, Evidence> EVIDENCE = new CanonicalForm<>(
            "evidence",
            Transaction.BYTES_MAX,
            EvidenceMessage.getDefaultInstance(),
            PartnerCodec::evidence,
            evidence -> toSchema(evidence).toByteArray());
    static final CanonicalForm<LetterMessage, Letter> LETTER = new CanonicalForm<>(
            "letter", Letter.BYTES_MAX, LetterMessage.getDefaultInstance(), PartnerCodec::letter, Letter::encoded);
    static final CanonicalForm<IntroductionMessage, Introduction> INTRODUCTION = new CanonicalForm<>(
            "introduction",
            Transaction.BYTES_MAX / 2,
            IntroductionMessage.getDefaultInstance(),
            PartnerCodec::introduction,
            introduction -> toSchema(introduction).toByteArray());

    private PartnerCodec() {}

    static EvidenceMessage toSchema(Evidence evidence) {
        EvidenceMessage.Builder out = EvidenceMessage.newBuilder()
                .setVersion(evidence.isChecked() ? Evidence.CHECKED_VERSION : Evidence.VERSION);
        for (JournalPage page : evidence.pages()) {
            JournalPageMessage.Builder written = JournalPageMessage.newBuilder()
                    .setPrevious(schema(page.previous().bytes()))
                    .setBefore(page.before());
            page.transactions().forEach(each -> written.addTransactions(schema(each.encoded())));
            out.addPages(written);
        }
        evidence.charter().map(ProofCodec::toSchema).ifPresent(out::setCharter);
        evidence.steps().forEach(step -> out.addSteps(ProofCodec.toSchema(step)));
        evidence.header().map(ProofCodec::toSchema).ifPresent(out::setHeader);
        evidence.accounts().forEach(path -> out.addAccounts(ProofCodec.toSchema(path)));
        return out.build();
    }

    private static Evidence evidence(EvidenceMessage in) throws MalformedException {
        boolean isChecked = in.getVersion() == Evidence.CHECKED_VERSION;
        Check.argument(isChecked || in.getVersion() == Evidence.VERSION, "evidence of version %s", in.getVersion());
        List<JournalPage> pages = new ArrayList<>();
        for (JournalPageMessage page : in.getPagesList()) {
            List<Transaction> transactions = new ArrayList<>();
            for (ByteString each : page.getTransactionsList()) {
                transactions.add(LedgerReader.transaction(each.toByteArray()));
            }
            pages.add(new JournalPage(new Hash(bytes(page.getPrevious())), page.getBefore(), transactions));
        }
        List<ValidatorStep> steps = new ArrayList<>();
        for (StepMessage step : in.getStepsList()) {
            steps.add(ProofCodec.step(step));
        }
        return new Evidence(
                in.hasCharter() ? Optional.of(ProofCodec.charter(in.getCharter())) : Optional.empty(),
                steps,
                in.hasHeader() ? Optional.of(LedgerReader.header(in.getHeader())) : Optional.empty(),
                in.getAccountsList().stream().map(ProofCodec::path).toList(),
                isChecked,
                pages);
    }

    static LetterMessage toSchema(Letter letter) {
        LetterMessage.Builder out = LetterMessage.newBuilder()
                .setPledge(schema(letter.pledge().id().bytes()))
                .setPassword(schema(letter.password().bytes()))
                .setSince(letter.wish().since().value())
                .setElectorate(schema(letter.wish().electorate().bytes()))
                .setReceived(letter.wish().received())
                .setTaken(letter.wish().taken())
                .setEvidence(toSchema(letter.evidence()));
        letter.batches().forEach(batch -> out.addBatches(PledgeCodec.toSchema(batch)));
        letter.wish().decided().ifPresent(root -> out.setDecided(schema(root.bytes())));
        letter.balances().forEach(balance -> out.addBalances(PledgeCodec.toSchema(balance)));
        return out.build();
    }

    private static Letter letter(LetterMessage in) throws MalformedException {
        return new Letter(
                new Pledge(new Hash(bytes(in.getPledge()))),
                new Hash(bytes(in.getPassword())),
                new Letter.Wish(
                        Slot.of(in.getSince()),
                        new Hash(bytes(in.getElectorate())),
                        in.getReceived(),
                        Optional.of(bytes(in.getDecided()))
                                .filter(root -> !root.isEmpty())
                                .map(Hash::new),
                        in.getTaken()),
                evidence(in.getEvidence()),
                in.getBatchesList().stream().map(PledgeCodec::batch).toList(),
                in.getBalancesList().stream().map(PledgeCodec::balance).toList());
    }

    static IntroductionMessage toSchema(Introduction introduction) {
        return IntroductionMessage.newBuilder()
                .setEvidence(toSchema(introduction.evidence()))
                .setTreasury(schema(introduction.treasury().bytes()))
                .setContact(PledgeCodec.toSchema(introduction.contact()))
                .setLimit(introduction.limit().units())
                .setNoticeMillis(introduction.noticeMillis())
                .setPassword(schema(introduction.password().bytes()))
                .build();
    }

    private static Introduction introduction(IntroductionMessage in) throws MalformedException {
        return new Introduction(
                evidence(in.getEvidence()),
                new Address(bytes(in.getTreasury())),
                PledgeCodec.contact(in.getContact()),
                Amount.of(in.getLimit()),
                in.getNoticeMillis(),
                new Hash(bytes(in.getPassword())));
    }
}

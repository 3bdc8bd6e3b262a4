package org.kindling.protocol.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Samples;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.announce.HeadCodec;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.IdentityCodec;
import org.kindling.protocol.identity.IdentityReader;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.CertificateCodec;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.PartlySigned;
import org.kindling.protocol.ledger.ProofOfWork;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.RuleSamples;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.SecondRulesSamples;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.ThirdRulesSamples;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TwoVotes;
import org.kindling.protocol.membership.KeysCodec;
import org.kindling.protocol.membership.MembershipSamples;
import org.kindling.protocol.proof.JournalPage;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.Letter;
import org.kindling.protocol.proof.PledgeSamples;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.ProofSamples;
import org.kindling.protocol.traversal.SignalCodec;
import org.kindling.protocol.traversal.TraversalSamples;

/** One sample of each encoded type, as in its vector file. */
final class SampleValues {
    private SampleValues() {}

    static List<EncodedValue> all() {
        List<EncodedValue> all = new ArrayList<>();
        all.addAll(ledger());
        all.addAll(identity());
        all.addAll(messages());
        all.addAll(signals());
        all.add(proof());
        all.add(proofWithEvidence());
        return all;
    }

    static List<EncodedValue> ledger() {
        return Stream.of(firstRules(), secondRules(), thirdRules())
                .flatMap(List::stream)
                .toList();
    }

    private static List<EncodedValue> thirdRules() {
        List<EncodedValue> values = new ArrayList<>();
        ThirdRulesSamples.payloads().forEach((name, one) -> values.add(transaction("transaction-" + name, name, one)));
        values.add(
                transaction("inherited-books", "a part of a fork under version 3", ThirdRulesSamples.inheritedBooks()));
        values.addAll(pledges());
        Request order = ThirdRulesSamples.ORDER;
        values.add(new EncodedValue(
                        "request",
                        "ledger.proto PaymentRequestMessage: monthly dues of key 2 from 2027-01-31 on, at UTC+1",
                        order.encoded(),
                        bytes -> Request.decode(bytes).encoded())
                .with("id", order.id().hex())
                .with(
                        "entry",
                        EntryKind.REQUEST.at(order.from(), order.id()).bytes().hex())
                .with("collector", order.collector().publicKey().hex())
                .with("second-period", Long.toString(order.schedule().beginMillis(1))));
        return values;
    }

    private static List<EncodedValue> pledges() {
        List<EncodedValue> values = new ArrayList<>();
        PledgeSamples.acts()
                .forEach(
                        (word, one) -> values.add(transaction("transaction-pledging-" + word, "the act " + word, one)));
        Tab tab = PledgeSamples.TAB;
        values.add(new EncodedValue(
                        "tab",
                        "ledger.proto TabMessage: key 1 reserves for key 2, and key 3 signs",
                        tab.encoded(),
                        bytes -> Tab.decode(bytes).encoded())
                .with("id", tab.id().hex())
                .with("address", tab.pledge().address().bytes().hex())
                .with("collector", tab.pledge().collector().publicKey().hex()));
        values.add(new EncodedValue(
                        "cheque",
                        "of that tab: 250 more, 750 in all",
                        PledgeSamples.CHEQUE.encoded().toArray(),
                        bytes -> Cheque.decode(Bytes.of(bytes)).encoded().toArray())
                .with("text", PledgeSamples.CHEQUE.text()));
        values.add(new EncodedValue(
                        "letter",
                        "proof.proto LetterMessage, with every field",
                        PledgeSamples.letter().encoded(),
                        bytes -> Letter.decode(bytes).encoded())
                .with("partnership", PledgeSamples.open().pledge().id().hex())
                .with("introduction", PledgeSamples.introduction().text()));
        JournalPage page = PledgeSamples.checkedLetter().evidence().pages().get(0);
        values.add(new EncodedValue(
                        "letter-checked",
                        "proof.proto LetterMessage of a checked child",
                        PledgeSamples.checkedLetter().encoded(),
                        bytes -> Letter.decode(bytes).encoded())
                .with("end", page.endOf(PledgeSamples.open().pledge()).bytes().hex()));
        return values;
    }

    private static List<EncodedValue> secondRules() {
        List<EncodedValue> values = new ArrayList<>();
        SecondRulesSamples.payloads().forEach((name, one) -> values.add(transaction("transaction-" + name, name, one)));
        PartlySigned half = SecondRulesSamples.halfSigned();
        values.add(transaction(
                "payment-of-two-signers",
                "with a reference and an expiry by time",
                half.signedBy(Samples.key(4)).complete()));
        values.add(new EncodedValue(
                "payment-partly-signed",
                "ledger.proto TransactionMessage: one of two signatures",
                half.encoded(),
                bytes -> PartlySigned.decode(bytes).encoded()));
        values.add(new EncodedValue(
                "key-recovery",
                "ledger.proto KeyRecoveryMessage: administrator 6 gives account 1 to key 5",
                KeysCodec.encode(SecondRulesSamples.recovery()),
                bytes -> KeysCodec.encode(KeysCodec.recovery(bytes))));
        values.add(spec("network-spec-fork", SecondRulesSamples.fork()));
        return values;
    }

    private static List<EncodedValue> firstRules() {
        return List.of(
                transaction("transaction-transfer", "transfer of two payments", Samples.transfer(0)),
                transaction("transaction-inscription", "inscription of five bytes", Samples.inscription()),
                transaction("transaction-notarisation", "notarised document hash", Samples.notarisation()),
                transaction(
                        "failure",
                        "failure of the transfer, without its fee",
                        Samples.transfer(0).failure(/* paysFee= */ false).orElseThrow()),
                transaction("transaction-stake", "stake of 500 units on validator 2", Samples.stake()),
                transaction("transaction-unstake", "unstake of 200 units from validator 2", Samples.unstake()),
                transaction(
                        "transaction-withdrawal", "withdrawal of the units released at height 7", Samples.withdrawal()),
                transaction("transaction-recovery", "operators 6 and 7 declare validator 2 absent", Samples.goOn()),
                transaction(
                        "transaction-join", "key 1 joins by invitation 8 of administrator 6", MembershipSamples.join()),
                transaction(
                        "transaction-member-change", "administrator 6 removes member 2", MembershipSamples.removal()),
                header(),
                signedHeader(),
                new EncodedValue(
                        "block",
                        "ledger.proto BlockMessage: the header and the three transactions above",
                        LedgerCodec.encode(Samples.block()),
                        bytes -> LedgerCodec.encode(LedgerReader.block(bytes))),
                new EncodedValue(
                        "block-votes",
                        "ledger.proto BlockMessage: without transactions, with a vote and slashing evidence",
                        LedgerCodec.encode(Samples.votingBlock()),
                        bytes -> LedgerCodec.encode(LedgerReader.block(bytes))),
                new EncodedValue(
                        "block-rule-change",
                        "ledger.proto BlockMessage: the first block under version 2 of the rules",
                        LedgerCodec.encode(RuleSamples.block()),
                        bytes -> LedgerCodec.encode(LedgerReader.block(bytes))),
                spec("network-spec-resting", Samples.stakeSpec().with(RuleSamples.RESTING)),
                spec("network-spec", Samples.spec()),
                spec("network-spec-stake", Samples.stakeSpec()),
                spec("network-spec-private", MembershipSamples.privateSpec()),
                new EncodedValue(
                        "vote",
                        "ledger.proto VoteMessage: from slot 5 to slot 6",
                        LedgerCodec.encode(Samples.vote(5, 6)),
                        bytes -> LedgerCodec.encode(LedgerReader.vote(bytes))),
                new EncodedValue(
                        "two-votes",
                        "ledger.proto TwoVotesMessage: a vote from slot 5 to 9 that surrounds one from slot 6 to 7",
                        LedgerCodec.encode(TwoVotes.of(Samples.vote(6, 7), Samples.vote(5, 9))),
                        bytes -> LedgerCodec.encode(LedgerReader.twoVotes(bytes))),
                certificate());
    }

    static List<EncodedValue> identity() {
        return List.of(record(), capsule(), invitation(), capsuleFile(), trackerHead());
    }

    static List<EncodedValue> messages() {
        List<EncodedValue> values = new ArrayList<>();
        SampleMessages.all().forEach((name, message) -> {
            byte[] payload = MessageCodec.encode(message);
            EncodedValue value = new EncodedValue(
                    "message-" + name,
                    "message.proto EnvelopeMessage: " + name,
                    payload,
                    bytes -> MessageCodec.encode(MessageReader.decode(bytes)));
            int magic = Samples.spec().id().magic();
            byte[] frameHeader = ByteBuffer.wrap(Frame.of(magic, message), 0, Frame.HEADER_BYTES)
                    .slice()
                    .array();
            values.add(value.with(
                    "frame-header",
                    Bytes.of(frameHeader).slice(0, Frame.HEADER_BYTES).hex()));
        });
        return values;
    }

    private static List<EncodedValue> signals() {
        List<EncodedValue> values = new ArrayList<>();
        TraversalSamples.signals()
                .forEach((name, signal) -> values.add(new EncodedValue(
                        "signal-" + name,
                        "a message on a signalling channel: " + name,
                        SignalCodec.encode(signal).toArray(),
                        SampleValues::signalAgain)));
        return values;
    }

    /** A signal of an unknown kind is ignored, not refused. */
    private static byte[] signalAgain(byte[] bytes) throws MalformedException {
        try {
            return SignalCodec.decode(Bytes.of(bytes))
                    .map(signal -> SignalCodec.encode(signal).toArray())
                    .orElse(bytes);
        } catch (IllegalArgumentException refused) {
            throw new MalformedException(Fault.UNREADABLE, String.valueOf(refused.getMessage()));
        }
    }

    private static EncodedValue certificate() {
        Certificate certificate = Samples.certificate();
        return new EncodedValue(
                        "certificate",
                        "ledger.proto CertificateMessage: from slot 5 to slot 6, signed by two of three",
                        CertificateCodec.encode(certificate),
                        bytes -> CertificateCodec.encode(CertificateCodec.certificate(bytes)))
                .with("electorate", certificate.electorate().root().hex());
    }

    private static EncodedValue transaction(String name, String about, Transaction transaction) {
        return new EncodedValue(
                        name,
                        "ledger.proto TransactionMessage: " + about,
                        LedgerCodec.encode(transaction),
                        bytes -> LedgerCodec.encode(LedgerReader.transaction(bytes)))
                .with("id", transaction.id().hex())
                .with("sender", transaction.sender().text(Samples.spec().addressPrefix()));
    }

    private static EncodedValue header() {
        BlockHeader header = Samples.block().header();
        long nonce = ((Seal.Work) header.seal()).nonce();
        return new EncodedValue(
                        "block-header",
                        "ledger.proto BlockHeaderMessage",
                        LedgerCodec.encode(header),
                        bytes -> LedgerCodec.encode(LedgerReader.header(bytes)))
                .with("id", header.id().hex())
                .with("work-seed", ProofOfWork.seed(header.fields()).hex())
                .with(
                        "work-hash",
                        ProofOfWork.hash(ProofOfWork.seed(header.fields()), nonce)
                                .hex());
    }

    private static EncodedValue signedHeader() {
        BlockHeader header = Samples.votingBlock().header();
        return new EncodedValue(
                        "block-header-signed",
                        "ledger.proto BlockHeaderMessage: signed by a validator",
                        LedgerCodec.encode(header),
                        bytes -> LedgerCodec.encode(LedgerReader.header(bytes)))
                .with("id", header.id().hex())
                .with("proposal", BlockHeader.proposal(header.fields()).hex());
    }

    private static EncodedValue spec(String name, NetworkSpec spec) {
        return new EncodedValue(
                        name,
                        "ledger.proto NetworkSpecMessage",
                        LedgerCodec.encode(spec),
                        bytes -> LedgerCodec.encode(LedgerReader.networkSpec(bytes)))
                .with("id", spec.id().hex())
                .with("magic", String.format("%08x", spec.id().magic()))
                .with("swarm", spec.id().swarm().hex());
    }

    private static EncodedValue record() {
        PeerRecord record = Samples.record(1);
        return new EncodedValue(
                        "peer-record",
                        "identity.proto PeerRecordMessage",
                        IdentityCodec.encode(record),
                        bytes -> IdentityCodec.encode(IdentityReader.record(bytes)))
                .with("node", record.nodeId().hex());
    }

    private static EncodedValue trackerHead() {
        AnnounceReply reply = Samples.reply(Samples.announce(), Samples.record(2), Samples.record(3));
        return new EncodedValue(
                        "tracker-head",
                        "announce.proto TrackerHeadMessage",
                        HeadCodec.encode(reply.head()),
                        bytes -> HeadCodec.encode(HeadCodec.head(bytes)))
                .with("answer", reply.content().digest().hex());
    }

    private static EncodedValue capsule() {
        return new EncodedValue(
                        "capsule",
                        "a capsule's text in ASCII",
                        Samples.capsule().text().getBytes(UTF_8),
                        bytes -> Capsule.parse(new String(bytes, UTF_8)).text().getBytes(UTF_8))
                .with("text", Samples.capsule().text());
    }

    private static EncodedValue invitation() {
        return new EncodedValue(
                        "capsule-invitation",
                        "the text in ASCII of a capsule that admits two members",
                        MembershipSamples.invitation().text().getBytes(UTF_8),
                        bytes -> Capsule.parse(new String(bytes, UTF_8)).text().getBytes(UTF_8))
                .with("text", MembershipSamples.invitation().text())
                .with("announced", MembershipSamples.invitation().announcedId().hex());
    }

    private static EncodedValue capsuleFile() {
        return new EncodedValue(
                "capsule-file",
                "identity.proto CapsuleFileMessage",
                IdentityCodec.encode(Samples.capsuleFile()),
                bytes -> IdentityCodec.encode(IdentityReader.capsuleFile(bytes)));
    }

    private static EncodedValue proofWithEvidence() {
        LedgerProof proof = ProofSamples.everything();
        return new EncodedValue(
                        "proof-with-evidence",
                        "proof.proto ProofMessage: a recovery with the join of an administrator and an entering validator",
                        ProofCodec.encode(proof),
                        bytes -> ProofCodec.encode(ProofCodec.decode(bytes)))
                .with("fingerprint", proof.charter().orElseThrow().fingerprint().hex());
    }

    private static EncodedValue proof() {
        LedgerProof proof = ProofSamples.withoutEvidence();
        return new EncodedValue(
                        "proof",
                        "proof.proto ProofMessage: an account and a payment, after a change of validators and a recovery",
                        ProofCodec.encode(proof),
                        bytes -> ProofCodec.encode(ProofCodec.decode(bytes)))
                .with("fingerprint", proof.charter().orElseThrow().fingerprint().hex())
                .with("link", ProofSamples.link().text());
    }
}

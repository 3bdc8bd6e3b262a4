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
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.CertificateCodec;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.membership.MembershipCodec;
import org.kindling.protocol.schema.AccountPathMessage;
import org.kindling.protocol.schema.AppointmentMessage;
import org.kindling.protocol.schema.BlockHeaderMessage;
import org.kindling.protocol.schema.CertifiedMessage;
import org.kindling.protocol.schema.CharterMessage;
import org.kindling.protocol.schema.InclusionMessage;
import org.kindling.protocol.schema.LeafMessage;
import org.kindling.protocol.schema.ProofMessage;
import org.kindling.protocol.schema.RecoveredMessage;
import org.kindling.protocol.schema.StepMessage;

/** The canonical encoding of proofs, which is also the content of a proof file. */
public final class ProofCodec {
    public static final int BYTES_MAX = 8 << 20;

    /** The second byte of an encoded proof. */
    public static final int VERSION = 1;

    private static final CanonicalForm<ProofMessage, LedgerProof> PROOF = new CanonicalForm<>(
            "proof", BYTES_MAX, ProofMessage.getDefaultInstance(), ProofCodec::proof, ProofCodec::encode);
    private static final CanonicalForm<StepMessage, ValidatorStep> STEP = new CanonicalForm<>(
            "step", BYTES_MAX, StepMessage.getDefaultInstance(), ProofCodec::step, ProofCodec::encode);

    private ProofCodec() {}

    public static byte[] encode(LedgerProof proof) {
        ProofMessage.Builder out = ProofMessage.newBuilder().setVersion(VERSION).setHeader(toSchema(proof.header()));
        proof.charter().map(ProofCodec::toSchema).ifPresent(out::setCharter);
        proof.steps().forEach(step -> out.addSteps(toSchema(step)));
        proof.finality().ifPresent(step -> out.setFinality(certified(step)));
        proof.accounts().forEach(path -> out.addAccounts(toSchema(path)));
        proof.transactions().forEach(inclusion -> out.addTransactions(toSchema(inclusion)));
        return out.build().toByteArray();
    }

    public static byte[] encode(ValidatorStep step) {
        return toSchema(step).toByteArray();
    }

    /** Decodes a proof; {@link Trust#verify} checks it. */
    public static LedgerProof decode(byte[] encoded) throws MalformedException {
        return PROOF.decode(encoded);
    }

    public static ValidatorStep decodeStep(byte[] encoded) throws MalformedException {
        return STEP.decode(encoded);
    }

    static CharterMessage toSchema(Charter charter) {
        return CharterMessage.newBuilder()
                .setNetwork(schema(charter.network().hash().bytes()))
                .setRules(LedgerCodec.toSchema(charter.rules()))
                .build();
    }

    static StepMessage toSchema(ValidatorStep step) {
        if (step instanceof ValidatorStep.Recovered recovered) {
            RecoveredMessage.Builder out =
                    RecoveredMessage.newBuilder().setRecovery(LedgerCodec.toSchema(recovered.recovery()));
            recovered.appointments().forEach(appointment -> out.addAppointments(toSchema(appointment)));
            recovered.joins().forEach(join -> out.addJoins(toSchema(join)));
            out.setFinality(schema(recovered.finalityImage()));
            return StepMessage.newBuilder().setRecovered(out).build();
        }
        return StepMessage.newBuilder()
                .setCertified(certified((ValidatorStep.Certified) step))
                .build();
    }

    private static AppointmentMessage.Builder toSchema(RoleDecision appointment) {
        AppointmentMessage.Builder out = AppointmentMessage.newBuilder();
        return appointment instanceof RoleDecision.Invited invited
                ? out.setMember(schema(invited.member().bytes()))
                        .setJoin(MembershipCodec.toSchema(invited.credential()))
                : out.setChange(MembershipCodec.toSchema(((RoleDecision.Promoted) appointment).change()));
    }

    static AccountPathMessage.Builder toSchema(AccountPath path) {
        AccountPathMessage.Builder out = AccountPathMessage.newBuilder()
                .setAddress(schema(path.address().bytes()))
                .addAllSiblings(strings(path.siblings()));
        path.end()
                .ifPresent(leaf -> out.setEnd(LeafMessage.newBuilder()
                        .setAddress(schema(leaf.address().bytes()))
                        .setBalance(leaf.account().balance().units())
                        .setNonce(leaf.account().nonce())));
        return out;
    }

    private static InclusionMessage.Builder toSchema(Inclusion inclusion) {
        return InclusionMessage.newBuilder()
                .setBody(LedgerCodec.toSchema(inclusion.body()))
                .setIndex(inclusion.index())
                .addAllSiblings(strings(inclusion.siblings()))
                .setHeader(toSchema(inclusion.header()))
                .addAllHistory(strings(inclusion.history()));
    }

    static BlockHeaderMessage toSchema(BlockHeader header) {
        return LedgerCodec.toSchema(header.fields());
    }

    private static CertifiedMessage.Builder certified(ValidatorStep.Certified step) {
        return CertifiedMessage.newBuilder()
                .setTarget(toSchema(step.target()))
                .setCertificate(CertificateCodec.toSchema(step.certificate()));
    }

    private static ValidatorStep.Certified certified(CertifiedMessage in) throws MalformedException {
        return new ValidatorStep.Certified(
                LedgerReader.header(in.getTarget()), CertificateCodec.certificate(in.getCertificate()));
    }

    private static LedgerProof proof(ProofMessage in) throws MalformedException {
        Check.argument(in.getVersion() == VERSION, "a proof of version %s", in.getVersion());
        List<ValidatorStep> steps = new ArrayList<>();
        for (StepMessage step : in.getStepsList()) {
            steps.add(step(step));
        }
        return new LedgerProof(
                in.hasCharter() ? Optional.of(charter(in.getCharter())) : Optional.empty(),
                steps,
                in.hasFinality() ? Optional.of(certified(in.getFinality())) : Optional.empty(),
                LedgerReader.header(in.getHeader()),
                in.getAccountsList().stream().map(ProofCodec::path).toList(),
                inclusions(in.getTransactionsList()));
    }

    private static List<Inclusion> inclusions(List<InclusionMessage> in) throws MalformedException {
        List<Inclusion> transactions = new ArrayList<>();
        for (InclusionMessage each : in) {
            transactions.add(new Inclusion(
                    LedgerReader.body(each.getBody()),
                    each.getIndex(),
                    hashes(each.getSiblingsList()),
                    LedgerReader.header(each.getHeader()),
                    hashes(each.getHistoryList())));
        }
        return transactions;
    }

    static Charter charter(CharterMessage in) throws MalformedException {
        return new Charter(new NetworkId(new Hash(bytes(in.getNetwork()))), LedgerReader.networkSpec(in.getRules()));
    }

    static ValidatorStep step(StepMessage in) throws MalformedException {
        if (!in.hasRecovered()) {
            return certified(in.getCertified());
        }
        List<RoleDecision> appointments = new ArrayList<>();
        for (AppointmentMessage each : in.getRecovered().getAppointmentsList()) {
            appointments.add(
                    each.hasChange()
                            ? new RoleDecision.Promoted(MembershipCodec.change(each.getChange()))
                            : new RoleDecision.Invited(
                                    new PublicKey(bytes(each.getMember())),
                                    MembershipCodec.credential(each.getJoin())));
        }
        return new ValidatorStep.Recovered(
                LedgerReader.recovery(in.getRecovered().getRecovery()),
                appointments,
                inclusions(in.getRecovered().getJoinsList()),
                bytes(in.getRecovered().getFinality()));
    }

    static AccountPath path(AccountPathMessage in) {
        Optional<AccountPath.Leaf> end = Optional.of(in.getEnd())
                .filter(any -> in.hasEnd())
                .map(leaf -> new AccountPath.Leaf(
                        new Address(bytes(leaf.getAddress())),
                        new Account(Amount.of(leaf.getBalance()), leaf.getNonce())));
        return new AccountPath(new Address(bytes(in.getAddress())), hashes(in.getSiblingsList()), end);
    }

    private static List<ByteString> strings(List<Hash> hashes) {
        return hashes.stream().map(hash -> schema(hash.bytes())).toList();
    }

    private static List<Hash> hashes(List<ByteString> in) {
        return in.stream().map(hash -> new Hash(bytes(hash))).toList();
    }
}

package org.kindling.protocol.ledger;

import static org.kindling.protocol.CanonicalForm.bytes;
import static org.kindling.protocol.CanonicalForm.schema;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.CanonicalForm;
import org.kindling.protocol.Check;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.schema.CertificateMessage;
import org.kindling.protocol.schema.VoterMessage;

/**
 * The canonical encoding of certificates, in both directions. The signed content is stored once, and the signers as one
 * bit per validator.
 */
public final class CertificateCodec {
    /** The longest encoding. */
    public static final int BYTES_MAX = 640 << 10;

    private static final CanonicalForm<CertificateMessage, Certificate> FORM = new CanonicalForm<>(
            "certificate",
            BYTES_MAX,
            CertificateMessage.getDefaultInstance(),
            CertificateCodec::read,
            CertificateCodec::encode);

    private CertificateCodec() {}

    /**
     * All bytes of a certificate.
     *
     * @throws IllegalArgumentException unless it {@linkplain Certificate#fitsAMessage fits into a message}
     */
    public static byte[] encode(Certificate certificate) {
        return toSchema(certificate).toByteArray();
    }

    /**
     * Decodes a certificate without verifying its signatures.
     *
     * @throws MalformedException if the bytes are not exactly one certificate
     */
    public static Certificate certificate(byte[] bytes) throws MalformedException {
        return FORM.decode(bytes);
    }

    /** Decodes a certificate nested in a larger message; the caller checks that the whole is canonical. */
    public static Certificate certificate(CertificateMessage in) throws MalformedException {
        return FORM.within(in);
    }

    /** A certificate as part of a larger message. */
    public static CertificateMessage toSchema(Certificate certificate) {
        Electorate electorate = certificate.electorate();
        Check.argument(certificate.fitsAMessage(), "%s is too long for a message", electorate);
        CertificateMessage.Builder out = CertificateMessage.newBuilder()
                .setContent(LedgerCodec.toSchema(certificate.content()))
                .addAllNow(voters(electorate.now()))
                .setSigners(schema(signers(certificate)));
        if (!electorate.before().equals(electorate.now())) {
            out.addAllBefore(voters(electorate.before()));
        }
        certificate
                .votes()
                .forEach(vote -> out.addSignatures(schema(vote.signature().bytes())));
        return out.build();
    }

    private static List<VoterMessage> voters(Validators validators) {
        return validators.keys().stream()
                .map(key -> VoterMessage.newBuilder()
                        .setValidator(schema(key.bytes()))
                        .setWeight(validators.weightOf(key))
                        .build())
                .toList();
    }

    private static Bytes signers(Certificate certificate) {
        List<PublicKey> keys = certificate.electorate().keys();
        byte[] bits = new byte[bytesFor(keys)];
        int at = 0;
        for (PublicKey signer : certificate.signers()) {
            while (!keys.get(at).equals(signer)) {
                at++;
            }
            bits[at / Byte.SIZE] |= (byte) bit(at);
        }
        return Bytes.wrap(bits);
    }

    private static Certificate read(CertificateMessage in) {
        Validators now = validators(in.getNowList());
        Electorate electorate = new Electorate(now, in.getBeforeCount() == 0 ? now : validators(in.getBeforeList()));
        List<PublicKey> signers = signers(electorate.keys(), in.getSigners());
        Check.argument(
                signers.size() == in.getSignaturesCount(),
                "%s signatures of %s signers",
                in.getSignaturesCount(),
                signers.size());
        Vote.Content content = LedgerReader.content(in.getContent());
        List<Vote> votes = new ArrayList<>(signers.size());
        for (int i = 0; i < signers.size(); i++) {
            votes.add(new Vote(content, signers.get(i), new Signature(bytes(in.getSignatures(i)))));
        }
        return new Certificate(content, electorate, votes);
    }

    private static Validators validators(List<VoterMessage> in) {
        Map<PublicKey, Long> weights = new LinkedHashMap<>();
        in.forEach(voter -> weights.put(new PublicKey(bytes(voter.getValidator())), voter.getWeight()));
        return Validators.of(weights);
    }

    private static List<PublicKey> signers(List<PublicKey> keys, ByteString bits) {
        Check.argument(bits.size() == bytesFor(keys), "%s bytes of signers among %s", bits.size(), keys.size());
        List<PublicKey> signers = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            if ((bits.byteAt(i / Byte.SIZE) & bit(i)) != 0) {
                signers.add(keys.get(i));
            }
        }
        return signers;
    }

    private static int bytesFor(List<PublicKey> keys) {
        return (keys.size() + Byte.SIZE - 1) / Byte.SIZE;
    }

    private static int bit(int position) {
        return 0x80 >> position % Byte.SIZE;
    }
}

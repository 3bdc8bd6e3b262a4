package org.kindling.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Samples;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.schema.CertificateMessage;
import org.kindling.protocol.wire.Frame;
import org.kindling.protocol.wire.MessageCodec;

class CertificateTest {
    private static final Certificate GOOD = Samples.certificate();

    @Test
    void aCertificateNeedsASupermajorityOfBothValidatorSets() {
        Vote one = GOOD.votes().get(0);
        Vote other = GOOD.votes().get(1);
        Electorate alone = Electorate.of(GOOD.electorate().before());

        assertThat(GOOD.isTrulySigned(SignatureRule.best())).isTrue();
        assertThat(Certificate.of(GOOD.content(), alone, List.of(other, one)).signers())
                .isEqualTo(GOOD.signers());
        for (List<Vote> wrong : List.of(List.of(one), List.of(other), List.of(other, one), List.of(one, one, other))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new Certificate(GOOD.content(), GOOD.electorate(), wrong));
        }
    }

    @Test
    void votesOfOthersOrWithOtherContentAreRefused() {
        Vote notInElectorate = GOOD.content().sign(Samples.key(4));
        Vote otherContent = Samples.vote(4, 6);
        Vote second = GOOD.content().sign(Samples.key(2));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> Certificate.of(
                        GOOD.content(),
                        GOOD.electorate(),
                        List.of(GOOD.votes().get(0), GOOD.votes().get(1), notInElectorate)));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Certificate.of(GOOD.content(), GOOD.electorate(), List.of(otherContent, second)));
    }

    @Test
    void inconsistentCertificatesAreRefused() throws Exception {
        refuses(Fault.OUT_OF_RANGE, out -> out.addSignatures(out.getSignatures(0)));
        refuses(Fault.OUT_OF_RANGE, out -> out.setSigners(ByteString.fromHex("80")));
        refuses(Fault.OUT_OF_RANGE, out -> out.setSigners(out.getSigners().concat(ByteString.fromHex("00"))));
        refuses(Fault.OUT_OF_RANGE, CertificateMessage.Builder::clearNow);
        refuses(Fault.NOT_CANONICAL, out -> out.setSigners(bits(out.getSigners().byteAt(0) | 1)));
        refuses(Fault.NOT_CANONICAL, out -> out.clearBefore().addAllBefore(out.getNowList()));
        refuses(Fault.NOT_CANONICAL, out -> out.addNow(out.getNow(0)));
    }

    @Test
    void theLargestCertificateFitsIntoAMessage() throws Exception {
        Certificate largest = signedBy(Certificate.VOTERS_MAX);
        Certificate larger = signedBy(Certificate.VOTERS_MAX + 1);

        assertThat(CertificateCodec.certificate(CertificateCodec.encode(largest)))
                .isEqualTo(largest);
        assertThat(MessageCodec.size(new Message.Final(largest))).isLessThan(Frame.PAYLOAD_BYTES_MAX);
        assertThat(larger.fitsAMessage()).isFalse();
        assertThatIllegalArgumentException().isThrownBy(() -> CertificateCodec.encode(larger));
    }

    @ParameterizedTest
    @CsvSource({"300, 99, false", "300, 100, true", "0, 0, false"})
    void aThirdIsAtLeastAThirdOfSomeWeight(long total, long weight, boolean isThird) {
        assertThat(Validators.of(Map.of(Samples.key(1).publicKey(), total)).isThird(weight))
                .isEqualTo(isThird);
    }

    /** A certificate with this many signers of the largest possible weight and two different validator sets. */
    private static Certificate signedBy(int count) {
        Map<PublicKey, Long> now = new TreeMap<>();
        Map<PublicKey, Long> before = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            PublicKey key = new PublicKey(
                    Hash.sha256(new byte[] {(byte) (i >> 8), (byte) i}).bytes());
            now.put(key, Amount.MAX_UNITS / (count + 1));
            before.put(key, Amount.MAX_UNITS / (count + 1) - 1);
        }
        Signature any = new Signature(Bytes.wrap(new byte[Signature.SIZE]));
        List<Vote> votes = now.keySet().stream()
                .map(key -> new Vote(GOOD.content(), key, any))
                .toList();
        return new Certificate(GOOD.content(), new Electorate(Validators.of(now), Validators.of(before)), votes);
    }

    private static ByteString bits(int value) {
        return ByteString.copyFrom(new byte[] {(byte) value});
    }

    private static void refuses(Fault fault, UnaryOperator<CertificateMessage.Builder> change)
            throws InvalidProtocolBufferException {
        byte[] changed = change.apply(CertificateMessage.newBuilder().mergeFrom(CertificateCodec.encode(GOOD)))
                .build()
                .toByteArray();

        assertThatExceptionOfType(MalformedException.class)
                .isThrownBy(() -> CertificateCodec.certificate(changed))
                .satisfies(refusal -> assertThat(refusal.fault()).isEqualTo(fault));
    }
}

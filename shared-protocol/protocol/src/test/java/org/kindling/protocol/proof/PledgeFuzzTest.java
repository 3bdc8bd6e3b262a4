package org.kindling.protocol.proof;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.BankTransfer;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Tab;

/** Any input is refused, or is read as a value that is written in the same way. The verifier never throws. */
class PledgeFuzzTest {
    private static final PledgeAct.Follow FOLLOW = PledgeSamples.follow();

    @FuzzTest(maxDuration = "60s")
    void tab(byte[] bytes) {
        try {
            assertThat(Tab.decode(bytes).encoded()).isEqualTo(bytes);
        } catch (MalformedException refused) {
            assertThat(refused.getMessage()).isNotBlank();
        }
    }

    @FuzzTest(maxDuration = "60s")
    void cheque(byte[] bytes) {
        try {
            Cheque cheque = Cheque.parse(new String(bytes, ISO_8859_1));
            assertThat(Cheque.parse(cheque.text())).isEqualTo(cheque);
        } catch (MalformedException refused) {
            assertThat(refused.getMessage()).isNotBlank();
        }
    }

    @FuzzTest(maxDuration = "60s")
    void letter(byte[] bytes) {
        try {
            Letter letter = Letter.decode(bytes);
            assertThat(letter.encoded()).isEqualTo(bytes);
            letter.status().ifPresent(status -> assertThat(status.received()).isNotNegative());
        } catch (MalformedException refused) {
            assertThat(refused.getMessage()).isNotBlank();
        }
    }

    @FuzzTest(maxDuration = "60s")
    void introduction(byte[] bytes) {
        // With a right checksum, or no input would get behind it.
        Bytes checked =
                Bytes.of(bytes).concat(Pledge.Tag.INTRODUCTION.of(bytes).bytes().slice(0, 4));
        String text =
                Introduction.PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(checked.toArray());
        try {
            Introduction read = Introduction.parse(text);
            assertThat(Introduction.parse(read.text())).isEqualTo(read);
        } catch (MalformedException refused) {
            assertThat(refused.getMessage()).isNotBlank();
        }
    }

    @FuzzTest(maxDuration = "60s")
    void evidence(byte[] bytes) {
        if (follows(bytes)) {
            assertThat(Evidence.decode(Bytes.of(bytes))
                            .flatMap(Evidence::finality)
                            .map(Evidence::anchor))
                    .contains(FOLLOW.to());
        }
    }

    @FuzzTest(maxDuration = "60s")
    void bankTransfer(byte[] bytes) {
        BankTransfer.decode(Bytes.of(bytes))
                .ifPresent(read -> assertThat(read.payload().content()).isEqualTo(Bytes.of(bytes)));
    }

    @Test
    void aBankTransferHasItsSpecifiedBytesAndChangedOnesAreReadOrRefused() {
        BankTransfer paid = new BankTransfer(FOLLOW.pledge(), /* isReceived= */ false, 12_000);
        Bytes content = paid.payload().content();

        assertThat(content.hex())
                .isEqualTo("6b696e646c696e672f62616e6b" + FOLLOW.pledge().id().hex() + "ffffffffffffd120");
        assertThat(BankTransfer.decode(content)).contains(paid);
        Random random = new Random(3);
        for (int run = 0; run < 1_000; run++) {
            bankTransfer(changed(content.toArray(), random));
        }
    }

    private static boolean follows(byte[] evidence) {
        return Evidence.proves(
                new PledgeAct.Follow(FOLLOW.terms(), FOLLOW.from(), FOLLOW.to(), Bytes.of(evidence)),
                SignatureRule.best());
    }

    @Test
    void noChangedEvidenceMovesTheTrust() {
        assertThat(follows(FOLLOW.evidence().toArray())).isTrue();

        Random random = new Random(1);
        for (int run = 0; run < 300; run++) {
            byte[] changed = changed(FOLLOW.evidence().toArray(), random);
            assertThat(follows(changed)).as("run %s", run).isFalse();
        }
    }

    @Test
    void changedTextsAreReadOrRefused() {
        Random random = new Random(2);
        byte[] introduction =
                PartnerCodec.toSchema(PledgeSamples.introduction()).toByteArray();
        byte[] letter = PledgeSamples.letter().encoded();
        byte[] checked = PledgeSamples.checkedLetter().encoded();
        for (int run = 0; run < 1_000; run++) {
            tab(changed(PledgeSamples.TAB.encoded(), random));
            cheque(changed(PledgeSamples.CHEQUE.text().getBytes(ISO_8859_1), random));
            introduction(changed(introduction, random));
            letter(changed(letter, random));
            letter(changed(checked, random));
        }
    }

    @Test
    void anIntroductionIsFoundInAQuotedMail() throws MalformedException {
        String wrapped = PledgeSamples.introduction().text().replaceAll("(.{60})", "$1\r\n> ");

        assertThat(Introduction.parse("Dear Ben,\n> " + wrapped + "\n\nRegards"))
                .isEqualTo(PledgeSamples.introduction());
    }

    private static byte[] changed(byte[] bytes, Random random) {
        byte[] copy = bytes.clone();
        copy[random.nextInt(copy.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        return copy;
    }
}

package org.kindling.cli.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.Height;

/** Invitations survive a mail, and no error repeats one. */
public final class MailedTextTest {
    private static final List<String> SURROUNDINGS = List.of(
            "%s.",
            "<%s>",
            "(%s),",
            "\"%s\"",
            "„%s“",
            "« %s »",
            "「%s」。",
            "`%s`",
            "_%s_",
            "**%s**",
            "%s—thanks",
            "Dear Anna, this is for kindling:\n\n%s\n\nBest regards\n-- \nBen",
            "kindling peer --join %s --data me");
    private static final List<String> BREAKS =
            List.of("\n", "\r\n> ", "\n> > ", "=\r\n", " ", "\u00ad", "\u200b", "\n | ");

    public static Capsule capsule(int number) {
        Hash hash = Hash.sha256(new byte[] {(byte) number});
        return new Capsule(
                new NetworkId(hash),
                List.of("http://tracker.example"),
                List.of(),
                new VouchedBlock(Height.of(7), hash));
    }

    @Test
    void anInvitationIsFoundHoweverItIsWrappedAndQuoted() {
        Random random = new Random(1);
        for (int number = 0; number < 200; number++) {
            Capsule capsule = capsule(number);
            String text =
                    random.nextBoolean() ? capsule.text() : "K" + capsule.text().substring(1);
            String wrapped = String.join(
                    BREAKS.get(random.nextInt(BREAKS.size())),
                    text.split("(?<=\\G.{" + (5 + random.nextInt(150)) + "})"));
            String mail = SURROUNDINGS.get(number % SURROUNDINGS.size()).formatted(wrapped.replace("--", "—"));

            assertThat(CapsuleArgument.read(mail)).as(mail).isEqualTo(capsule);
        }
    }

    @Test
    void aSavedMailInAnyEncodingAndATextWithoutSchemeAreRead(@TempDir Path directory) throws Exception {
        String text = capsule(1).text();
        Path mail = Files.writeString(
                directory.resolve("mail.eml"), "Grüße\r\n" + text + "\r\n> " + text, StandardCharsets.ISO_8859_1);

        assertThat(CapsuleArgument.read(mail.toString())).isEqualTo(capsule(1));
        assertThat(CapsuleArgument.read(text.substring(Capsule.SCHEME.length())))
                .isEqualTo(capsule(1));
    }

    @Test
    void twoDifferentInvitationsAreRefused() {
        assertThatThrownBy(() -> CapsuleArgument.read(
                        capsule(1).text() + " or " + capsule(2).text()))
                .hasMessageContaining("2 different ones");
    }

    @Test
    void noErrorRepeatsAMistypedInvitation() {
        for (int number = 0; number < 200; number++) {
            String text = capsule(number).text();
            String wrapped = text.substring(0, 72) + "\n> " + text.substring(72);
            for (String mistyped : List.of(text.substring(0, 130), text.substring(1), wrapped.replace(':', ';'))) {
                assertThatThrownBy(() -> CapsuleArgument.read(mistyped))
                        .isInstanceOf(CommandFailed.class)
                        .hasMessageNotContaining(text.substring(20, 30))
                        .hasMessageNotContaining(text.substring(100, 110));
            }
        }
    }

    @Test
    void idsAndFileNamesStayInMessages() {
        String message = "transaction " + Hash.sha256(new byte[0]).hex() + " id:" + "ab".repeat(32)
                + " in 'Minutes_Of_The-annual-general-meeting-2026-final.pdf'; use kindling:…";

        assertThat(Redaction.of(message)).isEqualTo(message);
        assertThat(Redaction.of("'kindling-wallet-1', '" + "ab".repeat(32) + "'"))
                .doesNotContain("abab");
    }
}

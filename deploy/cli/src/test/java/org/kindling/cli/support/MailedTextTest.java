package org.kindling.cli.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.cli.wallet.send.SignatureRequest;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.PartlySigned;
import org.kindling.protocol.proof.WalletLink;

/** Invitations, links and transactions survive a mail, and no error repeats an invitation. */
public final class MailedTextTest {
    private static final Path EXAMPLES = Path.of("../../shared-protocol/protocol/src/test/resources");

    public static Capsule capsule(int number) {
        Hash hash = Hash.sha256(new byte[] {(byte) number});
        return new Capsule(
                new NetworkId(hash),
                List.of("http://tracker.example"),
                List.of(),
                new VouchedBlock(Height.of(7), hash));
    }

    /** The text in a random mail, made of the parts with which the JavaScript package is tested too. */
    private static String mailed(String text, Random random) throws IOException {
        JsonNode parts =
                new ObjectMapper().readTree(EXAMPLES.resolve("typed/mails.json").toFile());
        Function<String, JsonNode> any =
                name -> parts.get(name).get(random.nextInt(parts.get(name).size()));
        JsonNode replacement = any.apply("replacements");
        String[] lines = text.replace(
                        replacement.get(0).asText(), replacement.get(1).asText())
                .split("(?<=\\G.{" + (5 + random.nextInt(150)) + "})", -1);
        return any.apply("surroundings")
                .asText()
                .replace("%s", String.join(any.apply("breaks").asText(), lines));
    }

    /** The rest of the lines of a vector that begin with a text. */
    private static String vector(String name, String start) throws IOException {
        return Files.readAllLines(EXAMPLES.resolve("vectors/wire/" + name + ".txt")).stream()
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length()))
                .collect(Collectors.joining());
    }

    @Test
    void anInvitationIsFoundHoweverItIsWrappedAndQuoted() throws IOException {
        Random random = new Random(1);
        for (int number = 0; number < 200; number++) {
            Capsule capsule = capsule(number);
            String mail = mailed(
                    random.nextBoolean() ? capsule.text() : "K" + capsule.text().substring(1), random);

            assertThat(CapsuleArgument.read(mail)).as(mail).isEqualTo(capsule);
        }
    }

    @Test
    void soAreALinkAndATransactionToSign() throws Exception {
        String link = vector("proof", "link ");
        byte[] transaction = HexFormat.of().parseHex(vector("payment-partly-signed", "  "));
        String request = "kindling-transaction:"
                + Base64.getUrlEncoder().withoutPadding().encodeToString(transaction);
        Random random = new Random(1);
        for (int run = 0; run < 200; run++) {
            String withLink = mailed(link, random);
            String withRequest = mailed(request, random);

            assertThat(WalletLink.isIn(withLink)).as(withLink).isTrue();
            assertThat(WalletLink.parse(withLink).text()).as(withLink).isEqualTo(link);
            assertThat(SignatureRequest.find(withRequest))
                    .as(withRequest)
                    .containsExactly(PartlySigned.decode(transaction));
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

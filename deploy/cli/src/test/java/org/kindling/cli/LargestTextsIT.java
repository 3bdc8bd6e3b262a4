package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.network.RecoveryStatement;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.client.wallet.WalletFile;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MembershipRules;

/** The largest text or file that each command writes is read by the commands that take it. */
final class LargestTextsIT {
    private static final String WIDEST_LETTER = "\uD840\uDC00";
    private static final List<String> ADMINS = List.of("founder", "admin-2", "admin-3");

    @TempDir
    private static Path directory;

    private static TestNetwork club;
    private static String shared;

    @BeforeAll
    static void found() throws Exception {
        club = Networks.withOneValidator(
                directory,
                "--profile private --admins " + MembershipRules.ADMINS_MAX + " --admins-needed "
                        + MembershipRules.NEEDED_MAX);
        club.me().serveWallets();
        IntStream.rangeClosed(0, Signers.KEYS_MAX)
                .forEach(i -> WalletFile.create(directory.resolve(i + ".wallet"), key(i)));
        shared = club.path(Signers.KEYS_MAX + ".wallet");
        run("wallet send ~/club/founder.wallet --to "
                + Address.of(key(Signers.KEYS_MAX).publicKey()).text("kd") + "=1000 --wait final");
        run("wallet set-keys " + shared + allSigners() + " --recovery 7d --wait final");
        Files.write(directory.resolve("record"), new byte[Payload.Inscription.BYTES_MAX]);
    }

    @AfterAll
    static void close() {
        club.close();
    }

    @Test
    @Tag("processes")
    void transactionsOfAllSignersGoThroughMailsAndIntoProofs() throws Exception {
        String payments = repeated(
                        Payload.Transfer.PAYMENTS_MAX,
                        i -> " --to " + Address.of(key(100 + i).publicKey()).text("kd") + "=1")
                + " --reference " + WIDEST_LETTER.repeat(PaymentReference.CHARACTERS_MAX);
        for (String content : List.of(payments, " --inscribe ~/record")) {
            String text = run("wallet send ~/0.wallet --account " + shared + content);
            for (int signer = 1; signer < Signers.KEYS_MAX; signer++) {
                Files.writeString(directory.resolve("mail"), mailed(text));
                text = run("wallet cosign ~/" + signer + ".wallet " + (signer % 2 == 0 ? text : "~/mail")
                        + " --wait final");
            }

            String fingerprint = new ObjectMapper()
                    .readTree(run("prove " + text + " --json --proof ~/" + text))
                    .path("fingerprint")
                    .asText();

            assertThat(club.run("verify ~/%s --fingerprint %s", text, fingerprint)
                            .ok()
                            .out())
                    .contains("verified final", text);
        }
    }

    @Test
    void aTransactionThatWasSignedWithoutAPeerIsSubmitted() {
        club.run("wallet sign ~/club/admin-4.wallet --inscribe ~/record --nonce 0 --network ~/club --save ~/signed")
                .ok();

        assertThat(run("wallet submit ~/signed --wait final --json")).contains("\"final\"");
    }

    @Test
    void aRecoveryForAllSignersCollectsItsApprovals() {
        String text = shared + allSigners();
        for (String admin : ADMINS) {
            text = run("member recover " + text + " --wait final --admin-key ~/club/" + admin + ".wallet");
        }

        assertThat(club.run("wallet keys " + shared + " --data ~/me").ok().err())
                .contains("recover");
    }

    @Test
    void anInvitationWithTheLongestNameAndAllApprovalsAdmitsAnAdministratorWhoIsThenRemoved() {
        String name = WIDEST_LETTER.repeat(Grant.NAME_BYTES_MAX / 4);
        String text = run("invite create --role admin --uses " + Grant.USES_MAX + " --name " + name
                + " --admin-key ~/club/founder.wallet");
        text = run("invite approve " + text + " --admin-key ~/club/admin-2.wallet");
        String capsule = run("invite approve " + text + " --qr --admin-key ~/club/admin-3.wallet")
                .lines()
                .findFirst()
                .orElseThrow();
        String link = run("invite approve " + text + " --phone --qr --admin-key ~/club/admin-3.wallet")
                .lines()
                .findFirst()
                .orElseThrow();

        assertThat(CapsuleArgument.invitationIn(mailed(capsule)).grant().approvals())
                .hasSize(ADMINS.size());
        assertThat(run("member revoke " + link + " --dry-run --json --admin-key ~/club/founder.wallet"))
                .contains("\"none\"");
        run("wallet join ~/1.wallet " + capsule + " --wait final");
        text = run("member revoke " + name + " --admin-key ~/club/founder.wallet");
        for (String admin : ADMINS.subList(1, ADMINS.size())) {
            text = run("member approve " + text + " --wait final --admin-key ~/club/" + admin + ".wallet");
        }
        assertThat(run("member list --search " + name)).contains("removed");
    }

    @Test
    void theLargestNetworkAndItsLargestExclusionAreRead() {
        club.run("network create large --consensus stake --when-stalled operators --out ~/large --validators "
                        + Recovery.ABSENT_MAX + " --operators " + Voting.Operators.MAX)
                .ok();
        NetworkSpec spec = NetworkFiles.read(directory.resolve("large"));
        RecoveryStatement statement = new RecoveryStatement(
                new Recovery.Content(
                        spec.id(),
                        spec.rulesId(),
                        new Checkpoint(Slot.GENESIS, Hash.ZERO),
                        IntStream.range(0, Recovery.ABSENT_MAX)
                                .mapToObj(i -> key(i).publicKey())
                                .sorted()
                                .toList()),
                List.of());
        for (int operator = 0; operator < Voting.Operators.MAX; operator++) {
            statement = statement.signedBy(key(operator));
        }
        statement.write(directory.resolve("statement"));

        assertThat(spec.voting().founders()).hasSize(Recovery.ABSENT_MAX);
        assertThat(RecoveryStatement.read(directory.resolve("statement"))).isEqualTo(statement);
    }

    private static String mailed(String text) {
        return "Hello,\r\n> " + text.replaceAll("(.{70})", "$1\r\n> ") + "\r\n\r\nBest wishes";
    }

    private static String allSigners() {
        return repeated(Signers.KEYS_MAX, i -> " --signer ~/" + i + ".wallet") + " --needed " + Signers.KEYS_MAX;
    }

    private static String repeated(int count, IntFunction<String> part) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining());
    }

    private static KeyPair key(int number) {
        return KeyPair.fromSeed(
                Hash.sha256(new byte[] {(byte) number, (byte) (number >> 8)}).bytes());
    }

    private static String run(String line) {
        return club.me().run(line).text();
    }
}

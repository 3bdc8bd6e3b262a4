package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.cli.network.RecoveryStatement;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.MailedTextTest;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.cli.support.SecretFile;
import org.kindling.cli.tracker.ClusterOption;
import org.kindling.client.wallet.WalletFile;
import org.kindling.files.PrivateFiles;
import org.kindling.files.TextFile;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.MinedNetwork;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Slot;
import picocli.CommandLine;

/** Text files that an editor, a mail program or another system has saved again mean the same as before. */
final class SavedFilesTest {
    /** A way of saving. */
    enum Saved {
        MARK(StandardCharsets.UTF_8, "\uFEFF", "\r\n", ""),
        UTF_16(StandardCharsets.UTF_16LE, "\uFEFF", "\r\n", ""),
        UTF_16_BIG_ENDIAN(StandardCharsets.UTF_16BE, "\uFEFF", "\n", ""),
        CR(StandardCharsets.UTF_8, "", "\r", ""),
        BLANKS(StandardCharsets.UTF_8, "", " \t\n", ""),
        EMPTY_LINES(StandardCharsets.UTF_8, "\n", "\n", "\n \n");

        private final Charset charset;
        private final String before;
        private final String lineEnd;
        private final String after;

        Saved(Charset charset, String before, String lineEnd, String after) {
            this.charset = charset;
            this.before = before;
            this.lineEnd = lineEnd;
            this.after = after;
        }

        /** Saves a file again, which stays readable by its owner only. */
        void again(Path file) throws Exception {
            String text = Files.readString(file).replace("\n", lineEnd);
            Files.write(file, (before + text + after).getBytes(charset));
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        }
    }

    @TempDir
    private Path directory;

    private Path wallet;

    @BeforeEach
    void createNetwork() {
        wallet = directory.resolve("w");
        WalletFile.create(wallet, DevKeys.key("any", 1));
        NetworkFiles.write(
                directory,
                MinedNetwork.spec(new MinedNetwork.Plan("village", "kd", 0, 1_000, 20_000, 1_000, 50, List.of())));
    }

    @ParameterizedTest
    @EnumSource
    void wallet(Saved saved) throws Exception {
        String address = output("wallet", "address", wallet.toString());

        saved.again(wallet);

        assertThat(output("wallet", "address", wallet.toString())).isEqualTo(address);
    }

    @Test
    void walletInUpperCaseAndWrapped() throws Exception {
        String address = output("wallet", "address", wallet.toString());
        Files.writeString(
                wallet, Files.readString(wallet).toUpperCase(Locale.ROOT).replace(" ", "\u00a0\r\n"));

        assertThat(output("wallet", "address", wallet.toString())).isEqualTo(address);
    }

    @ParameterizedTest
    @EnumSource
    void signedTransaction(Saved saved) throws Exception {
        Path payment = directory.resolve("payment");
        String recipient =
                output("wallet", "address", wallet.toString()).strip().split("\\s", 2)[0];
        output(
                "wallet",
                "sign",
                wallet.toString(),
                "--network",
                directory.toString(),
                "--nonce",
                "0",
                "--to",
                recipient + "=5",
                "--reference",
                "fee",
                "--save",
                payment.toString());

        saved.again(payment);

        assertThat(CommandOutput.by("wallet", "submit", payment.toString()).err())
                .as("the transaction is read, and then a peer is missing")
                .contains("no peer given");
    }

    @ParameterizedTest
    @EnumSource
    void failurePlan(Saved saved) throws Exception {
        Path plan = Files.writeString(directory.resolve("plan.yaml"), "seconds: 9\nevents:\n  - {at: 20, kil: 60%}\n");

        saved.again(plan);

        int line = saved == Saved.EMPTY_LINES ? 4 : 3;
        assertThat(CommandOutput.by("compare", plan.toString()).err())
                .contains("line " + line + ": unknown event 'kil'");
    }

    @ParameterizedTest
    @EnumSource
    void secretOfATrackerCluster(Saved saved) throws Exception {
        Path secret = directory.resolve("secret");
        PrivateFiles.write(secret, "zwölf Boxkämpfer\njagen Viktor\n".getBytes(StandardCharsets.UTF_8));
        Bytes before = secretIn(secret);

        saved.again(secret);

        assertThat(secretIn(secret)).isEqualTo(before);
    }

    private static Bytes secretIn(Path file) {
        String[] line = {"--cluster", "10.0.0.1", "--cluster-secret", file.toString()};
        return CommandLine.populateCommand(new ClusterOption(), line).options().secret();
    }

    @ParameterizedTest
    @EnumSource
    void statementOfOperators(Saved saved) throws Exception {
        KeyPair operator = DevKeys.key("any", 1);
        Recovery.Content content = new Recovery.Content(
                new NetworkId(Hash.sha256(new byte[1])),
                0,
                new Checkpoint(Slot.of(8), Hash.sha256(new byte[2])),
                List.of(DevKeys.key("any", 2).publicKey()));
        RecoveryStatement signed = new RecoveryStatement(content, List.of()).signedBy(operator);
        Path statement = directory.resolve("lost.json");
        signed.write(statement);

        saved.again(statement);

        assertThat(RecoveryStatement.read(statement)).isEqualTo(signed);
    }

    @ParameterizedTest
    @EnumSource
    void recoveryWords(Saved saved) throws Exception {
        CommandOutput created =
                CommandOutput.by("wallet", "new", directory.resolve("new").toString(), "--words");
        Path words = Files.writeString(directory.resolve("words"), created.err().toUpperCase(Locale.ROOT));

        saved.again(words);

        assertThat(output("wallet", "restore", directory.resolve("again").toString(), "--words-file", words.toString()))
                .isEqualTo(created.out());
    }

    @ParameterizedTest
    @EnumSource
    void passphrase(Saved saved) throws Exception {
        Path passphrase = Files.writeString(directory.resolve("passphrase"), "тайный пароль\n");

        saved.again(passphrase);

        assertThat(SecretFile.text(passphrase, TextFile.VALUE_BYTES_MAX, "--passphrase-file", ExitCode.FAILED)
                        .strip())
                .isEqualTo("тайный пароль");
    }

    @ParameterizedTest
    @EnumSource
    void invitation(Saved saved) throws Exception {
        Capsule capsule = MailedTextTest.capsule(1);
        Path file = Files.writeString(directory.resolve("invitation"), capsule.text() + "\n");

        saved.again(file);

        assertThat(CapsuleArgument.read(file.toString())).isEqualTo(capsule);
    }

    @ParameterizedTest
    @EnumSource
    void longList(Saved saved) throws Exception {
        Path file = Files.writeString(directory.resolve("blocklist"), "one\ntwo # zwölf\n");
        saved.again(file);
        List<String> lines = new ArrayList<>();

        TextFile.forEachLine(file, 1_024, (line, number) -> lines.add(number + line));

        int first = saved == Saved.EMPTY_LINES ? 2 : 1;
        assertThat(lines).contains(first + "one", (first + 1) + "two # zwölf");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "wallet address BIG",
                "wallet submit BIG",
                "wallet restore NEW --words-file BIG",
                "wallet new NEW --passphrase-file BIG",
                "wallet sign WALLET --notarize WALLET --nonce 0 --network BIG",
                "invite approve BIG --admin-key WALLET",
                "tracker networks --admin 127.0.0.1:1 --token-file BIG",
                "tracker --listen 127.0.0.1:0 --cluster 127.0.0.1 --cluster-secret BIG",
                "tracker --listen 127.0.0.1:0 --blocklist BIG",
                "compare BIG"
            })
    void aHugeFileIsRefusedInOneSentence(String line) throws Exception {
        Path big = directory.resolve("big.iso");
        try (RandomAccessFile sparse = new RandomAccessFile(big.toFile(), "rw")) {
            sparse.setLength(3L << 30);
        }

        CommandOutput output = run(line.replace("BIG", big.toString()));

        assertThat(output.exitCode()).isNotZero();
        assertThat(output.err()).contains("big.iso", "it is longer than").hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "wallet restore NEW --words-file hunter2",
                "wallet restore NEW hunter2 hunter2",
                "wallet new NEW --passphrase-file hunter2",
                "wallet passphrase WALLET --new-passphrase-file hunter2",
                "tracker networks --admin 127.0.0.1:1 --token-file hunter2",
                "tracker --listen 127.0.0.1:0 --cluster 127.0.0.1 --cluster-secret hunter2"
            })
    void aSecretInThePlaceOfItsFileIsNotRepeated(String line) {
        CommandOutput output = run(line);

        assertThat(output.exitCode()).isNotZero();
        assertThat(output.err()).contains("file").doesNotContain("hunter2");
    }

    @Test
    void aWalletIsNeverSentAsAToken() {
        assertThat(run("tracker networks --admin 127.0.0.1:1 --token-file WALLET")
                        .err())
                .contains("contains no token; nothing was sent");
    }

    private CommandOutput run(String line) {
        return CommandOutput.by(line.replace("NEW", directory.resolve("new").toString())
                .replace("WALLET", wallet.toString())
                .split(" ", -1));
    }

    private static String output(String... line) {
        CommandOutput output = CommandOutput.by(line);
        assertThat(output.exitCode()).as(output.err()).isZero();
        return output.out();
    }
}

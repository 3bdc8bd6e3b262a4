package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.client.wallet.WalletFile;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.MinedNetwork;
import org.kindling.protocol.announce.TrackerUrl;

/** Usage errors: reported in one line, before any peer is queried and any file is written. */
final class InvalidInputTest {
    private static final String UNREACHABLE = "http://127.0.0.1:1";

    @TempDir
    private Path directory;

    @Test
    void missingSubcommandPrintsHelp() {
        for (String group : List.of("", "network", "wallet", "lab", "bench")) {
            CommandOutput output = CommandOutput.by(group.isEmpty() ? new String[0] : new String[] {group});

            assertThat(output.exitCode()).as(group).isEqualTo(ExitCode.USAGE.code());
            assertThat(output.out()).as(group).isEmpty();
            assertThat(output.err()).as(group).contains("Usage: kindling", "Commands:");
        }
    }

    @Test
    void usageErrorIsShort() {
        for (String line : List.of("peer --dta me", "demo --peers many", "tx", "up --peers", "frobnicate")) {
            CommandOutput output = usageError(line);

            assertThat(output.err().lines()).as(line).hasSizeLessThan(4);
        }
    }

    @Test
    void misspeltRequiredOptionIsReportedAsUnknown() {
        assertThat(usageError("peer --datas me").err()).contains("--datas", "--data\n");
    }

    @Test
    void invalidArgumentIsRejectedLocally() {
        for (String argument : List.of("block foo", "block -1", "tx abc")) {
            assertThat(usageError(argument + " --api " + UNREACHABLE).err()).contains(argument.split(" ", -1)[1]);
        }
        assertThat(usageError("tx " + "g".repeat(64) + " --api " + UNREACHABLE).err())
                .contains("not a transaction id");
        for (String count : List.of("-1", "0", "101")) {
            assertThat(usageError("wallet history kd1 --api " + UNREACHABLE + " --count " + count)
                            .err())
                    .contains("--count", count);
        }
    }

    @Test
    void anInfoHashOfTheWrongLengthIsExplained() {
        assertThat(usageError("tracker --only " + "c".repeat(39)).err())
                .contains("39 hexadecimal digits", "the info-hash of a torrent 40");
    }

    @Test
    void invalidBanSubjectIsRejected() {
        for (String subject : List.of("NONSENSE", "-x-", "deadbeef123", "203.0.113.999", "a..b")) {
            assertThat(usageError("peers ban --api " + UNREACHABLE + " -- " + subject)
                            .err())
                    .contains(subject, "node id (40 hex digits)", "IP address", "host name in full");
        }
    }

    @Test
    void changeThroughApiNeedsATokenFile() {
        String[] changes = {
            "peers add 203.0.113.7:1",
            "peers remove 203.0.113.7:1",
            "peers ban 203.0.113.7",
            "peers unban 203.0.113.7",
            "peers anchor --wallet w"
        };
        for (String change : changes) {
            assertThat(usageError(change + " --api " + UNREACHABLE + " --token-file ./no-such-token")
                            .err())
                    .as(change)
                    .contains(change.contains("anchor") ? "'w'" : "no-such-token");
        }
    }

    @Test
    void invalidPeerAddressIsRejected() {
        for (String address : List.of("nonsense", "203.0.113.7", "203.0.113.7:0", "host:99999")) {
            assertThat(usageError("peers add " + address + " --api " + UNREACHABLE)
                            .err())
                    .contains("'" + address + "' is not HOST:PORT");
        }
    }

    @Test
    void invalidTrackerAndSeedAreRejected() throws Exception {
        NetworkFiles.write(
                directory,
                MinedNetwork.spec(new MinedNetwork.Plan("village", "kd", 0, 1_000, 20_000, 1_000, 50, List.of())));
        String peer = "peer --network " + directory + " --data " + directory.resolve("me");

        for (String tracker : List.of("http://127.0.0.1:99999", "http://t:0", "http://t:7070/foo?x", "http://me@t")) {
            assertThat(usageError(peer + " --tracker " + tracker).err())
                    .contains("--tracker", TrackerUrl.withoutKey(tracker), "not the address of a tracker");
        }
        for (String seed : List.of("seed.example:99999", "seed.example:0")) {
            assertThat(usageError(peer + " --dns-seed " + seed).err())
                    .contains("--dns-seed", seed, "not a domain name");
        }
        assertThat(usageError(peer + " --dht-node 192.0.2.7").err())
                .contains("--dht-node", "192.0.2.7", "not a host and a port");
        assertThat(directory.resolve("me")).doesNotExist();
    }

    @Test
    void misspeltWalletAddressIsRejected() throws Exception {
        try (CannedResponses peer = new CannedResponses(
                Map.of("/v1/network", SampleJson.text("{'addressPrefix':'kd'}", NetworkAnswer.class)))) {
            assertThat(usageError("wallet balance kd1zzz --api " + peer.url()).err())
                    .contains("kd1zzz");
            assertThat(usageError("wallet history kd1zzz --api " + peer.url()).err())
                    .contains("kd1zzz");
        }
    }

    @Test
    void invalidAddressPrefixCreatesNoWallet() throws Exception {
        Path made = directory.resolve("made");
        WalletFile.create(made, DevKeys.key("any", 1));

        for (String prefix : List.of("KD!!", "", "A B")) {
            CommandOutput created =
                    CommandOutput.by("wallet", "new", directory.resolve("new").toString(), "--prefix", prefix);
            CommandOutput asked = CommandOutput.by("wallet", "address", made.toString(), "--prefix", prefix);

            for (CommandOutput output : List.of(created, asked)) {
                assertThat(output.exitCode()).as(output.err()).isEqualTo(ExitCode.USAGE.code());
                assertThat(output.err()).contains("--prefix").doesNotContain("\tat ");
            }
        }
        assertThat(directory.resolve("new")).doesNotExist();
    }

    @Test
    void demoNeedsAPositiveDuration() {
        for (String duration : List.of("0s", "-5s", "soon", "")) {
            assertThat(usageError("demo --duration=" + duration).err()).contains("duration");
        }
    }

    @Test
    void fileOfAnotherKindIsNotAWallet() throws Exception {
        Path picture = Files.write(directory.resolve("picture"), new byte[] {(byte) 0x89, 'P', 'N', 'G', (byte) 0xff});

        CommandOutput output = CommandOutput.by("wallet", "address", picture.toString());

        assertThat(output.exitCode()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(output.err()).contains("not a wallet").doesNotContain("chmod");
    }

    @Test
    void aRecordOfTheWrongSizeIsRejectedBeforeAPeerIsAsked() throws Exception {
        Path film = directory.resolve("film");
        try (FileChannel channel = FileChannel.open(
                film, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.SPARSE)) {
            channel.write(ByteBuffer.wrap(new byte[1]), 3L << 30);
        }
        Path empty = Files.createFile(directory.resolve("empty"));

        assertThat(usageError("wallet send no-wallet --record " + film + " --api " + UNREACHABLE)
                        .err())
                .contains(((3L << 30) + 1) + " bytes", "1 to 61440", "--notarize");
        assertThat(usageError("wallet sign no-wallet --record " + empty + " --network v --nonce 0")
                        .err())
                .contains(" 0 bytes", "1 to 61440");
    }

    private static CommandOutput usageError(String line) {
        CommandOutput output = CommandOutput.by(line.split(" ", -1));
        assertThat(output.exitCode()).as(line + ": " + output.err()).isEqualTo(ExitCode.USAGE.code());
        assertThat(output.err()).as(line).doesNotContain("\tat ");
        assertThat(output.out()).as(line).isEmpty();
        return output;
    }
}

package org.kindling.cli.tracker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.support.CommandFailed;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.tracker.directory.ServedNetworks.Choice;

/** The list of networks after it was edited by hand. */
final class ServedFileTest {
    private static final String NETWORK = "ab".repeat(32);

    @TempDir
    private Path directoryPath;

    @Test
    void emptyLinesAndWhiteSpaceAreIgnored() throws Exception {
        Files.writeString(directoryPath.resolve("networks"), "whitelist \r\n\n" + NETWORK + " \n \n");

        assertThat(new ServedFile(directoryPath).read().orElseThrow().listed())
                .extracting(network -> network.hex())
                .containsExactly(NETWORK);
    }

    @Test
    void theListMayBeSavedAsWindowsUnicode() throws Exception {
        String text = "\uFEFF\r\nWhitelist\r\n" + NETWORK.toUpperCase(Locale.ROOT) + "\r\n";
        Files.write(directoryPath.resolve("networks"), text.getBytes(StandardCharsets.UTF_16LE));

        assertThat(new ServedFile(directoryPath).read().orElseThrow())
                .isEqualTo(Choice.only(List.of(new NetworkId(Hash.fromHex(NETWORK)))));
    }

    @Test
    void networksAndTorrentsAreStored() throws Exception {
        Choice choice = Choice.only(List.of(new NetworkId(Hash.fromHex(NETWORK))))
                .withTorrents(List.of(new InfoHash(Bytes.fromHex("cd".repeat(20)))));

        new ServedFile(directoryPath).write(choice);

        assertThat(new ServedFile(directoryPath).read()).contains(choice);
    }

    @Test
    void anInvalidLineIsNamed() throws Exception {
        Files.writeString(directoryPath.resolve("networks"), "whitelist\n" + NETWORK + "\nvillage\n");

        assertThatThrownBy(() -> new ServedFile(directoryPath).read())
                .isInstanceOf(CommandFailed.class)
                .hasMessageContaining("line 3");
    }
}

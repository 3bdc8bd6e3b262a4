package org.kindling.cli.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.cli.Main;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.settings.StoredOptions;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.Height;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Which port {@code kindling peer} would open; no peer is started. */
final class ListenOptionTest {
    private static final String JOIN = "--join "
            + new Capsule(
                            new NetworkId(Hash.ZERO),
                            List.of("http://203.0.113.10:7070", "odd://tracker", "udp://a.test:1/secret/announce"),
                            List.of(),
                            new VouchedBlock(Height.GENESIS, Hash.ZERO))
                    .text();

    @TempDir
    private Path data;

    @ParameterizedTest
    @CsvSource({
        "'', 127.0.0.1 punch",
        "--tracker http://127.0.0.1:7070, 127.0.0.1 punch",
        "--dns-seed seed.example --dns-server 127.0.0.1:53, 127.0.0.1 punch",
        "--dht-node 127.0.0.1:7000, 127.0.0.1 punch",
        "JOIN, 0.0.0.0 punch map",
        "--tracker udp://tracker.example:6969, 0.0.0.0 punch map",
        "--lan, 0.0.0.0 punch map",
        "--map-port, 0.0.0.0 punch map",
        "JOIN --no-map-port, 0.0.0.0 punch",
        "JOIN --no-punch, 0.0.0.0 map",
        "JOIN --listen 127.0.0.1:0 --map-port, 127.0.0.1 punch",
        "JOIN --listen 0.0.0.0:7000, 0.0.0.0 punch",
        "JOIN --listen 0.0.0.0:7000 --map-port, 0.0.0.0 punch map",
        "JOIN --proxy socks5://127.0.0.1:9050 --listen auto --map-port, none"
    })
    void firstStartOpensAPortOnlyToJoinOtherMachines(String line, String expected) {
        assertThat(summary(choose(line, Map.of()))).isEqualTo(expected);
    }

    @Test
    void laterStartNeedsOnlyTheDataDirectory() throws Exception {
        start("JOIN");

        ListenOption.Choice later = choose("", Map.of());

        assertThat(summary(later)).isEqualTo("0.0.0.0 punch map");
        assertThat(later.options().trackers()).containsExactly("http://203.0.113.10:7070");
        assertThat(summary(choose("--listen 0.0.0.0:7000", Map.of()))).isEqualTo("0.0.0.0 punch");
        assertThat(summary(choose("", Map.of("KINDLING_MAP_PORT", "no")))).isEqualTo("0.0.0.0 punch");
    }

    @Test
    void whatWasSwitchedOffStaysOff() throws Exception {
        start("JOIN --no-map-port --no-punch");

        assertThat(summary(choose("", Map.of()))).isEqualTo("0.0.0.0");
        assertThat(summary(choose("--no-punch --map-port", Map.of()))).isEqualTo("0.0.0.0 map");
    }

    @Test
    void upgradeOpensNoPort() throws Exception {
        Files.writeString(data.resolve("listen.port"), "40001\n");

        ListenOption.Choice unchanged = choose("JOIN", Map.of());

        assertThat(summary(unchanged)).isEqualTo("127.0.0.1 punch");
        assertThat(unchanged.advice().orElseThrow()).contains("--listen auto --remember");
        assertThat(summary(choose("--listen auto", Map.of()))).isEqualTo("0.0.0.0 punch map");
    }

    private void start(String line) throws IOException {
        choose(line, Map.of()).store(new StoredOptions(data));
        Files.writeString(data.resolve("listen.port"), "40001\n");
    }

    private ListenOption.Choice choose(String line, Map<String, String> environment) {
        String[] words = Stream.concat(
                        Stream.of("peer", "--data", data.toString()),
                        Stream.of(line.replace("JOIN", JOIN).split(" ", -1)).filter(word -> !word.isEmpty()))
                .toArray(String[]::new);
        CommandLine peer = Main.commandLineFor(List.of(words))
                .setDefaultValueProvider(new Settings(environment, new Properties()))
                .parseArgs(words)
                .asCommandLineList()
                .get(1);
        Map<String, CommandSpec> parts =
                peer.getCommandSpec().mixins().get("peer").mixins();
        PeerLaunch service = (PeerLaunch) parts.get("service").userObject();
        return ((ListenOption) parts.get("listening").userObject()).choose(service.options(data), service.isProxied());
    }

    private static String summary(ListenOption.Choice choice) {
        PeerOptions options = choice.options();
        return (options.isListening() ? options.host() : "none")
                + (options.nat().isPunching() ? " punch" : "")
                + (options.nat().isMapping() ? " map" : "");
    }
}

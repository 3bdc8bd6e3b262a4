package org.kindling.cli;

import static org.kindling.cli.ClubFixture.succeed;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/** A private network in processes: the validator {@code me} and the member {@code second}; both serve wallets. */
final class WalletClub implements AutoCloseable {
    private final Path directory;
    private final Map<String, Kindling> peers = new LinkedHashMap<>();
    private final Map<String, Integer> ports = new LinkedHashMap<>();
    private final String host;

    /** @param host in the URLs; it must lead to 127.0.0.1 */
    WalletClub(Path directory, String host) {
        this.directory = directory;
        this.host = host;
    }

    void found() throws Exception {
        succeed(
                "network",
                "create",
                "chess-club",
                "--profile",
                "private",
                "--slot",
                "500ms",
                "--idle",
                "1h",
                "--reward",
                "0",
                "--vote-reward",
                "0",
                "--unit",
                "EUR",
                "--decimals",
                "2",
                "--out",
                path("club"));
        start("me", "--network", "club", "--validator", "club/validator-1.wallet");
        start("second", "--join", admin("me", "invite", "create"));
        Patience.until(
                "the second peer knows both URLs",
                () -> Kindling.api(directory.resolve("second"))
                                .read("/v1/wallets")
                                .path("urls")
                                .size()
                        == 2);
        admin("me", "member", "rename", founder(), "Treasurer", "--wait", "final");
    }

    /** At the same port as before, if the peer has run. */
    void start(String name, String... options) throws Exception {
        int port = ports.computeIfAbsent(name, first -> FreePort.take());
        List<String> line = new ArrayList<>(List.of(
                "peer",
                "--data",
                name,
                "--listen",
                "127.0.0.1:0",
                "--json",
                "--public-listen",
                "127.0.0.1:" + port,
                "--public-url",
                "http://" + host + ":" + port));
        line.addAll(List.of(options));
        peers.put(name, Kindling.start(directory, line.toArray(String[]::new)));
        peers.get(name).ready();
    }

    void kill(String name) {
        peers.remove(name).kill();
    }

    String url(String name) {
        return "http://" + host + ":" + ports.get(name);
    }

    String path(String name) {
        return directory.resolve(name).toString();
    }

    String founder() {
        return path("club/founder.wallet");
    }

    /** A link whose first peer is the second one. */
    String invitation(String name, String role) {
        return admin("second", "invite", "create", "--phone", "--name", name, "--role", role);
    }

    String admin(String peer, String... command) {
        return at(
                peer,
                Stream.concat(Stream.of(command), Stream.of("--admin-key", founder()))
                        .toArray(String[]::new));
    }

    String at(String peer, String... command) {
        return succeed(Stream.concat(Stream.of(command), Stream.of("--data", path(peer)))
                        .toArray(String[]::new))
                .out()
                .strip();
    }

    void pay(String payment, String reference) {
        at("me", "wallet", "send", founder(), "--to", payment, "--reference", reference, "--wait", "final");
    }

    /** The references in a member's history that begin with {@code bill-}, sorted. */
    List<String> bills(String member) {
        return Pattern.compile("bill-[\\w-]+")
                .matcher(at("me", "wallet", "history", member, "--all", "--csv"))
                .results()
                .map(MatchResult::group)
                .sorted()
                .toList();
    }

    @Override
    public void close() {
        peers.values().forEach(Kindling::kill);
    }
}

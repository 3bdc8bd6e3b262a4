package org.kindling.cli.once;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.kindling.client.wallet.Wallet;

/**
 * A paying program. Its directory has this record, its copy of the wallet, and the log that outlives a kill.
 *
 * @param entrance the URL of an API, or a wallet link
 * @param payee the address of the shop
 */
record Program(String directory, Kind kind, String entrance, String payee, List<Order> orders) {
    static final ObjectMapper JSON = new ObjectMapper();

    enum Kind {
        CLIENT,
        ASYNC_CLIENT,
        VERIFIED_CLIENT,
        COMMANDS,
        JAVASCRIPT,
        OUTBOX;

        boolean needsNode() {
            return this == JAVASCRIPT || this == OUTBOX;
        }

        boolean isVerifying() {
            return needsNode() || this == VERIFIED_CLIENT;
        }
    }

    static Program read(String directory) throws IOException {
        return JSON.readValue(Path.of(directory, "program.json").toFile(), Program.class);
    }

    void install(Path wallet, String token) throws IOException {
        Files.createDirectories(Path.of(directory));
        JSON.writeValue(file("program.json").toFile(), this);
        Files.copy(wallet, file("payer.wallet"));
        Files.writeString(file("key"), Wallet.open(wallet).key().seed().hex());
        Files.writeString(file("token"), token);
        Files.createFile(file("told.jsonl"));
    }

    /** Stores a further order for its next run. */
    Program extend(Order order) throws IOException {
        Program longer = new Program(
                directory,
                kind,
                entrance,
                payee,
                Stream.concat(orders.stream(), Stream.of(order)).toList());
        JSON.writeValue(file("program.json").toFile(), longer);
        return longer;
    }

    Path file(String name) {
        return Path.of(directory, name);
    }

    /** Begins with a line break, which ends a line that a kill has cut. An interruption closes no such stream. */
    void log(Told told) {
        try (OutputStream out = new FileOutputStream(file("told.jsonl").toFile(), /* append= */ true)) {
            out.write(("\n" + JSON.writeValueAsString(told)).getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** By the index of the order. */
    Map<Integer, List<Told>> told() throws IOException {
        Map<Integer, List<Told>> all = new TreeMap<>();
        for (String line : new String(Files.readAllBytes(file("told.jsonl")), UTF_8)
                .lines()
                .toList()) {
            if (line.endsWith("\"}") && !line.endsWith("\\\"}")) {
                Told told = JSON.readValue(line, Told.class);
                all.computeIfAbsent(told.order(), first -> new ArrayList<>()).add(told);
            }
        }
        return all;
    }

    Map<Integer, Told> lastTold() throws IOException {
        Map<Integer, Told> last = new TreeMap<>();
        told().forEach((order, all) -> last.put(order, all.get(all.size() - 1)));
        return last;
    }

    List<Judge.Call> calls() throws IOException {
        return told().entrySet().stream()
                .map(each -> new Judge.Call(kind, orders.get(each.getKey()), each.getValue()))
                .filter(call -> call.order().act() != Order.Act.CHANGE_KEYS)
                .toList();
    }
}

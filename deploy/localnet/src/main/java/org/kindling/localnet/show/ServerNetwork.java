package org.kindling.localnet.show;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.lab.compare.ChainWatch;
import org.kindling.peer.shell.api.ApiClient;

/** A server that alone has the ledger, and members who use its API. */
final class ServerNetwork extends LiveNetwork {
    /** The number of the only peer in {@link NetworkPlan#options}. */
    private static final int SERVER = 0;

    private @Nullable volatile RunningPeer server;
    private @Nullable volatile ApiClient api;
    private volatile Optional<ChainWatch.Tip> tip = Optional.empty();

    ServerNetwork(NetworkPlan plan) {
        super(plan);
    }

    @Override
    void start(Consumer<String> progress, Stopper stopper) {
        startServer();
        for (int number = 0; number < plan().members(); number++) {
            add(number).started();
        }
        progress.accept("server started");
    }

    private void startServer() {
        RunningPeer started = startPeer(CENTRE, plan().peers().apply(SERVER).of(plan().spec()));
        api = started.client();
        server = started;
    }

    @Override
    void addNewcomers(List<Integer> numbers) {
        numbers.forEach(number -> add(number).started());
    }

    /** Rationale: an invitation cannot replace the server. */
    @Override
    void invite(List<Integer> numbers) {
        addNewcomers(numbers);
    }

    @Override
    void killServer() {
        RunningPeer running = server;
        server = null;
        if (running != null) {
            running.kill();
        }
    }

    @Override
    void killMembers(Set<Integer> numbers) {
        members().stream().filter(member -> numbers.contains(member.number())).forEach(Member::killed);
    }

    /** Members that are cut off have no {@link #api}. */
    @Override
    void updateLinks() {}

    @Override
    void lieTo(List<Integer> newcomers) {
        addNewcomers(newcomers);
    }

    @Override
    void describe(JsonObject state) {}

    @Override
    void restore() {
        if (server == null) {
            startServer();
        }
        members().stream().filter(member -> !member.isAlive()).forEach(Member::started);
    }

    @Override
    void read() {
        RunningPeer running = server;
        if (running == null) {
            members().forEach(member -> member.setConnected(false));
            return;
        }
        ask(running, chain()::read).onSuccess(read -> {
            tip = Optional.of(read);
            members().forEach(member -> member.setConnected(!cutOff().contains(member.number())));
        });
    }

    /** The API of the server also while it is killed, so that each payment really fails; empty for members cut off. */
    @Override
    Optional<ApiClient> api(Member member) {
        return cutOff().contains(member.number()) ? Optional.empty() : Optional.ofNullable(api);
    }

    @Override
    Optional<ChainWatch.Tip> tip(Member member) {
        return member.state() == Member.State.CONNECTED ? tip : Optional.empty();
    }

    @Override
    JsonArray links() {
        JsonArray links = new JsonArray();
        members().stream()
                .filter(member -> member.state() == Member.State.CONNECTED)
                .forEach(member -> links.add(new JsonArray().add(CENTRE).add(member.number())));
        return links;
    }

    @Override
    Optional<Boolean> hasServer() {
        return Optional.of(server != null);
    }

    @Override
    Optional<String> invitation() {
        return Optional.empty();
    }

    @Override
    public void close() {
        RunningPeer running = server;
        server = null;
        if (running != null) {
            running.close();
        }
    }
}

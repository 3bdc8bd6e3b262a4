package org.kindling.peer.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.kindling.peer.shell.PeerNetworkFixture.settle;
import static org.kindling.peer.shell.PeerNetworkFixture.until;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.file.FileRefusal;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.shell.api.ApiOptions;
import org.kindling.peer.shell.api.ApiServer;
import org.kindling.peer.shell.api.RawRequest;
import org.kindling.peer.shell.api.wallet.PublicOptions;
import org.kindling.peer.shell.api.wallet.PublicServer;
import org.kindling.peer.shell.disk.store.PeerBackup;
import org.kindling.peer.shell.topic.TopicService;
import org.kindling.tracker.Tracker;
import org.kindling.tracker.TrackerOptions;

/** A node runs the services that are listed, and needs none. */
final class ServicesIT {
    @TempDir
    private Path directory;

    @AutoClose
    private final PeerNetworkFixture network = PeerNetworkFixture.quick();

    @Test
    void withoutTheClubPeersMeetAtATrackerAndPayAfterItsEnd() throws Exception {
        assertThat(Services.installed()).singleElement().isInstanceOf(TopicService.class);
        Tracker tracker = settle(Tracker.start(network.facilities.vertx(), TrackerOptions.standard()));
        List<String> urls = List.of(tracker.url());
        PeerNode miner = network.start(
                network.options(directory.resolve("miner")).mining().asking(urls));
        until(
                miner,
                view -> view.neighbourhood().sources().stream()
                        .anyMatch(source -> source.state().startsWith("answered")));
        PeerOptions options = network.options(directory.resolve("payer")).asking(urls);
        PeerNode payer = network.start(options);
        pay(payer, 0);

        settle(tracker.close());

        pay(payer, 1);
        settle(payer.close());
        pay(network.start(options), 2);
        assertThat(settle(miner.files(new FileRequest.Check())))
                .isEqualTo(new FileReply.Refused(FileRefusal.NOT_STORING));
    }

    private void pay(PeerNode peer, int nonce) throws Exception {
        until(peer, view -> view.links().size() == 1);
        assertThat(settle(peer.submit(network.payment(nonce))).isAccepted()).isTrue();
        until(peer, view -> view.account(PeerNetworkFixture.POOR).balance().units() == 1_000L * (nonce + 1));
    }

    @Test
    void oneLineAddsAServiceWhoseFileIsServedAndOutlivesARestartAndARestore() throws Exception {
        List<PeerService> services = listed("org.kindling.peer.shell.notice.NoticeService");
        Path data = directory.resolve("peer");
        PeerNode first = start(data, services);
        RawRequest write =
                new RawRequest(api(first), "PUT", "/v1/notice/closed").with("Content-Type", "application/json");

        assertThat(write.send().status()).as("without the token").isEqualTo(401);
        assertThat(write.with("Authorization", "Bearer " + first.apiToken())
                        .send()
                        .status())
                .isEqualTo(200);
        new PeerBackup(data).copyTo(directory.resolve("copy"), services, /* hasBulk= */ false, percent -> {});

        PublicServer server = settle(
                PublicServer.start(network.facilities.vertx(), first, PublicOptions.plain("127.0.0.1", 0), data));
        URI wallets = URI.create(first.publicListener().orElseThrow().url().orElseThrow());
        assertThat(new RawRequest(wallets, "PUT", "/v1/notice/open").send().text())
                .as("a route that names no readers")
                .contains("unknown-path");
        assertThat(notice(wallets)).isEqualTo("closed");
        settle(server.close());
        settle(first.kill());
        assertThat(notice(api(start(data, services)))).isEqualTo("closed");
        assertThat(notice(api(start(directory.resolve("copy"), services)))).isEqualTo("closed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServiceHearsFactsAndKeepsTheDirectoryUntilItHasStopped(boolean isKilled) throws Exception {
        Promise<Void> heard = Promise.promise();
        Promise<Void> stopping = Promise.promise();
        Promise<Void> idle = Promise.promise();
        PeerService failing = (host, core) -> new PeerService.Running() {
            @Override
            public Future<?> stop() {
                throw new IllegalStateException("a bug");
            }
        };
        PeerService slow = (host, core) -> new PeerService.Running() {
            @Override
            public void hear(Fact fact) {
                if (fact instanceof Fact.SubmissionSettled) {
                    heard.complete();
                }
            }

            @Override
            public Future<?> stop() {
                stopping.complete();
                return idle.future();
            }
        };
        PeerNode peer = start(directory, List.of(failing, slow));
        settle(peer.submit(network.payment(0)));
        settle(heard.future());

        Future<Void> stopped = isKilled ? peer.kill() : peer.close();

        settle(stopping.future());
        assertThatThrownBy(() -> start(directory, List.of())).hasMessageContaining("in use");
        idle.complete();
        settle(stopped);
    }

    @Test
    void aServiceGetsTheClockAndTheTimersOfTheFacilities() throws Exception {
        Instant later = Instant.ofEpochMilli(network.spec.genesisTimeMillis()).plus(Duration.ofDays(400));
        Facilities hurried = network.facilities.withTime(InstantSource.fixed(later), delay -> Math.min(delay, 10));
        Promise<Long> woken = Promise.promise();
        PeerService daily = (host, core) -> {
            host.timers().after(Duration.ofDays(1).toMillis(), () -> woken.complete(host.nowMillis()));
            return new PeerService.Running() {};
        };

        network.keep(new PeerStart(hurried, network.options(directory), List.of(daily)).start());

        assertThat(settle(woken.future())).isEqualTo(later.toEpochMilli());
    }

    private List<PeerService> listed(String line) throws IOException {
        Path classes = directory.resolve("classes");
        Files.writeString(
                Files.createDirectories(classes.resolve("META-INF/services")).resolve(PeerService.class.getName()),
                line);
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            return Services.installed(loader);
        }
    }

    private PeerNode start(Path data, List<PeerService> services) throws Exception {
        return network.keep(new PeerStart(network.facilities, network.options(data), services).start());
    }

    private URI api(PeerNode peer) throws Exception {
        return URI.create(
                settle(ApiServer.start(network.facilities.vertx(), peer, ApiOptions.loopback(0, peer.apiToken())))
                        .url());
    }

    private static String notice(URI listener) throws IOException {
        return new RawRequest(listener, "GET", "/v1/notice").send().text();
    }
}

package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.PeerNode;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.protocol.crypto.NativeTls;
import org.kindling.protocol.identity.Capsule;
import org.kindling.tracker.Patience;

/**
 * How long members of a private network take to connect to a peer while non-members connect 300 times a second. All
 * come from this machine, to which the limit per address does not apply. Needs an otherwise idle machine.
 */
@Tag("bench")
final class StrangersBenchIT {
    private static final int ATTEMPTS_PER_SECOND = 300;
    private static final int SECONDS = 40;
    private static final int MEMBERS = 5;
    private static final long PATIENCE_SECONDS = 60;
    private static final Duration CONNECTED_MAX = Duration.ofSeconds(1);

    @TempDir
    private Path directory;

    private final Facilities facilities = Facilities.open();
    private int members;

    @Test
    void membersConnectWithinASecondWhileStrangersTry() throws Exception {
        NativeTls.install();
        Kindling.ask(directory, "network", "create", "club", "--profile", "private", "--out", "club", "--json");
        try (Kindling host = Kindling.start(
                directory,
                "peer",
                "--network",
                "club",
                "--data",
                "host",
                "--json",
                "--validator",
                "club/validator-1.wallet")) {
            String endpoint = host.ready().path("endpoint").asText();
            Capsule invitation = Capsule.parse(Kindling.ask(
                            directory,
                            "invite",
                            "create",
                            "--data",
                            "host",
                            "--admin-key",
                            "club/founder.wallet",
                            "--uses",
                            "100",
                            "--json")
                    .path("capsule")
                    .asText());
            connect(invitation);
            System.out.println("without strangers: " + connect(invitation));

            ProcessHandle peer = ProcessHandle.of(host.pid()).orElseThrow();
            Duration before = cpu(peer);
            Kindling strangers = Kindling.startOther(
                    List.of(),
                    directory,
                    StrangersProcess.class,
                    endpoint.substring(endpoint.lastIndexOf(':') + 1),
                    Integer.toString(ATTEMPTS_PER_SECOND),
                    Integer.toString(SECONDS));
            Patience.until(
                    "the strangers are there", () -> cpu(peer).minus(before).compareTo(CONNECTED_MAX) > 0);
            Times times = connect(invitation);
            JsonNode counts = strangers.end().json();
            Duration used = cpu(peer).minus(before);
            System.out.println("with strangers: " + times + ", " + counts + ", CPU of the peer "
                    + 100 * used.toMillis() / TimeUnit.SECONDS.toMillis(SECONDS) + " % of a core");

            assertThat(counts.path("answers").asLong()).isZero();
            assertThat(times.first()).allMatch(time -> time.compareTo(CONNECTED_MAX) <= 0);
            assertThat(times.again()).allMatch(time -> time.compareTo(CONNECTED_MAX) <= 0);
        }
    }

    /** Times from the start of a peer to its first link: of new members, and of the same ones when they return. */
    private record Times(List<Duration> first, List<Duration> again) {}

    private Times connect(Capsule invitation) throws Exception {
        Times times = new Times(new ArrayList<>(), new ArrayList<>());
        for (int i = 0; i < MEMBERS; i++) {
            Path data = directory.resolve("member-" + ++members);
            times.first().add(connect(PeerOptions.in(data).invitedBy(invitation)));
            times.again().add(connect(PeerOptions.in(data)));
        }
        return times;
    }

    private Duration connect(PeerOptions options) throws Exception {
        long startNanos = System.nanoTime();
        PeerNode member = PeerNode.start(facilities, options)
                .toCompletionStage()
                .toCompletableFuture()
                .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        CompletableFuture<Boolean> linked = new CompletableFuture<>();
        PeerAccess.Subscription subscription = member.listen(fact -> look(member, linked));
        look(member, linked);
        linked.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        Duration time = Duration.ofNanos(System.nanoTime() - startNanos);
        subscription.cancel();
        member.close().toCompletionStage().toCompletableFuture().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        return time;
    }

    private static void look(PeerNode member, CompletableFuture<Boolean> linked) {
        member.ask(view -> !view.links().isEmpty()).onSuccess(isLinked -> {
            if (isLinked) {
                linked.complete(true);
            }
        });
    }

    private static Duration cpu(ProcessHandle process) {
        return process.info().totalCpuDuration().orElseThrow();
    }
}

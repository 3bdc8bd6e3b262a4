package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.tracker.Patience;

/** The only validator of a club starts 40 days after the club was created. */
@ExtendWith(Noon.class)
final class LongBreakIT {
    @TempDir
    private Path directory;

    private final Instant founded = Instant.now().minus(Duration.ofDays(40));
    private final List<KeyPair> keys = StakeNetwork.freshKeys(1);

    @BeforeEach
    void create() {
        NetworkSpec like = StakeNetwork.development("club", keys, 500, 1);
        StakeNetwork.writeKeys(directory, keys);
        NetworkFiles.write(
                directory,
                new NetworkSpec(
                                like.name(),
                                founded.toEpochMilli(),
                                like.addressPrefix(),
                                like.rulesId(),
                                like.rules(),
                                like.blockReward(),
                                like.feePerKibMin(),
                                like.allocations(),
                                like.voting())
                        .with(new RuleSet(RuleSet.SECOND_VERSION, 3_600_000)));
    }

    @Test
    void statusAsksForTheDateAndThePrintedCommandContinuesTheChain() throws Exception {
        runInThePast("me", founded);

        try (Kindling peer =
                InJvm.start(directory, "peer", "--data", "me", "--validator", "validator-1.wallet", "--json")) {
            peer.ready();
            long height = finalHeight();
            assertThat(command("status").out()).contains("kindling confirm date YYYY-MM-DD");
            assertThat(command("confirm", "date", "tomorrow").err()).contains("is no date");
            assertThat(command("confirm", "date", "2020-01-01").err()).contains("nothing was confirmed");

            confirmToday().ok();

            Patience.until("a new block is final", () -> finalHeight() > height);
        }
    }

    @Test
    void aCopiedKeyMakesItsFirstBlockOnlyAfterThePrintedCommands() throws Exception {
        Files.copy(
                directory.resolve("validator-1.wallet"),
                directory.resolve("copy.wallet"),
                StandardCopyOption.COPY_ATTRIBUTES);

        try (Kindling peer = InJvm.start(
                directory, "peer", "--network", ".", "--data", "me", "--validator", "copy.wallet", "--json")) {
            peer.ready();
            assertThat(command("status").out()).contains("no block yet", "kindling confirm date");
            confirmToday().ok();
            assertThat(command("status").out()).contains("no block yet", "kindling confirm first-start");

            assertThat(command("confirm", "first-start").out()).startsWith("confirmed");

            Patience.until("a block is final", () -> finalHeight() > 0);
        }
    }

    @Test
    @Tag("processes")
    void ofTwoHistoriesOfOneValidatorOnlyTheLaterCanGoOn() throws Exception {
        runInThePast("earlier", founded);
        runInThePast("me", founded.plusSeconds(3_600));
        String earlier = directory.resolve("earlier").toString();

        assertThat(command("network", "rejoin", earlier).err()).contains("needs the votes", "nothing was changed");
        assertThat(CommandOutput.by("network", "rejoin", directory.resolve("me").toString(), "--data", earlier)
                        .exitCode())
                .isZero();
    }

    private void runInThePast(String data, Instant since) throws Exception {
        try (Kindling empty = InJvm.start(directory, "peer", "--network", ".", "--data", data, "--json")) {
            empty.ready();
        }
        try (Backdating past = new Backdating(since)) {
            past.join(directory.resolve(data), Endpoint.parse("127.0.0.1:4711"), keys.get(0));
            past.run(Duration.ofSeconds(20));
        }
    }

    private CommandOutput confirmToday() {
        return command("confirm", "date", LocalDate.now(ZoneId.systemDefault()).toString());
    }

    private CommandOutput command(String... words) {
        return CommandOutput.by(Stream.concat(
                        Stream.of(words),
                        Stream.of("--data", directory.resolve("me").toString()))
                .toArray(String[]::new));
    }

    private long finalHeight() throws IOException {
        return Kindling.api(directory.resolve("me"))
                .read("/v1/finality")
                .at("/final/height")
                .asLong();
    }
}

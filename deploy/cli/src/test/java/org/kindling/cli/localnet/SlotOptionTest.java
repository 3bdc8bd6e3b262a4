package org.kindling.cli.localnet;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.support.ExitCode;

/** {@code --slot} cannot change an existing network. */
final class SlotOptionTest {
    @Test
    void resumedNetworkKeepsItsSlotLength(@TempDir Path directory) {
        String net = directory.resolve("net").toString();
        assertThat(CommandOutput.by("network", "create", "village", "--slot", "3s", "--out", net)
                        .exitCode())
                .isZero();

        CommandOutput up = CommandOutput.by("up", "--data", net, "--slot", "2s");

        assertThat(up.exitCode()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(up.err()).contains("has slots of 3s", "leave out --slot");
    }

    @Test
    void slotIsRejectedWithProofOfWork(@TempDir Path directory) {
        String net = directory.resolve("net").toString();

        CommandOutput up = CommandOutput.by("up", "--data", net, "--consensus", "pow", "--slot", "2s");

        assertThat(up.exitCode()).isEqualTo(ExitCode.USAGE.code());
        assertThat(up.err()).contains("--slot applies only to networks with --consensus stake");
    }
}

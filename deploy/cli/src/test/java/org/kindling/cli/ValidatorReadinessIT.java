package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.localnet.process.Await;
import org.kindling.peer.shell.api.route.Readiness;

final class ValidatorReadinessIT {
    @Test
    void aValidatorThatStillListensServesItsApiButLetsNoOtherRestart(@TempDir Path directory) throws Exception {
        try (TestNetwork village = TestNetwork.found(directory, "village", "--validators 4 --slot 5m")) {
            TestPeer validator = village.peer(1).start("--network ~/village");
            assertThat(validator.api().find("/readyz")).isPresent();
            assertThatThrownBy(() ->
                            Await.result(Readiness.of(validator.inJvm().node()).checkWithValidator(), "not ready"))
                    .hasMessageContaining("could not vote now");
        }
    }
}

package org.kindling.peer.shell.disk.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RememberedPortTest {
    @TempDir
    private Path directory;

    @Test
    void aConfiguredPortIsUsedAgainWhenNoneIsConfigured() {
        listen(7_001);

        assertThat(listen(0)).isEqualTo(7_001);
    }

    private int listen(int wanted) {
        return RememberedPort.in(directory.resolve("port"))
                .<Integer>listen(wanted, Future::succeededFuture, Integer::intValue)
                .result();
    }
}

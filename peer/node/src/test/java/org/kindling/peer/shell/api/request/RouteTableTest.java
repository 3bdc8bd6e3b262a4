package org.kindling.peer.shell.api.request;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.kindling.api.PeerRoutes;

final class RouteTableTest {
    private final RouteTable table = new RouteTable(/* isPublic= */ true, 1_000);

    @Test
    void aSecondServiceCannotTakeOverARoute() {
        table.handle(PeerRoutes.HEAD, Readers.wallets(1), (context, who) -> {});

        assertThatThrownBy(() -> table.handle(PeerRoutes.HEAD, Readers.anyone(1), (context, who) -> {}))
                .hasMessage("GET /v1/head is served twice");
    }

    @Test
    void noPublicRouteLiesWhereSessionsAreNotChecked() {
        assertThatThrownBy(() -> table.handle(PeerRoutes.METRICS, Readers.wallets(1), (context, who) -> {}))
                .hasMessage("GET /metrics must be below /v1");
    }
}

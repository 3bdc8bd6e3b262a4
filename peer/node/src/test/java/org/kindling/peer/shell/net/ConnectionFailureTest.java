package org.kindling.peer.shell.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.proxy.ProxyConnectException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.identity.Endpoint;

class ConnectionFailureTest {
    private static final Endpoint PROXY = new Endpoint("127.0.0.1", 9050);
    private static final String TARGET = "peer.example:7000";

    @Test
    void eachFailureHasItsReasonHoweverItIsWrapped() {
        Map<String, Throwable> failures = Map.of(
                "refused", new ConnectException(),
                "timeout", new ConnectTimeoutException(),
                "unreachable", new NoRouteToHostException(),
                "unknown-host", new UnknownHostException(),
                "proxy-refused", new ProxyConnectException());

        assertThat(failures).allSatisfy((code, failure) -> {
            assertThat(WayOut.DIRECT.failure(failure, TARGET).reason().code()).isEqualTo(code);
            assertThat(WayOut.DIRECT
                            .failure(new IOException(failure), TARGET)
                            .reason()
                            .code())
                    .isEqualTo(code);
        });
        assertThat(WayOut.DIRECT
                        .failure(new TimeoutException(), TARGET)
                        .reason()
                        .code())
                .isEqualTo("timeout");
        assertThat(WayOut.DIRECT
                        .failure(new ClosedChannelException(), TARGET)
                        .reason()
                        .code())
                .isEqualTo("closed");
        assertThat(WayOut.DIRECT.failure(new SSLException("?"), TARGET).reason().code())
                .isEqualTo("tls");
    }

    @Test
    void behindAProxyTheHostIsTheProxyUnlessThatWasReached() {
        WayOut proxied = WayOut.through(PROXY);

        assertThat(proxied.failure(new NoRouteToHostException(), TARGET).host()).isEqualTo(PROXY.toString());
        assertThat(proxied.failure(new UnknownHostException(), TARGET).host()).isEqualTo(PROXY.toString());
        assertThat(proxied.failure(new ProxyConnectException(), TARGET).host()).isEqualTo(TARGET);
        assertThat(proxied.failure(new SSLException("?"), TARGET).host()).isEqualTo(TARGET);
        assertThat(WayOut.DIRECT.failure(new ConnectException(), TARGET).host()).isEqualTo(TARGET);
    }
}

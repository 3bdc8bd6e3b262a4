package org.kindling.protocol.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;

/** Any text is refused, or gives a host whose normal form is read as itself. */
final class UrlHostFuzzTest {
    @FuzzTest(maxDuration = "30s")
    void host(byte[] typed) {
        check(new String(typed, StandardCharsets.UTF_8));
    }

    static void check(String typed) {
        assertThat(UrlHost.withShortIpv6(UrlHost.withShortIpv6(typed))).isEqualTo(UrlHost.withShortIpv6(typed));
        UrlHost.parse(typed)
                .map(UrlHost::normal)
                .ifPresent(normal -> assertThat(UrlHost.parse(new Endpoint(normal, 7).toString()))
                        .as(typed)
                        .contains(new UrlHost(normal, 7)));
    }
}

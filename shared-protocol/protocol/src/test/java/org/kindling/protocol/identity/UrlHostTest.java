package org.kindling.protocol.identity;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class UrlHostTest {
    @ParameterizedTest
    @CsvSource({
        "Club_Peer_1, club_peer_1",
        "club.example., club.example",
        "[FD00:0:0:0:0:0:0:05], fd00::5",
        "[::ffff:10.0.0.1], 10.0.0.1",
        "[fe80::1%eth0], fe80::1"
    })
    void allSpellingsOfAHostHaveOneNormalForm(String typed, String normal) {
        UrlHost found = UrlHost.of(URI.create("http://" + typed + ":7070/path")).orElseThrow();

        assertThat(found.normal()).isEqualTo(normal);
        assertThat(found.port()).isEqualTo(7070);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "a..b", "a b", "::1", "[a]", "[1.2.3.4]", "[:::]", "a:b", "a:1:2", "me@localhost"})
    void otherTextIsNoHost(String typed) {
        assertThat(UrlHost.parse(typed)).isEmpty();
    }

    @Test
    void randomTextIsRefusedOrStable() {
        List<String> parts = List.of("[", "]", ":", "::", ".", "%", "0", "fd", "A", "_", "1.2.3.4", "[::", "1]");
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 10_000; i++) {
            UrlHostFuzzTest.check(random.ints(random.nextInt(7), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining()));
        }
    }

    @Test
    void aShortenedIpv4AddressIsNoHostOfAUrl() {
        assertThat(UrlHost.of(URI.create("http://127.1/"))).isEmpty();
    }

    @Test
    void onlyANameBecomesAbsolute() {
        assertThat(Endpoint.parse("club.example:7").absolute().absolute()).hasToString("club.example.:7");
        assertThat(Endpoint.parse("10.0.0.1:7").absolute()).hasToString("10.0.0.1:7");
    }
}

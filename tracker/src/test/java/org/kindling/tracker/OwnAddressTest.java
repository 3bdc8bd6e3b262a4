package org.kindling.tracker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.identity.IpAddress;

final class OwnAddressTest {
    @ParameterizedTest
    @CsvSource({
        "0.0.0.0, 127.0.0.1 192.168.1.7 172.17.0.1, 192.168.1.7",
        "0.0.0.0, 127.0.0.1 10.0.0.2 203.0.113.7, 203.0.113.7",
        "0.0.0.0, 127.0.0.1 2001:db8::7, ''",
        "::, ::1 2001:db8::7 192.168.1.7, 192.168.1.7",
        "::, ::1 fd00::2 2001:db8::7, 2001:db8::7",
        "::, 127.0.0.1 ::1, ''"
    })
    void aWildcardIsReplacedByAnAddressThatOthersCanReach(String listening, String own, String expected) {
        List<IpAddress> addresses = addresses(own);

        assertThat(OwnAddress.choose(listening, List.of(), List.of(), addresses).orElse(""))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "'', 192.168.1.20",
        "203.0.113.7, 203.0.113.7",
        "10.0.0.5, 10.0.0.5",
        "198.51.100.1, 192.168.1.20",
        "club.example 127.0.0.1, 192.168.1.20"
    })
    void aStatedAddressComesFirstUnlessItIsARoutersThenThatOfTheDefaultRoute(String stated, String expected) {
        List<IpAddress> own = addresses("127.0.0.1 172.17.0.1 203.0.113.7 192.168.1.20");

        assertThat(OwnAddress.choose("0.0.0.0", List.of(stated.split(" ")), addresses("192.168.1.20"), own))
                .contains(expected);
    }

    @ParameterizedTest
    @CsvSource({"tracker.example", "127.0.0.1"})
    void aServerThatIsBoundToOneHostIsNamedThere(String listening) {
        assertThat(OwnAddress.forOthers(listening, List.of("10.0.0.5"))).contains(listening);
    }

    private static List<IpAddress> addresses(String texts) {
        return Stream.of(texts.split(" "))
                .flatMap(address -> IpAddress.parse(address).stream())
                .toList();
    }
}

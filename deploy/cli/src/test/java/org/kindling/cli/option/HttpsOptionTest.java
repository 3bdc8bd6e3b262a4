package org.kindling.cli.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.cli.support.CommandFailed;
import org.kindling.peer.shell.api.wallet.PublicOptions;
import picocli.CommandLine;

/** Only reads options: no peer starts, so nothing is ordered. */
final class HttpsOptionTest {
    @ParameterizedTest
    @CsvSource({
        "Club.Example, club.example, https://club.example",
        "https://club.example/, club.example, https://club.example",
        "club.example., club.example, https://club.example",
        "203.0.113.10, 203.0.113.10, https://203.0.113.10",
        "[2001:DB8:0::7], 2001:db8::7, https://[2001:db8::7]"
    })
    void aNameIsEnoughForTheListenerAndItsUrl(String typed, String ordered, String url) {
        PublicOptions options = options("--https=" + typed, "--accept-terms");

        assertThat(options.acme().orElseThrow().name()).isEqualTo(ordered);
        assertThat(options.url().orElseThrow()).hasToString(url);
        assertThat(options.host() + ":" + options.port()).isEqualTo("0.0.0.0:443");
    }

    @ParameterizedTest
    @CsvSource({
        "--https=club.example, add --accept-terms",
        "--https=club.example:8443 --accept-terms, without a port",
        "--https=*.club.example --accept-terms, not a host name",
        "--https=0.0.0.0 --accept-terms, not a host name",
        "--https=192.168.1.20 --accept-terms, the internet cannot reach",
        "--https=pi.local --accept-terms, the internet cannot reach",
        "--https=club.example --accept-terms --https-authority=http://ca.example/dir, not a URL such as https:",
        "--https=club.example --accept-terms --public-certificate=a.pem, leave out --public-certificate",
        "--https-authority=https://ca.example/dir, need --https NAME"
    })
    void whatCannotBringACertificateIsRefusedBeforeAnyOrder(String line, String advice) {
        assertThatThrownBy(() -> options(line.split(" ")))
                .isInstanceOf(CommandFailed.class)
                .hasMessageContaining(advice);
    }

    @Test
    void anyTextIsRefusedOrGivesANameThatMeansTheSameWhenItIsRemembered() {
        Random random = new Random(56);
        String[] parts = {"club", "X", ".", ":", "::", "1", "255", "-", "[", "]", "/", "https://", "ü", " ", "%"};
        int accepted = 0;
        for (int round = 0; round < 500; round++) {
            StringBuilder typed = new StringBuilder();
            random.ints(1 + random.nextInt(5), 0, parts.length).forEach(part -> typed.append(parts[part]));
            accepted += HttpsOptionFuzzTest.isAccepted(typed.toString()) ? 1 : 0;
        }
        assertThat(accepted).isPositive();
    }

    static PublicOptions options(String... line) {
        return CommandLine.populateCommand(new PublicOption(), line).options().orElseThrow();
    }
}

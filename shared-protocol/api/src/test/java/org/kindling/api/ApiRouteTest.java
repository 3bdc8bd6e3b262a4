package org.kindling.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

final class ApiRouteTest {
    @Test
    void valuesCannotChangeThePathOrTheQuery() {
        String uri = PeerRoutes.HISTORY
                .at("a/b c?")
                .with("since", "18:30+01:00&x")
                .with("count", 5)
                .uri();

        assertThat(uri).isEqualTo("/v1/accounts/a%2Fb%20c%3F/history?since=18%3A30%2B01%3A00%26x&count=5");
    }

    @Test
    void aRouteRefusesParametersThatItDoesNotHave() {
        assertThatIllegalArgumentException().isThrownBy(() -> PeerRoutes.STAKE.at("one"));
        assertThatIllegalArgumentException().isThrownBy(() -> PeerRoutes.HEAD.at("one"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PeerRoutes.HEAD.at().with("count", 1));
    }
}

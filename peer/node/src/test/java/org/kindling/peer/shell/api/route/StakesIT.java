package org.kindling.peer.shell.api.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.shell.api.ApiFixture.RICH;

import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.shell.api.ApiDescription;
import org.kindling.peer.shell.api.ApiFixture;
import org.kindling.peer.shell.api.RawResponse;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.TransactionBody;

/** What an address has staked on a validator, and what it has unstaked and must wait for. */
final class StakesIT {
    private static final PublicKey VALIDATOR = RICH.publicKey();

    @Test
    void whatIsStakedAndWhatIsOnItsWayBackIsTold(@TempDir Path directory) throws Exception {
        try (ApiFixture peer = ApiFixture.validating(directory)) {
            submit(peer, 0, new Payload.Stake(VALIDATOR, Amount.of(900)));
            submit(peer, 1, new Payload.Unstake(VALIDATOR, Amount.of(300)));

            JsonObject stake = stake(peer);

            assertThat(stake.getLong("staked")).isEqualTo(600);
            JsonObject leaving = stake.getJsonArray("leaving").getJsonObject(0);
            assertThat(leaving.getLong("due")).isEqualTo(300);
            assertThat(leaving.getLong("freeAt") - leaving.getLong("unstakedAt"))
                    .isEqualTo(peer.spec.voting().staking().lockedBlocks() + 1);
            assertThat(leaving.getLong("secondsLeft")).isPositive();
        }
    }

    private static void submit(ApiFixture peer, long nonce, Payload payload) throws Exception {
        TransactionBody order = new TransactionBody(
                peer.spec.id(), peer.spec.branch(), RICH.publicKey(), nonce, Amount.of(10), Height.of(10_000), payload);
        assertThat(peer.post("/v1/txs", ApiFixture.body(order.sign(RICH))).status())
                .isEqualTo(202);
        peer.until(view -> view.account(Address.of(RICH.publicKey())).nonce() > nonce);
    }

    private static JsonObject stake(ApiFixture peer) throws Exception {
        String owner = Address.of(RICH.publicKey()).text(peer.spec.addressPrefix());
        RawResponse answer = peer.get("/v1/stakes/" + owner + "/" + VALIDATOR.hex());
        new ApiDescription(peer.get("/openapi.yaml").text())
                .holdAgainst("GET", "/v1/stakes/{address}/{validator}", answer);
        return answer.json();
    }
}

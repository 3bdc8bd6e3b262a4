package org.kindling.peer.shell.api.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.shell.api.ApiFixture.RICH;
import static org.kindling.peer.shell.api.ApiFixture.settle;

import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.shell.api.ApiDescription;
import org.kindling.peer.shell.api.ApiFixture;
import org.kindling.peer.shell.api.RawResponse;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;

final class MemberRoutesIT {
    private static final String ANOTHER_MACHINE = "X-Forwarded-For";

    @TempDir
    Path directory;

    @Test
    void theListContainsFoundersAndNewMembers() throws Exception {
        try (ApiFixture peer = ApiFixture.ofPrivateNetwork(directory)) {
            MemberChange.Content content =
                    new MemberChange.Content(peer.spec.id(), RICH.publicKey(), Optional.empty(), 0);
            Payload lastAdmin = new Payload.ChangeMember(new MemberChange(content, List.of(content.sign(RICH))));
            assertThat(settle(peer.node.submit(signed(peer, lastAdmin))).refusal())
                    .contains(Fault.ADMINS_TOO_FEW);

            JsonObject answer = peer.get("/v1/members").json();

            assertThat(answer.getJsonObject("rules").getString("access")).isEqualTo("private");
            assertThat(answer.getJsonArray("members").stream().map(member -> ((JsonObject) member).getString("role")))
                    .containsExactly(MemberRole.ADMIN.word(), MemberRole.VALIDATOR.word());
            assertThat(peer.get("/v1/status").json().getJsonObject("membership").getString("role"))
                    .isEqualTo("validator");
        }
    }

    @Test
    void aForecastObjectsToTheRemovalOfTheLastAdministrator() throws Exception {
        try (ApiFixture peer = ApiFixture.ofPrivateNetwork(directory)) {
            ApiDescription description =
                    new ApiDescription(peer.get("/openapi.yaml").text());
            String path = "/v1/members/" + RICH.publicKey().hex() + "/forecast";

            RawResponse answer = peer.get(path + "?role=none");

            description.holdAgainst("GET", "/v1/members/{key}/forecast", answer);
            description.holdAgainst("GET", "/v1/members", peer.get("/v1/members"));
            assertThat(answer.json().getString("objection")).isEqualTo("admins-too-few");
            assertThat(answer.json().getBoolean("canBeForced")).isFalse();
            assertThat(peer.get(path).status()).isEqualTo(400);
            assertThat(peer.get(path + "?role=king").status()).isEqualTo(400);
        }
    }

    private static Transaction signed(ApiFixture peer, Payload payload) {
        return new TransactionBody(peer.spec.id(), 1, RICH.publicKey(), 0, Amount.ZERO, Height.of(1_000), payload)
                .sign(RICH);
    }

    @Test
    void otherMachinesGetNoAnswerWithoutTheToken() throws Exception {
        try (ApiFixture peer = ApiFixture.ofPrivateNetwork(directory)) {
            for (String path : List.of("/v1/status", "/v1/head", "/metrics", "/openapi.yaml", "/")) {
                assertThat(peer.request("GET", path)
                                .with(ANOTHER_MACHINE, "192.0.2.1")
                                .send()
                                .status())
                        .as(path)
                        .isEqualTo(401);
            }
            assertThat(peer.request("GET", "/v1/status")
                            .with(ANOTHER_MACHINE, "192.0.2.1")
                            .with("Authorization", "Bearer " + peer.node.apiToken())
                            .send()
                            .status())
                    .isEqualTo(200);
            assertThat(peer.request("GET", "/livez")
                            .with(ANOTHER_MACHINE, "192.0.2.1")
                            .send()
                            .status())
                    .isEqualTo(200);
        }
    }

    @Test
    void theRulesLeaveThePeerOnlyWithAnInvitation() throws Exception {
        try (ApiFixture peer = ApiFixture.ofPrivateNetwork(directory)) {
            assertThat(peer.get("/v1/capsule/file").json().getString("reason")).isEqualTo("private-network");
            assertThat(peer.get("/v1/network").text())
                    .doesNotContain(peer.spec.membership().secret().hex());
        }
    }
}

package org.kindling.peer.shell.api.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.shell.api.ApiDescription;
import org.kindling.peer.shell.api.ApiFixture;
import org.kindling.peer.shell.api.RawResponse;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.CertificateCodec;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.LightClient;

final class CertificateRouteIT {
    /** Verifies with only the network spec. */
    @Test
    void whatAPeerProvesToBeFinalConvincesWhoHoldsNoBlocks(@TempDir Path directory) throws Exception {
        try (ApiFixture peer = ApiFixture.validating(directory)) {
            peer.until(view -> view.certificate().isPresent());

            RawResponse answer = peer.get("/v1/finality/certificate");

            new ApiDescription(peer.get("/openapi.yaml").text()).holdAgainst("GET", "/v1/finality/certificate", answer);
            JsonObject proof = answer.json();
            BlockHeader header = LedgerReader.header(bytes(proof, "header"));
            Certificate certificate = CertificateCodec.certificate(bytes(proof, "certificate"));
            LightClient.Result result = LightClient.of(peer.spec).shown(header, certificate, SignatureRule.best());
            assertThat(result).isInstanceOf(LightClient.Result.Proven.class);
            assertThat(proof.getLong("slot"))
                    .isEqualTo(certificate.content().source().slot().value());
        }
    }

    private static byte[] bytes(JsonObject proof, String name) {
        return Bytes.fromHex(proof.getString(name)).toArray();
    }
}

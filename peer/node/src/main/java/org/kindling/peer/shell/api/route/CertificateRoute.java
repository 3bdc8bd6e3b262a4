package org.kindling.peer.shell.api.route;

import io.vertx.core.Future;
import java.util.Optional;
import org.kindling.api.chain.CertificateAnswer;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.CertificateCodec;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.LedgerCodec;

/**
 * Returns the proof of the latest final checkpoint, for clients that trust the validators but not this peer;
 * {@link org.kindling.protocol.ledger.LightClient} verifies it.
 */
public record CertificateRoute(PeerAccess peer) {
    private record Proof(BlockHeader header, Certificate certificate) {}

    public Future<CertificateAnswer> latest() {
        return peer.ask(CertificateRoute::proof)
                .map(proof -> answer(proof.orElseThrow(ApiError.NO_CERTIFICATE::rejection)));
    }

    private static Optional<Proof> proof(PeerView view) {
        return view.certificate()
                .filter(Certificate::fitsAMessage)
                .flatMap(certificate -> view.header(
                                certificate.content().target().block())
                        .map(header -> new Proof(header, certificate)));
    }

    private static CertificateAnswer answer(Proof proof) {
        Certificate certificate = proof.certificate();
        Checkpoint proven = certificate.content().source();
        return new CertificateAnswer(
                proven.slot().value(),
                proven.block(),
                certificate.votes().size(),
                certificate.electorate().keys().size(),
                Bytes.wrap(LedgerCodec.encode(proof.header())).hex(),
                Bytes.wrap(CertificateCodec.encode(certificate)).hex());
    }
}

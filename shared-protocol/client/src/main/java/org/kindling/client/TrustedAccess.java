package org.kindling.client;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.client.internal.LedgerAccess;
import org.kindling.client.internal.Retries;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.protocol.proof.Trust;
import org.kindling.protocol.proof.ValidatorStep;

/** Reaches a ledger through the API of one peer, and believes its answers, also which validators it names. */
record TrustedAccess(KindlingClient client, Duration retryTimeout, Duration blockTimeout) implements LedgerAccess {
    @Override
    public <T> T call(Call<T> call) throws IOException {
        return new Retries(retryTimeout).read(() -> call.on(client.peer()));
    }

    @Override
    public Trust.Proven prove(List<Address> entries) throws IOException {
        // After the first slot, a peer answers even while it rebuilds its index.
        ApiRoute.Target<Void, byte[]> target = PeerRoutes.PROOF.at().with("since", 1);
        String accounts = entries.stream()
                .map(entry -> entry.text(client.network().addressPrefix()))
                .collect(Collectors.joining(","));
        try {
            LedgerProof proof = ProofCodec.decode(read(entries.isEmpty() ? target : target.with("accounts", accounts)));
            Charter charter = proof.charter().orElseThrow(() -> new ProofRefused(ProofRefused.Reason.INCOMPLETE));
            ValidatorStep.Certified finality = proof.finality()
                    .orElseThrow(() -> new RefusedException(
                            RefusedException.Reason.NO_VALIDATORS,
                            "this network has no validators, so nothing becomes final and it has no tabs"));
            Trust.Proven proven = new Trust(
                            charter, finality.certificate().electorate().root(), Optional.empty(), finality.slot())
                    .verify(proof.with(Optional.empty(), List.of(), List.of()), SignatureRule.best());
            if (!proven.accounts().keySet().containsAll(entries)) {
                throw new ProofRefused(ProofRefused.Reason.INCOMPLETE);
            }
            return proven;
        } catch (MalformedException | ProofRefused e) {
            throw new IOException(client.peer().url() + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void submit(Transaction transaction) throws IOException {
        client.submit(transaction);
    }

    @Override
    public void await(Hash transaction) throws IOException {
        client.await(transaction, new WaitTarget.Available(1), blockTimeout);
    }
}

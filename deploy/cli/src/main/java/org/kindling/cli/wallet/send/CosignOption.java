package org.kindling.cli.wallet.send;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.FeeOption;
import org.kindling.client.SignedPayload;
import org.kindling.client.TransactionSigner;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.PartlySigned;
import org.kindling.protocol.ledger.Payload;
import picocli.CommandLine.Option;

/** {@code --save} for a transaction that all needed signers must sign, and that goes from one to the next as a text. */
public final class CosignOption {
    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "Where several keys must sign: new file for the next signer (default: standard output).")
    private @Nullable Path file;

    /** Submits it if this wallet is enough; otherwise prints the result of the command, and returns false. */
    public boolean send(Actor actor, Payload payload, Club club, Dispatch dispatch) {
        if (!actor.isShared()) {
            dispatch.send(actor, payload, club);
            return true;
        }
        return sendSigned(actor, payload, club, dispatch);
    }

    /** The same, always in the name of the signers, also where the first key could send the payload by itself. */
    public boolean sendSigned(Actor actor, Payload payload, Club club, Dispatch dispatch) {
        FeeOption price = dispatch.price();
        PeerOption peer = dispatch.peer();
        Wallet wallet = Wallet.of(actor.key()).signingFor(Address.of(actor.account()));
        PeerOption.Query<PartlySigned> signing = client -> {
            TransactionSigner next = price.next(client, club.network(), wallet);
            return payload.isFree()
                    ? next.begin(payload, Amount.ZERO)
                    : price.terms().begin(next, payload);
        };
        PartlySigned begun = peer.query(signing);
        if (begun.missing() > 0) {
            SignatureRequest.passOn(begun, file, dispatch.printer());
            return false;
        }
        dispatch.add(dispatch.continuation()
                .send(
                        wallet.publicKey(),
                        payload,
                        client -> new SignedPayload(signing.run(client).complete(), Optional.empty()))
                .id());
        return true;
    }
}

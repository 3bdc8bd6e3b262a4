package org.kindling.cli.wallet.send;

import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.KeysText;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.ActorOption;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.Sender;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.client.PeerClient;
import org.kindling.client.Receipt;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Signers;
import picocli.CommandLine.Mixin;

/** Signs a change of the keys of an account; submits it, or passes it on where several must sign. */
final class KeyChange {
    @Mixin
    private ActorOption actor;

    @Mixin
    private CosignOption cosign;

    @Mixin
    private Dispatch dispatch;

    /** Chooses the new keys. */
    @FunctionalInterface
    interface Choice {
        AccountKeys of(AccountKeys present, AccountAnswer account, NetworkAnswer network);
    }

    <T> T query(PeerOption.Query<T> query) {
        return dispatch.peer().query(query);
    }

    void run(Choice choice) {
        Printer printer = dispatch.printer();
        KeyPair key = actor.wallet().key();
        NetworkAnswer network = dispatch.peer().query(PeerClient::network);
        Sending.require(Feature.KEY_CHANGES, network, "a change of keys");
        Wallet signer = actor.asNamed(dispatch.peer());
        Continuation continuation = dispatch.continuation();
        boolean isMade = continuation.isInBlocks();
        AccountAnswer answer = dispatch.peer().query(client -> client.account(signer.address()));
        AccountKeys present = answer.keys()
                .map(keys -> keys.present().keys())
                .orElseGet(() -> new AccountKeys(Signers.of(key.publicKey()), 0));
        if (isMade
                && (answer.keys().flatMap(AccountAnswer.Keys::recovery).isPresent()
                        || !continuation.earlier().get(0).body().payload().equals(new PayloadV2.SetKeys(present)))) {
            continuation.beginAnew("since then the keys have changed again, or a recovery has begun");
        }
        PayloadV2.SetKeys payload = continuation.plan(
                PayloadV2.SetKeys.class, () -> new PayloadV2.SetKeys(choice.of(present, answer, network)));
        AccountKeys chosen = payload.keys();
        dispatch.requireReachable();
        ReceiptReport.warnWithoutLinks(dispatch.peer(), dispatch.printer());
        Club.ifAny(dispatch.peer())
                .flatMap(club -> club.leftInTreasury(answer.address(), present.signers(), chosen.signers()))
                .ifPresent(printer::message);
        Sender sender = dispatch.sender(actor.wallet().file(), signer);
        if (!cosign.passesOn(sender, payload, printer)) {
            Receipt receipt = sender.send(payload);
            printer.message(
                    "from the next block on, " + answer.address() + " belongs to " + KeysText.of(chosen.signers()));
            if (!chosen.signers().equals(Signers.of(key.publicKey()))) {
                printer.message("they pay from it with: kindling wallet send WALLET --account " + answer.address()
                        + " --to ADDRESS=25");
            }
            new ReceiptReport(receipt).finish(dispatch);
        }
    }
}

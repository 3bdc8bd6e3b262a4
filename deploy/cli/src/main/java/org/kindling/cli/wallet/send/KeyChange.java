package org.kindling.cli.wallet.send;

import java.util.List;
import java.util.Optional;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.cli.support.KeysText;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.ActorOption;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.Sender;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.SignersOption;
import org.kindling.cli.transaction.Succession;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.client.PeerClient;
import org.kindling.client.Receipt;
import org.kindling.client.wallet.Wallet;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.payload.TreasuryGuard;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.KeyRecovery;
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

    /** Empty if no signer is named. */
    Optional<Signers> signers(SignersOption option, AccountAnswer account) {
        return dispatch.peer()
                .query(option::signers)
                .map(chosen -> option.byMembers(Club.underAnyRules(dispatch.peer()), firstKey(account), chosen));
    }

    private PublicKey firstKey(AccountAnswer account) {
        return account.keys()
                .map(AccountAnswer.Keys::firstKey)
                .orElse(actor.wallet().key().publicKey());
    }

    /** States the effect, and returns what this key first sends by itself: its objection, or the move of its role. */
    private List<Payload> prepare(Club club, PublicKey account, AccountKeys chosen) {
        KeyPair key = actor.wallet().key();
        Optional<TreasuryGuard> guard =
                club.isTreasury(account) ? TreasuryGuard.of(new Preview(club.state())) : Optional.empty();
        if (guard.isPresent() && guard.get().treasury().keys().equals(chosen)) {
            KeyRecovery.Content content = new KeyRecovery.Content(
                    club.network().id(), account, guard.get().treasury().sequence(), chosen.signers());
            KeyRecovery objection = new KeyRecovery(content, List.of(content.sign(key)));
            return guard.get().isObjection(objection) ? List.of(new PayloadV2.RecoverKeys(objection)) : List.of();
        }
        Succession succession = new Succession(club, account, chosen.signers(), /* isRecovery= */ false);
        succession.requireSafe();
        succession.lines().forEach(dispatch.printer()::message);
        List<Payload> decisions = succession.decisions(key);
        (decisions.isEmpty() ? succession.roles() : List.of(succession.passing(key.publicKey())))
                .forEach(dispatch.printer()::message);
        return decisions;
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
        List<Payload> made = continuation.earlier().stream()
                .map(step -> step.body().payload())
                .filter(step -> Payloads.decision(step).isEmpty())
                .toList();
        if (isMade
                && !made.isEmpty()
                && (answer.keys().flatMap(AccountAnswer.Keys::recovery).isPresent()
                        || made.get(0) instanceof PayloadV2.SetKeys earlier
                                && !earlier.keys().equals(present))) {
            continuation.beginAnew("since then the keys have changed again, or a recovery has begun");
        }
        PayloadV2.SetKeys payload = continuation.plan(
                PayloadV2.SetKeys.class, () -> new PayloadV2.SetKeys(choice.of(present, answer, network)));
        AccountKeys chosen = payload.keys();
        dispatch.requireReachable();
        Club club = Club.underAnyRules(dispatch.peer());
        PublicKey account = firstKey(answer);
        List<Payload> first = continuation.plans(
                () -> club.address(account).equals(answer.address()) ? prepare(club, account, chosen) : List.of());
        for (Payload step : first) {
            Receipt receipt =
                    dispatch.sender(actor.wallet().file(), Wallet.of(key)).send(step);
            if (Payloads.decision(step).isEmpty()) {
                printer.message("this ends the recovery; one signer of the treasury is enough for that");
                if (!cosign.isSaved()) {
                    new ReceiptReport(receipt).finish(dispatch);
                    return;
                }
                dispatch.await(receipt.id());
            }
        }
        if (!first.isEmpty() && club.memberKeys().stream().filter(club::isAdmin).count() == 1) {
            // The last administrator keeps its key until the next one is in a block.
            club.awaitBlock(key.publicKey());
        }
        submit(signer, payload, answer);
    }

    private void submit(Wallet signer, PayloadV2.SetKeys payload, AccountAnswer answer) {
        Printer printer = dispatch.printer();
        AccountKeys chosen = payload.keys();
        Sender sender = dispatch.sender(actor.wallet().file(), signer);
        new TillFolders(dispatch.peer().command())
                .rememberOf(actor.wallet().file())
                .ifPresent(till -> printer.message("this wallet has the till '" + till
                        + "'; 'kindling tab settle' with a new wallet says how that one takes it over"));
        if (!cosign.passesOn(sender, payload, printer)) {
            Receipt receipt = sender.send(payload);
            printer.message(
                    "from the next block on, " + answer.address() + " belongs to " + KeysText.of(chosen.signers()));
            if (!chosen.signers().equals(Signers.of(actor.wallet().key().publicKey()))) {
                printer.message("they pay from it with: kindling wallet send WALLET --account " + answer.address()
                        + " --to ADDRESS=25");
            }
            new ReceiptReport(receipt).finish(dispatch);
        }
    }
}

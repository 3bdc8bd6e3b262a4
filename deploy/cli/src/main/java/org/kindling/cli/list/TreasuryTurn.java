package org.kindling.cli.list;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Charging;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Payload;

/** Signs for the treasury only while no other command has done so since the ledger was read. */
final class TreasuryTurn {
    private final Dispatch dispatch;
    private final Club club;
    private final Actor treasury;
    private long nonces;
    private boolean isTaken;

    /** The ledger must be read again. */
    static final class Lost extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    TreasuryTurn(Dispatch dispatch, Club club, Actor treasury) {
        this.dispatch = dispatch;
        this.club = club;
        this.treasury = treasury;
    }

    /** Called before the ledger is read. */
    void begin() {
        new Charging(dispatch, club, treasury).awaitVotes();
        nonces = sum(AccountAnswer::nonce);
        isTaken = false;
    }

    /** The first transaction goes alone, because only a block shows what a signer has sent to another peer. */
    Hash send(Payload payload) {
        Wallet wallet = payload.isFree() ? Wallet.of(treasury.key()) : treasury.wallet();
        Hash id = dispatch.sender(treasury.file(), wallet)
                .checkedBy(this::check)
                .send(payload)
                .id();
        nonces++;
        if (!isTaken) {
            club.awaitBlock(treasury.sender());
            isTaken = dispatch.peer()
                    .query(client -> client.transaction(id))
                    .flatMap(TransactionAnswer::inclusion)
                    .isPresent();
            if (!isTaken) {
                throw new Lost();
            }
            check();
        }
        return id;
    }

    /** Returns the transactions of these acts, once blocks have them. */
    List<Hash> sendAll(List<? extends Payload> acts) {
        List<Hash> ids = new ArrayList<>();
        for (int at = 1; at <= acts.size(); at++) {
            treasury.payloads(acts.get(at - 1), club).forEach(payload -> ids.add(send(payload)));
            if (at % BookingImport.WAITING_MAX == 0 || at == acts.size()) {
                club.awaitBlock(treasury.sender());
            }
        }
        return ids;
    }

    private void check() {
        if (sum(AccountAnswer::nextNonce) != nonces) {
            throw new Lost();
        }
    }

    private long sum(ToLongFunction<AccountAnswer> nonce) {
        List<PublicKey> senders = treasury.isShared() ? treasury.signers().keys() : List.of(treasury.account());
        return senders.stream().map(club::account).mapToLong(nonce).sum();
    }
}

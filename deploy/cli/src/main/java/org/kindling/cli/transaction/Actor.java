package org.kindling.cli.transaction;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.journal.BareTransaction;
import org.kindling.client.Books;
import org.kindling.client.wallet.Wallet;
import org.kindling.club.Acts;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * A wallet that acts for an account: as its first key, as a later signer, or as one of several.
 *
 * @param file of the wallet, or the data directory of a peer
 * @param account its first key
 */
public record Actor(Path file, KeyPair key, PublicKey account, Signers signers) {
    /** Fails unless the wallet signs for this account. */
    public static Actor of(Club club, Path file, KeyPair key, PublicKey account) {
        Signers signers = club.signers(account);
        if (!signers.keys().contains(key.publicKey())) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "'" + file + "' does not sign for " + club.name(account) + "; nothing was signed; its"
                                    + " signers are shown by: kindling wallet keys " + club.address(account))
                    .because(Fault.WRONG_SIGNERS.slug());
        }
        return new Actor(file, key, account, signers);
    }

    /** For what a key does by itself, such as the vote of an administrator. */
    public static Actor ofKey(Path file, KeyPair key) {
        return new Actor(file, key, key.publicKey(), Signers.of(key.publicKey()));
    }

    /** Fails without a treasury, and unless the wallet signs for it. */
    public static Actor ofTreasury(Club club, Path file, KeyPair key) {
        return of(club, file, key, club.treasury().key());
    }

    /** The account whose nonces its transactions take. */
    public PublicKey sender() {
        return isShared() ? key.publicKey() : account;
    }

    /** Whether other signers must agree to a payment. */
    public boolean isShared() {
        return signers.needed() > 1;
    }

    /**
     * What this wallet sends for an act, each as a transaction. Where debts are private, each recipient gets a
     * transaction of its own. One of several signers sends votes instead: a booking becomes a request for each
     * recipient, which is the same for all signers if the booking has a mark. Other acts stay as they are.
     */
    public List<Payload> payloads(Payload act, Club club) {
        return Acts.oneForEach(act, club.totals().privateDebts()).stream()
                .flatMap(part -> isShared() ? votes(part) : Stream.of(part))
                .toList();
    }

    private Stream<Payload> votes(Payload act) {
        return switch (PayloadKind.of(act)) {
            case BOOKING -> {
                Payload.Booking booking = (Payload.Booking) act;
                yield booking.payments().stream()
                        .flatMap(each ->
                                votes(new Payload.Answer(proposal(booking, each), Payload.Answer.Action.ACCEPT)));
            }
            case ASK, ANSWER -> Stream.of(new Payload.Cosign(account, act));
            case TRANSFER,
                    INSCRIPTION,
                    NOTARISATION,
                    STAKE,
                    UNSTAKE,
                    WITHDRAWAL,
                    EXCLUSION,
                    JOIN,
                    CHANGE_MEMBER,
                    SET_KEYS,
                    RECOVER_KEYS,
                    READY,
                    RENEW_SECRET,
                    RENAME,
                    INHERIT,
                    COLLECT,
                    CONFIGURE,
                    COSIGN,
                    PLEDGING -> Stream.of(act);
        };
    }

    /** The request by which one of several signers proposes a payment of a booking. */
    public Request proposal(Payload.Booking booking, Payment payment) {
        long serial = booking.once().map(Acts::serial).orElseGet(Books::newSerial);
        return Request.of(
                account,
                new Payload.Booking(List.of(payment), booking.purpose(), booking.corrects(), booking.once()),
                serial);
    }

    /** The key, as it signs for the account. */
    public Wallet wallet() {
        return Wallet.of(key).signingFor(Address.of(account));
    }

    /** Signs and submits one of the {@link #payloads}; a free one is an act of the key itself. */
    public Sent send(Payload payload, FeeOption price, PeerOption peer) {
        Sender sender = price.sender(file, payload.isFree() ? Wallet.of(key) : wallet(), peer);
        return Sent.of(sender.send(payload).id(), account, payload);
    }

    /** A submitted transaction, with the requests that it opens or answers. */
    public record Sent(Hash id, List<Hash> requests) {
        static Sent of(Hash id, PublicKey sender, Payload payload) {
            TransactionBody body = BareTransaction.of(sender, payload).body();
            return new Sent(
                    id, Payloads.requests(body).stream().map(Request::id).toList());
        }
    }

    /** Without the secret key. */
    @Override
    public String toString() {
        return "Actor[" + key.publicKey() + " for " + account + "]";
    }
}

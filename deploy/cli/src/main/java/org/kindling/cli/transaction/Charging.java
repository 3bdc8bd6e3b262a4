package org.kindling.cli.transaction;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.BookingKind;
import org.kindling.api.books.KeptAnswer;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.client.PeerClient;
import org.kindling.club.DuesPlan;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredCharges;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Charge;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;

/** One signer of the treasury consents to requests in the payer's place. */
public record Charging(Dispatch dispatch, Club club, Actor treasury) {
    /** The accounts that the treasury keeps; none under earlier rules. */
    public static KeptAnswer kept(NetworkAnswer network, PeerOption peer) {
        return Feature.KEPT_ACCOUNTS.isIn(network.versionOfRules())
                ? peer.read(PeerRoutes.KEPT)
                : new KeptAnswer(List.of());
    }

    /** A warning if a payment of dues names a category that none of the payer's dues has. */
    public static Optional<String> unknownDues(Club club, Address payer, Purpose purpose) {
        if (purpose.kind() != Purpose.Kind.DUES || purpose.category().isEmpty()) {
            return Optional.empty();
        }
        List<String> choices = club.requests(payer, /* isOnlyAlive= */ false).stream()
                .filter(dues -> dues.kind() == BookingKind.DUES && (dues.months() > 0 || dues.isAlive()))
                .map(dues -> dues.category().map(name -> "'" + name + "'").orElse("no category"))
                .distinct()
                .toList();
        String stated = "'" + purpose.category() + "'";
        return Optional.of("warning: the payer has no dues of the category " + stated + ", so 'kindling dues list'"
                        + " shows this payment as not assigned; the choices are: " + String.join(", ", choices))
                .filter(any -> !choices.isEmpty() && choices.stream().noneMatch(stated::equalsIgnoreCase));
    }

    /** Returns once answers show all that the treasury and its signers have sent. */
    public void awaitVotes() {
        club.awaitBlock(treasury.account());
        treasury.signers().keys().forEach(club::awaitBlock);
    }

    /** Votes unless this wallet has, and says what is missing. A {@code --wait} lasts until the units have moved. */
    public void vote(Request request) {
        StateView state = club.state();
        List<PublicKey> votes = state.cosigners(request);
        boolean hasVoted = votes.contains(treasury.key().publicKey());
        int missing = treasury.signers().needed() - votes.size() - (hasVoted ? 0 : 1);
        boolean isNotice = Charge.of(request).equals(Optional.of(Charge.CLOSING))
                && !StoredCharges.isClosable(state, request.payer());
        Payload vote = Charge.vote(treasury.account(), request);
        Progress progress = state.progress(request);
        // After a change of the signers, a repeated vote completes those that are enough now.
        boolean isNeeded = !hasVoted
                || isNotice
                || missing <= 0 && progress.isAlive() && progress.stage() != Progress.Stage.AGREED;
        if (isNeeded || dispatch.continuation().hasSigned(treasury.key().publicKey(), vote)) {
            dispatch.send(treasury, vote, club);
        }
        if (!isNotice && treasury.isShared()) {
            dispatch.needsSigners(missing, request.id());
        }
        if (!isNotice
                && missing <= 0
                && !request.schedule().isRecurring()
                && dispatch.waiting().needsBlocks()) {
            awaitCollection(request);
        }
    }

    /** The transaction that pays a single request for which signers have voted. */
    public static Optional<TransactionSummary> collection(Request request, Club club, PeerClient peer)
            throws IOException {
        PublicKey collector = request.collector().publicKey();
        // Any member can sign with that key, so earlier and later nonces may have other uses.
        for (long nonce = club.account(collector).nonce() - 1; nonce >= 0; nonce--) {
            Optional<TransactionSummary> found = peer.find(
                            PeerRoutes.NONCE.at(club.address(collector), Long.toString(nonce)))
                    .flatMap(TransactionAnswer::transaction);
            if (found.isPresent() && found.get().payload() instanceof PayloadSummary.Collect) {
                return found;
            }
        }
        return Optional.empty();
    }

    private void awaitCollection(Request request) {
        Hash id = WaitOption.within(
                        dispatch.waiting().timeout(),
                        () -> dispatch.peer().query(client -> collection(request, club, client)))
                .map(TransactionSummary::id)
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.NOT_READY,
                        "request " + Dispatch.shortId(request.id())
                                + " is not collected yet; 'kindling request list' shows it"));
        dispatch.waiting().until(id, dispatch.peer(), dispatch.printer());
    }

    /** Consents to these dues for the accounts that the treasury keeps, and names their other ones. */
    public void consentToDues(DuesPlan.Wish wish) {
        List<KeptAnswer.Entry> kept = kept(club.network(), dispatch.peer()).accounts();
        if (!kept.isEmpty()) {
            awaitVotes();
        }
        for (KeptAnswer.Entry account : kept) {
            for (RequestAnswer dues : club.requests(Address.of(account.key()), /* isOnlyAlive= */ true)) {
                if (dues.isPayable() && wish.includes(Club.terms(dues), dues.paid())) {
                    dispatch.printer()
                            .message("this agrees to the dues of " + club.name(account.key())
                                    + ", whose account the treasury keeps");
                    vote(Club.terms(dues));
                } else if (dues.isPayable() && dues.kind() == BookingKind.DUES) {
                    dispatch.printer()
                            .message("other dues of " + club.name(account.key()) + ", " + club.text(dues.amount())
                                    + ", are not signed here; to agree: kindling request pay WALLET "
                                    + Dispatch.shortId(dues.id()));
                }
            }
        }
    }
}

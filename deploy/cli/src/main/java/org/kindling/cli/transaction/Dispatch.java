package org.kindling.cli.transaction;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.kindling.api.books.RequestAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitTargetOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Mixins;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.client.Books;
import org.kindling.client.wallet.Wallet;
import org.kindling.club.Acts;
import org.kindling.club.WriteOffPlan;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Request;
import picocli.CommandLine.Mixin;

/** The options of a command that sends transactions, its waiting and its result. A {@link Sender} signs each. */
public final class Dispatch {
    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    @Mixin
    private FeeOption price;

    @Mixin
    private Continuation continuation;

    @Mixin
    private WaitTargetOption waiting;

    private final List<Actor.Sent> sent = new ArrayList<>();

    private int missing;

    /**
     * The output of {@code --json}.
     *
     * @param missingApprovals how many further administrators or signers must agree
     */
    private record Output(
            List<Hash> transactions, List<Hash> requests, int missingApprovals, Optional<Boolean> continues) {}

    /** For a command that has only some of these options, and declares them itself. */
    public static Dispatch of(PeerOption peer) {
        Dispatch dispatch = new Dispatch();
        dispatch.printer = Mixins.find(peer.command(), Printer.class).orElseThrow();
        dispatch.peer = peer;
        dispatch.price = Mixins.find(peer.command(), FeeOption.class).orElseGet(FeeOption::new);
        dispatch.continuation = Continuation.of(peer);
        dispatch.waiting = Mixins.find(peer.command(), WaitTargetOption.class).orElseGet(WaitTargetOption::new);
        return dispatch;
    }

    public Printer printer() {
        return printer;
    }

    public PeerOption peer() {
        return peer;
    }

    public Continuation continuation() {
        return continuation;
    }

    public FeeOption price() {
        return price;
    }

    public WaitTargetOption waiting() {
        return waiting;
    }

    /** Refuses a {@code --wait} that cannot end; called before anything is signed. */
    public void requireReachable() {
        waiting.requireReachable(peer);
    }

    /** As {@link FeeOption#sender}. */
    public Sender sender(Path file, Wallet wallet) {
        return price.sender(file, wallet, peer);
    }

    /** As {@link Club#of}; also refuses a {@code --wait} that cannot end. */
    public Club club(String what) {
        Club club = Club.of(peer, what);
        waiting.requireReachable(peer);
        return club;
    }

    /** As {@link Continuation#plans}, for acts of this actor. */
    public <P extends Payload> List<P> plan(Actor actor, Club club, Class<P> type, Supplier<List<P>> planning) {
        List<Payload> acts = continuation.plans(() -> List.copyOf(planning.get()));
        // The votes for a booking have random serials, and a plan of their own.
        continuation.requireSameSteps(acts.stream()
                .filter(act -> !actor.isShared() || Payloads.booking(act).isEmpty())
                .flatMap(act -> actor.payloads(act, club).stream())
                .toList());
        return acts.stream().map(type::cast).toList();
    }

    /** Books what the first run of the command has planned, and ends the command. */
    public void bookPlanned(Actor actor, Club club, Supplier<Payload.Booking> planning) {
        book(
                actor,
                plan(actor, club, Payload.Booking.class, () -> List.of(planning.get()))
                        .get(0),
                club);
        finish();
    }

    /** Submits the transactions of an act. If one fails, names those that were submitted before. */
    public List<Actor.Sent> send(Actor actor, Payload act, Club club) {
        int before = sent.size();
        try {
            for (Payload payload : actor.payloads(act, club)) {
                sent.add(actor.send(payload, price, peer));
            }
        } catch (CommandFailed e) {
            if (!sent.isEmpty()) {
                printer.message(
                        "submitted before this failure, in the given order: " + Count.of(sent.size(), "transaction"));
                print();
            }
            throw e;
        }
        return List.copyOf(sent.subList(before, sent.size()));
    }

    /** As {@link #send}; one of several signers {@link #propose proposes} each payment. */
    public void book(Actor actor, Payload.Booking booking, Club club) {

        if (actor.isShared()) {
            // With a new serial, what was declined can be begun again; the mark still lets it be paid only once.
            List<Request> payments = booking.payments().stream()
                    .map(payment -> Acts.withSerial(actor.proposal(booking, payment), Books.newSerial()))
                    .toList();
            propose(actor, payments, club);
        } else {
            send(actor, booking, club);
        }
    }

    /**
     * Votes for payments of an account with several signers, and says what the others must do. Without {@code
     * --another}, a vote goes to an equal request that a signer has begun, if there is one.
     */
    public void propose(Actor actor, List<Request> payments, Club club) {
        List<Payload> chosen = continuation.plans(() -> votes(actor, payments, club));
        List<RequestAnswer> known =
                club.requests(club.address(actor.account()), /* isOnlyAlive= */ !continuation.continues());
        for (Payload vote : chosen) {
            Hash id = ((Payload.Answer) vote).request().id();
            Optional<RequestAnswer> request =
                    known.stream().filter(each -> each.id().equals(id)).findFirst();
            if (request.isPresent() && !request.get().waits()) {
                printer.message("request " + shortId(id) + " is "
                        + Slug.of(request.get().state()));
                continue;
            }
            List<PublicKey> votes = request.flatMap(RequestAnswer::cosigned).orElse(List.of());
            boolean hasVoted = votes.contains(actor.key().publicKey());
            // After a change of the signers, a repeated vote completes those that are enough now.
            if (!hasVoted || votes.size() >= actor.signers().needed()) {
                send(actor, vote, club);
            }
            needsSigners(
                    actor.signers().needed() - votes.size() - (hasVoted ? 0 : 1),
                    id,
                    WriteOffPlan.isUncertain(club, vote));
        }
    }

    private List<Payload> votes(Actor actor, List<Request> payments, Club club) {
        List<RequestAnswer> begun = new ArrayList<>();
        if (!continuation.isAnother()) {
            actor.signers().keys().forEach(club::awaitBlock);
            begun.addAll(club.begun(actor.account()));
        }
        PublicKey own = actor.key().publicKey();
        List<Payload> votes = new ArrayList<>();
        for (Request payment : payments) {
            Optional<RequestAnswer> equal = begun.stream()
                    .filter(other ->
                            Acts.withSerial(Club.terms(other), payment.serial()).equals(payment))
                    .min(Comparator.comparing(
                            other -> other.cosigned().orElseThrow().contains(own)));
            equal.ifPresent(request -> {
                begun.remove(request);
                List<PublicKey> signers = request.cosigned().orElseThrow();
                printer.message(club.signerNames(signers) + " began the same as request " + shortId(request.id())
                        + (signers.contains(own) ? "; this wallet has signed it already" : "; this signs that one")
                        + (payment.once().isEmpty() ? "; for a second one, add --another" : ""));
            });
            votes.add(new Payload.Answer(equal.map(Club::terms).orElse(payment), Payload.Answer.Action.ACCEPT));
        }
        return votes;
    }

    /** Says what the other signers of a request must do. */
    public void needsSigners(int count, Hash request) {
        needsSigners(count, request, /* isForced= */ false);
    }

    /** @param isForced whether it writes off a debt that is not certain */
    public void needsSigners(int count, Hash request, boolean isForced) {
        lacks(count);
        printer.message(
                count <= 0
                        ? "enough signers have agreed"
                        : "nothing is paid until " + Count.of(count, "more signer") + (count == 1 ? " runs" : " run")
                                + ": kindling request pay WALLET " + shortId(request) + (isForced ? " --force" : ""));
    }

    /** Notes for the result that so many others must still agree. */
    public void lacks(int approvals) {
        missing = Math.max(missing, approvals);
    }

    boolean lacksApprovals() {
        return missing > 0;
    }

    /** Adds a transaction that was submitted in another way to the result. */
    public void add(Hash transaction) {
        sent.add(new Actor.Sent(transaction, List.of()));
    }

    /** Moves the first transactions to the end of the result, where scripts expect them. */
    public void listLast(int count) {
        Collections.rotate(sent, -count);
    }

    /** Those submitted so far. */
    public List<Hash> transactions() {
        return sent.stream().map(Actor.Sent::id).toList();
    }

    /** After a preview: false for a dry run; on a terminal it asks, and fails unless the user agrees. */
    public boolean goesOn(boolean isDryRun, String question) {
        if (isDryRun) {
            printer.message("nothing was signed, because of --dry-run");
        } else {
            Sending.confirm(question);
        }
        return !isDryRun;
    }

    /** As lists show the id of a request. */
    public static String shortId(Hash request) {
        return request.hex().substring(0, 8);
    }

    /** Waits as {@code --wait} demands, and says which state the transaction has reached. */
    public void await(Hash transaction) {
        waiting.untilReported(transaction, peer, printer);
    }

    /**
     * Ends a command that has one transaction and a result of its own, which is printed also if waiting fails.
     * Rationale: a user who does not see that the transaction was submitted may send it twice.
     */
    public void finish(Hash transaction, Record result) {
        try {
            await(transaction);
        } finally {
            printer.result(result, transaction.hex());
        }
    }

    /** Waits if asked to, and prints the ids of the transactions, also if waiting fails. */
    public void finish() {
        List<Hash> own = transactions();
        sent.addAll(
                0,
                continuation.earlier().stream()
                        .filter(step -> !own.contains(step.id()))
                        .map(step -> Actor.Sent.of(
                                step.id(), step.body().sender(), step.body().payload()))
                        .toList());
        try {
            for (int i = 0; i < sent.size() - 1; i++) {
                waiting.until(sent.get(i).id(), peer, printer);
            }
            if (!sent.isEmpty()) {
                await(sent.getLast().id());
            }
        } finally {
            print();
        }
    }

    private void print() {
        if (printer.isJson()) {
            List<Hash> requests =
                    sent.stream().flatMap(each -> each.requests().stream()).toList();
            printer.json(new Output(
                    transactions(), requests, missing, Optional.of(true).filter(any -> continuation.continues())));
        } else {
            transactions().forEach(id -> printer.line(id.hex()));
        }
    }
}

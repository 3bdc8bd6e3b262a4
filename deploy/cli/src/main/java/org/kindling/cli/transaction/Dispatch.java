package org.kindling.cli.transaction;

import java.util.ArrayList;
import java.util.List;
import org.kindling.cli.key.Terminal;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitTargetOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Payload;
import picocli.CommandLine.Mixin;

/** The options of a command that sends any number of transactions about the books, and its result. */
public final class Dispatch {
    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    @Mixin
    private FeeOption price;

    @Mixin
    private WaitTargetOption waiting;

    private final List<Actor.Sent> sent = new ArrayList<>();

    private int missing;

    /**
     * The output of {@code --json}.
     *
     * @param missingApprovals how many further administrators or signers must agree
     */
    private record Output(List<Hash> transactions, List<Hash> requests, int missingApprovals) {}

    /** For a command that has these options itself. */
    public static Dispatch of(Printer printer, PeerOption peer, FeeOption price, WaitTargetOption waiting) {
        Dispatch dispatch = new Dispatch();
        dispatch.printer = printer;
        dispatch.peer = peer;
        dispatch.price = price;
        dispatch.waiting = waiting;
        return dispatch;
    }

    public Printer printer() {
        return printer;
    }

    public PeerOption peer() {
        return peer;
    }

    public FeeOption price() {
        return price;
    }

    public WaitTargetOption waiting() {
        return waiting;
    }

    /** As {@link Club#of}; also refuses a {@code --wait} that cannot end. */
    public Club club(String what) {
        Club club = Club.of(peer, what);
        waiting.requireReachable(peer);
        return club;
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

    /** As {@link #send}; says what the other signers must do, if there are any. */
    public void book(Actor actor, Payload.Booking booking, Club club) {
        List<Actor.Sent> parts = send(actor, booking, club);
        if (actor.isShared()) {
            parts.stream()
                    .flatMap(part -> part.requests().stream())
                    .forEach(id -> needsSigners(actor.signers().needed() - 1, id));
        }
    }

    /** Says what the other signers of a request must do. */
    public void needsSigners(int count, Hash request) {
        lacks(count);
        printer.message(
                count <= 0
                        ? "enough signers have agreed"
                        : "nothing is paid until " + Count.of(count, "more signer") + (count == 1 ? " runs" : " run")
                                + ": kindling request pay WALLET " + shortId(request));
    }

    /** Notes for the result that so many others must still agree. */
    public void lacks(int approvals) {
        missing = Math.max(missing, approvals);
    }

    /** Adds a transaction that was submitted in another way to the result. */
    public void add(Hash transaction) {
        sent.add(new Actor.Sent(transaction, List.of()));
    }

    /** Those submitted so far. */
    public List<Hash> transactions() {
        return sent.stream().map(Actor.Sent::id).toList();
    }

    /** After a preview: false for a dry run; on a terminal it asks, and fails unless the user agrees. */
    public boolean goesOn(boolean isDryRun, String question) {
        if (isDryRun) {
            printer.message("nothing was signed, because of --dry-run");
        } else if (!Terminal.agrees(question)) {
            throw new CommandFailed(ExitCode.REFUSED, "nothing was signed").because("not-confirmed");
        }
        return !isDryRun;
    }

    /** As lists show the id of a request. */
    public static String shortId(Hash request) {
        return request.hex().substring(0, 8);
    }

    /** Waits if asked to, and prints the ids of the transactions, also if waiting fails. */
    public void finish() {
        try {
            for (int i = 0; i < sent.size() - 1; i++) {
                waiting.until(sent.get(i).id(), peer, printer);
            }
            if (!sent.isEmpty()) {
                waiting.untilReported(sent.get(sent.size() - 1).id(), peer, printer);
            }
        } finally {
            print();
        }
    }

    private void print() {
        if (printer.isJson()) {
            List<Hash> requests =
                    sent.stream().flatMap(each -> each.requests().stream()).toList();
            printer.json(new Output(transactions(), requests, missing));
        } else {
            transactions().forEach(id -> printer.line(id.hex()));
        }
    }
}

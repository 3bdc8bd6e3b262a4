package org.kindling.cli.transaction;

import java.util.ArrayList;
import java.util.List;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitTargetOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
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

    /** The output of {@code --json}. */
    private record Output(List<Hash> transactions, List<Hash> requests) {}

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
                printer.message("submitted before this failure, in the given order: "
                        + Count.of(sent.size(), "transaction") + "; do not send those again");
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
                    .forEach(id -> printer.message("it is paid once "
                            + actor.signers().needed()
                            + " signers have agreed; the others run: kindling request pay WALLET " + shortId(id)));
        }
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
        List<Hash> ids = sent.stream().map(Actor.Sent::id).toList();
        if (printer.isJson()) {
            printer.json(new Output(
                    ids, sent.stream().flatMap(each -> each.requests().stream()).toList()));
        } else {
            ids.forEach(id -> printer.line(id.hex()));
        }
    }
}

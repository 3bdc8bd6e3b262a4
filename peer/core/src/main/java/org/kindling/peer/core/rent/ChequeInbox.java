package org.kindling.peer.core.rent;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.protocol.file.FileStep;

/** Passes the cheques that links send on to the runtime, which checks, keeps and settles them. */
public final class ChequeInbox {

    /** From one link, between two collections. Further ones are dropped, which a later cheque makes good. */
    private static final int WAITING_MAX = 16;

    private final Outbox out;
    private final Map<LinkId, List<FileStep.Rent>> waiting = new LinkedHashMap<>();

    /** The number of the request that waits for cheques. */
    private OptionalLong collection = OptionalLong.empty();

    public ChequeInbox(Outbox out) {
        this.out = out;
    }

    /** Answers the request with this number once there are cheques. */
    public void collect(long number) {
        collection = OptionalLong.of(number);
        deliver();
    }

    public void received(LinkId from, FileStep.Rent rent) {
        List<FileStep.Rent> ofLink = waiting.computeIfAbsent(from, first -> new ArrayList<>());
        if (ofLink.size() < WAITING_MAX) {
            ofLink.add(rent);
        }
        deliver();
    }

    public void lost(LinkId link) {
        waiting.remove(link);
    }

    private void deliver() {
        if (collection.isPresent() && !waiting.isEmpty()) {
            out.answerFiles(
                    collection.getAsLong(),
                    new FileReply.Cheques(
                            waiting.values().stream().flatMap(List::stream).toList()));
            waiting.clear();
            collection = OptionalLong.empty();
        }
    }
}

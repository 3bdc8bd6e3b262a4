package org.kindling.peer.core.file;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.kindling.peer.boundary.file.FileRefusal;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.protocol.file.FileStep;

/** Carries cheques for rent between the links and the runtime, which checks, keeps and settles them. */
final class RentPost {

    /** From one link, between two collections. Further ones are dropped, which a later cheque makes good. */
    private static final int WAITING_MAX = 16;

    private final Partners partners;
    private final Outbox out;
    private final Map<Partner, List<FileStep.Rent>> waiting = new LinkedHashMap<>();

    /** The number of the request that waits for cheques. */
    private OptionalLong collection = OptionalLong.empty();

    RentPost(Partners partners, Outbox out) {
        this.partners = partners;
        this.out = out;
    }

    void pay(long number, FileRequest.Pay pay) {
        Optional<Partner> holder = partners.all().stream()
                .filter(partner -> partner.node().equals(pay.holder()) && partners.isWelcome(partner))
                .findFirst();
        holder.ifPresent(partner -> partners.send(partner.link(), pay.rent()));
        out.answerFiles(
                number, holder.isPresent() ? new FileReply.Begun() : new FileReply.Refused(FileRefusal.UNAVAILABLE));
    }

    void collect(long number) {
        collection = OptionalLong.of(number);
        deliver();
    }

    void received(Partner from, FileStep.Rent rent) {
        List<FileStep.Rent> ofLink = waiting.computeIfAbsent(from, first -> new ArrayList<>());
        if (ofLink.size() < WAITING_MAX) {
            ofLink.add(rent);
        }
        deliver();
    }

    void lost(Partner partner) {
        waiting.remove(partner);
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

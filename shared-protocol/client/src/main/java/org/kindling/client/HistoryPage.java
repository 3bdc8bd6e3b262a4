package org.kindling.client;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.api.ApiRoute.Target;
import org.kindling.api.PeerRoutes;
import org.kindling.api.json.Answer;
import org.kindling.api.ledger.HistoryAnswer;
import org.kindling.api.ledger.HistoryAnswer.Line;
import org.kindling.protocol.Slug;

/**
 * One page of the history of an address, newest first. With a filter, any page may be short or empty.
 *
 * <p>Peers of the first release ignore the filters, name no next page and give no times. Their lines are completed and
 * filtered here, and their pages end only between blocks.
 *
 * @param next the query for the older lines; empty on the last page
 * @param hasParties false if the peer is too old to tell senders, recipients and references
 */
public record HistoryPage(Answer<HistoryAnswer> answer, Optional<HistoryQuery> next, boolean hasParties) {
    /** Begins a position that a peer of the first release cannot continue from. */
    private static final String WITHIN_BLOCK = "within-";

    public List<Line> lines() {
        return answer.value().lines();
    }

    /** @param address in bech32m */
    public static HistoryPage read(PeerClient peer, String address, HistoryQuery query) throws IOException {
        String before = query.before().orElse("");
        if (before.startsWith(WITHIN_BLOCK)) {
            throw tooOld(before.substring(WITHIN_BLOCK.length()));
        }
        Target<Void, HistoryAnswer> target = target(address, query, query.count());
        if (query.kind().isPresent()) {
            target = target.with("kind", Slug.of(query.kind().get()));
        }
        if (query.since().isPresent()) {
            target = target.with("since", query.since().get());
        }
        if (query.until().isPresent()) {
            target = target.with("until", query.until().get());
        }
        Answer<HistoryAnswer> answer = peer.answer(target);
        List<Line> lines = answer.value().lines();
        boolean hasParties = lines.isEmpty() || lines.get(0).time().isPresent();
        if (!hasParties) {
            answer = Answer.of(filteredHere(peer, address, query));
        }
        // A peer that names the same position again would keep its reader here for ever.
        Optional<String> next = answer.value().next().filter(position -> !position.equals(before));
        return new HistoryPage(answer, next.map(query::withBefore), hasParties);
    }

    private static Target<Void, HistoryAnswer> target(String address, HistoryQuery query, int count) {
        Target<Void, HistoryAnswer> newest = PeerRoutes.HISTORY.at(address).with("count", count);
        return query.before().isPresent() ? newest.with("before", query.before().get()) : newest;
    }

    /** A full answer may end within a block, so the next page starts with that block again. */
    private static HistoryAnswer filteredHere(PeerClient peer, String address, HistoryQuery query) throws IOException {
        HistoryAnswer all = peer.call(target(address, query, HistoryQuery.COUNT_MAX));
        List<Line> lines = all.lines();
        long cut = lines.size() < HistoryQuery.COUNT_MAX ? -1 : lines.getLast().height();
        boolean isOneBlock = !lines.isEmpty() && lines.get(0).height() == cut;
        List<Line> found = new ArrayList<>();
        Optional<String> next = Optional.empty();
        long height = -1;
        for (Line line : lines) {
            if (line.height() != height && !isOneBlock && (line.height() == cut || found.size() >= query.count())) {
                next = Optional.of(Long.toString(line.height() + 1));
                break;
            }
            height = line.height();
            if (query.kind().isPresent() && query.kind().get() != line.kind()) {
                continue;
            }
            Instant time =
                    peer.call(PeerRoutes.BLOCK.at(line.block().hex())).header().time();
            if (query.since().filter(time::isBefore).isPresent()) {
                return new HistoryAnswer(address, all.indexedTo(), found, Optional.empty());
            }
            if (query.until().filter(time::isAfter).isEmpty()) {
                found.add(withTime(line, time));
            }
        }
        if (isOneBlock) {
            if (found.size() < query.count()) {
                throw tooOld(Long.toString(cut));
            }
            next = Optional.of(WITHIN_BLOCK + cut);
        }
        return new HistoryAnswer(address, all.indexedTo(), found, next);
    }

    private static RefusedException tooOld(String height) {
        return new RefusedException(
                RefusedException.Reason.PEER_TOO_OLD,
                "this peer is too old to list more than " + HistoryQuery.COUNT_MAX + " entries of block " + height
                        + "; update it, or ask another peer");
    }

    private static Line withTime(Line line, Instant time) {
        return new Line(
                line.height(),
                Optional.of(time),
                line.block(),
                line.kind(),
                line.id(),
                line.sent(),
                line.received(),
                line.cursor(),
                line.from(),
                line.reference(),
                line.payment(),
                line.to(),
                line.notarised(),
                line.booking());
    }
}

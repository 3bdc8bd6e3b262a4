package org.kindling.peer.shell.api.route;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.state.Members;
import org.kindling.peer.shell.api.json.MemberShape;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.peer.shell.disk.HistoryFilter;
import org.kindling.peer.shell.disk.HistoryLine;
import org.kindling.peer.shell.disk.HistoryPage;
import org.kindling.peer.shell.disk.Index;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberName;

/**
 * Where the members and the used invitations come from. The index names the transactions that have changed membership,
 * the state decides who is a member now.
 */
final class MemberHistory {
    private static final int PAGE_LINES = 1_000;

    /** The fields about the origin of each key, in the order of their first appearance. */
    private final Map<PublicKey, JsonObject> origins = new LinkedHashMap<>();

    private final Map<PublicKey, Grant> invitations = new LinkedHashMap<>();

    MemberHistory(NetworkSpec spec, Index index) {
        if (spec.membership().isOn()) {
            spec.membership().admins().forEach(key -> origin(key, "founding-admin"));
            spec.voting().founders().forEach(founder -> origin(founder.validator(), "founding-validator"));
        }
        changes(index).forEach(this::add);
    }

    /** Oldest first. */
    private static List<HistoryLine> changes(Index index) {
        List<HistoryLine> lines = new ArrayList<>();
        ChainPosition before = ChainPosition.END;
        while (true) {
            HistoryPage page = index.page(Members.REGISTRY, HistoryFilter.ALL, PAGE_LINES, before, false);
            lines.addAll(page.lines());
            if (page.next().isEmpty()) {
                Collections.reverse(lines);
                return lines;
            }
            before = page.next().get();
        }
    }

    private void add(HistoryLine line) {
        Transaction transaction = line.transaction().orElseThrow();
        if (transaction.body().payload() instanceof Payload.Join join) {
            Grant grant = join.credential().grant();
            invitations.put(grant.content().invitation(), grant);
            origin(transaction.body().sender(), "invitation")
                    .put("name", MemberName.shown(grant.content().name()))
                    .put("invitation", grant.content().invitation().hex())
                    .put("joined", line.time().toString());
        } else if (transaction.body().payload() instanceof Payload.ChangeMember change) {
            MemberChange.Content content = change.change().content();
            JsonObject known = origins.computeIfAbsent(content.member(), withdrawn -> new JsonObject());
            if (known.isEmpty() && content.role().isPresent()) {
                known.put("origin", "promotion").put("joined", line.time().toString());
            }
        }
    }

    private JsonObject origin(PublicKey key, String origin) {
        return origins.computeIfAbsent(key, first -> new JsonObject().put("origin", origin));
    }

    JsonArray members(PeerView view) {
        JsonArray members = new JsonArray();
        origins.forEach(
                (key, origin) -> members.add(MemberShape.member(view, key).mergeIn(origin)));
        return members;
    }

    JsonArray invitations() {
        return new JsonArray(
                invitations.values().stream().map(MemberShape::invitation).toList());
    }
}

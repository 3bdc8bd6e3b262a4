package org.kindling.cli.wallet;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.peer.shell.disk.HistoryLine;
import org.kindling.protocol.Slug;

/**
 * A query for the history of an address, over as many pages as it needs.
 *
 * <p>Peers of the first release ignore the filters, name no next page and give no times. Their lines are completed and
 * filtered here.
 *
 * @param path the route of the history
 * @param wanted number of lines
 */
record History(String path, int wanted, Optional<HistoryLine.Kind> kind, PeriodOption period) {
    private static final int PAGE_LINES_MAX = 100;

    /** The lines of all pages as one object; {@code omitted} lists the fields that the peer is too old to give. */
    ObjectNode read(ApiClient client) throws IOException {
        String query = path + "?count=" + Math.min(wanted, PAGE_LINES_MAX) + filter();
        ObjectNode whole = (ObjectNode) client.read(query);
        ArrayNode lines = (ArrayNode) whole.path("lines");
        if (!lines.isEmpty() && !lines.get(0).has("time")) {
            whole.putArray("omitted").add("from").add("to").add("reference");
            return whole.set("lines", lines.removeAll().addAll(filteredHere(client)));
        }
        while (whole.has("next") && lines.size() < wanted) {
            String next = whole.remove("next").asText();
            JsonNode page = client.read(query + "&before=" + next);
            for (JsonNode line : page.path("lines")) {
                lines.add(line);
            }
            if (page.has("next")) {
                whole.set("next", page.path("next"));
            }
        }
        return whole;
    }

    private String filter() {
        StringBuilder filter = new StringBuilder();
        kind.ifPresent(only -> filter.append("&kind=").append(Slug.of(only)));
        period.since().ifPresent(time -> filter.append("&since=").append(URLEncoder.encode(time.toString(), UTF_8)));
        period.until().ifPresent(time -> filter.append("&until=").append(URLEncoder.encode(time.toString(), UTF_8)));
        return filter.toString();
    }

    /** A full page may end within a block, so the next page starts with that block again. */
    private List<JsonNode> filteredHere(ApiClient client) throws IOException {
        List<JsonNode> found = new ArrayList<>();
        String before = "";
        while (true) {
            JsonNode page =
                    client.read(path + "?count=" + PAGE_LINES_MAX + before).path("lines");
            long cut = page.size() < PAGE_LINES_MAX ? -1 : height(page.get(page.size() - 1));
            boolean isOneBlock = height(page.path(0)) == cut;
            for (JsonNode line : page) {
                if ((isOneBlock || height(line) > cut) && !add(client, (ObjectNode) line, found)) {
                    return found;
                }
            }
            if (cut < 0) {
                return found;
            }
            if (isOneBlock) {
                throw new CommandFailed(
                                ExitCode.REFUSED,
                                "this peer is too old to list more than " + PAGE_LINES_MAX + " entries of block " + cut
                                        + "; update it, or ask another peer")
                        .because("peer-too-old");
            }
            before = "&before=" + (cut + 1);
        }
    }

    /** Adds the line if it passes the filters; returns whether older lines are needed. */
    private boolean add(ApiClient client, ObjectNode line, List<JsonNode> found) throws IOException {
        if (kind.isPresent() && !Slug.of(kind.get()).equals(line.path("kind").asText())) {
            return true;
        }
        Instant time =
                Instant.parse(client.read("/v1/blocks/" + line.path("block").asText())
                        .path("time")
                        .asText());
        if (period.since().filter(time::isBefore).isPresent()) {
            return false;
        }
        if (period.until().filter(time::isAfter).isEmpty()) {
            found.add(line.put("time", time.toString()));
        }
        return found.size() < wanted;
    }

    private static long height(JsonNode line) {
        return line.path("height").asLong();
    }
}

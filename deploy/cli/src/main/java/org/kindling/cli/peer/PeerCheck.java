package org.kindling.cli.peer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.kindling.cli.peer.DoctorReport.Complaint;
import org.kindling.cli.peer.DoctorReport.Reason;
import org.kindling.cli.peer.DoctorReport.Way;
import org.kindling.cli.support.Count;

/** What ails a running peer, as far as it can tell itself. */
final class PeerCheck {
    private static final double PERCENT = 100;

    private PeerCheck() {}

    /**
     * @param status what {@code /v1/status} answers
     * @param isReady whether {@code /readyz} says so
     */
    static DoctorReport of(JsonNode status, boolean isReady) {
        JsonNode discovery = status.path("discovery");
        JsonNode independence = discovery.path("independence");
        List<Way> ways = ways(discovery);
        List<Complaint> complaints = complaints(status, isReady, Remedies.of(ways, failures(discovery)));
        ways.forEach(way -> complaint(way).ifPresent(complaints::add));
        return new DoctorReport(lines(status, independence), ways, complaints, figures(status, independence));
    }

    private static List<String> lines(JsonNode status, JsonNode independence) {
        List<String> lines = new ArrayList<>();
        int others = independence.path("peers").asInt() - 1;
        lines.add("links             " + status.path("links").asInt()
                + (others > 0 ? ", of about " + Count.of(others, "other peer") : ""));
        lines.add("lose the tracker? " + independence.path("words").asText());
        JsonNode survival = independence.path("survival");
        // Four fifths of a single peer are none, which any network survives.
        if (others > 1 && survival.has("own")) {
            lines.add("if 80 % vanish    a peer to dial is left with a chance of " + percent(survival.path("own"))
                    + " ("
                    + percent(survival.path("ownByGroup"))
                    + " if whole network groups go), and the network stays one with "
                    + percent(survival.path("network")));
        }
        independence.path("waysBack").forEach(way -> lines.add("way back          " + way.asText()));
        String exit = status.path("exit").path("words").asText();
        if (!exit.isEmpty()) {
            lines.add("validator         " + exit);
        }
        String load = status.path("load").path("words").asText();
        if (!load.isEmpty()) {
            lines.add("load              " + load);
        }
        for (JsonNode repair : repairs(status)) {
            lines.add("repair            " + words(repair));
            lines.add("                  " + repair.path("remedy").asText());
        }
        if (!unchecked(status).isEmpty()) {
            lines.add("not checked       " + String.join(", ", unchecked(status))
                    + ": the peer runs an older release, which does not report them");
        }
        return lines;
    }

    /** What an older peer leaves out, so that silence does not mean health. Every later one has an {@code index}. */
    private static List<String> unchecked(JsonNode status) {
        return status.has("index") ? List.of() : List.of("index", "repairs", "load");
    }

    /** What was repaired in the data directory since the start, without what is normal after a crash. */
    static List<JsonNode> repairs(JsonNode status) {
        List<JsonNode> repairs = new ArrayList<>();
        for (JsonNode repair : status.path("repairs").path("latest")) {
            if (!repair.path("ordinary").asBoolean()) {
                repairs.add(repair);
            }
        }
        return repairs;
    }

    static String words(JsonNode repair) {
        return repair.path("at").asText() + "  " + repair.path("kind").asText() + " "
                + repair.path("file").asText() + ": " + repair.path("words").asText();
    }

    private static String percent(JsonNode probability) {
        return String.format(Locale.ROOT, "%.1f %%", probability.asDouble() * PERCENT);
    }

    private static List<Way> ways(JsonNode discovery) {
        List<Way> ways = new ArrayList<>();
        for (JsonNode source : discovery.path("sources")) {
            ways.add(new Way(
                    source.path("kind").asText(),
                    source.path("name").asText(),
                    source.path("standing").asText(),
                    source.path("state").asText(),
                    source.path("nextTry").asText("")));
        }
        return ways;
    }

    private static List<JsonNode> failures(JsonNode discovery) {
        List<JsonNode> failures = new ArrayList<>(discovery.path("sources").findValues("failure"));
        failures.addAll(discovery.path("refusals").path(0).findValues("failure"));
        return failures;
    }

    private static boolean isPrivate(JsonNode status) {
        return status.path("membership").path("access").asText().equals("private");
    }

    /** Problems that are said first, because most others follow from them. */
    static List<Complaint> urgent(JsonNode status) {
        List<Complaint> complaints = new ArrayList<>();
        JsonNode key = status.path("missingKey");
        if (!key.isMissingNode()) {
            complaints.add(new Complaint(
                    Reason.VALIDATOR_KEY_MISSING,
                    key.path("words").asText(),
                    key.path("remedy").asText()));
        }
        JsonNode membership = status.path("membership");
        if (membership.has("refusal")) {
            complaints.add(new Complaint(
                    Reason.NOT_A_MEMBER,
                    "this peer is no member of the network: "
                            + membership.path("words").asText(),
                    membership.path("remedy").asText()));
        }
        return complaints;
    }

    /** Problems of the disk and the data directory. */
    private static List<Complaint> dataComplaints(JsonNode status) {
        List<Complaint> complaints = new ArrayList<>();
        if (!"fine".equals(status.path("storage").asText())) {
            JsonNode failure = status.path("storageFailure");
            complaints.add(new Complaint(
                    Reason.STORAGE_FAILED,
                    "its disk refuses writes: " + failure.path("words").asText("see the log of the peer"),
                    failure.path("remedy").asText("free some disk space or repair the disk")));
        }
        JsonNode index = status.path("index");
        if (!index.path("complete").asBoolean(true)) {
            complaints.add(new Complaint(
                    Reason.HISTORY_INCOMPLETE,
                    index.path("words").asText(),
                    index.path("remedy").asText()));
        }
        JsonNode duplicate = status.path("duplicateNode");
        if (!duplicate.isMissingNode()) {
            complaints.add(new Complaint(
                    Reason.DUPLICATE_NODE,
                    duplicate.path("words").asText(),
                    duplicate.path("remedy").asText()));
        }
        return complaints;
    }

    private static List<Complaint> complaints(JsonNode status, boolean isReady, Remedies remedies) {
        List<Complaint> complaints = urgent(status);
        complaints.addAll(dataComplaints(status));
        int known = status.path("discovery").path("known").asInt();
        boolean isAlone = status.path("links").asInt() == 0;
        boolean isRefused = status.path("membership").has("refusal");
        if (isAlone && !isRefused) {
            complaints.add(new Complaint(
                    Reason.ISOLATED, solitude(known), remedies.againstSolitude(known, isPrivate(status))));
        } else if (!isReady && !isRefused && !status.has("pause")) {
            complaints.add(new Complaint(Reason.NOT_READY, "it is not ready yet", "wait: kindling status --ready"));
        }
        JsonNode pause = status.path("pause");
        if (!pause.isMissingNode()) {
            complaints.add(new Complaint(
                    Reason.CHAIN_PAUSED,
                    pause.path("words").asText(),
                    pause.path("remedy").asText()));
        }
        JsonNode validator = status.path("validator");
        if (!validator.path("votes").asBoolean(true)) {
            complaints.add(new Complaint(
                    Reason.NOT_VOTING,
                    "its validator " + validator.path("words").asText(),
                    validator.path("remedy").asText()));
        }
        JsonNode load = status.path("load");
        if (!load.path("keepsUp").asBoolean(true)) {
            complaints.add(new Complaint(
                    Reason.OVERLOADED,
                    "it " + load.path("words").asText(),
                    load.path("remedy").asText()));
        }
        JsonNode finality = status.path("finality");
        String state = finality.path("state").asText();
        if (state.equals("stalled") && !isAlone) {
            complaints.add(new Complaint(
                    Reason.FINALITY_STALLED,
                    finality.path("words").asText(),
                    "start the validators that are away again" + absent(finality)));
        } else if (state.equals("conflict")) {
            complaints.add(new Complaint(
                    Reason.FINALITY_CONFLICT,
                    finality.path("words").asText(),
                    "ask those who run the network which side goes on"));
        }
        if (status.path("endpoints").isEmpty() && !remedies.isProxied()) {
            complaints.add(new Complaint(
                    Reason.NOT_ADVERTISED,
                    "it advertises no address, so other peers cannot dial it",
                    "name the address others reach it at: --advertise HOST:PORT"));
        }
        return complaints;
    }

    /** @param known how many others it knows of */
    static String solitude(int known) {
        return switch (known) {
            case 0 -> "it knows no other peer";
            case 1 -> "it does not reach the only other peer it knows";
            default -> "it reaches none of the " + known + " peers it knows";
        };
    }

    /** Those with most stake, by the addresses that their wallet files have. */
    private static String absent(JsonNode finality) {
        List<String> absent = new ArrayList<>();
        for (JsonNode validator : finality.path("validators")) {
            if (!validator.path("votedLately").asBoolean()) {
                absent.add(validator.path("address").asText());
            }
        }
        return absent.isEmpty() ? "" : ": " + String.join(", ", absent);
    }

    /** A tracker that is merely silent is none: a peer with links needs no tracker. */
    private static Optional<Complaint> complaint(Way way) {
        if (way.standing().equals(Way.SUSPECT)) {
            return Optional.of(new Complaint(
                    Reason.SUSPECT_SOURCE,
                    "the " + way.kind() + " " + way.name() + " says what does not fit what this peer sees",
                    "if it is not yours to mend, start the peer without it: " + way.state()));
        }
        if (!way.standing().equals(Way.FAILS)) {
            return Optional.empty();
        }
        return switch (way.kind()) {
            case "stale-tip" ->
                Optional.of(new Complaint(
                        Reason.STALE_TIP,
                        "no block has come for much too long",
                        "check that a peer makes blocks, and that the clock is right: " + way.state()));
            case "reachability" ->
                Optional.of(new Complaint(Reason.NOT_REACHABLE, "it seems that others cannot call it", way.state()));
            default -> Optional.empty();
        };
    }

    private static ObjectNode figures(JsonNode status, JsonNode independence) {
        ObjectNode figures = JsonNodeFactory.instance.objectNode();
        figures.put("links", status.path("links").asInt());
        figures.set("independence", independence);
        if (status.has("repairs")) {
            figures.set("repairs", status.path("repairs"));
        }
        if (!unchecked(status).isEmpty()) {
            unchecked(status).forEach(figures.putArray("unchecked")::add);
        }
        return figures;
    }
}

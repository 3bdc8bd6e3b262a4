package org.kindling.localnet.compare;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.files.FileFailure;
import org.kindling.files.TextFile;
import org.kindling.peer.lab.compare.FailurePlan;
import org.kindling.peer.lab.compare.FailurePlan.Incident;
import org.kindling.peer.lab.compare.FailurePlan.Kind;
import org.kindling.peer.lab.compare.HomeMix;
import org.kindling.peer.lab.nat.HomeKind;
import org.kindling.protocol.Printable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.reader.ReaderException;

/** Reads failure plans, which are YAML; a message about an error contains the line. */
public final class PlanFile {
    /** The plans in this program, with the name of their files. */
    public static final List<String> INCLUDED = List.of(
            "everything-fails",
            "calm",
            "servers-killed",
            "servers-killed-for-a-minute",
            "newcomers-without-servers",
            "four-of-five-killed",
            "half-killed-twice",
            "one-by-one",
            "power-cut",
            "split-in-half",
            "small-part-cut-off",
            "many-newcomers",
            "double-spend",
            "lying-tracker",
            "censorship",
            "one-censor",
            "most-censor",
            "votes-withheld",
            "homes",
            "homes-one-reachable",
            "homes-mixed");

    /** With the comparisons of a file and of searches, which have no events. */
    public static final List<String> NAMES = Stream.concat(
                    INCLUDED.stream(), Stream.of(FileSummary.PLAN, SearchSummary.PLAN))
            .toList();

    private static final Pattern WHOLE = Pattern.compile("[0-9]{1,4}");
    private static final Pattern PERCENT = Pattern.compile("([0-9]{1,3}) ?%");
    private static final int NEWCOMERS_MAX = 1_000;
    private static final int EVENTS_MAX = 1_000;
    private static final int BYTES_MAX = 256 << 10;

    private static final String EVENT_FORM =
            "write an event like '{at: 30, kill: servers}', with one of newcomers, invited, kill, split, spend, lie,"
                    + " censor, withhold, restore";

    private final String file;

    private PlanFile(String file) {
        this.file = file;
    }

    /** There is no such plan, or its text is wrong. */
    public static final class Invalid extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private Invalid(String message, @Nullable Exception cause) {
            super(message, cause);
        }
    }

    /**
     * The included plan of this name, or the plan in this file.
     *
     * @throws UncheckedIOException if the file cannot be read
     */
    public static FailurePlan read(String nameOrFile) {
        if (INCLUDED.contains(nameOrFile)) {
            return new PlanFile(nameOrFile + ".yaml").parse(included(nameOrFile), nameOrFile);
        }
        Path path = Path.of(nameOrFile);
        if (Files.notExists(path)) {
            throw new Invalid(
                    "'" + Printable.line(nameOrFile) + "' is neither a file nor an included plan; these are: "
                            + String.join(", ", NAMES),
                    null);
        }
        String name = String.valueOf(path.getFileName()).replaceFirst("(?i)\\.ya?ml$", "");
        try {
            return new PlanFile(nameOrFile).parse(TextFile.read(path, BYTES_MAX), name);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "'" + Printable.line(nameOrFile) + "' cannot be read: " + FileFailure.reason(e), e);
        }
    }

    /** Names the events that concern no member in a network of this size, although their share is above 0. */
    public static List<String> warnings(FailurePlan plan, int members) {
        return plan.effects(members).stream()
                .filter(effect -> effect.members() == 0 && effect.incident().amount() > 0)
                .map(effect -> "warning: the event at " + effect.incident().atSecond() + " s does nothing: "
                        + Math.round(100 * effect.incident().amount()) + " % of "
                        + Summary.counted(effect.among(), "member") + " is none; raise the share or --peers")
                .toList();
    }

    private static String included(String name) {
        try (InputStream stream = PlanFile.class.getResourceAsStream(name + ".yaml")) {
            if (stream == null) {
                throw new IllegalStateException("the plan " + name + " is missing from the build");
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private FailurePlan parse(String text, String name) {
        Node root;
        try {
            root = new Yaml(new SafeConstructor(new LoaderOptions())).compose(new StringReader(text));
        } catch (MarkedYAMLException e) {
            throw wrong(e.getProblemMark() == null ? 1 : e.getProblemMark().getLine() + 1, e.getProblem(), e);
        } catch (ReaderException e) {
            long line = text.codePoints()
                    .takeWhile(other -> other != e.getCodePoint())
                    .filter(other -> other == '\n')
                    .count();
            throw wrong(
                    (int) line + 1,
                    String.format(Locale.ROOT, "remove the control character U+%04X", e.getCodePoint()),
                    e);
        } catch (YAMLException e) {
            throw wrong(1, String.valueOf(e.getMessage()), e);
        }
        if (!(root instanceof MappingNode plan)) {
            throw wrong(1, "the file is empty or has no keys; it needs 'seconds' and 'events'", null);
        }
        String title = name;
        Optional<Integer> seconds = Optional.empty();
        List<Node> events = List.of();
        HomeMix homes = HomeMix.NONE;
        Set<String> keys = new HashSet<>();
        for (NodeTuple entry : plan.getValue()) {
            String key = word(entry.getKeyNode(), "a key");
            if (!keys.add(key)) {
                throw wrong(entry.getKeyNode(), "'" + key + "' is given twice; keep one");
            }
            switch (key) {
                case "title" -> title = scalar(entry.getValueNode(), "title").replaceAll("\\s+", " ");
                case "seconds" ->
                    seconds = Optional.of(whole(entry.getValueNode(), "seconds", FailurePlan.SECONDS_MAX));
                case "homes" -> homes = homes(entry.getValueNode());
                case "events" -> events = events(entry.getValueNode());
                default ->
                    throw wrong(
                            entry.getKeyNode(),
                            "unknown key '" + key + "'; known are title, seconds, homes and events");
            }
        }
        int length = seconds.orElseThrow(() -> wrong(root, "'seconds' is missing, the length of a run"));
        if (length < 1) {
            throw wrong(root, "'seconds' is 0; a run lasts at least 1 second");
        }
        return new FailurePlan(
                name, Printable.line(title.isEmpty() ? name : title), length, incidents(events, length), homes);
    }

    private HomeMix homes(Node node) {
        if (!(node instanceof MappingNode routers)) {
            throw wrong(
                    node,
                    "'homes' names no routers; write the share of each kind, like '{usual: 80%, random-ports: 20%}'");
        }
        List<HomeMix.Share> shares = new ArrayList<>();
        for (NodeTuple entry : routers.getValue()) {
            HomeKind kind = router(entry.getKeyNode());
            if (shares.stream().anyMatch(earlier -> earlier.kind() == kind)) {
                throw wrong(entry.getKeyNode(), "'" + kind.label() + "' is given twice; keep one");
            }
            shares.add(new HomeMix.Share(
                    kind, percent(entry.getValueNode(), kind.label(), "a share of the members, such as 25%")));
        }
        int percent = shares.stream().mapToInt(HomeMix.Share::percent).sum();
        if (percent > 100) {
            throw wrong(node, "the shares of 'homes' add up to " + percent + "%; lower them to at most 100%");
        }
        return new HomeMix(shares);
    }

    private HomeKind router(Node node) {
        String name = word(node, "a kind of router");
        List<String> known =
                Arrays.stream(HomeKind.values()).map(HomeKind::label).toList();
        return Arrays.stream(HomeKind.values())
                .filter(kind -> kind.label().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        wrong(node, "unknown kind of router '" + name + "'; known are " + String.join(", ", known)));
    }

    private List<Node> events(Node node) {
        if (!(node instanceof SequenceNode events)) {
            throw wrong(node, "'events' is not a list; " + EVENT_FORM);
        }
        if (events.getValue().size() > EVENTS_MAX) {
            throw wrong(node, "there are " + events.getValue().size() + " events; a plan has at most " + EVENTS_MAX);
        }
        return events.getValue();
    }

    private List<Incident> incidents(List<Node> events, int seconds) {
        List<Incident> incidents = new ArrayList<>();
        for (Node event : events) {
            Incident incident = incident(event);
            Optional<String> obstacle = obstacle(incident, incidents, seconds);
            if (obstacle.isPresent()) {
                throw wrong(event, obstacle.get());
            }
            incidents.add(incident);
        }
        return incidents;
    }

    /** Why this incident cannot happen after these, in a plan of this length. */
    private static Optional<String> obstacle(Incident incident, List<Incident> before, int seconds) {
        int at = incident.atSecond();
        Kind kind = incident.kind();
        if (!before.isEmpty() && at < before.getLast().atSecond()) {
            return Optional.of("the events are not in the order of their times; move the one at " + at + " s up");
        }
        // A restore at the very end still lets the last payments become final.
        if (at > seconds || (at == seconds && kind != Kind.RESTORE)) {
            return Optional.of("the event at " + at + " s never happens, because the plan ends at " + seconds
                    + " s; raise 'seconds' or lower 'at'");
        }
        boolean areServersDead = false;
        boolean areMembersDead = false;
        for (Incident earlier : before) {
            boolean isRestored = earlier.kind() == Kind.RESTORE;
            boolean isAdding = earlier.kind() == Kind.NEWCOMERS && kind == Kind.KILL_MEMBERS;
            areServersDead = earlier.kind() == Kind.KILL_SERVERS || (areServersDead && !isRestored);
            areMembersDead = (earlier.kind() == Kind.KILL_MEMBERS && earlier.amount() == 1)
                    || (areMembersDead && !isRestored && !isAdding);
        }
        String missing = switch (kind) {
            case KILL_SERVERS, LYING_TRACKER -> areServersDead ? "the servers" : "";
            case INVITED, KILL_MEMBERS, DOUBLE_SPEND -> areMembersDead ? "all members" : "";
            case NEWCOMERS, SPLIT, CENSOR, WITHHOLD_VOTES, RESTORE -> "";
        };
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("the event at " + at + " s cannot happen, because " + missing
                        + " are killed then; put 'restore: all' before it");
    }

    private Incident incident(Node node) {
        if (!(node instanceof MappingNode event) || event.getValue().size() != 2) {
            throw wrong(node, EVENT_FORM);
        }
        Optional<Integer> at = Optional.empty();
        Optional<Incident> what = Optional.empty();
        for (NodeTuple entry : event.getValue()) {
            String key = word(entry.getKeyNode(), "a key");
            if (key.equals("at")) {
                at = Optional.of(whole(entry.getValueNode(), "at", FailurePlan.SECONDS_MAX));
            } else {
                what = Optional.of(incident(key, entry.getValueNode()));
            }
        }
        if (at.isEmpty() || what.isEmpty()) {
            throw wrong(node, EVENT_FORM);
        }
        return new Incident(at.get(), what.get().kind(), what.get().amount());
    }

    private Incident incident(String key, Node value) {
        return switch (key) {
            case "newcomers" -> new Incident(0, Kind.NEWCOMERS, whole(value, key, NEWCOMERS_MAX));
            case "invited" -> new Incident(0, Kind.INVITED, whole(value, key, NEWCOMERS_MAX));
            case "kill" ->
                word(value, key).equals("servers")
                        ? new Incident(0, Kind.KILL_SERVERS, 0)
                        : new Incident(0, Kind.KILL_MEMBERS, share(value, key, "'servers' or a share such as 80%"));
            case "split" -> new Incident(0, Kind.SPLIT, share(value, key, "the share that is cut off, such as 50%"));
            case "spend" -> only("twice", key, value, Kind.DOUBLE_SPEND);
            case "lie" -> only("tracker", key, value, Kind.LYING_TRACKER);
            case "censor" -> new Incident(0, Kind.CENSOR, share(value, key, "a share of the validators, such as 75%"));
            case "withhold" ->
                new Incident(0, Kind.WITHHOLD_VOTES, share(value, key, "a share of the validators, such as 33%"));
            case "restore" -> only("all", key, value, Kind.RESTORE);
            default -> throw wrong(value, "unknown event '" + key + "'; " + EVENT_FORM);
        };
    }

    private Incident only(String possible, String key, Node value, Kind kind) {
        if (!word(value, key).equals(possible)) {
            throw wrong(value, "'" + key + "' is '" + scalar(value, key) + "'; only '" + possible + "' is possible");
        }
        return new Incident(0, kind, 0);
    }

    /** A key or a fixed value, in any case. */
    private String word(Node node, String key) {
        return scalar(node, key).toLowerCase(Locale.ROOT);
    }

    private String scalar(Node node, String key) {
        if (node instanceof ScalarNode scalar) {
            return Printable.typed(scalar.getValue());
        }
        throw wrong(node, key + " is not a single value");
    }

    private int whole(Node node, String key, int most) {
        String text = scalar(node, key);
        if (!WHOLE.matcher(text).matches() || Integer.parseInt(text) > most) {
            throw wrong(node, "'" + key + "' is '" + text + "'; write a number from 0 to " + most);
        }
        return Integer.parseInt(text);
    }

    private double share(Node node, String key, String form) {
        return percent(node, key, form) / 100.0;
    }

    private int percent(Node node, String key, String form) {
        String text = scalar(node, key);
        Matcher percent = PERCENT.matcher(text);
        if (!percent.matches() || Integer.parseInt(percent.group(1)) > 100) {
            throw wrong(node, "'" + key + "' is '" + text + "'; write " + form);
        }
        return Integer.parseInt(percent.group(1));
    }

    private Invalid wrong(Node node, String problem) {
        return wrong(node.getStartMark().getLine() + 1, problem, null);
    }

    private Invalid wrong(int line, String problem, @Nullable Exception cause) {
        return new Invalid(Printable.line(file + ", line " + line + ": " + problem), cause);
    }
}

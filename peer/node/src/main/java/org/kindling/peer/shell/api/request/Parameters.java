package org.kindling.peer.shell.api.request;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.ApiRoute;
import org.kindling.api.json.Json;
import org.kindling.api.json.MalformedJsonException;
import org.kindling.api.ledger.QueryTime;
import org.kindling.http.Problem;
import org.kindling.peer.boundary.MempoolPage;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.peer.shell.disk.HistoryFilter;
import org.kindling.peer.shell.disk.HistoryLine;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Tab;

/** Reads and validates request parameters; each method throws a {@link RequestRejected} that says what was expected. */
public final class Parameters {
    private static final int COUNT_MAX = 100;
    private static final int COUNT = 20;
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern CURSOR = Pattern.compile("([0-9]{1,15})\\.([0-9]{1,9})");
    private static final Pattern MEMPOOL_CURSOR = Pattern.compile("([0-9]{1,18})\\.([0-9]{1,18})");
    private static final Pattern WORDS = Pattern.compile("[a-z]+(-[a-z]+)*(,[a-z]+(-[a-z]+)*)*");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,15}");

    private Parameters() {}

    /** The number of items requested. */
    public static int count(RoutingContext context) {
        return count(context, COUNT_MAX);
    }

    /** As {@link #count(RoutingContext)}, with another maximum. */
    public static int count(RoutingContext context, int max) {
        Optional<Long> count = number(context, "count", "a number");
        if (count.isPresent() && (count.get() < 1 || count.get() > max)) {
            throw bad("count", "count is from 1 to " + max);
        }
        return count.map(Long::intValue).orElse(COUNT);
    }

    /** A height in the query. */
    public static Optional<Height> height(RoutingContext context, String name) {
        return number(context, name, "a number").map(Height::of);
    }

    /** A height in the query, where a {@link #cursor} is allowed too. */
    public static Optional<Height> heightBesideCursor(RoutingContext context, String name) {
        return number(context, name, "a height, or the cursor of a line such as 12.3")
                .map(Height::of);
    }

    /** The position in the query, if it is a cursor rather than a height. */
    public static Optional<ChainPosition> cursor(RoutingContext context, String name) {
        return Optional.ofNullable(context.queryParams().get(name))
                .map(CURSOR::matcher)
                .filter(Matcher::matches)
                .map(found ->
                        new ChainPosition(Height.of(Long.parseLong(found.group(1))), Integer.parseInt(found.group(2))));
    }

    /** The position in the mempool after which a page begins. */
    public static Optional<MempoolPage.Position> mempoolCursor(RoutingContext context, String name) {
        String text = context.queryParams().get(name);
        if (text == null) {
            return Optional.empty();
        }
        Matcher cursor = MEMPOOL_CURSOR.matcher(text);
        if (!cursor.matches()) {
            throw bad(
                    name, name + " is the value of 'next' in the previous page, not '" + Problem.printable(text) + "'");
        }
        return Optional.of(new MempoolPage.Position(Long.parseLong(cursor.group(1)), Long.parseLong(cursor.group(2))));
    }

    /** A number of bytes in the query; 0 if it is absent. */
    public static long bytes(RoutingContext context, String name) {
        return number(context, name, "a number of bytes").orElse(0L);
    }

    /** False if it is absent. */
    public static boolean flag(RoutingContext context, String name) {
        String text = context.queryParams().get(name);
        if (text != null && !text.equals("true") && !text.equals("false")) {
            throw bad(name, name + " is true or false");
        }
        return Boolean.parseBoolean(text);
    }

    /** How many rows to leave out at the beginning; 0 if the request does not say. */
    public static int skip(RoutingContext context) {
        return (int) Math.min(
                Integer.MAX_VALUE, number(context, "skip", "a number of rows").orElse(0L));
    }

    /** @param allowed what the parameter can be, for the error message */
    public static Optional<Long> number(RoutingContext context, String name, String allowed) {
        String text = context.queryParams().get(name);
        if (text == null) {
            return Optional.empty();
        }
        if (!NUMBER.matcher(text).matches()) {
            throw bad(name, name + " is " + allowed + ", not '" + Problem.printable(text) + "'");
        }
        return Optional.of(Long.parseLong(text));
    }

    /** The lines of a history that are requested: all, or by kind and time. */
    public static HistoryFilter historyFilter(RoutingContext context) {
        HistoryFilter filter = new HistoryFilter(
                Optional.ofNullable(context.queryParams().get("kind")).map(Parameters::kind),
                time(context, "since", QueryTime::first, QueryTime.FORMS).orElse(Instant.MIN),
                time(context, "until", QueryTime::last, QueryTime.FORMS).orElse(Instant.MAX));
        if (filter.since().isAfter(filter.until())) {
            throw bad("since", "since is later than until");
        }
        return filter;
    }

    private static HistoryLine.Kind kind(String text) {
        return Arrays.stream(HistoryLine.Kind.values())
                .filter(kind -> Slug.of(kind).equals(text))
                .findFirst()
                .orElseThrow(() -> bad("kind", "kind is reward or transaction, not '" + Problem.printable(text) + "'"));
    }

    /** @param form what the parser takes, for the refusal */
    public static <T> Optional<T> time(RoutingContext context, String name, Function<String, T> parser, String form) {
        String text = context.queryParams().get(name);
        try {
            return Optional.ofNullable(text).map(parser);
        } catch (DateTimeException e) {
            throw bad(name, name + " is " + form + ", not '" + Problem.printable(text) + "'");
        }
    }

    /** Names such as {@code lost-link}, separated by commas; none if the parameter is missing. */
    public static Set<String> words(RoutingContext context, String name) {
        String text = context.queryParams().get(name);
        if (text == null) {
            return Set.of();
        }
        if (!WORDS.matcher(text).matches()) {
            throw bad(
                    name,
                    name + " is one or more names separated by commas, such as accepted-block,storage-failed, not '"
                            + Problem.printable(text) + "'");
        }
        return Set.copyOf(Arrays.asList(text.split(",")));
    }

    /** Addresses in the query, separated by commas. */
    public static List<Address> addresses(RoutingContext context, String name, String prefix, int max) {
        return items(context, name, max).stream()
                .map(text -> address(name, text, prefix))
                .toList();
    }

    /** Hashes in the query, separated by commas. */
    public static List<Hash> hashes(RoutingContext context, String name, int max) {
        return items(context, name, max).stream()
                .map(text -> hash(name, text, "a hash"))
                .toList();
    }

    /** The encoded terms of tabs, in hex. */
    public static List<Tab> tabs(RoutingContext context, String name, int max) {
        List<Tab> tabs = new ArrayList<>();
        for (String text : items(context, name, max)) {
            try {
                tabs.add(Tab.decode(Bytes.fromHex(text).toArray()));
            } catch (MalformedException | IllegalArgumentException e) {
                throw bad(name, name + " has the termsHex of tabs, separated by commas");
            }
        }
        return tabs;
    }

    private static List<String> items(RoutingContext context, String name, int max) {
        String text = context.queryParams().get(name);
        List<String> items = text == null
                ? List.of()
                : Stream.of(text.split(",", -1)).distinct().toList();
        if (items.size() > max) {
            throw bad(name, name + " has at most " + max + " items, separated by commas");
        }
        return items;
    }

    /** The height in a block reference, which is either a height on the best chain or a block id. */
    public static Optional<Height> heightIn(String reference) {
        return NUMBER.matcher(reference).matches()
                ? Optional.of(Height.of(Long.parseLong(reference)))
                : Optional.empty();
    }

    /** A hash in the path. */
    public static Hash hash(RoutingContext context, String name, String what) {
        return hash(name, context.pathParam(name), what);
    }

    private static Hash hash(String name, String text, String what) {
        if (!HASH.matcher(text).matches()) {
            throw bad(name, "'" + Problem.printable(text) + "' is not " + what + ": 64 hex digits in lower case");
        }
        return Hash.fromHex(text);
    }

    /** The address in the path. */
    public static Address address(RoutingContext context, String prefix) {
        return address("address", context.pathParam("address"), prefix);
    }

    private static Address address(String name, String text, String prefix) {
        try {
            return Address.parse(prefix, text);
        } catch (MalformedException e) {
            throw bad(name, Problem.printable(text) + ": " + e.getMessage());
        }
    }

    /** The endpoint in the path. */
    public static Endpoint endpoint(RoutingContext context) {
        String text = context.pathParam("endpoint");
        try {
            return Endpoint.parse(text);
        } catch (IllegalArgumentException e) {
            throw bad("endpoint", "'" + Problem.printable(text) + "' is no host:port, such as 192.0.2.7:4711");
        }
    }

    /**
     * The body of a request on this route.
     *
     * @param form what to send, for the error message
     */
    public static <Q> Q body(RoutingContext context, ApiRoute<Q, ?> route, String form) {
        return request(json(context), route.request(), form);
    }

    /** As {@link #body}, from the result of {@link #json} or one of its elements. */
    public static <Q> Q request(@Nullable Object json, Class<Q> type, String form) {
        if (!(json instanceof JsonObject object)) {
            throw badBody("send " + form);
        }
        try {
            return Json.convert(object.getMap(), type);
        } catch (MalformedJsonException e) {
            throw badBody(e.getMessage() + "; send " + form);
        }
    }

    /** The JSON value of the body; an empty object if there is none. */
    public static Object json(RoutingContext context) {
        try {
            Object value = context.body().isEmpty()
                    ? null
                    : io.vertx.core.json.Json.decodeValue(context.body().buffer());
            return value == null ? new JsonObject() : value;
        } catch (DecodeException e) {
            throw badBody("the body is not JSON");
        }
    }

    /** @param name of the invalid parameter, in the path or the query */
    public static RequestRejected bad(String name, String detail) {
        return ApiError.INVALID_PARAMETER.rejection(name, detail);
    }

    public static RequestRejected badBody(String detail) {
        return ApiError.INVALID_BODY.rejection(detail);
    }
}

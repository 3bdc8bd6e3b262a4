package org.kindling.protocol.bittorrent;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.identity.IpAddress;

/**
 * Announces and scrapes as HTTP query strings (BEP 3, 7, 23, 48), percent-encoded, with info-hash and peer id as raw
 * bytes.
 *
 * <p>Decoders need the raw query as received. Rationale: decoding it with a character set would destroy these bytes.
 */
public final class HttpQueries {
    /** The longest announce, in characters. Existing clients send at most about 400. */
    public static final int ANNOUNCE_CHARACTERS_MAX = 4 * 1024;

    /** The longest scrape, in characters: {@link SwarmScrape#SWARMS_MAX} info-hashes and the text around them. */
    public static final int SCRAPE_CHARACTERS_MAX = 8 * 1024;

    private static final int NAMES_MAX = 96;
    private static final int ADDRESS_CHARACTERS_MAX = 64;

    private HttpQueries() {}

    /** The query of an announce. */
    public static String encode(HttpAnnounce asked) {
        SwarmAnnounce announce = asked.announce();
        StringJoiner query = new StringJoiner("&");
        query.add("info_hash=" + PercentText.write(announce.infoHash().bytes()));
        query.add("peer_id=" + PercentText.write(announce.peerId().bytes()));
        query.add("port=" + announce.port());
        addIfPresent(query, "uploaded", announce.progress().uploadedBytes());
        addIfPresent(query, "downloaded", announce.progress().downloadedBytes());
        addIfPresent(query, "left", announce.progress().leftBytes());
        addIfPresent(query, "numwant", announce.want());
        addIfPresent(query, "key", asked.key());
        addModel(query, asked.model());
        addIfPresent(query, "event", Bencode.Text.of(announce.event().word()).bytes());
        addIfPresent(query, "trackerid", asked.trackerId());
        asked.alsoAt().forEach(peer -> addAddress(query, peer, announce.port()));
        return query.toString();
    }

    /** The query of a scrape. */
    public static String encode(SwarmScrape scrape) {
        StringJoiner query = new StringJoiner("&");
        scrape.infoHashes().forEach(hash -> query.add("info_hash=" + PercentText.write(hash.bytes())));
        return query.toString();
    }

    private static void addIfPresent(StringJoiner query, String name, long value) {
        if (value >= 0) {
            query.add(name + "=" + value);
        }
    }

    private static void addIfPresent(StringJoiner query, String name, Bytes value) {
        if (!value.isEmpty()) {
            query.add(name + "=" + PercentText.write(value));
        }
    }

    private static void addModel(StringJoiner query, PeerModel model) {
        if (model != PeerModel.ANY) {
            query.add("compact=" + (model == PeerModel.COMPACT ? 1 : 0));
        }
        if (model == PeerModel.DICTIONARIES_WITHOUT_IDS) {
            query.add("no_peer_id=1");
        }
    }

    private static void addAddress(StringJoiner query, SwarmPeer peer, int port) {
        String text =
                peer.port() == port ? peer.address().text() : peer.endpoint().toString();
        addIfPresent(
                query,
                peer.address().isIpv4() ? "ipv4" : "ipv6",
                Bencode.Text.of(text).bytes());
    }

    /**
     * Decodes an announce. Unknown names are ignored, including {@code ip}.
     *
     * @throws MalformedException unless there is exactly one info-hash and one peer id, and all values are in range
     */
    public static HttpAnnounce announce(String query) throws MalformedException {
        Query values = Query.read(query, ANNOUNCE_CHARACTERS_MAX, NAMES_MAX);
        long port = values.whole("port", 0);
        if (port < 0 || port > 0xffff) {
            throw new MalformedException(Fault.OUT_OF_RANGE, "'port' is outside 0..65535");
        }
        try {
            SwarmAnnounce announce = new SwarmAnnounce(
                    new InfoHash(values.present("info_hash")),
                    new PeerId(values.present("peer_id")),
                    (int) port,
                    new SwarmProgress(
                            values.informative("uploaded", SwarmProgress.UNSAID),
                            values.informative("downloaded", SwarmProgress.UNSAID),
                            values.informative("left", SwarmProgress.UNSAID)),
                    SwarmEvent.of(values.text("event")),
                    want(values));
            return new HttpAnnounce(
                    announce,
                    model(values),
                    atMost(HttpAnnounce.KEY_BYTES_MAX, values.last("key")),
                    atMost(SwarmReply.Notes.TRACKER_ID_BYTES_MAX, values.last("trackerid")),
                    alsoAt(values, announce.port()));
        } catch (IllegalArgumentException e) {
            throw new MalformedException(Fault.OUT_OF_RANGE, String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Decodes a scrape.
     *
     * @throws MalformedException if it names no swarm, more than {@link SwarmScrape#SWARMS_MAX}, or an invalid
     *     info-hash
     */
    public static SwarmScrape scrape(String query) throws MalformedException {
        Query values = Query.read(query, SCRAPE_CHARACTERS_MAX, NAMES_MAX);
        try {
            return new SwarmScrape(
                    values.all("info_hash").stream().map(InfoHash::new).toList());
        } catch (IllegalArgumentException e) {
            throw new MalformedException(Fault.OUT_OF_RANGE, String.valueOf(e.getMessage()), e);
        }
    }

    /** A value that only informs counts as absent if it is too long. */
    private static Bytes atMost(int bytesMax, Bytes value) {
        return value.size() > bytesMax ? Bytes.EMPTY : value;
    }

    private static int want(Query values) throws MalformedException {
        long want = values.informative("numwant", SwarmAnnounce.WANT_USUAL);
        return (int) Math.min(Math.max(want, SwarmAnnounce.WANT_USUAL), Integer.MAX_VALUE);
    }

    private static PeerModel model(Query values) throws MalformedException {
        return switch (values.text("compact")) {
            case "1" -> PeerModel.COMPACT;
            case "0" ->
                values.text("no_peer_id").equals("1") ? PeerModel.DICTIONARIES_WITHOUT_IDS : PeerModel.DICTIONARIES;
            default -> PeerModel.ANY;
        };
    }

    /** Skips invalid addresses and those beyond the limit, because they are only hints. */
    private static List<SwarmPeer> alsoAt(Query values, int port) {
        if (values.all("ipv4").isEmpty() && values.all("ipv6").isEmpty()) {
            return List.of();
        }
        List<SwarmPeer> peers = new ArrayList<>();
        values.all("ipv4").forEach(text -> address(text, port).ifPresent(peers::add));
        values.all("ipv6").forEach(text -> address(text, port).ifPresent(peers::add));
        return SwarmPeer.ipv4First(peers).stream()
                .limit(HttpAnnounce.ALSO_AT_MAX)
                .toList();
    }

    /** An address alone, or with a port as in RFC 2732 (BEP 7). */
    private static Optional<SwarmPeer> address(Bytes value, int port) {
        if (value.size() > ADDRESS_CHARACTERS_MAX) {
            return Optional.empty();
        }
        String text = new String(value.toArray(), ISO_8859_1);
        if (IpAddress.parse(text).isPresent()) {
            return SwarmPeer.at(text, port);
        }
        int colon = text.lastIndexOf(':');
        String digits = text.substring(colon + 1);
        return colon > 0 && digits.matches("[0-9]{1,5}")
                ? SwarmPeer.at(text.substring(0, colon), Integer.parseInt(digits))
                : SwarmPeer.at(text, port);
    }

    /**
     * The names and values of a URL query, with values as raw bytes. Unknown names are ignored, and unreadable values
     * unless they identify the swarm or the peer.
     */
    private static final class Query {
        private static final List<String> IDENTIFYING = List.of("info_hash", "peer_id", "port");
        private static final int DIGITS_MAX = 18;

        private final Map<String, List<Bytes>> values = new LinkedHashMap<>();

        private Query() {}

        /** Parses a query; length and number of values are limited before anything is stored. */
        static Query read(String text, int charactersMax, int namesMax) throws MalformedException {
            require(text.length() <= charactersMax, "at most " + charactersMax + " characters, not " + text.length());
            Query query = new Query();
            int count = 0;
            for (int start = 0; start < text.length(); count++) {
                if (count == namesMax) {
                    throw new MalformedException(Fault.TOO_MANY_ITEMS, "a query of more than " + namesMax + " values");
                }
                int next = text.indexOf('&', start);
                int end = next < 0 ? text.length() : next;
                query.add(text, start, end);
                start = end + 1;
            }
            return query;
        }

        private void add(String text, int start, int end) throws MalformedException {
            int sign = text.indexOf('=', start);
            int endOfName = sign < 0 || sign > end ? end : sign;
            try {
                String name =
                        new String(PercentText.read(text, start, endOfName).toArray(), ISO_8859_1);
                Bytes value = PercentText.read(text, Math.min(endOfName + 1, end), end);
                values.computeIfAbsent(name, ignored -> new ArrayList<>()).add(value);
            } catch (MalformedException malformed) {
                if (IDENTIFYING.contains(text.substring(start, endOfName))) {
                    throw malformed;
                }
            }
        }

        List<Bytes> all(String name) {
            return values.getOrDefault(name, List.of());
        }

        /**
         * The last value of a name that only informs; empty if there is none. Rationale: the URL in an old torrent may
         * have a {@code key} of its own, to which the client appends another one.
         */
        Bytes last(String name) {
            List<Bytes> all = all(name);
            return all.isEmpty() ? Bytes.EMPTY : all.getLast();
        }

        /** The only value of a name. Different ones are refused, because parsers disagree on which one counts. */
        Optional<Bytes> one(String name) throws MalformedException {
            List<Bytes> all = all(name);
            long different =
                    all.size() <= 1 ? all.size() : all.stream().distinct().count();
            if (different > 1) {
                throw new MalformedException(
                        Fault.OUT_OF_RANGE, "'" + name + "' has " + different + " different values");
            }
            return all.isEmpty() ? Optional.empty() : Optional.of(all.get(0));
        }

        Bytes present(String name) throws MalformedException {
            return one(name).orElseThrow(() -> new MalformedException(Fault.OUT_OF_RANGE, "'" + name + "' is missing"));
        }

        /** The last value as ISO 8859-1 text; empty if absent. */
        String text(String name) {
            return new String(last(name).toArray(), ISO_8859_1);
        }

        /** An integer that must be valid if present; values beyond 18 digits become the largest or smallest one. */
        long whole(String name, long otherwise) throws MalformedException {
            return one(name).isEmpty() ? otherwise : whole(name);
        }

        private long whole(String name) throws MalformedException {
            String text = text(name);
            String digits = text.startsWith("-") ? text.substring(1) : text;
            require(isDigits(digits), "'" + name + "' is not a number");
            long size = digits.length() > DIGITS_MAX ? Long.MAX_VALUE : Long.parseLong(digits);
            return text.startsWith("-") ? -size : size;
        }

        private static boolean isDigits(String text) {
            return !text.isEmpty() && text.chars().allMatch(character -> character >= '0' && character <= '9');
        }

        /**
         * An integer that is informative only; an invalid one counts as absent. Rationale: opentracker accepts any
         * text, and the peer is reachable anyway.
         */
        long informative(String name, long unsaid) throws MalformedException {
            return isDigits(text(name)) ? whole(name) : unsaid;
        }

        private static void require(boolean holds, String otherwise) throws MalformedException {
            if (!holds) {
                throw new MalformedException(Fault.OUT_OF_RANGE, otherwise);
            }
        }
    }
}

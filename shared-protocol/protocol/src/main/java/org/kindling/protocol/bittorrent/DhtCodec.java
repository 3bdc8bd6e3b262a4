package org.kindling.protocol.bittorrent;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;

/**
 * Encodes and decodes datagrams of the distributed hash table (BEP 5). IPv4 only: addresses of the IPv6 table (BEP 32)
 * are ignored.
 */
public final class DhtCodec {
    /** The largest UDP payload that is used here; larger datagrams are cut by the network. */
    public static final int DATAGRAM_BYTES_MAX = 1_472;

    private static final BencodeLimits LIMITS =
            new BencodeLimits(DATAGRAM_BYTES_MAX, /* depthMax= */ 4, /* itemsMax= */ 400);
    private static final int PEER_BYTES = AddressFamily.IPV4.peerBytes();
    private static final int CONTACT_BYTES = InfoHash.SIZE + PEER_BYTES;
    private static final Bencode YES = new Bencode.Whole(1);

    private DhtCodec() {}

    public static byte[] write(DhtMessage message) {
        Map<String, Bencode> fields = new TreeMap<>();
        fields.put("t", new Bencode.Text(message.transaction()));
        if (message instanceof DhtMessage.Query query) {
            fields.put("y", Bencode.Text.of("q"));
            fields.put("q", Bencode.Text.of(query.method().word()));
            fields.put("a", arguments(query));
            if (query.isReadOnly()) {
                fields.put("ro", YES);
            }
        } else if (message instanceof DhtMessage.Reply reply) {
            fields.put("y", Bencode.Text.of("r"));
            fields.put("r", values(reply));
        } else if (message instanceof DhtMessage.Refusal refusal) {
            fields.put("y", Bencode.Text.of("e"));
            fields.put(
                    "e",
                    new Bencode.Sequence(List.of(new Bencode.Whole(refusal.code()), Bencode.Text.of(refusal.text()))));
        }
        return BencodeWriter.write(Bencode.Dictionary.of(fields));
    }

    private static Bencode arguments(DhtMessage.Query query) {
        Map<String, Bencode> arguments = new TreeMap<>();
        arguments.put("id", new Bencode.Text(query.sender().bytes()));
        switch (query.method()) {
            case FIND_NODE ->
                arguments.put("target", new Bencode.Text(query.target().bytes()));
            case GET_PEERS ->
                arguments.put("info_hash", new Bencode.Text(query.target().bytes()));
            case ANNOUNCE_PEER -> {
                arguments.put("info_hash", new Bencode.Text(query.target().bytes()));
                arguments.put("port", new Bencode.Whole(query.port()));
                if (query.port() == 0) {
                    arguments.put("implied_port", YES);
                }
                arguments.put("token", new Bencode.Text(query.token()));
            }
            case PING, UNKNOWN -> {}
        }
        return Bencode.Dictionary.of(arguments);
    }

    private static Bencode values(DhtMessage.Reply reply) {
        Map<String, Bencode> values = new TreeMap<>();
        values.put("id", new Bencode.Text(reply.sender().bytes()));
        if (!reply.nodes().isEmpty()) {
            ByteBuffer nodes = ByteBuffer.allocate(reply.nodes().size() * CONTACT_BYTES);
            for (DhtContact node : reply.nodes()) {
                node.id().bytes().writeTo(nodes);
                compact(node.endpoint()).writeTo(nodes);
            }
            values.put("nodes", new Bencode.Text(Bytes.wrap(nodes.array())));
        }
        if (!reply.peers().isEmpty()) {
            values.put(
                    "values",
                    new Bencode.Sequence(reply.peers().stream()
                            .<Bencode>map(peer -> new Bencode.Text(compact(peer)))
                            .toList()));
        }
        if (!reply.token().isEmpty()) {
            values.put("token", new Bencode.Text(reply.token()));
        }
        return Bencode.Dictionary.of(values);
    }

    /** Whether the endpoint can be written: an IPv4 address, not a name. */
    public static boolean isIpv4(Endpoint endpoint) {
        return endpoint.ip().filter(IpAddress::isIpv4).isPresent();
    }

    private static Bytes compact(Endpoint endpoint) {
        return CompactPeers.write(
                List.of(new SwarmPeer(endpoint.ip().orElseThrow(), endpoint.port())), AddressFamily.IPV4);
    }

    /** Keys that are not needed are ignored, as are addresses with port 0. */
    public static DhtMessage read(byte[] datagram) throws MalformedException {
        Bencode.Dictionary fields = BencodeReader.dictionary(datagram, LIMITS, KeyOrder.ANY);
        Bytes transaction = fields.text("t").orElseThrow(() -> missing("t"));
        String kind = string(fields, "y");
        return switch (kind) {
            case "q" -> query(transaction, fields);
            case "r" -> reply(transaction, fields.dictionary("r").orElseThrow(() -> missing("r")));
            case "e" -> refusal(transaction, fields);
            default -> throw new MalformedException(Fault.OUT_OF_RANGE, "'y' is neither q, r nor e");
        };
    }

    private static DhtMessage query(Bytes transaction, Bencode.Dictionary fields) throws MalformedException {
        String word = string(fields, "q");
        DhtMessage.Method method = Arrays.stream(DhtMessage.Method.values())
                .filter(known -> known.word().equals(word) && !word.isEmpty())
                .findFirst()
                .orElse(DhtMessage.Method.UNKNOWN);
        Bencode.Dictionary arguments = fields.dictionary("a").orElseThrow(() -> missing("a"));
        DhtKey sender = key(arguments, "id");
        DhtKey target = switch (method) {
            case FIND_NODE -> key(arguments, "target");
            case GET_PEERS, ANNOUNCE_PEER -> key(arguments, "info_hash");
            case PING, UNKNOWN -> sender;
        };
        boolean isReadOnly = fields.value("ro").filter(YES::equals).isPresent();
        int port = 0;
        Bytes token = Bytes.EMPTY;
        if (method == DhtMessage.Method.ANNOUNCE_PEER) {
            token = arguments.text("token").orElseThrow(() -> missing("token"));
            boolean isImplied =
                    arguments.value("implied_port").filter(YES::equals).isPresent();
            port = isImplied ? 0 : port(arguments);
        }
        return new DhtMessage.Query(transaction, sender, isReadOnly, method, target, port, token);
    }

    private static int port(Bencode.Dictionary arguments) throws MalformedException {
        long port = arguments.whole("port").orElseThrow(() -> missing("port"));
        if (!SwarmPeer.isPort(port)) {
            throw new MalformedException(Fault.OUT_OF_RANGE, "port " + port + " is outside 1..65535");
        }
        return (int) port;
    }

    private static DhtMessage reply(Bytes transaction, Bencode.Dictionary values) throws MalformedException {
        List<DhtContact> nodes = new ArrayList<>();
        Bytes compact = values.text("nodes").orElse(Bytes.EMPTY);
        for (int at = 0; at + CONTACT_BYTES <= compact.size(); at += CONTACT_BYTES) {
            DhtKey id = new DhtKey(compact.slice(at, at + InfoHash.SIZE));
            endpoint(compact.slice(at + InfoHash.SIZE, at + CONTACT_BYTES))
                    .ifPresent(endpoint -> nodes.add(new DhtContact(id, endpoint)));
        }
        List<Endpoint> peers = new ArrayList<>();
        if (values.value("values").orElse(YES) instanceof Bencode.Sequence found) {
            for (Bencode item : found.items()) {
                if (item instanceof Bencode.Text text) {
                    endpoint(text.bytes()).ifPresent(peers::add);
                }
            }
        }
        return new DhtMessage.Reply(
                transaction,
                key(values, "id"),
                nodes,
                peers,
                values.text("token").orElse(Bytes.EMPTY));
    }

    private static Optional<Endpoint> endpoint(Bytes compact) {
        return compact.size() != PEER_BYTES
                ? Optional.empty()
                : CompactPeers.read(ByteBuffer.wrap(compact.toArray()), AddressFamily.IPV4).stream()
                        .map(SwarmPeer::endpoint)
                        .findFirst();
    }

    private static DhtMessage refusal(Bytes transaction, Bencode.Dictionary fields) {
        long code = 0;
        String text = "";
        if (fields.value("e").orElse(YES) instanceof Bencode.Sequence said) {
            for (Bencode item : said.items()) {
                if (item instanceof Bencode.Whole number) {
                    code = number.value();
                } else if (item instanceof Bencode.Text words) {
                    text = new String(words.bytes().toArray(), ISO_8859_1);
                }
            }
        }
        return new DhtMessage.Refusal(transaction, code, text);
    }

    private static DhtKey key(Bencode.Dictionary fields, String name) throws MalformedException {
        Bytes bytes = fields.text(name).orElseThrow(() -> missing(name));
        if (bytes.size() != InfoHash.SIZE) {
            throw new MalformedException(
                    Fault.OUT_OF_RANGE, "'" + name + "' has " + bytes.size() + " bytes, not " + InfoHash.SIZE);
        }
        return new DhtKey(bytes);
    }

    private static String string(Bencode.Dictionary fields, String name) throws MalformedException {
        return new String(fields.text(name).orElseThrow(() -> missing(name)).toArray(), ISO_8859_1);
    }

    private static MalformedException missing(String name) {
        return new MalformedException(Fault.UNREADABLE, "'" + name + "' is missing");
    }
}

package org.kindling.peer.shell.portmap;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.nat.PortMapping.Protocol;
import org.kindling.protocol.identity.IpAddress;

/**
 * UPnP Internet Gateway Device, versions 1 and 2, with the actions that both have.
 *
 * <p>An entry is read before it is written or deleted. Rationale: some routers let any host replace that of another.
 */
final class UpnpClient implements MappingClient {
    private static final String DESCRIPTION = "Kindling";
    private static final int PORTS_TRIED = 8;
    /** Below the ports that systems give to outbound connections. */
    private static final int OTHER_PORT_MIN = 10_000;

    private static final int OTHER_PORTS = 22_000;

    private static final int RANK_CONNECTED = 2;
    private static final int RANK_PUBLIC = 1;

    private static final int NOT_AUTHORIZED = 606;
    private static final int NO_SUCH_ENTRY = 714;
    private static final int CONFLICT = 718;
    private static final int CONFLICT_WITH_OTHER_MECHANISM = 729;

    private static final String ENVELOPE = "<?xml version=\"1.0\"?>\r\n"
            + "<s:Envelope xmlns:s=\"http://schemas.xmlsoap.org/soap/envelope/\""
            + " s:encodingStyle=\"http://schemas.xmlsoap.org/soap/encoding/\"><s:Body>";

    /** The state of an external port, in the order in which ports are preferred. */
    private enum Entry {
        OURS,
        /** Leads to this peer, but a person or another protocol has made it: it is used and left as it is. */
        SUITABLE,
        FREE,
        /** The router cannot tell. */
        UNKNOWN,
        TAKEN
    }

    private final RouterHttp http;
    private final String local;
    private final int port;
    private final Timing timing;
    /** The same after a restart, so that the peer finds the entry that it has left behind. */
    private final Set<Integer> candidates = new LinkedHashSet<>();

    private List<Ssdp.Service> services = List.of();
    private Ssdp.@Nullable Service service;
    private @Nullable IpAddress externalAddress;
    private int externalPort;
    private boolean isGranted;

    /**
     * What else the router may say of the entry that this client has written at {@code externalPort}. Rationale: some
     * routers hide entries or change their description, and these must be removed too.
     */
    private Set<Entry> disguises = Set.of();

    /** @param seed differs between the peers behind one router */
    UpnpClient(Gateway gateway, int port, int seed, Timing timing) {
        this.http = new RouterHttp(gateway, timing.request());
        this.local = Gateway.ip(gateway.local()).text();
        this.port = port;
        this.timing = timing;
        candidates.add(port);
        for (long next = seed; candidates.size() < PORTS_TRIED; next++) {
            candidates.add(OTHER_PORT_MIN + Math.floorMod(next, OTHER_PORTS));
        }
    }

    @Override
    public Protocol protocol() {
        return Protocol.UPNP;
    }

    @Override
    public MappingGrant map() throws IOException {
        IpAddress address = connect();
        externalAddress = address;
        Map<Integer, Entry> entries = new LinkedHashMap<>();
        if (isGranted) {
            entries.put(externalPort, entry(externalPort));
        }
        if (!entries.containsValue(Entry.OURS)) {
            for (int candidate : candidates) {
                entries.put(candidate, entry(candidate));
            }
        }
        MappingRefusal refusal = new MappingRefusal("it has no free port");
        for (Map.Entry<Integer, Entry> candidate :
                entries.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList()) {
            Entry entry = candidate.getValue();
            if (entry == Entry.TAKEN) {
                break;
            }
            if (externalPort != candidate.getKey()) {
                externalPort = candidate.getKey();
                disguises = Set.of();
            }
            isGranted = false;
            SoapAnswer answer = entry == Entry.SUITABLE ? new SoapAnswer(0, Map.of()) : write();
            // Some routers cannot renew an entry; it is made again when it has expired.
            isGranted = answer.isSuccess() || (entry == Entry.OURS && answer.error() == CONFLICT);
            if (isGranted) {
                return MappingGrant.of(address, externalPort, timing.lifetime());
            }
            if (!isConflict(answer)) {
                refusal = refusal(answer);
            }
        }
        throw refusal;
    }

    @Override
    public boolean isIntact() throws IOException {
        Entry entry = entry(externalPort);
        return (entry == Entry.OURS || entry == Entry.SUITABLE)
                && askAddress().equals(Optional.ofNullable(externalAddress));
    }

    @Override
    public void unmap() throws IOException {
        if (externalPort != 0 && entry(externalPort) == Entry.OURS) {
            call("DeletePortMapping", key(externalPort));
        }
    }

    /** Chooses the service that is online, and returns its address. A restarted router may have other URLs. */
    private IpAddress connect() throws IOException {
        Optional<IpAddress> known = choose();
        if (known.isPresent()) {
            return known.get();
        }
        services = Ssdp.search(http, timing);
        return choose().orElseThrow(MappingRefusal::noExternalAddress);
    }

    /**
     * Of the services with an address, prefers a connected one, then one with a public address. Rationale: an unused
     * service may keep an old address, and one for telephony or television has a private one.
     */
    private Optional<IpAddress> choose() {
        Ssdp.Service before = service;
        Ssdp.Service best = before;
        Optional<IpAddress> bestAddress = Optional.empty();
        int bestRank = -1;
        for (int i = 0; i < services.size() && bestRank < RANK_CONNECTED + RANK_PUBLIC; i++) {
            service = services.get(i);
            Optional<IpAddress> address = askAddressQuietly();
            if (address.isPresent()) {
                int rank = (services.size() > 1 && isDisconnected() ? 0 : RANK_CONNECTED)
                        + (address.get().isPublic() ? RANK_PUBLIC : 0);
                if (rank > bestRank) {
                    best = service;
                    bestAddress = address;
                    bestRank = rank;
                }
            }
        }
        // A choice that the stop has cut short must not lead the removal to another service.
        boolean isCutShort = Thread.currentThread().isInterrupted();
        service = isCutShort ? before : best;
        return bestAddress.filter(address -> !isCutShort);
    }

    /** False if the router does not tell. */
    private boolean isDisconnected() {
        try {
            return !call("GetStatusInfo", "").field("NewConnectionStatus").matches("(?i)Connected|Up|");
        } catch (IOException _) {
            return false;
        }
    }

    private Optional<IpAddress> askAddressQuietly() {
        try {
            return askAddress();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private Optional<IpAddress> askAddress() throws IOException {
        return IpAddress.parse(call("GetExternalIPAddress", "").field("NewExternalIPAddress"))
                .filter(address -> address.isIpv4() && !address.isUnspecified() && !address.isLoopback());
    }

    private Entry entry(int external) throws IOException {
        Entry shown = shown(external);
        return external == externalPort && disguises.contains(shown) ? Entry.OURS : shown;
    }

    private Entry shown(int external) throws IOException {
        SoapAnswer answer = call("GetSpecificPortMappingEntry", key(external));
        if (!answer.isSuccess() || answer.field("NewInternalClient").isEmpty()) {
            return answer.error() == NO_SUCH_ENTRY ? Entry.FREE : Entry.UNKNOWN;
        }
        if (!answer.field("NewInternalClient").equals(local)
                || !answer.field("NewInternalPort").equals(String.valueOf(port))
                || answer.field("NewEnabled").matches("0|false|no")) {
            return Entry.TAKEN;
        }
        return answer.field("NewPortMappingDescription").equals(DESCRIPTION) ? Entry.OURS : Entry.SUITABLE;
    }

    /** Adds the entry, and reads how the router shows it. */
    private SoapAnswer write() throws IOException {
        Set<Entry> before = disguises;
        // If the peer stops before the answer, the entry may exist.
        disguises = Set.of(Entry.SUITABLE, Entry.FREE, Entry.UNKNOWN);
        SoapAnswer answer = add();
        if (!answer.isSuccess()) {
            disguises = before;
            return answer;
        }
        try {
            Entry shown = shown(externalPort);
            disguises = shown == Entry.TAKEN ? Set.of() : Set.of(shown);
        } catch (IOException unread) {
            // The mapping is granted all the same.
        }
        return answer;
    }

    /** Routers that have only permanent leases should refuse others with 725; some say 402, 501 or nothing. */
    private SoapAnswer add() throws IOException {
        SoapAnswer answer = add(timing.lifetime());
        return answer.isSuccess() || isConflict(answer) || answer.error() == NOT_AUTHORIZED
                ? answer
                : add(Duration.ZERO);
    }

    private static boolean isConflict(SoapAnswer answer) {
        return answer.error() == CONFLICT || answer.error() == CONFLICT_WITH_OTHER_MECHANISM;
    }

    private SoapAnswer add(Duration lease) throws IOException {
        return call(
                "AddPortMapping",
                key(externalPort)
                        + element("NewInternalPort", port)
                        + element("NewInternalClient", local)
                        + element("NewEnabled", 1)
                        + element("NewPortMappingDescription", DESCRIPTION)
                        + element("NewLeaseDuration", lease.toSeconds()));
    }

    private static MappingRefusal refusal(SoapAnswer answer) {
        return new MappingRefusal(
                answer.error() == NOT_AUTHORIZED
                        ? "its settings do not allow it"
                        : ("UPnP error " + answer.error() + " " + answer.field("errorDescription")).strip());
    }

    private SoapAnswer call(String action, String arguments) throws IOException {
        Ssdp.Service to = Objects.requireNonNull(service);
        String body = ENVELOPE + "<u:" + action + " xmlns:u=\"" + to.type() + "\">" + arguments + "</u:" + action
                + "></s:Body></s:Envelope>\r\n";
        return SoapAnswer.of(http.post(to.control(), to.type() + "#" + action, body));
    }

    private static String key(int external) {
        return element("NewRemoteHost", "") + element("NewExternalPort", external) + element("NewProtocol", "TCP");
    }

    private static String element(String name, Object text) {
        return "<" + name + ">" + text + "</" + name + ">";
    }
}

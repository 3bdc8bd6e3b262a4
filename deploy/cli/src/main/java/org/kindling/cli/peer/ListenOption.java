package org.kindling.cli.peer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.DirectoryProbe;
import org.kindling.cli.option.HostPort;
import org.kindling.cli.settings.StoredOptions;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.shell.NatOptions;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.api.route.AddressScope;
import org.kindling.peer.shell.seed.SeedOptions;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.identity.Endpoint;
import picocli.CommandLine.Option;

/**
 * Where a peer listens, and what it does to be reachable behind a router.
 *
 * <p>Without {@code --listen}, the first start of a data directory decides: a peer that joins through an address beyond
 * loopback stores {@code listen=auto}. Rationale: a directory that has run before may be one of an earlier release,
 * whose unchanged command line promised loopback; an upgrade must not open a port.
 */
final class ListenOption {
    private static final String AUTO = "auto";
    private static final HostPort ALL_ADDRESSES = new HostPort("0.0.0.0", 0);
    private static final HostPort LOOPBACK = new HostPort("127.0.0.1", 0);

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "Address for connections of other peers; port 0 selects a free port. 'auto' is a free port at"
                    + " all addresses, with --map-port (default: auto if the first start of the data directory names"
                    + " an address of another machine, otherwise 127.0.0.1:0).")
    private @Nullable String listen;

    @Option(
            names = "--map-port",
            negatable = true,
            description = "Ask the router to forward the port for other peers, by PCP, NAT-PMP or UPnP (default: with"
                    + " --listen auto).")
    private @Nullable Boolean isMapping;

    @Option(
            names = "--punch",
            negatable = true,
            description = "Link directly to other peers behind routers, by hole punching (default: on).")
    private @Nullable Boolean isPunching;

    /**
     * The options of a start.
     *
     * @param settings those that later starts need, by their keys; they do not replace stored ones
     * @param trackers those that later starts need
     * @param advice why the peer is less reachable than the other options suggest
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    record Choice(PeerOptions options, Map<String, String> settings, List<String> trackers, Optional<String> advice) {
        void store(StoredOptions stored) {
            stored.add(settings, trackers);
        }
    }

    void apply(PeerRun.Choices choices) {
        listen = choices.listen().orElse(listen);
        isMapping = choices.isMapping().orElse(isMapping);
        isPunching = choices.isPunching().orElse(isPunching);
    }

    Choice choose(PeerOptions given, boolean isProxied) {
        boolean isAskedToMap = Boolean.TRUE.equals(isMapping);
        Optional<HostPort> named = Optional.ofNullable(listen)
                .filter(text -> !text.equals(AUTO))
                .map(text -> HostPort.parse(text, "--listen"));
        if (isProxied) {
            PeerOptions hidden = named.map(at -> at(given, at, false)).orElseGet(given::notListening);
            return unstored(
                    hidden.traversing(new NatOptions(/* isPunching= */ false, /* isMapping= */ false)),
                    isAskedToMap || Boolean.TRUE.equals(isPunching) || AUTO.equals(listen),
                    "warning: --map-port, --punch and --listen auto have no effect with --proxy");
        }
        if (named.isPresent()) {
            boolean isLoopback = new Endpoint(named.get().host(), 1).isLoopback();
            return unstored(
                    at(given, named.get(), isAskedToMap && !isLoopback),
                    isAskedToMap && isLoopback,
                    "warning: --map-port has no effect while the peer listens on loopback; use --listen auto");
        }
        boolean isFirstStart = !DirectoryProbe.hasRun(given.directory());
        boolean namesOthers = namesOtherMachines(given);
        if (listen == null && !isAskedToMap && !(isFirstStart && namesOthers)) {
            return unstored(
                    at(given, LOOPBACK, false),
                    namesOthers,
                    "other machines cannot connect to this peer, because its data directory has run without an open"
                            + " port before; to open one, add: --listen auto --remember");
        }
        PeerOptions open = at(given, ALL_ADDRESSES, !Boolean.FALSE.equals(isMapping));
        return new Choice(
                open, isFirstStart ? settings(open) : Map.of(), trackers(open, isFirstStart), Optional.empty());
    }

    private PeerOptions at(PeerOptions given, HostPort address, boolean isMapped) {
        return given.listeningOn(address.host(), address.port())
                .traversing(new NatOptions(!Boolean.FALSE.equals(isPunching), isMapped));
    }

    private static Choice unstored(PeerOptions options, boolean needsAdvice, String advice) {
        return new Choice(options, Map.of(), List.of(), needsAdvice ? Optional.of(advice) : Optional.empty());
    }

    /** What was switched off stays off, and the local network stays a source of peers. */
    private static Map<String, String> settings(PeerOptions open) {
        Map<String, String> settings = new TreeMap<>(Map.of("listen", AUTO));
        if (!open.nat().isMapping()) {
            settings.put("map-port", "false");
        }
        if (!open.nat().isPunching()) {
            settings.put("punch", "false");
        }
        if (open.seeds().seeds().contains(Seed.LAN)) {
            settings.put("lan", "true");
        }
        return settings;
    }

    /** Rationale: a home with a new address needs an introducer, and an invitation is pasted only once. */
    private static List<String> trackers(PeerOptions open, boolean isFirstStart) {
        return Stream.concat(
                        isFirstStart ? open.trackers().stream() : Stream.of(),
                        open.capsule().stream().flatMap(capsule -> capsule.trackers().stream()))
                .toList();
    }

    private static boolean namesOtherMachines(PeerOptions options) {
        Stream<Endpoint> endpoints = Stream.concat(
                options.advertised().stream(),
                options.records().stream().flatMap(record -> record.endpoints().stream()));
        return options.capsule()
                        .filter(capsule -> AddressScope.of(capsule).isBeyond(AddressScope.THIS_MACHINE))
                        .isPresent()
                || !options.trackers().stream().allMatch(TrackerUrl::isOnThisMachine)
                || !endpoints.allMatch(Endpoint::isLoopback)
                || options.seeds().seeds().stream().anyMatch(seed -> asksOtherMachines(seed, options.seeds()));
    }

    private static boolean asksOtherMachines(Seed seed, SeedOptions seeds) {
        if (seed.equals(Seed.LAN)) {
            return true;
        }
        return seed.equals(Seed.DHT)
                ? !seeds.dhtNodes().stream().allMatch(Endpoint::isLoopback)
                : seeds.dnsServer().filter(Endpoint::isLoopback).isEmpty();
    }
}

package org.kindling.cli.peer;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.api.status.StatusAnswer;
import org.kindling.api.wallet.WalletsAnswer;
import org.kindling.cli.monitor.Monitoring;
import org.kindling.cli.option.CapsuleAdvice;
import org.kindling.cli.settings.StoredOptions;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.localnet.process.StartFailed;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.api.route.CapsuleMint;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.WalletUrl;

/** What a command prints once its peer runs. */
public final class StartReport {
    private final RunningPeer peer;
    private final PeerOptions options;
    private final ProductionOption production;
    private final Path data;
    private final Optional<String> metrics;
    private final List<String> trackers;
    private final Optional<Capsule> capsule;
    private final PeerView.OwnValidator status;
    private final Optional<StatusAnswer.MissingKey> missingKey;

    /**
     * What {@code --json} prints once the peer runs.
     *
     * @param endpoint empty if the peer does not listen
     */
    public record Started(
            NodeId node,
            NetworkId network,
            String endpoint,
            String api,
            Path data,
            boolean mining,
            Optional<ProductionOption.Validator> validator,
            Optional<Path> storedOptions,
            List<String> trackers,
            Optional<String> capsule,
            Optional<StatusAnswer.MissingKey> missingKey,
            Optional<String> wallets,
            Optional<String> metrics) {}

    /** @param printer receives the warnings */
    StartReport(
            RunningPeer peer,
            PeerOptions options,
            ProductionOption production,
            Monitoring monitoring,
            Printer printer) {
        this.metrics = monitoring.url();
        this.peer = peer;
        this.options = options;
        this.production = production;
        this.data = peer.directory();
        this.trackers = trackersOf(options);
        this.capsule = isPrivate(peer) ? Optional.empty() : capsule(peer, printer);
        this.status = ownValidator(peer);
        this.missingKey = missingKey(peer);
        capsule.filter(invitation -> !CapsuleAdvice.leadsNowhere(invitation))
                .flatMap(CapsuleAdvice::warning)
                .ifPresent(printer::message);
    }

    public Started json() {
        StoredOptions stored = new StoredOptions(data);
        return new Started(
                peer.node().node(),
                peer.node().spec().id(),
                peer.node().isListening() ? peer.endpoint().toString() : "",
                peer.apiUrl(),
                data,
                production.isMining(),
                production.isValidating()
                        ? Optional.of(production.validator(peer.node().spec(), status))
                        : Optional.empty(),
                stored.exists() ? Optional.of(stored.file()) : Optional.empty(),
                trackers,
                capsule.map(Capsule::text),
                missingKey,
                peer.walletUrl().map(WalletUrl::text),
                metrics);
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("node      " + peer.node().node().hex());
        lines.add("network   " + peer.node().spec().name() + "  "
                + peer.node().spec().id().hex());
        lines.add("peers     " + listening());
        lines.add("API       " + peer.apiUrl() + "  (also a status page; the token is in " + data.resolve("api.token")
                + ")");
        peer.node()
                .publicListener()
                .flatMap(WalletsAnswer.Listener::describe)
                .ifPresent(words -> lines.add("wallets   " + words));
        metrics.ifPresent(url -> lines.add("metrics   " + url));
        lines.add(
                "trackers  " + (trackers.isEmpty() ? "none; add one with --tracker URL" : String.join(", ", trackers)));
        lines.add(production.describe(peer.node().spec(), status, data, missingKey.isPresent()));
        boolean hasMembers = peer.node().spec().membership().isOn();
        if (hasMembers) {
            lines.add("invite    kindling invite create --data " + ShellWord.of(data) + " --admin-key FILE");
        }
        capsule.ifPresent(invitation -> lines.add((hasMembers ? "read only " : "invite    ") + invitation(invitation)));
        return lines;
    }

    /** All trackers, those of the command line first, without personal keys. Rationale: the output is often logged. */
    private static List<String> trackersOf(PeerOptions options) {
        return Stream.concat(
                        options.trackers().stream(),
                        options.capsule().stream().flatMap(capsule -> capsule.trackers().stream()))
                .distinct()
                .map(TrackerUrl::withoutKey)
                .toList();
    }

    static PeerView.OwnValidator ownValidator(RunningPeer peer) {
        return Await.result(peer.node().ask(PeerView::ownValidator), "the peer does not report its validator");
    }

    private static Optional<StatusAnswer.MissingKey> missingKey(RunningPeer peer) {
        return peer.node()
                .absentKey()
                .flatMap(absent ->
                        Await.result(peer.node().ask(absent::report), "the peer does not report its validator"));
    }

    private static boolean isPrivate(RunningPeer peer) {
        return peer.node().spec().membership().isPrivate();
    }

    private String listening() {
        if (!peer.node().isListening()) {
            return "outbound connections only";
        }
        boolean isWildcard =
                peer.endpoint().ip().filter(IpAddress::isUnspecified).isPresent();
        String place = isWildcard
                ? "port " + peer.endpoint().port() + " at all addresses of this machine"
                : peer.endpoint().toString();
        boolean isPunching = Await.result(
                peer.node().ask(view -> view.reachability().isPunching()), "the peer does not report its reachability");
        return place
                + (options.nat().isMapping() ? "; asks the router to forward it (off: --no-map-port)" : "")
                + (isPunching ? "; punches holes (off: --no-punch)" : "");
    }

    /** A capsule that names neither a peer nor a tracker would lead nowhere. */
    static String invitation(Capsule capsule) {
        return CapsuleAdvice.leadsNowhere(capsule)
                ? "none yet: no address is known at which other peers reach this one; use --advertise HOST:PORT"
                : "kindling peer --join " + capsule.text() + " --data DIR";
    }

    /** The capsule of the peer; empty if it has none, which is not an error. */
    private static Optional<Capsule> capsule(RunningPeer peer, Printer printer) {
        try {
            return Optional.of(Await.result(peer.node().ask(new CapsuleMint()::capsule), "cannot create a capsule"));
        } catch (StartFailed e) {
            printer.message(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }
}

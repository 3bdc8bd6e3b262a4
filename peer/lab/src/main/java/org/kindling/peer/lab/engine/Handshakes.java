package org.kindling.peer.lab.engine;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.lab.nat.Passage;
import org.kindling.protocol.identity.Endpoint;

/**
 * Opens the connections that pass a router or leave from a listening port, packet by packet: SYN, SYN-ACK and RST,
 * with simultaneous open (RFC 9293 §3.5), and then one round trip of TLS.
 */
final class Handshakes {
    private static final long MILLI = 1_000_000;

    /** An unanswered SYN is repeated after 1, 3, 7 … seconds (RFC 6298). */
    private static final long FIRST_REPEAT_NANOS = 1_000 * MILLI;

    private static final long PUNCH_PAUSE_NANOS = 15 * MILLI;
    private static final int PUNCH_TRIES_MAX = 150;
    private static final long PUNCH_TRYING_NANOS_MAX = 3_000 * MILLI;

    /** How long an accepted connection may take for TLS. */
    private static final long ACCEPT_NANOS = 10_000 * MILLI;

    private final Simulation simulation;
    private final LabNetwork network;
    private final SplittableRandom random;
    private final Map<Pair, Socket> sockets = new HashMap<>();
    private final Map<Pair, Attempt> punches = new HashMap<>();

    /** What identifies a connection on one machine, during one run of its peer. */
    private record Pair(LabPeer peer, int incarnation, Endpoint local, Endpoint remote) {
        Pair(LabPeer peer, Endpoint local, Endpoint remote) {
            this(peer, peer.incarnation(), local, remote);
        }

        boolean isRunning() {
            return peer.isAlive() && peer.incarnation() == incarnation;
        }
    }

    /** One dial, which is the TLS client; or a hole or an accepted connection, which are TLS servers. */
    private static final class Attempt {
        private final Pair pair;
        private final Action.@Nullable Dial dial;
        private final boolean isPunch;
        private int tries;
        private long begunNanos;
        private long triedNanos;
        private boolean isOver;

        Attempt(Pair pair, Action.@Nullable Dial dial, boolean isPunch) {
            this.pair = pair;
            this.dial = dial;
            this.isPunch = isPunch;
        }

        boolean isRunning() {
            return !isOver && pair.isRunning() && (dial == null || pair.peer().isDialling(dial.link()));
        }
    }

    /** One end of a connection, from its first packet on. */
    private static final class Socket {
        private final Attempt attempt;
        private Passage passage;
        private boolean isConnected;
        private boolean isRefused;
        private @Nullable LabLink link;

        Socket(Attempt attempt) {
            this.attempt = attempt;
            this.passage = Passage.direct(attempt.pair.local());
        }

        boolean isOpen() {
            return link == null ? !isRefused && attempt.isRunning() : link.isOpen();
        }

        boolean isConnecting() {
            return !isConnected && isOpen();
        }
    }

    Handshakes(Simulation simulation, LabNetwork network) {
        this.simulation = simulation;
        this.network = network;
        this.random = simulation.random().stream("handshakes");
    }

    // ------------------------------------------------------------------ attempts

    void dial(LabPeer peer, Action.Dial dial) {
        Optional<Endpoint> listening = peer.listeningEndpoint(LabHome.isIpv6(dial.endpoint()));
        if (listening.isEmpty()) {
            network.fail(peer, dial, MILLI, "network is unreachable");
            return;
        }
        Endpoint local = dial.mode() == Action.Dial.Mode.ORDINARY
                ? new Endpoint(listening.get().host(), LabNetwork.ephemeralPort(random))
                : listening.get();
        Pair pair = new Pair(peer, local, dial.endpoint());
        begin(new Attempt(pair, dial, dial.mode() == Action.Dial.Mode.PUNCH), dial.timeoutMillis() * MILLI);
    }

    void openHole(LabPeer peer, Action.OpenHole hole) {
        peer.listeningEndpoint(LabHome.isIpv6(hole.endpoint()))
                .ifPresent(local -> begin(
                        new Attempt(new Pair(peer, local, hole.endpoint()), null, true), hole.timeoutMillis() * MILLI));
    }

    private void begin(Attempt attempt, long timeoutNanos) {
        if (attempt.isPunch) {
            simulation.faultCounts().count("punch-tried");
            punches.put(attempt.pair, attempt);
        }
        limit(attempt, timeoutNanos);
        after(0, () -> connect(attempt));
    }

    private void limit(Attempt attempt, long timeoutNanos) {
        after(timeoutNanos, () -> {
            fail(attempt, "timed out");
            punches.remove(attempt.pair, attempt);
            sockets.computeIfPresent(attempt.pair, (pair, socket) -> socket.isOpen() ? socket : null);
        });
    }

    private void connect(Attempt attempt) {
        Socket used = socketAt(attempt.pair);
        if (!attempt.isRunning() || (used != null && used.attempt == attempt)) {
            return;
        }
        attempt.tries++;
        attempt.triedNanos = simulation.eventQueue().nanos();
        if (attempt.tries == 1) {
            attempt.begunNanos = attempt.triedNanos;
        }
        if (used != null) {
            simulation.faultCounts().count("endpoints-in-use");
            refused(attempt, "address already in use");
        } else {
            sendSyn(open(attempt), FIRST_REPEAT_NANOS);
        }
    }

    private Socket open(Attempt attempt) {
        Socket socket = new Socket(attempt);
        sockets.put(attempt.pair, socket);
        return socket;
    }

    private @Nullable Socket socketAt(Pair pair) {
        Socket socket = sockets.get(pair);
        return socket != null && socket.isOpen() ? socket : null;
    }

    private void refused(Attempt attempt, String reason) {
        if (!attempt.isPunch) {
            fail(attempt, reason);
        } else if (attempt.tries < PUNCH_TRIES_MAX
                && simulation.eventQueue().nanos() - attempt.begunNanos <= PUNCH_TRYING_NANOS_MAX) {
            long pauseNanos = attempt.triedNanos
                    + PUNCH_PAUSE_NANOS
                    - simulation.eventQueue().nanos();
            after(Math.max(0, pauseNanos), () -> connect(attempt));
        }
    }

    private static void fail(Attempt attempt, String reason) {
        boolean wasRunning = attempt.isRunning();
        attempt.isOver = true;
        if (wasRunning && attempt.dial != null) {
            attempt.pair.peer().dialFailed(attempt.dial.link(), reason);
        }
    }

    // ------------------------------------------------------------------ packets

    private void sendSyn(Socket socket, long repeatNanos) {
        if (socket.isConnecting()) {
            send(socket, (at, isListening) -> synArrived(socket, at, isListening));
            after(repeatNanos, () -> sendSyn(socket, 2 * repeatNanos));
        }
    }

    private void synArrived(Socket sender, Pair at, boolean isListening) {
        Socket own = socketAt(at);
        if (own != null && own.link != null) {
            // The sender answers the acknowledgement of the old connection with RST (RFC 9293 §3.5.1).
            own.link.resetAfter(2 * network.packetNanos(at.peer(), sender.attempt.pair.peer()));
            return;
        }
        if (own == null && !isListening) {
            reset(sender, network.packetNanos(at.peer(), sender.attempt.pair.peer()));
            return;
        }
        Socket answering = own == null ? accept(at) : own;
        if (!answering.isConnected) {
            send(answering, (back, any) -> synAckArrived(answering, back));
        }
    }

    /** A connection from the endpoint of a punch is the result of that punch. */
    private Socket accept(Pair pair) {
        Attempt attempt = punches.get(pair);
        if (attempt == null || !attempt.isRunning()) {
            attempt = new Attempt(pair, null, false);
            limit(attempt, ACCEPT_NANOS);
        }
        return open(attempt);
    }

    private void synAckArrived(Socket sender, Pair at) {
        Socket own = socketAt(at);
        if (own == null) {
            reset(sender, network.packetNanos(at.peer(), sender.attempt.pair.peer()));
        } else if (own.isConnecting() && sender.isConnecting()) {
            own.isConnected = true;
            sender.isConnected = true;
            after(2 * network.packetNanos(at.peer(), sender.attempt.pair.peer()), () -> secure(own, sender));
        }
    }

    private void reset(Socket socket, long afterNanos) {
        after(afterNanos, () -> {
            if (socket.isConnecting()) {
                simulation.faultCounts().count("syn-reset");
                socket.isRefused = true;
                socket.passage.reset();
                refused(socket.attempt, "connection refused");
            } else if (socketAt(socket.attempt.pair) == null) {
                socket.passage.reset();
            }
        });
    }

    /**
     * Sends a packet through the routers of both ends.
     *
     * @param arrival gets the connection as the receiving machine sees it, and whether a peer listens at that port
     */
    private void send(Socket socket, BiConsumer<Pair, Boolean> arrival) {
        LabPeer sender = socket.attempt.pair.peer();
        Endpoint to = socket.attempt.pair.remote();
        socket.passage = sender.leave(socket.attempt.pair.local(), to);
        Endpoint from = socket.passage.seen();
        Optional<LabHome> ownHome = sender.home();
        Optional<LabHome> home = LabHome.isInLan(to) ? ownHome : network.homeAt(to.host());
        Optional<LabPeer> near = home.isPresent() ? home.get().peers().stream().findFirst() : network.publicPeerAt(to);
        if (near.isEmpty() || network.isLost(sender, near.get(), random)) {
            return;
        }
        long travelNanos = network.packetNanos(sender, near.get());
        after(travelNanos, () -> {
            if (home.isEmpty()) {
                arrive(sender, near.get(), to, from, arrival);
                return;
            }
            Optional<Endpoint> inner =
                    home.equals(ownHome) ? Optional.of(to) : home.get().enter(from, to);
            Optional<LabPeer> machine = inner.flatMap(home.get()::machineAt);
            if (machine.isPresent()) {
                arrive(sender, machine.get(), inner.get(), from, arrival);
            } else if (home.get().isResetting(to) && !LabHome.isInLan(to)) {
                reset(socket, travelNanos);
            } else {
                simulation.faultCounts().count("syn-dropped");
            }
        });
    }

    private void arrive(
            LabPeer sender, LabPeer machine, Endpoint local, Endpoint from, BiConsumer<Pair, Boolean> arrival) {
        if (!network.isPartitioned(sender, machine)) {
            boolean isListening = machine.isAlive()
                    && machine.plan().openPort() == local.port()
                    && machine.listeningEndpoint(LabHome.isIpv6(local)).equals(Optional.of(local));
            arrival.accept(new Pair(machine, local, from), isListening);
        }
    }

    // ------------------------------------------------------------------ TLS

    /** Two TLS clients fail at once; two TLS servers wait until their time is over. */
    private void secure(Socket one, Socket other) {
        boolean isIntact = one.isOpen()
                && other.isOpen()
                && one.passage.pass()
                && other.passage.pass()
                && !network.isPartitioned(one.attempt.pair.peer(), other.attempt.pair.peer());
        Socket client = one.attempt.dial != null ? one : other;
        Socket server = client == one ? other : one;
        Action.Dial dial = client.attempt.dial;
        if (!isIntact) {
            abort(client, server, "connection reset");
        } else if (dial == null) {
            simulation.faultCounts().count("two-tls-servers");
            one.passage.close();
            other.passage.close();
        } else if (server.attempt.dial != null) {
            simulation.faultCounts().count("two-tls-clients");
            abort(client, server, "TLS handshake failed");
        } else {
            LabNetwork.mismatch(dial, server.attempt.pair.peer())
                    .ifPresentOrElse(reason -> abort(client, server, reason), () -> link(client, server, dial));
        }
    }

    private static void abort(Socket client, Socket server, String reason) {
        client.passage.close();
        server.passage.close();
        fail(client.attempt, reason);
        fail(server.attempt, reason);
    }

    private void link(Socket client, Socket server, Action.Dial dial) {
        if (client.attempt.isPunch) {
            simulation.faultCounts().count("punch-linked");
        }
        client.attempt.isOver = true;
        server.attempt.isOver = true;
        LabLink end = network.join(client.attempt.pair.peer(), server.attempt.pair.peer(), dial);
        attach(client, end);
        attach(server, end.other());
        network.announce(end, dial, server.attempt.pair.remote());
    }

    private void attach(Socket socket, LabLink end) {
        socket.link = end;
        end.route(socket.passage, () -> sockets.remove(socket.attempt.pair, socket));
    }

    private void after(long nanos, Runnable task) {
        simulation.eventQueue().after(nanos, task);
    }
}

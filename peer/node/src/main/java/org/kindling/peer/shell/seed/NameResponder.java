package org.kindling.peer.shell.seed;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.IpAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers for one host name on one network interface, on a thread of its own.
 *
 * <p>Rationale for not using jmdns: it sends no NSEC, and after a conflict it silently takes another name. Phones keep
 * their wallets under this one, so it stays, unlike in RFC 6762 §9, and the conflict is reported.
 */
final class NameResponder {
    private static final Logger LOG = LoggerFactory.getLogger(NameResponder.class);
    private static final int PORT = 5353;
    private static final int HOPS = 255;
    private static final int ANNOUNCEMENTS = 3;
    private static final int UNANSWERED_QUERIES_MAX = 3;
    private static final long MULTICAST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final NameMessages messages;
    private final InetSocketAddress group;
    private final DatagramChannel channel;
    private long multicastNanos = System.nanoTime() - MULTICAST_PAUSE_NANOS;
    private int announcements;
    private int unansweredQueries;
    private Optional<IpAddress> rival = Optional.empty();

    private NameResponder(NameMessages messages) throws IOException {
        boolean isIpv4 = messages.address().isIpv4();
        this.messages = messages;
        this.group = new InetSocketAddress(isIpv4 ? "224.0.0.251" : "ff02::fb", PORT);
        this.channel = DatagramChannel.open(isIpv4 ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6);
    }

    static NameResponder open(NameMessages messages, NetworkInterface network) throws IOException {
        NameResponder responder = new NameResponder(messages);
        try {
            responder
                    .channel
                    .setOption(StandardSocketOptions.SO_REUSEADDR, true)
                    .setOption(StandardSocketOptions.IP_MULTICAST_IF, network)
                    .setOption(StandardSocketOptions.IP_MULTICAST_TTL, HOPS)
                    .bind(new InetSocketAddress(PORT))
                    .join(responder.group.getAddress(), network);
        } catch (IOException e) {
            responder.channel.close();
            throw e;
        }
        Thread thread = new Thread(responder::run, "kindling-lan-name");
        thread.setDaemon(true);
        thread.start();
        return responder;
    }

    private void run() {
        ByteBuffer datagram = ByteBuffer.allocate(NameMessages.BYTES_MAX);
        try (channel) {
            while (channel.isOpen()) {
                InetSocketAddress from = (InetSocketAddress) channel.receive(datagram.clear());
                // §11: the port must not answer the internet.
                if (!new IpAddress(Bytes.wrap(from.getAddress().getAddress())).isPublic()) {
                    messages.read(datagram.flip()).ifPresent(heard -> received(heard, from));
                }
            }
        } catch (IOException closed) {
            LOG.debug("no longer answers for {}", messages.host());
        }
    }

    private void received(NameMessages.Heard heard, InetSocketAddress from) {
        if (from.getPort() == PORT) {
            receivedMulticast(heard);
        } else if (!heard.asked().isEmpty()) {
            send(messages.oneShotAnswer(heard.id(), heard.asked().get(0)), from);
        }
    }

    private synchronized void receivedMulticast(NameMessages.Heard heard) {
        heard.claimed().stream()
                .filter(claimed -> !claimed.equals(messages.address()))
                .findFirst()
                .ifPresent(other -> {
                    rival = Optional.of(other);
                    unansweredQueries = 0;
                });
        if (!heard.asked().isEmpty()) {
            announce();
        }
    }

    /** To be called every few seconds: announces the name at first, and asks a rival whether it is still there. */
    synchronized void tick() {
        if (rival.isPresent() && ++unansweredQueries > UNANSWERED_QUERIES_MAX) {
            rival = Optional.empty();
            announcements = 0;
        }
        if (announcements < ANNOUNCEMENTS || rival.isPresent()) {
            announcements++;
            send(messages.query(), group);
            announce();
        }
    }

    private void announce() {
        if (System.nanoTime() - multicastNanos >= MULTICAST_PAUSE_NANOS) {
            multicastNanos = System.nanoTime();
            send(messages.announcement(), group);
        }
    }

    private void send(ByteBuffer message, InetSocketAddress to) {
        try {
            channel.send(message, to);
        } catch (IOException away) {
            LOG.debug("cannot answer for {}: {}", messages.host(), away.getMessage());
        }
    }

    synchronized Optional<IpAddress> rival() {
        return rival;
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    void close() throws IOException {
        send(messages.goodbye(), group);
        channel.close();
    }
}

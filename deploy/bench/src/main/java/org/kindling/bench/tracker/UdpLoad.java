package org.kindling.bench.tracker;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.Random;
import org.kindling.protocol.bittorrent.SwarmEvent;
import org.kindling.protocol.bittorrent.UdpRequest;
import org.kindling.protocol.bittorrent.UdpRequests;

/** Announces over UDP (BEP 15). One connection id is requested per run, as clients that announce often do. */
final class UdpLoad implements TrackerLoad, AutoCloseable {
    private static final int FREE = 0;
    private static final int ANSWER_BYTES_MAX = 4_096;
    private static final int BUFFER_BYTES = 1 << 20;
    private static final int CONNECTED = 0;
    private static final int CONNECTED_BYTES = 16;
    private static final int ANNOUNCED = 1;
    private static final int ATTEMPTS_MAX = 10;
    private static final long SELECT_MILLIS = 200;

    private final AnnounceLoad announceLoad;
    private final DatagramChannel channel;
    private final Selector selector;
    private final Random random = new Random(1);
    private final ByteBuffer answer = ByteBuffer.allocateDirect(ANSWER_BYTES_MAX);

    /** The transaction id that each slot waits for. Slot s uses the ids s, s + AT_ONCE, … */
    private final int[] waiting = new int[AT_ONCE];

    private final long[] sinceNanos = new long[AT_ONCE];
    private int transactions = AT_ONCE;
    private final int peers;

    /** @param peers number of peers that announce, in random order */
    UdpLoad(InetSocketAddress tracker, AnnounceLoad announceLoad, int peers) throws IOException {
        this.announceLoad = announceLoad;
        this.peers = peers;
        this.selector = Selector.open();
        this.channel = DatagramChannel.open();
        channel.connect(tracker);
        channel.setOption(StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES);
        channel.configureBlocking(false);
        channel.register(selector, SelectionKey.OP_READ);
    }

    @Override
    public void run(long endNanos, LoadTally tally) throws IOException {
        ByteBuffer datagram = announceLoad.datagram(connect(), SwarmEvent.REGULAR, AnnounceLoad.WANT);
        run(datagram, Integer.MAX_VALUE, endNanos, tally, () -> random.nextInt(peers));
    }

    /** Announces each peer from number {@code from} to {@code to} once, and requests one peer in return. */
    void register(int from, int to, long endNanos, LoadTally tally) throws IOException {
        announceEach(SwarmEvent.STARTED, from, to, endNanos, tally);
    }

    /** Announces that each of these peers leaves, which registers nothing. */
    void leave(int from, int to, long endNanos, LoadTally tally) throws IOException {
        announceEach(SwarmEvent.STOPPED, from, to, endNanos, tally);
    }

    private void announceEach(SwarmEvent event, int from, int to, long endNanos, LoadTally tally) throws IOException {
        ByteBuffer datagram = announceLoad.datagram(connect(), event, 1);
        int[] next = {from};
        run(datagram, to - from, endNanos, tally, () -> next[0]++);
    }

    private interface Peers {
        int next();
    }

    private void run(ByteBuffer datagram, int most, long endNanos, LoadTally tally, Peers next) throws IOException {
        Arrays.fill(waiting, FREE);
        int sent = 0;
        int ended = 0;
        while (ended < most && System.nanoTime() < endNanos) {
            long nowNanos = System.nanoTime();
            for (int slot = 0; slot < AT_ONCE && sent < most; slot++) {
                if (waiting[slot] == FREE) {
                    send(datagram, slot, next.next());
                    sinceNanos[slot] = nowNanos;
                    sent++;
                }
            }
            int received = receive(tally);
            ended += received;
            if (received == 0) {
                selector.select(SELECT_MILLIS);
                selector.selectedKeys().clear();
                ended += expire(tally);
            }
        }
    }

    private void send(ByteBuffer datagram, int slot, int peer) throws IOException {
        transactions += AT_ONCE;
        int transaction = transactions & Integer.MAX_VALUE & -AT_ONCE | slot;
        waiting[slot] = transaction;
        announceLoad.complete(datagram, peer, transaction);
        channel.write(datagram.rewind());
    }

    private int receive(LoadTally tally) throws IOException {
        int received = 0;
        while (received < AT_ONCE && channel.read(answer.clear()) > 0) {
            answer.flip();
            int transaction = answer.limit() < Long.BYTES ? FREE : answer.getInt(Integer.BYTES);
            int slot = transaction & AT_ONCE - 1;
            if (transaction == FREE || waiting[slot] != transaction) {
                continue;
            }
            waiting[slot] = FREE;
            received++;
            if (answer.getInt(0) == ANNOUNCED) {
                tally.answered(System.nanoTime() - sinceNanos[slot], answer.limit());
            } else {
                tally.refused();
            }
        }
        return received;
    }

    private int expire(LoadTally tally) {
        int lost = 0;
        for (int slot = 0; slot < AT_ONCE; slot++) {
            if (waiting[slot] != FREE && System.nanoTime() - sinceNanos[slot] > TIMEOUT_NANOS) {
                waiting[slot] = FREE;
                tally.lost();
                lost++;
            }
        }
        return lost;
    }

    /** Requests a connection id, repeatedly: a tracker that accepts TCP connections may not listen on UDP yet. */
    private long connect() throws IOException {
        for (int i = 0; i < ATTEMPTS_MAX; i++) {
            transactions += AT_ONCE;
            try {
                channel.write(ByteBuffer.wrap(UdpRequests.encode(new UdpRequest.Connect(transactions))));
                OptionalLong connectionId = receiveConnectionId();
                if (connectionId.isPresent()) {
                    return connectionId.getAsLong();
                }
            } catch (PortUnreachableException closed) {
                selector.select(SELECT_MILLIS);
            }
        }
        throw new IOException("no answer over UDP from " + channel.getRemoteAddress());
    }

    private OptionalLong receiveConnectionId() throws IOException {
        long endNanos = System.nanoTime() + TIMEOUT_NANOS;
        while (System.nanoTime() < endNanos) {
            selector.select(SELECT_MILLIS);
            selector.selectedKeys().clear();
            while (channel.read(answer.clear()) > 0) {
                answer.flip();
                if (answer.limit() >= CONNECTED_BYTES
                        && answer.getInt(0) == CONNECTED
                        && answer.getInt(Integer.BYTES) == transactions) {
                    return OptionalLong.of(answer.getLong(Long.BYTES));
                }
            }
        }
        return OptionalLong.empty();
    }

    @Override
    public void close() throws IOException {
        channel.close();
        selector.close();
    }
}

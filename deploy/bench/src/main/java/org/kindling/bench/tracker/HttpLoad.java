package org.kindling.bench.tracker;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Announces over HTTP, either on kept connections or with one connection per request. */
final class HttpLoad implements TrackerLoad, AutoCloseable {
    /** Prebuilt requests, from which each request is drawn at random. */
    private static final int REQUESTS = 8_192;

    private static final String PATH = "/announce";
    private static final long SELECT_MILLIS = 200;

    private final Selector selector;
    private final InetSocketAddress tracker;
    private final boolean isKept;
    private final List<ByteBuffer> requests = new ArrayList<>();
    private final Random random = new Random(1);
    private final List<HttpLoadConnection> connections = new ArrayList<>();

    /**
     * @param host value of the Host header, with the port
     * @param peers number of peers that announce, in random order
     * @param isKept whether connections are reused if the tracker allows it
     */
    HttpLoad(InetSocketAddress tracker, String host, AnnounceLoad announceLoad, int peers, boolean isKept)
            throws IOException {
        this.selector = Selector.open();
        this.tracker = tracker;
        this.isKept = isKept;
        String more = isKept ? "" : "Connection: close\r\n";
        for (int i = 0; i < REQUESTS; i++) {
            requests.add(announceLoad.request(host, PATH, more, random.nextInt(peers)));
        }
    }

    @Override
    public void run(long endNanos, LoadTally tally) throws IOException {
        while (connections.size() < AT_ONCE) {
            connections.add(new HttpLoadConnection(selector, tracker, isKept));
        }
        for (HttpLoadConnection connection : connections) {
            connection.send(randomRequest());
        }
        while (System.nanoTime() < endNanos) {
            selector.select(key -> step((HttpLoadConnection) key.attachment(), tally), SELECT_MILLIS);
            for (HttpLoadConnection connection : connections) {
                if (connection.isOverdue()) {
                    tally.lost();
                    connection.reset();
                    connection.send(randomRequest());
                }
            }
        }
        for (HttpLoadConnection connection : connections) {
            connection.reset();
        }
    }

    private void step(HttpLoadConnection connection, LoadTally tally) {
        HttpLoadConnection.Outcome outcome = connection.step();
        switch (outcome) {
            case ANSWERED -> tally.answered(connection.tookNanos(), connection.bodyBytes());
            case REFUSED -> tally.refused();
            case BROKEN -> tally.lost();
            case UNDER_WAY -> {
                return;
            }
        }
        connection.send(randomRequest());
    }

    private ByteBuffer randomRequest() {
        return requests.get(random.nextInt(REQUESTS));
    }

    @Override
    public void close() throws IOException {
        for (HttpLoadConnection connection : connections) {
            connection.reset();
        }
        selector.close();
    }
}

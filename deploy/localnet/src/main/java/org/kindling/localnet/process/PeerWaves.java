package org.kindling.localnet.process;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Starts the peers of a network on this machine in batches: the next batch waits until the previous one has links.
 *
 * <p>Rationale: each new link costs two TLS handshakes. If all peers start at once, a slow machine completes none of
 * the handshakes before they time out, and all are repeated.
 */
public final class PeerWaves<P> {
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(60);

    private final int peers;
    private final int batchSize = Math.max(4, 2 * Runtime.getRuntime().availableProcessors());
    private final Predicate<P> isLinked;
    private final Consumer<String> progress;
    private final BooleanSupplier pause;
    private final LongSupplier nanoTime;
    private final List<P> unlinked = new ArrayList<>();
    private int started;

    /**
     * @param peers total number of peers
     * @param isLinked whether a peer has a link; false while its API does not respond
     * @param progress receives the number of linked peers at every poll
     * @param pause waits for the next poll; returns true to stop waiting
     */
    public PeerWaves(int peers, Predicate<P> isLinked, Consumer<String> progress, BooleanSupplier pause) {
        this(peers, isLinked, progress, pause, System::nanoTime);
    }

    PeerWaves(
            int peers, Predicate<P> isLinked, Consumer<String> progress, BooleanSupplier pause, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.peers = peers;
        this.isLinked = isLinked;
        this.progress = progress;
        this.pause = pause;
    }

    /**
     * Registers a started peer; returns when the next one may start.
     *
     * @throws StartFailed if no further peer gets a link for one minute
     */
    public void started(P peer) {
        unlinked.add(peer);
        started++;
        if (started % batchSize == 0 || started == peers) {
            awaitLinks();
        }
    }

    private void awaitLinks() {
        long since = nanoTime.getAsLong();
        boolean isDone = peers == 1;
        while (!isDone) {
            int before = unlinked.size();
            unlinked.removeIf(isLinked);
            progress.accept((started - unlinked.size()) + " of " + peers + " peers linked");
            if (unlinked.isEmpty()) {
                return;
            }
            if (unlinked.size() < before) {
                since = nanoTime.getAsLong();
            } else if (nanoTime.getAsLong() - since > STALL_TIMEOUT.toNanos()) {
                throw new StartFailed((started - unlinked.size()) + " of " + peers
                        + " peers have links, and no other peer got one for " + STALL_TIMEOUT.toSeconds() + " s; "
                        + advice(peers));
            }
            isDone = pause.getAsBoolean();
        }
    }

    /** What to do if this machine is too slow for the network. */
    public static String advice(int peers) {
        return "this machine is too slow or too busy; try fewer peers, such as --peers " + Math.max(3, peers / 2)
                + ", or longer slots with --slot TIME";
    }
}

package org.kindling.cli.lifecycle;

import org.kindling.localnet.process.PeerMemory;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.tracker.TrackerMemory;
import org.kindling.tracker.TrackerOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Model.CommandSpec;

/** The part of the heap that one peer or tracker of this process gets, and the limits that follow from it. */
public record MemoryBudget(long heapBytes) {
    private static final Logger LOG = LoggerFactory.getLogger(MemoryBudget.class);

    /** A host runs both a peer and a tracker. */
    public static MemoryBudget of(CommandSpec command) {
        return new MemoryBudget(
                Runtime.getRuntime().maxMemory() / (command.name().equals("host") ? 2 : 1));
    }

    /** Logs the capacity if it is below the standard. */
    public TrackerOptions fit(TrackerOptions options, int blockedTorrents) {
        // The old and the new list exist together while it is read again.
        TrackerOptions fitted = TrackerMemory.fit(options, heapBytes - 2L * InfoHash.SIZE * blockedTorrents);
        if (!fitted.directoryLimits().equals(options.directoryLimits())) {
            LOG.info(
                    "a heap of {} MiB has room for {} peers, {} BitTorrent clients and {} connections",
                    heapBytes >> 20,
                    fitted.directoryLimits().leasesMax(),
                    fitted.directoryLimits().bare().peersMax(),
                    fitted.httpLimits().connections().total());
        }
        return fitted;
    }

    /** Logs the capacity if it is below the standard. */
    public PeerOptions fit(PeerOptions options) {
        Limits fitted = PeerMemory.fit(options.limits(), heapBytes);
        if (!fitted.equals(options.limits())) {
            LOG.info(
                    "a heap of {} MiB has room for {} waiting transactions",
                    heapBytes >> 20,
                    fitted.mempool().transactionsMax());
        }
        return options.within(fitted);
    }
}

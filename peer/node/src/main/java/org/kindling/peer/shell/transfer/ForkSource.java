package org.kindling.peer.shell.transfer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.kindling.files.Draft;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.Fork;
import org.kindling.peer.core.chain.ForkState;
import org.kindling.peer.core.chain.state.GivenNames;
import org.kindling.peer.shell.PeerService;
import org.kindling.peer.shell.Services;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;

/**
 * What a fork takes from the last final block of a peer's ledger, or from its head in a network without validators.
 *
 * @param losses how many things of each service stay behind
 * @param runningChildren the names of the checked ones
 */
public record ForkSource(Fork fork, GivenNames names, Map<Class<?>, Long> losses, List<String> runningChildren) {
    /**
     * @param data data directory of the peer, which may be running
     * @param beside a temporary copy of the ledger is made beside this path
     * @param percent receives the progress
     */
    public static ForkSource read(Path data, Path beside, IntConsumer percent) throws IOException {
        try (Draft draft = Draft.beside(beside)) {
            return LedgerCopy.read(data, draft.workspace(), ledger -> read(ledger, percent));
        }
    }

    private static ForkSource read(LedgerCopy ledger, IntConsumer percent) throws IOException {
        PeerView view = ledger.view();
        Height last = view.finality().isOn()
                ? view.finality().lastHeight()
                : view.head().height();
        ForkState state = new ForkState(view.spec());
        Map<Class<?>, PeerService.ForkLoss> losses = new HashMap<>();
        for (PeerService service : Services.installed()) {
            service.fork(view.spec()).ifPresent(loss -> losses.put(service.getClass(), loss));
        }
        for (long height = 1; height <= last.value(); height++) {
            Block block = ledger.block(height);
            if (!state.add(block)) {
                throw ledger.damaged(height);
            }
            losses.values().forEach(loss -> loss.blocks().accept(block));
            NetworkFile.report(height, last.value(), percent);
        }
        if (state.isChild()) {
            throw new IOException(
                    "'" + view.spec().name()
                            + "' is a child ledger, and its parent would not pay for the units of a fork; bring the balances into the parent with 'kindling child exit', and found a new child there");
        }
        if (!state.hasInherited()) {
            throw new IOException(
                    "'" + view.spec().name()
                            + "' is a fork, and not all that it inherits is final yet; let its first peer run, or fork the earlier network again");
        }
        for (long height = last.value() + 1; height <= view.head().height().value(); height++) {
            state.addUnfinal(ledger.block(height));
        }
        Map<Class<?>, Long> counts = new HashMap<>();
        losses.forEach((service, loss) -> counts.put(service, loss.count().getAsLong()));
        return new ForkSource(state.at(System.currentTimeMillis()), state.names(), counts, state.runningChildren());
    }
}

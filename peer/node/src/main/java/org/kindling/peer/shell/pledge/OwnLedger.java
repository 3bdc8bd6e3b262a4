package org.kindling.peer.shell.pledge;

import io.vertx.core.Future;
import java.util.function.Function;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.shell.disk.Index;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Transaction;

/**
 * What a {@link PostOffice} needs of its peer. Futures complete on the caller's context.
 *
 * @deprecated use {@code PeerAccess}
 */
@Deprecated
public interface OwnLedger {
    NetworkSpec spec();

    /** Runs a short query between two steps. */
    <T> Future<T> ask(Function<PeerView, T> question);

    /** Runs a query on the disk thread. */
    <T> Future<T> askIndex(Function<Index, T> question);

    Future<Verdict> submit(Transaction transaction);

    IndexedPledges pledges();

    /** Fails unless the index has all blocks up to the present head. */
    default <T> Future<T> askPledges(Function<PledgeRegister, T> question) {
        return ask(view -> view.head().height())
                .compose(head -> askIndex(index -> {
                    if (head.isAbove(index.height())) {
                        throw new IllegalStateException("the index lacks block " + head.value() + "; try again later");
                    }
                    return pledges().read(index, question);
                }));
    }
}

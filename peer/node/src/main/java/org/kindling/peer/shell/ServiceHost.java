package org.kindling.peer.shell;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import org.kindling.peer.shell.disk.IndexedRegister;
import org.kindling.peer.shell.disk.Registers;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.peer.shell.net.WayOut;

/**
 * What a {@link PeerService} may use of its peer.
 *
 * @param context the peer's event loop
 * @param files opens a file of the data directory by its name
 */
public record ServiceHost(
        PeerAccess peer,
        Context context,
        ServiceTimers timers,
        Registers registers,
        WayOut wayOut,
        Function<String, SmallFile> files) {

    /** Unix time by the peer's clock; never runs backwards. Any thread. */
    public long nowMillis() {
        return timers.nowMillis();
    }

    /** Runs a task that blocks or computes on a worker thread, and completes on the peer's event loop. */
    public <T> Future<T> work(Callable<T> task) {
        return context.executeBlocking(task, /* ordered= */ false);
    }

    /** Runs a task on the peer's event loop, and completes on the caller's. */
    public <T> Future<T> onLoop(Supplier<Future<T>> task) {
        Promise<T> answer = PeerNode.promise();
        context.runOnContext(
                now -> Future.succeededFuture().compose(begun -> task.get()).onComplete(answer));
        return answer.future();
    }

    /** Fails with {@link PeerBusy} unless the index has all blocks up to the present head. */
    public <R, T> Future<T> read(IndexedRegister<R> register, Function<R, T> query) {
        return peer.ask(view -> view.head().height())
                .compose(head -> register.catchUp(peer::askIndex)
                        .compose(done -> peer.askIndex(index -> {
                            if (head.isAbove(index.height())) {
                                throw new PeerBusy("the index lacks block " + head.value() + "; try again later");
                            }
                            return register.read(index, query);
                        })));
    }
}

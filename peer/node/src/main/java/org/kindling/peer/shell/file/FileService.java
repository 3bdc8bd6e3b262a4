package org.kindling.peer.shell.file;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.file.FileEvent;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.boundary.file.FileSettings;
import org.kindling.peer.boundary.file.FileTask;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.shell.disk.Index;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Runs the file tasks of a core, tells it the files of the chain, and passes on the requests of clients. Confined to
 * the peer's event loop.
 */
public final class FileService {

    /** As long as the index waits after a new block. */
    private static final long LOOK_MILLIS = 250;

    /** While the index stands still. */
    private static final long RETRY_MILLIS = 1_000;

    private final Context context;
    private final DirectoryVolume volume;
    private final IndexedFiles files;
    private final Wiring wiring;
    private final Map<Long, Promise<FileReply>> asked = new HashMap<>();
    private final Promise<Void> idle = Promise.promise();

    private Hash tip = Hash.ZERO;
    private Hash seen = Hash.ZERO;
    private boolean isLooking;
    private boolean hasFiles;
    private long lastNumber;
    private int running;
    private @Nullable RuntimeException stop;

    /**
     * @param threads not those that write the ledger
     * @param index runs a query of the index
     * @param events takes them on the event loop
     * @param bugs receives what a task threw, on any thread
     */
    public record Wiring(
            Executor threads,
            Function<Function<Index, Look>, Future<Look>> index,
            Consumer<Event> events,
            Consumer<Throwable> bugs) {}

    /** @param last the last block of the index */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public record Look(Optional<FileEvent.Listed> listed, Hash last) {}

    public FileService(Context context, Path directory, NetworkSpec spec, Wiring wiring) {
        this.context = context;
        this.volume = new DirectoryVolume(directory);
        this.files = new IndexedFiles(spec);
        this.wiring = wiring;
    }

    public void configure(FileSettings settings) {
        tell(new FileEvent.Configured(settings));
    }

    /** The best chain ends in this block now. */
    public void follow(Hash block) {
        tip = block;
        if (!isLooking) {
            isLooking = true;
            lookAfter(LOOK_MILLIS);
        }
    }

    private void lookAfter(long millis) {
        context.owner().setTimer(millis, due -> {
            if (stop == null) {
                Hash wanted = tip;
                wiring.index()
                        .apply(index ->
                                new Look(files.in(index), index.lastBlock().orElse(wanted)))
                        .onComplete(look -> looked(look.succeeded() ? Optional.of(look.result()) : Optional.empty()));
            }
        });
    }

    private void looked(Optional<Look> look) {
        if (look.isPresent() && files.isBehind()) {
            lookAfter(1);
            return;
        }
        Optional<FileEvent.Listed> listed = look.flatMap(Look::listed);
        listed.ifPresent(this::tell);
        hasFiles |= listed.isPresent();
        boolean hasMoved = !look.map(Look::last).orElse(seen).equals(seen);
        seen = look.map(Look::last).orElse(seen);
        isLooking = !seen.equals(tip) || look.isEmpty() || (hasFiles && listed.isEmpty());
        if (isLooking) {
            lookAfter(hasMoved ? LOOK_MILLIS : RETRY_MILLIS);
        }
    }

    public void run(FileTask task) {
        running++;
        try {
            wiring.threads().execute(() -> {
                FileEvent result = null;
                try {
                    result = task.run(volume);
                } catch (RuntimeException | Error bug) {
                    wiring.bugs().accept(bug);
                }
                Optional<FileEvent> done = Optional.ofNullable(result);
                context.runOnContext(here -> finished(done));
            });
        } catch (RejectedExecutionException closed) {
            finished(Optional.empty());
        }
    }

    private void finished(Optional<FileEvent> result) {
        running--;
        result.ifPresent(this::tell);
        if (stop != null && running == 0) {
            idle.tryComplete();
        }
    }

    public void ask(FileRequest request, Promise<FileReply> reply) {
        if (stop == null) {
            asked.put(++lastNumber, reply);
            tell(new FileEvent.Asked(lastNumber, request));
        } else {
            reply.fail(stop);
        }
    }

    public void answer(long number, FileReply reply) {
        Promise<FileReply> waiting = asked.remove(number);
        if (waiting != null) {
            waiting.complete(reply);
        }
    }

    /** Fails all requests with this reason; completes when no task uses the disk any more. */
    public Future<Void> close(RuntimeException reason) {
        stop = reason;
        volume.close();
        asked.values().forEach(reply -> reply.fail(reason));
        asked.clear();
        if (running == 0) {
            idle.tryComplete();
        }
        return idle.future();
    }

    private void tell(FileEvent event) {
        if (stop == null) {
            wiring.events().accept(new Event.FileNews(event));
        }
    }
}

package org.kindling.peer.club.files;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.file.FileEvent;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.boundary.file.FileTask;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.shell.FileActions;
import org.kindling.peer.shell.PeerService;
import org.kindling.peer.shell.PeerStopped;
import org.kindling.peer.shell.ServiceHost;
import org.kindling.peer.shell.api.request.RouteTable;

/**
 * Runs the file tasks of a core, tells it the files of the chain, and passes on the requests of clients. Confined to
 * the peer's event loop.
 */
final class FileDriver implements PeerService.Running, FileActions {
    private final ServiceHost host;
    private final PeerService.Core core;
    private final DirectoryVolume volume;
    private final FileListing listing;
    private final Possession possession;
    private final Map<Long, Promise<FileReply>> asked = new HashMap<>();
    private final Promise<Void> idle = Promise.promise();
    private long lastNumber;
    private int running;
    private @Nullable RuntimeException stop;

    FileDriver(ServiceHost host, PeerService.Core core) {
        this.host = host;
        this.core = core;
        this.possession =
                new Possession(host.files().apply("files.proven"), host.files().apply("files.checked"));
        this.volume = new DirectoryVolume(core.options().directory());
        this.listing = new FileListing(host, this::tell, this::follow);
        host.peer().ask(this::follow);
        tell(new FileEvent.Configured(core.options().files()));
        listing.wake();
    }

    private Future<?> follow(PeerView view) {
        return possession.follow(view)
                ? host.context().executeBlocking(possession::saveStart)
                : Future.succeededFuture();
    }

    @Override
    public void hear(Fact fact) {
        if (fact instanceof Fact.TipChanged) {
            listing.wake();
        }
    }

    @Override
    public void routes(RouteTable table) {
        new FileRoutes(host, possession).addTo(table);
    }

    @Override
    public void run(FileTask task) {
        running++;
        try {
            core.workers().files().execute(() -> {
                FileEvent result = null;
                try {
                    result = task.run(volume);
                } catch (RuntimeException | Error bug) {
                    core.bugs().accept(bug);
                }
                Optional<FileEvent> done = Optional.ofNullable(result);
                host.context().runOnContext(here -> finished(done));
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

    @Override
    public void ask(FileRequest request, Promise<FileReply> reply) {
        if (stop == null) {
            asked.put(++lastNumber, reply);
            tell(new FileEvent.Asked(lastNumber, request));
        } else {
            reply.fail(stop);
        }
    }

    @Override
    public void answer(long number, FileReply reply) {
        Promise<FileReply> waiting = asked.remove(number);
        if (waiting != null) {
            waiting.complete(reply);
        }
    }

    @Override
    public Future<?> stop() {
        PeerStopped reason = new PeerStopped("the peer has stopped");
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
            core.events().accept(new Event.FileNews(event));
        }
    }
}

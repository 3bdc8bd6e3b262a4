package org.kindling.peer.club.files;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.function.BiFunction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.answer.IndexAnswer;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.disk.index.HistoryLines;
import org.kindling.protocol.ledger.Height;

/**
 * Waits until the files of a peer follow its head. Rationale: they are read from the index a moment after each block,
 * and after each start; until then a file would seem unknown.
 */
final class CurrentFiles {

    private static final long LOOK_MILLIS = 40;
    private static final int LOOKS_MAX = 75;

    private final Vertx vertx;
    private final PeerAccess peer;

    CurrentFiles(Vertx vertx, PeerAccess peer) {
        this.vertx = vertx;
        this.peer = peer;
    }

    /** Runs the query once the list has every record that was in a block at the call. */
    <T> Future<T> ask(BiFunction<PeerView, FileStatus, T> query) {
        return peer.ask(view -> of(view).height())
                .compose(listed -> IndexAnswer.complete(
                        peer,
                        index -> index.nextWith(HistoryLines.FILES, listed.next())
                                .isAbove(index.height()),
                        (view, isCurrent) -> isCurrent.value() ? Height.GENESIS : isCurrent.height()))
                .compose(wanted -> askFrom(wanted, query, LOOKS_MAX));
    }

    private <T> Future<T> askFrom(Height wanted, BiFunction<PeerView, FileStatus, T> query, int looks) {
        return peer.<Optional<T>>ask(view -> {
                    FileStatus files = of(view);
                    if (!wanted.isAbove(files.height())) {
                        return Optional.of(query.apply(view, files));
                    }
                    if (looks == 0) {
                        throw IndexAnswer.incomplete(view, files.height());
                    }
                    return Optional.empty();
                })
                .compose(answer -> answer.map(Future::succeededFuture)
                        .orElseGet(() -> vertx.timer(LOOK_MILLIS).compose(due -> askFrom(wanted, query, looks - 1))));
    }

    static FileStatus of(PeerView view) {
        return view.files().orElseThrow(ApiError.UNKNOWN_PATH::rejection);
    }
}

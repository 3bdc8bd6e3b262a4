package org.kindling.peer.club.files;

import static org.kindling.peer.shell.api.request.Readers.FROM_DISK;
import static org.kindling.peer.shell.api.request.Readers.FROM_MEMORY;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.FileObstacle;
import org.kindling.api.file.FileSpaceAnswer;
import org.kindling.api.file.FilesAnswer;
import org.kindling.api.file.FilesSummary;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.file.FileRefusal;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.boundary.file.ListedFile;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.ServiceHost;
import org.kindling.peer.shell.api.answer.FileStatusAnswers;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.Readers;
import org.kindling.peer.shell.api.request.RequestRejected;
import org.kindling.peer.shell.api.request.RouteTable;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;

/** Lists files, and tells whether there is room for more. */
final class FileRoutes {

    /** The part of the daily quota that records of files leave to payments. */
    private static final int SPARED_PERCENT = 10;

    private final Vertx vertx;
    private final PeerAccess peer;
    private final CurrentFiles current;
    private final Attachments attachments;
    private final Possession possession;

    FileRoutes(ServiceHost host, Possession possession) {
        this.possession = possession;
        this.vertx = host.context().owner();
        this.peer = host.peer();
        this.current = new CurrentFiles(vertx, peer);
        this.attachments = new Attachments(host);
    }

    void addTo(RouteTable table) {
        serve(table, PeerRoutes.FILES, FROM_DISK, this::files);
        serve(table, PeerRoutes.FILE, FROM_DISK, this::file);
        serve(table, PeerRoutes.FILE_SPACE, FROM_MEMORY, this::space);
        table.serve(PeerRoutes.CHECK_FILES, context -> check());
        FileTransfers transfers = new FileTransfers(
                vertx,
                peer,
                this,
                possession,
                table.isPublic() ? FileTransfers.Bounds.WALLETS : FileTransfers.Bounds.OPERATOR);
        table.handle(PeerRoutes.FILE_CONTENT, Readers.admitted(FROM_DISK), transfers::download);
        table.handle(PeerRoutes.FILE_UPLOAD, Readers.admitted(FROM_MEMORY), transfers::upload);
        table.keepOpen(transfers::connections);
        table.disclose(attachments::showsRecord);
    }

    private <A> void serve(
            RouteTable table,
            ApiRoute<?, A> route,
            double points,
            BiFunction<RoutingContext, FileAudience, Future<A>> handler) {
        table.serve(
                route,
                Readers.admitted(points),
                (context, who) -> FileAudience.of(peer, who).compose(audience -> handler.apply(context, audience)));
    }

    private Future<FilesAnswer> files(RoutingContext context, FileAudience audience) {
        FileFilter filter = FileFilter.of(context, peer.spec().addressPrefix());
        List<Hash> after = Parameters.hashes(context, "after", 1);
        int count = Parameters.count(context, FilesAnswer.COUNT_MAX);
        return current.ask((view, files) -> files.all())
                .map(all -> all.subList(after.isEmpty() ? 0 : position(all, after.get(0)) + 1, all.size()).stream()
                        .filter(filter::matches)
                        .toList())
                .compose(matching -> attachments.shown(matching, audience.visibility()))
                .compose(shown -> peer.ask(view -> {
                    FileStatus files = CurrentFiles.of(view);
                    List<ListedFile> found = shown.stream()
                            .filter(file -> filter.matchesState(files, file) && audience.mayKnowState(view, file))
                            .limit(count + 1L)
                            .toList();
                    return new FilesAnswer(
                            found.stream()
                                    .limit(count)
                                    .map(file -> answer(view, file, audience))
                                    .toList(),
                            found.size() > count
                                    ? Optional.of(found.get(count - 1).id())
                                    : Optional.empty(),
                            files.height().value());
                }));
    }

    private static int position(List<ListedFile> all, Hash id) {
        return IntStream.range(0, all.size())
                .filter(index -> all.get(index).id().equals(id))
                .findFirst()
                .orElseThrow(() -> unknown(id));
    }

    private Future<FileAnswer> file(RoutingContext context, FileAudience audience) {
        return find(id(context), audience).compose(file -> peer.ask(view -> answer(view, file, audience)));
    }

    private FileAnswer answer(PeerView view, ListedFile file, FileAudience audience) {
        return FileAnswers.file(
                view.spec(), CurrentFiles.of(view), file, audience.isOperator(), possession.isUnproven(view, file));
    }

    static Hash id(RoutingContext context) {
        return Parameters.hash(context, "id", "the id of a file");
    }

    /** A file whose content may be read and uploaded. One that is present costs no query of the index. */
    Future<ListedFile> transferable(Hash id, FileAudience audience) {
        return peer.ask(view -> CurrentFiles.of(view)
                        .find(id)
                        .filter(file -> file.removal().isEmpty()))
                .compose(present -> present.isPresent()
                        ? shown(present.get(), audience)
                        : find(id, audience)
                                .compose(file -> peer.ask(view -> {
                                    if (CurrentFiles.of(view).isErased(file)) {
                                        throw ApiError.ERASED_FILE.rejection(id.hex());
                                    }
                                    return file;
                                })));
    }

    private Future<ListedFile> find(Hash id, FileAudience audience) {
        return current.ask((view, files) -> files.find(id)
                        .filter(file -> audience.mayKnowState(view, file))
                        .orElseThrow(() -> unknown(id)))
                .compose(file -> shown(file, audience));
    }

    private Future<ListedFile> shown(ListedFile file, FileAudience audience) {
        return attachments
                .shown(List.of(file), audience.visibility())
                .map(shown -> shown.stream().findFirst().orElseThrow(() -> unknown(file.id())));
    }

    private static RequestRejected unknown(Hash id) {
        return ApiError.UNKNOWN_FILE.rejection(id.hex());
    }

    private Future<FileSpaceAnswer> space(RoutingContext context, FileAudience audience) {
        Optional<PublicKey> owner =
                Parameters.hashes(context, "owner", 1).stream().findFirst().map(key -> new PublicKey(key.bytes()));
        owner.map(Address::of).ifPresent(audience.visibility()::require);
        long bytes = Parameters.bytes(context, "bytes");
        if (bytes > 0 && owner.isEmpty()) {
            throw Parameters.bad("owner", "owner is required with bytes: the first key of an account");
        }
        return peer.ask(view -> {
            FileStatus files = CurrentFiles.of(view);
            FileStatus.Space space = files.space();
            return new FileSpaceAnswer(
                    space.quotaBytes(),
                    audience.visibility().isRestricted() ? Optional.empty() : Optional.of(space.usedBytes()),
                    space.shareBytes(),
                    space.reserveBytes(),
                    owner.map(files::share)
                            .map(share -> new FileSpaceAnswer.Share(share.usedBytes(), share.limitBytes())),
                    owner.flatMap(key -> files.refusal(key, bytes))
                            .map(refusal -> FileStatusAnswers.obstacle(refusal, space)),
                    owner.flatMap(key -> recordBytes(view, key)));
        });
    }

    private static Optional<Long> recordBytes(PeerView view, PublicKey owner) {
        StateView state = view::account;
        return view.freeBytes(owner).stream()
                .mapToObj(free -> Math.max(0, free - state.quotaBytes() * SPARED_PERCENT / 100))
                .findFirst();
    }

    private Future<FilesSummary> check() {
        return peer.files(new FileRequest.Check())
                .compose(begun -> peer.ask(view -> FileStatusAnswers.summary(CurrentFiles.of(view))));
    }

    /** Fails with the problem that a refusal means. */
    <T> Future<T> refuse(Hash id, FileRefusal refusal) {
        return peer.ask(view -> {
            FileObstacle obstacle =
                    FileStatusAnswers.obstacle(refusal, CurrentFiles.of(view).space());
            String text = obstacle.words() + "; " + obstacle.remedy();
            throw switch (refusal) {
                case UNLISTED -> unknown(id);
                case NOT_STORING -> ApiError.NOT_STORING.rejection(text);
                case SHARE_FULL -> ApiError.SHARE_FULL.rejection(text);
                case QUOTA_FULL -> ApiError.QUOTA_FULL.rejection(text);
                case DISK_FULL -> ApiError.DISK_FULL.rejection(text);
                case DISK_FAILED -> ApiError.STORAGE_FAILED.rejection(text);
                case UNAVAILABLE -> ApiError.FILE_UNAVAILABLE.rejection(text);
                case WRONG_CONTENT -> ApiError.WRONG_CONTENT.rejection(text);
                case BUSY -> ApiError.BUSY.rejection(text);
            };
        });
    }
}

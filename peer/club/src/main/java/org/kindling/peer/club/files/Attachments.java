package org.kindling.peer.club.files;

import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.kindling.peer.boundary.file.ListedFile;
import org.kindling.peer.core.books.RequestRegister;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.ServiceHost;
import org.kindling.peer.shell.api.answer.IndexAnswer;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.IndexedRegister;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Transaction;

/** While debts are private, a receipt is for its owner and for the readers of its payment or request. Thread-safe. */
final class Attachments {

    /** Transactions that are kept, so that a list does not read the block of each payment again. */
    private static final int KEPT_MAX = 16_384;

    private static final int KEPT_BYTES_MAX = 1_024;

    /** In one query of the index, which delays the writes of the ledger. */
    private static final int LOOKUPS_MAX = 128;

    private final PeerAccess peer;
    private final IndexedRegister<RequestRegister> requests;
    private final BoundedMap<Hash, Transaction> kept = new BoundedMap<>(KEPT_MAX);

    Attachments(ServiceHost host) {
        this.peer = host.peer();
        this.requests = host.registers().requests();
    }

    /** Whether this transaction adds files that the reader may read. Runs within a query of the index. */
    boolean showsRecord(Index index, Visibility visibility, Transaction transaction) {
        return FileRecord.in(transaction).orElse(null) instanceof FileRecord.Add add
                && add.attachedTo().map(id -> shows(index, visibility, id)).orElse(true);
    }

    /** Those of the files that the reader may read, in their order. */
    Future<List<ListedFile>> shown(List<ListedFile> files, Visibility visibility) {
        if (!visibility.isRestricted()) {
            return Future.succeededFuture(files);
        }
        Function<ListedFile, Optional<Hash>> condition =
                file -> file.attachedTo().filter(any -> !visibility.shows(Address.of(file.owner())));
        List<Hash> ids = files.stream()
                .flatMap(file -> condition.apply(file).stream())
                .distinct()
                .toList();
        Set<Hash> shown = new HashSet<>();
        Future<?> done = ids.isEmpty() ? Future.succeededFuture() : requests.catchUp(peer::askIndex);
        for (int from = 0; from < ids.size(); from += LOOKUPS_MAX) {
            List<Hash> part = ids.subList(from, Math.min(ids.size(), from + LOOKUPS_MAX));
            done = done.compose(any -> IndexAnswer.of(
                            peer,
                            index -> part.stream()
                                    .filter(id -> shows(index, visibility, id))
                                    .toList()))
                    .map(answer -> shown.addAll(answer.value()));
        }
        return done.map(any -> files.stream()
                .filter(file -> condition.apply(file).map(shown::contains).orElse(true))
                .toList());
    }

    private synchronized boolean shows(Index index, Visibility visibility, Hash id) {
        Transaction known = kept.get(id);
        if (known != null) {
            return visibility.shows(known);
        }
        Optional<RequestRegister.Entry> asked = requests.read(index, all -> all.entry(id));
        if (asked.isPresent()) {
            return visibility.shows(asked.get().request());
        }
        Optional<Transaction> found = index.transaction(id).map(location -> location.transaction());
        found.filter(transaction -> transaction.sizeBytes() <= KEPT_BYTES_MAX).ifPresent(small -> kept.put(id, small));
        return found.filter(visibility::shows).isPresent();
    }
}

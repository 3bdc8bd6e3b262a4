package org.kindling.peer.club.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.boundary.file.ListedFile;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.file.FileRegister;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileHasher;
import org.kindling.protocol.internal.Feature;

/**
 * Keeps a member that knows only the hashes of a private receipt from its bytes. Thread-safe.
 *
 * <p>Where several members list a content, a file is served to plain members only after this peer has seen all bytes
 * uploaded for it. <i>Originals</i> are exempt: the files from before another member listed it, or before this check
 * began, unless they were ever erased.
 */
final class Possession {
    /** Each takes the memory of one piece. */
    private static final int UPLOADS_MAX = 16;

    private final SmallFile store;
    private final Set<Hash> proven = Collections.synchronizedSet(BoundedMap.set(FileRegister.FILES_MAX));

    /** Also the lock of the store. */
    private final BoundedMap<Hash, Upload> uploads = new BoundedMap<>(UPLOADS_MAX);

    private final SmallFile start;

    /** Files up to this height were listed without this check; -1 before the first start. */
    private volatile long uncheckedHeight;

    private long storedHeight;
    private Map<Content, List<ListedFile>> byContent = Map.of();
    private List<ListedFile> listed = List.of();

    private record Upload(FileHasher hasher, long bytes) {}

    /** @param store has the ids of the proven files */
    Possession(SmallFile store, SmallFile start) {
        this.start = start;
        this.storedHeight =
                start.read().map(bytes -> Bytes.wrap(bytes).longAt(0)).orElse(-1L);
        this.uncheckedHeight = storedHeight;
        this.store = store;
        Bytes ids = store.read().map(Bytes::wrap).orElse(Bytes.EMPTY);
        for (int at = 0; at + Hash.SIZE <= ids.size(); at += Hash.SIZE) {
            proven.add(new Hash(ids.slice(at, at + Hash.SIZE)));
        }
    }

    /**
     * Notes the head, at the start and after blocks; on the peer's event loop. Data under rules with masks is from no
     * release without this check.
     *
     * @return whether {@link #saveStart} is due
     */
    boolean follow(PeerView view) {
        StateView state = view::account;
        boolean isUnchecked = !state.areDebtsPrivate() || uncheckedHeight < 0 && !state.has(Feature.MASKS);
        uncheckedHeight =
                Math.max(uncheckedHeight, isUnchecked ? view.head().height().value() : 0);
        boolean isDue = state.areDebtsPrivate() && storedHeight != uncheckedHeight;
        storedHeight = isDue ? uncheckedHeight : storedHeight;
        return isDue;
    }

    /** Blocks. */
    boolean saveStart() throws IOException {
        start.write(ByteBuffer.allocate(Long.BYTES).putLong(uncheckedHeight).array());
        return true;
    }

    /** Whether the owner has yet to show that it has the bytes. Those who keep the books can read them anyway. */
    boolean isUnproven(PeerView view, ListedFile file) {
        StateView state = view::account;
        List<ListedFile> alike = alike(view, file);
        return alike.stream().anyMatch(other -> !other.owner().equals(file.owner()))
                && originals(view, alike)
                        .noneMatch(original -> original.owner().equals(file.owner())
                                || original.attachedTo().isEmpty()
                                        && original.removal().isEmpty())
                && !state.isAdmin(file.owner())
                && !state.isTreasury(file.owner())
                && !proven.contains(file.id());
    }

    /** Whether uploading this receipt would give its bytes to a member that has listed them without having them. */
    boolean isClaimed(PeerView view, ListedFile file) {
        FileStatus.Copies copies = CurrentFiles.of(view).copies(file.entry().content());
        return file.attachedTo().isPresent()
                && !copies.isWhole()
                && copies.claimed() == 0
                && originals(view, alike(view, file))
                        .anyMatch(original -> !original.owner().equals(file.owner()));
    }

    private Stream<ListedFile> originals(PeerView view, List<ListedFile> alike) {
        Stream<ListedFile> first = alike.stream()
                .takeWhile(each -> each.owner().equals(alike.get(0).owner()))
                .filter(each -> !each.isRelisted());
        return Stream.concat(
                        first,
                        alike.stream().filter(each -> each.added().height().value() <= uncheckedHeight))
                .filter(each -> !CurrentFiles.of(view).isErased(each));
    }

    /** The files with the same content, oldest first; none if that needs no protection. */
    @SuppressWarnings("ReferenceEquality") // The list is the same object until a block changes it.
    private synchronized List<ListedFile> alike(PeerView view, ListedFile file) {
        if (!StateView.of(view::account).areDebtsPrivate()
                || file.entry().content().size() == 0) {
            return List.of();
        }
        List<ListedFile> all = CurrentFiles.of(view).all();
        if (all != listed) {
            listed = all;
            byContent = all.stream()
                    .collect(Collectors.groupingBy(each -> each.entry().content()));
        }
        return byContent.getOrDefault(file.entry().content(), List.of());
    }

    /**
     * Hashes a part of an unproven file, unless it is not the next one. Blocks.
     *
     * @return the offset of the next part; the size once the file is proven
     */
    long add(ListedFile file, long offset, Bytes part) throws IOException {
        synchronized (uploads) {
            Upload upload = uploads.computeIfAbsent(file.id(), id -> new Upload(new FileHasher(), 0));
            if (offset != upload.bytes()) {
                return upload.bytes();
            }
            FileHasher hasher = upload.hasher().add(part.toArray(), 0, part.size());
            long next = offset + part.size();
            uploads.renew(file.id(), new Upload(hasher, next));
            if (next == file.entry().content().size()) {
                uploads.remove(file.id());
                if (!hasher.finish(file.entry().name()).equals(file.entry())) {
                    throw ApiError.WRONG_CONTENT.rejection("these are not the bytes of the file; upload it again");
                }
                proven.add(file.id());
                ByteBuffer ids = ByteBuffer.allocate(proven.size() * Hash.SIZE);
                proven.forEach(id -> ids.put(id.toArray()));
                store.write(ids.array());
            }
            return next;
        }
    }
}

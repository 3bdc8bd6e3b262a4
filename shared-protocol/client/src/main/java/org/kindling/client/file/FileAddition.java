package org.kindling.client.file;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.FileSizes;
import org.kindling.api.file.FileSpaceAnswer;
import org.kindling.client.http.ProblemException;
import org.kindling.client.internal.LedgerAccess;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileEntry;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.ledger.Payload;

/** One call that adds files: hashes them, asks for room, and then alternates between records and uploads. */
final class FileAddition {

    private final LedgerAccess peer;
    private final SharedFiles files;
    private final FileSigner signer;
    private final FileProgress progress;
    private final Optional<Hash> attachedTo;
    private final Map<Hash, Hashed> byId = new LinkedHashMap<>();
    private final Set<Content> offered = new HashSet<>();
    private final List<Hash> transactions = new ArrayList<>();
    private long uploadedBytes;

    private record Hashed(Hash id, LocalFile local, FileEntry entry) {}

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    FileAddition(
            LedgerAccess peer, SharedFiles files, FileSigner signer, FileProgress progress, Optional<Hash> attachedTo) {
        this.peer = peer;
        this.files = files;
        this.signer = signer;
        this.progress = progress;
        this.attachedTo = attachedTo;
    }

    SharedFiles.Added run(List<LocalFile> local) throws IOException {
        List<Long> sizes = new ArrayList<>();
        for (LocalFile file : local) {
            sizes.add(file.checkedSize());
        }
        long bytes = sum(sizes);
        requireRoomForSizes(new HashSet<>(sizes));
        StageCounter hashing = new StageCounter(progress, FileProgress.Stage.HASHING, bytes);
        FileWorkers.map(local, file -> hashed(file, hashing)).forEach(file -> byId.putIfAbsent(file.id(), file));

        List<FileAnswer> known = files.find(List.copyOf(byId.keySet()));
        List<FileAnswer> present = known.stream()
                .filter(file -> file.state() == FileAnswer.State.PRESENT)
                .toList();
        Map<Hash, Hashed> missing = new LinkedHashMap<>(byId);
        present.forEach(file -> missing.remove(file.id()));
        List<Hashed> leftOut = removedBefore(missing.values());
        for (Hashed file : leftOut) {
            missing.remove(file.id());
            byId.remove(file.id());
        }
        requireRestorable(
                known.stream().filter(file -> missing.containsKey(file.id())).toList());
        requireRoom(known, missing.values());

        int unrecorded =
                record(present, missing.values().stream().map(Hashed::entry).toList());
        return new SharedFiles.Added(
                files.find(List.copyOf(byId.keySet())).stream()
                        .filter(file -> file.state() == FileAnswer.State.PRESENT)
                        .toList(),
                present.size(),
                unrecorded,
                List.copyOf(transactions),
                uploadedBytes,
                leftOut.stream().map(Hashed::local).toList());
    }

    private static long sum(Collection<Long> sizes) {
        return sizes.stream().mapToLong(Long::longValue).sum();
    }

    /** Refuses before any file is read: each size that the ledger does not have is that of a new content. */
    private void requireRoomForSizes(Set<Long> sizes) throws IOException {
        if (files.space(signer.owner(), sum(sizes)).refusal().isPresent()) {
            files.list(FileQuery.ALL).forEach(file -> sizes.remove(file.size()));
            requireBytes(sum(sizes));
        }
    }

    /** Also under another name or owner, unless a present file has the same bytes anyway. */
    private List<Hashed> removedBefore(Collection<Hashed> missing) throws IOException {
        List<Hashed> unnamed =
                missing.stream().filter(file -> !file.local().restores()).toList();
        Set<Hash> ids = new HashSet<>();
        Set<Hash> removed = new HashSet<>();
        Set<Hash> present = new HashSet<>();
        for (FileAnswer file : unnamed.isEmpty() ? List.<FileAnswer>of() : files.list(FileQuery.ALL)) {
            if (file.state() == FileAnswer.State.PRESENT) {
                present.add(file.sha256());
            } else if (file.attachedTo().equals(attachedTo)) {
                ids.add(file.id());
                removed.add(file.sha256());
            }
        }
        removed.removeAll(present);
        return unnamed.stream()
                .filter(file -> ids.contains(file.id())
                        || (file.entry().content().size() > 0
                                && removed.contains(file.entry().sha256())))
                .toList();
    }

    private Hashed hashed(LocalFile file, StageCounter counter) throws IOException {
        FileEntry entry = FileHashing.of(file.path(), file.name(), counter);
        return new Hashed(id(entry), file, entry);
    }

    private Hash id(FileEntry entry) {
        return new FileRecord.Add(List.of(entry), attachedTo).id(signer.owner(), entry);
    }

    private void requireRestorable(List<FileAnswer> known) throws IOException {
        files.requirePermitted(
                signer,
                FileRecord.Change.Kind.RESTORE,
                known.stream()
                        .filter(file -> file.state() == FileAnswer.State.REMOVED)
                        .toList());
    }

    /** The peer has reserved room for what it lists already, or refuses that at the upload. */
    private void requireRoom(List<FileAnswer> known, Collection<Hashed> missing) throws IOException {
        Set<Content> reserved = known.stream()
                .filter(file -> file.state() != FileAnswer.State.ERASED)
                .map(file -> file.entry().content())
                .collect(Collectors.toSet());
        long bytes = missing.stream()
                .map(file -> file.entry().content())
                .distinct()
                .filter(content -> !reserved.contains(content))
                .mapToLong(Content::size)
                .sum();
        requireBytes(bytes);
    }

    private void requireBytes(long bytes) throws IOException {
        if (bytes > 0) {
            peer.call(route -> {
                FileSpaceAnswer space = route.call(SharedFiles.spaceOf(signer.owner(), bytes));
                if (space.refusal().isPresent()) {
                    throw new FileException(
                            FileException.Reason.NO_ROOM,
                            "no room for " + FileSizes.words(bytes) + ": "
                                    + space.refusal().get().words() + "; nothing was sent; "
                                    + space.refusal().get().remedy());
                }
                return space;
            });
        }
    }

    /** Uploads the files of one record while the next one waits for its block. Returns how many stay unrecorded. */
    private int record(List<FileAnswer> present, List<FileEntry> missing) throws IOException {
        StageCounter recording = new StageCounter(progress, FileProgress.Stage.RECORDING, missing.size());
        StageCounter uploading = new StageCounter(
                progress,
                FileProgress.Stage.UPLOADING,
                byId.values().stream()
                        .map(file -> file.entry().content())
                        .distinct()
                        .mapToLong(Content::size)
                        .sum());
        List<FileAnswer> listed = present;
        int left = missing.size();
        long bytesMax = FileRecord.BYTES_MAX;
        while (left > 0) {
            List<FileEntry> rest = missing.subList(missing.size() - left, missing.size());
            List<FileEntry> entries = fitting(rest, Math.min(bytesMax, files.recordBytesMax(signer)));
            if (entries.isEmpty()) {
                upload(listed, uploading);
                throw SharedFiles.outOfFreeBytes(
                        (byId.size() - left) + " of " + byId.size() + " files are stored",
                        rest.stream().map(FileEntry::name).toList());
            }
            Payload.Inscription record = inscription(entries);
            Optional<Hash> sent;
            try {
                sent = signer.send(record);
            } catch (IOException e) {
                if (!isOverFreeBytes(e)) {
                    throw e;
                }
                bytesMax = record.content().size() / 2;
                continue;
            }
            if (sent.isEmpty()) {
                break;
            }
            transactions.add(sent.get());
            recording.add(0);
            upload(listed, uploading);
            listed = listedBy(sent.get(), entries);
            left -= entries.size();
            recording.add(entries.size());
        }
        upload(listed, uploading);
        return left;
    }

    /** The first entries, as many as one record of this size holds. */
    private List<FileEntry> fitting(List<FileEntry> entries, long bytesMax) {
        List<FileEntry> most = FileRecord.Add.all(entries, attachedTo).get(0).files();
        int count = 0;
        for (int step = Integer.highestOneBit(most.size()); step > 0; step /= 2) {
            if (count + step <= most.size()
                    && inscription(most.subList(0, count + step)).content().size() <= bytesMax) {
                count += step;
            }
        }
        return most.subList(0, count);
    }

    private Payload.Inscription inscription(List<FileEntry> entries) {
        return new FileRecord.Add(entries, attachedTo).inscription();
    }

    private static boolean isOverFreeBytes(@Nullable Throwable failure) {
        return failure != null
                && (failure instanceof ProblemException problem
                        ? problem.is(Fault.QUOTA_USED_UP)
                        : isOverFreeBytes(failure.getCause()));
    }

    private List<FileAnswer> listedBy(Hash record, List<FileEntry> entries) throws IOException {
        Predicate<List<FileAnswer>> hasAll = found -> found.stream()
                        .filter(file -> file.state() == FileAnswer.State.PRESENT)
                        .count()
                >= entries.size();
        List<FileAnswer> listed =
                files.findAfter(record, entries.stream().map(this::id).toList(), hasAll);
        if (hasAll.test(listed)) {
            return listed;
        }
        throw new FileException(
                FileException.Reason.UNLISTED,
                "the ledger does not list all files of transaction " + record.hex()
                        + "; try again, and if this stays, the account or the network has as many files as it may have, so"
                        + " remove some");
    }

    /** Files with the same bytes are uploaded once. */
    private void upload(List<FileAnswer> listed, StageCounter counter) throws IOException {
        List<FileAnswer> lacking = new ArrayList<>();
        for (FileAnswer file : listed) {
            if (offered.add(file.entry().content())) {
                if (file.isWhole()) {
                    counter.add(file.size());
                } else {
                    lacking.add(file);
                }
            }
        }
        for (long sent : FileWorkers.map(
                lacking,
                file -> new FileUpload(
                                peer,
                                file,
                                Objects.requireNonNull(byId.get(file.id()))
                                        .local()
                                        .path(),
                                counter)
                        .run())) {
            uploadedBytes += sent;
        }
    }
}

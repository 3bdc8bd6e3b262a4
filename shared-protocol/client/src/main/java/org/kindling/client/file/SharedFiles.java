package org.kindling.client.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.FileSpaceAnswer;
import org.kindling.api.file.FilesAnswer;
import org.kindling.api.file.FilesSummary;
import org.kindling.client.http.ProblemException;
import org.kindling.client.internal.LedgerAccess;
import org.kindling.files.Draft;
import org.kindling.files.FileHash;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.internal.Wait;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.membership.MemberRole;

/**
 * The files of a network. The ledger lists names and hashes, and peers store the bytes.
 *
 * <p>Immutable and thread-safe. Every call blocks, and may be repeated after any failure: it then does only the rest.
 */
public final class SharedFiles {

    /** About what a transaction with a few signers adds to its record. */
    private static final int ENVELOPE_BYTES = 512;

    /** A change of so few files may use the last free bytes, because a removal can be urgent. */
    private static final int URGENT_FILES_MAX = 16;

    private static final int LOOKS_MAX = 3;

    private final LedgerAccess peer;
    private final FileProgress progress;

    /**
     * @param files those that are listed and whole at the peer, in the order of the call
     * @param known how many of them were listed before
     * @param unrecorded how many are left, because a record waits for further signers
     * @param transactions the new records; they are in blocks, which may not be final yet
     * @param leftOut those that were removed or erased before; see {@link LocalFile#restores}
     */
    public record Added(
            List<FileAnswer> files,
            int known,
            int unrecorded,
            List<Hash> transactions,
            long uploadedBytes,
            List<LocalFile> leftOut) {
        public Added(List<FileAnswer> files, int known, int unrecorded, List<Hash> transactions, long uploadedBytes) {
            this(files, known, unrecorded, transactions, uploadedBytes, List.of());
        }
    }

    /**
     * @param files as they are afterwards
     * @param unrecorded how many are unchanged, because a record waits for further signers
     * @param transactions none if there was nothing to change
     */
    public record Changed(List<FileAnswer> files, int unrecorded, List<Hash> transactions) {}

    /** @param wasThere whether the path had this content already */
    public record Saved(FileAnswer file, Path path, boolean wasThere) {}

    /** What happens to a file with other content at the target. */
    public enum Existing {
        KEEP,
        REPLACE
    }

    /** @deprecated use {@code files()} of either client */
    @Deprecated
    public SharedFiles(FilePeer peer) {
        this(new LedgerAccess.Partial() {
            @Override
            public <T> T call(Call<T> call) throws IOException {
                return peer.call(call::on);
            }

            @Override
            public FilesAnswer page(ApiRoute.Target<Void, FilesAnswer> target) throws IOException {
                return peer.page(target);
            }

            @Override
            public void await(Hash transaction) throws IOException {
                peer.await(transaction);
            }

            @Override
            public int uploadBytes() {
                return peer.uploadBytes();
            }
        });
    }

    SharedFiles(LedgerAccess peer) {
        this(peer, FileProgress.NONE);
    }

    private SharedFiles(LedgerAccess peer, FileProgress progress) {
        this.peer = peer;
        this.progress = progress;
    }

    public SharedFiles withProgress(FileProgress listener) {
        return new SharedFiles(peer, listener);
    }

    /** Oldest first. */
    public List<FileAnswer> list(FileQuery query) throws IOException {
        ApiRoute.Target<Void, FilesAnswer> first = query.target().with("count", FilesAnswer.COUNT_MAX);
        try {
            FilesAnswer page = peer.page(first);
            Map<Hash, FileAnswer> found = new LinkedHashMap<>();
            while (true) {
                int before = found.size();
                page.files().forEach(file -> found.put(file.id(), file));
                // A peer cannot keep this loop going with pages that have nothing new.
                if (page.next().isEmpty() || found.size() == before) {
                    return List.copyOf(found.values());
                }
                page = peer.page(first.with("after", page.next().get().hex()));
            }
        } catch (ProblemException e) {
            throw explained(e);
        }
    }

    /** In any state; empty if the ledger does not list it. */
    public Optional<FileAnswer> find(Hash id) throws IOException {
        return find(List.of(id)).stream().findFirst();
    }

    /** In the order of the ids, without the unknown ones. */
    public List<FileAnswer> find(List<Hash> ids) throws IOException {
        Map<Hash, FileAnswer> found = new HashMap<>();
        for (List<Hash> part : parts(ids)) {
            list(FileQuery.ALL.withIds(part)).forEach(file -> found.put(file.id(), file));
        }
        return ids.stream().flatMap(id -> Stream.ofNullable(found.get(id))).toList();
    }

    /**
     * The files once the record is in a block, whether it has had its effect or not. Rationale for waiting again: that
     * block is not final, and may have been replaced before the files are read.
     */
    List<FileAnswer> findAfter(Hash record, List<Hash> ids, Predicate<List<FileAnswer>> hasEffect) throws IOException {
        for (int look = 1; ; look++) {
            peer.await(record);
            List<FileAnswer> found = find(ids);
            if (look == LOOKS_MAX || hasEffect.test(found)) {
                return found;
            }
        }
    }

    private static List<List<Hash>> parts(List<Hash> ids) {
        return IntStream.iterate(0, from -> from < ids.size(), from -> from + FilesAnswer.IDS_MAX)
                .mapToObj(from -> ids.subList(from, Math.min(ids.size(), from + FilesAnswer.IDS_MAX)))
                .toList();
    }

    /** The room at the peer, and whether so many further bytes of the account with this first key would fit. */
    public FileSpaceAnswer space(PublicKey owner, long bytes) throws IOException {
        return call(route -> route.call(spaceOf(owner, bytes)));
    }

    static ApiRoute.Target<Void, FileSpaceAnswer> spaceOf(PublicKey owner, long bytes) {
        return PeerRoutes.FILE_SPACE.at().with("owner", owner.hex()).with("bytes", bytes);
    }

    /** The longest record that the fee pays for, or after which the account can still pay today. */
    long recordBytesMax(FileSigner signer) throws IOException {
        if (signer.fee().isEmpty()) {
            return Long.MAX_VALUE;
        }
        long paidBytes = Math.min(Integer.MAX_VALUE, signer.fee().getAsLong()) << 10;
        return Math.max(paidBytes, space(signer.owner(), 0).recordBytes().orElse(Long.MAX_VALUE)) - ENVELOPE_BYTES;
    }

    /** @param done such as {@code 3 of 5 files are stored} */
    static FileException outOfFreeBytes(String done, List<String> leftOut) {
        return new FileException(
                FileException.Reason.FREE_BYTES_USED_UP,
                done + "; the others exceed what this account may write for files today without a fee; repeat this"
                        + " after midnight UTC, or with a fee of one unit per KiB of a record (--fee 64), and only the rest is sent",
                leftOut);
    }

    /** Adds documents, which all members may read. It returns when one peer has them: see {@link #awaitCopies}. */
    public Added add(FileSigner signer, List<LocalFile> files) throws IOException {
        return new FileAddition(peer, this, signer, progress, Optional.empty()).run(files);
    }

    /** As {@link #add}, for the receipts of a payment or of a request with this id. */
    public Added attach(FileSigner signer, List<LocalFile> files, Hash paymentOrRequest) throws IOException {
        return new FileAddition(peer, this, signer, progress, Optional.of(paymentOrRequest)).run(files);
    }

    /**
     * Waits until so many other peers have passed an audit of each file, and returns the files as they are then.
     *
     * @param timeout for which no further file may reach that number
     */
    public List<FileAnswer> awaitCopies(List<FileAnswer> files, int others, Duration timeout) throws IOException {
        StageCounter counter = new StageCounter(progress, FileProgress.Stage.COPYING, files.size());
        List<FileAnswer> copied = new ArrayList<>();
        for (List<Hash> part : parts(files.stream().map(FileAnswer::id).toList())) {
            Wait wait = Wait.upTo(timeout, Duration.ofMillis(50), Duration.ofMillis(500));
            for (int done = 0; ; wait.pause()) {
                List<FileAnswer> now = existing(part);
                List<FileAnswer> lacking = now.stream()
                        .filter(file -> file.size() > 0 && file.otherCopies() < others)
                        .toList();
                int more = Math.max(0, now.size() - lacking.size() - done);
                counter.add(more);
                done += more;
                if (lacking.isEmpty()) {
                    copied.addAll(now);
                    break;
                }
                if (more > 0) {
                    wait.renew();
                }
                if (wait.isOver()) {
                    throw new FileException(
                            FileException.Reason.TOO_FEW_COPIES,
                            "'" + lacking.get(0).name() + "' has "
                                    + lacking.get(0).otherCopies() + " of "
                                    + others + " copies at other peers after " + timeout.toSeconds()
                                    + " s; copying goes on; wait again, or start more peers that have room for it");
                }
            }
        }
        return copied;
    }

    /**
     * Saves files under their names in a folder, which no name can leave. Characters and names that Windows forbids
     * get an underscore, and the second file of a name gets the beginning of its id.
     */
    public List<Saved> get(List<FileAnswer> files, Path folder, Existing existing) throws IOException {
        TargetFolder targets = new TargetFolder(folder);
        Map<Hash, Saved> planned = new LinkedHashMap<>();
        for (FileAnswer file : files) {
            if (!planned.containsKey(file.id())) {
                planned.put(file.id(), plan(unerased(file), targets.place(file), existing));
            }
        }
        return save(List.copyOf(planned.values()), existing);
    }

    /** Saves one file at this path. Like {@link #get}, it resumes, and gives the name only to verified bytes. */
    public Saved getAs(FileAnswer file, Path target, Existing existing) throws IOException {
        return save(List.of(plan(unerased(file), target, existing)), existing).get(0);
    }

    private static Saved plan(FileAnswer file, Path target, Existing existing) throws IOException {
        boolean isSame = Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS)
                && Files.size(target) == file.size()
                && FileHash.sha256(target).equals(file.sha256());
        boolean isReplaced = existing == Existing.REPLACE && !Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS);
        if (Draft.isTaken(target) && !isSame && !isReplaced) {
            throw new FileException(
                    FileException.Reason.TARGET_TAKEN,
                    "'" + target
                            + "' exists with other content, so nothing was saved; move it away, or choose another folder");
        }
        return new Saved(file, target, isSame);
    }

    private List<Saved> save(List<Saved> planned, Existing existing) throws IOException {
        List<Saved> lacking =
                planned.stream().filter(saved -> !saved.wasThere()).toList();
        StageCounter counter = new StageCounter(
                progress,
                FileProgress.Stage.DOWNLOADING,
                lacking.stream().mapToLong(saved -> saved.file().size()).sum());
        FileWorkers.map(lacking, saved -> {
            Path whole = PartialFile.fetch(peer, saved.file(), saved.path(), counter);
            if (existing == Existing.REPLACE) {
                Files.move(whole, saved.path(), StandardCopyOption.ATOMIC_MOVE);
            } else {
                Draft.moveExclusively(whole, saved.path());
            }
            return saved;
        });
        return planned;
    }

    /** Removes files, as their owner or as an administrator. They can be restored for 30 days. */
    public Changed remove(FileSigner signer, List<Hash> ids) throws IOException {
        return change(signer, FileRecord.Change.Kind.REMOVE, ids);
    }

    public Changed restore(FileSigner signer, List<Hash> ids) throws IOException {
        return change(signer, FileRecord.Change.Kind.RESTORE, ids);
    }

    /** Removes files, and votes as an administrator to erase them at once; they are erased with the last vote. */
    public Changed erase(FileSigner signer, List<Hash> ids) throws IOException {
        return change(signer, FileRecord.Change.Kind.ERASE, ids);
    }

    private Changed change(FileSigner signer, FileRecord.Change.Kind kind, List<Hash> ids) throws IOException {
        List<Hash> distinct = ids.stream().distinct().toList();
        PublicKey voter =
                kind == FileRecord.Change.Kind.ERASE ? soleKey(signer.owner()).orElse(signer.owner()) : signer.owner();
        Predicate<FileAnswer> isOpen = file -> switch (kind) {
            case REMOVE, RESTORE -> file.state() == stateBefore(kind);
            case ERASE ->
                file.state() != FileAnswer.State.ERASED
                        && file.removal()
                                .filter(removal -> removal.votes().contains(voter))
                                .isEmpty();
        };
        Map<Hash, FileAnswer> latest = new LinkedHashMap<>();
        (kind == FileRecord.Change.Kind.RESTORE ? existing(distinct) : listed(distinct))
                .forEach(file -> latest.put(file.id(), file));
        List<FileAnswer> open = latest.values().stream().filter(isOpen).toList();
        requirePermitted(signer, kind, open);
        List<Hash> transactions = new ArrayList<>();
        int left = open.size();
        while (left > 0) {
            List<FileAnswer> rest = open.subList(open.size() - left, open.size());
            long fitting = left <= URGENT_FILES_MAX ? left : recordBytesMax(signer) / Hash.SIZE;
            if (fitting <= 0) {
                throw outOfFreeBytes(
                        (open.size() - left) + " of " + open.size() + " files are changed",
                        rest.stream().map(FileAnswer::name).toList());
            }
            FileRecord.Change record = FileRecord.Change.all(
                            kind,
                            rest.stream().limit(fitting).map(FileAnswer::id).toList())
                    .get(0);
            Optional<Hash> sent = signer.send(record.inscription());
            if (sent.isEmpty()) {
                break;
            }
            transactions.add(sent.get());
            changedBy(sent.get(), record, isOpen).forEach(file -> latest.put(file.id(), file));
            left -= record.files().size();
        }
        return new Changed(List.copyOf(latest.values()), left, List.copyOf(transactions));
    }

    private static FileAnswer.State stateBefore(FileRecord.Change.Kind kind) {
        return kind == FileRecord.Change.Kind.RESTORE ? FileAnswer.State.REMOVED : FileAnswer.State.PRESENT;
    }

    private List<FileAnswer> changedBy(Hash transaction, FileRecord.Change record, Predicate<FileAnswer> isOpen)
            throws IOException {
        int count = record.files().size();
        List<FileAnswer> after = findAfter(
                transaction,
                record.files(),
                found -> found.size() == count && found.stream().noneMatch(isOpen));
        long changed = after.stream()
                .filter(file -> file.state() != stateBefore(record.kind()))
                .count();
        if (changed < count) {
            throw new FileException(
                    FileException.Reason.NOT_PERMITTED,
                    "transaction " + transaction.hex() + " has left " + (count - changed) + " of " + count
                            + " files unchanged; try again, and if this stays, ask an administrator to do it");
        }
        return after;
    }

    /** Rationale: the ledger accepts any record, and one without permission has no effect. */
    void requirePermitted(FileSigner signer, FileRecord.Change.Kind kind, List<FileAnswer> files) throws IOException {
        Optional<FileAnswer> foreign = files.stream()
                .filter(file -> kind == FileRecord.Change.Kind.ERASE
                        || !file.ownerKey().equals(signer.owner())
                        || file.removal()
                                .filter(removal -> !removal.restorableByOwner())
                                .isPresent())
                .findFirst();
        if (foreign.isEmpty() || isAdministrator(signer.owner())) {
            return;
        }
        String name = "'" + foreign.get().name() + "'";
        String rule = switch (kind) {
            case REMOVE -> "only its owner or an administrator removes " + name;
            case RESTORE ->
                foreign.get().ownerKey().equals(signer.owner())
                        ? "an administrator has removed " + name + ", so only an administrator restores it"
                        : "only its owner or an administrator restores " + name;
            case ERASE -> "only administrators erase " + name + " at once; a removed file is erased after 30 days";
        };
        throw new FileException(
                FileException.Reason.NOT_PERMITTED,
                rule + "; nothing was sent. The role must be that of the signing key: after a change of keys,"
                        + " 'kindling member promote NEW_WALLET --role admin' gives it to the new one");
    }

    /** Whether the only key that signs for this account has that role. */
    private boolean isAdministrator(PublicKey owner) throws IOException {
        Optional<PublicKey> key = soleKey(owner);
        return key.isPresent()
                && call(route -> route.find(PeerRoutes.MEMBER.at(key.get().hex())))
                        .filter(member -> member.role().includes(MemberRole.ADMIN))
                        .isPresent();
    }

    /** The key that signs for the account now; empty if there are several. Roles and votes belong to it. */
    private Optional<PublicKey> soleKey(PublicKey owner) throws IOException {
        String address = Address.of(owner)
                .text(call(route -> route.call(PeerRoutes.NETWORK.at())).addressPrefix());
        List<PublicKey> keys = call(route -> route.call(PeerRoutes.ACCOUNT.at(address)))
                .keys()
                .map(changed -> changed.present().signers())
                .orElse(List.of(owner));
        return keys.stream().findFirst().filter(any -> keys.size() == 1);
    }

    private List<FileAnswer> listed(List<Hash> ids) throws IOException {
        List<FileAnswer> found = find(ids);
        for (int i = 0; i < ids.size(); i++) {
            if (i == found.size() || !found.get(i).id().equals(ids.get(i))) {
                throw new FileException(
                        FileException.Reason.UNLISTED,
                        "the peer lists no file " + ids.get(i).hex());
            }
        }
        return found;
    }

    private List<FileAnswer> existing(List<Hash> ids) throws IOException {
        List<FileAnswer> found = listed(ids);
        for (FileAnswer file : found) {
            unerased(file);
        }
        return found;
    }

    private static FileAnswer unerased(FileAnswer file) throws FileException {
        if (file.state() == FileAnswer.State.ERASED) {
            throw new FileException(
                    FileException.Reason.UNLISTED,
                    "'" + file.name()
                            + "' is erased on all peers; only a copy that was kept elsewhere can be added again");
        }
        return file;
    }

    /** Has the peer verify all that it stores and audit all holders; {@code files} in its status tells the end. */
    public FilesSummary check() throws IOException {
        return call(route -> route.call(PeerRoutes.CHECK_FILES.at()));
    }

    private <T> T call(LedgerAccess.Call<T> call) throws IOException {
        try {
            return peer.call(call);
        } catch (ProblemException e) {
            throw explained(e);
        }
    }

    private static IOException explained(ProblemException problem) {
        return problem.isUnknownPath()
                ? new FileException(
                        FileException.Reason.PEER_TOO_OLD,
                        "this peer is of a release without files; nothing was sent; update it, or use another peer")
                : problem;
    }
}

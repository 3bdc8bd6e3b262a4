package org.kindling.peer.core.file;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.file.ListedFile;
import org.kindling.peer.boundary.file.ListedFile.Act;
import org.kindling.peer.boundary.file.ListedFile.Removal;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.FileEntry;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.MemberRole;

/** The files of a chain. The state knows nothing of them, so they follow from its transactions, oldest first. */
public final class FileRegister {

    /** For so long a removed file can be restored. */
    public static final long RESTORE_MILLIS = 30L * 24 * 3_600_000;

    /** The most files that are not removed; a record of a further one has no effect. */
    public static final int FILES_MAX = 100_000;

    /** The same for one owner. */
    public static final int OWN_FILES_MAX = 50_000;

    private final int adminsNeeded;
    /** As of the last transaction. Rationale: the ledger keeps no state from within a block, nor that of old ones. */
    private final Set<PublicKey> admins;

    private final Map<Hash, ListedFile> files = new LinkedHashMap<>();
    private final Map<PublicKey, Integer> presentByOwner = new LinkedHashMap<>();
    private int present;
    private @Nullable List<ListedFile> listed;

    public FileRegister(NetworkSpec spec) {
        this.adminsNeeded = spec.membership().adminsNeeded();
        this.admins = new LinkedHashSet<>(spec.membership().admins());
    }

    /** Adds the next block; those without a record of files and without a change of members may be left out. */
    public void add(Block block) {
        block.transactions().forEach(transaction -> add(transaction.body(), block.header()));
    }

    /** Adds the next transaction, of the block with this header. */
    public void add(TransactionBody body, BlockHeader header) {
        Payloads.credential(body.payload())
                .ifPresent(used ->
                        assign(body.sender(), Optional.of(used.grant().content().role())));
        Payloads.decision(body.payload())
                .ifPresent(change ->
                        assign(change.content().member(), change.content().role()));
        FileRecord.in(body)
                .ifPresent(record -> apply(
                        record, new Act(body.sender(), body.id(), header.height(), header.timeMillis()), admin(body)));
    }

    /** Oldest first; the same object until a block changes a file. */
    public List<ListedFile> files() {
        if (listed == null) {
            listed = List.copyOf(files.values());
        }
        return listed;
    }

    private void assign(PublicKey key, Optional<MemberRole> role) {
        if (new MemberEntry(role, 0).is(MemberRole.ADMIN)) {
            admins.add(key);
        } else {
            admins.remove(key);
        }
    }

    private void apply(FileRecord record, Act act, @Nullable PublicKey admin) {
        if (record instanceof FileRecord.Add add) {
            for (FileEntry entry : add.files()) {
                Hash id = add.id(act.sender(), entry);
                list(new ListedFile(id, entry, add.attachedTo(), act, Optional.empty(), files.containsKey(id)), admin);
            }
        } else {
            FileRecord.Change change = (FileRecord.Change) record;
            for (Hash id : change.files()) {
                ListedFile file = files.get(id);
                boolean isPermitted = file != null && (file.owner().equals(act.sender()) || admin != null);
                if (file != null && isPermitted && !file.isErasedAt(act.height(), act.timeMillis())) {
                    put(changed(file, change.kind(), act, admin));
                }
            }
        }
    }

    /** Adding a file again restores it, or lists it anew after its erasure. */
    private void list(ListedFile file, @Nullable PublicKey admin) {
        Act act = file.added();
        ListedFile known = files.get(file.id());
        boolean isNew = known == null || known.isErasedAt(act.height(), act.timeMillis());
        put(known == null || isNew ? file : changed(known, FileRecord.Change.Kind.RESTORE, act, admin));
    }

    private ListedFile changed(ListedFile file, FileRecord.Change.Kind kind, Act act, @Nullable PublicKey admin) {
        boolean isImposed = file.removal().filter(Removal::isImposed).isPresent();
        if (kind == FileRecord.Change.Kind.RESTORE) {
            return isImposed && admin == null ? file : file.with(Optional.empty());
        }
        Set<PublicKey> votes =
                new LinkedHashSet<>(file.removal().map(Removal::votes).orElse(List.of()));
        votes.retainAll(admins);
        boolean isVote = kind == FileRecord.Change.Kind.ERASE && admin != null;
        if (isVote) {
            votes.add(Objects.requireNonNull(admin));
        }
        long erasureMillis = isVote && votes.size() >= adminsNeeded
                ? act.timeMillis()
                : file.removal().map(Removal::erasureMillis).orElse(act.timeMillis() + RESTORE_MILLIS);
        return file.with(Optional.of(
                new Removal(act, isImposed || !file.owner().equals(act.sender()), erasureMillis, List.copyOf(votes))));
    }

    /** The administrator that has signed alone. Rationale: a role belongs to a key, and not to its first account. */
    private @Nullable PublicKey admin(TransactionBody body) {
        List<PublicKey> keys = body.signers().map(Signers::keys).orElse(List.of(body.sender()));
        return keys.size() == 1 && admins.contains(keys.get(0)) ? keys.get(0) : null;
    }

    private void put(ListedFile file) {
        ListedFile before = files.get(file.id());
        int more = (file.removal().isEmpty() ? 1 : 0)
                - (before != null && before.removal().isEmpty() ? 1 : 0);
        boolean isFull = present >= FILES_MAX || presentByOwner.getOrDefault(file.owner(), 0) >= OWN_FILES_MAX;
        boolean isRestored = before != null && before.added().equals(file.added());
        if (!file.equals(before) && (more <= 0 || !isFull || isRestored)) {
            files.put(file.id(), file);
            present += more;
            presentByOwner.merge(file.owner(), more, Integer::sum);
            listed = null;
        }
    }
}

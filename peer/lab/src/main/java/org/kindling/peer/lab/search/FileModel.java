package org.kindling.peer.lab.search;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;

/** What the records of a small club mean, by docs/protocol/files.md and without the register of the core. */
final class FileModel {

    private static final long DAYS_MILLIS = Duration.ofDays(30).toMillis();

    enum State {
        UNKNOWN,
        PRESENT,
        REMOVED,
        ERASED
    }

    private static final class Known {
        final Set<PublicKey> votes = new HashSet<>();
        State state = State.PRESENT;
        boolean isImposed;
        long dueMillis;
    }

    private final Set<PublicKey> admins;
    private final int adminsNeeded;
    private final Map<Hash, Known> files = new HashMap<>();
    private final Set<Hash> onceErased = new HashSet<>();

    /** After these blocks. All files belong to {@link FilesCheck#OWNER}. */
    FileModel(Founding founding, List<Block> blocks) {
        admins = new HashSet<>(Founding.sorted(founding.admins()));
        adminsNeeded = admins.size();
        for (Block block : blocks) {
            long millis = block.header().timeMillis();
            files.forEach((id, file) -> eraseIf(file.state == State.REMOVED && millis >= file.dueMillis, id, file));
            block.transactions().forEach(transaction -> add(transaction, millis));
        }
    }

    State state(Hash id) {
        Known file = files.get(id);
        return file == null ? State.UNKNOWN : file.state;
    }

    boolean wasErased(Hash id) {
        return onceErased.contains(id);
    }

    private void add(Transaction transaction, long millis) {
        PublicKey sender = transaction.body().sender();
        if (sender.equals(Founding.EVE.publicKey()) && PayloadKind.of(transaction) == PayloadKind.JOIN) {
            admins.add(sender);
        }
        Payloads.decision(transaction).map(MemberChange::content).ifPresent(change -> {
            admins.remove(change.member());
            if (new MemberEntry(change.role(), 0).is(MemberRole.ADMIN)) {
                admins.add(change.member());
            }
        });
        FileRecord record = FileRecord.in(transaction).orElse(null);
        if (record instanceof FileRecord.Add add) {
            Hash id = add.id(sender, add.files().get(0));
            if (state(id) == State.UNKNOWN || state(id) == State.ERASED) {
                files.put(id, new Known());
            }
            change(id, FileRecord.Change.Kind.RESTORE, transaction, millis);
        } else if (record instanceof FileRecord.Change change) {
            change.files().forEach(id -> change(id, change.kind(), transaction, millis));
        }
    }

    private void change(Hash id, FileRecord.Change.Kind kind, Transaction transaction, long millis) {
        PublicKey sender = transaction.body().sender();
        List<PublicKey> signers =
                transaction.body().signers().map(Signers::keys).orElse(List.of(sender));
        Known file = files.get(id);
        boolean isAdmin = signers.size() == 1 && admins.containsAll(signers);
        if (file == null || file.state == State.ERASED || !(isAdmin || sender.equals(FilesCheck.OWNER.publicKey()))) {
            return;
        }
        if (kind == FileRecord.Change.Kind.RESTORE) {
            if (isAdmin || !file.isImposed) {
                files.put(id, new Known());
            }
            return;
        }
        if (file.state == State.PRESENT) {
            file.state = State.REMOVED;
            file.dueMillis = millis + DAYS_MILLIS;
        }
        file.isImposed |= !sender.equals(FilesCheck.OWNER.publicKey());
        if (kind == FileRecord.Change.Kind.ERASE && isAdmin) {
            file.votes.addAll(signers);
        }
        file.votes.retainAll(admins);
        eraseIf(kind == FileRecord.Change.Kind.ERASE && isAdmin && file.votes.size() >= adminsNeeded, id, file);
    }

    private void eraseIf(boolean condition, Hash id, Known file) {
        if (condition) {
            file.state = State.ERASED;
            onceErased.add(id);
        }
    }
}

package org.kindling.peer.club.books.statement;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.file.ListedFile;
import org.kindling.peer.core.file.FileRegister;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.TransactionBody;

/** The transactions that decide which receipts exist: records of files, and changes of roles, which permit removals. */
final class ReceiptLog {

    /** Later ones are ignored. Rationale: files must not make statements impossible. */
    private static final long BYTES_MAX = 32L << 20;

    /** What an entry takes besides its record. */
    private static final int ENTRY_BYTES = 1_024;

    private final List<Entry> entries = new ArrayList<>();
    private long bytes;
    private @Nullable Receipts latest;

    /** @param index of the transaction in its block */
    record Entry(TransactionBody body, BlockHeader header, int index) {}

    static boolean concerns(TransactionBody body) {
        return Payloads.credential(body.payload()).isPresent()
                || Payloads.decision(body.payload()).isPresent()
                || FileRecord.in(body)
                        .filter(record -> !(record instanceof FileRecord.Add add)
                                || add.attachedTo().isPresent())
                        .isPresent();
    }

    void add(Entry entry) {
        if (bytes < BYTES_MAX && concerns(entry.body())) {
            entries.add(entry);
            latest = null;
            bytes += ENTRY_BYTES
                    + (entry.body().payload() instanceof Payload.Inscription record
                            ? record.content().size()
                            : 0);
        }
    }

    /** The same object until an entry is added. */
    Receipts receipts(NetworkSpec spec) {
        if (latest == null) {
            latest = new Receipts(spec, List.copyOf(entries));
        }
        return latest;
    }

    /** Replays the entries once for all statements that end after them. Thread-safe. */
    static final class Receipts {
        private final NetworkSpec spec;
        private final List<Entry> entries;
        private int replayed;
        private Map<Hash, List<ListedFile>> found = Map.of();

        private Receipts(NetworkSpec spec, List<Entry> entries) {
            this.spec = spec;
            this.entries = entries;
        }

        /** Those that are not removed at this time, by the id of their payment or request. */
        synchronized Map<Hash, List<ListedFile>> at(long timeMillis) {
            List<Entry> due = entries.stream()
                    .filter(entry -> entry.header().timeMillis() <= timeMillis)
                    .toList();
            if (due.size() != replayed) {
                FileRegister register = new FileRegister(spec);
                due.forEach(entry -> register.add(entry.body(), entry.header()));
                found = register.files().stream()
                        .filter(file -> file.removal().isEmpty())
                        .collect(Collectors.groupingBy(file -> file.attachedTo().orElseThrow()));
                replayed = due.size();
            }
            return found;
        }
    }

    /** Where the transactions are that a verifier needs for the receipts of these payments and requests. */
    List<ChainPosition> positions(Set<Hash> subjects) {
        Set<Hash> files = new HashSet<>();
        List<ChainPosition> needed = new ArrayList<>();
        for (Entry entry : entries) {
            FileRecord record = FileRecord.in(entry.body()).orElse(null);
            boolean isNeeded = record == null
                    || (record instanceof FileRecord.Change change
                            && change.files().stream().anyMatch(files::contains));
            if (record instanceof FileRecord.Add add
                    && add.attachedTo().filter(subjects::contains).isPresent()) {
                add.files().forEach(file -> files.add(add.id(entry.body().sender(), file)));
                isNeeded = true;
            }
            if (isNeeded) {
                needed.add(new ChainPosition(entry.header().height(), entry.index()));
            }
        }
        return files.isEmpty() ? List.of() : needed;
    }
}

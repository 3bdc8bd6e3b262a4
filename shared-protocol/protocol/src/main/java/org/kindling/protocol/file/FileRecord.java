package org.kindling.protocol.file;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/** An inscription that adds files or changes their state. To the rules of the ledger it is bytes like all others. */
public sealed interface FileRecord {

    /** The first bytes of each record. */
    Bytes PREFIX = Bytes.wrap("kindling-file-1:".getBytes(StandardCharsets.US_ASCII));

    /** The longest record that {@link Add#all} and {@link Change#all} make; that of an inscription. */
    int BYTES_MAX = 61_440;

    /**
     * Lists files as the sender's.
     *
     * @param attachedTo the id of a payment's transaction or of a request; empty for documents of the club
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    record Add(List<FileEntry> files, Optional<Hash> attachedTo) implements FileRecord {

        public Add {
            files = List.copyOf(files);
            Check.argument(!files.isEmpty(), "a record without files");
        }

        /** As few records as can hold these files. */
        public static List<Add> all(List<FileEntry> files, Optional<Hash> attachedTo) {
            int room = BYTES_MAX - PREFIX.size() - 2 - Hash.SIZE;
            List<Add> records = new ArrayList<>();
            for (int from = 0, to = 0; from < files.size(); from = to) {
                for (int used = 0; to < files.size(); to++) {
                    used += files.get(to).encoded().size();
                    if (used > room) {
                        break;
                    }
                }
                records.add(new Add(files.subList(from, to), attachedTo));
            }
            return records;
        }

        /** The id of a file. It is the same whenever this account adds the same file under the same name. */
        public Hash id(PublicKey owner, FileEntry file) {
            return Hash.tagged(
                    Domain.FILE,
                    owner.bytes().toArray(),
                    attachment().toArray(),
                    file.encoded().toArray());
        }

        private Bytes attachment() {
            return attachedTo.map(id -> Bytes.of((byte) 1).concat(id.bytes())).orElse(Bytes.of((byte) 0));
        }

        @Override
        public Payload.Inscription inscription() {
            return FileRecord.inscription(
                    0, Stream.concat(Stream.of(attachment()), files.stream().map(FileEntry::encoded)));
        }
    }

    /** Changes the state of files, as far as the sender may. */
    record Change(Kind kind, List<Hash> files) implements FileRecord {

        /** In the order of their numbers, which begin at 1. */
        public enum Kind {
            /** The file can be restored for 30 days, and is then erased. */
            REMOVE,
            RESTORE,
            /** Removes the file, and is an administrator's vote to erase it at once. */
            ERASE
        }

        private static final List<Kind> KINDS = List.of(Kind.values());

        public Change {
            files = List.copyOf(files);
            Check.argument(!files.isEmpty(), "a record without files");
        }

        /** As few records as can hold these ids. */
        public static List<Change> all(Kind kind, List<Hash> files) {
            int most = (BYTES_MAX - PREFIX.size() - 1) / Hash.SIZE;
            List<Change> records = new ArrayList<>();
            for (int from = 0; from < files.size(); from += most) {
                records.add(new Change(kind, files.subList(from, Math.min(files.size(), from + most))));
            }
            return records;
        }

        @Override
        public Payload.Inscription inscription() {
            return FileRecord.inscription(
                    KINDS.indexOf(kind) + 1, files.stream().map(Hash::bytes));
        }
    }

    /** The payload that stores this record in the ledger. */
    Payload.Inscription inscription();

    /** The record that this transaction stores; empty if it stores something else. */
    static Optional<FileRecord> in(Transaction transaction) {
        return in(transaction.body());
    }

    static Optional<FileRecord> in(TransactionBody body) {
        return body.payload() instanceof Payload.Inscription inscription
                ? decode(inscription.content())
                : Optional.empty();
    }

    /** Empty unless the bytes are exactly one valid record. */
    static Optional<FileRecord> decode(Bytes content) {
        if (!content.startsWith(PREFIX)) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(content.toArray()).position(PREFIX.size());
        try {
            int kind = in.get();
            if (kind == 0) {
                Optional<Hash> attachedTo = FileEntry.flag(in) ? Optional.of(FileEntry.hash(in)) : Optional.empty();
                List<FileEntry> files = new ArrayList<>();
                while (in.hasRemaining()) {
                    files.add(FileEntry.read(in));
                }
                return Optional.of(new Add(files, attachedTo));
            }
            Check.argument(kind > 0 && kind <= Change.KINDS.size(), "a record of kind %s", kind);
            List<Hash> ids = new ArrayList<>();
            while (in.hasRemaining()) {
                ids.add(FileEntry.hash(in));
            }
            return Optional.of(new Change(Change.KINDS.get(kind - 1), ids));
        } catch (BufferUnderflowException | CharacterCodingException | IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    private static Payload.Inscription inscription(int kind, Stream<Bytes> fields) {
        List<Bytes> parts = fields.toList();
        ByteBuffer out = ByteBuffer.allocate(
                PREFIX.size() + 1 + parts.stream().mapToInt(Bytes::size).sum());
        PREFIX.writeTo(out);
        out.put((byte) kind);
        parts.forEach(part -> part.writeTo(out));
        return new Payload.Inscription(Bytes.wrap(out.array()));
    }
}

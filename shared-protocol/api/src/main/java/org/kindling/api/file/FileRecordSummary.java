package org.kindling.api.file;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.FileRecord;

/**
 * What a record of files asks for. A change has no effect on a file that the sender may not change.
 *
 * @param act {@code add}, {@code remove}, {@code restore} or {@code erase}
 * @param attachedTo the payment or request whose receipts it adds
 * @param files the first ten
 */
public record FileRecordSummary(String act, int count, Optional<Hash> attachedTo, List<Item> files) {

    private static final int ITEMS_MAX = 10;

    /** @param name present if the file is added */
    public record Item(Hash id, Optional<String> name) {}

    /** @param sender the first key of the account that has sent it */
    public static FileRecordSummary of(FileRecord record, PublicKey sender) {
        if (record instanceof FileRecord.Add add) {
            return new FileRecordSummary(
                    "add",
                    add.files().size(),
                    add.attachedTo(),
                    add.files().stream()
                            .limit(ITEMS_MAX)
                            .map(file -> new Item(add.id(sender, file), Optional.of(file.name())))
                            .toList());
        }
        FileRecord.Change change = (FileRecord.Change) record;
        return new FileRecordSummary(
                Slug.of(change.kind()),
                change.files().size(),
                Optional.empty(),
                change.files().stream()
                        .limit(ITEMS_MAX)
                        .map(id -> new Item(id, Optional.empty()))
                        .toList());
    }
}

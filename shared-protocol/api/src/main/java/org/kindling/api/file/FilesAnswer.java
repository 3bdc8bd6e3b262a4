package org.kindling.api.file;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;

/**
 * A page of files, oldest first.
 *
 * @param next the parameter {@code after} of the next page; absent on the last one
 * @param height of the last block that the list follows; 0 until the ledger has a file
 */
public record FilesAnswer(List<FileAnswer> files, Optional<Hash> next, long height) {

    /** The most files in a page. */
    public static final int COUNT_MAX = 1_000;

    /** The most items of the parameters {@code ids} and {@code attachedTo}. */
    public static final int IDS_MAX = 100;
}

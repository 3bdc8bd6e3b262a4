package org.kindling.cli.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.kindling.api.json.Json;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.club.rent.RentPlan.Entry;
import org.kindling.files.ChecksummedFile;
import org.kindling.files.FileFailure;
import org.kindling.files.PrivateFiles;
import org.kindling.files.TextFile;

/**
 * What an owner of files has paid on each tab for rent, in a file beside the wallet.
 *
 * <p>If the file is lost, the totals continue from what the ledger has paid. Holders then lose what they had not
 * settled, and the rest of that day.
 */
record RentBook(List<Entry> tabs) {

    static RentBook read(Path file) {
        try {
            return Files.notExists(file)
                    ? new RentBook(List.of())
                    : Json.read(TextFile.bytes(file, ChecksummedFile.BYTES_MAX), RentBook.class);
        } catch (IOException e) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "'" + file + "' cannot be read: " + FileFailure.reason(e)
                            + "; if it is damaged, delete it, and rent continues from what the ledger has paid",
                    e);
        }
    }

    /** Returns when it is on disk. */
    void write(Path file, Entry changed) {
        List<Entry> all = Stream.concat(
                        tabs.stream().filter(entry -> !entry.tab().equals(changed.tab())), Stream.of(changed))
                .toList();
        try {
            PrivateFiles.rewrite(file, Json.writeBytes(new RentBook(all)));
        } catch (IOException e) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "'" + file + "' cannot be written: " + FileFailure.reason(e) + "; no cheque was sent",
                    e);
        }
    }
}

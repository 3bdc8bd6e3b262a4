package org.kindling.peer.club.files;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.api.file.FileAnswer;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.boundary.file.ListedFile;
import org.kindling.peer.shell.api.answer.FileStatusAnswers;
import org.kindling.protocol.file.FileEntry;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;

/** What a peer tells about a file. */
public final class FileAnswers {
    private FileAnswers() {}

    /**
     * @param namesHolders whether the reader may know which machines are linked
     * @param isUnproven whether this peer's copy counts as that of another peer, so that the owner uploads the file
     */
    public static FileAnswer file(
            NetworkSpec spec, FileStatus files, ListedFile file, boolean namesHolders, boolean isUnproven) {
        FileEntry entry = file.entry();
        FileAnswer.State state = state(files, file);
        FileStatus.Copies copies = state == FileAnswer.State.ERASED
                ? new FileStatus.Copies(0, false, List.of(), 0, Optional.empty())
                : files.copies(entry.content());
        return new FileAnswer(
                file.id(),
                entry.name(),
                entry.content().size(),
                entry.sha256(),
                entry.content().root(),
                Address.of(file.owner()).text(spec.addressPrefix()),
                file.owner(),
                file.attachedTo(),
                file.added().transaction(),
                Instant.ofEpochMilli(file.added().timeMillis()),
                state,
                file.removal().map(removal -> removal(spec, removal)),
                copies.storedBytes(),
                copies.isWhole() && !isUnproven,
                copies.count(),
                namesHolders ? copies.checked() : List.of(),
                copies.claimed() + (copies.isWhole() && isUnproven ? 1 : 0),
                FileStatusAnswers.isScarce(file, copies),
                copies.refusal().map(refusal -> FileStatusAnswers.obstacle(refusal, files.space())));
    }

    static FileAnswer.State state(FileStatus files, ListedFile file) {
        if (file.removal().isEmpty()) {
            return FileAnswer.State.PRESENT;
        }
        return files.isErased(file) ? FileAnswer.State.ERASED : FileAnswer.State.REMOVED;
    }

    private static FileAnswer.Removal removal(NetworkSpec spec, ListedFile.Removal removal) {
        return new FileAnswer.Removal(
                Address.of(removal.act().sender()).text(spec.addressPrefix()),
                removal.act().transaction(),
                Instant.ofEpochMilli(removal.act().timeMillis()),
                Instant.ofEpochMilli(removal.erasureMillis()),
                !removal.isImposed(),
                removal.votes(),
                spec.membership().adminsNeeded());
    }
}

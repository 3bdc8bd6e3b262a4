package org.kindling.peer.shell.api.answer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.api.file.FileObstacle;
import org.kindling.api.file.FileSizes;
import org.kindling.api.file.FilesSummary;
import org.kindling.peer.boundary.file.FileRefusal;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.boundary.file.ListedFile;
import org.kindling.protocol.Slug;

/** What the status and the metrics tell about the core's exchange of files. */
public final class FileStatusAnswers {

    private static final int SCARCE_MAX = 10;

    private FileStatusAnswers() {}

    /** The ledger itself has all there is of an empty file. */
    public static boolean isScarce(ListedFile file, FileStatus.Copies copies) {
        return file.removal().isEmpty() && file.entry().content().size() > 0 && copies.areTooFew();
    }

    public static FilesSummary summary(FileStatus files) {
        FileStatus.Space space = files.space();
        Optional<FileRefusal> problem = space.failure()
                .map(any -> FileRefusal.DISK_FAILED)
                .or(() -> Optional.of(FileRefusal.DISK_FULL)
                        .filter(any -> space.isDiskFull()
                                && space.quotaBytes() > 0
                                && !files.all().isEmpty()));
        List<FilesSummary.Scarce> scarce = new ArrayList<>();
        int count = 0;
        long bytes = 0;
        int whole = 0;
        int removed = 0;
        int tooFew = 0;
        for (ListedFile file : files.all()) {
            if (file.removal().isPresent()) {
                removed += files.isErased(file) ? 0 : 1;
                continue;
            }
            FileStatus.Copies copies = files.copies(file.entry().content());
            count++;
            bytes += file.entry().content().size();
            whole += copies.isWhole() ? 1 : 0;
            if (isScarce(file, copies)) {
                if (tooFew++ < SCARCE_MAX) {
                    scarce.add(new FilesSummary.Scarce(file.id(), file.entry().name(), copies.count()));
                }
                problem = problem.or(() -> copies.refusal().filter(any -> space.quotaBytes() > 0));
            }
        }
        FileStatus.Activity activity = files.activity();
        return new FilesSummary(
                count,
                bytes,
                whole,
                removed,
                space.quotaBytes(),
                space.usedBytes(),
                FileStatus.COPIES_MIN,
                tooFew,
                scarce,
                problem.map(refusal -> obstacle(refusal, space)),
                new FilesSummary.Activity(
                        activity.partners(),
                        activity.sentBytes(),
                        activity.receivedBytes(),
                        activity.auditsPassed(),
                        activity.auditsFailed(),
                        activity.damaged(),
                        activity.isChecking()));
    }

    public static FileObstacle obstacle(FileRefusal refusal, FileStatus.Space space) {
        String words = switch (refusal) {
            case NOT_STORING -> "this peer stores no files";
            case SHARE_FULL ->
                "the files of this owner would exceed their share at this peer, which is "
                        + FileSizes.words(space.shareBytes());
            case QUOTA_FULL ->
                "the files would exceed the quota of this peer, which is " + FileSizes.words(space.quotaBytes());
            case DISK_FULL ->
                "the disk of this peer has no room for files, because it leaves "
                        + FileSizes.words(space.reserveBytes()) + " free for the ledger";
            case DISK_FAILED ->
                "the disk of this peer refuses work on files"
                        + space.failure().map(reason -> ": " + reason).orElse("");
            case UNLISTED -> "the ledger does not list this file";
            case UNAVAILABLE -> "neither this peer nor a linked one has the whole file";
            case WRONG_CONTENT -> "the uploaded bytes are not those that the ledger lists, and were discarded";
            case BUSY -> "this peer is busy with other files";
        };
        String remedy = switch (refusal) {
            case NOT_STORING -> "use another peer, or start this one with a quota, such as --file-quota 10GiB";
            case SHARE_FULL -> "use another peer, or start this one with a larger --file-share";
            case QUOTA_FULL -> "use another peer, or start this one with a larger --file-quota";
            case DISK_FULL -> "free some space on that disk, or use another peer";
            case DISK_FAILED -> "check that disk and the permissions of the folder 'files' in the data directory";
            case UNLISTED -> "add it first";
            case UNAVAILABLE -> "start a peer that has it, or add the same file again";
            case WRONG_CONTENT -> "upload the unchanged file from its beginning";
            case BUSY -> "try again";
        };
        return new FileObstacle(Slug.of(refusal), words, remedy);
    }
}

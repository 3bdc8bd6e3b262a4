package org.kindling.cli.option.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.api.file.FileSizes;
import org.kindling.api.file.FilesSummary;
import org.kindling.api.status.StatusAnswer;
import org.kindling.cli.support.Count;

/** What {@code status}, {@code doctor} and {@code file check} say about the files of a peer. */
public record FileHealth(StatusAnswer status, FilesSummary files) {

    /** @param remedy one line for each step */
    public record Finding(String words, String remedy) {}

    /** Empty if the ledger has no files, or the peer is too old to tell. */
    public static Optional<FileHealth> of(StatusAnswer status) {
        return status.files()
                .filter(files -> files.count() + files.removed() > 0)
                .map(files -> new FileHealth(status, files));
    }

    /** Such as {@code 3 files with 2 MiB, all stored here; 2 MiB of the quota of 10 GiB are used}. */
    public String words() {
        boolean isNearlyFull = files.usedBytes() >= files.quotaBytes() - files.quotaBytes() / 10;
        return Count.of(files.count(), "file") + " with " + FileSizes.words(files.bytes())
                + (files.removed() > 0 ? ", and " + files.removed() + " removed" : "") + "; "
                + (files.quotaBytes() == 0
                        ? "this peer stores none without --file-quota"
                        : files.whole() + " stored here, in " + FileSizes.words(files.usedBytes()) + " of "
                                + FileSizes.words(files.quotaBytes())
                                + (isNearlyFull ? ", so --file-quota is nearly or wholly used" : ""));
    }

    /** A disk that is full or fails, or a quota that keeps a scarce file out. */
    public Optional<Finding> storage() {
        return files.problem().map(problem -> new Finding(problem.words(), problem.remedy()));
    }

    /** Empty in an open network at a peer that stores nothing: the files of strangers are not its concern. */
    public Optional<Finding> scarcity() {
        boolean hasMembers = status.membership().isPresent();
        if (files.tooFew() == 0 || (files.quotaBytes() == 0 && !hasMembers)) {
            return Optional.empty();
        }
        List<String> steps = new ArrayList<>();
        if (files.scarce().stream().anyMatch(file -> file.copies() > 0)) {
            steps.addAll(Replication.advice(status, 0, 1));
        }
        List<String> absent = files.scarce().stream()
                .filter(file -> file.copies() == 0)
                .map(FilesSummary.Scarce::name)
                .toList();
        if (!absent.isEmpty() && files.problem().isEmpty()) {
            steps.add("no checked copy is left of " + FileWords.names(absent, absent.size())
                    + ": start a peer that has one, or add the original again with 'kindling file add', or give it up"
                    + " with 'kindling file remove'");
        }
        steps.add("all of them: kindling file list --few");
        return Optional.of(new Finding(
                Count.of(files.tooFew(), "file") + (files.tooFew() == 1 ? " has" : " have") + " fewer than "
                        + files.copiesMin() + " copies: "
                        + FileWords.names(
                                files.scarce().stream()
                                        .map(FilesSummary.Scarce::name)
                                        .toList(),
                                files.tooFew()),
                String.join("\n", steps)));
    }

    /** The storage first. */
    public List<Finding> findings() {
        return Stream.concat(storage().stream(), scarcity().stream()).toList();
    }
}

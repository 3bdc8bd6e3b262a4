package org.kindling.peer.club.files;

import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.FilesAnswer;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.boundary.file.ListedFile;
import org.kindling.peer.shell.api.answer.FileStatusAnswers;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;

/** The parameters of a list of files; an empty set selects all. */
record FileFilter(
        Set<Hash> ids,
        Set<Address> owner,
        Set<Hash> attachedTo,
        Set<Hash> sha256,
        Optional<String> name,
        Set<FileAnswer.State> states,
        boolean isOnlyDocuments,
        boolean isOnlyScarce) {

    static FileFilter of(RoutingContext context, String addressPrefix) {
        boolean isOnlyDocuments = "none".equals(context.queryParams().get("attachedTo"));
        return new FileFilter(
                Set.copyOf(Parameters.hashes(context, "ids", FilesAnswer.IDS_MAX)),
                Set.copyOf(Parameters.addresses(context, "owner", addressPrefix, 1)),
                isOnlyDocuments ? Set.of() : Set.copyOf(Parameters.hashes(context, "attachedTo", FilesAnswer.IDS_MAX)),
                Set.copyOf(Parameters.hashes(context, "sha256", 1)),
                Optional.ofNullable(context.queryParams().get("name")),
                switch (Objects.requireNonNullElse(context.queryParams().get("state"), "present")) {
                    case "present" -> Set.of(FileAnswer.State.PRESENT);
                    case "removed" -> Set.of(FileAnswer.State.REMOVED);
                    case "all" -> Set.of();
                    default -> throw Parameters.bad("state", "state is present, removed or all");
                },
                isOnlyDocuments,
                Parameters.flag(context, "few"));
    }

    /** By what never changes. A name also selects the files in the folder of that name. */
    boolean matches(ListedFile file) {
        String own = file.entry().name();
        return selects(ids, file.id())
                && (owner.isEmpty() || owner.contains(Address.of(file.owner())))
                && (attachedTo.isEmpty()
                        || file.attachedTo().filter(attachedTo::contains).isPresent())
                && (!isOnlyDocuments || file.attachedTo().isEmpty())
                && selects(sha256, file.entry().sha256())
                && name.map(wanted -> own.equals(wanted) || own.startsWith(wanted + "/"))
                        .orElse(true);
    }

    boolean matchesState(FileStatus files, ListedFile file) {
        return selects(states, FileAnswers.state(files, file))
                && (!isOnlyScarce
                        || FileStatusAnswers.isScarce(
                                file, files.copies(file.entry().content())));
    }

    private static <T> boolean selects(Set<T> wanted, T value) {
        return wanted.isEmpty() || wanted.contains(value);
    }
}

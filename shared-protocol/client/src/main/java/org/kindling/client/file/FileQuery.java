package org.kindling.client.file;

import java.text.Normalizer;
import java.util.List;
import java.util.stream.Collectors;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.FilesAnswer;
import org.kindling.protocol.crypto.Hash;

/** Which files to list. Immutable; each method narrows it, and is called at most once. */
public final class FileQuery {

    /** The files that are not removed. */
    public static final FileQuery PRESENT = new FileQuery(PeerRoutes.FILES.at());

    /** Those that can still be restored. */
    public static final FileQuery REMOVED = PRESENT.with("state", "removed");

    /** With the removed and the erased ones. */
    public static final FileQuery ALL = PRESENT.with("state", "all");

    private final ApiRoute.Target<Void, FilesAnswer> target;

    private FileQuery(ApiRoute.Target<Void, FilesAnswer> target) {
        this.target = target;
    }

    public FileQuery ownedBy(String address) {
        return with("owner", address);
    }

    /** @param ids of payments and requests; from 1 to {@link FilesAnswer#IDS_MAX} */
    public FileQuery attachedTo(List<Hash> ids) {
        return with("attachedTo", joined(ids));
    }

    /** Without receipts. */
    public FileQuery documents() {
        return with("attachedTo", "none");
    }

    /** With this name, or in the folder of this name. */
    public FileQuery named(String name) {
        return with("name", Normalizer.normalize(name, Normalizer.Form.NFC));
    }

    public FileQuery withSha256(Hash sha256) {
        return with("sha256", sha256.hex());
    }

    public FileQuery withTooFewCopies() {
        return with("few", "true");
    }

    FileQuery withIds(List<Hash> ids) {
        return with("ids", joined(ids));
    }

    ApiRoute.Target<Void, FilesAnswer> target() {
        return target;
    }

    private static String joined(List<Hash> ids) {
        return ids.stream().map(Hash::hex).collect(Collectors.joining(","));
    }

    private FileQuery with(String name, String value) {
        return new FileQuery(target.with(name, value));
    }
}

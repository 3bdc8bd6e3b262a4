package org.kindling.peer.boundary.file;

import java.util.OptionalLong;
import org.kindling.protocol.Check;

/**
 * How much of its disk and of its uplink a peer gives to files.
 *
 * @param quotaBytes for all files; if empty, 10 GiB in a network with members, and nothing in others
 * @param shareBytes for those of one member; if empty, a quarter of the quota. Administrators and the treasury may use
 *     all of the quota, and all keys without a role have one share together
 * @param reserveBytes free space that is left to the ledger
 * @param uploadBytesPerSecond of contents, to all other peers together; 0 for no limit
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record FileSettings(
        OptionalLong quotaBytes, OptionalLong shareBytes, long reserveBytes, long uploadBytesPerSecond) {

    public static final FileSettings STANDARD =
            new FileSettings(OptionalLong.empty(), OptionalLong.empty(), /* reserveBytes= */ 1L << 30);

    /** Below this, requests would time out while they wait. */
    public static final long UPLOAD_BYTES_PER_SECOND_MIN = 32 << 10;

    private static final long MEMBERS_QUOTA_BYTES = 10L << 30;
    private static final int SHARES = 4;

    public FileSettings {
        Check.argument(
                quotaBytes.orElse(0) >= 0 && shareBytes.orElse(0) >= 0 && reserveBytes >= 0,
                "a negative number of bytes");
        Check.argument(
                uploadBytesPerSecond == 0 || uploadBytesPerSecond >= UPLOAD_BYTES_PER_SECOND_MIN,
                "the upload limit is 0 for none, or at least %s bytes a second, not %s",
                UPLOAD_BYTES_PER_SECOND_MIN,
                uploadBytesPerSecond);
    }

    /** Without an upload limit. */
    public FileSettings(OptionalLong quotaBytes, OptionalLong shareBytes, long reserveBytes) {
        this(quotaBytes, shareBytes, reserveBytes, /* uploadBytesPerSecond= */ 0);
    }

    /** This quota, which one member may use alone. */
    public static FileSettings of(long quotaBytes) {
        return new FileSettings(OptionalLong.of(quotaBytes), OptionalLong.of(quotaBytes), STANDARD.reserveBytes);
    }

    public FileSettings uploading(long bytesPerSecond) {
        return new FileSettings(quotaBytes, shareBytes, reserveBytes, bytesPerSecond);
    }

    public long quota(boolean hasMembers) {
        return quotaBytes.orElse(hasMembers ? MEMBERS_QUOTA_BYTES : 0);
    }

    public long share(boolean hasMembers) {
        return Math.min(quota(hasMembers), shareBytes.orElse(quota(hasMembers) / SHARES));
    }
}

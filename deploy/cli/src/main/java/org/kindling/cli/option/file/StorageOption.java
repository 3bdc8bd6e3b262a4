package org.kindling.cli.option.file;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.peer.boundary.file.FileSettings;
import picocli.CommandLine.Option;

/** What a peer gives to files. The values stay text, so that they are remembered as typed. */
public final class StorageOption {
    private static final Pattern SIZE = Pattern.compile("(?i)([0-9]{1,16}(?:\\.[0-9]{1,3})?) ?(?:([KMGT])i?)?B?");
    private static final BigDecimal BYTES_MAX = BigDecimal.valueOf(1L << 50);

    @Option(
            names = "--file-quota",
            paramLabel = "SIZE",
            description = "Disk space for the files of the network, such as 50GiB; 0 stores none (default: 10GiB in a"
                    + " network with members, otherwise 0).")
    private @Nullable String quota;

    @Option(
            names = "--file-share",
            paramLabel = "SIZE",
            description = "Part of that space for the files of one member; administrators and the treasury may use all"
                    + " of it (default: a quarter).")
    private @Nullable String share;

    @Option(
            names = "--file-reserve",
            paramLabel = "SIZE",
            description = "Free disk space that files leave to the ledger (default: 1GiB).")
    private @Nullable String reserve;

    @Option(
            names = "--file-upload",
            paramLabel = "SIZE",
            description = "Most bytes of files a second to all other peers together, such as 500KiB (default: 0, no"
                    + " limit).")
    private @Nullable String upload;

    /** Takes the values that are set in the other one. */
    public void apply(StorageOption other) {
        quota = other.quota == null ? quota : other.quota;
        share = other.share == null ? share : other.share;
        reserve = other.reserve == null ? reserve : other.reserve;
        upload = other.upload == null ? upload : other.upload;
    }

    /** Fails if a value is no size. */
    public FileSettings settings() {
        long rate = bytes("--file-upload", upload).orElse(0);
        if (rate > 0 && rate < FileSettings.UPLOAD_BYTES_PER_SECOND_MIN) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--file-upload is " + upload + "; it must be 0 for no limit, or at least "
                            + (FileSettings.UPLOAD_BYTES_PER_SECOND_MIN >> 10) + "KiB");
        }
        return new FileSettings(
                bytes("--file-quota", quota),
                bytes("--file-share", share),
                bytes("--file-reserve", reserve).orElse(FileSettings.STANDARD.reserveBytes()),
                rate);
    }

    /** Empty without a text; fails if it is no size. */
    public static OptionalLong bytes(String option, @Nullable String text) {
        if (text == null) {
            return OptionalLong.empty();
        }
        Matcher size = SIZE.matcher(text.strip());
        if (size.matches()) {
            String unit = size.group(2);
            int power = unit == null ? 0 : 1 + "KMGT".indexOf(unit.toUpperCase(Locale.ROOT));
            BigDecimal bytes = new BigDecimal(size.group(1)).multiply(BigDecimal.valueOf(1L << (10 * power)));
            if (bytes.compareTo(BYTES_MAX) <= 0 && (power > 0 || bytes.scale() == 0)) {
                return OptionalLong.of(bytes.longValue());
            }
        }
        throw new CommandFailed(
                ExitCode.USAGE, option + " is '" + text + "'; it must be 0, or a size such as 500MiB or 1.5GiB");
    }
}

package org.kindling.peer.shell.pledge;

import io.vertx.core.Context;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.peer.shell.net.WayOut;

/** Makes a {@link PostCarrier}; listed in {@code META-INF/services}. Not a promised interface. */
@SuppressWarnings("deprecation")
public interface PostProvider {
    /** The one that a peer runs. */
    Optional<PostCarrier> of(OwnLedger peer);

    PostCarrier open(
            Context context,
            OwnLedger ledger,
            WayOut wayOut,
            Function<String, SmallFile> files,
            LongSupplier clockMillis);
}

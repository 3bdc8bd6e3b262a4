package org.kindling.peer.shell.seed;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.SourceReason;
import org.kindling.peer.shell.net.ConnectionFailure;

/** A seed returned no addresses; the message says why. */
public final class SeedFailure extends Exception {
    private static final long serialVersionUID = 1L;

    private final SourceReason reason;
    private final transient @Nullable ConnectionFailure connection;

    SeedFailure(SourceReason reason, String text) {
        this(reason, text, null);
    }

    SeedFailure(SourceReason reason, String text, @Nullable ConnectionFailure connection) {
        super(text, null, false, false);
        this.reason = reason;
        this.connection = connection;
    }

    public SourceReason reason() {
        return reason;
    }

    /** Why the seed was not contacted, if that is the cause. */
    public Optional<ConnectionFailure> connection() {
        return Optional.ofNullable(connection);
    }
}

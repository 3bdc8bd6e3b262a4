package org.kindling.client.http;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A request got no usable answer: the server is not running, is too slow, or is something else than expected. */
public final class UnreachableException extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean isUnsent;

    /** @param isUnsent whether the server certainly has not received the request */
    public UnreachableException(String message, boolean isUnsent, @Nullable Throwable cause) {
        super(message, cause);
        this.isUnsent = isUnsent;
    }

    /** Whether the server certainly has not received the request. If false, the request may have taken effect. */
    public boolean isUnsent() {
        return isUnsent;
    }
}

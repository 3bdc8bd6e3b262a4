package org.kindling.client.wallet;

import org.jspecify.annotations.Nullable;

/** A wallet cannot be used; the message says why, and what to do. */
public final class WalletException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Why a wallet cannot be used. */
    public enum Reason {
        /** The file does not exist. */
        MISSING,
        /** A new file would replace an existing one. */
        EXISTS,
        /** The file is damaged, has a later format, or is no wallet. */
        INVALID,
        /** Other users can read the file. */
        NOT_PRIVATE,
        /** The passphrase is missing, wrong or unfit for a new file. */
        PASSPHRASE,
        /** The file cannot be read, written or locked. */
        IO
    }

    private final Reason reason;

    WalletException(Reason reason, String message) {
        this(reason, message, null);
    }

    WalletException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}

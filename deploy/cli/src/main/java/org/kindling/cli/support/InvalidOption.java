package org.kindling.cli.support;

import org.kindling.protocol.MalformedException;

/** Error messages for malformed text or files that an option names. */
public final class InvalidOption {
    private InvalidOption() {}

    /** The message without the name of the fault, which describes malformed data from a remote peer. */
    public static String message(MalformedException failure) {
        String message = String.valueOf(failure.getMessage());
        String prefix = failure.fault().text() + ": ";
        return message.startsWith(prefix) ? message.substring(prefix.length()) : message;
    }
}

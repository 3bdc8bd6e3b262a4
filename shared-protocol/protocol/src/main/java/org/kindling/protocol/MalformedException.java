package org.kindling.protocol;

import org.jspecify.annotations.Nullable;

/**
 * Thrown by decoders when input bytes are invalid. The caller converts it to its {@link Fault} at once.
 *
 * <p>The message may quote untrusted input, so it is truncated and made {@link Printable}: it can neither flood a log
 * nor forge a line in it.
 */
public final class MalformedException extends Exception {
    private static final long serialVersionUID = 1L;
    private static final int DETAIL_CHARACTERS_MAX = 200;

    private final Fault fault;

    /** An exception for a fault; the detail says where or why. */
    public MalformedException(Fault fault, String detail) {
        this(fault, detail, null);
    }

    /** The same with a cause. */
    public MalformedException(Fault fault, String detail, @Nullable Throwable cause) {
        super(fault.text() + ": " + Printable.of(detail, DETAIL_CHARACTERS_MAX), cause, false, false);
        this.fault = fault;
    }

    public Fault fault() {
        return fault;
    }
}

package org.kindling.cli.support;

/** Exit codes of the command, listed in the help of {@code kindling}. */
public enum ExitCode {
    OK(0),
    FAILED(1),
    USAGE(2),
    NOT_READY(3),
    REFUSED(4),
    VERIFICATION_FAILED(5);

    private final int code;

    ExitCode(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }
}

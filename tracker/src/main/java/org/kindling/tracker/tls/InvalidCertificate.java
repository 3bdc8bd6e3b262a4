package org.kindling.tracker.tls;

import java.io.IOException;

/** A certificate or key that cannot be used. The message names the file and what to do. */
public final class InvalidCertificate extends IOException {
    private static final long serialVersionUID = 1L;

    private boolean isKeyUnnamed;

    InvalidCertificate(String message) {
        super(message);
    }

    InvalidCertificate(String message, Throwable cause) {
        super(message, cause);
    }

    /** The only file that is named has a certificate, but no key. */
    static InvalidCertificate keyUnnamed(String message) {
        InvalidCertificate invalid = new InvalidCertificate(message);
        invalid.isKeyUnnamed = true;
        return invalid;
    }

    boolean isKeyUnnamed() {
        return isKeyUnnamed;
    }
}

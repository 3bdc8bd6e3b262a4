package org.kindling.localnet.process;

import org.kindling.protocol.crypto.SignatureRule;

/** Whether the native cryptography loads in this JVM, on which the compiler options of a peer depend (decision 19). */
public final class NativeCode {
    private NativeCode() {}

    /** Tries to load it. */
    public static boolean loads() {
        return SignatureRule.available().size() > 1;
    }

    /** For the launcher: ends with 0 if it loads. */
    public static void main(String[] none) {
        System.exit(loads() ? 0 : 1);
    }
}

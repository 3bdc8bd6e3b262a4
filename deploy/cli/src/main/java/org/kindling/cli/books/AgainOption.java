package org.kindling.cli.books;

import picocli.CommandLine.Option;

/** {@code --another}: a second payment beside an equal one that waits for signers. */
public final class AgainOption {
    @Option(
            names = "--another",
            description = "With several signers: begin a second payment, although an equal one waits for signatures.")
    private boolean isGiven;

    public boolean isGiven() {
        return isGiven;
    }
}

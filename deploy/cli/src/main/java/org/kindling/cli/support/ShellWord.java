package org.kindling.cli.support;

import org.kindling.files.ShellQuoting;

/** An argument in a printed command line, quoted so that the line can be pasted into a shell. */
public final class ShellWord {

    private ShellWord() {}

    /** @param argument such as a path */
    public static String of(Object argument) {
        return ShellQuoting.word(argument.toString());
    }
}

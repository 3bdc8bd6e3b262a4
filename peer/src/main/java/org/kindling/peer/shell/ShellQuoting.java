package org.kindling.peer.shell;

import java.util.regex.Pattern;

/** Quotes arguments of printed command lines, so that the lines can be pasted into a shell. */
public final class ShellQuoting {
    private static final Pattern PLAIN = Pattern.compile("[\\p{L}\\p{N}_@%+=:,./-]+");

    private ShellQuoting() {}

    public static String word(String text) {
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}

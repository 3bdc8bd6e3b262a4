package org.kindling.files;

import java.io.File;
import java.util.regex.Pattern;

/** Quotes arguments of printed command lines, so that the lines can be pasted into a shell. */
public final class ShellQuoting {
    private static final Pattern PLAIN = Pattern.compile("[\\p{L}\\p{N}_@%+=:,./-]+");
    private static final Pattern PLAIN_ON_WINDOWS = Pattern.compile("[\\p{L}\\p{N}_+:./\\\\-]+");

    private ShellQuoting() {}

    public static String word(String text) {
        if (File.separatorChar == '\\') {
            return wordOnWindows(text);
        }
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /** cmd.exe knows only double quotation marks. A program reads backslashes before one as escapes. */
    static String wordOnWindows(String text) {
        return PLAIN_ON_WINDOWS.matcher(text).matches()
                ? text
                : '"' + text.replaceAll("(\\\\+)(?=\"|$)", "$1$1").replace("\"", "\"\"") + '"';
    }
}

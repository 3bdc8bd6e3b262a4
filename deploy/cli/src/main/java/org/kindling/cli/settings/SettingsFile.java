package org.kindling.cli.settings;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.files.FileFailure;
import org.kindling.files.TextFile;

/** The format of settings files: that of {@link Properties}, in which several lines may set one key. */
final class SettingsFile {
    /** Separates the values of a key that several lines set. */
    static final String NEXT = "\0";

    private SettingsFile() {}

    static Properties read(Path path) {
        try {
            return parse(TextFile.read(path));
        } catch (IOException e) {
            throw new CommandFailed(
                    ExitCode.USAGE, "the settings file '" + path + "' cannot be read: " + FileFailure.reason(e), e);
        }
    }

    static Properties parse(String text) throws IOException {
        Properties file = new Repeating();
        try {
            file.load(new StringReader(text));
            return file;
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "line " + malformedLine(text.lines().toList())
                            + " has '\\u' without four hexadecimal digits; write a backslash as '\\\\'",
                    e);
        }
    }

    /** The number of the line that {@link Properties} rejects, which it does not tell. */
    private static int malformedLine(List<String> lines) throws IOException {
        for (int i = 0; i < lines.size(); i++) {
            try {
                new Properties().load(new StringReader(lines.get(i)));
            } catch (IllegalArgumentException e) {
                return i + 1;
            }
        }
        return lines.size();
    }

    /** The line that sets a key to this value; only the characters that need it are escaped. */
    static String line(String key, String value) {
        StringBuilder line = new StringBuilder(key).append('=');
        for (int i = 0; i < value.length(); i++) {
            char character = value.charAt(i);
            boolean isAtEdge = i == 0 || i == value.length() - 1;
            if (character < ' ' || character == '\uFEFF' || (isAtEdge && Character.isWhitespace(character))) {
                line.append(String.format(Locale.ROOT, "\\u%04x", (int) character));
            } else {
                line.append(character == '\\' ? "\\\\" : String.valueOf(character));
            }
        }
        return line.append('\n').toString();
    }

    /** Keeps all values of a key, separated by {@link #NEXT}. */
    private static final class Repeating extends Properties {
        private static final long serialVersionUID = 1;

        @Override
        public synchronized Object put(Object key, Object value) {
            Object before = get(key);
            return super.put(key, before == null ? value : before + NEXT + value);
        }
    }
}

package org.kindling.cli.support;

import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.json.Answer;
import org.kindling.api.json.Json;
import org.kindling.protocol.Printable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Output of a command, with the option {@code --json}: results on stdout, messages on stderr. */
public final class Printer {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean isJson;

    /** For {@code @Mixin}. */
    public Printer() {}

    /** For a command that describes {@code --json} itself, or does not have it. */
    public Printer(CommandSpec command) {
        this.command = command;
    }

    /**
     * Makes picocli write UTF-8 to files and pipes, and to terminals whose locale has only ASCII. Rationale: Java
     * would put question marks into names and references, also in JSON and CSV.
     */
    public static void preferUtf8() {
        preferUtf8("stdout.encoding", 1);
        preferUtf8("stderr.encoding", 2);
    }

    private static void preferUtf8(String property, int descriptor) {
        Charset local = Charset.forName(System.getProperty(property), StandardCharsets.UTF_8);
        boolean isKept = !local.equals(StandardCharsets.UTF_8)
                && !local.equals(StandardCharsets.US_ASCII)
                && isTerminal(descriptor);
        // The name under which picocli looks for it.
        System.setProperty("sun." + property, (isKept ? local : StandardCharsets.UTF_8).name());
    }

    /** Java tells this only of input and output together, but Linux of each stream. */
    private static boolean isTerminal(int descriptor) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                    .toString()
                    .matches("/dev/(pts/|tty|console).*");
        } catch (IOException otherSystem) {
            return console() != null;
        }
    }

    /** Null unless standard input and output are a terminal. */
    @SuppressWarnings("SystemConsoleNull") // it is null again since Java 25
    public static @Nullable Console console() {
        Console console = System.console();
        return console != null && console.isTerminal() ? console : null;
    }

    public boolean isJson() {
        return isJson;
    }

    /** Prints one of the two, as {@code --json} demands. */
    public void result(Record value, String text) {
        if (isJson) {
            json(value);
        } else {
            line(text);
        }
    }

    /** As {@link #result(Record, String)}, with the answer of an API as it was received. */
    public void result(Answer<?> answer, String text) {
        if (isJson) {
            json(answer);
        } else {
            line(text);
        }
    }

    /** Prints a record as {@link Json} writes it. */
    public void json(Record value) {
        printJson(Json.writePretty(value));
    }

    /** Prints the answer of an API as it was received, also with fields that this release does not know. */
    public void json(Answer<?> answer) {
        printJson(Json.writePretty(answer));
    }

    /** One of many results, on one line. */
    public void jsonLine(Record value) {
        printJson(Json.write(value));
    }

    /** Whether the output has failed, such as a pipe whose reader has ended. */
    public boolean isClosed() {
        // Picocli writes to System.out, which keeps its errors to itself.
        return command.commandLine().getOut().checkError() || System.out.checkError();
    }

    /** Characters that could harm a terminal are written as JSON escapes, so programs still read the exact text. */
    private void printJson(String json) {
        print(Printable.escaped(json, Printer::jsonEscape));
    }

    /** JSON escapes the control characters of ASCII in strings; the remaining ones are layout. */
    private static String jsonEscape(String character) {
        return character.charAt(0) < ' '
                ? character
                : character
                        .chars()
                        .mapToObj(unit -> "\\u" + HexFormat.of().toHexDigits((char) unit))
                        .collect(Collectors.joining());
    }

    public void line(String text) {
        print(Printable.lines(text));
    }

    /** Prints the text as a QR code. */
    public void qr(String content) {
        print(QrText.of(content));
    }

    private void print(String text) {
        PrintWriter out = command.commandLine().getOut();
        out.println(text);
        out.flush();
    }

    /** Prints a message about progress to stderr. */
    public void message(String text) {
        PrintWriter err = command.commandLine().getErr();
        err.println(Printable.lines(text));
        err.flush();
    }

    /** Prints left-aligned columns with two spaces between them. */
    public void table(List<String> heads, List<List<String>> rows) {
        List<List<String>> lines = Stream.concat(Stream.of(heads), rows.stream())
                .map(row -> row.stream().map(Printable::line).toList())
                .toList();
        int[] widths = new int[heads.size()];
        for (int column = 0; column < widths.length; column++) {
            for (List<String> row : lines) {
                widths[column] = Math.max(widths[column], width(row.get(column)));
            }
        }
        lines.forEach(row -> line(row(row, widths)));
    }

    private static String row(List<String> cells, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int column = 0; column < widths.length; column++) {
            line.append(cells.get(column));
            if (column < widths.length - 1) {
                line.append(" ".repeat(widths[column] - width(cells.get(column)) + 2));
            }
        }
        return line.toString();
    }

    /** Columns on a terminal: one for a letter with its marks, two for East Asian characters and emoji. */
    private static int width(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > '~') {
                return Graphemes.width(text);
            }
        }
        return text.length();
    }

    /** Loaded only for text beyond ASCII. */
    private static final class Graphemes {
        private static final Pattern GRAPHEME = Pattern.compile("\\X");

        /** The large ranges of Unicode TR 11, and the selector that makes a symbol an emoji. */
        private static final Pattern WIDE =
                Pattern.compile("[\\u1100-\\u115F\\u2E80-\\uA4CF\\uAC00-\\uD7A3\\uF900-\\uFAFF"
                        + "\\uFE0F\\uFF01-\\uFF60\\x{1F1E6}-\\x{1FAFF}\\x{20000}-\\x{3FFFD}]");

        private Graphemes() {}

        static int width(String text) {
            return GRAPHEME.matcher(text)
                    .results()
                    .mapToInt(grapheme -> WIDE.matcher(grapheme.group()).find() ? 2 : 1)
                    .sum();
        }
    }
}

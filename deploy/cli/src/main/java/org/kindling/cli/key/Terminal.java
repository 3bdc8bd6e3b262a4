package org.kindling.cli.key;

import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.client.wallet.Passphrase;
import org.kindling.protocol.Printable;

/**
 * The terminal on standard input, on which a user types secrets.
 *
 * <p>Rationale: {@link Console} decodes for the locale, and loses every letter outside ASCII if the locale is not
 * installed; it is also missing if standard output is redirected. So it is used only where there is no {@code stty}, as
 * on Windows.
 */
public final class Terminal {
    /** Prints one byte once the echo is off, then the typed line. The echo returns also after Ctrl-C. */
    private static final String READ_WITHOUT_ECHO = """
        saved=$(stty -g) || exit
        trap 'stty "$saved"' EXIT
        trap exit HUP INT QUIT TERM
        stty -echo && echo && head -n 1
        """;

    /** Terminals themselves accept no longer line. */
    private static final int LINE_BYTES_MAX = 4_096;

    private final @Nullable Console console;
    private final boolean hasStty;

    private Terminal(@Nullable Console console, boolean hasStty) {
        this.console = console;
        this.hasStty = hasStty;
    }

    /**
     * Fails if there is no terminal.
     *
     * @param option names a file with the same answer
     */
    public static Terminal open(String why, String option) {
        Terminal terminal = new Terminal(Printer.console(), hasStty());
        if (terminal.console == null && !terminal.hasStty) {
            throw new CommandFailed(
                    ExitCode.REFUSED, why + "; run the command on a terminal, or add " + option + " FILE");
        }
        return terminal;
    }

    /** Asks a question that only "yes" affirms; true without a terminal, where no user could answer. */
    public static boolean agrees(String question) {
        Terminal terminal = new Terminal(Printer.console(), /* hasStty= */ false);
        // A script that captures the output has no console, even if it was started on a terminal.
        return terminal.console == null
                || terminal.line(question + " [yes/no] ")
                        .filter(answer -> answer.strip().matches("(?i)y|yes"))
                        .isPresent();
    }

    /** As {@link #agrees}, but false without a terminal. */
    public static boolean confirms(String question) {
        return isAttached() && agrees(question);
    }

    /** Whether standard input and output are a terminal. */
    public static boolean isAttached() {
        return Printer.console() != null;
    }

    private static boolean hasStty() {
        try {
            return shell("stty -g >/dev/null").onExit().join().exitValue() == 0;
        } catch (IOException noShell) {
            return false;
        }
    }

    private static Process shell(String script) throws IOException {
        return new ProcessBuilder("/bin/sh", "-c", script)
                .redirectInput(Redirect.INHERIT)
                .redirectError(Redirect.DISCARD)
                .start();
    }

    /** Reads a line without showing it. */
    Passphrase passphrase(String prompt) {
        if (console != null && !hasStty) {
            char[] typed = console.readPassword("%s", Printable.line(prompt));
            return Passphrase.of(typed == null ? "" : new String(typed));
        }
        try {
            Process reader = shell(READ_WITHOUT_ECHO);
            try (InputStream in = reader.getInputStream()) {
                if (in.read() < 0) {
                    throw new IOException("its echo cannot be turned off");
                }
                show(Printable.line(prompt));
                return Passphrase.of(line(in).orElse(new byte[0]), locale());
            } finally {
                reader.onExit().join();
                show(System.lineSeparator());
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Whether characters may arrive as question marks, as from a console of Windows with a national code page. */
    boolean losesCharacters() {
        return !hasStty && !locale().equals(StandardCharsets.UTF_8);
    }

    /** Reads a line that is shown; empty at the end of the input. */
    public Optional<String> line(String prompt) {
        try {
            if (!hasPendingLine()) {
                show(prompt);
            }
            return line(System.in).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Whether more lines were pasted than were read. */
    public boolean hasPendingLine() {
        try {
            return System.in.available() > 0;
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private static Optional<byte[]> line(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        int next = in.read();
        for (; next >= 0 && next != '\n' && line.size() < LINE_BYTES_MAX; next = in.read()) {
            line.write(next);
        }
        return next < 0 && line.size() == 0 ? Optional.empty() : Optional.of(line.toByteArray());
    }

    private static Charset locale() {
        return Charset.forName(System.getProperty("stdin.encoding"), StandardCharsets.UTF_8);
    }

    /** Never writes to a redirected standard output, which is for results. */
    private void show(String text) {
        if (console == null) {
            System.err.print(text);
            System.err.flush();
        } else {
            console.printf("%s", text).flush();
        }
    }

    private static CommandFailed unreadable(IOException failure) {
        return new CommandFailed(ExitCode.FAILED, "the terminal cannot be read: " + failure.getMessage(), failure);
    }
}

package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Supplier;
import org.kindling.cli.settings.Settings;
import org.kindling.protocol.crypto.NativeTls;
import org.kindling.tracker.Patience;

/** Output and exit code of a command that ran in this process without environment variables and settings file. */
public record CommandOutput(int exitCode, String out, String err) {
    static {
        // As in the process of a service.
        NativeTls.install();
    }

    /** Expects that the command has succeeded. */
    public CommandOutput ok() {
        assertThat(exitCode).as(err).isZero();
        return this;
    }

    /** The stdout of a command that has succeeded, without the end of the line. */
    public String text() {
        return ok().out().strip();
    }

    /** The same as JSON. */
    public JsonNode json() throws JsonProcessingException {
        return new ObjectMapper().readTree(text());
    }

    /** The last line of stderr, where {@code --json} describes a failure. */
    public JsonNode failure() throws JsonProcessingException {
        String lines = err.strip();
        return new ObjectMapper().readTree(lines.substring(lines.lastIndexOf('\n') + 1));
    }

    /** On a busy machine a peer can be two blocks behind; the command then signs nothing, and says to wait. */
    static CommandOutput onceCaughtUp(Supplier<CommandOutput> command) {
        List<CommandOutput> last = new ArrayList<>();
        Patience.until("the peer has the latest blocks", () -> {
            last.add(0, command.get());
            return last.get(0).exitCode() == 0 || !last.get(0).err().contains("lacks the latest blocks");
        });
        return last.get(0);
    }

    public static CommandOutput by(String... line) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = Main.commandLineFor(List.of(line))
                .setDefaultValueProvider(new Settings(Map.of(), new Properties()))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(line);
        return new CommandOutput(exitCode, out.toString(), err.toString());
    }
}

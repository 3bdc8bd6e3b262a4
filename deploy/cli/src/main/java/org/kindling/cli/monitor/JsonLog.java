package org.kindling.cli.monitor;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.LayoutBase;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.kindling.api.json.Json;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/** The log as one JSON object per line, including the messages that a command prints to stderr. */
final class JsonLog extends LayoutBase<ILoggingEvent> {
    private record Entry(Instant time, String level, String logger, String message, Optional<String> exception) {}

    /** A configuration file of Logback keeps its own format. */
    static void start(CommandLine command) {
        if (((Logger) LoggerFactory.getLogger("ROOT")).getAppender("stderr")
                        instanceof ConsoleAppender<ILoggingEvent> console
                && console.getEncoder() instanceof LayoutWrappingEncoder<ILoggingEvent> encoder
                && !(encoder.getLayout() instanceof PatternLayout)) {
            encoder.setCharset(StandardCharsets.UTF_8);
            encoder.setLayout(new JsonLog());
        }
        command.setErr(new PrintWriter(new Messages(command.getErr()), /* autoFlush= */ true));
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        return Json.write(new Entry(
                        event.getInstant(),
                        event.getLevel().toString(),
                        event.getLoggerName(),
                        event.getFormattedMessage(),
                        Optional.ofNullable(event.getThrowableProxy()).map(ThrowableProxyUtil::asString)))
                + System.lineSeparator();
    }

    /** Makes one entry of each flushed text. The failure that {@code --json} reports passes unchanged. */
    private static final class Messages extends StringWriter {
        private final PrintWriter err;

        Messages(PrintWriter err) {
            this.err = err;
        }

        @Override
        public void flush() {
            String text = toString().strip();
            getBuffer().setLength(0);
            if (text.startsWith("{\"")) {
                err.println(text);
            } else if (!text.isEmpty()) {
                err.println(
                        Json.write(new Entry(Instant.now(), level(text), "org.kindling.cli", text, Optional.empty())));
            }
            err.flush();
        }

        private static String level(String text) {
            if (text.startsWith("warning: ") || text.startsWith("kindling: warning: ")) {
                return "WARN";
            }
            return text.startsWith("kindling: ") ? "ERROR" : "INFO";
        }
    }
}

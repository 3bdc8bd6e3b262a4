package org.kindling.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.LayoutBase;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.spi.FilterReply;
import io.netty.handler.codec.compression.DecompressionException;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Configures Logback: one line per event, to stderr. {@code KINDLING_LOG} sets the level of Kindling's own loggers.
 *
 * <p>Logback finds this class as a service. Rationale: reading an XML file instead loads six hundred classes and takes
 * a fifth of a tracker's start. A file named in {@code logback.configurationFile} takes precedence.
 */
public final class Logging extends ContextAwareBase implements Configurator {
    /** The system property that names a configuration file of Logback. */
    static final String FILE = "logback.configurationFile";

    /** Sets the level of Kindling's own loggers. */
    static void setLevel(String level) {
        ((Logger) LoggerFactory.getLogger("org.kindling")).setLevel(Level.toLevel(level));
    }

    @Override
    public ExecutionStatus configure(LoggerContext loggers) {
        if (System.getProperty(FILE) != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        loggers.addTurboFilter(new OpenFilesFilter());
        loggers.addTurboFilter(new FalseEncodingFilter());
        loggers.getLogger("ROOT").setLevel(Level.WARN);
        loggers.getLogger("ROOT").addAppender(stderr(loggers));
        // Kindling's own source logs failures of multicast DNS.
        loggers.getLogger("javax.jmdns").setLevel(Level.OFF);
        // Netty warns about connections that arrive during shutdown.
        loggers.getLogger("io.netty.bootstrap.ServerBootstrap").setLevel(Level.ERROR);
        // Netty logs a stack trace if the machine has no network; the commands print a message instead.
        loggers.getLogger("io.netty.util.NetUtilInitializations").setLevel(Level.OFF);
        loggers.getLogger("io.netty.util.internal.MacAddressUtil").setLevel(Level.ERROR);
        // Kindling logs which trackers join and leave a cluster; connection attempts of strangers must not fill the
        // log.
        loggers.getLogger("com.hazelcast").setLevel(Level.OFF);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private static ConsoleAppender<ILoggingEvent> stderr(LoggerContext loggers) {
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(loggers);
        encoder.setLayout(new Line());
        encoder.start();
        ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setContext(loggers);
        appender.setName("stderr");
        appender.setTarget("System.err");
        appender.setEncoder(encoder);
        appender.start();
        return appender;
    }

    /** Drops Netty's stack trace for each answer that falsely claims gzip. The peer logs that failure of a tracker. */
    private static final class FalseEncodingFilter extends TurboFilter {
        @Override
        public FilterReply decide(
                @Nullable Marker marker,
                Logger logger,
                Level level,
                @Nullable String format,
                Object @Nullable [] parameters,
                @Nullable Throwable failure) {
            return logger.getName().equals("io.netty.channel.DefaultChannelPipeline")
                            && failure instanceof DecompressionException
                    ? FilterReply.DENY
                    : FilterReply.NEUTRAL;
        }
    }

    /**
     * The pattern {@code %d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %msg%n%ex}, without the hundred classes that
     * interpret patterns.
     */
    static final class Line extends LayoutBase<ILoggingEvent> {
        private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                        "yyyy-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT)
                .withZone(ZoneId.systemDefault());
        private static final int LEVEL_WIDTH = 6;

        @Override
        public String doLayout(ILoggingEvent event) {
            String level = event.getLevel().toString();
            return TIME.format(event.getInstant()) + " " + level + " ".repeat(LEVEL_WIDTH - level.length())
                    + event.getFormattedMessage() + System.lineSeparator()
                    + ThrowableProxyUtil.asString(event.getThrowableProxy());
        }
    }
}

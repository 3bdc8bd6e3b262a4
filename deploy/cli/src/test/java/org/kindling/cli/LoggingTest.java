package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.Configurator.ExecutionStatus;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class LoggingTest {
    @Test
    void logsWarningsToStderr() {
        LoggerContext loggers = new LoggerContext();

        ExecutionStatus status = new Logging().configure(loggers);

        assertThat(status).isEqualTo(ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY);
        assertThat(loggers.getLogger("org.kindling.tracker.http").getEffectiveLevel())
                .isEqualTo(Level.WARN);
        assertThat(loggers.getLogger("io.vertx.core").getEffectiveLevel()).isEqualTo(Level.WARN);
        assertThat(loggers.getLogger("javax.jmdns").getEffectiveLevel()).isEqualTo(Level.OFF);
        assertThat(loggers.getLogger("ROOT").getAppender("stderr"))
                .isInstanceOfSatisfying(
                        ConsoleAppender.class,
                        appender -> assertThat(appender.getTarget()).isEqualTo("System.err"));
    }

    @Test
    void missingFileDescriptorsAreLoggedOnceWithoutAStackTrace() {
        LoggerContext loggers = new LoggerContext();
        new Logging().configure(loggers);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        loggers.getLogger("ROOT").addAppender(log);
        IOException failure = new IOException("accept failed", new IOException("Too many open files"));

        for (int second = 0; second < 3; second++) {
            loggers.getLogger("io.netty.channel").warn("a connection failed", failure);
            loggers.getLogger("org.kindling.peer").warn("cannot write {}: {}", "file", "Too many open files");
        }
        loggers.getLogger("io.netty.channel").warn("another failure", new IOException("reset"));

        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .satisfiesExactly(
                        line -> assertThat(line).contains("no file descriptors", "ulimit -n"),
                        line -> assertThat(line).isEqualTo("cannot write file: Too many open files"),
                        line -> assertThat(line).isEqualTo("another failure"));
        assertThat(log.list.get(0).getThrowableProxy()).isNull();
    }

    @Test
    void commandUsesThisConfiguration() {
        Logger root = (Logger) LoggerFactory.getLogger("ROOT");

        assertThat(root.getAppender("stderr")).isNotNull();
        assertThat(root.iteratorForAppenders()).toIterable().hasSize(1);
    }

    @Test
    void linesHaveTimeLevelMessageAndStackTrace() {
        LoggerContext loggers = new LoggerContext();
        PatternLayout pattern = new PatternLayout();
        pattern.setContext(loggers);
        pattern.setPattern("%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %msg%n%ex");
        pattern.start();
        Exception failure = new IOException("outer", new IllegalStateException("inner"));

        List<LoggingEvent> events = List.of(
                new LoggingEvent("", loggers.getLogger("a"), Level.INFO, "height {}", null, new Object[] {7}),
                new LoggingEvent("", loggers.getLogger("a"), Level.ERROR, "failed", failure, null));

        for (LoggingEvent event : events) {
            assertThat(new Logging.Line().doLayout(event)).isEqualTo(pattern.doLayout(event));
        }
    }
}

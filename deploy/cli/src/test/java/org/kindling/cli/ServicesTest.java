package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.cli.lifecycle.Service;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Every command that runs until it is stopped is known to {@code kindling stop}; {@link StopIT} stops them. */
final class ServicesTest {
    private static final Pattern WAIT = Pattern.compile("ShutdownSignal[.:]+(await|isRequestedWithin)");

    @Test
    void aCommandThatWaitsForItsEndIsAService() {
        for (TopCommand top : TopCommand.installed()) {
            CommandLine command =
                    Main.commandLineFor(List.of(top.word())).getSubcommands().get(top.word());

            // A client, such as 'watch', has no directory by which it could be found.
            assertThat(top.service().isPresent())
                    .as("whether 'kindling %s' has @%s", top.word(), Service.class.getSimpleName())
                    .isEqualTo(!top.isClient() && waits(command.getCommandSpec()));
        }
    }

    private static boolean waits(CommandSpec command) {
        Stream<CommandSpec> parts = Stream.concat(
                command.mixins().values().stream(),
                command.subcommands().values().stream().map(CommandLine::getCommandSpec));
        return (command.userObject() != null && waits(command.userObject().getClass()))
                || parts.anyMatch(ServicesTest::waits);
    }

    private static boolean waits(Class<?> type) {
        Path source = Path.of("src/main/java", type.getName().replace('.', '/') + ".java");
        try {
            return Files.exists(source)
                    && WAIT.matcher(Files.readString(source)).find();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

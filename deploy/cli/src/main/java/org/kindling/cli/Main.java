package org.kindling.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import org.kindling.cli.compare.CompareCommand;
import org.kindling.cli.install.ManPagesCommand;
import org.kindling.cli.install.ShareClassesCommand;
import org.kindling.cli.member.InviteCommand;
import org.kindling.cli.member.MemberCommand;
import org.kindling.cli.network.NetworkCommand;
import org.kindling.cli.node.FileFailure;
import org.kindling.cli.node.StartFailed;
import org.kindling.cli.option.OptionOrigin;
import org.kindling.cli.option.Settings;
import org.kindling.cli.peer.BackupCommand;
import org.kindling.cli.peer.BlockCommand;
import org.kindling.cli.peer.CapsuleCommand;
import org.kindling.cli.peer.DoctorCommand;
import org.kindling.cli.peer.PeerCommand;
import org.kindling.cli.peer.PeersCommand;
import org.kindling.cli.peer.StatusCommand;
import org.kindling.cli.show.ShowCommand;
import org.kindling.cli.tracker.TrackerCommand;
import org.kindling.cli.wallet.TxCommand;
import org.kindling.cli.wallet.WalletCommand;
import org.kindling.protocol.crypto.NativeTls;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Entry point of the {@code kindling} command. */
@Command(
        name = "kindling",
        description = "Run and inspect a peer-to-peer ledger network that needs a tracker only to start.",
        mixinStandardHelpOptions = true,
        versionProvider = Main.Version.class,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling demo                                 watch a network lose its tracker",
            "  kindling up --peers 4 --data net              run a network until Ctrl-C",
            "  kindling peer --join kindling:… --data me     join a network by invitation",
            "  kindling status --data me                     show the state of a running peer",
            "  kindling doctor --data me                     diagnose a running peer",
            "",
            "Exit codes: 0 ok, 1 failed, 2 usage, 3 not ready or timed out, 4 refused, 5 verification failed."
        })
public final class Main {
    private static final List<Class<?>> COMMANDS = List.of(
            DemoCommand.class,
            ShowCommand.class,
            CompareCommand.class,
            UpCommand.class,
            TrackerCommand.class,
            PeerCommand.class,
            NetworkCommand.class,
            WalletCommand.class,
            StatusCommand.class,
            DoctorCommand.class,
            PeersCommand.class,
            BlockCommand.class,
            TxCommand.class,
            CapsuleCommand.class,
            InviteCommand.class,
            MemberCommand.class,
            BackupCommand.class,
            OptionsCommand.class,
            LabCommand.class);

    /** Listed after all others. */
    private static final List<Class<?>> LAST_COMMANDS =
            List.of(CompletionCommand.class, VersionCommand.class, ManPagesCommand.class, ShareClassesCommand.class);

    /** On Linux, a link to what stdout is connected to. */
    private static final Path STDOUT = Path.of("/proc/self/fd/1");

    /** Long-running commands, by name. */
    private static final Map<String, Class<?>> SERVICES =
            Map.of("peer", PeerCommand.class, "tracker", TrackerCommand.class);

    private Main() {}

    /** Runs one command line and exits with its exit code. */
    public static void main(String[] args) {
        ShutdownSignal.install();
        NativeTls.install();
        // Netty's events for the flight recorder load it into every process.
        System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
        // No option has one of these types, whose converters picocli would load.
        System.getProperties().putIfAbsent("picocli.converters.excludes", "java.sql.*");
        int exitCode = run(args);
        ShutdownSignal.stopIfEnding();
        if (System.out.checkError() && exitCode == ExitCode.OK.code() && !isPiped()) {
            System.err.println("kindling: could not write all output to stdout");
            exitCode = ExitCode.FAILED.code();
        }
        ShutdownSignal.done(exitCode);
        System.exit(exitCode);
    }

    /**
     * Whether stdout is a pipe. Rationale: a reader such as {@code head} may close a pipe early, but a failed write to
     * a disk is an error. Only Linux tells the two apart.
     */
    private static boolean isPiped() {
        try {
            return Files.readSymbolicLink(STDOUT).toString().startsWith("pipe:");
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    private static int run(String[] args) {
        try {
            return commandLine(args).execute(args);
        } catch (CommandFailed failure) {
            ShutdownSignal.stopIfEnding();
            System.err.println("kindling: " + failure.getMessage());
            return failure.exitCode().code();
        }
    }

    /**
     * Builds only the command that runs, if it is a service. Rationale: building all commands takes an eighth of its
     * start.
     */
    private static CommandLine commandLine(String[] args) {
        Class<?> service = args.length == 0 ? null : SERVICES.get(args[0]);
        return service == null ? commandLine() : commandLine(List.of(service));
    }

    public static CommandLine commandLine() {
        List<Class<?>> commands = new ArrayList<>(COMMANDS);
        ServiceLoader.load(OptionalCommand.class).stream()
                .map(ServiceLoader.Provider::type)
                .forEach(commands::add);
        commands.addAll(LAST_COMMANDS);
        return commandLine(commands);
    }

    private static CommandLine commandLine(List<Class<?>> commands) {
        CommandLine commandLine = new CommandLine(new Main());
        commands.forEach(commandLine::addSubcommand);
        commandLine.setDefaultValueProvider(Settings.ofThisProcess());
        commandLine.setExecutionExceptionHandler(Main::failed);
        commandLine.setParameterExceptionHandler(Main::usageError);
        commandLine.setCaseInsensitiveEnumValuesAllowed(true);
        commandLine.setExecutionStrategy(Main::run);
        return commandLine;
    }

    /**
     * Sets the log level before the command runs: info for services, warn for commands that print their own progress.
     * Logs go to stderr.
     */
    private static int run(CommandLine.ParseResult parsed) {
        requireKnownArguments(parsed);
        CommandLine root = parsed.commandSpec().commandLine();
        Settings settings = (Settings) root.getDefaultValueProvider();
        warnings(settings, root).forEach(warning -> root.getErr().println("kindling: warning: " + warning));
        boolean isService = parsed.hasSubcommand()
                && SERVICES.containsKey(parsed.subcommand().commandSpec().name());
        Level level = settings.logLevel().map(Level::toLevel).orElse(isService ? Level.INFO : Level.WARN);
        ((Logger) LoggerFactory.getLogger("org.kindling")).setLevel(level);
        return new CommandLine.RunLast().execute(parsed);
    }

    /** Rejects unknown arguments even if {@code --help} is given. */
    private static void requireKnownArguments(CommandLine.ParseResult parsed) {
        for (CommandLine command : parsed.asCommandLineList()) {
            List<String> unmatched = command.getUnmatchedArguments();
            if (!unmatched.isEmpty()) {
                throw new UnmatchedArgumentException(command, unmatched);
            }
        }
    }

    /**
     * Warnings about unknown settings. Rationale: a setting unknown to this command may belong to another, so the whole
     * tree decides.
     */
    private static List<String> warnings(Settings settings, CommandLine root) {
        return settings.warnings(root).isEmpty() ? List.of() : settings.warnings(commandLine());
    }

    /**
     * Prints one line for a wrong argument, and the whole help only if a subcommand is missing.
     *
     * <p>A misspelt required option is reported as unknown rather than as missing. Only its name is passed on: its
     * value is unmatched too, and picocli suggests alternatives for a single word only.
     */
    private static int usageError(ParameterException first, String[] arguments) {
        List<String> unmatched = first.getCommandLine().getUnmatchedArguments();
        ParameterException error = first instanceof MissingParameterException && !unmatched.isEmpty()
                ? new UnmatchedArgumentException(first.getCommandLine(), unmatched.subList(0, 1))
                : first;
        CommandLine command = error.getCommandLine();
        PrintWriter err = command.getErr();
        boolean isUnknown = error instanceof UnmatchedArgumentException;
        err.println("kindling: " + error.getMessage() + OptionOrigin.origins(error, arguments));
        if (!command.getSubcommands().isEmpty() && !isUnknown) {
            command.usage(err);
        } else if (!UnmatchedArgumentException.printSuggestions(error, err)) {
            err.println("help: " + command.getCommandSpec().qualifiedName() + " --help");
        }
        if (List.of(arguments).contains("--json")) {
            err.println(new CommandFailed(ExitCode.USAGE, String.valueOf(error.getMessage())).json());
        }
        err.flush();
        return ExitCode.USAGE.code();
    }

    private static int failed(Exception exception, CommandLine commandLine, CommandLine.ParseResult parsed) {
        ShutdownSignal.stopIfEnding();
        PrintWriter err = commandLine.getErr();
        if (exception instanceof CommandFailed failure) {
            String sentence = String.valueOf(failure.getMessage());
            err.println("kindling: " + sentence + OptionOrigin.origins(sentence, parsed));
            if (isJson(commandLine)) {
                err.println(failure.json());
            }
            err.flush();
            return failure.exitCode().code();
        }

        Optional<String> reason = exception instanceof StartFailed
                ? Optional.ofNullable(exception.getMessage())
                : FileFailure.ofMachine(exception);
        if (reason.isPresent()) {
            return failed(new CommandFailed(ExitCode.FAILED, reason.get(), exception), commandLine, parsed);
        }
        err.println("kindling: internal error: " + exception + "; please report it with this stack trace:");
        exception.printStackTrace(err);
        err.flush();
        return ExitCode.FAILED.code();
    }

    private static boolean isJson(CommandLine command) {
        OptionSpec option = command.getCommandSpec().findOption("--json");
        return option != null && Boolean.TRUE.equals(option.getValue());
    }

    /** The version in the jar's manifest; classes that run without a jar have none. */
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"kindling " + text()};
        }

        static String text() {
            return Objects.requireNonNullElse(Main.class.getPackage().getImplementationVersion(), "(not packaged)");
        }
    }
}

package org.kindling.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import org.kindling.cli.install.ManPagesCommand;
import org.kindling.cli.install.ShareClassesCommand;
import org.kindling.cli.lab.LabCommand;
import org.kindling.cli.lifecycle.Failures;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.localnet.CompareCommand;
import org.kindling.cli.localnet.DemoCommand;
import org.kindling.cli.localnet.ShowCommand;
import org.kindling.cli.localnet.UpCommand;
import org.kindling.cli.member.InviteCommand;
import org.kindling.cli.member.MemberCommand;
import org.kindling.cli.network.NetworkCommand;
import org.kindling.cli.peer.BackupCommand;
import org.kindling.cli.peer.BlockCommand;
import org.kindling.cli.peer.CapsuleCommand;
import org.kindling.cli.peer.DoctorCommand;
import org.kindling.cli.peer.PeerCommand;
import org.kindling.cli.peer.PeersCommand;
import org.kindling.cli.peer.StatusCommand;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.Redaction;
import org.kindling.cli.tracker.TrackerCommand;
import org.kindling.cli.wallet.TxCommand;
import org.kindling.cli.wallet.WalletCommand;
import org.kindling.protocol.crypto.NativeTls;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.UsageMessageSpec;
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
            "  kindling help wallet send                     show the options of a command",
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
            StopCommand.class,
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
            HelpCommand.class,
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
        Printer.preferUtf8();
        NativeTls.install();
        // Netty's events for the flight recorder load it into every process.
        System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
        // No option has one of these types, whose converters picocli would load.
        System.getProperties().putIfAbsent("picocli.converters.excludes", "java.sql.*");
        int exitCode = run(args);
        ShutdownSignal.stopIfEnding();
        if (System.out.checkError() && exitCode == ExitCode.OK.code() && !isPiped()) {
            exitCode = Failures.ofProcess(
                    new CommandFailed(ExitCode.FAILED, "could not write all output to stdout"), List.of());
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
        Failures.expect(List.of(args));
        try {
            return commandLine(args).execute(args);
        } catch (RuntimeException | VirtualMachineError | LinkageError | AssertionError thrown) {
            return Failures.ofProcess(thrown, List.of(args));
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
        Arguments arguments = new Arguments();
        commandLine.setExpandAtFiles(false).getCommandSpec().preprocessor(arguments);
        commandLine.setAllowSubcommandsAsOptionParameters(true);
        commandLine.setExecutionExceptionHandler(Failures::ofCommand);
        commandLine.setParameterExceptionHandler((error, typed) -> Failures.ofUsage(error, arguments.words()));
        Map<String, IHelpSectionRenderer> sections = commandLine.getHelpSectionMap();
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, new CommandList());
        commandLine.setHelpSectionMap(sections);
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
        List<CommandLine> commands = parsed.asCommandLineList();
        CommandLine command = commands.get(commands.size() - 1);
        Failures.expect(command);
        List<String> warnings = new ArrayList<>(warnings(settings, root));
        warnings.addAll(settings.storedWarnings(command.getCommandSpec()));
        warnings.forEach(warning -> root.getErr().println(Redaction.of("kindling: warning: " + warning)));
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

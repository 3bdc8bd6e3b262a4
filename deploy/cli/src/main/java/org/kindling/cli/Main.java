package org.kindling.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.kindling.cli.lifecycle.Failures;
import org.kindling.cli.lifecycle.FatalErrors;
import org.kindling.cli.lifecycle.Service;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.monitor.MonitorOption;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.cli.support.Mixins;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.Redaction;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.http.SystemResolver;
import org.kindling.protocol.crypto.NativeTls;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.UnmatchedArgumentException;

/** Entry point of the {@code kindling} command. */
@Command(
        name = "kindling",
        description = "Run and inspect a peer-to-peer ledger network that needs a tracker only to start.",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling demo                                 watch a network lose its tracker",
            "  kindling up --peers 4 --data net              run a network until Ctrl-C",
            "  kindling init club                            start a private network",
            "  kindling join kindling:…                      join a network by invitation",
            "  kindling status --data me                     show the state of a running peer",
            "  kindling doctor --data me                     diagnose a running peer",
            "  kindling help wallet send                     show the options of a command",
            "",
            "Exit codes: 0 ok, 1 failed, 2 usage, 3 not ready or timed out, 4 refused, 5 verification failed."
        })
public final class Main implements Commands {
    static {
        // No option uses these converters, which picocli would load.
        System.getProperties().putIfAbsent("picocli.converters.excludes", "java.(sql|time).*");
        // Picocli would look for Groovy and Jansi, and the search for a missing class opens every jar.
        System.getProperties().putIfAbsent("picocli.disable.closures", "true");
        System.getProperties().putIfAbsent("org.fusesource.jansi.Ansi.disable", "true");
    }

    private Main() {}

    /** Runs one command line and exits with its exit code. */
    public static void main(String[] args) {
        ShutdownSignal.install();
        Printer.preferUtf8();
        SystemResolver.cacheBriefly();
        prepareFor(args.length == 0 ? "" : args[0]);
        // Netty's events for the flight recorder load it into every process.
        System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
        int exitCode = run(args);
        ShutdownSignal.stopIfEnding();
        if (exitCode == ExitCode.OK.code() && Failures.hasLostOutput()) {
            exitCode = Failures.ofProcess(
                    new CommandFailed(ExitCode.FAILED, "could not write all output to stdout"), List.of());
        }
        ShutdownSignal.done(exitCode);
        System.exit(exitCode);
    }

    /** @param word the first argument; a file of arguments may name any command */
    private static void prepareFor(String word) {
        TopCommand command = TopCommand.named(word).orElse(null);
        if (command == null ? word.startsWith("@") : !command.isShort()) {
            // This loads all security providers of the JDK.
            NativeTls.install();
        } else if (command != null && command.isClient()) {
            Preloader.start(command);
        }
    }

    private static int run(String[] args) {
        Failures.expect(List.of(args));
        try {
            return commandLineFor(List.of(args)).execute(args);
        } catch (RuntimeException | VirtualMachineError | LinkageError | AssertionError thrown) {
            return Failures.ofProcess(thrown, List.of(args));
        }
    }

    /** With only the commands that these arguments need. */
    public static CommandLine commandLineFor(List<String> arguments) {
        CommandLine commandLine = new CommandLine(new Main());
        CommandTree.addFor(commandLine, arguments);
        return configured(commandLine);
    }

    /** With all commands. */
    public static CommandLine commandLine() {
        CommandLine commandLine = new CommandLine(new Main());
        CommandTree.addAll(commandLine);
        return configured(commandLine);
    }

    /** Picocli applies these settings to the subcommands that are present. */
    private static CommandLine configured(CommandLine commandLine) {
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
        CommandLine command = commands.getLast();
        Failures.expect(command);
        Mixins.find(command.getCommandSpec(), MonitorOption.class)
                .ifPresent(option -> option.formatMessages(command.getCommandSpec()));
        List<String> warnings = new ArrayList<>(warnings(settings, root));
        warnings.addAll(settings.storedWarnings(command.getCommandSpec()));
        warnings.forEach(warning -> root.getErr().println(Redaction.of("kindling: warning: " + warning)));
        Optional<TopCommand> top = parsed.hasSubcommand()
                ? TopCommand.named(parsed.subcommand().commandSpec().name())
                : Optional.empty();
        boolean isService = top.filter(TopCommand::isService).isPresent();
        // Setting a level starts Logback. Most commands log nothing, and 'warn' is the level that it starts with.
        if (isService || settings.logLevel().isPresent() || System.getProperty(Logging.FILE) != null) {
            Logging.setLevel(settings.logLevel().orElse(isService ? "info" : "warn"));
        }
        IgnoredOption.warnOfParents(command.getCommandSpec());
        IntSupplier body = () -> new CommandLine.RunLast().execute(parsed);
        boolean isHelp =
                commands.stream().anyMatch(each -> each.isUsageHelpRequested() || each.isVersionHelpRequested());
        if (!isHelp
                && top.filter(named ->
                                named == TopCommand.BENCH || named.service().isPresent())
                        .isPresent()) {
            FatalErrors.install();
        }
        Optional<Continuation> writing =
                isHelp ? Optional.empty() : Mixins.find(command.getCommandSpec(), Continuation.class);
        int exitCode = writing.isPresent() ? writing.get().around(command.getCommandSpec(), body) : body.getAsInt();
        if (!command.isUsageHelpRequested()) {
            IgnoredOption.warnAfter(command.getCommandSpec());
        }
        return exitCode;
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
     * tree decides; most belong to a peer, whose command is much faster to build.
     */
    private static List<String> warnings(Settings settings, CommandLine root) {
        boolean areKnown = settings.warnings(root).isEmpty()
                || settings.warnings(commandLineFor(List.of(TopCommand.PEER.word())))
                        .isEmpty();
        return areKnown ? List.of() : settings.warnings(commandLine());
    }

    @Override
    public boolean has(String word) {
        return TopCommand.named(word).isPresent();
    }

    @Override
    public Optional<Service.Kind> service(String word) {
        return TopCommand.named(word).flatMap(TopCommand::service);
    }

    @Override
    public boolean areAllInstalled() {
        return TopCommand.BENCH.isInstalled();
    }

    @Override
    public CommandLine all() {
        return commandLine();
    }
}

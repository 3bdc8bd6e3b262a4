package org.kindling.cli.lifecycle;

import java.io.File;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.kindling.api.json.Json;
import org.kindling.api.json.JsonInline;
import org.kindling.cli.settings.OptionOrigin;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.WriteReport;
import org.kindling.client.wallet.WalletException;
import org.kindling.files.FileFailure;
import org.kindling.localnet.process.NotReady;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.spec.InvalidSpec;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Reports on stderr why a command ends without a result: in a sentence that has passed {@link SecretArguments}
 * and, with {@code --json}, in a last line of JSON.
 */
public final class Failures {
    private static final String JSON = "--json";
    private static final String OPTION_NAME = "--?[a-zA-Z][a-zA-Z-]{0,30}";
    private static final String COMMAND_NAME = "[a-zA-Z-]{1,20}";

    /** A key or an id, which looks like a seed or a token. */
    private static final String HEX = "\\p{XDigit}{64}";

    /** The label of a value that cannot be a key or an id. */
    private static final String FILE_LABEL = "(?!.*(KEY|ID|NODE|NAME)).*(FILE|DIR|COPY|WALLET).*";

    /** Whether the command of this process has {@code --json}; for what ends it from outside. */
    private static volatile boolean isProcessJson;

    /** Of the command of this process, if that writes to the ledger. */
    private static volatile @Nullable Supplier<WriteReport> processEffect;

    private record Interruption(String reason, @JsonInline Optional<WriteReport> effect, String detail) {}

    private Failures() {}

    /** Called before the arguments are parsed. */
    public static void expect(List<String> arguments) {
        isProcessJson =
                arguments.stream().anyMatch(Failures::isJsonOn) || Settings.isOn(System.getenv("KINDLING_JSON"));
    }

    /** Called before the command runs. */
    public static void expect(CommandLine command) {
        isProcessJson = isJson(command);
    }

    /** Called before a command runs that writes to the ledger. */
    public static void expect(Supplier<WriteReport> effect) {
        processEffect = effect;
    }

    /** With {@code --json}, says that the process was asked to end before its command had finished. */
    public static void interrupted() {
        Optional<WriteReport> effect = Optional.ofNullable(processEffect).map(Supplier::get);
        effect.map(WriteReport::transactions)
                .filter(ids -> !ids.isEmpty())
                .ifPresent(ids -> System.err.println("kindling: interrupted; transaction "
                        + ids.getLast().hex() + " may count; the same command continues this one"));
        if (isProcessJson) {
            System.err.println(
                    Json.write(new Interruption("interrupted", effect, "stopped before the command had finished")));
        }
    }

    /** Whether stdout has failed for another reason than a reader that has ended. */
    public static boolean hasLostOutput() {
        return System.out.checkError() && !ReaderWatch.isPiped();
    }

    /** A failure outside of a command, or an {@link Error} in it. */
    public static int ofProcess(Throwable thrown, List<String> arguments) {
        StringWriter text = new StringWriter();
        int exitCode = print(thrown, "", new PrintWriter(text), new SecretArguments(arguments), isProcessJson);
        System.err.print(text);
        return exitCode;
    }

    /** @param command the last one of the command line, or options that it has borrowed */
    public static int ofCommand(Exception thrown, CommandLine command, ParseResult parsed) {
        CommandFailed failure = explained(thrown).orElse(null);
        boolean isUsage = failure != null && failure.exitCode() == ExitCode.USAGE;
        String origins = failure == null ? "" : OptionOrigin.origins(String.valueOf(failure.getMessage()), command);
        List<CommandLine> words = parsed.asCommandLineList();
        CommandLine typed = words.getLast();
        List<String> values = values(command, isUsage);
        values.addAll(values(typed, isUsage));
        return print(thrown, origins, command.getErr(), new SecretArguments(values), isJson(typed));
    }

    private static int print(
            Throwable thrown, String origins, PrintWriter err, SecretArguments secrets, boolean isJson) {
        ShutdownSignal.stopIfEnding();
        Optional<CommandFailed> known = explained(thrown);
        CommandFailed failure = known.orElseGet(
                () -> new CommandFailed(ExitCode.FAILED, "internal error: " + thrown).because("internal-error"));
        String sentence = secrets.hideIn(String.valueOf(failure.getMessage()));
        if (known.isPresent()) {
            err.println("kindling: " + sentence + secrets.hideIn(origins));
        } else {
            StringWriter trace = new StringWriter();
            thrown.printStackTrace(new PrintWriter(trace));
            err.println("kindling: " + sentence + "; please report it with this stack trace:");
            err.println(secrets.hideIn(trace.toString()));
        }
        if (isJson) {
            err.println(failure.json(sentence));
        }
        err.flush();
        return failure.exitCode().code();
    }

    /** Empty for a defect of this program. */
    public static Optional<CommandFailed> explained(Throwable thrown) {
        if (thrown instanceof CommandFailed failure) {
            return Optional.of(failure);
        }
        if (thrown instanceof WalletException wallet) {
            ExitCode exitCode = switch (wallet.reason()) {
                case MISSING -> ExitCode.USAGE;
                case IO -> ExitCode.FAILED;
                case EXISTS, INVALID, NOT_PRIVATE, PASSPHRASE -> ExitCode.REFUSED;
            };
            return Optional.of(new CommandFailed(exitCode, String.valueOf(wallet.getMessage()), wallet));
        }
        if (thrown instanceof InvalidPathException invalid) {
            // Windows forbids characters such as ':' and '?'. The text itself may be a misplaced secret.
            return Optional.of(new CommandFailed(
                    ExitCode.USAGE,
                    "an argument or setting is not a file name on this system (" + invalid.getReason()
                            + "); correct it",
                    invalid));
        }
        if (thrown instanceof NotReady) {
            return Optional.of(new CommandFailed(ExitCode.NOT_READY, String.valueOf(thrown.getMessage()), thrown)
                    .because("timed-out"));
        }
        if (thrown instanceof InvalidSpec) {
            return Optional.of(new CommandFailed(ExitCode.USAGE, String.valueOf(thrown.getMessage()), thrown));
        }
        Optional<String> reason = Optional.empty();
        if (thrown instanceof StartFailed) {
            reason = Optional.ofNullable(thrown.getMessage());
        } else if (thrown instanceof Exception exception) {
            reason = FileFailure.ofMachine(exception);
        }
        return reason.map(words -> new CommandFailed(ExitCode.FAILED, words, thrown));
    }

    /**
     * The values of a command that may be secrets, from all sources.
     *
     * @param isUsage whether a value was not understood, so that it need not be the key or id that it should be
     */
    private static List<String> values(CommandLine command, boolean isUsage) {
        List<String> values = new ArrayList<>();
        for (ArgSpec argument : command.getCommandSpec().args()) {
            Object value = argument.getValue();
            List<Object> all = new ArrayList<>(argument.originalStringValues());
            if (value != null) {
                all.addAll(value instanceof Collection<?> several ? several : List.of(value));
            }
            boolean mayBeId = !isUsage && !argument.paramLabel().matches(FILE_LABEL);
            all.stream()
                    .map(String::valueOf)
                    .filter(text -> !mayBeId || !text.matches(HEX))
                    .forEach(values::add);
        }
        return values;
    }

    /**
     * Prints one line for a wrong argument, and the whole help only if a subcommand is missing. A misspelt required
     * option is reported as unknown rather than as missing.
     *
     * @param arguments with the content of files of arguments
     */
    public static int ofUsage(ParameterException error, List<String> arguments) {
        CommandLine command = error.getCommandLine();
        PrintWriter err = command.getErr();
        List<String> given = new ArrayList<>(arguments);
        Optional.ofNullable(error.getValue()).ifPresent(given::add);
        SecretArguments secrets = new SecretArguments(given);
        boolean isJson = arguments.stream().anyMatch(Failures::isJsonOn) || isJsonSet(command, arguments);
        if (error.getCause() instanceof CommandFailed failure) {
            return print(failure, "", err, secrets, isJson);
        }

        List<String> unmatched = error instanceof UnmatchedArgumentException unknown
                ? unknown.getUnmatched()
                : error instanceof MissingParameterException ? command.getUnmatchedArguments() : List.of();
        String sentence =
                secrets.hideIn(unmatched.isEmpty() ? String.valueOf(error.getMessage()) : unknown(command, unmatched));
        err.println("kindling: " + sentence + secrets.hideIn(OptionOrigin.origins(error, arguments)));
        if (unmatched.isEmpty() && command.getCommandSpec().args().stream().allMatch(Failures::isHelp)) {
            command.usage(err);
        } else if (unmatched.isEmpty()
                || !new UnmatchedArgumentException(command, List.of(name(unmatched))).printSuggestions(err)) {
            err.println("help: " + command.getCommandSpec().qualifiedName() + " --help");
        }
        if (isJson) {
            err.println(new CommandFailed(ExitCode.USAGE, sentence).json(sentence));
        }
        err.flush();
        return ExitCode.USAGE.code();
    }

    /** Repeats only names of options, commands and files. Rationale: any other word may be a passphrase. */
    private static String unknown(CommandLine command, List<String> unmatched) {
        String name = name(unmatched);
        if (name.matches(OPTION_NAME)) {
            return "Unknown option: '" + name + "'";
        }
        if (!command.getSubcommands().isEmpty() && name.matches(COMMAND_NAME)) {
            return "Unknown command: '" + name + "'";
        }
        String first = unmatched.get(0);
        if (first.startsWith("@")) {
            return "'" + first + "' is not a readable file with options of '"
                    + command.getCommandSpec().qualifiedName() + "'";
        }
        if (new File(first).exists()) {
            return "Unexpected argument: '" + first + "'";
        }
        return (unmatched.size() == 1 ? "1 argument" : unmatched.size() + " arguments")
                + " too many (not repeated here, in case of a secret); put a value with blanks in quotation marks,"
                + " and the name of its option before it";
    }

    private static String name(List<String> unmatched) {
        return unmatched.get(0).split("=", 2)[0];
    }

    private static boolean isHelp(ArgSpec argument) {
        return argument instanceof OptionSpec option && (option.usageHelp() || option.versionHelp());
    }

    /** Whether the settings demand JSON of a command whose arguments could not be parsed. */
    private static boolean isJsonSet(CommandLine command, List<String> arguments) {
        OptionSpec option = command.getCommandSpec().findOption(JSON);
        return option != null
                && !arguments.contains(JSON + "=false")
                && Settings.isOn(Settings.of(command.getCommandSpec()).defaultValue(option));
    }

    private static boolean isJsonOn(String argument) {
        return argument.equals(JSON) || (argument.startsWith(JSON) && argument.equalsIgnoreCase(JSON + "=true"));
    }

    private static boolean isJson(CommandLine command) {
        OptionSpec option = command.getCommandSpec().findOption(JSON);
        return option != null && Boolean.TRUE.equals(option.getValue());
    }
}

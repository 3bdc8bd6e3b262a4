package org.kindling.cli.release;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.kindling.cli.support.ExitCode;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Range;

/** Commands and exit codes. Each form that a command accepts is one promise, so that accepting more breaks none. */
final class CommandSurface {
    /** Stands for any greater number too. */
    private static final int VALUES_MAX = 3;

    private static final int REQUIRED_MAX = 3;

    private CommandSurface() {}

    static Surface describe(CommandLine root) {
        Surface surface = new Surface();
        for (ExitCode code : ExitCode.values()) {
            surface.add("exit codes", code.code() + " " + code);
        }
        add(surface, "kindling", root);
        return surface;
    }

    private static void add(Surface surface, String name, CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        surface.addAll(name, List.of());
        for (OptionSpec option : spec.options()) {
            for (String optionName : option.names()) {
                counts(option.arity()).forEach(count -> surface.add(name, optionName + " VALUE".repeat(count)));
                if (option.isMultiValue()) {
                    surface.add(name, optionName + " repeated");
                }
                if (option.completionCandidates() != null) {
                    option.completionCandidates().forEach(value -> surface.add(name, optionName + "=" + value));
                }
            }
        }
        addRequired(surface, name, spec);
        List<PositionalParamSpec> parameters = spec.positionalParameters();
        int least = parameters.stream().mapToInt(each -> each.arity().min()).sum();
        int most = parameters.stream()
                .mapToInt(each -> each.isMultiValue() ? VALUES_MAX : 1)
                .sum();
        IntStream.rangeClosed(least, most).forEach(count -> surface.add(name, "arguments: " + count));
        command.getSubcommands().forEach((word, child) -> add(surface, name + " " + word, child));
    }

    /** Promises the number of required options as an upper bound. */
    private static void addRequired(Surface surface, String name, CommandSpec spec) {
        long required = spec.options().stream()
                .filter(option -> option.required() && option.group() == null)
                .count();
        LongStream.range(required, REQUIRED_MAX)
                .forEach(most -> surface.add(name, "required options: at most " + most));
    }

    private static IntStream counts(Range arity) {
        return IntStream.rangeClosed(arity.min(), Math.min(arity.max(), VALUES_MAX));
    }
}

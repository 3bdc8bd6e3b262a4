package org.kindling.cli;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Builds the part of the command tree that a command line needs.
 *
 * <p>Rationale: picocli builds a command with all its subcommands, and loads the type of every field and parameter,
 * which takes longer than most commands run. Here the command that the first words name is built, and a group above it
 * is an <em>outline</em>: its name and texts, without options. If the words name no subcommand of a group, all of them
 * are outlines, which suffice for its help and for suggestions.
 */
final class CommandTree {
    private static final List<List<String>> VERSION = List.of(List.of("--version"), List.of("-V"));

    private CommandTree() {}

    static void addAll(CommandLine root) {
        for (TopCommand command : TopCommand.installed()) {
            root.addSubcommand(command.type());
        }
    }

    /** Adds the commands with which these words have the same effect as with all commands. */
    static void addFor(CommandLine root, List<String> words) {
        Optional<TopCommand> named = words.isEmpty() ? Optional.empty() : TopCommand.named(words.get(0));
        if (named.isEmpty()) {
            if (!VERSION.contains(words)) {
                addUnnamed(root, topCommands(), words);
            }
        } else if (named.get().readsAllCommands()) {
            addAll(root);
        } else if (named.get() == TopCommand.HELP) {
            addForHelp(root, rest(words));
        } else {
            root.addSubcommand(build(named.get().type(), rest(words)));
        }
    }

    private static void addForHelp(CommandLine root, List<String> topic) {
        if (topic.stream().anyMatch(word -> word.startsWith("@") || word.startsWith("-"))) {
            addAll(root);
            return;
        }
        for (TopCommand command : TopCommand.installed()) {
            boolean isTopic = !topic.isEmpty() && command.word().equals(topic.get(0));
            if (isTopic || command == TopCommand.HELP) {
                root.addSubcommand(build(command.type(), isTopic ? rest(topic) : List.of()));
            } else {
                root.addSubcommand(outline(command.type()));
            }
        }
    }

    /**
     * @param command a class or a method with {@link Command}
     * @param words those after its name
     */
    private static CommandLine build(AnnotatedElement command, List<String> words) {
        if (!(command instanceof Class<?> type) || hasFields(type)) {
            return new CommandLine(command);
        }
        CommandLine group = outline(type);
        group.getCommandSpec().mixinStandardHelpOptions(annotation(type).mixinStandardHelpOptions());
        List<AnnotatedElement> subcommands =
                new ArrayList<>(List.of(annotation(type).subcommands()));
        subcommands.addAll(CommandLine.getCommandMethods(type, null));
        for (AnnotatedElement subcommand : subcommands) {
            if (!words.isEmpty() && isNamed(subcommand, words.get(0))) {
                return group.addSubcommand(build(subcommand, rest(words)));
            }
        }
        addUnnamed(group, subcommands, words);
        return group;
    }

    /** A subcommand may still be named later: after an option, or in a file of arguments. */
    private static void addUnnamed(
            CommandLine group, List<? extends AnnotatedElement> subcommands, List<String> words) {
        boolean hasFile = words.stream().anyMatch(word -> word.startsWith("@"));
        boolean mayBeNamed = hasFile
                || subcommands.stream().anyMatch(command -> words.stream().anyMatch(word -> isNamed(command, word)));
        for (AnnotatedElement subcommand : subcommands) {
            group.addSubcommand(mayBeNamed ? new CommandLine(subcommand) : outline(subcommand));
        }
    }

    private static CommandLine outline(AnnotatedElement command) {
        CommandSpec spec =
                command instanceof Method ? CommandSpec.create() : CommandSpec.wrapWithoutInspection(command);
        spec.updateCommandAttributes(annotation(command), CommandLine.defaultFactory());
        return new CommandLine(spec);
    }

    /** A class with fields has options of its own, which only picocli can read and fill. */
    private static boolean hasFields(Class<?> type) {
        for (Field field : type.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                return true;
            }
        }
        return type.getSuperclass() != Object.class;
    }

    private static boolean isNamed(AnnotatedElement command, String word) {
        Command annotation = annotation(command);
        return annotation.name().equals(word) || List.of(annotation.aliases()).contains(word);
    }

    private static Command annotation(AnnotatedElement command) {
        return Objects.requireNonNull(command.getAnnotation(Command.class));
    }

    private static List<Class<?>> topCommands() {
        return TopCommand.installed().stream().<Class<?>>map(TopCommand::type).toList();
    }

    private static List<String> rest(List<String> words) {
        return words.subList(1, words.size());
    }
}

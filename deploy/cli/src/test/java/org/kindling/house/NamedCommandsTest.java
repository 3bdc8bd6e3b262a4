package org.kindling.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.cli.Main;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Every command and option that a message or a page of the product names exists. */
final class NamedCommandsTest {
    /** Group: the words after the program, up to the end of the phrase or to the next command. */
    private static final Pattern COMMAND = Pattern.compile(
            "(?<![\\w/.-])kindling ([a-z](?:(?!kindling |[.,:] | (?:or|and|then|with) | {2})[^'`\";()<\\n])*)");

    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--[a-z][a-z-]*[a-z]\\b(?![-…])");

    /** Where the word is the name of the product, and a sentence goes on. */
    private static final Set<String> NO_COMMANDS =
            Set.of("reads", "that", "is", "does", "cannot", "port", "program", "puede", "peut", "zeigen");

    private static final CommandSpec ROOT = Main.commandLine().getCommandSpec();
    private static final Set<String> ALL_OPTIONS =
            tree(ROOT).flatMap(NamedCommandsTest::options).collect(Collectors.toSet());

    @Test
    void messagesNameOnlyWhatExists() {
        assertThat(SourceTree.read().stream().filter(SourceFile::isMain).flatMap(NamedCommandsTest::unknownIn))
                .isEmpty();
    }

    @Test
    void aMissingCommandAndAnOptionOfAnotherCommandAreFound() {
        String source = """
                class A {
                    String a = "run: kindling status --data " + path + (all ? " --json" : " --mine");
                    String b = "see 'kindling wallet pay', or kindling repair; add --no-such-option";
                    String c = "kindling wallet send " + file + " --to Anna=1, or start it with --mine";
                }
                """;

        assertThat(unknownIn(new SourceFile("A.java", source)))
                .containsExactlyInAnyOrder(
                        "A.java: kindling status --mine",
                        "A.java: kindling wallet pay",
                        "A.java: kindling repair",
                        "A.java: --no-such-option");
    }

    private static Stream<String> unknownIn(SourceFile file) {
        List<String> texts = file.isJava() ? file.outline().texts() : List.of(file.text());
        List<String> unknown = new ArrayList<>();
        for (String text : texts) {
            COMMAND.matcher(text).results().forEach(line -> unknown.addAll(unknownIn(line.group(1))));
            // Pages have variables of this form, and the benchmarks also start other programs.
            if (file.isJava() && !file.path().startsWith("deploy/bench/")) {
                named(text).filter(option -> !ALL_OPTIONS.contains(option)).forEach(unknown::add);
            }
        }
        return unknown.stream().map(name -> file.path() + ": " + name);
    }

    private static List<String> unknownIn(String line) {
        CommandSpec command = ROOT;
        for (String word : line.replaceFirst("\\.$", "").split(" ", -1)) {
            CommandLine subcommand = command.subcommands().get(word);
            if (subcommand != null) {
                command = subcommand.getCommandSpec();
            } else if (isGroup(command) && word.matches("[a-z-]*[a-z]") && !word.startsWith("--")) {
                return NO_COMMANDS.contains(word) ? List.of() : List.of(command.qualifiedName() + " " + word);
            } else {
                break;
            }
        }
        CommandSpec found = command;
        Set<String> own = (isGroup(found) ? tree(found) : Stream.of(found))
                .flatMap(NamedCommandsTest::options)
                .collect(Collectors.toSet());
        return named(line)
                .filter(option -> !own.contains(option))
                .map(option -> found.qualifiedName() + " " + option)
                .toList();
    }

    private static boolean isGroup(CommandSpec command) {
        return !command.subcommands().isEmpty();
    }

    private static Stream<String> named(String text) {
        return OPTION.matcher(text).results().map(MatchResult::group);
    }

    private static Stream<String> options(CommandSpec command) {
        return Stream.concat(command.optionsMap().keySet().stream(), command.negatedOptionsMap().keySet().stream());
    }

    private static Stream<CommandSpec> tree(CommandSpec command) {
        return Stream.concat(
                Stream.of(command),
                command.subcommands().values().stream().distinct().flatMap(sub -> tree(sub.getCommandSpec())));
    }
}

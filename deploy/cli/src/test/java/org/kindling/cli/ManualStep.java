package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command of a {@code console} block, with the lines below it.
 *
 * <p>Each line must be a whole line of the output, in any order. {@code …} stands for any text. Ids, addresses, dates,
 * times, heights, ports and the widths of columns may differ. A comment such as {@code # exit code 3} expects that.
 *
 * @param outputLine index of the page's line after the command
 */
public record ManualStep(String command, List<String> output, int outputLine, int indent) {
    static final Path DOCS = Path.of("../../docs");

    private static final Pattern EXIT_CODE = Pattern.compile("#.*exit code (\\d)");
    private static final Pattern VARYING = Pattern.compile(String.join(
            "|",
            "\\bkd1\\w+…?",
            "\\b[0-9a-f]{8,}\\b(?!\\.\\d)…?",
            "\\d{4}-\\d\\d-\\d\\d([T ]\\d\\d:\\d\\d(:[\\d.]+)?Z?)?",
            "(?<=block |height |127\\.0\\.0\\.1:)\\d+",
            "\\d+(?= deep)"));

    /** The first command of a page that contains this text, for a test that runs it in its own way. */
    public static ManualStep find(String page, String text) throws IOException {
        return read(page).stream()
                .filter(step -> step.command().contains(text))
                .findFirst()
                .orElseThrow(() -> new AssertionError(page + " shows no command with '" + text + "'"));
    }

    static List<ManualStep> read(String page) throws IOException {
        return read(Files.readAllLines(DOCS.resolve(page)), List.of());
    }

    /** @param sections headings of the second level; none for the whole page */
    static List<ManualStep> read(List<String> page, List<String> sections) {
        List<ManualStep> steps = new ArrayList<>();
        boolean isChosen = sections.isEmpty();
        boolean isConsole = false;
        int next = 0;
        while (next < page.size()) {
            String line = page.get(next++);
            if (line.startsWith("## ")) {
                isChosen = sections.isEmpty() || sections.contains(line.substring(3));
            } else if (line.strip().startsWith("```")) {
                isConsole = line.strip().equals("```console");
            } else if (isChosen && isConsole && line.strip().startsWith("$ ")) {
                String command = Tutorial.withoutPrompt(line.strip());
                while (command.endsWith("\\")) {
                    command = command.substring(0, command.length() - 1)
                            + page.get(next++).strip();
                }
                List<String> output = page.stream()
                        .skip(next)
                        .map(String::strip)
                        .takeWhile(text -> !text.startsWith("$ ") && !text.startsWith("```"))
                        .toList();
                steps.add(new ManualStep(command, output, next, line.indexOf('$')));
            }
        }
        return steps;
    }

    int exitCode() {
        Matcher comment = EXIT_CODE.matcher(command);
        return comment.find() ? Integer.parseInt(comment.group(1)) : 0;
    }

    public void assertPrinted(String printed) {
        assertThat(missingIn(printed))
                .as("lines of the manual that '%s' has not printed; it printed%n%s", command, printed)
                .isEmpty();
    }

    List<String> missingIn(String printed) {
        List<String> lines = printed.lines().map(ManualStep::steady).toList();
        return output.stream()
                .filter(line -> !line.isEmpty()
                        && lines.stream().noneMatch(pattern(line).asMatchPredicate()))
                .toList();
    }

    /** @param shift lines that the page has gained above this step */
    void rewrite(List<String> page, int shift, String printed) {
        List<String> place = page.subList(outputLine + shift, outputLine + shift + output.size());
        place.clear();
        printed.replaceAll("\\b([0-9a-f]{8})[0-9a-f]{12,}", "$1…")
                .replaceAll("\\b(kd1\\w{7})\\w+", "$1…")
                .replaceAll("(kindling[\\w-]*:|#\\w+=)\\S{20,}", "$1…")
                .lines()
                .forEach(line -> place.add((" ".repeat(indent) + line).stripTrailing()));
    }

    private static Pattern pattern(String line) {
        return Pattern.compile(
                Stream.of(steady(line).split("…", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
    }

    private static String steady(String line) {
        return VARYING.matcher(line).replaceAll("#").replaceAll("\\s+", " ").strip();
    }
}

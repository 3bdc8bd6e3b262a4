package org.kindling.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One section of {@code docs/tutorials.md}: commands, each on the machine that was named last, by its address or in
 * bold.
 *
 * @param machines addresses or names, in the order in which they appear
 */
record Tutorial(List<String> machines, List<Step> steps) {
    private static final Path PAGE = Path.of("../../docs/tutorials.md");
    private static final Pattern MACHINE = Pattern.compile("\\b[0-9]{1,3}(\\.[0-9]{1,3}){3}\\b|\\*\\*On [^*]+\\*\\*");
    private static final Pattern WORD = Pattern.compile("\"[^\"]*\"|\\S+");
    private static final String PROGRAM = "kindling ";

    /** @param words of the command, without its name */
    record Step(int machine, List<String> words, List<String> output) {
        List<String> missingIn(String printed) {
            return new ManualStep("", output, 0, 0).missingIn(printed);
        }
    }

    /** A line without the prompt that commands have where their output follows. */
    static String withoutPrompt(String line) {
        return line.replaceFirst("^\\$ ", "");
    }

    /** The words of a command, without its name and its comment. */
    static List<String> words(String line) {
        return WORD.matcher(line.substring(PROGRAM.length()).replaceFirst(" +#.*", ""))
                .results()
                .map(word -> word.group().replace("\"", ""))
                .toList();
    }

    static Tutorial read(String title) throws IOException {
        List<String> machines = new ArrayList<>();
        List<Step> steps = new ArrayList<>();
        int machine = -1;
        boolean isHere = false;
        boolean isCode = false;
        for (String line : Files.readAllLines(PAGE).stream().map(String::strip).toList()) {
            if (line.startsWith("## ")) {
                isHere = line.equals("## " + title);
            } else if (line.startsWith("```")) {
                isCode = !isCode;
            } else if (isHere && isCode && withoutPrompt(line).startsWith(PROGRAM)) {
                steps.add(new Step(machine, words(withoutPrompt(line)), new ArrayList<>()));
            } else if (isHere && isCode) {
                steps.get(steps.size() - 1).output().add(line);
            } else if (isHere) {
                Matcher name = MACHINE.matcher(line);
                while (name.find()) {
                    if (!machines.contains(name.group())) {
                        machines.add(name.group());
                    }
                    machine = machines.indexOf(name.group());
                }
            }
        }
        return new Tutorial(machines, steps);
    }
}

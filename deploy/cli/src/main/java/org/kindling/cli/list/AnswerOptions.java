package org.kindling.cli.list;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.club.BankAnswer.Choice;
import org.kindling.club.BankMatching;
import org.kindling.club.BankMatching.Reply;
import picocli.CommandLine.Option;

/** The answers to the questions of {@code import deposits}. */
final class AnswerOptions {
    private static final String NONE = "none";

    @Option(
            names = "--same",
            paramLabel = "LINE[=ID]",
            split = ",",
            description = "Lines that are earlier bookings, such as 4=ID,9=ID+ID; remembered.")
    private List<String> same = new ArrayList<>();

    @Option(names = "--new", paramLabel = "LINE", split = ",", description = "Lines that are no earlier booking.")
    private List<String> distinct = new ArrayList<>();

    @Option(
            names = "--imported",
            paramLabel = "LINE",
            split = ",",
            description = "Lines that an import has booked or reversed before a fork; remembered.")
    private List<String> imported = new ArrayList<>();

    @Option(names = "--ignore", paramLabel = "LINE", split = ",", description = "Lines of no member; remembered.")
    private List<String> ignored = new ArrayList<>();

    @Option(
            names = "--not-bank",
            paramLabel = "ID",
            split = ",",
            description = "Bookings by hand that are cash or corrected mistakes, or 'all' that are left; remembered.")
    private List<String> notBank = new ArrayList<>();

    @Option(
            names = "--not-here",
            paramLabel = "ID",
            split = ",",
            description = "Bookings that are in no row of this file, or 'all' that were made by hand.")
    private List<String> notHere = new ArrayList<>();

    @Option(
            names = "--offset",
            paramLabel = "ID",
            split = ",",
            description =
                    "Corrected bookings that this --journal offsets in place of another; remembered. Or 'none' from before a fork.")
    private List<String> offset = new ArrayList<>();

    @Option(
            names = "--reconcile",
            description =
                    "Book no row while a booking by hand is unexplained, whatever its amount (default: on a terminal, or with an answer or --journal).")
    private boolean isStrict;

    /** @param isAttended whether anything else tells that no script of a34d8bc runs the command */
    BankMatching.Wish wish(boolean isAttended) {
        boolean hasAnswer = !Stream.of(same, distinct, imported, ignored, notBank, notHere, offset)
                .allMatch(List::isEmpty);
        return new BankMatching.Wish(
                names(notBank),
                names(notHere),
                names(offset.stream().filter(name -> !name.equals(NONE)).toList()),
                isStrict || isAttended || hasAnswer);
    }

    /** Commands print the whole id of a booking, and the preview its start. */
    private static List<String> names(List<String> ids) {
        return ids.stream()
                .map(id -> id.replaceFirst("^([0-9a-f]{12})[0-9a-f]{52}$", "$1"))
                .toList();
    }

    boolean deniesEarlierOffsets() {
        return offset.contains(NONE);
    }

    /** @param lines those that are transfers */
    Map<String, Reply> byLine(Set<String> lines) {
        Map<String, Reply> replies = new HashMap<>();
        Map.of(Choice.SAME, same, Choice.NEW, distinct, Choice.IMPORTED, imported, Choice.IGNORED, ignored)
                .forEach((choice, texts) -> texts.forEach(text -> {
                    List<String> words = choice == Choice.SAME ? List.of(text.split("[=+]", -1)) : List.of(text);
                    String line = words.get(0);
                    Reply reply = new Reply(choice, names(words.subList(1, words.size())));
                    if (!lines.contains(line)
                            || !replies.computeIfAbsent(line, any -> reply).equals(reply)) {
                        throw new CommandFailed(
                                ExitCode.USAGE,
                                "line '" + line
                                        + (lines.contains(line)
                                                ? "' has two answers"
                                                : "' has an answer, and is no transfer")
                                        + "; nothing was changed");
                    }
                }));
        return replies;
    }
}

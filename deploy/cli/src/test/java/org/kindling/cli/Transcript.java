package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Command lines of a {@link TestNetwork}, each followed by what it must print.
 *
 * <pre>{@code
 * $ wallet new ~/anna.wallet           runs without a peer
 * me$ member list                      runs with the peer "me"
 * out: Anna … member                   stdout has these parts, in this order
 * no out: Ben                          and lacks this one
 * admin@me$ member revoke Ben          runs with the founder's key
 * exit: 2                              without this line the exit code is 0
 * err: no member                       as "out", for stderr
 * }</pre>
 */
final class Transcript {
    private static final Pattern COMMAND = Pattern.compile("(admin@)?([\\w-]*)\\$ (.+)");
    private static final Pattern EXPECTATION = Pattern.compile("(no )?(out|err): (.+)");
    private static final String EXIT = "exit: ";

    private Transcript() {}

    static void play(TestNetwork network, String transcript, Object... values) {
        int used = 0;
        for (String step : transcript.strip().split("\\R+(?=" + COMMAND.pattern() + ")", -1)) {
            List<String> lines = step.lines().toList();
            Matcher command = matched(COMMAND, lines.get(0));
            int first = used;
            used += lines.get(0).split("%s", -1).length - 1;
            assertThat(values).as("values for %s", step).hasSizeGreaterThanOrEqualTo(used);
            check(step, run(network, command, Arrays.copyOfRange(values, first, used)), lines.subList(1, lines.size()));
        }
        assertThat(values).as("values").hasSize(used);
    }

    private static CommandOutput run(TestNetwork network, Matcher command, Object[] values) {
        if (command.group(2).isEmpty()) {
            return network.run(command.group(3), values);
        }
        TestPeer peer = network.peer(command.group(2));
        return command.group(1) == null ? peer.run(command.group(3), values) : peer.admin(command.group(3), values);
    }

    private static void check(String step, CommandOutput output, List<String> expectations) {
        int exitCode = 0;
        for (String line : expectations) {
            if (line.startsWith(EXIT)) {
                exitCode = Integer.parseInt(line.substring(EXIT.length()));
                continue;
            }
            Matcher expected = matched(EXPECTATION, line);
            String printed = expected.group(2).equals("out") ? output.out() : output.err();
            String[] parts = expected.group(3).split(" … ", -1);
            if (expected.group(1) == null) {
                assertThat(printed).as("%s%n%s", step, output).containsSubsequence(parts);
            } else {
                assertThat(printed).as("%s%n%s", step, output).doesNotContain(parts);
            }
        }
        assertThat(output.exitCode()).as("%s%n%s", step, output).isEqualTo(exitCode);
    }

    private static Matcher matched(Pattern pattern, String line) {
        Matcher matcher = pattern.matcher(line);
        assertThat(matcher.matches()).as("'%s' has the form %s", line, pattern).isTrue();
        return matcher;
    }
}

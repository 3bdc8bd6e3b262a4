package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/** The case of the README, as its tutorial has it, with a phone. All listeners are moved to loopback. */
@Tag("ui")
final class PhoneTutorialIT {
    private static final String TITLE = "A club with phones";

    @TempDir
    private Path directory;

    @AutoClose
    private final BrowserPage browser = new BrowserPage();

    private final List<Kindling> running = new ArrayList<>();

    @AfterEach
    void stop() {
        running.forEach(Kindling::close);
    }

    @Test
    void annaJoinsIsRefundedAndPaysHerDuesAndBenJoinsWithHisComputer() throws Exception {
        List<List<String>> commands =
                Tutorial.read(TITLE).steps().stream().map(Tutorial.Step::words).toList();

        Iterator<List<String>> steps = commands.iterator();

        serve(steps.next(), "0.0.0.0:8080", "127.0.0.1:" + FreePort.take());
        Phone anna = new Phone(browser.phone(ColorScheme.LIGHT)).join(found("http\\S+#join=\\S+", run(steps.next())));
        run(steps.next());
        anna.hasBalance("25.50 EUR");
        anna.preparePayment("club", "10", "");
        anna.tap("Pay 10.00 EUR");
        anna.isFinal("To club");

        assertThat(run(steps.next())).contains("Anna", "10.00");
        assertThat(run(steps.next())).contains("15.50 EUR");
        String invitation = found("kindling:[\\w-]+", run(steps.next()));
        serve(steps.next(), "kindling:…", invitation);
        Patience.until("Ben is a member", () -> run(List.of("member", "list")).contains("Ben"));
        assertThat(steps.hasNext()).isFalse();
        assertThat(browser.complaints()).isEmpty();
    }

    private void serve(List<String> command, String placeholder, String value) throws Exception {
        List<String> words = new ArrayList<>(command);
        words.set(words.indexOf(placeholder), value);
        words.addAll(List.of("--listen", "127.0.0.1:0", "--json"));
        Kindling peer = InJvm.start(directory, words.toArray(String[]::new));
        running.add(peer);
        peer.ready();
    }

    private String run(List<String> command) throws Exception {
        Kindling.Said said =
                InJvm.start(directory, command.toArray(String[]::new)).end();
        assertThat(said.exitCode()).as(said.line() + ": " + said.err()).isZero();
        return said.out();
    }

    private static String found(String pattern, String text) {
        assertThat(text).containsPattern(pattern);
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }
}

package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.kindling.tracker.Patience;

/**
 * Runs the {@code console} blocks of the manual in one directory, and compares their output as {@link ManualStep} says.
 *
 * <p>{@code $ cat FILE} writes the file that it shows. Services keep running until {@link #stop} or {@link #close}. A
 * command that only reads is repeated until it prints the page's lines. With {@code -Dkindling.manual=write}, output
 * that differs is replaced in the page; write {@code ?} below a new command.
 */
final class Manual implements AutoCloseable {
    private static final Path DOCS = Path.of("../../docs");
    private static final boolean IS_WRITING = "write".equals(System.getProperty("kindling.manual"));
    private static final List<String> SERVICES = List.of("init", "peer", "join", "tracker", "host", "up");
    private static final Pattern READING = Pattern.compile(
            "kindling ((status|doctor|tx|statement|\\w+ (list|balance|history|keys))( .*)?|treasury( --.*)?)");

    private final Path directory;
    private final Map<String, String> replacements = new LinkedHashMap<>();
    private final Map<String, Pattern> placeholders = new HashMap<>();
    private final Map<String, String> values = new HashMap<>();
    private final List<Map.Entry<String, Action>> preparations = new ArrayList<>();
    private final List<String> processes = new ArrayList<>();
    private final List<Map.Entry<String, Kindling>> services = new ArrayList<>();

    /** What a page describes only in words. */
    @FunctionalInterface
    interface Action {
        void run() throws Exception;
    }

    Manual(Path directory) {
        this.directory = directory;
        placeholder("kindling:…", "(kindling:\\S{20,})");
    }

    /** Commands get the actual text, such as an address on loopback, and their output gets the written one back. */
    Manual replace(String written, String actual) {
        replacements.put(written, actual);
        return this;
    }

    /** This word of a command stands for the first group of the expression, in the latest output that had a match. */
    Manual placeholder(String word, String expression) {
        placeholders.put(word, Pattern.compile(expression));
        return this;
    }

    /** Runs the action before each command that contains this text. */
    Manual before(String text, Action action) {
        preparations.add(Map.entry(text, action));
        return this;
    }

    /** Commands that contain this text get a process, as the target of {@code kindling stop} must. */
    Manual inProcess(String text) {
        processes.add(text);
        return this;
    }

    /** Runs a page of {@code docs}, or only its sections with these {@code ##} headings, in the order of the page. */
    void play(String page, String... sections) throws Exception {
        List<String> lines = new ArrayList<>(Files.readAllLines(DOCS.resolve(page)));
        List<ManualStep> steps = ManualStep.read(lines, List.of(sections));
        assertThat(steps).as("commands of %s %s", page, List.of(sections)).isNotEmpty();
        int length = lines.size();
        for (ManualStep step : steps) {
            String printed = run(step);
            if (!IS_WRITING) {
                assertThat(step.missingIn(printed))
                        .as("lines of %s that '%s' has not printed; it printed%n%s", page, step.command(), printed)
                        .isEmpty();
            } else if (!step.missingIn(printed).isEmpty()) {
                step.rewrite(lines, lines.size() - length, printed);
                Files.write(DOCS.resolve(page), lines);
            }
        }
    }

    /** Runs a command that no page shows, given without {@code kindling}, and returns stdout and stderr. */
    String run(String command) throws Exception {
        return run(new ManualStep("kindling " + command, List.of(), 0, 0));
    }

    /** Ends the services whose commands contain this text. */
    void stop(String text) {
        services.stream()
                .filter(service -> service.getKey().contains(text))
                .forEach(service -> service.getValue().close());
    }

    @Override
    public void close() {
        stop("");
    }

    private String run(ManualStep step) throws Exception {
        for (Map.Entry<String, Action> preparation : List.copyOf(preparations)) {
            if (step.command().contains(preparation.getKey())) {
                preparation.getValue().run();
            }
        }
        if (step.command().startsWith("cat ")) {
            String content = String.join("\n", step.output()) + "\n";
            Files.writeString(directory.resolve(step.command().substring("cat ".length())), actual(content));
            return content;
        }
        assertThat(step.command()).startsWith("kindling ");
        List<String> words = new ArrayList<>(Tutorial.words(actual(step.command())));
        words.replaceAll(word -> values.getOrDefault(word, word));
        if (SERVICES.contains(words.get(0)) && !words.contains("--then-stop") && !words.contains("networks")) {
            return serve(step, words);
        }
        return READING.matcher(step.command()).matches()
                ? await(step, Duration.ofMillis(300), () -> execute(step, words))
                : execute(step, words);
    }

    private String execute(ManualStep step, List<String> words) throws Exception {
        Kindling command = start(step, words);
        Kindling.Said said = command.end();
        if (IS_WRITING && said.exitCode() != step.exitCode() && !step.output().isEmpty()) {
            return written(command.screen()) + "unexpected exit code " + said.exitCode();
        }
        assertThat(said.exitCode()).as("%s", said).isEqualTo(step.exitCode());
        return written(command.screen());
    }

    /** A service is ready once it has printed the page's lines; without any, it is asked for JSON. */
    private String serve(ManualStep step, List<String> words) throws Exception {
        if (!words.contains("--listen") && !List.of("up", "host").contains(words.get(0))) {
            words.addAll(List.of("--listen", "127.0.0.1:0"));
        }
        if (step.output().isEmpty()) {
            words.add("--json");
        }
        Kindling service = start(step, words);
        services.add(0, Map.entry(step.command(), service));
        if (step.output().isEmpty()) {
            service.ready();
        }
        return await(step, Duration.ofSeconds(20), () -> written(service.screen()));
    }

    private Kindling start(ManualStep step, List<String> words) throws IOException {
        String[] line = words.toArray(String[]::new);
        if (processes.stream().anyMatch(step.command()::contains)) {
            return Kindling.start(directory, Map.of("KINDLING_MAP_PORT", "false"), line);
        }
        return words.contains("--json") ? InJvm.start(directory, line) : InJvm.startWithOneOutput(directory, line);
    }

    /** Returns the output that has the page's lines, or the last one, so that a failure shows it. */
    private static String await(ManualStep step, Duration whenWriting, Callable<String> look) throws Exception {
        long end = System.nanoTime() + (IS_WRITING ? whenWriting : Duration.ofSeconds(100)).toNanos();
        AtomicReference<String> printed = new AtomicReference<>();
        Patience.until(step.command(), () -> {
            printed.set(look.call());
            return step.missingIn(printed.get()).isEmpty() || System.nanoTime() - end > 0;
        });
        return printed.get();
    }

    private String actual(String written) {
        String text = written;
        for (Map.Entry<String, String> replacement : replacements.entrySet()) {
            text = text.replace(replacement.getKey(), replacement.getValue());
        }
        return text;
    }

    /** Also notes the values of placeholders. */
    private String written(String printed) {
        placeholders.forEach((word, pattern) ->
                pattern.matcher(printed).results().findFirst().ifPresent(found -> values.put(word, found.group(1))));
        String text = printed.replace(directory + "/", "");
        for (Map.Entry<String, String> replacement : replacements.entrySet()) {
            if (!replacement.getValue().isEmpty()) {
                text = text.replace(replacement.getValue(), replacement.getKey());
            }
        }
        return text;
    }
}

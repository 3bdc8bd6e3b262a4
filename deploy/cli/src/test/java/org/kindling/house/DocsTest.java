package org.kindling.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The README and the pages in docs name only pages, headings and classes that exist. */
final class DocsTest {
    private static final int COLUMNS_MAX = 120;

    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    /** Groups: the file, which is empty within a page, and the anchor. */
    private static final Pattern RELATIVE_LINK = Pattern.compile("]\\((?!\\w+:)([^)#]*)#?([^)]*)\\)");

    private static final Pattern PAGE_IN_SOURCE = Pattern.compile("\\b(docs/[\\w/-]+\\.md)#?([\\w-]*)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");
    /** Groups: the end of a package or directory, which may be empty; a class; possibly a member. */
    private static final Pattern JAVA_NAME =
            Pattern.compile("`((?:[a-z]+[./])*)([A-Z][a-z]\\w*)(?:[.#](\\w+))?(?:\\(\\))?`");

    /** Names that look like classes, but are options of the JVM, classes of the JDK or protobuf messages. */
    private static final Set<String> OTHER_NAMES = Set.of(
            "UseSerialGC",
            "TrimNativeHeapInterval",
            "VarHandle",
            "EnvelopeMessage",
            "TrackerHeadMessage",
            "KindlingError");

    private static final List<SourceFile> TREE = SourceTree.read();
    private static final List<SourceFile> PAGES = TREE.stream()
            .filter(file -> file.path().matches("README\\.md|docs/.*\\.md"))
            .toList();

    @Test
    void theCommandsOfTheReadmeAreThoseOfTestedTutorials() throws IOException {
        assertThat(commands("README.md"))
                .isNotEmpty()
                .isSubsetOf(Stream.concat(commands("docs/tutorials.md"), commands("docs/community.md"))
                        .toList());
    }

    private static Stream<String> commands(String page) throws IOException {
        return Files.readAllLines(Path.of("../..", page)).stream()
                .map(line -> line.strip().replaceFirst("^\\$ ", ""))
                .filter(line -> line.startsWith("kindling "));
    }

    @Test
    void everyLinkHasItsTarget() {
        assertThat(inPages(DocsTest::brokenLinks)).isEmpty();
        assertThat(brokenLinks(new SourceFile("docs/api.md", "[a](gone.md) [b](#gone) [c](../README.md#kindling)")))
                .hasSize(2);
    }

    @Test
    void everyPageThatTheSourcesNameExists() {
        assertThat(TREE.stream()
                        .filter(file ->
                                !file.path().endsWith(".md") && file.text().contains("docs/"))
                        .flatMap(file -> PAGE_IN_SOURCE
                                .matcher(file.text())
                                .results()
                                .filter(link -> !exists(Path.of(link.group(1)), link.group(2)))
                                .map(link -> file.path() + " names " + link.group())))
                .isEmpty();
    }

    @Test
    void everyPageIsInTheIndex() {
        String index = pages().filter(page -> page.path().equals("docs/README.md"))
                .findFirst()
                .orElseThrow()
                .text();

        assertThat(pages().map(page -> page.path().replaceFirst("^docs/", "")))
                .filteredOn(name -> !name.equals("README.md") && !name.startsWith("decisions/"))
                .allSatisfy(name -> assertThat(index).contains("](" + name + ")"));
    }

    @Test
    void everyClassAndConstantExists() {
        Map<String, List<SourceFile>> sources = new HashMap<>();
        TREE.stream()
                .filter(SourceFile::isJava)
                .forEach(file -> file.outline()
                        .types()
                        .forEach(type -> sources.computeIfAbsent(type.name(), name -> new ArrayList<>())
                                .add(file)));

        assertThat(inPages(page -> unknownNames(page, sources))).isEmpty();
        assertThat(unknownNames(
                        new SourceFile("a.md", "`GoneClass` `Limits.GONE` `core.Limits` `boundary.Limits.standard()`"),
                        sources))
                .hasSize(3);
    }

    @Test
    void proseIsWrapped() {
        assertThat(inPages(DocsTest::tooWide)).isEmpty();
        assertThat(tooWide(new SourceFile("a.md", "word ".repeat(COLUMNS_MAX)))).hasSize(1);
    }

    @Test
    void decisionsAreNamedAfterTheirTitles() {
        assertThat(pages().filter(page -> page.path().startsWith("docs/decisions/")))
                .isNotEmpty()
                .allSatisfy(page -> assertThat(page.path())
                        .matches("docs/decisions/0*" + anchors(page).findFirst().orElseThrow() + "\\.md"));
    }

    private static Stream<SourceFile> pages() {
        return PAGES.stream();
    }

    private static List<String> inPages(Function<SourceFile, List<String>> rule) {
        return pages().flatMap(page -> rule.apply(page).stream().map(finding -> page.path() + ": " + finding))
                .toList();
    }

    private static String prose(SourceFile page) {
        return CODE_BLOCK.matcher(page.text()).replaceAll("");
    }

    private static List<String> brokenLinks(SourceFile page) {
        Path from = Path.of(page.path());
        return RELATIVE_LINK
                .matcher(prose(page))
                .results()
                .filter(link ->
                        !exists(link.group(1).isEmpty() ? from : from.resolveSibling(link.group(1)), link.group(2)))
                .map(MatchResult::group)
                .toList();
    }

    /** @param anchor empty for the file as a whole */
    private static boolean exists(Path file, String anchor) {
        if (anchor.isEmpty()) {
            return Files.exists(SourceTree.root().resolve(file));
        }
        return pages().filter(page -> Path.of(page.path()).equals(file.normalize()))
                .flatMap(DocsTest::anchors)
                .anyMatch(anchor::equals);
    }

    /** The anchors of the headings, as GitHub derives them. */
    private static Stream<String> anchors(SourceFile page) {
        return HEADING.matcher(prose(page))
                .results()
                .map(heading -> heading.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'));
    }

    /** A single capitalised word, such as the name of an HTTP header, is not taken for a class. */
    private static List<String> unknownNames(SourceFile page, Map<String, List<SourceFile>> sources) {
        return JAVA_NAME
                .matcher(prose(page))
                .results()
                .filter(name -> !name.group().matches("`[A-Z][a-z0-9]*`") && !OTHER_NAMES.contains(name.group(2)))
                .filter(name -> sources.getOrDefault(name.group(2), List.of()).stream()
                        .noneMatch(source -> declares(source, name)))
                .map(MatchResult::group)
                .toList();
    }

    private static boolean declares(SourceFile source, MatchResult name) {
        return (source.directory() + "/").endsWith(name.group(1).replace('.', '/'))
                && (name.group(3) == null || source.text().contains(name.group(3)));
    }

    /** Rows of tables and pictures cannot be wrapped. */
    private static List<String> tooWide(SourceFile page) {
        return prose(page)
                .lines()
                .filter(line -> !line.startsWith("|") && !line.startsWith("!["))
                .filter(line -> line.codePointCount(0, line.length()) > COLUMNS_MAX)
                .toList();
    }
}

package org.kindling.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The unit tests of the source tree itself. */
final class TidyTest {

    /**
     * What is tolerated, word for word as a rule reports it. Only ever shortened: what has been put right must be
     * struck off.
     */
    private static final Set<String> TOLERATED = Set.of();

    private static final int METHOD_LINES_MAX = 60;
    private static final int COMMENT_COLUMNS_MAX = 120;
    private static final double PERSON_WORDS_PER_1000_MAX = 1;

    private static final String NO_NAME = "Manager|Helpers?|Utils?|Utilities|Impl|Abstract|Base|Data|Processor";
    /** First or last word of a name; {@code InfoHash} is BitTorrent's own word, so Info counts only at the end. */
    private static final Pattern NAMELESS =
            Pattern.compile("(" + NO_NAME + ")([A-Z].*)?|.*[a-z0-9](" + NO_NAME + "|Info)");

    private static final Pattern WORD = Pattern.compile("[A-Za-z']+");
    /** Comments describe components, not persons. */
    private static final Pattern PERSON = Pattern.compile(
            "(?i)\\b(whoever|whomever|whom|nobody|somebody|everybody|anybody|someone|everyone|anyone|he|him|his|himself|she|her)\\b");

    private static final Pattern UNFINISHED = Pattern.compile("\\b(TO" + "DO|FIX" + "ME|X" + "XX)\\b");
    private static final Pattern MACHINE_PATH =
            Pattern.compile("(?<![\\w.}~-])/(home|root|work|Users)/\\w|\\b[A-Z]:\\\\Users");
    private static final Pattern TEST_ANNOTATION = Pattern.compile("\\w*Test|TestFactory|Seeds");
    private static final Pattern TEST_FILE = Pattern.compile(".*(Test|IT|Story|Bench)\\.java");

    private static final List<SourceFile> TREE = SourceTree.read();

    @Test
    void everyModuleIsWalked() {
        assertThat(TREE)
                .extracting(SourceFile::path)
                .contains("pom.xml", "tracker/pom.xml", "peer/node/pom.xml", "deploy/cli/pom.xml")
                .contains("deploy/kindling", "deploy/cli/src/main/java/org/kindling/cli/Main.java");
    }

    @Test
    void commentsDescribeComponentsNotPersons() {
        List<String> persons = java().flatMap(file -> persons(file).stream()).toList();
        long words = java().flatMap(file -> file.comments().stream())
                .mapToLong(comment -> WORD.matcher(comment).results().count())
                .sum();

        assertThat(words).isPositive();
        assertThat(1_000.0 * persons.size() / words)
                .as(String.join("\n", persons))
                .isLessThan(PERSON_WORDS_PER_1000_MAX);
        assertCaught(TidyTest::persons, "/** Whoever calls. */ class A { String a = \"whoever\"; }");
    }

    @Test
    void commentsAreWrapped() {
        assertTidy(java(), TidyTest::tooWide);
        assertCaught(TidyTest::tooWide, "// " + "a".repeat(COMMENT_COLUMNS_MAX));
    }

    @Test
    void noMethodIsTooLong() {
        assertTidy(main(), TidyTest::tooLongMethods);
        assertCaught(TidyTest::tooLongMethods, "class A { void a() {" + "\n".repeat(METHOD_LINES_MAX) + "} }");
    }

    @Test
    void everyTypeHasAName() {
        assertTidy(java(), TidyTest::namelessTypes);
        assertCaught(TidyTest::namelessTypes, "class LinkManager {}");
        assertCaught(TidyTest::namelessTypes, "class A { interface AbstractLink {} }");
        assertThat(namelessTypes(new SourceFile("A.java", "class Base58 { class InfoHash {} class Database {} }")))
                .isEmpty();
    }

    @Test
    void everyPackageSaysWhatItIsAndIsNullMarked() {
        Set<String> directories = main().map(SourceFile::directory).collect(Collectors.toSet());
        Set<String> marked = main().filter(file -> file.path().endsWith("/package-info.java"))
                .filter(file -> file.text().contains("/**"))
                .filter(file -> file.outline().annotations().contains("NullMarked"))
                .map(SourceFile::directory)
                .collect(Collectors.toSet());

        assertThat(directories).isEqualTo(marked);
    }

    @Test
    void nothingIsLeftUnfinished() {
        assertTidy(TREE.stream(), lines(UNFINISHED, "unfinished"));
        assertCaught(lines(UNFINISHED, "unfinished"), "// TO" + "DO later");
    }

    @Test
    void noTestIsSwitchedOff() {
        assertTidy(java(), TidyTest::switchedOff);
        assertCaught(TidyTest::switchedOff, "class A { @Dis" + "abled void a() {} }");
    }

    @Test
    void everyTestClassHasANameThatTheBuildRuns() {
        assertTidy(java(), TidyTest::neverRun);
        assertCaught(TidyTest::neverRun, "class A { @Test void a() {} }");
    }

    @Test
    void noFileKnowsWhichMachineItWasWrittenOn() {
        assertTidy(TREE.stream(), lines(MACHINE_PATH, "names a folder of one machine"));
        assertCaught(lines(MACHINE_PATH, "names a folder of one machine"), "see /ho" + "me/alice/kindling");
    }

    @Test
    void whatIsToleratedIsStillUntidy() {
        Stream<Function<SourceFile, List<String>>> rules = Stream.of(TidyTest::tooLongMethods, TidyTest::namelessTypes);
        List<String> untidy = rules.flatMap(rule -> main().flatMap(file -> rule.apply(file).stream()))
                .toList();

        assertThat(untidy).containsAll(TOLERATED);
    }

    private static Stream<SourceFile> java() {
        return TREE.stream().filter(SourceFile::isJava);
    }

    private static Stream<SourceFile> main() {
        return java().filter(SourceFile::isMain);
    }

    private static List<String> persons(SourceFile file) {
        return file.comments().stream()
                .flatMap(comment -> PERSON.matcher(comment).results().map(found -> file.path() + ": " + found.group()))
                .toList();
    }

    private static List<String> tooWide(SourceFile file) {
        return file.comments().stream()
                .flatMap(String::lines)
                .filter(line -> line.codePointCount(0, line.length()) > COMMENT_COLUMNS_MAX)
                .map(line -> file.path() + " has a comment wider than " + COMMENT_COLUMNS_MAX + ": " + line.strip())
                .toList();
    }

    private static List<String> tooLongMethods(SourceFile file) {
        return file.outline().methods().stream()
                .filter(method -> method.lines() > METHOD_LINES_MAX)
                .map(method -> file.path() + ": " + method.name() + " is longer than " + METHOD_LINES_MAX)
                .toList();
    }

    private static List<String> namelessTypes(SourceFile file) {
        return file.outline().types().stream()
                .filter(type -> NAMELESS.matcher(type.name()).matches())
                .map(type -> file.path() + ": " + type.name() + " is not a name; if it resists one, it is two types")
                .toList();
    }

    private static List<String> switchedOff(SourceFile file) {
        return file.outline().annotations().stream()
                .filter(annotation -> annotation.startsWith("Dis" + "abled"))
                .map(annotation -> file.path() + " switches a test off")
                .toList();
    }

    private static List<String> neverRun(SourceFile file) {
        boolean hasTests = file.outline().annotations().stream().anyMatch(TEST_ANNOTATION.asMatchPredicate());
        return hasTests && !TEST_FILE.matcher(file.path()).matches()
                ? List.of(file.path() + " has tests that neither Surefire nor Failsafe runs")
                : List.of();
    }

    private static Function<SourceFile, List<String>> lines(Pattern pattern, String complaint) {
        return file -> file.text()
                .lines()
                .filter(line -> pattern.matcher(line).find())
                .map(line -> file.path() + " " + complaint + ": " + line.strip())
                .toList();
    }

    private static void assertTidy(Stream<SourceFile> files, Function<SourceFile, List<String>> rule) {
        assertThat(files.flatMap(file -> rule.apply(file).stream())).isSubsetOf(TOLERATED);
    }

    /** A rule that cannot complain is no rule. */
    private static void assertCaught(Function<SourceFile, List<String>> rule, String untidy) {
        assertThat(rule.apply(new SourceFile("A.java", untidy))).hasSize(1);
    }
}

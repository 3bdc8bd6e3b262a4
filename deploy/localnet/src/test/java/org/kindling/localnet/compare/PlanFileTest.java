package org.kindling.localnet.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.lab.compare.FailurePlan;
import org.kindling.peer.lab.compare.FailurePlan.Incident;
import org.kindling.peer.lab.compare.FailurePlan.Kind;
import org.kindling.peer.lab.nat.HomeKind;

final class PlanFileTest {
    @TempDir
    private Path directory;

    private FailurePlan read(String text) throws IOException {
        Path file = directory.resolve("mine.yaml");
        Files.writeString(file, text);
        return PlanFile.read(file.toString());
    }

    @Test
    void everyIncludedPlanCanBeRead() {
        assertThat(PlanFile.INCLUDED).hasSize(21).allSatisfy(name -> {
            FailurePlan plan = PlanFile.read(name);
            assertThat(plan.name()).isEqualTo(name);
            assertThat(plan.title()).isNotEqualTo(name);
        });
    }

    @Test
    void aFileWithByteOrderMarkAndWindowsLinesIsReadAsAnyOther() throws IOException {
        String text = """
                title: Mine
                seconds: 60
                events:
                  - {at: 5, newcomers: 2}
                  - at: 30
                    kill: 25%
                  - {at: 40, restore: all}
                """;

        FailurePlan plan = read('\uFEFF' + text.replace("\n", "\r\n"));

        assertThat(plan.title()).isEqualTo("Mine");
        assertThat(plan.incidents())
                .containsExactly(
                        new Incident(5, Kind.NEWCOMERS, 2),
                        new Incident(30, Kind.KILL_MEMBERS, 0.25),
                        new Incident(40, Kind.RESTORE, 0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            events: []                                    | line 1: 'seconds' is missing
            seconds: soon                                 | line 1: 'seconds' is 'soon'; write a number from 0 to 3600
            seconds: 60 NL colour: red                    | line 2: unknown key 'colour'
            seconds: 60 NL events: now                    | line 2: 'events' is not a list
            seconds: 60 NL events: NL - {at: 5, kill: 80} | line 3: 'kill' is '80'; write 'servers' or a share such as 80%
            seconds: 60 NL events: NL - {at: 5, burn: 1}  | line 3: unknown event 'burn'
            seconds: 60 NL events: NL - {at: 5}           | line 3: write an event like
            seconds: 60 NL events: [                      | line 2
            seconds: 60 NL events: [{at: 9, kill: 5%}, {at: 3, kill: 5%}] | not in the order of their times
            seconds: 3 NL events: NL - {at: 30, kill: servers} | line 3: the event at 30 s never happens, because the plan ends at 3 s
            events: NL - {at: 3, split: 50%} NL seconds: 3     | line 2: the event at 3 s never happens
            seconds: 60 NL events: [] NL Events: []            | line 3: 'events' is given twice
            seconds: 60 NL events: [{at: 1, spend: once}]      | only 'twice' is possible
            seconds: 60 NL events: [{at: 1, kill: servers}, {at: 2, lie: tracker}] | at 2 s cannot happen, because the servers are killed
            seconds: 60 NL events: [{at: 1, kill: 100%}, {at: 2, invited: 1}]      | at 2 s cannot happen, because all members are killed
            seconds: 60 NL events: [{at: 1, censor: 3}]        | 'censor' is '3'; write a share of the validators
            seconds: 60 NL events: [{at: 1, withhold: 101%}]   | 'withhold' is '101%'; write a share of the validators
            seconds: 60 NL homes: 50%                          | line 2: 'homes' names no routers
            seconds: 60 NL homes: {cone: 5%}                   | line 2: unknown kind of router 'cone'; known are usual,
            seconds: 60 NL homes: {usual: 5}                   | line 2: 'usual' is '5'; write a share
            seconds: 60 NL homes: {usual: 5%, Usual: 5%}       | line 2: 'usual' is given twice
            seconds: 60 NL homes: {usual: 90%, mapping: 20%}   | line 2: the shares of 'homes' add up to 110%
            seconds: 60 NL title: a\007b                       | line 2: remove the control character U+0007
            """)
    void anErrorNamesTheLineAndWhatToWrite(String text, String message) {
        assertThatThrownBy(() -> read(text.replace(" NL ", "\n")))
                .hasMessageContaining("mine.yaml, ")
                .hasMessageContaining(message);
    }

    @Test
    void anUnknownNameIsAnsweredWithTheIncludedPlans() {
        assertThatThrownBy(() -> PlanFile.read("server-killed")).hasMessageContaining("servers-killed");
    }

    @Test
    void whatWasRestoredCanFailAgain() throws IOException {
        FailurePlan plan = read("""
                seconds: 9
                events: [{at: 1, kill: servers}, {at: 2, restore: all}, {at: 3, lie: tracker}, {at: 9, restore: all}]
                """);

        assertThat(plan.incidents()).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "x-UTF-16LE-BOM"})
    void encodingCaseAndTrailingBlanksMakeNoDifference(String charset) throws IOException {
        String text = "title: Пауза\nseconds: 60\nevents:\n  - {at: 5, spend: twice}\n  - {at: 9, kill: servers}\n";
        Path file = directory.resolve("mine.YAML");
        Files.writeString(
                file,
                text.toUpperCase(Locale.ROOT).replace("ПАУЗА", "Пауза").replace("\n", " \t\r\n"),
                Charset.forName(charset));

        assertThat(PlanFile.read(file.toString())).isEqualTo(read(text));
    }

    @Test
    void aTitleKeepsEveryScriptAndLosesItsControlCharacters() throws IOException {
        String words = "می\u200Cخواهم 👩\u200D🏫 &<>%_";

        assertThat(read("seconds: 1\ntitle: \"" + words + "\\e[2J\\nend\"").title())
                .startsWith(words)
                .endsWith(" end")
                .doesNotContain("\u001b");
    }

    /** The YAML parser reads in pieces, and a piece may end in the middle of a character. */
    @Test
    void anEmojiCanBeAtAnyPosition() throws IOException {
        for (String shift : List.of("", "x")) {
            String title = shift + "🏫".repeat(1_500);

            assertThat(read("seconds: 1\ntitle: " + title).title()).isEqualTo(title);
        }
    }

    @Test
    void membersThatAreNotAtHomeAreRoundedUp() throws IOException {
        FailurePlan plan = read("seconds: 9\nhomes: {usual: 74%, random-ports: 25%}");

        assertThat(plan.homes().among(4)).containsExactly(HomeKind.USUAL, HomeKind.USUAL, HomeKind.RANDOM_PORTS);
        assertThat(PlanFile.read("homes").homes().among(7)).hasSize(7);
        assertThat(PlanFile.read("homes-one-reachable").homes().among(100)).hasSize(99);
    }

    @Test
    void censorsAreRoundedUpAmongTheValidators() {
        for (int members = 4; members <= 25; members++) {
            assertThat(PlanFile.read("one-censor").effects(members).get(0).members())
                    .isOne();
            assertThat(PlanFile.read("votes-withheld").effects(members).get(0).members())
                    .isEqualTo((Math.min(members, 20) + 2) / 3);
        }
    }

    @Test
    void aHugeFileIsRefused() {
        assertThatThrownBy(() -> read("#".repeat(300_000))).hasMessageContaining("longer than 256 KiB");
    }

    @Test
    void aShareThatIsNoMemberIsNamed() throws IOException {
        FailurePlan plan = read("seconds: 9\nevents: [{at: 1, kill: 10%}]");

        assertThat(PlanFile.warnings(plan, 4)).singleElement().asString().contains("10 % of 4 members is none");
        assertThat(PlanFile.warnings(plan, 20)).isEmpty();
    }
}

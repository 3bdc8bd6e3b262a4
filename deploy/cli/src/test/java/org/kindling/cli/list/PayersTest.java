package org.kindling.cli.list;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PayersTest {
    private static final List<String> NAMES = List.of(
            "Anna Müller",
            "Anna Müller-Lang",
            "Ben Müller",
            "Jan",
            "Cleo",
            "Cleo B.",
            "José Strauß",
            "Dora",
            "Eli O'Neil");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Anna        | Anna Schmidt-Stranger | Hall rent                  | true
        Anna        | ''                    | SEPA Anna Schmidt rent     | true
        Anna        | ANNA                  | Hall rent                  | false
        Anna        | Eva Fremd             | dues for Anna              | true
        Anna        | Anna Schmidt          | kd1 ACCOUNT                | false
        Anna Müller | Dr. Anna Eva Müller   | ''                         | true
        Anna Müller | Dr. Anna Müller       | ''                         | false
        """)
    void aPartOfANameIsOnlyAGuess(String name, String payer, String text, boolean isGuess) {
        assertThat(Payers.isGuess(new Payers.Member(name, "kd1account", true), payer, text))
                .isEqualTo(isGuess);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        MUELLER, ANNA        | Beitrag Jan 2021             | Anna Müller
        Dr. Anna Eva Muller  | ''                           | Anna Müller
        ANNA MUELLER-LANG    | ''                           | Anna Müller-Lang
        ''                   | VIR SEPA STRAUSS JOSE COTIS  | José Strauß
        Eva Fremd            | dues for Ben Müller          | Ben Müller
        ONEIL ELI            | ''                           | Eli O'Neil
        Jan Berg             | ''                           | Jan
        Dora Berg            | ''                           | Dora
        Cleo                 | ''                           | Cleo
        Anna Müller          | kd1 ACCOUNT2                 | Ben Müller
        Anna Müller          | dues for Ben Müller          | Anna Müller+Ben Müller
        Anna und Ben Müller  | ''                           | Anna Müller+Ben Müller
        Cleo Berg            | ''                           | Cleo+Cleo B.
        Annabell Müller      | Pandora                      | ''
        Eva Müller           | Beitrag Jan                  | ''
        """)
    void aTransferMeansAllMembersThatItNames(String payer, String text, String meant) {
        Payers payers = new Payers(IntStream.range(0, NAMES.size())
                .mapToObj(index -> new Payers.Member(NAMES.get(index), "kd1account" + index, true))
                .toList());

        assertThat(payers.meant(payer, text).stream().map(Payers.Member::name).collect(Collectors.joining("+")))
                .isEqualTo(meant);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Ben Ott und Eva Gast      | Beitrag            | Ben Ott
        Ben Ott, Am Weg 3         | ''                 | Ben Ott
        Eva Ott                   | Beitrag Lisa Ott   | Lisa Ott
        Ben Gast und Eva Ott      | ''                 | Ben Ott?
        Ben Ott-Gast              | ''                 | Ben Ott?
        ''                        | From Ben Ott-Gast  | Ben Ott?
        Ben Ott                   | Beitrag Lisa       | Ben Ott+Lisa Ott?
        Eva Gast                  | Beitrag Lisa       | Lisa Ott?
        Ben Ott                   | Beitrag Jan        | Ben Ott
        J. Berger                 | ''                 | Jan Berger?
        Jan Bergr                 | ''                 | Jan Berger?
        Lisa Gast                 | Spende             | ?
        """)
    void aNearMatchIsAQuestion(String payer, String text, String expected) {
        Payers payers = new Payers(Stream.of("Ben Ott", "Lisa Ott", "Jan Berger")
                .map(name -> new Payers.Member(name, "kd1account", true))
                .toList());

        Payers.Found found = payers.find(payer, text);

        assertThat(found.members().stream()
                        .map(Payers.Member::name)
                        .collect(Collectors.joining("+", "", found.isSure() ? "" : "?")))
                .isEqualTo(expected);
    }
}

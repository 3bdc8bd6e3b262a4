package org.kindling.api.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonTest {
    private enum Colour {
        DARK_RED,
        UNKNOWN
    }

    private record Gaps(Optional<Boolean> absent, @Nullable String empty, OptionalLong count) {}

    private record Item(long size, Colour colour) {}

    private record Box(@JsonName("final") Instant closed, List<Item> items) {}

    private record Labelled(@JsonInline Answer<Item> item, String label) {}

    private record Maybe(String name, @JsonInline Optional<Item> item) {}

    private record Items(@JsonInline List<Item> items) {}

    private static final String LATER_BOX = json(
            "{'final':'2026-01-31T18:30:00Z','items':[{'size':1,'colour':'blue','odds':1.0E-5}],'lid':[null,1e999]}");

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    @Test
    void anEmptyOptionalIsAbsentAndNullIsNull() throws Exception {
        Gaps gaps = new Gaps(Optional.empty(), null, OptionalLong.empty());

        String text = Json.write(gaps);

        assertThat(text).isEqualTo(json("{'empty':null}"));
        assertThat(Json.read(text, Gaps.class)).isEqualTo(gaps);
    }

    @Test
    void falseAndZeroDifferFromAbsent() throws Exception {
        assertThat(Json.read(json("{'absent':false,'count':0}"), Gaps.class))
                .isEqualTo(new Gaps(Optional.of(false), null, OptionalLong.of(0)));
    }

    @Test
    void fieldsAndConstantsOfALaterReleaseAreTolerated() throws Exception {
        assertThat(Json.read(LATER_BOX, Box.class))
                .isEqualTo(new Box(Instant.parse("2026-01-31T18:30:00Z"), List.of(new Item(1, Colour.UNKNOWN))));
    }

    @Test
    void anAnswerAndItsPartsAreWrittenAsTheyWereReceived() throws Exception {
        Answer<Box> box = Json.readAnswer(LATER_BOX, Box.class);

        Answer<Item> item = box.parts(box.value().items()).get(0);

        assertThat(Json.write(box)).isEqualTo(LATER_BOX);
        assertThat(Json.write(new Labelled(item, "new")))
                .isEqualTo(json("{'size':1,'colour':'blue','odds':1.0E-5,'label':'new'}"));
    }

    @Test
    void anInlinedOptionalIsPresentIfItsRequiredFieldsAre() throws Exception {
        assertThat(Json.read(json("{'name':'a','size':2}"), Maybe.class).item()).isEmpty();
        assertThat(Json.read(json("{'name':'a','size':2,'colour':'dark-red'}"), Maybe.class)
                        .item())
                .contains(new Item(2, Colour.DARK_RED));
    }

    @Test
    void aRecordOfOneInlinedListIsAnArray() throws Exception {
        Items items = new Items(List.of(new Item(2, Colour.DARK_RED)));

        String text = Json.write(items);

        assertThat(text).isEqualTo(json("[{'size':2,'colour':'dark-red'}]"));
        assertThat(Json.read(text, Items.class)).isEqualTo(items);
    }

    @Test
    void prettyTextHasOneFieldOnEachLine() {
        assertThat(Json.writePretty(new Item(2, Colour.DARK_RED)).lines())
                .containsExactly("{", json("  'size' : 2,"), json("  'colour' : 'dark-red'"), "}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            <html>                                                 | the text is not JSON at line 1, column 1
            {} {}                                                  | the text is not JSON at line 1, column 4
            null                                                   | the text is not an object
            {'items':[]}                                           | the field .final is missing
            {'final':'soon'}                                       | the field .final is not a valid Instant
            {'final':'2026-01-31T18:30:00Z','items':[{'size':'1'}]} | the field .items[0].size is not a number
            {'final':'2026-01-31T18:30:00Z','items':[{'size':1.5}]} | the field .items[0].size is not a valid long
            """)
    void anErrorSaysWhereItIs(String text, String message) {
        assertThatThrownBy(() -> Json.read(json(text), Box.class))
                .isInstanceOf(MalformedJsonException.class)
                .hasMessage(message);
    }

    @Test
    void deepNestingIsRefused() {
        assertThatThrownBy(() -> Json.read("[".repeat(100_000), Items.class))
                .isInstanceOf(MalformedJsonException.class);
    }
}

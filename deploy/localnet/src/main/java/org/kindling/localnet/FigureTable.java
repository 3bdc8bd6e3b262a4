package org.kindling.localnet;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.kindling.api.json.Json;

/** Lays out a result for people: one row for each figure, under the name that it has in JSON. */
public final class FigureTable {
    private FigureTable() {}

    /** Name and value of each figure. The names of nested records and maps are joined by dots; null is "none". */
    public static List<List<String>> rows(Record result) {
        List<List<String>> rows = new ArrayList<>();
        try (JsonParser parser = new JsonFactory().createParser(Json.write(result))) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token.isScalarValue()) {
                    String name = parser.getParsingContext().pathAsPointer().toString();
                    rows.add(List.of(
                            name.substring(1).replace('/', '.').replace("~1", "/"),
                            token == JsonToken.VALUE_NULL ? "none" : parser.getText()));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return rows;
    }
}

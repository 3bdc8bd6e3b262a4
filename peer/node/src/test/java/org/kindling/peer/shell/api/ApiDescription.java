package org.kindling.peer.shell.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import io.vertx.json.schema.Draft;
import io.vertx.json.schema.JsonSchema;
import io.vertx.json.schema.JsonSchemaOptions;
import io.vertx.json.schema.OutputFormat;
import io.vertx.json.schema.OutputUnit;
import io.vertx.json.schema.Validator;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.json.Json;
import org.kindling.api.problem.ProblemDetails;
import org.yaml.snakeyaml.Yaml;

/** The OpenAPI document, against which responses are checked. */
public final class ApiDescription {
    private static final String SCHEMAS = "#/components/schemas/";

    /** Rationale: reading the document, or preparing a schema, takes far longer than a request. */
    private static final Map<String, JsonObject> DOCUMENTS = new ConcurrentHashMap<>();

    private static final Map<Map<String, Object>, Validator> VALIDATORS =
            Collections.synchronizedMap(new IdentityHashMap<>());

    private final JsonObject document;
    private final Set<String> seen = new LinkedHashSet<>();

    /** As served by the API. */
    public ApiDescription(String yaml) {
        document = DOCUMENTS.computeIfAbsent(yaml, text -> new JsonObject(new Yaml().<Map<String, Object>>load(text)));
    }

    /** As in the build. */
    static ApiDescription ofResource() {
        return new ApiDescription(resource("openapi.yaml"));
    }

    static String resource(String name) {
        try (InputStream in = ApiServer.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    JsonObject operation(String method, String path) {
        return document.getJsonObject("paths").getJsonObject(path).getJsonObject(method.toLowerCase(Locale.ROOT));
    }

    /** What the part refers to, or else the part itself. */
    JsonObject resolved(JsonObject part) {
        String reference = part.getString("$ref");
        return reference == null
                ? part
                : (JsonObject) JsonPointer.from(reference.substring(1)).queryJson(document);
    }

    /** Every documented operation: method and path. */
    Set<String> operations() {
        Set<String> operations = new TreeSet<>();
        JsonObject paths = document.getJsonObject("paths");
        for (String path : paths.fieldNames()) {
            for (String method : paths.getJsonObject(path).fieldNames()) {
                operations.add(method.toUpperCase(Locale.ROOT) + " " + path);
            }
        }
        return operations;
    }

    /** The documented query parameters of an operation, sorted. */
    Set<String> queryParameters(String method, String path) {
        JsonObject operation = operation(method, path);
        Set<String> names = new TreeSet<>();
        for (Object entry : operation.getJsonArray("parameters", new JsonArray())) {
            JsonObject resolved = resolved((JsonObject) entry);
            if (resolved.getString("in").equals("query")) {
                names.add(resolved.getString("name"));
            }
        }
        return names;
    }

    /** The operations for which a response was checked. */
    Set<String> seen() {
        return new TreeSet<>(seen);
    }

    /**
     * Fails unless this response is documented for this operation: its status, its type and, if it is JSON, its schema.
     */
    public void holdAgainst(String method, String path, RawResponse answer) {
        JsonObject operation = operation(method, path);
        JsonObject responses = operation.getJsonObject("responses");
        String type = answer.header("Content-Type").replaceAll(";.*", "");
        assertThat(responses.fieldNames()).as(answer.text()).contains(String.valueOf(answer.status()));
        JsonObject content = resolved(responses.getJsonObject(String.valueOf(answer.status())))
                .getJsonObject("content");
        assertThat(content.fieldNames()).contains(type);
        if (type.endsWith("json")) {
            OutputUnit verdict = validate(content.getJsonObject(type).getJsonObject("schema"), parsed(answer.text()));
            assertThat(verdict.getValid())
                    .as("%s %s: %s: %s", method, path, answer.text(), verdict.getErrors())
                    .isTrue();
            readAsClient(method + " " + path, answer);
        }
        seen.add(method + " " + path);
    }

    /** A client that reads the answer as its record loses nothing. */
    private static void readAsClient(String operation, RawResponse answer) {
        Class<?> type = answer.status() >= 400
                ? ProblemDetails.class
                : routes().filter(route -> route.toString().equals(operation))
                        .findFirst()
                        .orElseThrow()
                        .answer();
        assertThatCode(() -> assertThat(parsed(Json.write(Json.read(answer.text(), type))))
                        .isEqualTo(parsed(answer.text())))
                .as(answer.text())
                .doesNotThrowAnyException();
    }

    private static Object parsed(String json) {
        return json.startsWith("[") ? new JsonArray(json) : new JsonObject(json);
    }

    /** All descriptors of {@link PeerRoutes}. */
    static Stream<ApiRoute<?, ?>> routes() {
        return Arrays.stream(PeerRoutes.class.getFields()).map(field -> {
            try {
                return (ApiRoute<?, ?>) field.get(null);
            } catch (IllegalAccessException e) {
                throw new LinkageError(field + " is not public", e);
            }
        });
    }

    private OutputUnit validate(JsonObject schema, Object body) {
        return VALIDATORS
                .computeIfAbsent(schema.getMap(), first -> validator(schema))
                .validate(body);
    }

    private Validator validator(JsonObject schema) {
        JsonObject whole = new JsonObject(schema.copy()
                .put("$defs", document.getJsonObject("components").getJsonObject("schemas"))
                .encode()
                .replace(SCHEMAS, "#/$defs/"));
        JsonSchemaOptions options = new JsonSchemaOptions()
                .setBaseUri("https://kindling.example")
                .setDraft(Draft.DRAFT202012)
                .setOutputFormat(OutputFormat.Basic);
        return Validator.create(JsonSchema.of(whole), options);
    }
}

package org.kindling.cli.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.protocol.Fault;
import org.kindling.tracker.Tracker;
import org.yaml.snakeyaml.Yaml;

/**
 * The routes of a peer as {@code openapi.yaml} describes them, and the codes of errors.
 *
 * <p>{@code ApiContractTest} checks that the records of the API have the same fields. Rationale: no {@link Tour} meets
 * the fields of rare states, such as a full disk.
 */
final class ApiSurface {
    private static final Set<String> ERRORS = Set.of("ApiError", "HttpError");

    private final JsonNode document;

    private final Surface surface = new Surface();

    private ApiSurface() throws IOException {
        try (InputStream yaml = ApiClient.class.getResourceAsStream("openapi.yaml")) {
            Map<String, Object> parsed = new Yaml().load(yaml);
            document = new ObjectMapper().valueToTree(parsed);
        }
    }

    private static List<Class<?>> servers() throws IOException, ClassNotFoundException {
        List<Class<?>> classes = new ArrayList<>(ClassFiles.of(ApiClient.class, "org.kindling.peer.shell"));
        classes.addAll(ClassFiles.of(Tracker.class, "org.kindling.tracker"));
        return classes;
    }

    static Surface routes() throws IOException {
        ApiSurface api = new ApiSurface();
        for (Map.Entry<String, JsonNode> path : api.document.path("paths").properties()) {
            for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
                api.addOperation(method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(), method.getValue());
            }
        }
        api.addFields("problem", "", api.document.at("/components/schemas/Problem"));
        return api.surface;
    }

    private void addOperation(String route, JsonNode operation) {
        surface.addAll(route, Set.of());
        for (JsonNode reference : operation.path("parameters")) {
            JsonNode parameter = resolved(reference);
            if (parameter.path("in").asText().equals("query")) {
                surface.add(route, "?" + parameter.path("name").asText());
            }
        }
        for (Map.Entry<String, JsonNode> response : operation.path("responses").properties()) {
            if (response.getKey().startsWith("2")) {
                surface.add(route, "HTTP " + response.getKey());
                addFields(route, "", response.getValue().at("/content/application~1json/schema"));
            }
        }
    }

    private void addFields(String route, String path, JsonNode reference) {
        JsonNode schema = resolved(reference);
        for (String combination : List.of("allOf", "oneOf", "anyOf")) {
            schema.path(combination).forEach(part -> addFields(route, path, part));
        }
        if (schema.has("items")) {
            addFields(route, path + "[]", schema.path("items"));
        }
        for (Map.Entry<String, JsonNode> field : schema.path("properties").properties()) {
            surface.add(route, path + "." + field.getKey());
            addFields(route, path + "." + field.getKey(), field.getValue());
        }
    }

    private JsonNode resolved(JsonNode node) {
        return node.has("$ref")
                ? resolved(document.at(node.path("$ref").asText().substring(1)))
                : node;
    }

    static Surface errors() throws IOException, ClassNotFoundException {
        Surface surface = new Surface();
        for (Fault fault : Fault.values()) {
            surface.add("Fault", fault.slug());
        }
        for (Class<?> type : servers()) {
            if (type.isEnum() && ERRORS.contains(type.getSimpleName())) {
                for (Object error : type.getEnumConstants()) {
                    surface.add(
                            type.getSimpleName(),
                            ((Enum<?>) error).name().toLowerCase(Locale.ROOT).replace('_', '-'));
                }
            }
        }
        return surface;
    }
}

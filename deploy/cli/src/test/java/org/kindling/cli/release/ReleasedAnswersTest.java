package org.kindling.cli.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.json.JsonInline;
import org.kindling.api.json.JsonName;

/** The records of the API can be read from peers of earlier releases: they require no field that these lack. */
final class ReleasedAnswersTest {
    @ParameterizedTest
    @ValueSource(strings = {"e0c625c", "9e8d7a8", "e06d6fb", "a34d8bc"})
    void aFieldThatAReleaseLacksIsOptional(String release) throws Exception {
        Map<String, Set<String>> released = fields(release);

        for (Field field : PeerRoutes.class.getFields()) {
            ApiRoute<?, ?> route = (ApiRoute<?, ?>) field.get(null);
            Set<String> sent = released.get(route.toString());
            if (sent != null && route.mediaType().equals(ApiRoute.JSON) && !route.equals(PeerRoutes.SUBMIT_ALL)) {
                assertThat(required(route.answer(), "", sent))
                        .as("required of %s", route)
                        .isSubsetOf(sent);
            }
        }
    }

    /** The fields that the type requires, also within those of its optional parts that are sent. */
    private static List<String> required(Type type, String path, Set<String> sent) {
        if (type instanceof ParameterizedType generic) {
            return required(
                    generic.getActualTypeArguments()[0], path + (generic.getRawType() == List.class ? "[]" : ""), sent);
        }
        Class<?> raw = (Class<?>) type;
        List<String> paths = new ArrayList<>();
        if (!raw.isRecord() || !raw.getPackageName().startsWith(ApiRoute.class.getPackageName())) {
            return paths;
        }
        for (RecordComponent component : raw.getRecordComponents()) {
            boolean isOptional = component.getType() == Optional.class;
            if (component.isAnnotationPresent(JsonInline.class)) {
                List<String> inlined = required(component.getGenericType(), path, sent);
                paths.addAll(isOptional && Collections.disjoint(inlined, sent) ? List.of() : inlined);
                continue;
            }
            JsonName renamed = component.getAnnotation(JsonName.class);
            String own = path + "." + (renamed == null ? component.getName() : renamed.value());
            if (!isOptional || sent.contains(own)) {
                paths.add(own);
                paths.addAll(required(component.getGenericType(), own, sent));
            }
        }
        return paths;
    }

    /** The documented fields of each route. */
    private static Map<String, Set<String>> fields(String release) throws IOException {
        Map<String, Set<String>> routes = new LinkedHashMap<>();
        try (InputStream in = ReleasedAnswersTest.class.getResourceAsStream("/releases/" + release + "/routes.txt")) {
            Set<String> fields = new HashSet<>();
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                if (line.startsWith(" ")) {
                    fields.add(line.strip());
                } else {
                    fields = new HashSet<>();
                    routes.put(line, fields);
                }
            }
        }
        return routes;
    }
}

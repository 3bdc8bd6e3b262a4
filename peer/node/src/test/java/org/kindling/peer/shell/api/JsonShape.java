package org.kindling.peer.shell.api;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.kindling.api.json.JsonInline;
import org.kindling.api.json.JsonName;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;

/**
 * The form of a JSON value, taken from a Java type or from a schema of OpenAPI, so that the two can be compared.
 *
 * @param types as OpenAPI names them; several if there are alternatives
 * @param values of an enumeration; else empty
 * @param parts the fields of an object by {@code .name}, the items of an array by {@code []}
 * @param required the fields that are never absent
 */
record JsonShape(Set<String> types, Set<String> values, Map<String, JsonShape> parts, Set<String> required) {
    private static final Map<Class<?>, String> SCALARS = Map.of(
            long.class,
            "integer",
            Long.class,
            "integer",
            int.class,
            "integer",
            Integer.class,
            "integer",
            double.class,
            "number",
            Double.class,
            "number",
            boolean.class,
            "boolean",
            Boolean.class,
            "boolean");

    private static final Set<Class<?>> TEXTS = Set.of(
            String.class, byte[].class, Instant.class, Hash.class, PublicKey.class, NodeId.class, NetworkId.class);

    private JsonShape(String type) {
        this(new TreeSet<>(Set.of(type)), new TreeSet<>(), new TreeMap<>(), new TreeSet<>());
    }

    static JsonShape of(Type type) {
        if (type instanceof ParameterizedType generic) {
            if (generic.getRawType() == Map.class) {
                return new JsonShape("object");
            }
            JsonShape content = of(generic.getActualTypeArguments()[0]);
            return generic.getRawType() == Optional.class ? content : arrayOf(content);
        }
        Class<?> raw = (Class<?>) type;
        if (TEXTS.contains(raw)) {
            return new JsonShape("string");
        }
        if (raw.isEnum()) {
            JsonShape shape = new JsonShape("string");
            shape.values.addAll(slugs(raw));
            return shape;
        }
        if (raw.isSealed()) {
            return anyOf(Arrays.stream(raw.getPermittedSubclasses()).map(JsonShape::of));
        }
        return raw.isRecord() ? ofRecord(raw) : new JsonShape(SCALARS.get(raw));
    }

    /** Without the constant that stands for later values. */
    static List<String> slugs(Class<?> enumeration) {
        return Arrays.stream(enumeration.getEnumConstants())
                .map(constant -> Slug.of((Enum<?>) constant))
                .filter(slug -> !slug.equals("unknown"))
                .toList();
    }

    private static JsonShape ofRecord(Class<?> type) {
        JsonShape shape = new JsonShape("object");
        for (RecordComponent component : type.getRecordComponents()) {
            JsonShape content = of(component.getGenericType());
            boolean isRequired = component.getType() != Optional.class;
            if (!component.isAnnotationPresent(JsonInline.class)) {
                JsonName renamed = component.getAnnotation(JsonName.class);
                String name = "." + (renamed == null ? component.getName() : renamed.value());
                shape.parts.put(name, content);
                shape.required.addAll(isRequired ? Set.of(name) : Set.of());
            } else if (component.getType() == List.class) {
                return content;
            } else {
                shape.parts.putAll(content.parts);
                shape.required.addAll(isRequired ? content.required : Set.of());
            }
        }
        return shape;
    }

    static JsonShape of(JsonObject schemaOrReference, ApiDescription description) {
        JsonObject schema = description.resolved(schemaOrReference);
        if (schema.containsKey("oneOf")) {
            return anyOf(schema.getJsonArray("oneOf").stream().map(each -> of((JsonObject) each, description)));
        }
        if (schema.containsKey("items")) {
            return arrayOf(of(schema.getJsonObject("items"), description));
        }
        JsonShape shape = new JsonShape(schema.getString("type"));
        if (schema.getBoolean("nullable", false)) {
            shape.types.add("null");
        }
        schema.getJsonArray("enum", new JsonArray()).forEach(value -> shape.values.add(value.toString()));
        schema.getJsonArray("required", new JsonArray()).forEach(name -> shape.required.add("." + name));
        JsonObject properties = schema.getJsonObject("properties", new JsonObject());
        properties
                .fieldNames()
                .forEach(name -> shape.parts.put("." + name, of(properties.getJsonObject(name), description)));
        return shape;
    }

    private static JsonShape arrayOf(JsonShape item) {
        JsonShape shape = new JsonShape("array");
        shape.parts.put("[]", item);
        return shape;
    }

    static JsonShape anyOf(Stream<JsonShape> alternatives) {
        return alternatives.reduce(JsonShape::or).orElseThrow();
    }

    private JsonShape or(JsonShape other) {
        JsonShape both = new JsonShape(new TreeSet<>(), new TreeSet<>(), new TreeMap<>(), new TreeSet<>());
        for (JsonShape each : List.of(this, other)) {
            both.types.addAll(each.types);
            both.values.addAll(each.values);
            both.required.addAll(each.required);
            each.parts.forEach((name, part) -> both.parts.merge(name, part, JsonShape::or));
        }
        Stream.of(this, other)
                .filter(each -> each.types.contains("object"))
                .forEach(each -> both.required.retainAll(each.required));
        return both;
    }

    /** This shape and all within it, by paths such as {@code .lines[].height}. */
    Map<String, JsonShape> byPath(String own) {
        Map<String, JsonShape> all = new TreeMap<>(Map.of(own, this));
        parts.forEach((name, part) -> all.putAll(part.byPath(own + name)));
        return all;
    }
}

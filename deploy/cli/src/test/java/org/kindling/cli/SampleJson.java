package org.kindling.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.api.json.Answer;
import org.kindling.api.json.Json;
import org.kindling.api.json.JsonInline;
import org.kindling.api.json.JsonName;
import org.kindling.protocol.Slug;
import org.kindling.protocol.identity.NodeId;

/** Completes the JSON of an answer with neutral values, so that a test states only the fields that matter to it. */
public final class SampleJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private SampleJson() {}

    /** @param partial JSON, in which apostrophes may stand for quotation marks */
    public static String text(String partial, Class<? extends Record> type) {
        try {
            JsonNode tree = new ObjectMapper().readTree(partial.replace('\'', '"'));
            complete(tree, type);
            return tree.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As {@link #text}, as a client reads it. */
    public static <T extends Record> Answer<T> answer(String partial, Class<T> type) {
        try {
            return Json.readAnswer(text(partial, type), type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void complete(JsonNode tree, Type type) {
        if (type instanceof ParameterizedType generic) {
            Iterable<JsonNode> items = tree.isArray() ? tree : List.of(tree);
            items.forEach(item -> complete(item, generic.getActualTypeArguments()[0]));
        } else if (type instanceof Class<?> record && record.isRecord() && tree instanceof ObjectNode object) {
            for (RecordComponent component : record.getRecordComponents()) {
                complete(object, component);
            }
        }
    }

    private static void complete(ObjectNode object, RecordComponent component) {
        boolean isRequired = component.getType() != Optional.class;
        if (component.isAnnotationPresent(JsonInline.class)) {
            if (isRequired) {
                complete(object, component.getGenericType());
            }
            return;
        }
        JsonName renamed = component.getAnnotation(JsonName.class);
        String name = renamed == null ? component.getName() : renamed.value();
        if (isRequired && !object.has(name)) {
            object.set(name, neutral(component.getType()));
        }
        complete(object.path(name), component.getGenericType());
    }

    private static JsonNode neutral(Class<?> type) {
        if (type.isPrimitive()) {
            return type == boolean.class ? NODES.booleanNode(false) : NODES.numberNode(0);
        }
        if (type == List.class) {
            return NODES.arrayNode();
        }
        if (type.isEnum()) {
            return NODES.textNode(Slug.of((Enum<?>) type.getEnumConstants()[0]));
        }
        if (type == String.class || type == Instant.class) {
            return NODES.textNode(type == String.class ? "" : Instant.EPOCH.toString());
        }
        // What remains of the protocol's types are hashes and keys.
        return type.getPackageName().startsWith("org.kindling.protocol")
                ? NODES.textNode("0".repeat(type == NodeId.class ? 40 : 64))
                : NODES.objectNode();
    }
}

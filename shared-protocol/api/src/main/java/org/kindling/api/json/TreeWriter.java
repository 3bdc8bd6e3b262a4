package org.kindling.api.json;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.kindling.api.json.JsonTree.Null;

/** Converts a value to a {@link JsonTree}. */
final class TreeWriter {
    private TreeWriter() {}

    static Object tree(@Nullable Object value) {
        Object tree = unlessAbsent(value);
        return tree == null ? Null.NULL : tree;
    }

    /** Null for an empty optional value. */
    private static @Nullable Object unlessAbsent(@Nullable Object value) {
        if (value == null) {
            return Null.NULL;
        }
        if (value instanceof Optional<?> optional) {
            return optional.isPresent() ? tree(optional.get()) : null;
        }
        Object scalar = Scalars.write(value);
        if (scalar != null) {
            return scalar;
        }
        if (value instanceof Record) {
            return record(value);
        }
        if (value instanceof Answer<?> answer) {
            return answer.tree();
        }
        if (value instanceof Collection<?> items) {
            List<Object> trees = new ArrayList<>(items.size());
            for (Object item : items) {
                trees.add(tree(item));
            }
            return trees;
        }
        if (value instanceof Map<?, ?> entries) {
            return map(entries);
        }
        if (value instanceof OptionalLong number) {
            return number.isPresent() ? tree(number.getAsLong()) : null;
        }
        if (value instanceof OptionalInt number) {
            return number.isPresent() ? tree(number.getAsInt()) : null;
        }
        if (value instanceof OptionalDouble number) {
            return number.isPresent() ? tree(number.getAsDouble()) : null;
        }
        throw new IllegalArgumentException(value.getClass() + " has no form in JSON");
    }

    private static Object map(Map<?, ?> entries) {
        Map<Object, Object> fields = new LinkedHashMap<>();
        for (Map.Entry<?, ?> entry : entries.entrySet()) {
            Object name = Scalars.write(entry.getKey());
            Object tree = unlessAbsent(entry.getValue());
            if (tree != null) {
                fields.put(name instanceof String ? name : entry.getKey().toString(), tree);
            }
        }
        return fields;
    }

    private static Object record(Object record) {
        RecordLayout layout = RecordLayout.of(record.getClass());
        if (layout.isArray()) {
            return tree(layout.fields().get(0).of(record));
        }
        Map<Object, Object> fields = new LinkedHashMap<>();
        for (RecordLayout.Field field : layout.fields()) {
            Object tree = unlessAbsent(field.of(record));
            if (tree == null) {
                continue;
            }
            if (!field.isInline()) {
                fields.put(field.name(), tree);
            } else if (tree instanceof Map<?, ?> inlined) {
                fields.putAll(inlined);
            } else {
                throw new IllegalArgumentException(field.component() + " is inlined, but is no object");
            }
        }
        return fields;
    }
}

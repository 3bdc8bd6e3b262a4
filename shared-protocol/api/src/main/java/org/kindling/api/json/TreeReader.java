package org.kindling.api.json;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.kindling.api.json.JsonTree.Null;

/** Converts one {@link JsonTree} to a value of a given type. */
final class TreeReader {
    /** The result of {@link #requiredFields} if one is missing. */
    private static final int INCOMPLETE = -1;

    private final IdentityHashMap<Object, Object> sources = new IdentityHashMap<>();

    /** The tree of each record that was read. */
    IdentityHashMap<Object, Object> sources() {
        return sources;
    }

    <T> T read(Object tree, Class<T> type) throws MalformedJsonException {
        return type.cast(value(tree, type));
    }

    private Object value(Object tree, Type type) throws MalformedJsonException {
        Class<?> raw = raw(type);
        Object scalar = Scalars.read(tree, raw);
        if (scalar != null) {
            return scalar;
        }
        boolean isNull = tree == Null.NULL;
        if (raw == Optional.class) {
            return isNull ? Optional.empty() : Optional.of(value(tree, argument(type, 0)));
        }
        if (raw == List.class) {
            return list(tree, argument(type, 0));
        }
        if (raw.isRecord()) {
            return record(tree, raw);
        }
        if (raw == OptionalLong.class) {
            return isNull ? OptionalLong.empty() : OptionalLong.of(read(tree, Long.class));
        }
        if (raw == OptionalInt.class) {
            return isNull ? OptionalInt.empty() : OptionalInt.of(read(tree, Integer.class));
        }
        if (raw == OptionalDouble.class) {
            return isNull ? OptionalDouble.empty() : OptionalDouble.of(read(tree, Double.class));
        }
        if (raw == Map.class) {
            return map(object(tree), argument(type, 1));
        }
        if (raw == Answer.class) {
            return new Answer<>(value(tree, argument(type, 0)), tree, sources);
        }
        if (raw.isSealed()) {
            return value(tree, choice(object(tree), raw));
        }
        throw new IllegalArgumentException(type + " cannot be read from JSON");
    }

    private List<Object> list(Object tree, Type itemType) throws MalformedJsonException {
        if (!(tree instanceof List<?> trees)) {
            throw new MalformedJsonException("is not an array");
        }
        List<Object> items = new ArrayList<>(trees.size());
        for (Object item : trees) {
            try {
                items.add(value(item, itemType));
            } catch (MalformedJsonException e) {
                throw e.within("[" + items.size() + "]");
            }
        }
        return Collections.unmodifiableList(items);
    }

    private Map<Object, Object> map(Map<?, ?> fields, Type valueType) throws MalformedJsonException {
        Map<Object, Object> entries = new LinkedHashMap<>();
        for (Map.Entry<?, ?> field : fields.entrySet()) {
            try {
                entries.put(field.getKey(), value(field.getValue(), valueType));
            } catch (MalformedJsonException e) {
                throw e.within(".*");
            }
        }
        return Collections.unmodifiableMap(entries);
    }

    private Object record(Object tree, Class<?> type) throws MalformedJsonException {
        RecordLayout layout = RecordLayout.of(type);
        Map<?, ?> fields = layout.isArray() ? Map.of() : object(tree);
        @Nullable Object[] values = new Object[layout.fields().size()];
        for (int i = 0; i < values.length; i++) {
            RecordLayout.Field field = layout.fields().get(i);
            if (field.isInline()) {
                boolean isAbsent =
                        field.isOptional() && requiredFields(fields, argument(field.type(), 0)) == INCOMPLETE;
                values[i] = isAbsent ? Optional.empty() : value(tree, field.type());
            } else {
                values[i] = component(fields.get(field.name()), field);
            }
        }
        Object record = layout.create(values);
        sources.put(record, tree);
        return record;
    }

    private @Nullable Object component(@Nullable Object tree, RecordLayout.Field field) throws MalformedJsonException {
        try {
            if (tree != null && tree != Null.NULL) {
                return value(tree, field.type());
            }
            if (field.isOptional()) {
                return value(Null.NULL, field.type());
            }
            if (field.isNullable()) {
                return null;
            }
            throw new MalformedJsonException("is missing");
        } catch (MalformedJsonException e) {
            throw e.within("." + field.name());
        }
    }

    /** The permitted record that fits the object best. */
    private static Class<?> choice(Map<?, ?> fields, Class<?> sealed) throws MalformedJsonException {
        Class<?> best = null;
        int most = INCOMPLETE;
        for (Class<?> permitted : sealed.getPermittedSubclasses()) {
            int required = requiredFields(fields, permitted);
            if (required > most) {
                best = permitted;
                most = required;
            }
        }
        if (best == null) {
            throw new MalformedJsonException("is no kind of " + sealed.getSimpleName());
        }
        return best;
    }

    /** How many fields the type requires, if the object has them all. */
    private static int requiredFields(Map<?, ?> fields, Type type) {
        Class<?> raw = raw(type);
        if (!raw.isRecord()) {
            return raw == Answer.class ? requiredFields(fields, argument(type, 0)) : 0;
        }
        int count = 0;
        for (RecordLayout.Field field : RecordLayout.of(raw).fields()) {
            if (field.isOptional()) {
                continue;
            }
            if (field.isInline()) {
                int inlined = requiredFields(fields, field.type());
                if (inlined == INCOMPLETE) {
                    return INCOMPLETE;
                }
                count += inlined;
            } else if (fields.containsKey(field.name())) {
                count++;
            } else {
                return INCOMPLETE;
            }
        }
        return count;
    }

    private static Map<?, ?> object(Object tree) throws MalformedJsonException {
        if (tree instanceof Map<?, ?> fields) {
            return fields;
        }
        throw new MalformedJsonException("is not an object");
    }

    private static Class<?> raw(Type type) {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }

    private static Type argument(Type type, int index) {
        return ((ParameterizedType) type).getActualTypeArguments()[index];
    }
}

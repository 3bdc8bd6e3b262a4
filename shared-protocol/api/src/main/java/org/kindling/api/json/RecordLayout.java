package org.kindling.api.json;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The components of a record class as fields of JSON. Computed once for each class. */
final class RecordLayout {
    private static final ClassValue<RecordLayout> LAYOUTS = new ClassValue<>() {
        @Override
        protected RecordLayout computeValue(Class<?> type) {
            return new RecordLayout(type);
        }
    };

    /** One component. */
    record Field(String name, boolean isInline, RecordComponent component, Method accessor) {
        Type type() {
            return component.getGenericType();
        }

        boolean isOptional() {
            Class<?> raw = component.getType();
            return raw == Optional.class
                    || raw == OptionalLong.class
                    || raw == OptionalInt.class
                    || raw == OptionalDouble.class;
        }

        boolean isNullable() {
            return component.getAnnotatedType().isAnnotationPresent(Nullable.class);
        }

        @Nullable
        Object of(Object record) {
            try {
                return accessor.invoke(record);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot read " + component, e);
            }
        }
    }

    private final List<Field> fields = new ArrayList<>();
    private final Constructor<?> constructor;

    private RecordLayout(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        for (RecordComponent component : components) {
            JsonName renamed = component.getAnnotation(JsonName.class);
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            types[fields.size()] = component.getType();
            fields.add(new Field(
                    renamed == null ? component.getName() : renamed.value(),
                    component.isAnnotationPresent(JsonInline.class),
                    component,
                    accessor));
        }
        try {
            constructor = type.getDeclaredConstructor(types);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(type + " has no canonical constructor", e);
        }
        constructor.setAccessible(true);
    }

    static RecordLayout of(Class<?> type) {
        return LAYOUTS.get(type);
    }

    List<Field> fields() {
        return fields;
    }

    /** Whether the record is written as the list that it contains. */
    boolean isArray() {
        return fields.size() == 1
                && fields.get(0).isInline()
                && fields.get(0).component().getType() == List.class;
    }

    /** @throws MalformedJsonException if the record refuses the values */
    Object create(@Nullable Object[] values) throws MalformedJsonException {
        try {
            return constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof IllegalArgumentException) {
                throw new MalformedJsonException("has a value that is not allowed");
            }
            throw new IllegalStateException(constructor + " has failed", e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot call " + constructor, e);
        }
    }
}

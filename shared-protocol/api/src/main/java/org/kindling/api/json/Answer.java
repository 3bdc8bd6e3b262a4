package org.kindling.api.json;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.kindling.protocol.Check;

/**
 * A value together with the JSON from which it was read.
 *
 * <p>{@link Json} writes it as it was received, also as a component of a record. So a program that passes an answer on
 * loses no field of a later release, and invents none for an earlier one.
 */
public final class Answer<T> {
    private final T value;
    private final Object tree;

    /** The JSON of each record within the value, by identity. */
    private final IdentityHashMap<Object, Object> sources;

    Answer(T value, Object tree, IdentityHashMap<Object, Object> sources) {
        this.value = value;
        this.tree = tree;
        this.sources = sources;
    }

    static <T> Answer<T> read(Object tree, Class<T> type) throws MalformedJsonException {
        TreeReader reader = new TreeReader();
        return new Answer<>(reader.read(tree, type), tree, reader.sources());
    }

    /** A value that was not received: its JSON is what {@link Json} writes. */
    public static <T> Answer<T> of(T value) {
        return new Answer<>(value, TreeWriter.tree(value), new IdentityHashMap<>());
    }

    public T value() {
        return value;
    }

    /** A record within the value, such as {@code status.part(status.value().head())}, with its part of the JSON. */
    public <P> Answer<P> part(P part) {
        Object source = sources.get(part);
        Check.argument(source != null || sources.isEmpty(), "%s is no part of this answer", part);
        return source == null ? of(part) : new Answer<>(part, source, sources);
    }

    /** As {@link #part}, for each record of a list. */
    public <P> List<Answer<P>> parts(List<P> parts) {
        List<Answer<P>> answers = new ArrayList<>(parts.size());
        for (P part : parts) {
            answers.add(part(part));
        }
        return List.copyOf(answers);
    }

    /** This answer, written without some fields of its JSON object. */
    public Answer<T> without(List<String> names) {
        Map<Object, Object> fields = new LinkedHashMap<>((Map<?, ?>) tree);
        names.forEach(fields::remove);
        return new Answer<>(value, fields, sources);
    }

    /** The same JSON as another type. */
    public <O> Answer<O> as(Class<O> type) throws MalformedJsonException {
        return read(tree, type);
    }

    /** The JSON on one line. */
    public String text() {
        return JsonTree.print(tree, false);
    }

    Object tree() {
        return tree;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Answer<?> answer && value.equals(answer.value) && tree.equals(answer.tree);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public String toString() {
        return text();
    }
}

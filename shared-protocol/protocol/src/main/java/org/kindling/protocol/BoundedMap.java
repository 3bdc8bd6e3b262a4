package org.kindling.protocol;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A map in the order of insertion that drops its oldest entry when it has more than a fixed number.
 *
 * <p>Replacing a value does not make an entry newer; {@link #renew} does.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
public final class BoundedMap<K, V> extends AbstractMap<K, V> {
    private final Map<K, V> entries;

    public BoundedMap(int entriesMax) {
        this.entries = new LinkedHashMap<>() {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > entriesMax;
            }
        };
    }

    /** A set that drops its oldest element when it has more than {@code most}. */
    public static <E> Set<E> set(int most) {
        return Collections.newSetFromMap(new BoundedMap<>(most));
    }

    /** Puts the entry as the newest one. */
    public void renew(K key, V value) {
        entries.remove(key);
        entries.put(key, value);
    }

    @Override
    public @Nullable V get(Object key) {
        return entries.get(key);
    }

    @Override
    public boolean containsKey(Object key) {
        return entries.containsKey(key);
    }

    @Override
    public @Nullable V put(K key, V value) {
        return entries.put(key, value);
    }

    @Override
    public @Nullable V remove(Object key) {
        return entries.remove(key);
    }

    @Override
    public int size() {
        return entries.size();
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return entries.entrySet();
    }
}

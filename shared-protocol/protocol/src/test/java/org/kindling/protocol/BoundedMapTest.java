package org.kindling.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class BoundedMapTest {
    private final BoundedMap<String, Integer> map = new BoundedMap<>(2);

    @Test
    void theOldestEntryIsDropped() {
        map.put("a", 1);
        map.put("b", 2);
        map.put("a", 3);

        map.computeIfAbsent("c", key -> 4);

        assertThat(map).containsExactly(Map.entry("b", 2), Map.entry("c", 4));
    }

    @Test
    void aRenewedEntryIsTheNewest() {
        map.put("a", 1);
        map.put("b", 2);
        map.renew("a", 3);

        map.put("c", 4);

        assertThat(map.keySet()).containsExactly("a", "c");
    }

    @Test
    void aSetDropsItsOldestElement() {
        Set<Integer> set = BoundedMap.set(2);

        assertThat(set.add(1)).isTrue();
        assertThat(set.add(2)).isTrue();
        assertThat(set.add(1)).isFalse();
        assertThat(set.add(3)).isTrue();

        assertThat(set).containsExactly(2, 3);
    }
}

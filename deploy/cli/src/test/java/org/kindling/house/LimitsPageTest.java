package org.kindling.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Limits;

/** Decision 76 states the values of {@link Limits#standard()}. */
final class LimitsPageTest {
    private static final Pattern SECTION = Pattern.compile("## .*\\(`Limits\\.(\\w+)`\\)");
    private static final Pattern ROW = Pattern.compile("\\| (`[^|]+) \\| ([^|]+) \\|.*");
    private static final Pattern VALUE = Pattern.compile("([\\d,]*\\d)(?: (ms|s|min|h|KiB|MiB)\\b)?.*");
    private static final Map<String, Long> UNITS =
            Map.of("ms", 1L, "s", 1_000L, "min", 60_000L, "h", 3_600_000L, "KiB", 1L << 10, "MiB", 1L << 20);

    @Test
    void everyLimitIsOnThePageWithItsValue() throws ReflectiveOperationException {
        assertThat(onThePage()).containsExactlyInAnyOrderEntriesOf(inTheCode());
    }

    private static Map<String, Long> inTheCode() throws ReflectiveOperationException {
        Map<String, Long> limits = new LinkedHashMap<>();
        for (RecordComponent group : Limits.class.getRecordComponents()) {
            Object values = group.getAccessor().invoke(Limits.standard());
            for (RecordComponent limit : group.getType().getRecordComponents()) {
                Number value = (Number) limit.getAccessor().invoke(values);
                limits.put(group.getType().getSimpleName() + "." + limit.getName(), value.longValue());
            }
        }
        return limits;
    }

    private static Map<String, Long> onThePage() {
        SourceFile page = SourceTree.read().stream()
                .filter(file -> file.path().equals("docs/decisions/0076-the-tuning-of-a-peer.md"))
                .findFirst()
                .orElseThrow();
        Map<String, Long> limits = new LinkedHashMap<>();
        String group = "";
        for (String line : page.text().lines().toList()) {
            if (line.startsWith("#")) {
                Matcher section = SECTION.matcher(line);
                group = section.matches() ? section.group(1) : "";
            }
            Matcher row = ROW.matcher(line);
            if (!group.isEmpty() && row.matches()) {
                List<Long> values = values(row.group(2));
                List<String> names = List.of(row.group(1).replace("`", "").split(", ", -1));
                assertThat(values).as(line).hasSameSizeAs(names);
                for (int i = 0; i < names.size(); i++) {
                    limits.put(group + "." + names.get(i), values.get(i));
                }
            }
        }
        return limits;
    }

    private static List<Long> values(String cell) {
        List<Long> values = new ArrayList<>();
        for (String part : cell.split(", ", -1)) {
            Matcher value = VALUE.matcher(part);
            assertThat(value.matches()).as(cell).isTrue();
            long number = Long.parseLong(value.group(1).replace(",", ""));
            values.add(number * (value.group(2) == null ? 1 : UNITS.get(value.group(2))));
        }
        return values;
    }
}

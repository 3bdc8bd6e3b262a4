package org.kindling.cli.list;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.kindling.protocol.crypto.Hash;

/**
 * Gives each row of one file its mark: the hash of what it means, and of its number among equal rows.
 *
 * <p>Ledgers store these marks. With other parts, every list that was imported before would be booked again.
 */
final class Marks {
    private final Map<String, Integer> counts = new HashMap<>();

    /** @param parts without line breaks */
    Hash next(String... parts) {
        String meaning = String.join("\n", parts);
        int count = counts.merge(meaning, 1, Integer::sum);
        return Hash.sha256(("kindling-import-1\n" + meaning + "\n" + count).getBytes(StandardCharsets.UTF_8));
    }
}

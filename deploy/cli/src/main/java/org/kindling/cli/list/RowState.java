package org.kindling.cli.list;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.kindling.protocol.Slug;

/** What an import does with a row, or has done. */
enum RowState {
    NEW,
    /** Its invitation has expired, and gets a new end. */
    RENEWED,
    INVITED,
    INVITED_BEFORE,
    MEMBER,
    BOOKED,
    BOOKED_BEFORE,
    /** It returns a deposit, which the import takes back. */
    TO_REVERSE,
    REVERSED,
    /** It waits for further signers. */
    BEGUN,
    /** It needs {@code --assign}. */
    UNMATCHED,
    SKIPPED,
    /** It cannot be read, and stops the import. */
    BAD;

    String words() {
        return Slug.of(this).replace('-', ' ');
    }

    /** Such as {@code 28 new, 2 skipped}. */
    static String counts(List<RowState> states) {
        return states.stream()
                .collect(Collectors.groupingBy(state -> state, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(count -> count.getValue() + " " + count.getKey().words())
                .collect(Collectors.joining(", "));
    }
}

package org.kindling.cli.list;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.kindling.cli.list.csv.Column;
import org.kindling.cli.list.csv.Table;
import org.kindling.cli.list.csv.Words;
import org.kindling.protocol.Check;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberName;

/** Reads a list of names. */
final class MemberList {
    static final Table.Layout LAYOUT =
            new Table.Layout(List.of(List.of(Column.NAME, Column.FIRST_NAME, Column.LAST_NAME)), List.of());

    /** @param note why it has this state; may be empty */
    record Person(int line, RowState state, String name, String note) {
        Person as(RowState next, String cause) {
            return new Person(line, next, name, cause);
        }
    }

    private MemberList() {}

    static List<Person> read(Table table, IntPredicate isSkipped) {
        Map<String, Integer> lines = new HashMap<>();
        List<Person> people = new ArrayList<>();
        for (Table.Row row : table.rows()) {
            Person person = new Person(row.line(), RowState.NEW, row.name(), "");
            if (isSkipped.test(row.line()) || row.isSumOrComment()) {
                people.add(
                        person.as(RowState.SKIPPED, row.isSumOrComment() ? "a sum or a comment" : ListOption.SKIPPED));
                continue;
            }
            try {
                row.requireAligned();
                requireName(person.name());
                Integer first = lines.putIfAbsent(identity(person.name()), row.line());
                Check.argument(first == null, "the same name as in line %s; add what tells the two apart", first);
                people.add(person);
            } catch (IllegalArgumentException e) {
                people.add(person.as(RowState.BAD, String.valueOf(e.getMessage())));
            }
        }
        return people;
    }

    private static void requireName(String name) {
        Check.argument(name.matches(".*[\\p{L}\\p{So}].*"), "no name");
        Check.argument(!Words.isDamaged(name), "the name has damaged letters; save the file as CSV UTF-8");
        Grant.requireName(MemberName.stored(name));
    }

    /** The same for "Ott, Zoë" and "zoe ott". The keys of invitations depend on it. */
    static String identity(String name) {
        List<String> words = Words.of(name).stream().sorted().toList();
        return words.isEmpty() ? name : String.join(" ", words);
    }
}

package org.kindling.cli.release;

import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What programs of users may rely on: subjects, such as a class or a route, each with its promises, such as a method or
 * a field. As text, each subject is one line, followed by its promises, indented.
 */
final class Surface {
    private static final String INDENT = "  ";

    private final SortedMap<String, SortedSet<String>> promises = new TreeMap<>();

    static Surface parse(String text) {
        Surface surface = new Surface();
        String subject = "";
        for (String line : text.lines().toList()) {
            if (line.startsWith(INDENT)) {
                surface.add(subject, line.strip());
            } else {
                subject = line;
                surface.addAll(subject, Set.of());
            }
        }
        return surface;
    }

    void add(String subject, String promise) {
        addAll(subject, Set.of(promise));
    }

    void addAll(String subject, Collection<String> added) {
        promises.computeIfAbsent(subject, first -> new TreeSet<>()).addAll(added);
    }

    void addAll(Surface other) {
        other.promises.forEach(this::addAll);
    }

    Set<String> subjects() {
        return promises.keySet();
    }

    Set<String> of(String subject) {
        return promises.getOrDefault(subject, Collections.emptySortedSet());
    }

    /** The subjects and promises that the other one lacks. */
    Surface without(Surface other) {
        Surface rest = new Surface();
        promises.forEach((subject, own) -> {
            Set<String> lacking = new TreeSet<>(own);
            lacking.removeAll(other.of(subject));
            if (!lacking.isEmpty() || !other.subjects().contains(subject)) {
                rest.addAll(subject, lacking);
            }
        });
        return rest;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        promises.forEach((subject, own) -> {
            text.append(subject).append('\n');
            own.forEach(promise -> text.append(INDENT).append(promise).append('\n'));
        });
        return text.toString();
    }
}

package org.kindling.peer.shell.portmap;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the simple XML of UPnP, in linear time. Declarations are skipped, so there are no entities but the predefined
 * ones.
 *
 * <p>Rationale for not using a parser of XML: routers paste names into their answers without escaping them, and a
 * conforming parser must refuse the whole document for one bare {@code &} or {@code <}.
 */
final class Xml {
    private static final int DEPTH_MAX = 32;
    private static final int HEX = 16;

    /** A section of plain text, a comment, a declaration or a tag. Everything else is text. */
    private static final Pattern MARKUP = Pattern.compile(
            "<!\\[CDATA\\[(?<plain>.*?)(?:]]>|\\z)|<!--.*?(?:-->|\\z)|<[!?][^<>]*+>"
                    + "|<(?<end>/)?(?<name>[A-Za-z_][\\w:.-]*+)(?:[\\s/][^<>]*+)?>",
            Pattern.DOTALL);

    private static final Pattern REFERENCE = Pattern.compile("&(amp|lt|gt|quot|apos|#[0-9]{1,4}|#x\\p{XDigit}{1,4});");

    private final List<Map<String, String>> records = new ArrayList<>();
    private final Deque<Element> open = new ArrayDeque<>();
    private final StringBuilder text = new StringBuilder();

    private record Element(String name, Map<String, String> children) {}

    private Xml() {}

    /** For each element with children, their texts by name without prefix; an element comes after its children. */
    static List<Map<String, String>> records(String document) throws IOException {
        Xml xml = new Xml();
        Matcher markup = MARKUP.matcher(document);
        for (int at = 0; markup.find(); at = markup.end()) {
            xml.text.append(REFERENCE
                    .matcher(document.substring(at, markup.start()))
                    .replaceAll(reference -> Matcher.quoteReplacement(character(reference))));
            xml.take(markup);
        }
        while (!xml.open.isEmpty()) {
            xml.leave();
        }
        return xml.records;
    }

    private void take(Matcher markup) throws IOException {
        String prefixed = markup.group("name");
        if (markup.group("plain") != null) {
            text.append(markup.group("plain"));
        } else if (prefixed != null) {
            String name = prefixed.substring(prefixed.indexOf(':') + 1);
            if (markup.group("end") == null) {
                start(name);
            }
            if (markup.group("end") != null || markup.group().endsWith("/>")) {
                end(name);
            }
        }
    }

    private void start(String name) throws IOException {
        if (open.size() == DEPTH_MAX) {
            throw new IOException("the XML is nested too deeply");
        }
        open.push(new Element(name, new HashMap<>()));
        text.setLength(0);
    }

    /** Also ends the elements that were left open inside; their text may be incomplete and is dropped. */
    private void end(String name) {
        if (open.stream().noneMatch(element -> element.name().equals(name))) {
            return;
        }
        while (!open.element().name().equals(name)) {
            leave();
        }
        leave();
        if (!open.isEmpty()) {
            open.element().children().put(name, text.toString().strip());
        }
        text.setLength(0);
    }

    private void leave() {
        Map<String, String> children = open.pop().children();
        if (!children.isEmpty()) {
            records.add(children);
        }
    }

    private static String character(MatchResult reference) {
        String name = reference.group(1);
        return switch (name) {
            case "amp" -> "&";
            case "lt" -> "<";
            case "gt" -> ">";
            case "quot" -> "\"";
            case "apos" -> "'";
            default ->
                Character.toString(
                        name.startsWith("#x")
                                ? Integer.parseInt(name.substring(2), HEX)
                                : Integer.parseInt(name.substring(1)));
        };
    }
}

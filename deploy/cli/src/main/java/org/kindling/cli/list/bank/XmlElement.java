package org.kindling.cli.list.bank;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import org.kindling.protocol.Check;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/** An element of a document of ISO 20022, whose only attribute is the currency. A path has names between slashes. */
final class XmlElement {
    private static final int ELEMENTS_MAX = 600_000;
    private static final int DEPTH_MAX = 40;
    private static final int CHARACTERS_MAX = 32_767;

    private final String name;
    private final String currency;
    private final List<XmlElement> children = new ArrayList<>(0);
    private String content = "";

    private XmlElement(String name, String currency) {
        this.name = name;
        this.currency = currency;
    }

    /** The parent of the root. A document type is refused, and with it all entities. */
    static XmlElement parse(byte[] document) {
        Builder builder = new Builder();
        try {
            SAXParserFactory factory = SAXParserFactory.newDefaultNSInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            factory.newSAXParser().parse(new ByteArrayInputStream(document), builder);
        } catch (SAXException | IOException | ParserConfigurationException e) {
            throw new IllegalArgumentException(
                    "its XML is damaged or has a DOCTYPE"
                            + (e instanceof SAXParseException at ? " in line " + at.getLineNumber() : "")
                            + "; download it from the bank again",
                    e);
        }
        return builder.open.element();
    }

    private static final class Builder extends DefaultHandler {
        private final Deque<XmlElement> open = new ArrayDeque<>(List.of(new XmlElement("", "")));
        private final StringBuilder text = new StringBuilder();
        private int count;

        @Override
        public void startElement(String space, String name, String qualified, Attributes attributes) {
            Check.argument(
                    ++count <= ELEMENTS_MAX && open.size() < DEPTH_MAX,
                    "it has too many elements; export a shorter period");
            XmlElement element = new XmlElement(name, Objects.requireNonNullElse(attributes.getValue("Ccy"), ""));
            open.element().children.add(element);
            open.push(element);
            text.setLength(0);
        }

        @Override
        public void characters(char[] more, int start, int length) {
            Check.argument(
                    text.append(more, start, length).length() <= CHARACTERS_MAX,
                    "it has a text of more than %s characters",
                    CHARACTERS_MAX);
        }

        @Override
        public void endElement(String space, String name, String qualified) {
            open.pop().content = text.isEmpty() ? "" : text.toString().strip().replaceAll("\\s+", " ");
            text.setLength(0);
        }
    }

    /** Those of the first path, then those of the next. */
    List<XmlElement> all(String... paths) {
        List<XmlElement> found = new ArrayList<>();
        for (String path : paths) {
            Stream<XmlElement> level = Stream.of(this);
            for (String step : path.split("/", -1)) {
                level = level.flatMap(parent -> parent.children.stream()).filter(child -> child.name.equals(step));
            }
            level.forEach(found::add);
        }
        return found;
    }

    /** Those that are not empty. */
    List<String> texts(String... paths) {
        return all(paths).stream()
                .map(XmlElement::content)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    /** The first of the {@link #texts}, or empty text. */
    String text(String... paths) {
        return texts(paths).stream().findFirst().orElse("");
    }

    String name() {
        return name;
    }

    String content() {
        return content;
    }

    String currency() {
        return currency;
    }
}

package org.kindling.protocol.bittorrent;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;

/**
 * A bencoded value (BEP 3): a byte string, an integer, a list or a dictionary.
 *
 * <p>{@link BencodeLimits} limits the nesting depth of decoded values.
 */
public sealed interface Bencode {
    /** One method per kind of value. */
    interface Cases<R> {
        /** A byte string. */
        R text(Bytes bytes);

        /** An integer. */
        R whole(long value);

        /** A list. */
        R sequence(List<Bencode> items);

        /** A dictionary. */
        R dictionary(SortedMap<Bytes, Bencode> entries);
    }

    /** Calls the method of this kind. */
    <R> R fold(Cases<R> cases);

    /** A byte string. Whether it is text, and in which encoding, depends on its use. */
    record Text(Bytes bytes) implements Bencode {
        /** The characters as one byte each (ISO 8859-1), the encoding of the protocol's keys. */
        public static Text of(String text) {
            return new Text(Bytes.wrap(text.getBytes(ISO_8859_1)));
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.text(bytes);
        }
    }

    /** An integer of at most 64 bits. BEP 3 sets no limit, but these protocols use no larger number. */
    record Whole(long value) implements Bencode {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.whole(value);
        }
    }

    /** A list. */
    record Sequence(List<Bencode> items) implements Bencode {
        public Sequence {
            items = List.copyOf(items);
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.sequence(items);
        }
    }

    /**
     * A dictionary, sorted by keys as raw bytes.
     *
     * <p>A known key with a value of the wrong type is refused, not treated as absent. Rationale: it probably belongs
     * to another protocol, and any default would be a guess.
     */
    record Dictionary(SortedMap<Bytes, Bencode> entries) implements Bencode {
        public Dictionary {
            entries = Collections.unmodifiableSortedMap(new TreeMap<>(entries));
        }

        /** A dictionary with the given keys. */
        public static Dictionary of(Map<String, Bencode> named) {
            SortedMap<Bytes, Bencode> entries = new TreeMap<>();
            named.forEach((key, value) -> entries.put(Text.of(key).bytes(), value));
            return new Dictionary(entries);
        }

        /** The value of a key, of any type. */
        public Optional<Bencode> value(String key) {
            return Optional.ofNullable(entries.get(Text.of(key).bytes()));
        }

        /** The byte string of a key. */
        public Optional<Bytes> text(String key) throws MalformedException {
            return value(key, Text.class, "a string").map(Text::bytes);
        }

        /** The integer of a key. */
        public Optional<Long> whole(String key) throws MalformedException {
            return value(key, Whole.class, "a number").map(Whole::value);
        }

        /** The dictionary of a key. */
        public Optional<Dictionary> dictionary(String key) throws MalformedException {
            return value(key, Dictionary.class, "a dictionary");
        }

        private <T> Optional<T> value(String key, Class<T> kind, String name) throws MalformedException {
            Optional<Bencode> value = value(key);
            if (value.isPresent() && !kind.isInstance(value.get())) {
                throw new MalformedException(Fault.OUT_OF_RANGE, "'" + key + "' is not " + name);
            }
            return value.map(kind::cast);
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.dictionary(entries);
        }
    }
}

package org.kindling.protocol;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.kindling.protocol.schema.LimitsSchema;

/**
 * The {@link Outline}s of Kindling's messages, from the descriptor set that protoc writes at build time.
 *
 * <p>Rationale: protobuf's descriptor classes take 3 MiB in every process, and nothing else needs them. Only their
 * constants are used here, which the compiler copies.
 */
final class SchemaOutlines {
    private static final String JAVA_PACKAGE = "org.kindling.protocol.schema.";
    private static final Map<String, Outline> BY_CLASS = read();

    private SchemaOutlines() {}

    /** Empty for a message of another schema, or if the descriptor set is not on the class path. */
    static Optional<Outline> of(Class<?> message) {
        return Optional.ofNullable(BY_CLASS.get(message.getName()));
    }

    private static Map<String, Outline> read() {
        try (InputStream in = SchemaOutlines.class.getResourceAsStream("schema.desc")) {
            return in == null ? Map.of() : outlines(UnknownFieldSet.parseFrom(in));
        } catch (IOException e) {
            throw new InvariantBroken("the descriptor set of the schema is unreadable: " + e.getMessage());
        }
    }

    private static Map<String, Outline> outlines(UnknownFieldSet files) throws IOException {
        Map<String, List<UnknownFieldSet>> messages = new TreeMap<>();
        for (UnknownFieldSet file : nested(files, FileDescriptorSet.FILE_FIELD_NUMBER)) {
            for (UnknownFieldSet message : nested(file, FileDescriptorProto.MESSAGE_TYPE_FIELD_NUMBER)) {
                messages.put(
                        simpleName(message, DescriptorProto.NAME_FIELD_NUMBER),
                        nested(message, DescriptorProto.FIELD_FIELD_NUMBER));
            }
        }
        Map<String, Outline> outlines = new TreeMap<>();
        for (String name : messages.keySet()) {
            outlines.put(JAVA_PACKAGE + name, outline(name, messages));
        }
        return outlines;
    }

    /** @param messages the fields of all messages, by name */
    private static Outline outline(String name, Map<String, List<UnknownFieldSet>> messages) throws IOException {
        NavigableMap<Integer, Outline.Field> fields = new TreeMap<>();
        for (UnknownFieldSet field : Objects.requireNonNull(messages.get(name), name)) {
            WireFormat.FieldType type = type(number(field, FieldDescriptorProto.TYPE_FIELD_NUMBER));
            Outline inside = type == WireFormat.FieldType.MESSAGE
                    ? outline(simpleName(field, FieldDescriptorProto.TYPE_NAME_FIELD_NUMBER), messages)
                    : null;
            boolean isRepeated = number(field, FieldDescriptorProto.LABEL_FIELD_NUMBER)
                    == FieldDescriptorProto.Label.LABEL_REPEATED_VALUE;
            fields.put(
                    number(field, FieldDescriptorProto.NUMBER_FIELD_NUMBER),
                    Outline.Field.of(
                            isRepeated ? most(name, field) : 1, type, isRepeated && type.isPackable(), inside));
        }
        return new Outline(fields);
    }

    @SuppressWarnings("EnumOrdinal") // protobuf numbers its types from 1, in the order of this enum
    private static WireFormat.FieldType type(int number) {
        return WireFormat.FieldType.values()[number - 1];
    }

    private static int most(String message, UnknownFieldSet field) throws IOException {
        List<UnknownFieldSet> options = nested(field, FieldDescriptorProto.OPTIONS_FIELD_NUMBER);
        Check.invariant(!options.isEmpty(), "a repeated field of %s has no size limit", message);
        return number(options.get(0), LimitsSchema.MOST_FIELD_NUMBER);
    }

    private static List<UnknownFieldSet> nested(UnknownFieldSet in, int field) throws IOException {
        List<UnknownFieldSet> all = new ArrayList<>();
        for (ByteString bytes : in.getField(field).getLengthDelimitedList()) {
            all.add(UnknownFieldSet.parseFrom(bytes));
        }
        return all;
    }

    private static String simpleName(UnknownFieldSet in, int field) {
        String name = in.getField(field).getLengthDelimitedList().get(0).toStringUtf8();
        return name.substring(name.lastIndexOf('.') + 1);
    }

    private static int number(UnknownFieldSet in, int field) {
        return Math.toIntExact(in.getField(field).getVarintList().get(0));
    }
}

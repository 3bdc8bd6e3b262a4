package org.kindling.api.json;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Reads and writes records as JSON objects, with one field for each component, in their order.
 *
 * <table>
 *   <caption>The types of components</caption>
 *   <tr><th>Java<th>JSON
 *   <tr><td>{@code Optional}, {@code OptionalLong}, …<td>the value; the field is absent if it is empty
 *   <tr><td>a {@code @Nullable} type<td>the value, or {@code null}
 *   <tr><td>an enum<td>its slug, such as {@code not-linked}; other text is read as its constant {@code UNKNOWN}
 *   <tr><td>{@code Hash}, {@code PublicKey}, {@code NodeId}, {@code NetworkId}<td>hex
 *   <tr><td>{@code Height}, {@code Amount}, numbers<td>a number
 *   <tr><td>{@code Instant}<td>ISO 8601
 *   <tr><td>{@code List}, {@code Map} with keys of text<td>an array, an object
 *   <tr><td>a sealed interface of records<td>that record of which most fields are required, and all of these present
 *   <tr><td>{@link Answer}<td>the JSON as it was received
 * </table>
 *
 * <p>Reading ignores unknown fields, and fails if a field of any other type than {@code Optional} is missing. {@link
 * JsonName} and {@link JsonInline} change how a component appears. A {@code Path}, a {@code URI} and any collection can
 * be written too.
 *
 * <p>Rationale: jackson-databind takes longer to start than a whole command may, and jackson-jr has no absent fields,
 * unknown constants or inlined records.
 */
public final class Json {
    private Json() {}

    /** The value on one line, without blanks. */
    public static String write(Object value) {
        return JsonTree.print(TreeWriter.tree(value), false);
    }

    /** The value with one field on each line, indented. */
    public static String writePretty(Object value) {
        return JsonTree.print(TreeWriter.tree(value), true);
    }

    /** As {@link #write}, in UTF-8. */
    public static byte[] writeBytes(Object value) {
        return write(value).getBytes(UTF_8);
    }

    /** @throws MalformedJsonException if the text is not JSON, or not of this type */
    public static <T> T read(String text, Class<T> type) throws MalformedJsonException {
        return new TreeReader().read(JsonTree.parse(text), type);
    }

    /** As {@link #read(String, Class)}, from UTF-8. */
    public static <T> T read(byte[] text, Class<T> type) throws MalformedJsonException {
        return read(new String(text, UTF_8), type);
    }

    /** As {@link #read(String, Class)}, from maps, lists and scalars that another parser has read. */
    public static <T> T convert(Object value, Class<T> type) throws MalformedJsonException {
        return new TreeReader().read(TreeWriter.tree(value), type);
    }

    /** As {@link #read(String, Class)}, and keeps the JSON, with the fields that the type does not have. */
    public static <T> Answer<T> readAnswer(String text, Class<T> type) throws MalformedJsonException {
        return Answer.read(JsonTree.parse(text), type);
    }

    /** As {@link #readAnswer(String, Class)}, from UTF-8. */
    public static <T> Answer<T> readAnswer(byte[] text, Class<T> type) throws MalformedJsonException {
        return readAnswer(new String(text, UTF_8), type);
    }
}

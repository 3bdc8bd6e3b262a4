package org.kindling.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.protocol.MalformedAssert.assertRefused;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Samples;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.message.Message;

/** Every value has exactly one encoding: all other bytes that protobuf would accept for it are refused. */
class CanonicalRuleTest {
    private static final Set<Fault> NAMED = EnumSet.of(
            Fault.UNREADABLE,
            Fault.NOT_CANONICAL,
            Fault.OUT_OF_RANGE,
            Fault.TOO_MANY_ITEMS,
            Fault.UNKNOWN_MESSAGE,
            Fault.AMOUNT_OVERFLOW);

    static List<EncodedValue> values() {
        return SampleValues.all();
    }

    /** Values with more than one field, except the capsule's text and the cheque, which has a fixed layout. */
    static Stream<EncodedValue> parts() {
        return Stream.concat(SampleValues.ledger().stream(), SampleValues.identity().stream())
                .filter(value ->
                        !List.of("capsule", "capsule-invitation", "cheque").contains(value.name()));
    }

    static Stream<EncodedValue> knownMessages() {
        return SampleValues.messages().stream().filter(value -> !value.name().endsWith("unknown"));
    }

    /** A step of files has an encoding of its own, which has no unknown fields. */
    static Stream<EncodedValue> messagesWithFields() {
        return knownMessages().filter(value -> !value.name().matches("message-(files-|distances).*"));
    }

    @ParameterizedTest
    @MethodSource("parts")
    void fieldsInAnotherOrderAreRefused(EncodedValue value) throws Exception {
        refuses(Fault.NOT_CANONICAL, value, EquivalentEncodings.swapped(value.bytes()));
    }

    @ParameterizedTest
    @MethodSource("parts")
    void aRepeatedFieldIsRefused(EncodedValue value) throws Exception {
        refuses(Fault.NOT_CANONICAL, value, EquivalentEncodings.withRepeatedField(value.bytes()));
    }

    @ParameterizedTest
    @MethodSource("parts")
    void anUnknownFieldIsRefused(EncodedValue value) {
        refuses(Fault.NOT_CANONICAL, value, EquivalentEncodings.withUnknownField(value.bytes()));
    }

    @ParameterizedTest
    @MethodSource("parts")
    void anOverlongVarintIsRefused(EncodedValue value) {
        refuses(Fault.NOT_CANONICAL, value, EquivalentEncodings.withOverlongTag(value.bytes()));
    }

    @ParameterizedTest
    @MethodSource("messagesWithFields")
    void anUnknownFieldInsideAKnownMessageIsRefused(EncodedValue value) throws Exception {
        int kind = value.bytes()[0] >>> 3 & 15;
        boolean isTwoByteTag = value.bytes()[0] < 0;
        int number = isTwoByteTag ? kind | value.bytes()[1] << 4 : kind;

        refuses(
                Fault.NOT_CANONICAL,
                value,
                EquivalentEncodings.inside(value.bytes(), number, EquivalentEncodings::withUnknownField));
    }

    @ParameterizedTest
    @MethodSource("knownMessages")
    void aSecondKindOfMessageIsRefused(EncodedValue value) {
        refuses(Fault.NOT_CANONICAL, value, EquivalentEncodings.withUnknownField(value.bytes()));
    }

    @ParameterizedTest
    @MethodSource("knownMessages")
    void truncatedMessagesAreUnreadable(EncodedValue value) {
        int step = 1 + value.bytes().length / 100;
        for (int length = 0; length < value.bytes().length; length += step) {
            refuses(Fault.UNREADABLE, value, Arrays.copyOf(value.bytes(), length));
        }
    }

    @ParameterizedTest
    @MethodSource("values")
    void aFlippedBitIsRefusedOrGivesAnotherValue(EncodedValue value) {
        int step = 1 + value.bytes().length / 50;
        for (int bit = 0; bit < 8 * value.bytes().length; bit += step) {
            byte[] flipped = value.bytes().clone();
            flipped[bit / 8] ^= (byte) (1 << bit % 8);

            assertRefusedOrItself(value, flipped);
        }
    }

    @ParameterizedTest
    @MethodSource("values")
    void randomBytesAreRefused(EncodedValue value) {
        Random random = new Random(7);
        for (int round = 0; round < 200; round++) {
            byte[] noise = new byte[random.nextInt(64)];
            random.nextBytes(noise);

            assertRefusedOrItself(value, noise);
        }
    }

    @Test
    void anExplicitDefaultValueIsRefused() throws Exception {
        byte[] zero = Bytes.fromHex("1a09090000000000000000").toArray();

        assertThat(MessageCodec.encode(new Message.Ping(0)))
                .isEqualTo(Bytes.fromHex("1a00").toArray());
        refuses(Fault.NOT_CANONICAL, message(), zero);
    }

    @Test
    void unpackedNumbersAreRefused() {
        byte[] packed = MessageCodec.encode(new Message.GetBlockTransactions(Samples.hash(1), List.of(1, 2)));
        byte[] one = Arrays.copyOf(packed, packed.length - 4);
        byte[] loose =
                EquivalentEncodings.join(List.of(one, Bytes.fromHex("10011002").toArray()));

        refuses(Fault.NOT_CANONICAL, message(), loose);
    }

    @Test
    void theIdDoesNotCoverTheSignature() throws Exception {
        byte[] bytes = LedgerCodec.encode(Samples.transfer(0));
        byte[] resigned = bytes.clone();
        resigned[bytes.length - 1] ^= 1;

        assertThat(LedgerReader.transaction(resigned).id())
                .isEqualTo(Samples.transfer(0).id());
        assertThat(LedgerReader.transaction(resigned)).isNotEqualTo(Samples.transfer(0));
    }

    private static EncodedValue message() {
        return SampleValues.messages().get(0);
    }

    private static void refuses(Fault fault, EncodedValue value, byte[] bytes) {
        assertRefused(fault, () -> value.reader().again(bytes));
    }

    /**
     * Asserts that the decoder refuses the bytes with an expected fault, or returns a value with exactly this encoding.
     */
    private static void assertRefusedOrItself(EncodedValue value, byte[] bytes) {
        try {
            byte[] again = value.reader().again(bytes);
            if (!Arrays.equals(again, bytes)) {
                assertThat(again).isEqualTo(bytes);
            }
        } catch (MalformedException refused) {
            if (!NAMED.contains(refused.fault())) {
                assertThat(NAMED).contains(refused.fault());
            }
        }
    }
}

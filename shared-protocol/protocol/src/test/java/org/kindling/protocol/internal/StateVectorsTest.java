package org.kindling.protocol.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Charge;
import org.kindling.protocol.ledger.Expiry;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.MemberRole;

/** The JavaScript package reads the same file. A changed line means a changed protocol. */
final class StateVectorsTest {
    private static final PublicKey KEY =
            new PublicKey(Bytes.fromHex("8a88e3dd7409f195fd52db2d3cba5d72ca6709bf1d94121bf3748801b40f6f5c"));
    private static final Address ACCOUNT = Address.of(KEY);

    @Test
    void everyKindOfEntryHasItsStoredAddress() throws IOException {
        assertThat(Arrays.stream(EntryKind.values())
                        .map(kind -> Stream.concat(
                                        Stream.of(Slug.of(kind)),
                                        addresses(kind)
                                                .map(address -> address.bytes().hex()))
                                .toList()))
                .containsExactlyInAnyOrderElementsOf(lines("entry"));
    }

    @Test
    void noTwoKindsShareAnAddress() {
        assertThat(Arrays.stream(EntryKind.values()).flatMap(StateVectorsTest::addresses))
                .doesNotHaveDuplicates();
    }

    @Test
    void aMemberIsStoredAsItsRoleAndSequence() throws IOException {
        for (List<String> line : lines("member")) {
            long stored = Long.parseLong(line.get(0));
            MemberEntry entry =
                    new MemberEntry(MemberRole.of(Long.parseLong(line.get(1))), Long.parseLong(line.get(2)));

            assertThat(MemberEntry.of(stored)).isEqualTo(entry);
            assertThat(entry.stored()).isEqualTo(stored);
        }
    }

    @Test
    void aRenamingIsStoredAsTheStartOfItsId() throws IOException {
        for (List<String> line : lines("mark")) {
            assertThat(EntryKind.mark(new Hash(Bytes.fromHex(line.get(0))))).isEqualTo(Long.parseLong(line.get(1)));
        }
    }

    @Test
    void chargesHaveTheirStoredMarks() throws IOException {
        assertThat(lines("charge"))
                .containsExactly(
                        List.of(
                                "deposit",
                                Charge.mark(Hash.ZERO, Purpose.Kind.DEPOSIT).hex()),
                        List.of(
                                "expense",
                                Charge.mark(Hash.ZERO, Purpose.Kind.EXPENSE).hex()),
                        List.of(
                                "closing",
                                Charge.closing(new Payment(ACCOUNT, Amount.of(1)))
                                        .once()
                                        .orElseThrow()
                                        .hex()),
                        List.of("kept", Signers.KEPT.keys().get(0).hex()));
    }

    @Test
    void anExpiryIsAHeightOrATime() throws IOException {
        for (List<String> line : lines("expiry")) {
            long encoded = Long.parseLong(line.get(0));
            Expiry expiry = Expiry.of(encoded);

            assertThat(expiry.encoded()).isEqualTo(encoded);
            assertThat(expiry)
                    .hasToString(
                            line.get(1).equals("height")
                                    ? "height " + encoded
                                    : Instant.ofEpochMilli(encoded).toString());
        }
    }

    @Test
    void anExpiryIncludesItsLastBlockOrMoment() {
        long time = TransactionBody.TIME_MIN;

        assertThat(Expiry.of(7).isPast(Height.of(7), time)).isFalse();
        assertThat(Expiry.of(7).isPast(Height.of(8), 0)).isTrue();
        assertThat(Expiry.of(time).isPast(Height.of(8), time)).isFalse();
        assertThat(Expiry.of(time).isPast(Height.of(8), time + 1)).isTrue();
    }

    @Test
    void everyFeatureHasItsStoredFirstVersion() throws IOException {
        assertThat(Arrays.stream(Feature.values())
                        .map(feature -> List.of(Slug.of(feature), Integer.toString(feature.firstVersion()))))
                .containsExactlyInAnyOrderElementsOf(lines("feature"));
    }

    private static Stream<Address> addresses(EntryKind kind) {
        return switch (kind.scope()) {
            case NETWORK -> Stream.of(kind.at());
            case NETWORK_WORDS -> Stream.of(kind.at(0), kind.at(1));
            case KEY -> Stream.of(kind.at(KEY));
            case ACCOUNT -> Stream.of(kind.at(ACCOUNT, 0), kind.at(ACCOUNT, 1));
            case MARK -> Stream.of(kind.at(ACCOUNT, Hash.ZERO));
            case BOND ->
                Stream.of(kind.at(
                        kind == EntryKind.GUILT ? Bytes.EMPTY : ACCOUNT.bytes(),
                        KEY,
                        kind == EntryKind.LEAVING ? 7 : 0));
        };
    }

    /** The words after the first one, of each line that begins with it. */
    private static List<List<String>> lines(String first) throws IOException {
        try (InputStream in =
                Objects.requireNonNull(StateVectorsTest.class.getResourceAsStream("/vectors/state.txt"))) {
            List<List<String>> lines = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(first + " "))
                    .map(line -> Arrays.stream(line.split(" ")).skip(1).toList())
                    .toList();
            assertThat(lines).as("lines with " + first).isNotEmpty();
            return lines;
        }
    }
}

package org.kindling.protocol.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.ledger.Address;

final class EntryKindTest {
    private static final Address ONE = new Address(Bytes.fromHex("01" + "00".repeat(19)));
    private static final Address WITH_SAME_END = new Address(Bytes.fromHex("02" + "00".repeat(19)));

    @Test
    void anEntryThatIsReadAgainIsNotHashedAgain() {
        assertThat(EntryKind.SIGNERS.at(ONE, 3)).isSameAs(EntryKind.SIGNERS.at(ONE, 3));
    }

    @Test
    void entriesThatShareAPlaceInTheCacheKeepTheirAddresses() {
        assertThat(addresses()).doesNotHaveDuplicates().isEqualTo(addresses());
    }

    private static List<Address> addresses() {
        List<Address> all = new ArrayList<>();
        for (int word = 0; word < 100; word++) {
            for (EntryKind kind : List.of(EntryKind.SIGNERS, EntryKind.NEXT_SIGNERS)) {
                all.add(kind.at(ONE, word));
                all.add(kind.at(WITH_SAME_END, word));
            }
        }
        return all;
    }
}

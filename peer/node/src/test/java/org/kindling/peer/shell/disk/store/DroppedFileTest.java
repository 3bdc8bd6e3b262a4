package org.kindling.peer.shell.disk.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.DropReason;
import org.kindling.peer.boundary.storage.DroppedTransaction;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;

final class DroppedFileTest {
    private final Random random = new Random(1);

    @Test
    void everyListIsReadAsItWasWritten() throws MalformedException {
        for (int size = 0; size < 50; size++) {
            List<DroppedTransaction> list = any(size);

            assertThat(DroppedFile.decode(DroppedFile.encode(list))).isEqualTo(list);
        }
    }

    @Test
    void changedContentIsRefusedOrIsAnotherList() throws MalformedException {
        for (int round = 0; round < 2_000; round++) {
            byte[] content = DroppedFile.encode(any(2));
            content[random.nextInt(content.length)] = (byte) random.nextInt(256);

            assertRefusedOrStable(content);
        }
    }

    static void assertRefusedOrStable(byte[] content) throws MalformedException {
        List<DroppedTransaction> list;
        try {
            list = DroppedFile.decode(content);
        } catch (MalformedException refused) {
            assertThat(refused).hasMessageContaining("line ");
            return;
        }
        assertThat(DroppedFile.decode(DroppedFile.encode(list))).isEqualTo(list);
    }

    private List<DroppedTransaction> any(int size) {
        List<DroppedTransaction> list = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            byte[] seed = new byte[8];
            random.nextBytes(seed);
            Fault fault = List.of(Fault.values()).get(random.nextInt(Fault.values().length));
            list.add(new DroppedTransaction(
                    Hash.sha256(seed),
                    new DropReason(
                            fault,
                            random.nextLong(1L << 50),
                            Height.of(random.nextLong(1L << 50)),
                            Optional.of(new Address(Hash.sha256(seed).bytes().slice(0, Address.SIZE)))
                                    .filter(any -> random.nextBoolean()))));
        }
        return list;
    }
}

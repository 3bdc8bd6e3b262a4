package org.kindling.cli.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.club.rent.RentPlan;
import org.kindling.protocol.crypto.Hash;

final class RentBookTest {
    private static final String TAB = "d0257cfdd378b36e29c61ebd4e6cdaf830166bb5c414d491fb358420b5fd1ddc";
    private static final String OF_A34D8BC =
            "{\"tabs\":[{\"tab\":\"" + TAB + "\",\"total\":30,\"amount\":20,\"day\":100,\"audits\":2}]}";
    private static final RentPlan.Entry ENTRY = new RentPlan.Entry(Hash.fromHex(TAB), 30, 20, 100, 2);

    @TempDir
    private Path directory;

    @Test
    void theFileOfA34d8bcIsReadAndWrittenAlike() throws IOException {
        Path old = Files.writeString(directory.resolve("old"), OF_A34D8BC);
        Path fresh = directory.resolve("new");

        RentBook.read(fresh).write(fresh, ENTRY);

        assertThat(RentBook.read(old).tabs()).containsExactly(ENTRY);
        assertThat(fresh).hasSameBinaryContentAs(old);
    }

    @Test
    void anEntryReplacesOnlyThatOfItsTab() {
        Path file = directory.resolve("book");
        RentPlan.Entry later = new RentPlan.Entry(Hash.ZERO, 2, 1, 101, 1);

        for (RentPlan.Entry entry : List.of(new RentPlan.Entry(Hash.ZERO, 1, 1, 100, 1), ENTRY, later)) {
            RentBook.read(file).write(file, entry);
        }

        assertThat(RentBook.read(file).tabs()).containsExactly(ENTRY, later);
    }

    @Test
    void aDamagedFileIsNotTakenForAnEmptyOne() throws IOException {
        Path file = Files.writeString(directory.resolve("cut"), OF_A34D8BC.substring(0, 90));

        assertThatThrownBy(() -> RentBook.read(file)).hasMessageContaining("if it is damaged, delete it");
    }
}

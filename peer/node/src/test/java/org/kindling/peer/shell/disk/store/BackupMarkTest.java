package org.kindling.peer.shell.disk.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.protocol.ledger.Slot;

/** A start from a backup, whose validator key may have signed more. */
final class BackupMarkTest {
    private static final LastSigned KNOWN = new LastSigned(Slot.of(7), Slot.of(8), false);

    @TempDir
    private Path data;

    @Test
    void aCopyMayLackSignaturesUntilItsKeyHasSignedAgain() throws IOException {
        BackupMark.in(data).write();

        assertThat(BackupMark.in(data).isValid(KNOWN)).isTrue();
        assertThat(BackupMark.in(data).isValid(KNOWN)).isTrue();
        assertThat(BackupMark.in(data).isValid(new LastSigned(Slot.of(7), Slot.of(9), false)))
                .isFalse();
        assertThat(data).isEmptyDirectory();
    }

    @Test
    void otherDirectoriesAreComplete() throws IOException {
        assertThat(BackupMark.in(data).isValid(KNOWN)).isFalse();
    }
}

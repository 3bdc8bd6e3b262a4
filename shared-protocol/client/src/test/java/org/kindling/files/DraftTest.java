package org.kindling.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DraftTest {
    @TempDir
    private Path folder;

    @Test
    void nothingHasItsNameBeforeItIsPublished() throws IOException {
        try (Draft draft = Draft.in(folder)) {
            Files.writeString(draft.of(folder.resolve("a")), "half");

            assertThat(folder.resolve("a")).doesNotExist();
        }

        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aNameThatIsTakenMeanwhileKeepsItsContentAndNoOtherFileAppears() throws IOException {
        try (Draft draft = Draft.in(folder)) {
            Files.writeString(draft.folder().resolve("a"), "new");
            Files.writeString(draft.folder().resolve("b"), "new");
            Files.writeString(folder.resolve("b"), "mine");

            assertThatThrownBy(draft::publish)
                    .isInstanceOf(Draft.NameTaken.class)
                    .hasMessageContaining(folder.resolve("b").toString());
        }

        assertThat(folder.toFile().list()).containsExactly("b");
        assertThat(folder.resolve("b")).hasContent("mine");
    }

    @Test
    void aDirectoryReplacesNeitherAnEmptyOneNorALinkThatLeadsNowhere() throws IOException {
        Path empty = Files.createDirectory(folder.resolve("empty"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), folder.resolve("unmounted"));

        for (Path target : List.of(empty, link)) {
            try (Draft draft = Draft.beside(target)) {
                Files.createDirectory(draft.of(target));

                assertThatThrownBy(draft::publish).isInstanceOf(Draft.NameTaken.class);
            }
        }
    }

    @Test
    void aDraftThatTheEndOfTheProcessHasDeletedIsNotPublished() throws IOException {
        try (Draft draft = Draft.in(folder)) {
            Files.writeString(draft.folder().resolve("a"), "half");

            ScratchFolder.closeAt(draft.folder().getParent());

            assertThatThrownBy(draft::publish).hasMessage("interrupted");
            assertThat(folder).isEmptyDirectory();
        }
    }

    @Test
    void theNextDraftDeletesThatOfAKilledProcessAndNothingElse() throws IOException {
        Path killed = Files.createDirectory(folder.resolve(".kindling-unfinished-1"));
        Files.createFile(killed.resolve("deleted-when-unlocked"));
        Path users = Files.createDirectory(folder.resolve(".kindling-unfinished-2"));

        try (Draft running = Draft.in(folder)) {
            Draft.in(folder).close();

            assertThat(running.folder()).exists();
        }

        assertThat(killed).doesNotExist();
        assertThat(users).exists();
    }
}

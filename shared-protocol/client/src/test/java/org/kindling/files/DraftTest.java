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
    private Path directory;

    @Test
    void nothingHasItsNameBeforeItIsPublished() throws IOException {
        try (Draft draft = Draft.in(directory)) {
            Files.writeString(draft.of(directory.resolve("a")), "half");

            assertThat(directory.resolve("a")).doesNotExist();
        }

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aNameThatIsTakenMeanwhileKeepsItsContentAndNoOtherFileAppears() throws IOException {
        try (Draft draft = Draft.in(directory)) {
            Files.writeString(draft.directory().resolve("a"), "new");
            Files.writeString(draft.directory().resolve("b"), "new");
            Files.writeString(directory.resolve("b"), "mine");

            assertThatThrownBy(draft::publish)
                    .isInstanceOf(Draft.NameTaken.class)
                    .hasMessageContaining(directory.resolve("b").toString());
        }

        assertThat(directory.toFile().list()).containsExactly("b");
        assertThat(directory.resolve("b")).hasContent("mine");
    }

    @Test
    void aDirectoryReplacesNeitherAnEmptyOneNorALinkThatLeadsNowhere() throws IOException {
        Path empty = Files.createDirectory(directory.resolve("empty"));
        Path link = Files.createSymbolicLink(directory.resolve("link"), directory.resolve("unmounted"));

        for (Path target : List.of(empty, link)) {
            try (Draft draft = Draft.beside(target)) {
                Files.createDirectory(draft.of(target));

                assertThatThrownBy(draft::publish).isInstanceOf(Draft.NameTaken.class);
            }
        }
    }

    @Test
    void aDraftThatTheEndOfTheProcessHasDeletedIsNotPublished() throws IOException {
        try (Draft draft = Draft.in(directory)) {
            Files.writeString(draft.directory().resolve("a"), "half");

            ScratchDirectory.closeAt(draft.directory().getParent());

            assertThatThrownBy(draft::publish).hasMessage("interrupted");
            assertThat(directory).isEmptyDirectory();
        }
    }

    @Test
    void theNextDraftDeletesThatOfAKilledProcessAndNothingElse() throws IOException {
        Path killed = Files.createDirectory(directory.resolve(".kindling-unfinished-1"));
        Files.createFile(killed.resolve("deleted-when-unlocked"));
        Path users = Files.createDirectory(directory.resolve(".kindling-unfinished-2"));

        try (Draft running = Draft.in(directory)) {
            Draft.in(directory).close();

            assertThat(running.directory()).exists();
        }

        assertThat(killed).doesNotExist();
        assertThat(users).exists();
    }
}

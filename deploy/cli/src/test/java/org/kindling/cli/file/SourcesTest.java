package org.kindling.cli.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SourcesTest {
    @TempDir
    private Path directory;

    private final List<String> notes = new ArrayList<>();

    @Test
    void aFolderGivesItsFilesWithoutLinksHiddenFilesAndKeys() throws IOException {
        for (String name : List.of("a.txt", "sub/b.txt", ".git/config", "anna.wallet", "me/node.key", "me/own.log")) {
            write("club/" + name);
        }
        Files.createDirectory(directory.resolve("club/empty"));
        Files.createSymbolicLink(directory.resolve("club/loop"), directory);
        Files.createSymbolicLink(directory.resolve("club/dangling"), directory.resolve("nowhere"));

        assertThat(names(null, "club")).containsExactly("club/a.txt", "club/sub/b.txt");
        assertThat(String.join("\n", notes)).contains(".git'", "anna.wallet'", "me'", "empty'", "loop'", "dangling'");
        assertThat(names(null, "club/.")).containsExactly("a.txt", "sub/b.txt");
        assertThat(names("2027/", "club/a.txt")).containsExactly("2027/a.txt");
        assertThat(names("Cafe\u0301.txt", "club/a.txt")).containsExactly("Caf\u00e9.txt");
        assertThat(names("2027", "club/sub")).containsExactly("2027/b.txt");
        assertThat(names(null, "club/a.txt", "club/sub/../a.txt")).containsExactly("a.txt");
    }

    @Test
    void allProblemsAreNamedAtOnce() throws IOException {
        for (String name : List.of("a/x.txt", "b/x.txt", "line\nbreak", "anna.wallet")) {
            write(name);
        }
        Files.createSymbolicLink(directory.resolve("self"), directory.resolve("self"));

        assertThatThrownBy(() -> names(null, "a/x.txt", "b/x.txt", "line\nbreak", "anna.wallet", "gone", "self"))
                .hasMessageContainingAll(
                        "nothing was added",
                        "would both be named 'x.txt'",
                        "line?break' cannot be named",
                        "--force",
                        "gone' does not exist",
                        "self' is a link that leads to no file");
        assertThatThrownBy(() -> names("../x", "a/x.txt")).hasMessageContaining("only dots");
        assertThatThrownBy(() -> names("x", "a", "b")).hasMessageContaining("--name is for one");
    }

    @Test
    void aChangeAfterTheSearchIsNoticed() throws IOException {
        Path file = write("log.txt");
        Sources.Source source = Sources.of(List.of(file), Optional.empty(), false, note -> notes.add(note.sentence()))
                .get(0);
        source.requireUnchanged();

        Files.writeString(file, "more", StandardOpenOption.APPEND);

        assertThatThrownBy(source::requireUnchanged).hasMessageContaining("has changed while it was read");
    }

    private Path write(String name) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, name);
    }

    private List<String> names(@Nullable String name, String... paths) {
        return Sources.of(
                        Stream.of(paths).map(directory::resolve).toList(),
                        Optional.ofNullable(name),
                        false,
                        note -> notes.add(note.sentence()))
                .stream()
                .map(Sources.Source::name)
                .toList();
    }
}

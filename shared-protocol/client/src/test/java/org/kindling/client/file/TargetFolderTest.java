package org.kindling.client.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.api.file.FileAnswer;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;

final class TargetFolderTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "2026/minutes.pdf, 2026/minutes.pdf",
        "C:/Windows/win.ini, C_/Windows/win.ini",
        "C:notes, C_notes",
        "bill.pdf:stream, bill.pdf_stream",
        "nul, _nul",
        "aux/Com1.txt, _aux/_Com1.txt",
        "CON .txt, _CON .txt",
        "console.txt, console.txt",
        "why?., why__",
        ".kindling-1.part, _.kindling-1.part"
    })
    void whatWindowsForbidsGetsAnUnderscore(String name, String saved) throws IOException {
        assertThat(new TargetFolder(folder).place(file(name))).isEqualTo(folder.resolve(saved));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"../up", "/etc/passwd", "a/../../up", "..\\up", "\\\\server\\share", "a//b", ".. /up", "a\0b"})
    void aNameThatOnlyALyingPeerSendsIsRefused(String name) {
        assertThatThrownBy(() -> new TargetFolder(folder).place(file(name))).isInstanceOf(FileException.class);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aLongNameIsCutToMakeRoomForTheId() throws IOException {
        TargetFolder target = new TargetFolder(folder);
        String name = "x".repeat(251) + ".txt";
        target.place(file(name));

        FileAnswer other = file(name.replace(".txt", ".TXT"));
        Path second = Files.createFile(target.place(other));

        assertThat(second.getFileName().toString()).hasSize(255).endsWith(").TXT");
        assertThat(target.place(other).getFileName().toString()).hasSize(255).endsWith("-1).TXT");
    }

    @Test
    void theSecondFileOfANameGetsItsId() throws IOException {
        TargetFolder target = new TargetFolder(folder);
        FileAnswer second = file("Bill.PDF");

        assertThat(target.place(file("bill.pdf"))).hasFileName("bill.pdf");
        assertThat(target.place(second))
                .hasFileName("Bill (" + second.id().hex().substring(0, 8) + ").PDF");
    }

    @Test
    void anyNamesGetPlacesOfTheirOwnInTheFolder() throws IOException {
        Random random = new Random(60);
        List<String> parts = List.of("a", "A", "a.", "a_", "a:", "nul", "_nul", "C:", "~");
        TargetFolder target = new TargetFolder(folder);
        for (int i = 0; i < 200; i++) {
            String name = random.ints(1 + random.nextInt(3), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining("/"));

            Path place = target.place(file(name));

            assertThat(Files.createFile(place).toRealPath()).as(name).startsWith(folder);
        }
    }

    private static FileAnswer file(String name) {
        return new FileAnswer(
                Hash.sha256(name.getBytes(StandardCharsets.UTF_8)),
                name,
                0,
                Hash.ZERO,
                Hash.ZERO,
                "kd1",
                new PublicKey(Hash.ZERO.bytes()),
                Optional.empty(),
                Hash.ZERO,
                Instant.EPOCH,
                FileAnswer.State.PRESENT,
                Optional.empty(),
                0,
                true,
                1,
                List.of(),
                0,
                false,
                Optional.empty());
    }
}

package org.kindling.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Text in the encodings that editors save. */
final class TextFileTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "UTF-8, ''",
        "UTF-8, \uFEFF",
        "UTF-16LE, ''",
        "UTF-16LE, \uFEFF",
        "UTF-16BE, ''",
        "UTF-16BE, \uFEFF",
    })
    void theEncodingIsRecognised(String charset, String mark) throws Exception {
        String saved = mark + "first\r\n\r\nBürgerkasse \r\n";

        Path file = Files.write(directory.resolve("file"), saved.getBytes(Charset.forName(charset)));

        assertThat(TextFile.read(file)).isEqualTo("first\n\nBürgerkasse");
        assertThat(TextFile.lines(file)).containsExactly("first", "", "Bürgerkasse");
    }

    @Test
    void aByteOrderMarkBetweenJoinedFilesIsRemoved() throws Exception {
        assertThat(TextFile.decode("\uFEFFone\n\uFEFFtwo\r".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo("one\ntwo");
    }

    @Test
    void anotherEncodingIsReportedWithItsLineButNotItsContent() throws Exception {
        Path file = Files.write(
                directory.resolve("file"), "first\r\nsecret Bürgerkasse\r\n".getBytes(StandardCharsets.ISO_8859_1));

        assertThatThrownBy(() -> TextFile.read(file))
                .isInstanceOf(TextFile.NotText.class)
                .hasMessageContaining("line 2")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(() -> TextFile.decode("one\ntwo\nth\0ree".getBytes(StandardCharsets.US_ASCII)))
                .hasMessageContaining("line 3");
    }

    @Test
    void anEmptyFileIsEmptyText() throws Exception {
        assertThat(TextFile.value(Files.write(directory.resolve("file"), new byte[0])))
                .isEmpty();
    }
}

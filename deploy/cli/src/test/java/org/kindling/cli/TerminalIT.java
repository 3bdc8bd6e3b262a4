package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands on a real terminal, under a locale that has only ASCII or a national encoding. */
@Tag("processes")
final class TerminalIT {
    private static final String ON_TERMINAL =
            "LC_ALL=C SHELL=/bin/sh script -qec \"$(printf \"'%s' \" \"$@\")\" /dev/null < keys";

    /** Adds the text in the file "rest" to the command. The properties stand for a locale that few systems have. */
    private static final String ON_RUSSIAN_TERMINAL = """
            export JDK_JAVA_OPTIONS='-Dstdin.encoding=KOI8-R -Dstdout.encoding=KOI8-R -Dstderr.encoding=KOI8-R'
            LC_ALL=C.UTF-8 SHELL=/bin/sh script -qec "$(printf "'%s' " "$@") $(cat rest)" /dev/null <keys >screen
            """;

    private static final Charset RUSSIAN = Charset.forName("KOI8-R");

    @TempDir
    private Path directory;

    @Test
    void pastedWordsAndATypedPassphraseGiveAWalletThatOnlyThisPassphraseOpens() throws Exception {
        CommandOutput created =
                CommandOutput.by("wallet", "new", directory.resolve("a").toString(), "--words");

        Kindling.Said restored = typing(created.err() + "пароль\nпароль\n", "wallet", "restore", "b", "--encrypt");

        assertThat(restored.out()).contains(created.out().strip());
        assertThat(decrypt("собака").err()).contains("is wrong");
        assertThat(decrypt("пароль").err()).contains("not encrypted any more").doesNotContain("warning");
    }

    @Test
    void aPersonSeesTheBooksOfTheTreasuryAndAScriptItsStock() throws Exception {
        try (TestNetwork club = Networks.club(directory, "")) {
            String stock = club.me().run("wallet balance treasury").text();

            assertThat(stock).matches("[0-9]{4}.*");
            assertThat(typing("", "wallet", "balance", "treasury", "--data", "me")
                            .out())
                    .contains("the club owes its members")
                    .doesNotContain(stock);
        }
    }

    @Test
    void aPassphraseInANationalEncodingIsUnderstoodWhileTheOutputIsRedirected() throws Exception {
        onRussianTerminal("пароль\nпароль\n", "new b --encrypt >address");

        assertThat(decrypt("пароль").err()).contains("not encrypted any more").doesNotContain("warning");
    }

    @Test
    void aTerminalGetsItsNationalEncodingAndAFileUtf8() throws Exception {
        assertThat(onRussianTerminal("", "address кошелёк")).contains("кошелёк");
        assertThat(onRussianTerminal("", "address кошелёк </dev/null >/dev/null"))
                .contains("кошелёк");

        onRussianTerminal("", "address кошелёк 2>file");

        assertThat(Files.readString(directory.resolve("file"))).contains("кошелёк");
    }

    /** Returns what the terminal shows of {@code kindling wallet REST}. */
    private String onRussianTerminal(String keys, String rest) throws Exception {
        Files.writeString(directory.resolve("keys"), keys, RUSSIAN);
        Files.writeString(directory.resolve("rest"), rest);
        Kindling.start(List.of("sh", "-c", ON_RUSSIAN_TERMINAL, "sh"), directory, "wallet")
                .end();
        return Files.readString(directory.resolve("screen"), RUSSIAN);
    }

    private CommandOutput decrypt(String passphrase) throws Exception {
        Path file = Files.writeString(directory.resolve("passphrase"), passphrase);
        return CommandOutput.by(
                "wallet", "passphrase", directory.resolve("b").toString(), "--remove", "--passphrase-file=" + file);
    }

    private Kindling.Said typing(String keys, String... arguments) throws Exception {
        Files.writeString(directory.resolve("keys"), keys);
        return Kindling.start(List.of("sh", "-c", ON_TERMINAL, "sh"), directory, arguments)
                .end();
    }
}

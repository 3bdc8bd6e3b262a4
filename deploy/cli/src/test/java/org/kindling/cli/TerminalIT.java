package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands on a real terminal, under a locale that has only ASCII. */
@Tag("processes")
final class TerminalIT {
    private static final String ON_TERMINAL =
            "LC_ALL=C SHELL=/bin/sh script -qec \"$(printf \"'%s' \" \"$@\")\" /dev/null < keys";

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

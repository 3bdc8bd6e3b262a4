package org.kindling.cli.wallet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.Optional;
import org.kindling.cli.option.file.StorageOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Redaction;
import org.kindling.cli.wallet.file.RecoveryWords;
import org.kindling.cli.wallet.send.SignedFile;
import org.kindling.peer.lab.search.ClubEvent;
import org.kindling.protocol.MailedText;
import org.kindling.protocol.MalformedException;
import picocli.CommandLine;

/** Any pasted text is read or refused, and never crashes its reader. */
class TypedTextFuzzTest {
    @FuzzTest(maxDuration = "60s")
    void mail(byte[] bytes) {
        String text = new String(bytes, UTF_8);

        assertThat(new MailedText(text).values("kindling:", Optional::of))
                .allMatch(value -> value.matches("kindling:[\\w-]*"));
        assertThat(Redaction.of(text)).doesNotContain("\u001b");
    }

    @FuzzTest(maxDuration = "60s")
    void clubEvent(byte[] bytes) {
        try {
            ClubEvent event = ClubEvent.parse(new String(bytes, UTF_8));
            assertThat(ClubEvent.parse(event.toString())).isEqualTo(event);
        } catch (IllegalArgumentException refused) {
            assertThat(refused).hasMessageContaining("is no event");
        }
    }

    @FuzzTest(maxDuration = "60s")
    void size(byte[] bytes) {
        String text = "1" + new String(bytes, UTF_8);
        try {
            StorageOption option = CommandLine.populateCommand(new StorageOption(), "--file-reserve", text);
            assertThat(option.settings().reserveBytes()).isPositive();
        } catch (CommandFailed refused) {
            assertThat(refused).hasMessageContaining("--file-reserve");
        }
    }

    @FuzzTest(maxDuration = "60s")
    void words(byte[] bytes) {
        try {
            assertThat(RecoveryWords.parse(new String(bytes, UTF_8)).text().split(" ", -1))
                    .hasSize(RecoveryWords.COUNT);
        } catch (CommandFailed refused) {
            assertThat(refused).hasMessageContaining("word");
        }
    }

    @FuzzTest(maxDuration = "60s")
    void signedFile(byte[] bytes) throws MalformedException {
        SignedFile file;
        try {
            file = SignedFile.parse(new String(bytes, UTF_8));
        } catch (MalformedException | IllegalArgumentException refused) {
            return;
        }
        assertThat(SignedFile.parse(file.text())).isEqualTo(file);
    }
}

package org.kindling.cli.option.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.file.FileSettings;
import picocli.CommandLine;

final class StorageOptionTest {
    @Test
    void aSizeCountsPowersOf1024InEveryUsualSpelling() {
        SplittableRandom random = new SplittableRandom(60);
        for (int i = 0; i < 50; i++) {
            long number = random.nextLong(1_000);
            int power = random.nextInt(4);
            String text = number
                    + List.of("", " ").get(random.nextInt(2))
                    + "KMGT".charAt(power)
                    + List.of("", "B", "iB", "ib").get(random.nextInt(4));

            assertThat(settings("--file-quota", text).quotaBytes()).as(text).hasValue(number << (10 * power + 10));
        }
        assertThat(settings("--file-share", "1.5GiB").shareBytes()).hasValue(3L << 29);
        assertThat(settings("--file-reserve", "0").reserveBytes()).isZero();
    }

    @Test
    void anythingElseIsRefusedWithTheOption() {
        for (String text : List.of("", "-1", "1,5GiB", "0.5", "ten", "5%", "9999999999999999TiB")) {
            assertThatThrownBy(() -> settings("--file-quota", text)).hasMessageContaining("--file-quota is '" + text);
        }
        assertThatThrownBy(() -> settings("--file-upload", "1KiB")).hasMessageContaining("at least 32KiB");
    }

    private static FileSettings settings(String option, String text) {
        return CommandLine.populateCommand(new StorageOption(), option + "=" + text)
                .settings();
    }
}

package org.kindling.cli.option;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import org.kindling.cli.support.CommandFailed;
import picocli.CommandLine.ParameterException;

/** Any value of {@code --https} is refused, or gives a name that means the same when it is remembered. */
final class HttpsOptionFuzzTest {
    @FuzzTest(maxDuration = "30s")
    void name(byte[] typed) {
        isAccepted(new String(typed, UTF_8));
    }

    static boolean isAccepted(String typed) {
        String name;
        try {
            name = ordered(typed);
        } catch (CommandFailed | ParameterException refused) {
            return false;
        }
        assertThat(ordered(name)).as(typed).isEqualTo(name);
        return true;
    }

    private static String ordered(String typed) {
        return HttpsOptionTest.options("--https=" + typed, "--accept-terms", "--https-authority=https://ca.example/dir")
                .acme()
                .orElseThrow()
                .name();
    }
}

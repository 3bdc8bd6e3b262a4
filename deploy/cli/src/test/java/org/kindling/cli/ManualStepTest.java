package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the manual's transcripts may leave open, and what not. */
final class ManualStepTest {
    private final List<String> page = new ArrayList<>("""
            ## Pay
            1. Run:
               ```console
               $ kindling tx \\
                   ID    # exit code 3
               13a68616…  2027-01-31  25.50 EUR for …
               ```
            ## Other
            ```console
            $ kindling status
            ```
            """.lines().toList());
    private final ManualStep step = ManualStep.read(page, List.of()).get(0);

    @Test
    void aSectionHasOnlyItsCommands() {
        assertThat(ManualStep.read(page, List.of("Pay"))).containsExactly(step);
        assertThat(Tutorial.words(step.command())).containsExactly("tx", "ID");
        assertThat(step.exitCode()).isEqualTo(3);
    }

    @Test
    void idsAndDatesMayDifferButAmountsAndWordsMayNot() {
        assertThat(step.missingIn("more\n0123456789abcdef 2031-12-01 25.50 EUR for tea"))
                .isEmpty();
        assertThat(step.missingIn("0123456789abcdef 2031-12-01 25.51 EUR for tea"))
                .hasSize(1);
        assertThat(step.missingIn("not 0123456789abcdef 2031-12-01 25.50 EUR for tea"))
                .hasSize(1);
    }

    @Test
    void rewrittenOutputIsShortenedAndFits() {
        String printed = "id " + "ab".repeat(32) + "\nkindling:" + "x".repeat(99);

        step.rewrite(page, 0, printed);

        assertThat(page).containsSequence("   id abababab…", "   kindling:…", "   ```");
        assertThat(ManualStep.read(page, List.of()).get(0).missingIn(printed)).isEmpty();
    }
}

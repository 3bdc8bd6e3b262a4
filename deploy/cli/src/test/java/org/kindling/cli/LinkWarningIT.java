package org.kindling.cli;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
final class LinkWarningIT {
    @Test
    void aPaymentWarnsOfMissingLinksOnlyIfTheClubHasAnotherPeer(@TempDir Path directory) throws Exception {
        try (TestNetwork club = Networks.club(directory)) {
            club.play("""
                    me$ wallet send ~/club/founder.wallet --to %s=1
                    no err: no links
                    """, club.key("club/validator-1.wallet"));

            TestPeer anna = club.join("Anna");
            club.me()
                    .await(
                            "it knows Anna",
                            status -> status.at("/discovery/known").asInt() > 0);
            anna.stop();
            club.me().await("it is alone", status -> status.path("links").asInt() == 0);

            club.play("""
                    me$ wallet send ~/club/founder.wallet --to Anna=2
                    err: no links
                    me$ tab settle ~/club/founder.wallet
                    err: no links
                    """);
        }
    }
}

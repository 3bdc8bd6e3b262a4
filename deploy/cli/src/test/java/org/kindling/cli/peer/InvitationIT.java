package org.kindling.cli.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.Kindling;
import org.kindling.cli.MinerCluster;
import org.kindling.protocol.identity.Capsule;
import org.kindling.tracker.Patience;

/** Capsules whose creator has stopped. */
@Tag("processes")
class InvitationIT {
    @TempDir
    private Path directory;

    @Test
    void capsuleOfAPeerWithoutOutboundLinksOutlivesIt() throws Exception {
        try (MinerCluster cluster = new MinerCluster(directory)) {
            Kindling host = cluster.peerWith("host");
            cluster.guest("first", "host");
            cluster.guest("second", "host");
            Patience.until("both called it and are known", () -> doors(cluster, "host") == 3);
            String invitation =
                    cluster.api("host").read("/v1/capsule").path("capsule").asText();
            host.kill();

            cluster.peerWith("late", "--join", invitation);

            Patience.until("the latecomer is linked to both", () -> links(cluster, "late") == 2);
            assertThat(Capsule.parse(invitation).trackers()).isEmpty();
        }
    }

    private static int doors(MinerCluster cluster, String name) throws Exception {
        String capsule = cluster.api(name).read("/v1/capsule").path("capsule").asText();
        return Capsule.parse(capsule).doors().size();
    }

    private static int links(MinerCluster cluster, String name) throws Exception {
        return cluster.api(name).read("/v1/peers").path("peers").size();
    }
}

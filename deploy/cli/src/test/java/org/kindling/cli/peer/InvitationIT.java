package org.kindling.cli.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.Networks;
import org.kindling.cli.TestNetwork;
import org.kindling.cli.TestPeer;
import org.kindling.protocol.identity.Capsule;
import org.kindling.tracker.Patience;

/** Capsules whose creator has stopped. */
@Tag("processes")
class InvitationIT {
    @TempDir
    private Path directory;

    @Test
    void capsuleOfAPeerWithoutOutboundLinksOutlivesIt() throws Exception {
        try (TestNetwork network = Networks.mined(directory)) {
            TestPeer host = network.peer("host").start("--network ~/hamlet");
            network.peer("first").start("--join %s", network.peer("host").capsule());
            network.peer("second").start("--join %s", network.peer("host").capsule());
            Patience.until("both called it and are known", () -> doors(network, "host") == 3);
            String invitation = network.peer("host").capsule();
            host.kill();

            network.peer("late").start("--network ~/hamlet --join %s", invitation);

            Patience.until("the latecomer is linked to both", () -> links(network, "late") == 2);
            assertThat(Capsule.parse(invitation).trackers()).isEmpty();
        }
    }

    private static int doors(TestNetwork network, String name) throws Exception {
        String capsule = network.peer(name).capsule();
        return Capsule.parse(capsule).doors().size();
    }

    private static int links(TestNetwork network, String name) throws Exception {
        return network.peer(name).read("/v1/peers").path("peers").size();
    }
}

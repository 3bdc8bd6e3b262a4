package org.kindling.tracker.front;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.kindling.api.tracker.AnnouncesAnswer.PeerVersion;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.NodeId;
import org.kindling.tracker.process.OwnBuild;

final class PeerVersionsTest {
    private final PeerVersions versions = new PeerVersions();

    private static NodeId node(int number) {
        return new NodeId(
                Bytes.wrap(ByteBuffer.allocate(NodeId.SIZE).putInt(number).array()));
    }

    @Test
    void eachPeerCountsOnceWithItsLatestVersion() {
        versions.announced(node(1), "kindling/0.0.9", 0);
        versions.announced(node(1), "kindling/0.1.0-SNAPSHOT+3fa9c1d", 1);
        versions.announced(node(2), null, 0);
        versions.announced(node(3), "kindling/visit my shop", 0);
        PeerVersion updated = new PeerVersion("0.1.0-SNAPSHOT+3fa9c1d", 1);
        assertThat(versions.all(1)).containsExactly(new PeerVersion("", 2), updated);
        assertThat(versions.all(PeerVersions.RECENT_MILLIS)).containsExactly(updated);
    }

    @Test
    void theTableIsBounded() {
        for (int i = 0; i < 2 * PeerVersions.PEERS_MAX; i++) {
            versions.announced(node(i), "kindling/" + OwnBuild.VERSION, 0);
        }
        assertThat(versions.all(0)).containsExactly(new PeerVersion(OwnBuild.VERSION, PeerVersions.PEERS_MAX));
    }
}

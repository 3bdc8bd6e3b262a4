package org.kindling.peer.boundary;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LimitsTest {
    private static final Limits STANDARD = Limits.standard();

    @Test
    void aCopyWithoutChangesIsEqual() {
        Limits copy = STANDARD.withLinks(STANDARD.links().with(to -> {}))
                .withDiscovery(STANDARD.discovery().with(to -> {}))
                .withStandIn(STANDARD.standIn().with(to -> {}))
                .withGossip(STANDARD.gossip().with(to -> {}))
                .withMempool(STANDARD.mempool().with(to -> {}))
                .withChain(STANDARD.chain().with(to -> {}))
                .withSync(STANDARD.sync())
                .withMining(STANDARD.mining());

        assertThat(copy).isEqualTo(STANDARD);
    }

    @Test
    void aChangeReachesOnlyTheNamedLimit() {
        Limits changed = STANDARD.withGossip(STANDARD.gossip().with(to -> to.seenMax = 7));

        assertThat(changed.gossip().seenMax()).isEqualTo(7);
        assertThat(changed)
                .usingRecursiveComparison()
                .ignoringFields("gossip.seenMax")
                .isEqualTo(STANDARD);
    }
}

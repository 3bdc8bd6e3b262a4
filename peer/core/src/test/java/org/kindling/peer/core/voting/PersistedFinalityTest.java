package org.kindling.peer.core.voting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.address;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.StorageFault;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.message.Message;

final class PersistedFinalityTest {
    private static final List<KeyPair> FOUNDERS = StakeChainFixture.keys(4);
    private static final KeyPair[] ALL = FOUNDERS.toArray(KeyPair[]::new);
    private static final NetworkSpec SPEC = StakeChainFixture.spec(Voting.Stall.WAIT, FOUNDERS);

    private final PeerFixture one = new PeerFixture(SPEC, StoredState.nothing(), id -> Optional.empty()).started();
    private final StakeChainFixture chain = new StakeChainFixture(SPEC, FOUNDERS, address(ALL[0]), 3_594);
    private LinkId link = PeerFixture.inbound(1);

    @BeforeEach
    void receiveSixBlocks() {
        link = one.linked(1);
        for (int i = 0; i < 6; i++) {
            one.hear(link, new Message.FullBlock(chain.grow(ALL)));
            one.serve();
        }
        one.actions.clear();
    }

    private static Checkpoint last(PeerFixture peer) {
        return peer.peer.view().finality().last();
    }

    @Test
    void finalityIsReportedOnlyAfterItIsPersisted() {
        Checkpoint before = last(one);

        one.hear(link, new Message.Votes(chain.votes(ALL)));
        one.computeAll();
        Checkpoint unwritten = last(one);
        List<VotingFact.Finalised> reportedTooEarly = finalised();
        one.serve();

        assertThat(unwritten).isEqualTo(before);
        assertThat(reportedTooEarly).isEmpty();
        assertThat(last(one).slot()).isEqualTo(before.slot().plus(1));
        assertThat(finalised()).hasSize(1);
    }

    @Test
    void aWalletGetsAProofOfFinalityOnlyAfterItIsPersisted() {
        one.hear(link, new Message.Votes(chain.votes(ALL)));
        one.serve();
        Checkpoint before = last(one);
        one.pass(SPEC.voting().slotMillis());
        one.hear(link, new Message.FullBlock(chain.grow(ALL)));
        one.serve();

        one.hear(link, new Message.Votes(chain.votes(ALL)));
        one.computeAll();
        Hash unwritten = provenBlock();
        one.serve();

        assertThat(unwritten).isEqualTo(before.block());
        assertThat(provenBlock()).isEqualTo(last(one).block()).isNotEqualTo(before.block());
    }

    private Hash provenBlock() {
        return one.peer.view().prove(List.of()).orElseThrow().header().id();
    }

    private List<VotingFact.Finalised> finalised() {
        return one.facts().stream()
                .filter(VotingFact.Finalised.class::isInstance)
                .map(VotingFact.Finalised.class::cast)
                .toList();
    }

    @Test
    void finalityIsReportedAfterTheDiskRecovers() {
        Checkpoint before = last(one);
        one.hear(link, new Message.Votes(chain.votes(ALL)));
        one.computeAll();

        refuseAll();
        Checkpoint refused = last(one);
        one.pass(5_000);
        one.serve();

        assertThat(refused).isEqualTo(before);
        assertThat(last(one).slot()).isEqualTo(before.slot().plus(1));
    }

    private void refuseAll() {
        for (Action action : List.copyOf(one.actions)) {
            if (action instanceof Action.Persist persist) {
                one.actions.remove(action);
                one.step(new Event.PersistFailed(persist.token(), StorageFault.DISK_FULL, "no space left"));
            }
        }
    }

    /** The deciding votes are in no block. */
    @Test
    void aCheckpointFinalisedByVotesAloneSurvivesARestart() {
        one.hear(link, new Message.Votes(chain.votes(ALL)));
        one.serve();
        Checkpoint reported = last(one);

        PeerFixture again = one.restarted(0);
        Checkpoint atStart = last(again);
        again.started();
        LinkId other = PeerFixture.inbound(1);
        again.connect(other);
        again.hear(other, again.hello(other));

        assertThat(chain.chain().votesInBlocks().finalised().slot()).isLessThan(reported.slot());
        assertThat(atStart).isEqualTo(reported);
        assertThat(again.peer.view().head()).isEqualTo(one.peer.view().head());
        assertThat(again.sent(other, Message.Final.class)
                        .get(0)
                        .certificate()
                        .content()
                        .source())
                .isEqualTo(reported);
    }
}

package org.kindling.peer.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.Peer;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.MembershipRules;
import org.kindling.protocol.membership.NetworkSecret;
import org.kindling.protocol.message.Message;

/** A peer of a private network is told by its only link that it is no member. */
final class MemberHandlerTest {
    private static final KeyPair NODE = BlockFixture.key("node");
    private static final KeyPair VALIDATOR = BlockFixture.key("founder");
    private static final KeyPair ADMIN = BlockFixture.key("admin");
    private static final NetworkSpec SPEC = StakeChainFixture.spec(Voting.Stall.WAIT, List.of(VALIDATOR))
            .with(new MembershipRules(
                    MembershipRules.Access.PRIVATE, Hash.sha256().bytes(), 1, List.of(ADMIN.publicKey())));
    private static final Instant NOW = Instant.ofEpochMilli(SPEC.genesisTimeMillis() + StakeChainFixture.SLOT_MILLIS);

    private static Optional<Fault> refusalAfterNotice(KeyPair validator, KeyPair from) {
        PeerSetup setup = PeerSetup.of(SPEC, NODE, new SplittableRandom(1)).with(to -> to.validator = validator);
        Peer peer = new Peer(setup, StoredState.nothing(), NOW);
        LinkId link = new LinkId(Direction.INBOUND, 1);
        Bytes proof = SPEC.secret().orElseThrow().proof(from.publicKey(), NODE.publicKey(), Optional.empty());

        peer.step(NOW, new Event.Connected(link, from.publicKey(), new Endpoint("10.0.1.1", 7000), NOW.toEpochMilli()));
        peer.step(NOW, new Event.MessageReceived(link, new Message.Knock(proof), NetworkSecret.PROOF_BYTES));
        peer.step(NOW, new Event.MessageReceived(link, new Message.Goodbye(Fault.NOT_A_MEMBER, List.of()), 20));

        return peer.view().membership().refusal();
    }

    @Test
    void itBelievesAMember() {
        assertThat(refusalAfterNotice(NODE, ADMIN)).contains(Fault.NOT_A_MEMBER);
    }

    @Test
    void itDoesNotBelieveAStranger() {
        assertThat(refusalAfterNotice(NODE, BlockFixture.key("stranger"))).isEmpty();
    }

    @Test
    void theOnlyValidatorBelievesNoMember() {
        assertThat(refusalAfterNotice(VALIDATOR, ADMIN)).isEmpty();
    }
}

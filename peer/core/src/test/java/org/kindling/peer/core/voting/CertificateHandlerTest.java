package org.kindling.peer.core.voting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.address;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Validators;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.message.Message;

/** Exchange of certificates with a new link. */
final class CertificateHandlerTest {
    private static final List<KeyPair> FOUNDERS = StakeChainFixture.keys(6);
    private static final KeyPair[] ALL = FOUNDERS.toArray(KeyPair[]::new);
    private static final KeyPair[] TWO = {ALL[0], ALL[1]};
    private static final KeyPair[] FOUR = {ALL[0], ALL[1], ALL[2], ALL[3]};
    private static final KeyPair[] FIVE = {ALL[0], ALL[1], ALL[2], ALL[3], ALL[4]};
    private static final NetworkSpec SPEC = StakeChainFixture.spec(Voting.Stall.WAIT, FOUNDERS);

    private final PeerFixture one = new PeerFixture(SPEC, StoredState.nothing(), id -> Optional.empty()).started();
    private final StakeChainFixture ours = new StakeChainFixture(SPEC, FOUNDERS, address(ALL[0]), 3_594);
    private StakeChainFixture theirs = ours;

    @BeforeEach
    void growTwoBranches() {
        ours.grow(ALL);
        theirs = ours.fork(address(ALL[1]));
        grow(ours, 5);
        grow(theirs, 3);
        LinkId link = one.linked(1);
        ours.blocks().forEach(block -> show(link, block));
        one.actions.clear();
    }

    private static void grow(StakeChainFixture branch, int blocks) {
        for (int i = 0; i < blocks; i++) {
            branch.grow(ALL);
        }
    }

    private void show(LinkId link, Block block) {
        one.hear(link, new Message.FullBlock(block));
        one.serve();
    }

    /** A certificate as formed by an isolated group after the weights of all other validators have leaked away. */
    private static Certificate certificateAfterLeak(StakeChainFixture branch, KeyPair... left) {
        Map<PublicKey, Long> weights = new TreeMap<>();
        FOUNDERS.forEach(key -> weights.put(key.publicKey(), 0L));
        List.of(left).forEach(key -> weights.put(key.publicKey(), 1_000L));
        List<Vote> votes = branch.votes(left);
        return Certificate.of(votes.get(0).content(), Electorate.of(Validators.of(weights)), votes);
    }

    private LinkId receive(Certificate certificate) {
        LinkId link = one.linked(2);
        one.hear(link, new Message.Final(certificate));
        one.serve();
        return link;
    }

    private boolean hasConflict() {
        return one.peer.view().finality().hasConflict();
    }

    @Test
    void aNewLinkReceivesTheLatestCertificateAndVotes() {
        LinkId link = PeerFixture.inbound(2);

        one.connect(link);
        one.hear(link, one.hello(link));

        Certificate received = one.sent(link, Message.Final.class).get(0).certificate();
        assertThat(received.content().source())
                .isEqualTo(one.peer.view().finality().last());
        assertThat(received.signers()).hasSizeGreaterThan(4);
        assertThat(one.sent(link, Message.Votes.class)).hasSize(1);
    }

    @Test
    void aMatchingCertificateMakesItsSourceFinal() {
        long before = one.peer.view().finality().last().slot().value();

        receive(ours.certificate(FIVE));

        assertThat(one.peer.view().finality().last().slot().value()).isEqualTo(before + 1);
        assertThat(hasConflict()).isFalse();
    }

    @Test
    void aCertificateOfAnotherBranchIsReportedAsConflict() {
        PeerView.Head head = one.peer.view().head();
        Checkpoint last = one.peer.view().finality().last();

        receive(certificateAfterLeak(theirs, TWO));

        assertThat(one.facts()).hasAtLeastOneElementOfType(VotingFact.Conflict.class);
        assertThat(hasConflict()).isTrue();
        assertThat(one.peer.view().head()).isEqualTo(head);
        assertThat(one.peer.view().finality().last()).isEqualTo(last);
    }

    @Test
    void bothContradictingCertificatesAreSentToAllLinks() {
        Certificate contradiction = certificateAfterLeak(theirs, TWO);

        receive(contradiction);

        assertThat(one.sent(PeerFixture.inbound(1), Message.Final.class))
                .extracting(received -> received.certificate().content().source())
                .containsExactly(
                        one.peer.view().finality().last(),
                        contradiction.content().source());
    }

    /** Links that survived a partition exchange no new Hello. */
    @Test
    void aLinkOnAnotherBranchReceivesTheCertificate() {
        grow(theirs, 4);
        one.now += 4_000;
        LinkId link = one.linked(2);
        one.actions.clear();

        one.hear(
                link,
                new Message.Headers(theirs.blocks().stream().map(Block::header).toList()));

        assertThat(one.sent(link, Message.Final.class)).hasSize(1);
    }

    @Test
    void aCertificateForALaterHeightIsEvaluatedWhenTheChainReachesIt() {
        grow(theirs, 4);
        receive(certificateAfterLeak(theirs, FOUR));
        assertThat(hasConflict()).isFalse();

        for (int i = 0; i < 4; i++) {
            one.now += 1_000;
            show(PeerFixture.inbound(1), ours.grow(ALL));
        }

        assertThat(hasConflict()).isTrue();
    }

    @Test
    void certificatesWithLessThanAThirdOfTheStakeAreIgnored() {
        one.actions.clear();
        LinkId link = one.linked(2);

        one.hear(link, new Message.Final(certificateAfterLeak(theirs, ALL[0])));

        assertThat(one.actions).noneMatch(Action.Compute.class::isInstance);
        assertThat(hasConflict()).isFalse();
    }

    @Test
    void aForgedCertificateClosesTheLink() {
        Certificate good = certificateAfterLeak(theirs, FOUR);
        Signature none = new Signature(Bytes.wrap(new byte[Signature.SIZE]));
        List<Vote> forged = good.votes().stream()
                .map(vote -> vote.validator().equals(ALL[3].publicKey())
                        ? new Vote(vote.content(), vote.validator(), none)
                        : vote)
                .toList();

        LinkId link = receive(new Certificate(good.content(), good.electorate(), forged));

        assertThat(one.actions).contains(new Action.Close(link, Fault.CERTIFICATE_FORGED));
        assertThat(hasConflict()).isFalse();
    }
}

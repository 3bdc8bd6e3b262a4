package org.kindling.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Samples;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.LedgerReader.RecentVotes;

class VoteTest {
    private static final SignatureRule RULE = SignatureRule.best();

    @Test
    void aSignatureIsValidForOneValidatorAndContentOnly() {
        Vote vote = Samples.vote(5, 6);
        Vote.Content elsewhere = new Vote.Content(new NetworkId(Samples.hash(7)), 1, vote.source(), vote.target());
        Vote.Content later = new Vote.Content(vote.content().network(), 2, vote.source(), vote.target());

        assertThat(vote.isTrulySigned(RULE)).isTrue();
        assertThat(new Vote(vote.content(), Samples.key(2).publicKey(), vote.signature()).isTrulySigned(RULE))
                .isFalse();
        for (Vote.Content other : List.of(elsewhere, later, Samples.voteContent(5, 7), Samples.voteContent(4, 6))) {
            assertThat(new Vote(other, vote.validator(), vote.signature()).isTrulySigned(RULE))
                    .isFalse();
        }
    }

    @Test
    void equalVotesAreDecodedToTheSameObject() throws MalformedException {
        byte[] bytes = LedgerCodec.encode(Samples.vote(5, 6));

        Vote first = LedgerReader.vote(bytes);
        Vote second = LedgerReader.vote(bytes);

        assertThat(second).isSameAs(first).isEqualTo(Samples.vote(5, 6));
    }

    @Test
    void theVoteCacheEvictsTheOldestVote() {
        RecentVotes recent = new RecentVotes(2);
        Vote first = recent.share(Samples.vote(1, 2));
        recent.share(Samples.vote(2, 3));
        recent.share(Samples.vote(3, 4));

        assertThat(recent.share(Samples.vote(1, 2))).isNotSameAs(first);
    }

    @Test
    void theTargetMustBeLaterThanTheSource() {
        assertThatIllegalArgumentException().isThrownBy(() -> Samples.voteContent(6, 6));
        assertThatIllegalArgumentException().isThrownBy(() -> Samples.voteContent(7, 6));
    }

    @ParameterizedTest
    @CsvSource({
        "5, 6, 6, 7, false",
        "5, 6, 5, 7, false",
        "5, 8, 5, 7, false",
        "5, 7, 6, 7, true",
        "5, 9, 6, 7, true",
        "5, 9, 6, 8, true",
        "5, 6, 7, 8, false",
        "5, 7, 6, 8, false"
    })
    void doubleVotesAndSurroundVotesAreSlashable(long from, long to, long otherFrom, long otherTo, boolean isGuilt) {
        Vote one = Samples.vote(from, to);
        Vote other = Samples.vote(otherFrom, otherTo);

        assertThat(TwoVotes.isGuilt(one, other)).isEqualTo(isGuilt);
        assertThat(TwoVotes.isGuilt(other, one)).isEqualTo(isGuilt);
    }

    @Test
    void votesForTwoBlocksInOneSlotAreSlashable() {
        Vote one = Samples.vote(5, 6);
        Vote other = new Vote.Content(
                        one.content().network(),
                        1,
                        one.source(),
                        new Checkpoint(one.target().slot(), Samples.hash(12)))
                .sign(Samples.key(1));

        assertThat(TwoVotes.isGuilt(one, other)).isTrue();
        assertThat(TwoVotes.isGuilt(one, Samples.vote(5, 6))).isFalse();
    }

    @Test
    void votesOfOtherValidatorsOrNetworksDoNotConflict() {
        Vote one = Samples.vote(5, 6);
        KeyPair other = Samples.key(2);
        Vote.Content elsewhere = new Vote.Content(
                new NetworkId(Samples.hash(7)),
                1,
                one.source(),
                new Checkpoint(one.target().slot(), Samples.hash(12)));

        assertThat(TwoVotes.isGuilt(one, Samples.voteContent(4, 7).sign(other))).isFalse();
        assertThat(TwoVotes.isGuilt(one, elsewhere.sign(Samples.key(1)))).isFalse();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new TwoVotes(Samples.voteContent(4, 7).sign(other), one));
        assertThatIllegalArgumentException().isThrownBy(() -> new TwoVotes(one, Samples.vote(6, 7)));
    }

    @Test
    void evidenceHasOneCanonicalForm() {
        Vote inner = Samples.vote(6, 7);
        Vote outer = Samples.vote(5, 9);
        Vote twin = Samples.vote(5, 7);

        assertThat(TwoVotes.of(inner, outer)).isEqualTo(TwoVotes.of(outer, inner));
        assertThat(TwoVotes.of(inner, outer).first()).isEqualTo(outer);
        assertThat(TwoVotes.of(inner, twin)).isEqualTo(TwoVotes.of(twin, inner));
        assertThatIllegalArgumentException().isThrownBy(() -> new TwoVotes(inner, outer));
        TwoVotes written = TwoVotes.of(inner, twin);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new TwoVotes(/* first= */ written.second(), /* second= */ written.first()));
    }
}

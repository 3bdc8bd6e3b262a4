package org.kindling.protocol.announce;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Samples;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.crypto.SignatureRule;

class AnnounceReplyTest {
    private static final SignatureRule RULE = SignatureRule.best();

    private final Announce announce = Samples.announce();
    private final AnnounceReply reply = Samples.reply(announce, Samples.record(2), Samples.record(3));

    @Test
    void aReplyToTheAnnounceHasNoFlaw() {
        assertThat(reply.flaw(announce, RULE)).isEmpty();
    }

    @Test
    void aReplyWithAnotherNonceIsInvalid() {
        Announce later = new Announce(
                announce.network(),
                announce.record(),
                announce.occasion(),
                announce.want(),
                Samples.hash(99).bytes().slice(0, TrackerHead.NONCE_SIZE),
                announce.about());

        assertThat(reply.flaw(later, RULE)).contains("its reply belongs to another announce");
    }

    @Test
    void aReplyToAnotherPeerIsInvalid() {
        Announce other = new Announce(
                announce.network(),
                Samples.record(4),
                announce.occasion(),
                announce.want(),
                announce.nonce(),
                announce.about());

        assertThat(reply.flaw(other, RULE)).contains("its reply is for another peer or network");
    }

    @Test
    void aReplyWithoutTheRequestedStandingsIsInvalid() {
        Announce asksAboutMore = new Announce(
                announce.network(),
                announce.record(),
                announce.occasion(),
                announce.want(),
                announce.nonce(),
                List.of(Samples.record(2).nodeId()));

        assertThat(reply.flaw(asksAboutMore, RULE)).contains("its reply omits requested standings");
    }

    @Test
    void everyChangeOfTheContentIsDetected() {
        AnnounceReply.Content content = reply.content();
        List<Listing> fewer = content.listings().subList(0, 1);
        List<Listing> fresher = List.of(
                new Listing(content.listings().get(0).record(), 0, true),
                new Listing(content.listings().get(1).record(), 0, true));
        List<Standing> worse = List.of(Standing.NAMED, Standing.ABSENT);

        assertThat(List.of(
                        new AnnounceReply.Content(
                                1, 15_000, content.seenHost(), content.listings(), content.standings()),
                        new AnnounceReply.Content(
                                57_312, 1, content.seenHost(), content.listings(), content.standings()),
                        new AnnounceReply.Content(
                                57_312, 15_000, "203.0.113.8", content.listings(), content.standings()),
                        new AnnounceReply.Content(57_312, 15_000, content.seenHost(), fewer, content.standings()),
                        new AnnounceReply.Content(57_312, 15_000, content.seenHost(), fresher, content.standings()),
                        new AnnounceReply.Content(57_312, 15_000, content.seenHost(), content.listings(), worse)))
                .allSatisfy(changed -> assertThat(new AnnounceReply(changed, reply.head()).flaw(announce, RULE))
                        .contains("its reply was changed after it was signed"));
    }

    @Test
    void aSignatureByAnotherKeyIsDetected() {
        Signature others = Samples.key(8).sign(HeadCodec.digest(reply.head().content()));

        AnnounceReply forged =
                new AnnounceReply(reply.content(), new TrackerHead(reply.head().content(), others));

        assertThat(forged.flaw(announce, RULE)).contains("its reply has an invalid signature");
    }

    @Test
    void theClaimsOfAListingFitIntoSixteenBits() {
        assertThat(List.of(
                        new Listing(Samples.record(1), 0, false),
                        new Listing(Samples.record(1), Listing.SECONDS_MAX, true),
                        new Listing(Samples.record(1), 17, true)))
                .allSatisfy(listing -> assertThat(Listing.of(listing.record(), (short) listing.claim()))
                        .isEqualTo(listing));
    }
}

package org.kindling.protocol.bittorrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.kindling.protocol.MalformedAssert.assertRefused;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;

class HttpQueriesTest {
    private static final String HASH = "info_hash=aaaaaaaaaaaaaaaaaaaa";
    private static final String PEER = HASH + "&peer_id=-XX0000-bbbbbbbbbbbb&port=6881";

    @ParameterizedTest
    @EnumSource
    void anAnnounceOfAnyEventSurvivesARoundTrip(SwarmEvent event) throws Exception {
        HttpAnnounce asked = new HttpAnnounce(SampleAnnounces.announce(event));

        assertThat(HttpQueries.announce(HttpQueries.encode(asked))).isEqualTo(asked);
    }

    @ParameterizedTest
    @EnumSource
    void aCompleteAnnounceSurvivesARoundTrip(PeerModel model) throws Exception {
        HttpAnnounce asked = new HttpAnnounce(
                new SwarmAnnounce(
                        SampleAnnounces.SWARM,
                        SampleAnnounces.SELF,
                        0,
                        new SwarmProgress(-1, Long.MAX_VALUE, 0),
                        SwarmEvent.PAUSED,
                        0),
                model,
                Bytes.fromHex("00267f2bff"),
                Bytes.fromHex("3d263f25"),
                List.of(SampleAnnounces.IPV4_PEER, SampleAnnounces.IPV6_PEER));

        assertThat(HttpQueries.announce(HttpQueries.encode(asked))).isEqualTo(asked);
    }

    @Test
    void everyByteSurvivesPercentEncodingInEitherCase() throws Exception {
        byte[] all = new byte[256];
        for (int value = 0; value < all.length; value++) {
            all[value] = (byte) value;
        }

        String text = PercentText.write(Bytes.wrap(all));

        assertThat(PercentText.read(text, 0, text.length())).isEqualTo(Bytes.wrap(all));
        assertThat(PercentText.read("%fF%Ff+", 0, 7)).isEqualTo(Bytes.fromHex("ffff2b"));
        assertThat(text).startsWith("%00%01").contains("%2B").endsWith("%FE%FF").doesNotContain("+", "&", "=", " ");
    }

    @Test
    void absentParametersHaveNeutralDefaults() throws Exception {
        HttpAnnounce decoded = HttpQueries.announce(HASH + "&peer_id=-XX0000-bbbbbbbbbbbb");

        assertThat(decoded.announce().port()).isZero();
        assertThat(decoded.announce().want()).isEqualTo(SwarmAnnounce.WANT_USUAL);
        assertThat(decoded.announce().event()).isEqualTo(SwarmEvent.REGULAR);
        assertThat(decoded.announce().progress()).isEqualTo(new SwarmProgress(-1, -1, -1));
        assertThat(decoded.announce().progress().isSeeder()).isFalse();
        assertThat(decoded.model()).isEqualTo(PeerModel.ANY);
        assertThat(decoded.alsoAt()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "80, 80", "-1, -1", "-99, -1", "99999999999999999999, 2147483647"})
    void theNumberOfWantedPeersIsClamped(String text, int want) throws Exception {
        assertThat(HttpQueries.announce(PEER + "&numwant=" + text).announce().want())
                .isEqualTo(want);
    }

    @ParameterizedTest
    @CsvSource({
        "'', ANY",
        "compact=1, COMPACT",
        "compact=1&no_peer_id=1, COMPACT",
        "compact=0, DICTIONARIES",
        "compact=0&no_peer_id=1, DICTIONARIES_WITHOUT_IDS",
        "no_peer_id=1, ANY",
        "compact=yes, ANY"
    })
    void theRequestedPeerModelIsDecoded(String parameters, PeerModel model) throws Exception {
        assertThat(HttpQueries.announce(PEER + "&" + parameters).model()).isEqualTo(model);
    }

    @Test
    void theIpParameterIsIgnoredAndFurtherAddressesAreClaims() throws Exception {
        HttpAnnounce decoded = HttpQueries.announce(
                PEER + "&ip=192.0.2.1&ipv6=2001:db8::7&ipv6=%5B2001%3Adb8%3A%3A8%5D%3A99"
                        + "&ipv4=192.0.2.2:7&ipv4=192.0.2.3&ipv4=evil.example&ipv4=1.2.3&ipv6=::ffff:192.0.2.4&ipv4=192.0.2.5:0");

        assertThat(decoded.alsoAt())
                .containsExactly(
                        SampleAnnounces.peer("192.0.2.2", 7),
                        SampleAnnounces.peer("192.0.2.3", 6881),
                        SampleAnnounces.peer("192.0.2.4", 6881),
                        SampleAnnounces.peer("2001:db8::7", 6881),
                        SampleAnnounces.peer("2001:db8::8", 99));
        assertThat(HttpQueries.announce(PEER + "&ipv4=192.0.2.1".repeat(9)).alsoAt())
                .hasSize(HttpAnnounce.ALSO_AT_MAX);
    }

    @Test
    void aKeyInTheUrlOfTheTorrentAndUselessValuesAreAccepted() throws Exception {
        HttpAnnounce asked = HttpQueries.announce("key=abc&" + PEER + "&key=4F2A&numwant=&left=x&event=&compact=");

        assertThat(asked.key()).isEqualTo(Bencode.Text.of("4F2A").bytes());
        assertThat(asked.announce()).isEqualTo(HttpQueries.announce(PEER).announce());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "peer_id=-XX0000-bbbbbbbbbbbb&port=1",
                HASH + "&port=1",
                "info_hash=abc&peer_id=-XX0000-bbbbbbbbbbbb&port=1",
                "info_hash=aaaaaaaaaaaaaaaaaaaaa&peer_id=-XX0000-bbbbbbbbbbbb&port=1",
                "info_hash=bbbbbbbbbbbbbbbbbbbb&" + PEER,
                PEER + "&port=1",
                HASH + "&peer_id=short&port=1",
                HASH + "&peer_id=-XX0000-bbbbbbbbbbbb&port=65536",
                HASH + "&peer_id=-XX0000-bbbbbbbbbbbb&port=-1",
                HASH + "&peer_id=-XX0000-bbbbbbbbbbbb&port=",
                HASH + "&peer_id=-XX0000-bbbbbbbbbbbb&port=80x"
            })
    void missingOrInvalidParametersAreRefused(String query) {
        assertRefused(Fault.OUT_OF_RANGE, () -> HttpQueries.announce(query));
    }

    @ParameterizedTest
    @ValueSource(strings = {"info_hash=%", "peer_id=%4", "port=%zz", "port=\u20ac", "info_hash=%\uff11\uff11"})
    void whatIdentifiesThePeerMustBeReadable(String parameter) {
        assertRefused(Fault.UNREADABLE, () -> HttpQueries.announce(parameter + "&" + PEER));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "&a=%",
                "&a=%4",
                "&a=%zz",
                "&%=1",
                "&a=\u20ac",
                "&left=%zz",
                "&left=1&left=x",
                "&uploaded=1&uploaded=",
                "&numwant=&numwant=",
                "&event=none",
                "&port=6881",
                "&&"
            })
    void uselessValuesAreIgnored(String rest) throws Exception {
        assertThat(HttpQueries.announce(PEER + rest)).isEqualTo(HttpQueries.announce(PEER));
    }

    @Test
    void keysTooLongToStoreAreIgnored() throws Exception {
        HttpAnnounce asked = HttpQueries.announce(PEER + "&key=" + "c".repeat(65) + "&trackerid=" + "d".repeat(257));

        assertThat(asked).isEqualTo(HttpQueries.announce(PEER));
    }

    @Test
    void aQueryHasLimitsOnLengthAndParameters() {
        assertRefused(Fault.TOO_MANY_ITEMS, () -> HttpQueries.announce(PEER + "&a".repeat(97)));
        assertRefused(
                Fault.OUT_OF_RANGE,
                () -> HttpQueries.announce(PEER + "&a=" + "b".repeat(HttpQueries.ANNOUNCE_CHARACTERS_MAX)));
    }

    @Test
    void theLargestScrapeSurvivesARoundTrip() throws Exception {
        InfoHash worst = new InfoHash(Bytes.fromHex("ff".repeat(20)));
        SwarmScrape scrape = new SwarmScrape(Collections.nCopies(SwarmScrape.SWARMS_MAX, worst));

        assertThat(HttpQueries.scrape(HttpQueries.encode(scrape))).isEqualTo(scrape);
    }

    @Test
    void aScrapeWithoutSwarmsOrWithTooManyIsRefused() {
        assertRefused(Fault.OUT_OF_RANGE, () -> HttpQueries.scrape(""));
        assertRefused(Fault.OUT_OF_RANGE, () -> HttpQueries.scrape("info_hash=abc"));
        assertRefused(Fault.OUT_OF_RANGE, () -> HttpQueries.scrape((HASH + "&").repeat(SwarmScrape.SWARMS_MAX + 1)));
        assertThatIllegalArgumentException().isThrownBy(() -> new SwarmScrape(List.of()));
    }

    /** The examples of BEP 48. */
    @ParameterizedTest
    @CsvSource({
        "http://example.com/announce, http://example.com/scrape",
        "http://example.com/x/announce, http://example.com/x/scrape",
        "http://example.com/announce.php, http://example.com/scrape.php",
        "http://example.com/a, ",
        "http://example.com/announce?x=2%0644, http://example.com/scrape?x=2%0644",
        "http://example.com/announce?x=2/4, ",
        "http://example.com/x%064announce, "
    })
    void theScrapeUrlIsDerivedFromTheAnnounceUrl(String announce, String scrape) {
        assertThat(SwarmScrape.url(announce).orElse(null)).isEqualTo(scrape);
    }
}

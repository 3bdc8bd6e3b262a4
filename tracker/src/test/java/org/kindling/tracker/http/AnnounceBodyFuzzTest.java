package org.kindling.tracker.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.io.InputStream;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.announce.AnnounceJson;
import org.kindling.protocol.announce.AnnounceRefusal;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.tracker.directory.DirectoryLimits;
import org.kindling.tracker.directory.GroupRule;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.lease.ReplySigner;
import org.kindling.tracker.directory.service.AnnounceOutcome;
import org.kindling.tracker.directory.service.Directory;

/** Processes the bytes of an announce from the request body to the bytes of the reply. */
class AnnounceBodyFuzzTest {
    private static final AnnounceParser PARSER = new AnnounceParser(SignatureRule::best);
    private static final SeenHost SEEN = new SeenHost(Bytes.fromHex("5db8d822"));

    /** Half an hour before the saved records expire. */
    private static final long NOW_MILLIS = 1_800_000_000_000L;

    @FuzzTest(maxDuration = "60s")
    void anyBodyIsAnsweredOrRefusedAsTheCallersOwnMistake(byte[] body) {
        Directory directory = directory();

        int status = outcome(directory, body);

        assertThat(status).isBetween(200, 499);
    }

    @Test
    void theSavedAnnounceIsListed() throws IOException {
        Directory directory = directory();

        int status = outcome(directory, saved("good"));

        assertThat(status).isEqualTo(200);
        assertThat(directory.directoryCounts(1, NOW_MILLIS).peers()).isEqualTo(1);
    }

    private static Directory directory() {
        KeyPair key = KeyPair.fromSeed(Hash.sha256(new byte[] {1}).bytes());
        return new Directory(
                DirectoryLimits.standard(),
                GroupRule.byNetwork(),
                new SplittableRandom(1),
                new ReplySigner(key, NOW_MILLIS));
    }

    private static int outcome(Directory directory, byte[] body) {
        return PARSER.parse(body)
                .fold(
                        admitted -> status(directory.announce(admitted.announce(), SEEN, NOW_MILLIS)),
                        rejected -> status(rejected.refusal()));
    }

    private static int status(AnnounceOutcome outcome) {
        return outcome.fold(
                welcome -> {
                    assertThat(AnnounceJson.encode(welcome.reply()))
                            .hasSizeLessThanOrEqualTo(AnnounceJson.REPLY_BYTES_MAX);
                    return 200;
                },
                refused -> status(HttpReply.refusal(refused)));
    }

    private static int status(AnnounceRefusal refusal) {
        assertThat(AnnounceJson.encode(refusal)).hasSizeLessThanOrEqualTo(AnnounceJson.REFUSAL_BYTES_MAX);
        return refusal.status();
    }

    private static byte[] saved(String name) throws IOException {
        String path = "AnnounceBodyFuzzTestInputs/anyBodyIsAnsweredOrRefusedAsTheCallersOwnMistake/" + name;
        try (InputStream in = AnnounceBodyFuzzTest.class.getResourceAsStream(path)) {
            assertThat(in).as(path).isNotNull();
            return in.readAllBytes();
        }
    }
}

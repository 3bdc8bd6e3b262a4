package org.kindling.peer.shell.acme;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.protocol.crypto.NativeTls;
import org.kindling.tracker.tls.CertifiedHosts;
import org.shredzone.acme4j.util.KeyPairUtils;

final class RenewalTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Renewal.Outcome QUIET = new Renewal.Outcome(false, Optional.empty());

    /** Rationale: an RSA key is slow to make, and signs each request slowly. One test lets the peer make its own. */
    private static final StringWriter ACCOUNT = new StringWriter();

    @TempDir
    private Path data;

    @AutoClose
    private StubAuthority authority;

    private Renewal renewal;
    private Instant now = Instant.parse("2031-05-05T00:00:00Z");
    private long uptimeMillis;
    private int port = 443;

    @BeforeAll
    static void createAccount() throws Exception {
        NativeTls.install();
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", new BouncyCastleProvider());
        generator.initialize(256);
        KeyPairUtils.writeKeyPair(generator.generateKeyPair(), ACCOUNT);
    }

    @BeforeEach
    void start() throws Exception {
        Files.writeString(Files.createDirectory(data.resolve("https")).resolve("account.pem"), ACCOUNT.toString());
        authority = new StubAuthority();
        restart();
    }

    @Test
    void oneOrderSurvivesALostAnswerAtEveryStep() throws Exception {
        Files.delete(data.resolve("https/account.pem"));
        authority.afterCreation = "pending";
        for (String step : List.of(
                "directory", "nonce", "account", "authorization", "challenge", "order", "finalize", "certificate")) {
            authority.spoil(step, StubAuthority.NO_ANSWER, "");
            assertThat(after(Duration.ofHours(1)).warning()).as(step).isPresent();
            assertThat(authority.steps).endsWith(step);
            restart();
        }
        authority.mend();

        assertThat(after(Duration.ofHours(1)).isRenewed()).isTrue();
        assertThat(authority.steps).containsOnlyOnce("new", "challenge", "finalize");
    }

    @ParameterizedTest
    @ValueSource(strings = {"finalize", "order", "certificate"})
    void aCrashLeavesTheOrderItsKeyAndAPause(String step) throws Exception {
        crashAt(step);

        assertSilentFor(MINUTE);

        assertThat(after(Duration.ZERO).isRenewed()).isTrue();
        assertThat(authority.steps).containsOnlyOnce("new", "finalize");
    }

    @Test
    void thePausesOfACrashLoopGrow() throws Exception {
        for (int minutes = 1; minutes <= 8; minutes *= 2) {
            crashAt("new");
            assertSilentFor(Duration.ofMinutes(minutes));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "directory,502",
        "nonce,503",
        "account,400",
        "new,429",
        "new,403",
        "finalize,500",
        "finalize,200",
        "order,200",
        "certificate,404"
    })
    void retryAfterCountsInBothFormsAgainstRestartsAndTheOperator(String step, int status) throws Exception {
        authority.afterFinalize = status == 200 ? "processing" : "valid";
        for (String value : List.of("7200", "Fri, 01 Jan 2027 02:00:00 GMT")) {
            authority.status = "ready";
            authority.spoil(step, status, value);
            assertThat(after(Duration.ZERO).warning().orElseThrow().remedy())
                    .contains(now.plusSeconds(7_200) + ", and the authority");
            restart();
            Files.createFile(data.resolve("https/retry"));

            assertSilentFor(Duration.ofHours(2));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"order", "certificate"})
    void anAuthorityThatLosesCertificatesIssuesFewerThanFiveAWeek(String step) throws Exception {
        authority.spoil(step, 404, "");

        for (int hours = 0; hours < 7 * 24; hours += 4) {
            after(Duration.ofHours(4));
        }

        assertThat(authority.count("finalize")).isBetween(2, 4);
    }

    @Test
    void theOperatorEndsAnOrderThatTheAuthorityHasLost() throws Exception {
        crashAt("finalize");
        authority.spoil("order", 404, "");
        after(MINUTE);
        assertThat(authority.count("new")).isEqualTo(1);

        Files.createFile(data.resolve("https/retry"));
        after(Duration.ZERO);

        assertThat(authority.count("new")).isEqualTo(2);
    }

    @Test
    void anOrderThatHasExpiredIsReplacedAtOnce() throws Exception {
        crashAt("finalize");
        authority.status = "invalid";

        assertThat(after(MINUTE).isRenewed()).isTrue();
        assertThat(authority.count("new")).isEqualTo(2);
    }

    @Test
    void aCertificateThatExpiredBeforeItsDownloadIsReplacedOnce() throws Exception {
        authority.expiry = StubAuthority.ISSUED.minusSeconds(1);
        crashAt("certificate");

        for (int look = 0; look < 4; look++) {
            after(MINUTE);
        }

        assertThat(authority.count("finalize")).isEqualTo(2);
    }

    @Test
    void stepsOfTheClockNeitherEndNorProlongAPause() throws Exception {
        authority.spoil("new", 503, "10800");
        after(Duration.ZERO);
        authority.mend();

        now = now.plus(YEAR);
        assertSilentFor(Duration.ofHours(1));
        for (int boot = 0; boot < 2; boot++) {
            now = Instant.EPOCH;
            restart();
            assertSilentFor(Duration.ofHours(1));
        }

        assertThat(after(Duration.ofSeconds(2)).isRenewed()).isTrue();
    }

    @Test
    void aClockThatIsAheadOrdersNothingAfterARestart() throws Exception {
        after(Duration.ZERO);
        now = now.plus(Duration.ofDays(20));
        restart();

        renewal.advance(Optional.of(new CertifiedHosts(
                List.of(StubAuthority.NAME), List.of(), StubAuthority.ISSUED, StubAuthority.EXPIRY)));

        assertThat(authority.count("new")).isOne();
    }

    @Test
    void theFileThatTheWarningNamesOrAnotherPortBringsOneAttempt() throws Exception {
        authority.spoil("new", 403, "");
        String remedy = after(Duration.ZERO).warning().orElseThrow().remedy();

        Files.createFile(Path.of(remedy.replaceAll(".*touch '(.*)'", "$1")));
        after(Duration.ZERO);
        after(Duration.ZERO);
        assertThat(authority.count("new")).isEqualTo(2);

        authority.mend();
        port = 8443;
        restart();
        assertThat(after(Duration.ZERO).isRenewed()).isTrue();
    }

    @Test
    void aFailingDiskCostsNoCertificate() throws Exception {
        Path state = Files.createDirectories(Path.of(stateFile() + ".new", "obstacle"));
        Path certificate = Files.createDirectories(Path.of(renewal.certificateFile() + ".new", "obstacle"));

        assertThat(after(MINUTE).warning().orElseThrow().words()).contains("cannot be written");
        assertThat(authority.steps).isEmpty();
        Files.delete(state);
        assertThat(after(MINUTE).warning().orElseThrow().words()).contains(".pem' cannot be written");
        Files.delete(certificate);
        restart();

        assertThat(after(Duration.ofMinutes(2)).isRenewed()).isTrue();
        assertThat(authority.count("finalize")).isOne();
    }

    @Test
    void aDamagedStateOrADeletedCertificateIsReplaced() throws Exception {
        Files.write(stateFile(), new byte[] {'{', -1, 0});
        assertThat(after(Duration.ZERO).isRenewed()).isTrue();

        Files.delete(renewal.certificateFile());
        restart();
        assertThat(after(Duration.ZERO).isRenewed()).isTrue();
    }

    @Test
    void aRevokedCertificateIsReplacedAtTheNextRequestForAdvice() throws Exception {
        after(Duration.ZERO);
        assertThat(inUseAfter(Duration.ofDays(2))).isEqualTo(QUIET);

        authority.renewFrom = Instant.EPOCH;

        assertThat(inUseAfter(Duration.ofHours(5))).isEqualTo(QUIET);
        assertThat(inUseAfter(Duration.ofHours(1)).isRenewed()).isTrue();
        assertThat(inUseAfter(MINUTE)).isEqualTo(QUIET);
        assertThat(authority.count("advice")).isEqualTo(2);
    }

    @Test
    void anAuthorityThatRevokesEachCertificateIssuesOneADayUnlessTheOperatorAsks() throws Exception {
        authority.renewFrom = Instant.EPOCH;
        after(Duration.ZERO);
        restart();

        assertThat(inUseAfter(Duration.ofHours(23)).warning().orElseThrow().words())
                .contains("revoked");
        assertThat(inUseAfter(Duration.ofHours(1)).isRenewed()).isTrue();

        Files.createFile(data.resolve("https/retry"));
        assertThat(inUseAfter(MINUTE).isRenewed()).isTrue();
    }

    @Test
    void adviceThatFailsKeepsTheCertificateAndItsRetryAfterCounts() throws Exception {
        after(Duration.ZERO);
        authority.spoil("advice", 503, "36000");

        assertThat(inUseAfter(Duration.ofDays(2))).isEqualTo(QUIET);
        assertThat(inUseAfter(Duration.ofHours(9))).isEqualTo(QUIET);
        assertThat(authority.steps).containsOnlyOnce("advice", "new");
    }

    /** With a certificate that is far from half of its life. */
    private Renewal.Outcome inUseAfter(Duration time) throws InterruptedException {
        pass(time);
        return renewal.advance(
                Optional.of(new CertifiedHosts(List.of(StubAuthority.NAME), List.of(), now, now.plus(YEAR))));
    }

    private void restart() {
        uptimeMillis = 0;
        AcmeOptions options =
                new AcmeOptions(StubAuthority.NAME, URI.create(authority.url("directory")), Optional.empty());
        renewal = new Renewal(options, port, data, () -> now, () -> uptimeMillis);
    }

    /** Restarts with the disk as it was before the answer of this step. */
    private void crashAt(String step) throws Exception {
        Path copy = data.resolve("copy");
        authority.beforeAnswer = reached -> {
            try {
                if (reached.equals(step)) {
                    Files.copy(stateFile(), copy);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        authority.spoil(step, StubAuthority.NO_ANSWER, "");
        after(Duration.ZERO);
        authority.beforeAnswer = reached -> {};
        authority.mend();
        Files.move(copy, stateFile(), StandardCopyOption.REPLACE_EXISTING);
        restart();
    }

    private Path stateFile() {
        return Path.of(renewal.certificateFile().toString().replaceAll("certificate-(\\w+)\\.pem$", "order-$1.json"));
    }

    private void assertSilentFor(Duration time) throws InterruptedException {
        int requests = authority.steps.size();
        assertThat(after(Duration.ZERO).warning()).isPresent();
        after(time.minusSeconds(1));
        assertThat(authority.steps).as("requests within %s", time).hasSize(requests);
        pass(Duration.ofSeconds(1));
    }

    private Renewal.Outcome after(Duration time) throws InterruptedException {
        pass(time);
        return renewal.advance(Optional.empty());
    }

    private void pass(Duration time) {
        now = now.plus(time);
        uptimeMillis += time.toMillis();
    }
}

package org.kindling.peer.shell.acme;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.kindling.api.json.Json;
import org.kindling.api.json.MalformedJsonException;
import org.kindling.api.wallet.WalletsAnswer.Warning;
import org.kindling.peer.shell.acme.CertificateAuthority.Issued;
import org.kindling.peer.shell.acme.CertificateAuthority.RenewalAdvice;
import org.kindling.peer.shell.acme.OrderFailed.Reason;
import org.kindling.protocol.crypto.Hash;
import org.kindling.tracker.tls.CertifiedHosts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the attempts that are due for one certificate, and keeps their order and their pause on disk. Blocks, and is
 * confined to one thread.
 *
 * <p>An attempt is stored as failed before it begins. Rationale: a crash loop then pauses like any other failure.
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
final class Renewal {
    private static final Logger LOG = LoggerFactory.getLogger(Renewal.class);

    /** A pause is stored so often. Rationale: a machine without a clock cannot tell at its start what is left. */
    private static final long SAVE_MILLIS = 600_000;

    /** Between requests for renewal information. A Retry-After can prolong that to a day. */
    private static final long ADVICE_MILLIS = 6 * 3_600_000;

    private static final long ADVICE_MILLIS_MAX = 86_400_000;

    private final AcmeOptions options;
    private final int port;
    private final Path certificateFile;
    private final Path stateFile;
    private final Path retryFile;
    private final InstantSource clock;
    private final LongSupplier uptimeMillis;
    private final CertificateAuthority authority;
    private OrderSchedule schedule = OrderSchedule.AT_ONCE;
    private Optional<OpenOrder> order = Optional.empty();
    private Optional<Warning> failure = Optional.empty();
    private Instant announced = Instant.EPOCH;
    private long savedAtMillis;
    private long countedMillis;
    private long nextAdviceMillis = Long.MIN_VALUE;
    private boolean isRecalled;
    private boolean isLoaded;
    private boolean isAskedFor;
    private boolean isSaved = true;

    /** @param setup the options whose change may be the remedy of the failure */
    record Stored(
            long savedAtMillis,
            String setup,
            OrderSchedule schedule,
            Optional<OpenOrder> order,
            Optional<Warning> failure) {}

    /**
     * @param port at which the server listens that uses the certificate
     * @param data the data directory of the peer
     */
    Renewal(AcmeOptions options, int port, Path data, InstantSource clock, LongSupplier uptimeMillis) {
        String tag = Hash.sha256((options.authority() + " " + options.name()).getBytes(UTF_8))
                .hex()
                .substring(0, 12);
        Path directory = data.resolve("https");
        this.options = options;
        this.port = port;
        this.certificateFile = directory.resolve("certificate-" + tag + ".pem");
        this.stateFile = directory.resolve("order-" + tag + ".json");
        this.retryFile = directory.resolve("retry").toAbsolutePath();
        this.clock = clock;
        this.uptimeMillis = uptimeMillis;
        this.authority = new CertificateAuthority(options, directory.resolve("account.pem"), changed -> {
            order = changed;
            save();
        });
    }

    Path certificateFile() {
        return certificateFile;
    }

    ValidationKeys validation() {
        return authority.validation();
    }

    /** @param isRenewed whether the file has a new certificate */
    record Outcome(boolean isRenewed, Optional<Warning> warning) {}

    Outcome advance(Optional<CertifiedHosts> inUse) throws InterruptedException {
        try {
            if (!isLoaded) {
                load();
            }
            countDown();
            if (retryFile.toFile().delete()) {
                isAskedFor = true;
                nextAdviceMillis = Long.MIN_VALUE;
                LOG.info("ends its own pause between orders, because '{}' was created", retryFile);
                schedule = schedule.withoutOwnPause();
                isSaved = false;
            }
            long sinceSaved = clock.millis() - savedAtMillis;
            if (!isSaved || failure.isPresent() && (sinceSaved < 0 || sinceSaved >= SAVE_MILLIS)) {
                save();
            }
            if (inUse.isPresent() && !isRecalled && !schedule.isDue(clock.instant(), inUse)) {
                askForAdvice();
            }
            // An order is finished even if a crash came after its certificate was stored.
            Optional<CertifiedHosts> settled = inUse.filter(any -> order.isEmpty() && !isRecalled);
            return schedule.isDue(clock.instant(), settled) && attempt()
                    ? new Outcome(true, Optional.empty())
                    : new Outcome(false, warning(settled));
        } catch (OrderFailed storage) {
            return new Outcome(false, Optional.of(described(storage)));
        }
    }

    /** A recalled certificate counts as missing, so an authority that recalls each one issues one a day. */
    private void askForAdvice() {
        if (countedMillis < nextAdviceMillis || schedule.demandedMillis() > 0) {
            return;
        }
        Duration demanded;
        try {
            RenewalAdvice advice = authority.advice(certificateFile, clock.instant());
            isRecalled = advice.isDue();
            demanded = advice.retryAfter();
        } catch (OrderFailed failed) {
            LOG.info("cannot ask whether its certificate is revoked: {}", failed.getMessage());
            demanded = failed.retryAfter();
        }
        nextAdviceMillis = countedMillis + Math.max(ADVICE_MILLIS, Math.min(ADVICE_MILLIS_MAX, demanded.toMillis()));
    }

    private boolean attempt() throws OrderFailed, InterruptedException {
        OrderSchedule before = schedule;
        Optional<OpenOrder> resumed = order;
        boolean isByOperator = isAskedFor;
        isAskedFor = false;
        fail(before, new OrderFailed(Reason.UNFINISHED, "the last attempt to get one was interrupted"));
        LOG.info(
                "{} a certificate for {} from {}",
                resumed.isEmpty() ? "orders" : "continues its order of",
                options.name(),
                options.authority());
        try {
            Issued issued = authority.order(resumed, isByOperator);
            CertificateAuthority.store(certificateFile, issued.pem());
            schedule = OrderSchedule.succeeded(clock.instant(), issued.rest());
        } catch (OrderFailed failed) {
            boolean isAnswered = failed.reason() == Reason.REFUSED || failed.reason() == Reason.UNFINISHED;
            // So an authority that loses its orders issues at most one certificate in two days.
            if (isAnswered && before.hasLongestPause() && order.equals(resumed)) {
                order = Optional.empty();
            }
            fail(before, failed);
            return false;
        }
        order = Optional.empty();
        failure = Optional.empty();
        isRecalled = false;
        nextAdviceMillis = countedMillis + ADVICE_MILLIS;
        save();
        return true;
    }

    private void fail(OrderSchedule before, OrderFailed failed) throws OrderFailed {
        countDown();
        schedule = before.failed(failed);
        failure = Optional.of(described(failed));
        save();
    }

    private void countDown() {
        long now = uptimeMillis.getAsLong();
        schedule = schedule.after(now - countedMillis);
        countedMillis = now;
    }

    private void load() throws OrderFailed {
        Optional<String> text = CertificateAuthority.read(stateFile);
        isLoaded = true;
        countDown();
        if (text.isEmpty()) {
            return;
        }
        try {
            Stored stored = Json.read(text.get(), Stored.class);
            savedAtMillis = stored.savedAtMillis();
            schedule = stored.schedule().after(clock.millis() - savedAtMillis);
            order = stored.order();
            failure = stored.failure();
            if (failure.isPresent() ? !stored.setup().equals(setup()) : Files.notExists(certificateFile)) {
                schedule = schedule.withoutOwnPause();
            }
        } catch (MalformedJsonException damaged) {
            LOG.warn("'{}' is damaged, and is replaced at the next order", stateFile);
        }
    }

    private void save() throws OrderFailed {
        countDown();
        isSaved = false;
        savedAtMillis = clock.millis();
        CertificateAuthority.store(stateFile, Json.write(new Stored(savedAtMillis, setup(), schedule, order, failure)));
        isSaved = true;
    }

    private String setup() {
        return port + " "
                + options.root()
                        .map(root -> root.toAbsolutePath().normalize().toString())
                        .orElse("");
    }

    private Optional<Warning> warning(Optional<CertifiedHosts> inUse) {
        Instant next = schedule.next(clock.instant(), inUse);
        // Each change of the text is logged, and the two clocks never agree exactly.
        if (Duration.between(announced, next).abs().toSeconds() > 2) {
            announced = next.truncatedTo(ChronoUnit.SECONDS);
        }
        String sooner = schedule.demandedMillis() > 0
                ? ", and the authority has asked for a pause"
                : ", or at once after: touch '" + retryFile + "'";
        Warning unusable = isRecalled
                ? new Warning(
                        "the authority has revoked the certificate, or wants it replaced", "keep the peer running")
                : new Warning("'" + certificateFile + "' cannot be used", "check its permissions");
        return failure.or(() -> Optional.of(unusable).filter(any -> inUse.isEmpty()))
                .map(cause ->
                        new Warning(cause.words(), cause.remedy() + "; the peer tries again at " + announced + sooner));
    }

    private Warning described(OrderFailed failed) {
        String remedy = switch (failed.reason()) {
            case UNREACHABLE -> "check the connection to the internet, and --https-authority";
            case UNTRUSTED ->
                "check the clock of this machine; for an authority of your own, name its root with"
                        + " --https-authority-root FILE";
            case NOT_VALIDATED ->
                options.name() + " must lead to this machine, and its TCP port " + AcmeOptions.PORT + " must be "
                        + (port == AcmeOptions.PORT ? "open in the firewall" : "forwarded to port " + port);
            case REFUSED -> "check --https and --https-authority";
            case UNFINISHED -> "keep the peer running";
            case STORAGE -> "free some disk space, or correct the permissions";
        };
        return new Warning(String.valueOf(failed.getMessage()), remedy);
    }
}

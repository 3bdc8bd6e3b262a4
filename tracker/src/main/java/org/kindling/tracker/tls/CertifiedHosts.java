package org.kindling.tracker.tls;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * For which hosts a certificate is valid, and when.
 *
 * @param names the host names that are no patterns
 * @param addresses the IP addresses
 */
public record CertifiedHosts(List<String> names, List<String> addresses, Instant from, Instant until) {
    /** A certificate near its end was not renewed in time: ACME clients renew in the last third. */
    private static final int LAST_PART = 10;

    public CertifiedHosts {
        names = List.copyOf(names);
        addresses = List.copyOf(addresses);
    }

    public Optional<String> name() {
        return names.stream().findFirst();
    }

    /** The host for a URL: a name, otherwise this address if it is certified, otherwise another. */
    public Optional<String> preferring(String address) {
        return name().or(() -> Optional.of(address).filter(addresses::contains))
                .or(() -> addresses.stream().findFirst());
    }

    boolean isValid(Instant now) {
        return !now.isBefore(from) && !now.isAfter(until);
    }

    public boolean isNearEnd(Instant now) {
        return now.isAfter(until.minus(from.until(until, ChronoUnit.SECONDS) / LAST_PART, ChronoUnit.SECONDS));
    }
}

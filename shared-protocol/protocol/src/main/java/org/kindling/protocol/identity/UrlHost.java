package org.kindling.protocol.identity;

import java.net.URI;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Host and port of a URL or of a Host header (RFC 3986 §3.2). Rationale: {@link URI} finds no host in a name with an
 * underscore, which containers have.
 *
 * @param host as written, without brackets
 * @param port -1 if there is none; otherwise not checked
 */
public record UrlHost(String host, int port) {
    private static final Pattern FORM =
            Pattern.compile("(?:\\[([0-9a-fA-F:.]{2,45}(?:%[\\w.-]{1,32})?)]|(\\w[\\w.-]{0,252}))(?::([0-9]{1,9})?)?");

    /** Empty if the URL has no valid host. A user name is ignored. */
    public static Optional<UrlHost> of(URI url) {
        return Optional.ofNullable(url.getRawAuthority())
                .flatMap(text -> parse(text.substring(text.indexOf('@') + 1)))
                // A resolver reads 127.1 as an address, while checks of addresses would take it for a name.
                .filter(found -> url.getHost() != null || !found.host.matches("(?i)[0-9a-fx.]+"));
    }

    /** Parses {@code host} or {@code [v6]}, with or without {@code :port}. */
    public static Optional<UrlHost> parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String ipv6 = parts.group(1);
        String host = ipv6 == null ? parts.group(2) : ipv6;
        boolean isValid = ipv6 == null
                ? !host.contains("..")
                : host.contains(":") && new Endpoint(host, 1).ip().isPresent();
        int port = parts.group(3) == null ? -1 : Integer.parseInt(parts.group(3));
        return isValid ? Optional.of(new UrlHost(host, port)) : Optional.empty();
    }

    /** The host in the normal form of an {@link Endpoint}, without a zone: equal for all its spellings. */
    public String normal() {
        Endpoint endpoint = new Endpoint(host, 1);
        return endpoint.ip().map(IpAddress::text).orElse(endpoint.host());
    }

    /** The URL with its IPv6 address, if any, as browsers write it (RFC 5952). */
    public static String withShortIpv6(String url) {
        int begin = url.indexOf('[') + 1;
        int end = url.indexOf(']');
        return begin == 0 || end < begin
                ? url
                : IpAddress.parse(url.substring(begin, end))
                        .filter(ip -> !ip.isIpv4())
                        .map(ip -> url.substring(0, begin) + ip.text() + url.substring(end))
                        .orElse(url);
    }
}

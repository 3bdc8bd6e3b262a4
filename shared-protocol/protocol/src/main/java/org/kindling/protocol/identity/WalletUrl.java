package org.kindling.protocol.identity;

import java.util.Locale;
import java.util.regex.Pattern;
import org.kindling.protocol.Check;

/** Where a peer serves wallets: a web origin, in the form in which browsers write it. */
public record WalletUrl(String text) {
    public static final int CHARACTERS_MAX = 200;

    private static final Pattern ORIGIN = Pattern.compile("https?://([a-z0-9.-]+|\\[[0-9a-f:.]+])(:[1-9][0-9]{0,4})?");

    public WalletUrl {
        Check.argument(
                text.length() <= CHARACTERS_MAX && ORIGIN.matcher(text).matches(),
                "a wallet URL is http(s)://HOST or http(s)://HOST:PORT, without a path");
    }

    /** Accepts upper case, a final slash and the default port, too. */
    public static WalletUrl parse(String typed) {
        return new WalletUrl(UrlHost.withShortIpv6(typed.strip())
                .toLowerCase(Locale.ROOT)
                .replaceFirst("/$", "")
                .replaceFirst("^(http://.*):80$", "$1")
                .replaceFirst("^(https://.*):443$", "$1"));
    }

    /** Whether it leads to the machine of the client itself. */
    public boolean isLoopback() {
        return text.matches("https?://(localhost|127\\.[0-9.]+|\\[::1])(:.*)?");
    }

    /** Whether it has a name that a peer announces in its local network, beside the URL with its address. */
    public boolean isLanName() {
        return text.matches("http://kindling-[0-9a-f]{12}\\.local(:.*)?");
    }

    @Override
    public String toString() {
        return text;
    }
}

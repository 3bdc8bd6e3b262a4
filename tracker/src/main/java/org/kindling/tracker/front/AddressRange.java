package org.kindling.tracker.front;

import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.identity.IpAddress;

/**
 * IP addresses with a common prefix (CIDR, RFC 4632 §3.1).
 *
 * @param address any address of the range
 * @param bits the length of the prefix; 1 to 32 for IPv4, 1 to 128 for IPv6
 */
public record AddressRange(IpAddress address, int bits) {
    private static final int BITS_OF_MAPPING = 96;

    public AddressRange {
        Check.argument(
                bits >= 1 && bits <= bits(address.bytes()),
                "the prefix length %s is not in 1..%s",
                bits,
                bits(address.bytes()));
    }

    /**
     * Reads {@code ADDRESS} or {@code ADDRESS/BITS}. A range of IPv4-mapped addresses is the same as that of IPv4.
     *
     * @throws IllegalArgumentException if the text is neither
     */
    public static AddressRange parse(String text) {
        int slash = text.indexOf('/');
        String literal = slash < 0 ? text : text.substring(0, slash);
        Optional<IpAddress> address = IpAddress.parse(literal.replaceFirst("^\\[(.*:.*)]$", "$1"));
        Check.argument(address.isPresent(), "'%s' is not an IP address", literal);
        Bytes bytes = address.orElseThrow().bytes();
        if (slash < 0) {
            return new AddressRange(address.get(), bits(bytes));
        }
        String length = text.substring(slash + 1);
        Check.argument(length.matches("[0-9]{1,3}"), "'%s' is not a prefix length", length);
        boolean isMapped = address.get().isIpv4() && literal.indexOf(':') >= 0;
        return new AddressRange(address.get(), Integer.parseInt(length) - (isMapped ? BITS_OF_MAPPING : 0));
    }

    /** Whether the address is in this range. */
    public boolean contains(IpAddress other) {
        Bytes mine = address.bytes();
        Bytes others = other.bytes();
        if (mine.size() != others.size()) {
            return false;
        }
        int whole = bits / Byte.SIZE;
        for (int i = 0; i < whole; i++) {
            if (mine.at(i) != others.at(i)) {
                return false;
            }
        }
        int rest = bits % Byte.SIZE;
        return rest == 0 || ((mine.at(whole) ^ others.at(whole)) & 0xff) >> (Byte.SIZE - rest) == 0;
    }

    private static int bits(Bytes address) {
        return address.size() * Byte.SIZE;
    }

    @Override
    public String toString() {
        return address.text() + "/" + bits;
    }
}

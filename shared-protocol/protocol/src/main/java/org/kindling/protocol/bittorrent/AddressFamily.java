package org.kindling.protocol.bittorrent;

/** The IP version over which a UDP tracker is contacted; it determines the size of a peer in its replies (BEP 15). */
public enum AddressFamily {
    /** Addresses of four bytes. */
    IPV4(4),
    /** Addresses of sixteen bytes. */
    IPV6(16);

    private final int addressBytes;

    AddressFamily(int addressBytes) {
        this.addressBytes = addressBytes;
    }

    int addressBytes() {
        return addressBytes;
    }

    /** The size of an address with a port. */
    public int peerBytes() {
        return addressBytes + Short.BYTES;
    }
}

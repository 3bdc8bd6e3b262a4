package org.kindling.http;

import io.netty.util.NetUtil;
import io.vertx.core.net.SocketAddress;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.InvariantBroken;
import org.kindling.protocol.identity.IpAddress;

/** Converts the remote address of a connection or datagram. */
public final class RemoteAddress {
    private RemoteAddress() {}

    /** The IP address, without the port. */
    public static IpAddress of(SocketAddress address) {
        byte[] bytes = NetUtil.createByteArrayFromIpAddressString(String.valueOf(address.hostAddress()));
        if (bytes == null) {
            throw new InvariantBroken("the remote address " + address + " is not an IP address");
        }
        return new IpAddress(Bytes.wrap(bytes));
    }
}

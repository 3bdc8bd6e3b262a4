package org.kindling.protocol.bittorrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.IpAddress;

final class CompactPeersTest {
    private static final SwarmPeer FIRST = peer("192.0.2.1", 6881);
    private static final SwarmPeer SECOND = peer("198.51.100.7", 65_535);
    private static final SwarmPeer IPV6 = peer("2001:db8::1", 1);

    @Test
    void aCompactListEqualsTheListOfItsPeers() throws Exception {
        Bytes bytes = CompactPeers.write(List.of(FIRST, SECOND), AddressFamily.IPV4);

        List<SwarmPeer> compact = new CompactPeers(bytes, AddressFamily.IPV4);

        assertThat(compact).isEqualTo(List.of(FIRST, SECOND)).isEqualTo(read(bytes, AddressFamily.IPV4));
        assertThat(new CompactPeers(CompactPeers.write(List.of(IPV6), AddressFamily.IPV6), AddressFamily.IPV6))
                .containsExactly(IPV6);
        assertThat(new CompactPeers(Bytes.EMPTY, AddressFamily.IPV6)).isEmpty();
    }

    @Test
    void aCompactListIsEncodedLikeAnyOtherList() {
        Bytes bytes = CompactPeers.write(List.of(FIRST, SECOND), AddressFamily.IPV4);
        List<SwarmPeer> compact = new CompactPeers(bytes, AddressFamily.IPV4);

        assertThat(CompactPeers.write(compact, AddressFamily.IPV4)).isEqualTo(bytes);
        assertThat(CompactPeers.write(compact, AddressFamily.IPV6))
                .isEqualTo(CompactPeers.write(List.of(FIRST, SECOND), AddressFamily.IPV6));
    }

    @Test
    void aCompactListIsImmutable() {
        CompactPeers compact =
                new CompactPeers(CompactPeers.write(List.of(FIRST), AddressFamily.IPV4), AddressFamily.IPV4);

        assertThatThrownBy(() -> compact.add(SECOND)).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> compact.set(0, SECOND)).isInstanceOf(UnsupportedOperationException.class);
        assertThat(CompactPeers.copyOf(compact)).isSameAs(compact);
        assertThatThrownBy(() -> compact.get(1)).isInstanceOf(IndexOutOfBoundsException.class);
    }

    @Test
    void anIncompletePeerIsRefused() {
        Bytes cut = Bytes.wrap(new byte[7]);

        assertThatThrownBy(() -> new CompactPeers(cut, AddressFamily.IPV4))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("7 bytes");
    }

    private static List<SwarmPeer> read(Bytes bytes, AddressFamily family) throws Exception {
        return CompactPeers.read(ByteBuffer.wrap(bytes.toArray()), family);
    }

    private static SwarmPeer peer(String address, int port) {
        return new SwarmPeer(IpAddress.parse(address).orElseThrow(), port);
    }
}

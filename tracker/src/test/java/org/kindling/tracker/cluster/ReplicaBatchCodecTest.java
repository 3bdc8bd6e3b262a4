package org.kindling.tracker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.bittorrent.PeerId;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.tracker.cluster.ReplicaBatchCodec.ReplicaBatch;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.lease.RecordUpdate;
import org.kindling.tracker.directory.swarm.AddressOnlyUpdate;

final class ReplicaBatchCodecTest {
    private static final int BYTES_MAX = 2_048;
    private static final long NOW_MILLIS = 1_800_000_000_000L;

    @Test
    void roundTripInPiecesWithinTheLimit() throws MalformedException {
        ReplicaBatch replicaBatch = new ReplicaBatch(signed(40), bare(200));

        List<ReplicaBatchCodec.Piece> pieces = ReplicaBatchCodec.encode(replicaBatch, BYTES_MAX);

        List<RecordUpdate> signed = new ArrayList<>();
        List<AddressOnlyUpdate> bare = new ArrayList<>();
        int updates = 0;
        for (ReplicaBatchCodec.Piece piece : pieces) {
            assertThat(piece.bytes().size()).isLessThanOrEqualTo(BYTES_MAX);
            ReplicaBatch read = ReplicaBatchCodec.decode(piece.bytes().toArray());
            assertThat(read.signed().size() + read.bare().size()).isEqualTo(piece.updates());
            signed.addAll(read.signed());
            bare.addAll(read.bare());
            updates += piece.updates();
        }
        assertThat(updates).isEqualTo(240);
        assertThat(signed).isEqualTo(replicaBatch.signed());
        assertThat(bare).isEqualTo(replicaBatch.bare());
    }

    @Test
    void anEmptyBatchHasNoPieces() {
        assertThat(ReplicaBatchCodec.encode(new ReplicaBatch(List.of(), List.of()), BYTES_MAX))
                .isEmpty();
    }

    @Test
    void aTruncatedBatchIsRefused() {
        byte[] whole = ReplicaBatchCodec.encode(new ReplicaBatch(signed(1), List.of()), BYTES_MAX)
                .get(0)
                .bytes()
                .toArray();

        for (int length = 1; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> ReplicaBatchCodec.decode(cut)).isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void corruptedBatchesAreDecodedOrRefused() {
        Random random = new Random(1);
        byte[] whole = ReplicaBatchCodec.encode(new ReplicaBatch(signed(3), bare(3)), BYTES_MAX)
                .get(0)
                .bytes()
                .toArray();

        for (int i = 0; i < 20_000; i++) {
            byte[] changed = whole.clone();
            for (int j = 0; j <= random.nextInt(4); j++) {
                changed[random.nextInt(changed.length)] = (byte) random.nextInt();
            }
            assertThatCode(() -> readOrRefused(changed)).doesNotThrowAnyException();
        }
    }

    private static void readOrRefused(byte[] bytes) {
        try {
            assertThat(ReplicaBatchCodec.decode(bytes)).isNotNull();
        } catch (MalformedException refused) {
            assertThat(refused).hasMessageContaining(": ");
        }
    }

    private static List<RecordUpdate> signed(int count) {
        List<RecordUpdate> updates = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            KeyPair key = KeyPair.fromSeed(
                    Hash.sha256(ByteBuffer.allocate(4).putInt(i).array()).bytes());
            PeerRecord record = PeerRecord.of(
                    key, new NetworkId(Hash.ZERO), 0, List.of(new Endpoint("60.1.1.1", 7000)), NOW_MILLIS);
            RecordUpdate.Presence[] presences = RecordUpdate.Presence.values();
            updates.add(new RecordUpdate(record, host(i), presences[i % presences.length], NOW_MILLIS + i));
        }
        return updates;
    }

    private static List<AddressOnlyUpdate> bare(int count) {
        List<AddressOnlyUpdate> updates = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Bytes twenty = Hash.sha256(ByteBuffer.allocate(4).putInt(i).array())
                    .bytes()
                    .slice(0, 20);
            AddressOnlyUpdate.Presence[] presences = AddressOnlyUpdate.Presence.values();
            updates.add(new AddressOnlyUpdate(
                    new InfoHash(twenty),
                    host(i),
                    1 + i * 300,
                    new PeerId(twenty),
                    presences[i % presences.length],
                    NOW_MILLIS - i));
        }
        return updates;
    }

    private static SeenHost host(int number) {
        byte[] address = new byte[number % 2 == 0 ? 4 : 16];
        address[0] = 0x20;
        address[address.length - 1] = (byte) number;
        return new SeenHost(Bytes.wrap(address));
    }
}

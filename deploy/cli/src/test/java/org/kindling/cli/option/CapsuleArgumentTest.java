package org.kindling.cli.option;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.Height;

final class CapsuleArgumentTest {
    @ParameterizedTest
    @CsvSource({
        "'', 127.0.0.1:7000, true",
        "http://127.0.0.1:7070, '', true",
        "http://localhost:7070, [::1]:7000, true",
        "http://127.0.0.1:7070, 192.168.1.7:7000, false",
        "http://tracker.example, 127.0.0.1:7000, false"
    })
    void anInvitationForThisMachineOnlyCarriesAWarning(String tracker, String door, boolean isOnlyHere) {
        List<String> trackers = Stream.of(tracker).filter(url -> !url.isEmpty()).toList();
        List<Door> doors = Stream.of(door)
                .filter(endpoint -> !endpoint.isEmpty())
                .map(endpoint ->
                        new Door(new NodeId(Hash.ZERO.bytes().slice(0, NodeId.SIZE)), Endpoint.parse(endpoint)))
                .toList();
        Capsule capsule =
                new Capsule(new NetworkId(Hash.ZERO), trackers, doors, new VouchedBlock(Height.of(0), Hash.ZERO));

        assertThat(CapsuleArgument.warning(capsule.text()).isPresent()).isEqualTo(isOnlyHere);
    }
}

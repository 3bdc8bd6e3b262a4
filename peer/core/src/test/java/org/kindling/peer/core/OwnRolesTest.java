package org.kindling.peer.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.step.Event;
import org.kindling.protocol.identity.Role;

class OwnRolesTest {
    private final PeerFixture one = new PeerFixture().started();

    private void instruct(Instruction instruction) {
        one.step(new Event.Instructed(instruction));
        one.pass(1);
    }

    @Test
    void theRecordNamesTheProducerRoleOnlyWhileMining() {
        assertThat(one.peer.view().self().roles()).containsExactly(Role.FULL);

        instruct(new Instruction.StartMining());
        assertThat(one.peer.view().self().roles()).containsExactly(Role.FULL, Role.PRODUCER);

        instruct(new Instruction.StopMining());
        assertThat(one.peer.view().self().roles()).containsExactly(Role.FULL);
    }
}

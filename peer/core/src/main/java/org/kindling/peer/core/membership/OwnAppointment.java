package org.kindling.peer.core.membership;

import org.kindling.peer.boundary.ConsensusKind;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.consensus.Producer;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.NetworkSpec;

/** Makes blocks and votes with the node key exactly while the ledger counts it as a validator. */
public final class OwnAppointment {
    private final MemberLedger ledger;
    private final Producer producer;
    private final NetworkSpec spec;
    private final PublicKey self;
    private final PublicKey validator;
    private boolean isAppointed;

    public OwnAppointment(PeerSetup setup, MemberLedger ledger, Producer producer) {
        this.ledger = ledger;
        this.producer = producer;
        this.spec = setup.spec();
        this.self = setup.key().publicKey();
        this.validator = setup.validator().publicKey();
    }

    void follow() {
        if (!spec.membership().isOn() || !validator.equals(self) || ConsensusKind.of(spec) != ConsensusKind.STAKE) {
            return;
        }
        boolean isValidator = ledger.isValidator(self);
        if (isValidator && !isAppointed) {
            producer.start();
        } else if (!isValidator && isAppointed) {
            producer.stop();
        }
        isAppointed = isValidator;
    }
}

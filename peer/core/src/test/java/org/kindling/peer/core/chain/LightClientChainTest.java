package org.kindling.peer.core.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.ALICE;
import static org.kindling.peer.core.chain.BlockFixture.address;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.LightClient;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Voting;

/** Certificates of a real chain lead a light client from the founding validators to the present ones. */
final class LightClientChainTest {
    private static final List<KeyPair> KEYS = StakeChainFixture.keys(8);
    private static final KeyPair[] ALL = KEYS.toArray(KeyPair[]::new);
    private static final NetworkSpec SPEC = StakeChainFixture.spec(Voting.Stall.WAIT, KEYS.subList(0, 4));

    private final StakeChainFixture chain = new StakeChainFixture(SPEC, KEYS, address(ALL[0]), 0);
    private final List<BlockHeader> headers = new ArrayList<>();
    private final List<Certificate> certificates = new ArrayList<>();

    private void growChain(int blocks) {
        for (int i = 0; i < blocks; i++) {
            chain.grow(ALL);
            KeyPair[] voters = KEYS.stream()
                    .filter(key -> chain.chain().votesInBlocks().voters().contains(key.publicKey()))
                    .toArray(KeyPair[]::new);
            headers.add(chain.chain().headHeader());
            certificates.add(chain.certificate(voters));
        }
    }

    @Test
    void certificatesLeadFromTheFoundersToLaterValidators() {
        growChain(5);
        for (int i = 4; i < 8; i++) {
            chain.order(ALICE, new Payload.Stake(ALL[i].publicKey(), Amount.of(20_000)));
        }
        growChain(15);

        LightClient client = LightClient.of(SPEC);
        for (int i = 1; i < certificates.size(); i++) {
            client = ((LightClient.Result.Proven)
                            client.shown(headers.get(i), certificates.get(i), SignatureRule.best()))
                    .next();
        }
        Certificate ofNewValidators = chain.certificate(ALL[4], ALL[5], ALL[6], ALL[7]);
        LightClient.Result skipped = LightClient.of(SPEC).shown(headers.get(19), ofNewValidators, SignatureRule.best());

        assertThat(client.last()).isEqualTo(Slot.of(19));
        assertThat(client.trusted().keys()).hasSize(8);
        assertThat(skipped).isEqualTo(new LightClient.Result.Refused(Fault.CERTIFICATE_UNTRUSTED));
    }
}

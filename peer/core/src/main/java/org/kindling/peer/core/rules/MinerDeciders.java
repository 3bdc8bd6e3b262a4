package org.kindling.peer.core.rules;

import java.util.List;
import org.kindling.peer.boundary.RuleStatus;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.consensus.MinerSignals;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.RuleChange;

/** Without validators the only approval is that of this peer's node key. It stays here, and makes the miner signal. */
record MinerDeciders(PeerSetup setup, Chain chain) implements Deciders {
    @Override
    public boolean publishesDecisions() {
        return false;
    }

    @Override
    public boolean mayApprove(PublicKey key) {
        return key.equals(setup.key().publicKey());
    }

    @Override
    public boolean needsOwnReadiness(RuleChange change) {
        return false;
    }

    @Override
    public List<PublicKey> unready(RuleChange change) {
        return List.of();
    }

    @Override
    public int signals(RuleChange change) {
        return MinerSignals.count(
                chain.headersDownwards(), change.content().rules().version());
    }

    @Override
    public RuleStatus.Wait waitOf(RuleChange change) {
        if (change.content().from().isAbove(chain.height())) {
            return RuleStatus.Wait.HEIGHT;
        }
        return signals(change) < MinerSignals.NEEDED ? RuleStatus.Wait.MINERS : RuleStatus.Wait.BLOCK;
    }

    @Override
    public int unknownVersion(List<RuleChange> proposals) {
        return chain.headersDownwards()
                .limit(MinerSignals.WINDOW)
                .mapToInt(MinerSignals::of)
                .distinct()
                .filter(version -> version > setup.rulesVersionMax()
                        && MinerSignals.count(chain.headersDownwards(), version) > MinerSignals.WINDOW / 2)
                .findFirst()
                .orElse(0);
    }
}

package org.kindling.peer.core.block;

import org.kindling.peer.boundary.ConsensusKind;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.consensus.Producer;
import org.kindling.peer.core.membership.MemberHandler;
import org.kindling.peer.core.operation.StorageRetry;
import org.kindling.peer.core.rules.RuleHandler;
import org.kindling.peer.core.session.ClockWatch;
import org.kindling.peer.core.sync.Sync;
import org.kindling.peer.core.voting.OwnVotes;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Voting;

/** Makes the blocks and votes of this peer while it is fit to. */
public final class BlockProduction {
    private final NetworkSpec spec;
    private final Chain chain;
    private final Producer producer;
    private final BlockImporter importer;
    private final OwnVotes ownVotes;
    private final MemberHandler members;
    private final RuleHandler rules;
    private final Sync sync;
    private final ClockWatch clock;
    private final StorageRetry storage;
    private final Outbox out;

    public BlockProduction(
            NetworkSpec spec,
            Chain chain,
            Producer producer,
            BlockImporter importer,
            OwnVotes ownVotes,
            MemberHandler members,
            RuleHandler rules,
            Sync sync,
            ClockWatch clock,
            StorageRetry storage,
            Outbox out) {
        this.spec = spec;
        this.chain = chain;
        this.producer = producer;
        this.importer = importer;
        this.ownVotes = ownVotes;
        this.members = members;
        this.rules = rules;
        this.sync = sync;
        this.clock = clock;
        this.storage = storage;
        this.out = out;
    }

    /**
     * Starts or pauses block production, and produces what is due.
     *
     * <p>Rationale: production pauses while syncing, because a block on an old parent is useless, and while an own
     * block is imported, because two blocks of one producer at one height would split the network. Otherwise it
     * continues on the applied head, whatever the known headers are (as in Bitcoin Core). A validator that does not
     * know yet what its key has signed would create a second history.
     */
    public void wake(long nowMillis) {
        boolean isFit = isFit(nowMillis);
        boolean mayProduce = ConsensusKind.of(spec) != ConsensusKind.STAKE || ownVotes.mayPropose();
        // A removed validator would take the others for absent.
        boolean wouldLeak = spec.voting().stall() == Voting.Stall.LEAK && members.isCutOff();
        if (isFit && mayProduce && !wouldLeak && !importer.isImportingOwn()) {
            producer.resume();
        } else {
            producer.pause();
        }
        producer.wake(nowMillis, out).ifPresent(importer::produced);
        ownVotes.wake(nowMillis, isFit);
    }

    private boolean isFit(long nowMillis) {
        return !sync.isCatchingUp(nowMillis)
                && !storage.isBroken()
                && !clock.isOff()
                && !rules.isOutdated()
                && chain.isComplete();
    }

    /** Whether this peer would vote now, if a vote were due. */
    public boolean canVote(long nowMillis) {
        return isFit(nowMillis) && ownVotes.canVote(nowMillis);
    }

    public long nextDeadline() {
        return Math.min(ownVotes.nextDeadline(), producer.nextDeadline());
    }
}

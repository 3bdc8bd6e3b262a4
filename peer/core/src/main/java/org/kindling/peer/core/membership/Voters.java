package org.kindling.peer.core.membership;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Presence;
import org.kindling.peer.boundary.Voter;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.rules.LongStall;
import org.kindling.peer.core.voting.Finality;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;

/** The leaving, present and entering validators at the head, with all that shows whether they run. */
public final class Voters {
    private static final long LATELY_MILLIS = 86_400_000;

    private final NetworkSpec spec;
    private final Chain chain;
    private final Finality finality;
    private final MemberPresence presences;
    private final ValidatorPaths paths;
    private final LongStall stall;

    public Voters(
            NetworkSpec spec,
            Chain chain,
            Finality finality,
            MemberPresence presences,
            ValidatorPaths paths,
            LongStall stall) {
        this.spec = spec;
        this.chain = chain;
        this.finality = finality;
        this.presences = presences;
        this.paths = paths;
        this.stall = stall;
    }

    public List<Voter> all(long nowMillis) {
        BranchFinality head = chain.votesInBlocks();
        return Stream.concat(head.voters().keys().stream(), head.successors().stream())
                .distinct()
                .map(key -> voter(head, key, nowMillis))
                .toList();
    }

    private Voter voter(BranchFinality head, PublicKey key, long nowMillis) {
        Presence presence = presences.of(key, nowMillis);
        long seenMillis = Math.max(
                presence.lastSeenMillis(),
                lastVote(head, key).map(spec::beginOf).orElse(0L));
        long stake = head.proposers().weightOf(key);
        Voter.Part earlier = stake > 0 ? Voter.Part.PRESENT : Voter.Part.LEAVING;
        return new Voter(
                key,
                head.voters().before().contains(key) ? earlier : Voter.Part.ENTERING,
                stake,
                sign(presence, nowMillis - seenMillis),
                Math.min(seenMillis, nowMillis));
    }

    /** After a restart only the blocks and the stored certificate tell it. */
    private Optional<Slot> lastVote(BranchFinality head, PublicKey key) {
        Slot last = head.finalised().slot();
        return stall.lastHeard(key)
                .or(() -> Optional.of(last)
                        .filter(slot -> head.hasVotedAfter(key, slot.value() - 1)
                                || finality.certificate()
                                        .filter(votes -> votes.signers().contains(key))
                                        .isPresent()));
    }

    private Voter.Sign sign(Presence presence, long unseenMillis) {
        if (presence.isVoting()) {
            return Voter.Sign.VOTES;
        }
        if (stall.isHeard(presence.key())) {
            return Voter.Sign.VOTES_ELSEWHERE;
        }
        if (presence.contact() != Presence.Contact.NOT_LINKED || paths.reachesWaiting(presence.key())) {
            return Voter.Sign.LINKED;
        }
        return unseenMillis <= LATELY_MILLIS ? Voter.Sign.SEEN_LATELY : Voter.Sign.ABSENT;
    }
}

package org.kindling.peer.lab.invariant;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.MemberRules;
import org.kindling.peer.core.consensus.finality.VotingRules;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.message.Message;

/**
 * INV-013: in a private network a peer sends blocks and headers only to peers that its ledger counts, or would admit
 * with their credentials. The block that ends this may still be sent, but no descendant. In a conflict a former member
 * gets the blocks that prove it. A block beside the best chain is not relayed to a peer that its branch has removed.
 */
final class NoBlocksForOutsiders implements Invariant {
    private static final int BLOCKS_MAX = 4_096;

    private final MemberRules rules;
    private final Map<PublicKey, PeerPlan> plans = new HashMap<>();
    private final Map<LabPeer, Map<LinkId, PublicKey>> links = new HashMap<>();
    private final Map<LabPeer, Height> heights = new HashMap<>();

    /** The removed peers after each of the latest blocks that were the head of any peer. */
    private final Map<Hash, List<PublicKey>> removed = new BoundedMap<>(BLOCKS_MAX);

    NoBlocksForOutsiders(NetworkSpec spec) {
        this.rules = new MemberRules(spec);
    }

    @Override
    public String name() {
        return "INV-013 outsiders get no blocks";
    }

    @Override
    public void started(LabPeer peer) {
        plans.put(peer.plan().key().publicKey(), peer.plan());
    }

    @Override
    public Optional<String> afterStep(ObservedStep observedStep) {
        LabPeer peer = observedStep.peer();
        if (!peer.plan().spec().membership().isPrivate()) {
            return Optional.empty();
        }
        Map<LinkId, PublicKey> keys = links.computeIfAbsent(peer, any -> new HashMap<>());
        if (observedStep.event() instanceof Event.Connected connected) {
            keys.put(connected.link(), connected.key());
        }
        Optional<PeerView> moved = Invariants.NewTips.in(observedStep);
        Height permitted =
                moved.isPresent() ? heights.getOrDefault(peer, Height.GENESIS).next() : Height.GENESIS;
        moved.ifPresent(view -> heights.put(peer, view.head().height()));
        moved.ifPresent(view -> removed.computeIfAbsent(view.head().block(), any -> removedAt(view)));
        for (Action action : observedStep.step().actions()) {
            if (action instanceof Action.Send send) {
                Height sent = highestIn(send.message());
                PeerPlan to = plans.get(keys.get(send.link()));
                if (to != null
                        && send.message() instanceof Message.CompactBlock relayed
                        && removed.getOrDefault(relayed.header().id(), List.of())
                                .contains(to.key().publicKey())
                        && !peer.view()
                                .orElseThrow()
                                .isOnBestChain(relayed.header().id())) {
                    return Optional.of(
                            "relays block " + sent + " to " + to.endpoint() + ", which its branch has removed");
                }
                if (sent.isAbove(permitted)
                        && to != null
                        && !isCounted(peer.view().orElseThrow(), to)
                        && !provesConflict(peer.view().orElseThrow(), to, send.message())) {
                    return Optional.of("sends block " + sent + " to the outsider at " + to.endpoint());
                }
            }
        }
        return Optional.empty();
    }

    private List<PublicKey> removedAt(PeerView ledger) {
        return plans.values().stream()
                .filter(peer -> StateView.of(ledger::account)
                                .member(peer.key().publicKey())
                                .isRemoved()
                        && !isCounted(ledger, peer))
                .map(peer -> peer.key().publicKey())
                .toList();
    }

    /** From the parting up to the block after the first with a vote that makes one of them final. */
    private static boolean provesConflict(PeerView ledger, PeerPlan to, Message message) {
        Height parting = ledger.finality().agreedHeight();
        VotingRules voting = VotingRules.of(ledger.spec());
        return ledger.finality().hasConflict()
                && StateView.of(ledger::account).member(to.key().publicKey()).isKnown()
                && PersistBeforeSend.headersIn(message).stream()
                        .allMatch(header -> header.height().isAbove(parting))
                && LongStream.range(parting.value() + 1, highestIn(message).value() - 1)
                        .mapToObj(height ->
                                ledger.headerAt(Height.of(height)).flatMap(header -> ledger.block(header.id())))
                        .flatMap(Optional::stream)
                        .flatMap(block -> block.votes().cast().stream())
                        .filter(vote -> voting.makesFinal(vote.content()))
                        .flatMap(vote -> ledger.header(vote.source().block()).stream())
                        .noneMatch(source -> source.height().isAbove(parting));
    }

    private static Height highestIn(Message message) {
        return PersistBeforeSend.headersIn(message).stream()
                .map(BlockHeader::height)
                .max(Comparator.naturalOrder())
                .orElse(Height.GENESIS);
    }

    private boolean isCounted(PeerView ledger, PeerPlan peer) {
        PublicKey node = peer.key().publicKey();
        return ledger.memberKey(node).role().isPresent()
                || ledger.presence(node).isValidator()
                || ledger.presence(peer.validator().publicKey()).isValidator()
                || ledger.memberKey(peer.validator().publicKey()).isAwaited()
                || peer.credential()
                        .filter(held -> rules.joinFault(
                                        ledger::account,
                                        node,
                                        held,
                                        ledger.head().height().next())
                                .isEmpty())
                        .filter(held -> held.isTrulySigned(node, SignatureRule.best()))
                        .isPresent();
    }
}

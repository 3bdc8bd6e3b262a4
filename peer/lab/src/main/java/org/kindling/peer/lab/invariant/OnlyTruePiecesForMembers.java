package org.kindling.peer.lab.invariant;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.file.HashTree;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.message.Message;

/** INV-017: each slice that a peer sends is a true part of a file that is not erased, and goes to a member. */
final class OnlyTruePiecesForMembers implements Invariant {

    private final Map<NodeId, LabPeer> peers = new HashMap<>();

    @Override
    public String name() {
        return "INV-017 only true pieces are sent, and only to members";
    }

    @Override
    public void started(LabPeer peer) {
        peers.put(peer.node(), peer);
    }

    @Override
    public Optional<String> afterStep(ObservedStep observedStep) {
        for (Action action : observedStep.step().actions()) {
            if (action instanceof Action.Send send
                    && send.message() instanceof Message.Files files
                    && files.step() instanceof FileStep.Delivery delivery) {
                PeerView view = observedStep.peer().view().orElseThrow();
                if (!isTrue(view.files().orElseThrow(), delivery)) {
                    return Optional.of("sends a slice that is wrong, or of an erased file");
                }
                if (view.spec().membership().isOn()
                        && view.links().stream()
                                .anyMatch(link -> link.id().equals(send.link()) && !isMember(view, link.node()))) {
                    return Optional.of("sends a slice to an outsider");
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isTrue(FileStatus status, FileStep.Delivery delivery) {
        return status.all().stream()
                .filter(file -> !status.isErased(file))
                .map(file -> file.entry().content())
                .filter(content -> content.id().equals(delivery.content()))
                .anyMatch(content -> HashTree.proves(
                        content, delivery.slice(), delivery.bytes().toArray(), delivery.path()));
    }

    private boolean isMember(PeerView ledger, NodeId node) {
        PeerPlan plan = Objects.requireNonNull(peers.get(node)).plan();
        return ledger.memberKey(plan.key().publicKey()).role().isPresent()
                || ledger.presence(plan.key().publicKey()).isValidator()
                || ledger.presence(plan.validator().publicKey()).isValidator()
                || ledger.memberKey(plan.validator().publicKey()).isAwaited();
    }
}

package org.kindling.peer.shell.api.answer;

import java.util.Optional;
import org.kindling.api.status.StatusAnswer;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.HistoryStatus;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.AbsentKey;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.diagnosis.DuplicateNode;
import org.kindling.protocol.Fault;
import org.kindling.protocol.Slug;
import org.kindling.protocol.identity.Role;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.proof.Charter;
import org.kindling.tracker.process.OwnBuild;

/** The status of a peer. */
public final class StatusAnswers {
    private StatusAnswers() {}

    public static StatusAnswer status(PeerView view, PeerAccess peer) {
        PeerAccess.Vitals vitals = peer.vitals();
        NetworkSpec spec = view.spec();
        PeerView.Sync sync = view.sync();
        boolean hasMembers = spec.membership().isOn();
        Optional<AbsentKey> absent = peer.absentKey();
        Optional<PeerAccess.DiskHealth> disk = peer.diskHealth();
        return new StatusAnswer(
                new StatusAnswer.Network(
                        view.network(),
                        spec.name(),
                        spec.addressPrefix(),
                        Optional.of(view.spec().unit()),
                        Optional.of(Charter.of(view.spec()).fingerprint())),
                view.node(),
                view.self().endpoints().stream().map(Object::toString).toList(),
                ChainAnswers.head(view),
                FinalityAnswers.summary(view),
                new StatusAnswer.Sync(sync.height().value(), sync.target().value(), sync.isCaughtUp()),
                /* links= */ view.links().size(),
                /* mining= */ vitals.isMining()
                        || hasMembers && view.self().content().roles().contains(Role.PRODUCER),
                /* waiting= */ view.mempoolSize(),
                LinkAnswers.discovery(view, peer.connectionFailures()),
                vitals.isStorageFine() ? StatusAnswer.STORAGE_FINE : "refuses to write",
                /* storageWritable= */ Optional.of(vitals.isStorageFine()),
                vitals.gossipDropped(),
                vitals.strangersRefused(),
                hasMembers ? Optional.of(MemberAnswers.own(view)) : Optional.empty(),
                OwnValidatorAnswers.of(view),
                LoadAnswers.of(view, vitals),
                PauseAnswers.of(view),
                absent.flatMap(key -> key.report(view)),
                ExitAnswers.own(view, absent),
                peer.duplicateNodeSeen()
                        .map(at -> new StatusAnswer.DuplicateNode(at, DuplicateNode.WORDS, DuplicateNode.REMEDY)),
                vitals.storageFailure().map(StatusAnswers::storageFailure),
                disk.map(health -> DiskAnswers.index(health.index(), view.head().height())),
                disk.map(health -> DiskAnswers.repairs(health.reports())),
                Optional.of(RuleAnswers.of(view)),
                history(view.history()),
                Optional.of(OwnBuild.ANSWER),
                view.files().map(FileStatusAnswers::summary));
    }

    private static Optional<StatusAnswer.History> history(HistoryStatus status) {
        return words(status)
                .map(words -> new StatusAnswer.History(
                        status.checked().value(),
                        status.hasGap() ? Optional.of(status.base().value()) : Optional.empty(),
                        words,
                        status.isContradicted() ? Optional.of(Fault.BLOCK_NOT_VOUCHED.remedy()) : Optional.empty()));
    }

    private static Optional<String> words(HistoryStatus status) {
        if (status.hasGap()) {
            return Optional.of("works from a snapshot, and has checked " + status.checked() + " of the " + status.base()
                    + " blocks before it ("
                    + 100 * status.checked().value() / status.base().value()
                    + " %); until the end, histories and the list of members are missing");
        }
        if (status.fetched().isPresent()) {
            return Optional.of(
                    "fetches a snapshot: " + Math.round(100 * status.fetched().getAsDouble()) + " %");
        }
        return status.vouched()
                .map(block -> (status.isContradicted()
                                ? "its links have another block than its capsule names at height "
                                : "has not reached the block that its capsule names, at height ")
                        + block.height() + ", so nothing counts as final");
    }

    private static StatusAnswer.StorageFailure storageFailure(Fact.StorageFailed failure) {
        return new StatusAnswer.StorageFailure(
                Slug.of(failure.cause()), failure.reason(), failure.cause().remedy());
    }
}

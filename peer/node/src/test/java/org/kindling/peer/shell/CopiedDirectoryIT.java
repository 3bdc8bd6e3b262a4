package org.kindling.peer.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.shell.PeerNetworkFixture.door;
import static org.kindling.peer.shell.PeerNetworkFixture.settle;
import static org.kindling.peer.shell.PeerNetworkFixture.until;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.tracker.Tracker;
import org.kindling.tracker.TrackerOptions;

/** Two real peers with one node key, and no third one. */
final class CopiedDirectoryIT {
    @TempDir
    Path directory;

    private final PeerNetworkFixture network = new PeerNetworkFixture();

    private PeerOptions original() {
        return network.options(directory.resolve("original")).mining();
    }

    /** Of the first run of the original, whose record is then the older one: a restart skips sequence numbers. */
    private PeerOptions copied() throws IOException {
        Path copy = Files.createDirectory(directory.resolve("copy"));
        Files.copy(
                original().directory().resolve("node.key"),
                copy.resolve("node.key"),
                StandardCopyOption.COPY_ATTRIBUTES);
        return network.options(copy).mining();
    }

    @AfterEach
    void stop() {
        network.close();
    }

    @Test
    void bothNoticeItWhenTheCopyJoinsByAnInvitationOfTheOriginal() throws Exception {
        PeerNode first = network.start(original());
        PeerNode copy = network.start(copied().knowing(List.of(door(first))));

        until(copy, view -> copy.duplicateNodeSeen().isPresent());
        until(first, view -> first.duplicateNodeSeen().isPresent());
    }

    @Test
    @Tag("processes")
    void bothNoticeItWhenTheyKnowOnlyATracker() throws Exception {
        Tracker tracker = settle(Tracker.start(network.facilities.vertx(), TrackerOptions.standard()));
        PeerNode first = network.start(original().asking(List.of(tracker.url())));
        until(
                first,
                view -> view.neighbourhood().sources().stream()
                        .anyMatch(source ->
                                source.kind().equals("tracker") && source.standing() == PeerView.Standing.WORKS));
        PeerNode copy = network.start(copied().asking(List.of(tracker.url())));

        until(copy, view -> copy.duplicateNodeSeen().isPresent());
        until(first, view -> first.duplicateNodeSeen().isPresent());
    }

    @Test
    void aPeerThatDialsItselfIsNoCopy() throws Exception {
        PeerNode alone = network.start(original());

        settle(alone.instruct(new Instruction.Befriend(alone.endpoint())));

        until(
                alone,
                view -> view.neighbourhood().sources().stream()
                        .anyMatch(source ->
                                source.kind().equals("manual") && source.standing() == PeerView.Standing.OFF));
        assertThat(alone.duplicateNodeSeen()).isEmpty();
    }
}

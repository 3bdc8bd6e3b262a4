package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.runner.Scenarios;
import org.kindling.peer.lab.scenario.files.DisksRot;
import org.kindling.peer.lab.scenario.files.FilesErased;
import org.kindling.peer.lab.scenario.files.FilesForMembers;
import org.kindling.peer.lab.scenario.files.FilesSurvive;
import org.kindling.peer.lab.scenario.files.HoldersLie;
import org.kindling.peer.lab.scenario.files.SaturatedLine;
import org.kindling.peer.lab.scenario.files.SmallQuotas;
import org.kindling.peer.lab.scenario.files.TenReceivers;
import org.kindling.peer.lab.scenario.files.TransfersBreak;

final class FilesStory {

    private static RunReport passes(Scenario scenario, long seed) {
        return ScenarioAssert.passes(scenario, seed, scenario.peers());
    }

    @Seeds(1)
    @Tag("processes")
    void theOriginOfTenReceiversUploadsAboutOneCopy(long seed) {
        for (Scenario scenario : List.of(TenReceivers.inAPartialMesh(), TenReceivers.atHome())) {
            assertThat(passes(scenario, seed).figures().get("copiesOfOrigin")).isBetween(1.0, 1.5);
        }
    }

    @Seeds(1)
    @Tag("processes")
    void receiversThatCannotReachEachOtherDoNotWait(long seed) {
        assertThat(passes(TenReceivers.inPairs(), seed).figures().get("copiesOfOrigin"))
                .isGreaterThanOrEqualTo(5);
    }

    @Seeds(1)
    @Tag("processes")
    void aTransferDelaysPaymentsByAtMostOneSlot(long seed) {
        passes(SaturatedLine.ofOrigin(), seed);
        passes(SaturatedLine.ofOriginOfTen(), seed);
        passes(SaturatedLine.ofReceiver(), seed);
    }

    @Seeds(1)
    @Tag("processes")
    void filesOutliveTheirOriginAndMostPeers(long seed) {
        assertThat(passes(new FilesSurvive(), seed).faults()).containsEntry("peer-killed", 13L);
    }

    @Seeds(2)
    @Tag("processes")
    void falseHoldersAreNotCountedAndStopNoCopy(long seed) {
        passes(new HoldersLie(), seed);
    }

    @Seeds(2)
    void rottenCopiesAreRepaired(long seed) {
        passes(new DisksRot(), seed);
    }

    @Test
    @Tag("processes")
    void aPieceIsContinuedIfItsSourceFindsItsOwnCopyDamaged() {
        passes(new DisksRot(), 18);
    }

    @Seeds(2)
    @Tag("processes")
    void aTransferOutlastsPowerCutsAndFullDisks(long seed) {
        passes(new TransfersBreak(), seed);
    }

    @Seeds(1)
    @Tag("processes")
    void fullPeersMakeRoomAndKeepTheLastCopies(long seed) {
        passes(new SmallQuotas(), seed);
    }

    @Seeds(2)
    void onlyMembersGetPieces(long seed) {
        passes(FilesForMembers.privately(), seed);
        passes(FilesForMembers.inACommunity(), seed);
    }

    @Seeds(1)
    @Tag("processes")
    void filesAreErasedEverywhereAndNeverEarly(long seed) {
        passes(new FilesErased(), seed);
    }

    @Seeds(20)
    @Tag("long")
    void allScenariosOfFilesPass(long seed) {
        Scenarios.all().stream()
                .filter(scenario -> scenario.getClass().getPackage().equals(DisksRot.class.getPackage()))
                .forEach(scenario -> passes(scenario, seed));
    }
}

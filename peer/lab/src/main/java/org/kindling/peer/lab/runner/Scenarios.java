package org.kindling.peer.lab.runner;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.discovery.CapsuleAlone;
import org.kindling.peer.lab.scenario.discovery.ColdRestartWithoutTracker;
import org.kindling.peer.lab.scenario.discovery.ColdStartWithTracker;
import org.kindling.peer.lab.scenario.discovery.CrowdedTracker;
import org.kindling.peer.lab.scenario.discovery.EightyPercentGone;
import org.kindling.peer.lab.scenario.discovery.HonestTracker;
import org.kindling.peer.lab.scenario.discovery.JoinsByBittorrentTrackerAlone;
import org.kindling.peer.lab.scenario.discovery.JoinsByDnsAlone;
import org.kindling.peer.lab.scenario.discovery.JoinsByLanAlone;
import org.kindling.peer.lab.scenario.discovery.JoinsByLedgerRecordsAlone;
import org.kindling.peer.lab.scenario.discovery.LaptopsMove;
import org.kindling.peer.lab.scenario.discovery.LyingTracker;
import org.kindling.peer.lab.scenario.discovery.PoisonedTracker;
import org.kindling.peer.lab.scenario.discovery.RestartEclipse;
import org.kindling.peer.lab.scenario.discovery.StandInsServe;
import org.kindling.peer.lab.scenario.discovery.SurvivorsReunite;
import org.kindling.peer.lab.scenario.discovery.TrackerDies;
import org.kindling.peer.lab.scenario.discovery.TrackerNeverThere;
import org.kindling.peer.lab.scenario.discovery.WarmStart;
import org.kindling.peer.lab.scenario.files.DisksRot;
import org.kindling.peer.lab.scenario.files.FilesErased;
import org.kindling.peer.lab.scenario.files.FilesForMembers;
import org.kindling.peer.lab.scenario.files.FilesSurvive;
import org.kindling.peer.lab.scenario.files.HoldersLie;
import org.kindling.peer.lab.scenario.files.SaturatedLine;
import org.kindling.peer.lab.scenario.files.SmallQuotas;
import org.kindling.peer.lab.scenario.files.TenReceivers;
import org.kindling.peer.lab.scenario.files.TransfersBreak;
import org.kindling.peer.lab.scenario.finality.BackdatedBranch;
import org.kindling.peer.lab.scenario.finality.ClockAhead;
import org.kindling.peer.lab.scenario.finality.ClocksApart;
import org.kindling.peer.lab.scenario.finality.CopiedKeys;
import org.kindling.peer.lab.scenario.finality.FalseValidators;
import org.kindling.peer.lab.scenario.finality.FaultsAtRandom;
import org.kindling.peer.lab.scenario.finality.FaultsForMonths;
import org.kindling.peer.lab.scenario.finality.HollowHeaders;
import org.kindling.peer.lab.scenario.finality.MajorityAttack;
import org.kindling.peer.lab.scenario.finality.OperatorsGoOn;
import org.kindling.peer.lab.scenario.finality.RestoredAfterFastClock;
import org.kindling.peer.lab.scenario.finality.RestoredWithSlowClock;
import org.kindling.peer.lab.scenario.finality.TwoFinalities;
import org.kindling.peer.lab.scenario.finality.ValidatorsApartForLong;
import org.kindling.peer.lab.scenario.finality.ValidatorsDecide;
import org.kindling.peer.lab.scenario.finality.ValidatorsGone;
import org.kindling.peer.lab.scenario.finality.ValidatorsLate;
import org.kindling.peer.lab.scenario.finality.ValidatorsLeak;
import org.kindling.peer.lab.scenario.finality.ValidatorsLoseDisks;
import org.kindling.peer.lab.scenario.finality.ValidatorsOverloaded;
import org.kindling.peer.lab.scenario.finality.ValidatorsRestart;
import org.kindling.peer.lab.scenario.finality.ValidatorsSplit;
import org.kindling.peer.lab.scenario.finality.WorkWithFinality;
import org.kindling.peer.lab.scenario.finality.WorkWithoutVotes;
import org.kindling.peer.lab.scenario.general.BadWeek;
import org.kindling.peer.lab.scenario.general.OneLiarAmongForty;
import org.kindling.peer.lab.scenario.general.SybilsSwallow;
import org.kindling.peer.lab.scenario.general.TwoHalvesMeetAgain;
import org.kindling.peer.lab.scenario.general.WithheldBlocks;
import org.kindling.peer.lab.scenario.homes.ClubAtHome;
import org.kindling.peer.lab.scenario.homes.HomesChangeNightly;
import org.kindling.peer.lab.scenario.homes.HomesComeBack;
import org.kindling.peer.lab.scenario.homes.HomesForget;
import org.kindling.peer.lab.scenario.homes.HomesInAStar;
import org.kindling.peer.lab.scenario.homes.HomesRestart;
import org.kindling.peer.lab.scenario.homes.MisleadingHome;
import org.kindling.peer.lab.scenario.homes.OneRouter;
import org.kindling.peer.lab.scenario.homes.RouterPairs;
import org.kindling.peer.lab.scenario.membership.BooksForYears;
import org.kindling.peer.lab.scenario.membership.ClubForAYear;
import org.kindling.peer.lab.scenario.membership.ClubMoves;
import org.kindling.peer.lab.scenario.membership.FounderGone;
import org.kindling.peer.lab.scenario.membership.InvitationUsedTwice;
import org.kindling.peer.lab.scenario.membership.MembersOnly;
import org.kindling.peer.lab.scenario.membership.RandomAdministration;
import org.kindling.peer.lab.scenario.membership.SecretsMissed;
import org.kindling.peer.lab.scenario.pledge.CheckedChildIsRobbed;
import org.kindling.peer.lab.scenario.pledge.ChildLosesValidators;
import org.kindling.peer.lab.scenario.pledge.LedgersDivideLoad;
import org.kindling.peer.lab.scenario.rules.AdministratorsRecover;
import org.kindling.peer.lab.scenario.rules.JoinFromSnapshot;
import org.kindling.peer.lab.scenario.rules.MinersUpgrade;
import org.kindling.peer.lab.scenario.rules.NetworkAtRest;
import org.kindling.peer.lab.scenario.rules.RollingUpdate;
import org.kindling.peer.lab.scenario.rules.RulesAtRandom;
import org.kindling.peer.lab.scenario.rules.ShortSlots;
import org.kindling.peer.lab.scenario.rules.TopicsAgree;
import org.kindling.peer.lab.search.TwoLedgersAtRandom;

/** The catalogue of scenarios. */
public final class Scenarios {
    private static final List<Scenario> ALL = List.of(
            new TrackerDies(),
            new TwoHalvesMeetAgain(),
            new EightyPercentGone(),
            new ColdRestartWithoutTracker(),
            new OneLiarAmongForty(),
            new WithheldBlocks(),
            new JoinsByLedgerRecordsAlone(),
            new BadWeek(),
            new JoinsByLanAlone(),
            new JoinsByDnsAlone(),
            new JoinsByBittorrentTrackerAlone(),
            LyingTracker.hiding(),
            LyingTracker.inventing(),
            LyingTracker.omitting(),
            LyingTracker.hidingWithVaryingStart(),
            LyingTracker.inventingAsOld(),
            LyingTracker.inventingWithPrivateAddress(),
            HonestTracker.forHalfAnHour(),
            HonestTracker.forADay(),
            new ColdStartWithTracker(),
            new CrowdedTracker(),
            new WarmStart(),
            new LaptopsMove(),
            new CapsuleAlone(),
            new TrackerNeverThere(),
            SurvivorsReunite.afterRandomCrashes(),
            SurvivorsReunite.afterCrashOfMostConnected(),
            new PoisonedTracker(),
            new RestartEclipse(),
            SybilsSwallow.arrivingLater(),
            SybilsSwallow.connectedFirst(),
            new StandInsServe(),
            new ClubAtHome(/* hasPublicPeer= */ false, /* isPrivate= */ false),
            new ClubAtHome(/* hasPublicPeer= */ true, /* isPrivate= */ false),
            new ClubAtHome(/* hasPublicPeer= */ false, /* isPrivate= */ true),
            new ClubAtHome(/* hasPublicPeer= */ true, /* isPrivate= */ true),
            new HomesComeBack(),
            HomesRestart.afterKill(),
            HomesRestart.cleanly(),
            HomesRestart.withWrongClocks(),
            new HomesForget(),
            RouterPairs.byTracker(),
            RouterPairs.byNeighbour(),
            HomesChangeNightly.withTracker(),
            HomesChangeNightly.withoutTracker(),
            new OneRouter(),
            new HomesInAStar(),
            MisleadingHome.byOffers(),
            MisleadingHome.byRecord(),
            new ValidatorsDecide(),
            ValidatorsOverloaded.onOrdinaryLinks(),
            ValidatorsOverloaded.onSlowLinks(),
            ValidatorsGone.forAMinute(),
            ValidatorsGone.forAnHour(),
            ValidatorsGone.forADay(),
            new ValidatorsRestart(),
            new ValidatorsLoseDisks(),
            new RestoredWithSlowClock(),
            new RestoredAfterFastClock(),
            new CopiedKeys(),
            ValidatorsLate.bySlowComputation(),
            ValidatorsLate.bySuspension(),
            FaultsAtRandom.byStake(),
            FaultsAtRandom.byWork(),
            FaultsForMonths.forAMonth(),
            FaultsForMonths.forAYear(),
            new ValidatorsLeak(),
            new ValidatorsSplit(),
            ValidatorsApartForLong.inHalves(),
            ValidatorsApartForLong.returningApart(),
            new OperatorsGoOn(),
            new FalseValidators(),
            new HollowHeaders(),
            new WorkWithFinality(),
            new WorkWithoutVotes(),
            MajorityAttack.ofHalf(),
            MajorityAttack.ofTwoThirds(),
            new BackdatedBranch(),
            TwoFinalities.byFalseValidators(),
            TwoFinalities.byLeak(),
            new ClocksApart(),
            new ClockAhead(),
            new MembersOnly(),
            new SecretsMissed(),
            new ClubMoves(),
            new InvitationUsedTwice(),
            new FounderGone(),
            new RandomAdministration(),
            RandomAdministration.inShortSlots(),
            new RollingUpdate(),
            new NetworkAtRest(),
            new ShortSlots(),
            new AdministratorsRecover(),
            new MinersUpgrade(),
            new JoinFromSnapshot(),
            new TopicsAgree(),
            new RulesAtRandom(),
            new ClubForAYear(),
            BooksForYears.one(),
            BooksForYears.ten(),
            TenReceivers.inAFullMesh(),
            TenReceivers.inAPartialMesh(),
            TenReceivers.atHome(),
            TenReceivers.inAStar(),
            TenReceivers.inPairs(),
            SaturatedLine.ofOrigin(),
            SaturatedLine.ofOriginOfTen(),
            SaturatedLine.ofReceiver(),
            new FilesSurvive(),
            new HoldersLie(),
            new DisksRot(),
            new TransfersBreak(),
            new SmallQuotas(),
            FilesForMembers.privately(),
            FilesForMembers.inACommunity(),
            new FilesErased(),
            new TwoLedgersAtRandom(),
            new LedgersDivideLoad(),
            new ChildLosesValidators(),
            new CheckedChildIsRobbed());

    private Scenarios() {}

    /** In the order of {@code kindling lab list}. */
    public static List<Scenario> all() {
        return ALL;
    }

    public static Optional<Scenario> find(String name) {
        return ALL.stream().filter(scenario -> scenario.name().equals(name)).findFirst();
    }
}

package org.kindling.peer.lab.scenario;

import org.junit.jupiter.api.Tag;
import org.kindling.peer.lab.scenario.membership.ClubMoves;
import org.kindling.peer.lab.scenario.membership.FounderGone;
import org.kindling.peer.lab.scenario.membership.InvitationUsedTwice;
import org.kindling.peer.lab.scenario.membership.MembersOnly;
import org.kindling.peer.lab.scenario.membership.SecretsMissed;

/** Networks that only invited members can join. */
final class PrivateNetworkStory {
    @Seeds(3)
    void onlyMembersAreLinked(long seed) {
        ScenarioAssert.passes(new MembersOnly(), seed, 6);
    }

    @Seeds(6)
    void membersThatMissedNewSecretsAreFound(long seed) {
        ScenarioAssert.passes(new SecretsMissed(), seed, 5);
    }

    @Seeds(10)
    void membersBehindRoutersFindTheServerAfterAMove(long seed) {
        ScenarioAssert.passes(new ClubMoves(), seed, 5);
    }

    @Seeds(10)
    void anInvitationForOneAdmitsOneDespiteAPartition(long seed) {
        ScenarioAssert.passes(new InvitationUsedTwice(), seed, 6);
    }

    @Seeds(3)
    @Tag("long")
    void membersContinueForAMonthWithoutFounderAndTracker(long seed) {
        ScenarioAssert.passes(new FounderGone(), seed, 7);
    }
}

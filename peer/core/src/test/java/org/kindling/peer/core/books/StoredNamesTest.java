package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.THIRD;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.entry.StoredNames;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberRole;

/** The list of members in the state. */
final class StoredNamesTest {

    private static final String LONGEST = "ë".repeat(Grant.NAME_BYTES_MAX / 2);

    private static Inheritance.Member named(KeyPair key, String name) {
        return new Inheritance.Member(key.publicKey(), name);
    }

    private static void rename(ClubFixture club, KeyPair member, String name) {
        club.must(FOUNDER, new PayloadV2.Rename(member.publicKey(), name));
    }

    @Test
    void eachMemberIsListedOnceWithItsLatestNameAlsoInAFork() {
        ClubFixture club = new ClubFixture();
        KeyPair till = BlockFixture.key("till");
        rename(club, ANNA, LONGEST);
        rename(club, ANNA, "Anna");
        rename(club, BEN, LONGEST);
        club.decide(till, Optional.of(MemberRole.MEMBER), /* isNotice= */ false);
        club.decide(ANNA, Optional.of(MemberRole.ADMIN), /* isNotice= */ false);
        club.remove(BEN);

        assertThat(StoredNames.all(club.state()))
                .containsExactly(named(ANNA, "Anna"), named(BEN, LONGEST), named(CLEO, ""), named(till, ""));
        assertThat(StoredNames.all(club.fork().fork().state())).containsAll(StoredNames.all(club.state()));
    }

    @Test
    void afterAnUpgradeAnEarlierMemberIsListedByARenameOrAFork() {
        ClubFixture club = new ClubFixture(new RuleSet(2, THIRD.idleMillis()), 1);
        rename(club, ANNA, "Anna");
        club.upgrade();

        rename(club, BEN, "Ben");

        assertThat(StoredNames.all(club.state())).containsExactly(named(BEN, "Ben"));
        assertThat(StoredNames.all(club.fork().state())).contains(named(ANNA, "Anna"), named(BEN, "Ben"));
    }
}

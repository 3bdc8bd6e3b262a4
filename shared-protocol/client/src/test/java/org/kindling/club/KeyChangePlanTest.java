package org.kindling.club;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.club.ExampleClub.key;

import org.junit.jupiter.api.Test;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Signers;

final class KeyChangePlanTest {
    /** The club has no requests, so no consent is asked about. */
    @Test
    void theTabsOfEachAccountThatAKeySignsForAreListed() throws Exception {
        ExampleClub club = ExampleClub.of("""
                {'accounts': [{'name': 'Club', 'signers': ['Anna']}],
                 'tabs': [{'payer': 'Anna', 'payee': 'Ben', 'amount': 5, 'paid': 0},
                          {'payer': 'Club', 'payee': 'Ben', 'amount': 500, 'paid': 0},
                          {'payer': 'Cleo', 'payee': 'Anna', 'amount': 7, 'paid': 0}]}
                """);
        PublicKey anna = key("Anna");

        assertThat(KeyChangePlan.of(club, null, anna, Signers.of(key("New"))).tabs())
                .extracting(TabAnswer::payer)
                .containsExactly("Anna", "Club");
        assertThat(KeyChangePlan.ofRemoval(club, null, anna).tabs())
                .extracting(TabAnswer::payer)
                .containsExactly("Club");
    }
}

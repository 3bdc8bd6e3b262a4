package org.kindling.peer.club.books.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.kindling.api.books.StatementAnswer;
import org.kindling.api.books.StatementAnswer.Kind;
import org.kindling.api.books.StatementAnswer.Row;
import org.kindling.api.books.StatementQuery;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Voting;

/** Statements of a chain with fees, stakes and rewards, compared with its state. */
final class DaybookTest {
    private static final long HOUR_SLOTS = 3_600;
    private static final KeyPair VALIDATOR = StakeChainFixture.keys(1).get(0);
    private static final NetworkSpec SPEC = StakeChainFixture.spec(Voting.Stall.WAIT, List.of(VALIDATOR));
    private static final Address ALICE = Address.of(BlockFixture.ALICE.publicKey());
    private static final Address BOB = Address.of(BlockFixture.BOB.publicKey());
    private static final Address PRODUCER = Address.of(VALIDATOR.publicKey());

    private final StakeChainFixture chain = new StakeChainFixture(SPEC, List.of(VALIDATOR), PRODUCER, 0);
    private final Bookkeeper keeper = new Bookkeeper(SPEC, Long.MAX_VALUE);

    @Test
    void eachDayOfEachZoneClosesWithTheBalancesOfTheState() {
        Random random = new Random(46);
        TreeMap<Long, StateView> states = new TreeMap<>();
        for (int i = 0; i < 60; i++) {
            chain.order(
                    BlockFixture.ALICE,
                    Payload.Transfer.to(i % 3 == 0 ? ALICE : BOB, Amount.of(1 + random.nextInt(99))));
            if (i % 10 == 0) {
                chain.order(BlockFixture.BOB, new Payload.Stake(VALIDATOR.publicKey(), Amount.of(1_000)));
            }
            chain.skip(random.nextBoolean() ? 0 : random.nextLong(8 * HOUR_SLOTS));
            states.put(grow().header().timeMillis(), chain.chain().state());
        }

        for (ZoneId zone : List.of(ZoneId.of("Asia/Kathmandu"), ZoneId.of("America/Los_Angeles"))) {
            for (long time : states.keySet()) {
                LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(time), zone);
                StatementQuery query = new StatementQuery(Optional.empty(), day, day, zone);
                StateView state = states.lowerEntry(query.endMillis()).getValue();
                StatementAnswer club = statement(query);
                for (Address account : List.of(ALICE, BOB, PRODUCER)) {
                    StatementAnswer own = statement(query.of(account.text(SPEC.addressPrefix())));

                    assertThat(own.closing())
                            .isEqualTo(state.account(account).balance().units());
                    assertThat(club.members())
                            .extracting(
                                    StatementAnswer.Member::account,
                                    StatementAnswer.Member::opening,
                                    StatementAnswer.Member::closing)
                            .contains(tuple(own.account().orElseThrow(), own.opening(), own.closing()));
                }
                assertThat(club.members().stream()
                                .mapToLong(StatementAnswer.Member::closing)
                                .sum())
                        .isEqualTo(club.closing());
                assertThat(club.sums().stream()
                                .mapToLong(StatementAnswer.Sum::change)
                                .sum())
                        .isEqualTo(club.closing() - club.opening());
                assertThat(club.months())
                        .extracting(StatementAnswer.Month::closing)
                        .containsExactly(club.closing());
                assertThat(club.rows())
                        .filteredOn(row -> row.kind() == Kind.REWARD)
                        .hasSize(1);
            }
        }
        assertThat(statement(sinceGenesis()).sums())
                .extracting(StatementAnswer.Sum::kind)
                .containsExactly(Kind.PAYMENT, Kind.FEE, Kind.STAKE, Kind.REWARD);
    }

    @Test
    void onlyThePayerExplainsAPaymentAfterwards() {
        chain.order(BlockFixture.ALICE, Payload.Transfer.to(BOB, Amount.of(5)));
        Hash payment = grow().transactions().get(0).id();
        chain.order(BlockFixture.BOB, new PaymentReference(payment, "A gift").inscription());
        grow();
        chain.order(BlockFixture.ALICE, new PaymentReference(payment, "A loan").inscription());
        chain.order(BlockFixture.ALICE, new PaymentReference(payment, "Rent").inscription());
        grow();

        assertThat(statement(sinceGenesis()).rows().stream().map(Row::reference).flatMap(Optional::stream))
                .containsExactly("A loan");
    }

    private Block grow() {
        Block block = chain.grow(VALIDATOR);
        keeper.add(block);
        return block;
    }

    private static StatementQuery sinceGenesis() {
        ZoneId zone = ZoneId.of("UTC");
        LocalDate first = LocalDate.ofInstant(Instant.ofEpochMilli(SPEC.genesisTimeMillis()), zone);
        return new StatementQuery(Optional.empty(), first, first.plusYears(1), zone);
    }

    private StatementAnswer statement(StatementQuery query) {
        long now = chain.blocks().get(chain.blocks().size() - 1).header().timeMillis();
        return keeper.daybook(keeper.balances(), Optional.empty(), now).statement(query, now);
    }
}

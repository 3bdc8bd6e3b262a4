package org.kindling.club.rent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.RoleName;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.club.Plan;
import org.kindling.club.rent.RentPlan.Entry;
import org.kindling.club.rent.RentPlan.Holder;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Tab;

/** Account 1 pays 10 units for an audit, and at most 75 to a holder. */
final class RentPlanTest {
    private static final long DAY_MILLIS = 86_400_000;
    private static final RentPlan PLAN = new RentPlan(account(1), key(9), 10, Amount.of(75), 200 * DAY_MILLIS);
    private static final Tab TAB = new Tab(
            account(1), Address.of(account(2)), account(9), Amount.of(75), 200 * DAY_MILLIS, Tab.NOTICE_MILLIS, 0);

    private static KeyPair key(int number) {
        return KeyPair.fromSeed(Hash.sha256(new byte[] {(byte) number}).bytes());
    }

    private static PublicKey account(int number) {
        return key(number).publicKey();
    }

    private static Holder holder(int audits) {
        return new Holder(NodeId.of(account(2)), account(2), audits);
    }

    private static TabAnswer answer(Tab tab, TabAnswer.State state, long paid) {
        return new TabAnswer(
                tab.id(),
                state,
                "",
                "",
                "",
                tab.amount().units(),
                paid,
                Instant.EPOCH,
                Optional.empty(),
                Instant.EPOCH,
                Hash.ZERO,
                "");
    }

    /** The book has a total of 30, of which 20 were for two audits on day 100. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # case                   | state   | paid | day | audits | added | total | left | cheque | booked
            the same day again       | OPEN    | 0    | 100 | 2      | 0     | 30    | 45   | 20     | 100:2
            a further file           | OPEN    | 0    | 100 | 3      | 10    | 40    | 35   | 10     | 100:3
            fewer files              | OPEN    | 0    | 100 | 1      | 0     | 30    | 45   | 20     | 100:2
            an earlier day           | OPEN    | 0    | 99  | 2      | 0     | 30    | 45   | 20     | 100:2
            an earlier day, new file | OPEN    | 0    | 99  | 3      | 10    | 40    | 35   | 10     | 100:3
            the next day             | OPEN    | 0    | 101 | 2      | 20    | 50    | 25   | 20     | 101:2
            no audit passed          | OPEN    | 0    | 101 | 0      | 0     | 30    | 45   | 20     | 100:2
            missed days              | OPEN    | 0    | 105 | 1      | 10    | 40    | 35   | 10     | 105:1
            just within the budget   | OPEN    | 0    | 101 | 4      | 40    | 70    | 5    | 40     | 101:4
            beyond the budget        | OPEN    | 0    | 101 | 5      | 45    | 75    | 0    | 45     | 101:5
            partly settled           | OPEN    | 29   | 100 | 2      | 0     | 30    | 45   | 20     | 100:2
            all settled              | OPEN    | 30   | 100 | 2      | 0     | 30    | 45   |        | 100:2
            a restored book          | OPEN    | 50   | 100 | 2      | 0     | 50    | 25   |        | 100:2
            used up                  | OPEN    | 75   | 101 | 2      | 0     | 75    | 0    |        | 101:2
            over                     | OVER    | 0    | 101 | 2      | 0     | 30    | 0    |        | 100:2
            under notice             | NOTICE  | 0    | 101 | 2      | 0     | 30    | 0    |        | 100:2
            closed                   | CLOSED  | 10   | 101 | 2      | 0     | 30    | 0    |        | 100:2
            of a later release       | UNKNOWN | 0    | 101 | 2      | 0     | 30    | 0    |        | 100:2
            """)
    void aDayPaysEachAuditOnce(
            String name,
            TabAnswer.State state,
            long paid,
            long day,
            int audits,
            long added,
            long total,
            long left,
            Long price,
            String booked) {
        List<Entry> book = List.of(new Entry(Hash.ZERO, 70, 1, 500, 9), new Entry(TAB.id(), 30, 20, 100, 2));

        for (long nowMillis : List.of(day * DAY_MILLIS, (day + 1) * DAY_MILLIS - 1)) {
            RentPlan.Instalment due = PLAN.pay(answer(TAB, state, paid), book, holder(audits), nowMillis);

            assertThat(List.of(due.added(), due.entry().total(), due.left()))
                    .as(name)
                    .containsExactly(added, total, left);
            assertThat(due.entry().day() + ":" + due.entry().audits()).isEqualTo(booked);
            assertThat(due.cheque())
                    .isEqualTo(Optional.ofNullable(price)
                            .map(units -> Cheque.sign(TAB.id(), Amount.of(total), Amount.of(units), key(9))));
            assertThat(PLAN.pay(answer(TAB, state, paid), List.of(due.entry()), holder(audits), nowMillis))
                    .as("repeated")
                    .isEqualTo(new RentPlan.Instalment(due.entry(), 0, left, due.cheque()));
        }
    }

    /** A tab is BUDGET@PAYEE@OPENED=END, in days, newest first. The plan's has the budget 75, and it is day 100. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # case                     | tabs                     | pays
            the first tab              | 75@2@100=200             | true
            after another one          | 75@2@100=200 5@2@50=101  | false
            after another of today     | 75@2@100=200 5@2@100=200 | false
            a day later                | 75@2@99=200 5@2@50=200   | true
            after one that is over     | 75@2@100=200 5@2@50=100  | true
            another holder             | 75@2@100=200 5@3@50=200  | true
            replaced today             | 5@2@100=200 75@2@50=200  | true
            replaced yesterday         | 5@2@99=200 75@2@50=200   | false
            its replacement is over    | 5@2@90=100 75@2@50=200   | true
            """)
    void oneTabPaysADay(String name, String tabs, boolean pays) {
        Map<Tab, Long> opened = new LinkedHashMap<>();
        for (int[] at : parse(tabs, Function.identity())) {
            RentPlan terms = new RentPlan(account(1), key(9), 10, Amount.of(at[0]), at[3] * DAY_MILLIS);
            opened.put(terms.tab(new Holder(holder(1).node(), account(at[1]), 1)), at[2] * DAY_MILLIS);
        }

        assertThat(PLAN.paysToday(opened, holder(1), 101 * DAY_MILLIS - 1))
                .as(name)
                .isEqualTo(pays);
    }

    @Test
    void theHighestPriceDoesNotOverflow() {
        RentPlan dear = new RentPlan(account(1), key(9), Pledge.TOTAL_MAX, Amount.of(Pledge.TOTAL_MAX), 1);
        Holder holder = holder(Integer.MAX_VALUE);

        assertThat(dear.pay(answer(dear.tab(holder), TabAnswer.State.OPEN, 0), List.of(), holder, 0)
                        .added())
                .isEqualTo(Pledge.TOTAL_MAX);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # state | payer | payee | signer | serial | another | opens | gives notice
            OPEN    | 1     | 2     | 9      | 0      | false   | false | false
            OPEN    | 1     | 2     | 8      | 0      | false   | false | false
            OPEN    | 1     | 2     | 8      | 0      | true    | true  | false
            OPEN    | 1     | 3     | 9      | 0      | false   | true  | false
            OPEN    | 1     | 2     | 1      | 7      | false   | true  | false
            OPEN    | 3     | 2     | 9      | 0      | false   | true  | false
            OVER    | 1     | 2     | 9      | 0      | false   | true  | true
            OVER    | 1     | 3     | 8      | 0      | false   | true  | true
            OVER    | 1     | 2     | 1      | 7      | false   | true  | false
            OVER    | 3     | 1     | 9      | 0      | false   | true  | false
            NOTICE  | 1     | 2     | 9      | 0      | false   | true  | false
            """)
    void anEarlierRentBlocksWhileItRunsAndThenGetsNotice(
            TabAnswer.State state,
            int payer,
            int payee,
            int signer,
            long serial,
            boolean isAnother,
            boolean opens,
            boolean givesNotice) {
        Tab other = new Tab(
                account(payer),
                Address.of(account(payee)),
                account(signer),
                Amount.of(5),
                1,
                Tab.NOTICE_MILLIS,
                serial);

        Plan<RentPlan.RentExists> plan = PLAN.open(Map.of(other, state), holder(1), isAnother);

        assertThat(plan.payloads())
                .isEqualTo(opens ? List.of(Payload.Pledging.of(new PledgeAct.OpenTab(TAB))) : List.of());
        assertThat(plan.refusal().map(RentPlan.RentExists::running))
                .isEqualTo(opens ? Optional.empty() : Optional.of(other));
        assertThat(PLAN.notices(Map.of(other, state)))
                .isEqualTo(givesNotice ? List.of(new PledgeAct.Notice(other)) : List.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # rest | clock     | time
            60     | 1020      | 1020
            60     | 864000000 | 1060
            0      | 864000000 | 1000
            60     | 5         | 1000
            """)
    void aWrongClockBooksNoOtherDay(long idleMillis, long clockMillis, long nowMillis) {
        assertThat(RentPlan.nowMillis(1_000, idleMillis, clockMillis)).isEqualTo(nowMillis);
    }

    @Test
    void theLastDayIsPaidToItsEnd() {
        assertThat(PLAN.isOver(PLAN.endMillis() - 1)).isFalse();
        assertThat(PLAN.isOver(PLAN.endMillis())).isTrue();
    }

    /** Another key would not find the tabs that a34d8bc has opened. */
    @Test
    void theSignerStaysTheSame() {
        assertThat(RentPlan.signerOf(key(1), new NetworkId(Hash.ZERO))
                        .publicKey()
                        .hex())
                .isEqualTo("f55541820eb3dcc5028b388f3d8541839f68ff493e28646538dd28984380d683");
    }

    /** A file is SIZE@PEER, and equal sizes have equal bytes. A member is KEY@CARRIER, a holder KEY@PEER=AUDITS. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # case                  | files       | members     | holders
            each for its own        | 1@2 5@2 5@3 | 2@2 3@3 4@4 | 2@2=2 3@3=1
            equal bytes             | 5@2 5@2     | 2@2         | 2@2=1
            an empty file           | 0@2         | 2@2         | ''
            the payer               | 5@1         | 1@1         | ''
            a machine               | 5@7         | 2@2         | ''
            a carrier               | 5@7         | 2@7         | 2@7=1
            a carrier without files | 5@2         | 2@7         | 2@2=1
            two peers of an account | 5@7 5@2 6@2 | 2@7         | 2@7=1
            two accounts of a peer  | 5@3         | 2@3 3@3     | 2@3=1
            """)
    void aPeerAndAnAccountArePaidOnce(String name, String files, String members, String holders) {
        assertThat(PLAN.holders(parse(files, RentPlanTest::file), parse(members, RentPlanTest::member)))
                .as(name)
                .isEqualTo(parse(holders, at -> new Holder(NodeId.of(account(at[1])), account(at[0]), at[2])));
    }

    private static <T> List<T> parse(String words, Function<int[], T> make) {
        return Stream.of(words.split(" ", -1))
                .filter(word -> !word.isEmpty())
                .map(word -> Stream.of(word.split("[@=]", -1))
                        .mapToInt(Integer::parseInt)
                        .toArray())
                .map(make)
                .toList();
    }

    private static FileAnswer file(int[] at) {
        Hash root = Hash.sha256(new byte[at[0]]);
        return new FileAnswer(
                Hash.ZERO,
                "file",
                at[0],
                root,
                root,
                "",
                account(1),
                Optional.empty(),
                Hash.ZERO,
                Instant.EPOCH,
                FileAnswer.State.PRESENT,
                Optional.empty(),
                at[0],
                true,
                2,
                List.of(NodeId.of(account(at[1]))),
                0,
                false,
                Optional.empty());
    }

    private static MemberAnswer member(int[] at) {
        MemberAnswer.Presence presence = new MemberAnswer.Presence(
                false,
                MemberAnswer.Contact.SYNCED,
                false,
                Optional.of(account(at[1])).filter(any -> at[0] != at[1]),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        return new MemberAnswer(
                account(at[0]),
                NodeId.of(account(at[0])),
                Optional.empty(),
                RoleName.MEMBER,
                0,
                0,
                false,
                Optional.of(presence),
                MemberAnswer.Provenance.NONE,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }
}

package org.kindling.club.exit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.api.json.Json;
import org.kindling.api.pledge.ExitChoice;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.club.Objection;
import org.kindling.club.Plan;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Signers;

/** Keys are digits, and times are seconds. */
final class ExitPlanTest {
    private static final Pledge PLEDGE = new Pledge(Hash.ZERO);

    /** 1 is a member, 2 a guest; 1 also signs for 3 and 4, and two of 7, 8 and 9 sign for 5. */
    private record Camp(String paid) implements ExitPlan.Accounts {
        @Override
        public Optional<ExitPlan.Account> account(PublicKey key) {
            int number = keys("12345").indexOf(key) + 1;
            Signers signers =
                    number == 5 ? new Signers(2, keys("789").stream().sorted().toList()) : new Signers(1, keys("1"));
            Optional<Signers> changed = Optional.of(signers).filter(any -> number > 2);
            return number == 0
                    ? Optional.empty()
                    : Optional.of(new ExitPlan.Account(
                            key, 10L * number, changed, number == 1, keys(paid).contains(key)));
        }
    }

    /** The JavaScript package checks the same one. */
    private record Choice(String seed, PublicKey account, Hash pledge, String payee, String signature) {}

    private static KeyPair key(int number) {
        return KeyPair.fromSeed(Hash.sha256(new byte[] {(byte) number}).bytes());
    }

    private static List<PublicKey> keys(String digits) {
        return digits == null
                ? List.of()
                : digits.chars().mapToObj(digit -> key(digit - '0').publicKey()).toList();
    }

    private static Optional<Instant> time(Long seconds) {
        return Optional.ofNullable(seconds).map(Instant::ofEpochSecond);
    }

    private static PartnerAnswer child(PartnerAnswer.State state, Long noticeEnds, Long runsUntil) {
        return new PartnerAnswer(
                PLEDGE.id(),
                "camp",
                PartnerAnswer.Relation.CHILD,
                state,
                "camp",
                Hash.ZERO,
                "kd",
                "",
                "",
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                time(noticeEnds),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                time(runsUntil),
                Optional.empty(),
                Instant.EPOCH,
                "");
    }

    /** By the copy, the validators are gone at 100. */
    @ParameterizedTest
    @CsvSource({
        "true, false, ENDING, true",
        "true, false, DECIDED, true",
        "true, true, DECIDED, false",
        "false, false, ENDING, false"
    })
    void noSilenceOfAChildLetsAForkPayItOut(
            boolean isFork, boolean isFrozen, PartnerAnswer.State state, boolean objects) {
        ExitPlan.Copy copy = new ExitPlan.Copy(isFork, isFrozen, () -> Instant.EPOCH);

        assertThat(ExitPlan.begin(copy, child(state, null, null), Instant.MAX).isPresent())
                .isEqualTo(objects);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # fork | frozen | state   | notice ends | runs until | now | refused until
            true   | false  | ENDING  |             |            | 99  | 100
            true   | false  | ENDING  |             |            | 100 |
            true   | false  | ENDING  |             | 50         | 99  | 100
            true   | false  | ENDING  |             | 200        | 199 | 200
            true   | false  | ENDING  |             | 200        | 200 |
            true   | true   | ENDING  |             | 200        | 0   |
            false  | false  | ENDING  |             | 200        | 0   |
            false  | false  | OPEN    |             | 200        | 0   |
            true   | false  | ENDING  | 500         | 200        | 0   |
            true   | false  | DECIDED | 500         | 200        | 0   | 200
            true   | false  | DECIDED |             |            | 0   | 100
            true   | false  | UNKNOWN |             |            | 0   | 100
            true   | false  | ENDED   |             | 200        | 0   |
            """)
    void aForkDoesNotPayOutARunningChild(
            boolean isFork,
            boolean isFrozen,
            PartnerAnswer.State state,
            Long noticeEnds,
            Long runsUntil,
            long now,
            Long until) {
        Optional<ExitPlan.StillRuns> objection = ExitPlan.begin(
                new ExitPlan.Copy(isFork, isFrozen, () -> Instant.ofEpochSecond(100)),
                child(state, noticeEnds, runsUntil),
                Instant.ofEpochSecond(now));

        assertThat(objection.filter(Objection::refuses).flatMap(ExitPlan.StillRuns::until))
                .isEqualTo(time(until));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # wallets | candidates | paid | accounts | objection     | refuses
            2         | 212345     |      | 2        |               |
            1         | 112345     |      | 134      |               |
            1         | 112345     | 3    | 14       |               |
            1         | 112345     | 1    | 134      | PAID_BEFORE   | false
            1         | 3          | 1    | 3        |               |
            3         | 312345     |      |          | NO_ACCOUNT    | true
            6         | 612345     |      |          | NO_ACCOUNT    | true
            1         | 2          |      |          | NO_ACCOUNT    | true
            97        | 9712345    |      | 5        |               |
            7         | 5          |      | 5        | WRONG_SIGNERS | true
            77        | 5          |      | 5        | WRONG_SIGNERS | true
            778       | 5          |      | 5        | WRONG_SIGNERS | true
            789       | 5          |      | 5        | WRONG_SIGNERS | true
            71        | 5          |      |          | NO_ACCOUNT    | true
            7         | 5          | 5    | 5        | PAID_BEFORE   | false
            """)
    void walletsChooseForTheirFirstAccountOnly(
            String wallets,
            String candidates,
            String paid,
            String accounts,
            ExitPlan.Obstacle objection,
            Boolean refuses) {
        ExitPlan.Choosing plan = ExitPlan.choose(new Camp(paid), keys(candidates), keys(wallets));

        assertThat(plan.accounts()).map(ExitPlan.Account::firstKey).isEqualTo(keys(accounts));
        assertThat(plan.objection()).isEqualTo(Optional.ofNullable(objection));
        assertThat(plan.objection().map(Objection::refuses)).isEqualTo(Optional.ofNullable(refuses));
    }

    @ParameterizedTest
    @CsvSource({"7, 8", "8, 7"})
    void theLedgerAcceptsAChoiceInAnyOrderOfTheWallets(int first, int second) {
        PublicKey account = key(5).publicKey();
        Address payee = Address.of(key(1).publicKey());

        List<Recovery.Approval> signed =
                ExitPlan.sign(PLEDGE, account, payee, List.of(key(first), key(second))).stream()
                        .map(each ->
                                new Recovery.Approval(each.key(), new Signature(Bytes.fromHex(each.signatureHex()))))
                        .toList();

        assertThat(signed)
                .map(Recovery.Approval::operator)
                .hasSameElementsAs(keys("78"))
                .isSorted();
        assertThat(new PledgeAct.Choice(account, payee, signed).isTrulySigned(PLEDGE, SignatureRule.best()))
                .isTrue();
    }

    @Test
    void aChoiceIsSignedAsInTheSharedCase() throws Exception {
        Choice known = Json.read(
                Files.readAllBytes(Path.of("src/test/resources/org/kindling/club/exit-choice.json")), Choice.class);
        List<KeyPair> keys = List.of(KeyPair.fromSeed(Bytes.fromHex(known.seed())));

        assertThat(ExitPlan.sign(new Pledge(known.pledge()), known.account(), Address.parse("kd", known.payee()), keys))
                .map(ExitChoice.Approval::signatureHex)
                .containsExactly(known.signature());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # administrator | silent from | now | ends
            true            |             | 0   | true
            true            | 100         | 0   | true
            false           |             | 999 | false
            false           | 100         | 99  | false
            false           | 100         | 100 | true
            """)
    void aMemberEndsOnlyASilentChild(boolean isAdmin, Long silent, long now, boolean ends) {
        Plan<ExitPlan.NotAdministrator> plan = ExitPlan.end(PLEDGE, time(silent), isAdmin, Instant.ofEpochSecond(now));

        assertThat(plan.payloads())
                .isEqualTo(ends ? List.of(Payload.Pledging.of(new PledgeAct.End(PLEDGE))) : List.of());
        assertThat(plan.refusal().isEmpty()).isEqualTo(ends);
    }

    /** The parent holds 15. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # account | short | paid | decided | balance | reason
            1         | false |      |         | 10      | NOT_IN_DECIDED_STATE
            2         | false |      |         | 20      | NO_MEMBER
            3         | false |      | 7       | 7       | KEYS_CHANGED
            2         | false |      | 16      | 16      | NO_MEMBER
            2         | true  |      | 16      | 16      | NOT_COVERED
            2         | true  |      | 15      | 15      | NO_MEMBER
            2         | true  |      |         | 20      | NO_MEMBER
            2         | true  | 2    | 16      |         |
            6         | false |      |         |         |
            """)
    void whatIsLeftHasItsReason(
            int account, boolean isShort, String paid, Long decided, Long balance, ExitPlan.Reason reason) {
        PublicKey key = key(account).publicKey();

        List<ExitPlan.Unpaid> unpaid = ExitPlan.unpaid(
                new Camp(paid),
                Map.of(key, "Anna"),
                decided == null ? Map.of() : Map.of(key, decided),
                isShort ? 15 : 100);

        assertThat(unpaid)
                .isEqualTo(
                        reason == null
                                ? List.of()
                                : List.of(new ExitPlan.Unpaid(Optional.of(key), "Anna", balance, reason)));
    }

    @Test
    void anAccountWithoutANameIsListedByItsKey() {
        PublicKey guest = key(2).publicKey();

        assertThat(ExitPlan.unpaid(new Camp(""), Map.of(guest, ""), Map.of(), 100))
                .map(ExitPlan.Unpaid::name)
                .containsExactly(guest.hex());
    }
}

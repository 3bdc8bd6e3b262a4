package org.kindling.cli.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.peer.boundary.Voter;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Voting;

/** Validators 1 and 2 vote, 3 to 5 are silent, and two of three operators must sign. */
final class StuckNetworkTest {
    private static final List<KeyPair> OPERATORS =
            Stream.of(11, 12, 13).map(StuckNetworkTest::key).toList();

    @TempDir
    private Path directory;

    private static KeyPair key(int number) {
        return DevKeys.key("stuck", number);
    }

    private static PublicKey validator(int number) {
        return key(number).publicKey();
    }

    private static StuckNetwork network(String name, long stuckAt, int voting) {
        return new StuckNetwork(
                new StuckNetwork.Where(
                        new NetworkId(Hash.sha256(name.getBytes(StandardCharsets.US_ASCII))),
                        0,
                        new Checkpoint(Slot.of(stuckAt), Hash.ZERO),
                        stuckAt),
                new Voting.Operators(
                        2, OPERATORS.stream().map(KeyPair::publicKey).sorted().toList()),
                IntStream.rangeClosed(1, 5)
                        .mapToObj(number -> new StuckNetwork.Validator(validator(number), "kd1", 100, number > voting))
                        .toList(),
                false);
    }

    private static final StuckNetwork STUCK = network("village", 7, 2);

    private static RecoveryStatement begun() {
        return new RecoveryStatement(STUCK.without(List.of()), List.of());
    }

    private static void assertRefused(String words, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOf(CommandFailed.class)
                .hasMessageContaining(words)
                .hasMessageContaining("nothing was signed")
                .satisfies(thrown ->
                        assertThat(((CommandFailed) thrown).exitCode()).isEqualTo(ExitCode.REFUSED));
    }

    @Test
    void silentValidatorsAreAbsentUnlessOthersAreNamed() {
        assertThat(begun().content().absent())
                .containsExactlyInAnyOrder(validator(3), validator(4), validator(5))
                .isSorted();
        assertThat(STUCK.without(List.of(validator(4))).absent()).containsExactly(validator(4));
        assertRefused("not a validator of this network", () -> STUCK.without(List.of(validator(6))));
    }

    @Test
    void twoOperatorsSufficeAndMaySubmitAgain() {
        RecoveryStatement first = STUCK.signed(begun(), OPERATORS.get(0));
        RecoveryStatement second = STUCK.signed(first, OPERATORS.get(2));

        assertThat(STUCK.missing(first)).isEqualTo(1);
        assertThat(STUCK.missing(second)).isZero();
        assertThat(second.recovery().isEnoughFor(STUCK.operators())).isTrue();
        assertThat(STUCK.signed(second, OPERATORS.get(2))).isEqualTo(second);
        assertRefused("already signed the statement", () -> STUCK.signed(first, OPERATORS.get(0)));
        assertRefused("does not belong to an arbiter", () -> STUCK.signed(first, key(1)));
    }

    @Test
    void statementThatThePeerCannotConfirmIsNotSigned() {
        RecoveryStatement statement = begun();

        STUCK.requireObserved(statement, List.of());
        assertRefused("another network", () -> network("hamlet", 7, 2).requireObserved(statement, List.of()));
        assertRefused("an earlier stall", () -> network("village", 8, 2).requireObserved(statement, List.of()));
        assertRefused("receives its votes", () -> network("village", 7, 3).requireObserved(statement, List.of()));
        network("village", 7, 3).requireObserved(statement, List.of(validator(3)));
        assertRefused(
                "even without these validators", () -> network("village", 7, 1).requireObserved(statement, List.of()));
        assertRefused(
                "not an arbiter of this network", () -> STUCK.requireObserved(statement.signedBy(key(1)), List.of()));
    }

    @Test
    void isolatedPeerNamesNoAbsentValidators() {
        StuckNetwork isolated = new StuckNetwork(STUCK.where(), STUCK.operators(), STUCK.validators(), true);

        assertRefused("no link", () -> isolated.without(List.of()));
        assertRefused(validator(4).hex(), () -> isolated.without(List.of()));
        assertRefused("no recent vote at all", () -> network("village", 7, 0).without(List.of()));
        List<PublicKey> silent = List.of(validator(3), validator(4), validator(5));
        isolated.requireObserved(new RecoveryStatement(isolated.without(silent), List.of()), silent);
    }

    @Test
    void statementIsReadUnchangedOrRejected() throws IOException {
        RecoveryStatement signed = STUCK.signed(begun(), OPERATORS.get(0));
        Path file = directory.resolve("lost.json");
        signed.write(file);
        String text = Files.readString(file);

        assertThat(RecoveryStatement.read(file)).isEqualTo(signed);
        for (String damaged : List.of(
                text.replace("\"slot\" : 7", "\"slot\" : 8"), text.substring(0, text.length() / 2), "", "{}", "[1]")) {
            Files.writeString(file, damaged);

            assertThatThrownBy(() -> RecoveryStatement.read(file))
                    .as(damaged)
                    .isInstanceOf(CommandFailed.class)
                    .hasMessageContaining("lost.json")
                    .satisfies(thrown ->
                            assertThat(((CommandFailed) thrown).exitCode()).isEqualTo(ExitCode.VERIFICATION_FAILED));
        }
    }

    private static StuckNetwork withOther(Voter.Part part, Voter.Sign sign) {
        return new StuckNetwork(
                STUCK.where(),
                STUCK.operators(),
                List.of(
                        STUCK.validators().get(0),
                        new StuckNetwork.Validator(
                                new Voter(validator(2), part, part == Voter.Part.LEAVING ? 0 : 100, sign, 0), "kd1")),
                false);
    }

    @Test
    void aLeavingValidatorCanBeExcluded() {
        StuckNetwork handover = withOther(Voter.Part.LEAVING, Voter.Sign.SEEN_LATELY);

        Recovery.Content content = handover.without(List.of());

        handover.requireObserved(new RecoveryStatement(content, List.of()), List.of());
        handover.requireNoneRuns(content.absent());
        assertThat(content.absent()).containsExactly(validator(2));
        assertThat(handover.mayOnlySleep(content.absent())).isTrue();
        assertThat(withOther(Voter.Part.LEAVING, Voter.Sign.ABSENT).mayOnlySleep(content.absent()))
                .isFalse();
    }

    @Test
    void nobodyIsLedToExcludeAValidatorThatRunsAndIsNeeded() {
        StuckNetwork network = new StuckNetwork(
                STUCK.where(),
                STUCK.operators(),
                Stream.concat(
                                withOther(Voter.Part.PRESENT, Voter.Sign.LINKED).validators().stream(),
                                Stream.of(STUCK.validators().get(2)))
                        .toList(),
                false);
        RecoveryStatement statement = new RecoveryStatement(network.without(List.of(validator(3))), List.of());

        assertRefused("first run 'kindling doctor'", () -> network.requireObserved(statement, List.of()));
    }

    @Test
    void aValidatorThatIsLinkedOrVotesElsewhereIsNotLost() {
        for (Voter.Sign sign : List.of(Voter.Sign.LINKED, Voter.Sign.VOTES_ELSEWHERE)) {
            assertRefused("--force", () -> withOther(Voter.Part.PRESENT, sign).requireNoneRuns(List.of(validator(2))));
        }
    }
}

package org.kindling.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.Samples;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.crypto.SignatureRule;

/** The genesis validators are 1 and 2; validator 1 has a third of the weight. */
final class LightClientTest {
    private static final NetworkSpec SPEC = Samples.stakeSpec();
    private static final SignatureRule RULE = SignatureRule.best();
    private static final Validators FOUNDERS = SPEC.voting().validators();

    private final LightClient client = LightClient.of(SPEC);

    private record Shown(BlockHeader header, Certificate certificate) {}

    /** Validator n has a weight of n thousand. */
    private static Validators validators(int... numbers) {
        Map<PublicKey, Long> weights = new TreeMap<>();
        for (int number : numbers) {
            weights.put(Samples.key(number).publicKey(), 1_000L * number);
        }
        return Validators.of(weights);
    }

    /** A certificate from this slot to the next, whose block names this electorate. */
    private static Shown shown(long slot, Electorate electorate, int... signers) {
        return shown(slot, slot + 1, electorate, signers);
    }

    private static Shown shown(long from, long to, Electorate electorate, int... signers) {
        BlockHeader header = header((int) to, electorate);
        Vote.Content content = new Vote.Content(
                SPEC.id(),
                SPEC.rulesId(),
                new Checkpoint(Slot.of(from), Samples.hash((int) from)),
                new Checkpoint(Slot.of(to), header.id()));
        List<Vote> votes = Arrays.stream(signers)
                .mapToObj(number -> content.sign(Samples.key(number)))
                .toList();
        return new Shown(header, Certificate.of(content, electorate, votes));
    }

    private static BlockHeader header(int height, Electorate electorate) {
        BlockHeader.Fields like = Samples.header(height, List.of()).fields();
        return new BlockHeader(new BlockHeader.Fields(
                like.version(),
                like.height(),
                like.parent(),
                like.timeMillis(),
                like.transactionRoot(),
                0,
                like.stateRoot(),
                like.historyRoot(),
                like.producer(),
                like.seal(),
                new BlockHeader.Ballot(Hash.sha256(), electorate.root())));
    }

    private static LightClient after(LightClient client, Shown shown) {
        return ((LightClient.Result.Proven) client.shown(shown.header(), shown.certificate(), RULE)).next();
    }

    private static Fault refusal(LightClient client, Shown shown) {
        return ((LightClient.Result.Refused) client.shown(shown.header(), shown.certificate(), RULE)).fault();
    }

    @Test
    void aCertificateOfTheGenesisValidatorsIsAccepted() {
        Shown shown = shown(5, Electorate.of(FOUNDERS), 1, 2);

        LightClient.Result result = client.shown(shown.header(), shown.certificate(), RULE);

        assertThat(result)
                .isEqualTo(new LightClient.Result.Proven(
                        new Checkpoint(Slot.of(5), Samples.hash(5)), new LightClient(SPEC, FOUNDERS, Slot.of(5))));
    }

    /** At the end all genesis validators are gone; old and new validators signed every step. */
    @Test
    void trustMovesToNewValidatorsStepByStep() {
        Validators joined = validators(1, 2, 3);
        Validators later = validators(3, 4);

        LightClient first = after(client, shown(5, new Electorate(joined, FOUNDERS), 1, 2, 3));
        LightClient second = after(first, shown(9, Electorate.of(joined), 2, 3));
        LightClient third = after(second, shown(20, new Electorate(later, joined), 2, 3, 4));
        LightClient last = after(third, shown(30, Electorate.of(later), 3, 4));

        assertThat(last.trusted()).isEqualTo(later);
        assertThat(refusal(client, shown(30, Electorate.of(later), 3, 4))).isEqualTo(Fault.CERTIFICATE_UNTRUSTED);
        assertThat(refusal(second, shown(30, Electorate.of(later), 3, 4))).isEqualTo(Fault.CERTIFICATE_UNTRUSTED);
    }

    @Test
    void certificatesCanBeSkippedWhileEnoughTrustedValidatorsRemain() {
        Shown muchLater = shown(50, Electorate.of(validators(1, 2, 3)), 1, 2, 3);

        assertThat(after(client, muchLater).trusted()).isEqualTo(validators(1, 2, 3));
    }

    /** An attacker can invent an electorate and a header that names it at no cost. */
    @Test
    void exactlyTwoThirdsOfTheTrustedWeightAreNotEnough() {
        Shown invented = shown(5, Electorate.of(validators(2)), 2);

        assertThat(refusal(client, invented)).isEqualTo(Fault.CERTIFICATE_UNTRUSTED);
    }

    @Test
    void electorateAndHeaderMustMatch() {
        Shown good = shown(5, Electorate.of(FOUNDERS), 1, 2);
        Shown other = shown(5, new Electorate(validators(1, 2, 3), FOUNDERS), 1, 2, 3);
        Certificate fewer = new Certificate(
                good.certificate().content(),
                new Electorate(FOUNDERS, validators(2)),
                good.certificate().votes());

        assertThat(refusal(client, new Shown(good.header(), fewer))).isEqualTo(Fault.CERTIFICATE_ELECTORATE);
        assertThat(refusal(client, new Shown(other.header(), good.certificate())))
                .isEqualTo(Fault.CERTIFICATE_ELECTORATE);
    }

    @Test
    void aForgedSignatureIsDetected() {
        Shown good = shown(5, Electorate.of(FOUNDERS), 1, 2);
        Signature none = new Signature(Bytes.wrap(new byte[Signature.SIZE]));
        List<Vote> votes = good.certificate().votes().stream()
                .map(vote -> new Vote(vote.content(), vote.validator(), none))
                .toList();
        Certificate forged =
                new Certificate(good.certificate().content(), good.certificate().electorate(), votes);

        assertThat(refusal(client, new Shown(good.header(), forged))).isEqualTo(Fault.CERTIFICATE_FORGED);
    }

    @Test
    void oldNonFinalAndForeignCertificatesAreRefused() {
        Shown good = shown(5, Electorate.of(FOUNDERS), 1, 2);
        LightClient elsewhere = LightClient.of(Samples.spec());

        assertThat(refusal(after(client, good), good)).isEqualTo(Fault.CERTIFICATE_TOO_OLD);
        assertThat(refusal(client, shown(5, 7, Electorate.of(FOUNDERS), 1, 2))).isEqualTo(Fault.CERTIFICATE_NOT_FINAL);
        assertThat(refusal(elsewhere, good)).isEqualTo(Fault.CERTIFICATE_OF_ANOTHER_NETWORK);
    }
}

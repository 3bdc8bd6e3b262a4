package org.kindling.bench.cpu;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyEquation;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.crypto.SignatureProvider;
import org.kindling.protocol.crypto.SignatureRule;

/**
 * Measures signature verifications per second, of each provider alone and through the {@link SignatureRule} of the
 * ledger.
 */
public final class SignatureBench {
    private static final int SIGNATURES = 256;
    private static final int KEYS = 32;

    private final Batches batches;
    private final List<Sample> samples = new ArrayList<>();

    private record Sample(PublicKey key, Hash digest, Signature signature) {}

    /**
     * @param batch duration of one batch
     * @param count batches that are measured
     */
    public SignatureBench(Duration batch, int count) {
        this.batches = new Batches(batch, count);
        for (int i = 0; i < SIGNATURES; i++) {
            KeyPair key = KeyPair.fromSeed(Hash.sha256(("bench key " + i % KEYS).getBytes(StandardCharsets.UTF_8))
                    .bytes());
            Hash digest = Hash.sha256(new byte[] {(byte) i});
            samples.add(new Sample(key.publicKey(), digest, key.sign(digest)));
        }
    }

    /** @param verificationsPerSecond by the name of each provider */
    public record Result(int cores, String best, Map<String, Provider> verificationsPerSecond) {}

    /** The provider alone, and through the rule. */
    record Provider(Rates raw, Rates rule) {}

    record Rates(Batches.Rate oneThread, Batches.Rate allCores) {}

    public Result run() {
        int cores = Runtime.getRuntime().availableProcessors();
        Map<String, Provider> providers = new LinkedHashMap<>();
        for (SignatureProvider provider : SignatureRule.available()) {
            providers.put(
                    provider.name(),
                    new Provider(
                            rates(cores, raw(provider)), rates(cores, throughRule(SignatureRule.using(provider)))));
        }
        return new Result(cores, SignatureRule.best().providerName(), providers);
    }

    private Rates rates(int cores, Batches.Operation operation) {
        return new Rates(batches.measure(1, operation), batches.measure(cores, operation));
    }

    /** Median verifications per second of the fastest provider alone, on {@code threads} threads. */
    public double rawPerSecond(int threads) {
        return (double)
                batches.measure(threads, raw(SignatureRule.available().get(0))).median();
    }

    private Batches.Operation raw(SignatureProvider provider) {
        List<KeyEquation> equations = samples.stream()
                .map(sample -> provider.equationOf(sample.key()))
                .toList();
        return time -> {
            int index = time % SIGNATURES;
            Sample sample = samples.get(index);
            boolean isValid = equations
                    .get(index)
                    .holds(sample.digest().toArray(), sample.signature().toArray());
            Check.invariant(isValid, "%s rejects a valid signature", provider.name());
        };
    }

    private Batches.Operation throughRule(SignatureRule rule) {
        return time -> {
            Sample sample = samples.get(time % SIGNATURES);
            Check.invariant(
                    rule.accepts(sample.key(), sample.digest(), sample.signature()),
                    "the rule rejects a valid signature");
        };
    }
}

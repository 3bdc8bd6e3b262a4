package org.kindling.peer.core.consensus.finality;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Validators;

/**
 * All validators in the state of a branch, in rising order of keys, including those of a change that is not
 * complete yet. Immutable.
 */
final class ValidatorWeights {
    private final NavigableMap<PublicKey, ValidatorWeight> all;
    /** Computed on first use, as {@link #byStake}; every vote asks for them. */
    private volatile @Nullable Electorate electorate;

    private volatile @Nullable Validators byStake;

    private ValidatorWeights(NavigableMap<PublicKey, ValidatorWeight> all) {
        this.all = Collections.unmodifiableNavigableMap(all);
    }

    static ValidatorWeights founders(Map<PublicKey, Long> stakes) {
        NavigableMap<PublicKey, ValidatorWeight> all = new TreeMap<>();
        stakes.forEach((key, stake) -> all.put(key, ValidatorWeight.founder(stake)));
        return new ValidatorWeights(all);
    }

    static ValidatorWeights read(FinalityImageReader in) {
        NavigableMap<PublicKey, ValidatorWeight> all = new TreeMap<>();
        in.each(() -> all.put(in.key(), new ValidatorWeight(in.number(), in.number(), Math.toIntExact(in.number()))));
        ValidatorWeights read = new ValidatorWeights(all);
        boolean hasValidators = !read.byStake().keys().isEmpty()
                && !read.electorate().before().keys().isEmpty();
        Check.argument(hasValidators, "no validators");
        return read;
    }

    void write(FinalityImageWriter out) {
        out.each(all.entrySet(), entry -> {
            out.key(entry.getKey());
            out.number(entry.getValue().stake());
            out.number(entry.getValue().stakeBefore());
            out.number(entry.getValue().leaked());
        });
    }

    boolean contains(PublicKey key) {
        return all.containsKey(key);
    }

    /** The stake of this key; 0 if it is no validator. */
    long stakeOf(PublicKey key) {
        ValidatorWeight validatorRecord = all.get(key);
        return validatorRecord == null ? 0 : validatorRecord.stake();
    }

    Electorate electorate() {
        Electorate known = electorate;
        if (known == null) {
            known = computeElectorate();
            electorate = known;
        }
        return known;
    }

    private Electorate computeElectorate() {
        Validators now = validators(ValidatorWeight::stake, ValidatorWeight::weight);
        return isChanging()
                ? new Electorate(now, validators(ValidatorWeight::stakeBefore, ValidatorWeight::weightBefore))
                : Electorate.of(now);
    }

    Validators byStake() {
        Validators known = byStake;
        if (known == null) {
            known = validators(ValidatorWeight::stake, ValidatorWeight::stake);
            byStake = known;
        }
        return known;
    }

    private Validators validators(ToLongFunction<ValidatorWeight> stake, ToLongFunction<ValidatorWeight> weight) {
        Map<PublicKey, Long> weights = new LinkedHashMap<>();
        all.forEach((key, validatorRecord) -> {
            if (stake.applyAsLong(validatorRecord) > 0) {
                weights.put(key, weight.applyAsLong(validatorRecord));
            }
        });
        return Validators.of(weights);
    }

    /** Whether the last change is not complete yet, so that the validators before it still vote. */
    boolean isChanging() {
        return all.values().stream()
                .anyMatch(validatorRecord -> validatorRecord.stake() != validatorRecord.stakeBefore());
    }

    /** Completes the last change: the validators before it lose their votes, those without a stake are removed. */
    ValidatorWeights completed() {
        NavigableMap<PublicKey, ValidatorWeight> next = new TreeMap<>();
        all.forEach((key, validatorRecord) -> {
            if (validatorRecord.stake() > 0) {
                next.put(key, validatorRecord.completed());
            }
        });
        return new ValidatorWeights(next);
    }

    /** Whether a validator with a stake remains after these changes. */
    boolean hasValidatorsAfter(Map<PublicKey, Long> stakes) {
        return all.entrySet().stream()
                        .anyMatch(validatorRecord ->
                                validatorRecord.getValue().stake() > 0 && !stakes.containsKey(validatorRecord.getKey()))
                || stakes.values().stream().anyMatch(stake -> stake > 0);
    }

    ValidatorWeights with(Map<PublicKey, Long> stakes) {
        NavigableMap<PublicKey, ValidatorWeight> next = new TreeMap<>(all);
        stakes.forEach((key, stake) -> {
            ValidatorWeight before = next.get(key);
            if (before != null) {
                next.put(key, before.with(stake));
            } else if (stake > 0) {
                next.put(key, ValidatorWeight.joining(stake));
            }
        });
        return new ValidatorWeights(next);
    }

    /** Removes these validators and completes the last change; changes nothing if no validator would remain. */
    ValidatorWeights without(List<PublicKey> absent) {
        NavigableMap<PublicKey, ValidatorWeight> next = new TreeMap<>(completed().all);
        next.keySet().removeAll(absent);
        return next.isEmpty() ? this : new ValidatorWeights(next);
    }

    /** This object if nothing changes, so that the states of successive blocks share it. */
    ValidatorWeights map(BiFunction<PublicKey, ValidatorWeight, ValidatorWeight> change) {
        NavigableMap<PublicKey, ValidatorWeight> next = new TreeMap<>(all);
        next.replaceAll(change);
        return next.equals(all) ? this : new ValidatorWeights(next);
    }
}

package org.kindling.peer.shell.pledge;

import io.vertx.core.Future;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;

/**
 * Runs a computation on a worker thread, with a copy of the entries that it reads of the state at the head.
 *
 * <p>It is repeated until it reads no entry that the copy lacks. The entries are remembered for the next one.
 */
final class CopiedState {
    private static final int ROUNDS_MAX = 32;
    private static final int REMEMBERED_MAX = 16_384;

    private final Surroundings around;
    private Set<Address> needed = Set.of();

    CopiedState(Surroundings around) {
        this.around = around;
    }

    private record Round<T>(Optional<T> result, Set<Address> missed) {}

    /** @param computation has no effects, and gets the state at the time of the next block */
    <T> Future<T> compute(Function<StateView, T> computation) {
        return round(computation, needed.size() > REMEMBERED_MAX ? Set.of() : needed, ROUNDS_MAX);
    }

    private <T> Future<T> round(Function<StateView, T> computation, Set<Address> entries, int roundsLeft) {
        return around.ledger()
                .ask(view -> {
                    StateView state = PledgeClaims.state(view, around.now());
                    return entries.stream().collect(Collectors.toMap(entry -> entry, state::account));
                })
                .compose(copy -> around.work(() -> run(computation, copy)))
                .compose(round -> {
                    if (round.result().isPresent()) {
                        needed = entries;
                        return Future.succeededFuture(round.result().get());
                    }
                    round.missed().addAll(entries);
                    return roundsLeft == 0
                            ? Future.failedFuture("the state changes too fast to be copied")
                            : round(computation, round.missed(), roundsLeft - 1);
                });
    }

    private static <T> Round<T> run(Function<StateView, T> computation, Map<Address, Account> copy) {
        Set<Address> missed = new HashSet<>();
        try {
            T result = computation.apply(address -> {
                if (!copy.containsKey(address)) {
                    missed.add(address);
                }
                return copy.getOrDefault(address, Account.EMPTY);
            });
            return new Round<>(Optional.of(result).filter(any -> missed.isEmpty()), missed);
        } catch (RuntimeException failure) {
            if (missed.isEmpty()) {
                throw failure;
            }
            return new Round<>(Optional.empty(), missed);
        }
    }
}

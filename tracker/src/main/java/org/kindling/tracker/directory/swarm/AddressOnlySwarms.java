package org.kindling.tracker.directory.swarm;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.tracker.directory.lease.HashedRows;
import org.kindling.tracker.directory.lease.PackedRows;

/** The swarms with address-only peers, by info-hash and by a number that is used again once a swarm is removed. */
final class AddressOnlySwarms {
    private final long seed;
    private final HashedRows numbers;
    private final List<@Nullable AddressOnlySwarm> byNumber = new ArrayList<>();

    AddressOnlySwarms(int swarmsMax, long seed) {
        this.seed = seed;
        this.numbers = new HashedRows(swarmsMax, PackedRows.Field.START, number -> {
            AddressOnlySwarm swarm = at(number);
            return AddressOnlySwarm.hash(seed, swarm.first, swarm.second, swarm.third);
        });
    }

    int size() {
        return numbers.size();
    }

    AddressOnlySwarm at(int number) {
        return Objects.requireNonNull(byNumber.get(number));
    }

    Optional<AddressOnlySwarm> find(InfoHash hash) {
        long first = first(hash);
        long second = second(hash);
        int third = third(hash);
        int number = numbers.find(
                AddressOnlySwarm.hash(seed, first, second, third), each -> at(each).is(first, second, third));
        return number == PackedRows.NONE ? Optional.empty() : Optional.of(at(number));
    }

    /** All swarms at this moment. */
    List<AddressOnlySwarm> all() {
        return byNumber.stream().filter(Objects::nonNull).toList();
    }

    AddressOnlySwarm add(InfoHash hash) {
        AddressOnlySwarm swarm = new AddressOnlySwarm(numbers.add(), first(hash), second(hash), third(hash));
        if (swarm.number == byNumber.size()) {
            byNumber.add(swarm);
        } else {
            byNumber.set(swarm.number, swarm);
        }
        numbers.index(swarm.number);
        return swarm;
    }

    void remove(AddressOnlySwarm swarm) {
        numbers.remove(swarm.number);
        byNumber.set(swarm.number, null);
    }

    private static long first(InfoHash hash) {
        return hash.bytes().longAt(0);
    }

    private static long second(InfoHash hash) {
        return hash.bytes().longAt(Long.BYTES);
    }

    private static int third(InfoHash hash) {
        return hash.bytes().intAt(2 * Long.BYTES);
    }
}
